/**
 * Which characters are copies of one another, from the log. Moving a line deletes its characters and inserts
 * copies, and a restore (as by an undo) inserts copies of deleted characters. The **family** of a character
 * is its original with all copies, and stands for one character of the page.
 */
import { opKey, type OpId } from '../../../crdt/context.ts';
import { lengthOfRanges } from '../../../crdt/text/id-range.ts';
import type { RestoreOp } from '../../../crdt/text/messages.ts';
import type { Text } from '../../../crdt/text/text.ts';
import { compareMoves, decodeMove, movedUnitsMax, type Move } from '../../../space/pages/moves.ts';
import { positionOfCharacter } from '../../../space/tables/labels.ts';
import { after, charsOf, isIn, type Char, type Edit } from './weave.ts';
import { copiesIn, idsOf } from '../characters.ts';
import { runsOf } from '../markup/roles.ts';

/** One member of a family. Its `text` is not read. */
export interface Instance extends Char {
  /** The same array for all members of the family. */
  family: Instance[];
  /** What it is a copy of. */
  source?: Instance;
  /** The edits that made copies of it. */
  readonly copiedBy: Edit[];
  /** Counts the moves in their order, up to the last one that led here. A copy never has a lower rank than its source. */
  rank: number;
}

export interface LoggedMove extends Move {
  readonly edit: Edit;
}

/** The index of operations has an entry for this many ids. */
const bucketLength = 64;
const bucketOf = ({ replicaId }: OpId, counter: number): string =>
  `${replicaId} ${String(Math.floor(counter / bucketLength))}`;

export class Lineage {
  readonly text: Text;
  /** In their order. */
  readonly moves: LoggedMove[] = [];
  readonly #instances = new Map<string, Instance>();
  readonly #index = new Map<string, { readonly op: Edit['ops'][number]; readonly edit: Edit }[]>();

  constructor(text: Text, edits: readonly Edit[]) {
    this.text = text;
    for (const edit of edits)
      for (const op of edit.ops) {
        const move = op.type === 'mark' ? decodeMove(text, op) : undefined;
        if (move) this.moves.push({ ...move, edit });
        const [id, length] = charsOf(op);
        for (let at = id.counter - (id.counter % bucketLength); at < id.counter + length; at += bucketLength)
          if (!this.#index.get(bucketOf(id, at))?.push({ op, edit }))
            this.#index.set(bucketOf(id, at), [{ op, edit }]);
      }
    this.moves.sort(compareMoves);
    for (const edit of edits) {
      for (const op of edit.ops) if (op.type === 'restore') this.#addRestore(op, edit);
      for (const [n, move] of this.moves.entries()) if (move.edit === edit) this.#addMove(move, n + 1);
    }
  }

  of(id: OpId): Instance {
    const known = this.#instances.get(opKey(id));
    if (known) return known;
    const { at = 0, isShown = false } = positionOfCharacter(this.text, id) ?? {};
    const instance: Instance = {
      id,
      at,
      isShown,
      text: '',
      deletedBy: [],
      family: [],
      copiedBy: [],
      rank: 0,
    };
    instance.family.push(instance);
    for (const { op, edit } of this.#index.get(bucketOf(id, id.counter)) ?? []) {
      const [{ counter }, length] = charsOf(op);
      if (id.counter < counter || id.counter >= counter + length) continue;
      if (op.type === 'insert') instance.insertedBy = edit;
      else instance.deletedBy.push(edit);
    }
    this.#instances.set(opKey(id), instance);
    return instance;
  }

  /** Equal for a character and all its copies. */
  readonly familyOf = ({ id }: Char): unknown => this.#instances.get(opKey(id))?.family ?? id;

  /** The copies of each passage that `edit` has restored, in pieces: the cells of a table come back one by one. */
  restoredBy({ ops }: Edit): Instance[][][] {
    const inserts = ops.filter(op => op.type === 'insert').filter(({ text }) => text.length <= movedUnitsMax);
    return runsOf(inserts, (a, b) => a.text.startsWith('|') || b.text.startsWith('|')).map(pieces =>
      pieces
        .map(({ id, text }) => idsOf({ target: id, length: text.length }).map(one => this.of(one)))
        .map(chars => chars.filter(({ source }) => source)),
    );
  }

  #addRestore(op: RestoreOp, edit: Edit): void {
    if (lengthOfRanges(op.ranges) > 2 * movedUnitsMax) return;
    for (const [original, copy] of copiesIn(op)) link(this.of(original), this.of(copy), edit, 0);
  }

  #addMove({ lines, edit }: LoggedMove, rank: number): void {
    for (const { source, copy } of lines.flatMap(({ chars }) => chars)) {
      const old = source && this.of(source);
      // A move's record counts only for characters that its author has deleted.
      if (old?.deletedBy.some(({ replicaId }) => replicaId === edit.replicaId))
        link(old, this.of(copy), edit, rank);
    }
  }
}

function link(source: Instance, copy: Instance, edit: Edit, rank: number): void {
  source.copiedBy.push(edit);
  copy.source ??= source;
  copy.rank = Math.max(copy.rank, source.rank, rank);
  if (copy.family === source.family) return;
  for (const member of copy.family) {
    source.family.push(member);
    member.family = source.family;
  }
}

export const isMovedBy = ({ copiedBy }: Instance, { replicaId }: Edit): boolean =>
  copiedBy.some(edit => edit.replicaId === replicaId);

/** Undoing a paste deletes the copy, and undoing its cut then restores the original. */
const isBroughtBack = ({ copiedBy }: Instance, deletion: Edit): boolean =>
  copiedBy.some(
    edit => edit.replicaId === deletion.replicaId && edit.order > deletion.order && !edit.isAutomatic,
  );

/** Whether a person meant the character to go. Otherwise it was moved, or was one of two copies, or a repair took it. */
export const isMeant = (instance: Instance, deletion: Edit): boolean =>
  !deletion.isAutomatic &&
  !isMovedBy(instance, deletion) &&
  !instance.family.some(other => isIn(after(deletion), other) || isBroughtBack(other, deletion));

export const meantDeletionsOf = ({ family }: Instance): Edit[] =>
  family.flatMap(member => member.deletedBy.filter(edit => isMeant(member, edit)));

/** The member with the highest rank, preferring those that are shown. */
export const bestOf = (members: readonly Instance[]): Instance | undefined =>
  members.toSorted((a, b) => Number(b.isShown) - Number(a.isShown) || b.rank - a.rank)[0];

/**
 * The visible members of a family that must be deleted: copies that a person's deletion missed, and all but
 * those of the latest move. Ranks only rise, so devices that know different moves never delete every copy.
 * Copies of equal rank are left to `deleteDuplicates`.
 */
export function surplusOf(instance: Instance): Instance[] {
  const shown = instance.family.filter(({ isShown }) => isShown);
  const deletions = meantDeletionsOf(instance);
  const alive = shown.filter(({ insertedBy }) => deletions.every(after(insertedBy)));
  const rank = bestOf(alive)?.rank;
  return shown.filter(member => !alive.includes(member) || member.rank !== rank);
}
