/**
 * Works out what a text would show without some edits. Comparing versions is not enough, since undo and
 * repairs bring characters back under new ids. So this follows each character that those edits touched
 * through all its restores (operations that name the copy of a deleted character), and asks what everyone
 * else last did to it. `text-spots.ts` decides which spots (edited places) are reverted; its cells are the
 * characters, with tombstones.
 *
 * Undos that no other edit of the text has followed are provisional: the text is judged as it was before
 * them, for all the people undone so far. So neither their order nor a repetition can change the result
 * (WHO7, WHO14).
 */
import type { ReplicaId } from '../../base/ids.ts';
import { lastWhere } from '../../base/search.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import { knownText, type KnownText } from '../../crdt/text/deleted-text.ts';
import { idAt } from '../../crdt/text/id-range.ts';
import type { DeleteOp, InsertOp, MarkOp, TextOp } from '../../crdt/text/messages.ts';
import { comparePoints, pointOf } from '../../crdt/text/points.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { MarkEdit, TextEdit } from '../../crdt/undo/text-edit.ts';
import type { TextTransaction } from '../../crdt/undo/text-transaction.ts';
import { positionOfCharacter } from '../../space/tables/labels.ts';
import { isUndone, type Origin, type Role } from './origins.ts';
import { createdAt, withReplacements, type Ordered } from './text-order.ts';
import { TextSlots } from './text-slots.ts';
import { judgeSpots, type Cell, type Verdict } from './text-spots.ts';

/** One UTF-16 unit, under its latest id. Its `text` is empty until its first insertion has been replayed. */
type Character = { -readonly [Key in Exclude<keyof Cell, 'state'>]: Cell[Key] } & {
  /** Its first insertion is among the undone edits, and nobody has brought it back after an undo. */
  isUndone: boolean;
  /** The last edit of it that stays was an insertion. */
  isWanted: boolean;
  /** The role of the last undone edit of it. */
  role?: Role;
  isRequested: boolean;
};

/** A character before the provisional undos. Its `text` is empty if it is a line break that they inserted. */
interface Baseline {
  readonly character: Character;
  readonly isShown: boolean;
}

/** Characters with consecutive counters, and their `Cell.writtenAt`. */
interface Insertion {
  readonly counter: number;
  text: string;
  readonly writtenAt: number;
  readonly author: string;
}

export interface TextUndoing {
  /** For `revertEdit`. */
  readonly edit: TextEdit;
  /** The text that goes, and the text that comes back. */
  readonly removed: string;
  readonly restored: string;
  /** To be called afterwards. It keeps what others wrote since on lines of its own. */
  readonly separate: (transaction: TextTransaction) => void;
}

export interface TextPlan {
  /** Undefined if nothing changes. */
  readonly undoing: TextUndoing | undefined;
  /** Each spot that is left as it is. One that held several lines, or all of the text, can be put back on request. */
  readonly left: readonly { readonly earlier: string; readonly putBack: TextUndoing | undefined }[];
  /** Added text that stays, since it is part of someone's word. */
  readonly adopted: readonly string[];
}

const nobody: ReadonlySet<string> = new Set();
const untouched = { writtenAt: -1, cutAt: -1, addedBy: nobody, addedAt: -1, undoneBy: '', undoneAt: -1 };

const textOf = (pieces: readonly KnownText[]): string => pieces.map(({ text }) => text).join('');

/** Joins characters with consecutive ids. */
function piecesOf(characters: readonly KnownText[]): KnownText[] {
  const pieces: { id: OpId; text: string }[] = [];
  for (const { id, text } of characters) {
    const last = pieces.at(-1);
    if (last?.id.replicaId === id.replicaId && last.id.counter + last.text.length === id.counter)
      last.text += text;
    else pieces.push({ id, text });
  }
  return pieces;
}

/** A piece without a place would follow a moved neighbour, so the others name their own position. */
function placed(restored: readonly Cell[], places: ReadonlyMap<Cell, OpId>): KnownText[] {
  const staying = piecesOf(restored.filter(cell => !places.has(cell)));
  const moved = restored.flatMap(cell => {
    const place = places.get(cell);
    return place ? { id: cell.id, text: cell.text, place } : [];
  });
  return moved.length === 0 ? staying : [...staying.map(piece => ({ ...piece, place: piece.id })), ...moved];
}

const isByEarlierUndo = ({ role }: Origin): boolean => role === 'compensating' || role === 'taken-back';

function takeInsertion(character: Character, text: string, origin: Origin): void {
  const isFirst = character.text === '';
  character.cutAt = -1;
  if (isFirst) character.text = text;
  if (isFirst && origin.role === 'kept') character.writtenAt = origin.time;
  if (origin.role === 'kept' && character.role === 'compensating') character.isUndone = false;
  // The only new text of an undo is a line break between two people's lines.
  if (!isUndone(origin) || (isFirst && origin.role === 'compensating')) {
    character.isWanted = true;
    return;
  }
  character.isUndone ||= isFirst;
  // Bringing back a character that stays anyway adds nothing. It must not look newer than its neighbours.
  if (character.isWanted && !character.isUndone) return;
  if (character.addedAt < 0 || origin.role === 'requested') character.addedAt = origin.time;
  character.addedBy = new Set(character.addedBy).add(origin.author);
}

function takeDeletion(character: Character, origin: Origin): void {
  if (origin.role === 'kept') character.cutAt = origin.time;
  if (!isUndone(origin)) {
    character.isWanted = false;
    return;
  }
  if (character.addedBy.has(origin.author))
    character.addedBy = new Set([...character.addedBy].filter(author => author !== origin.author));
}

export class TextReplay {
  readonly #text: Text;
  readonly #restores: number;
  readonly #touched = new Map<string, Character>();
  /** For the characters that provisional undos have edited. */
  readonly #baselines = new Map<Character, Baseline>();
  /** Marks over the whole text, such as a table's moves. By name, the last one that stays. */
  readonly #keptFlags = new Map<string, MarkOp>();
  readonly #undoneFlags: MarkOp[] = [];
  #hasBegun = false;
  /** The edits to leave out are those of an undo. */
  #revertsUndo = false;
  /** By author, in the order of counters. */
  readonly #insertions = new Map<ReplicaId, Insertion[]>();
  /** The ends of what others have deleted since the first undone edit. */
  readonly #cuts: { readonly id: OpId; readonly cutAt: number }[] = [];

  /** The ends of all deletions of another person's text. */
  readonly #taken: OpId[] = [];
  readonly #slots = new TextSlots(id => this.#current(id));

  constructor(text: Text) {
    this.#text = text;
    this.#restores = this.#countRestored();
  }

  #countRestored(): number {
    return [...(this.#text.extras?.restores.all() ?? [])]
      .flatMap(({ restored }) => restored)
      .reduce((sum, { start, end }) => sum + end - start, 0);
  }
  /** Characters have changed their ids since it was made. */
  get isOutdated(): boolean {
    return this.#countRestored() !== this.#restores;
  }

  #current(id: OpId): OpId {
    return this.#text.extras?.restores.current(id) ?? id;
  }

  /** The latest ids of what `op` inserts or deletes. A refused deletion may name any number that do not exist. */
  *#idsOf(op: TextOp): Iterable<readonly [offset: number, id: OpId]> {
    if (op.type !== 'insert' && op.type !== 'delete') return;
    const first = op.type === 'insert' ? op.id : op.target;
    const length = op.type === 'insert' ? op.text.length : op.length;
    for (let offset = 0; offset < length; offset++) {
      if (this.#text.tree.agents.find(first.replicaId, first.counter + offset) < 0) return;
      yield [offset, this.#current(idAt(first, offset))];
    }
  }

  /** First pass: an edit to undo, in any order. */
  watch(op: TextOp): void {
    const flags = { isUndone: false, isWanted: false, isRequested: false };
    for (const [, id] of this.#idsOf(op))
      this.#touched.set(opKey(id), { id, text: '', ...untouched, ...flags });
  }

  /** Second pass: all edits, in the order of delivery. */
  replay(op: TextOp, origin: Origin): void {
    this.#slots.note(op, origin);
    this.#hasBegun ||= isUndone(origin);
    this.#revertsUndo ||= origin.role === 'requested' && origin.isTakeBack !== undefined;
    const time = this.#hasBegun && origin.role === 'kept' ? origin.time : -1;
    if (op.type === 'insert') this.#noteInsertion(op, time, origin);
    if (op.type === 'delete' && !isByEarlierUndo(origin)) this.#noteTaken(op, origin);
    if (op.type === 'delete' && time >= 0) this.#noteCut(op, time);
    if (op.type === 'mark' && op.start.id === null && op.end.id === null) {
      if (isUndone(origin)) this.#undoneFlags.push(op);
      else this.#keptFlags.set(op.name, op);
    }
    const isProvisional = origin.role === 'compensating' && origin.isTakeBack !== true;
    if (!isProvisional && op.type !== 'mark') this.#baselines.clear();
    for (const [offset, id] of this.#idsOf(op)) {
      const character = this.#touched.get(opKey(id));
      if (character === undefined) continue;
      if (isProvisional && !this.#baselines.has(character))
        this.#baselines.set(character, { character: { ...character }, isShown: op.type === 'delete' });
      if (op.type === 'insert') takeInsertion(character, op.text.charAt(offset), origin);
      else takeDeletion(character, origin);
      if (!isUndone(origin)) continue;
      character.role = origin.role;
      // Others' edits count as reactions from the time of the person's edit on, whatever undos have done to
      // the character since.
      if (isByEarlierUndo(origin) && character.undoneAt >= 0) continue;
      character.undoneBy = origin.author;
      character.undoneAt = origin.time;
      character.isRequested ||= origin.role === 'requested';
    }
  }

  #noteInsertion({ id, text }: InsertOp, writtenAt: number, { author }: Origin): void {
    const insertions = this.#insertions.get(id.replicaId) ?? [];
    this.#insertions.set(id.replicaId, insertions);
    const last = insertions.at(-1);
    if (
      last?.writtenAt === writtenAt &&
      last.author === author &&
      last.counter + last.text.length === id.counter
    )
      last.text += text;
    else insertions.push({ counter: id.counter, text, writtenAt, author });
  }
  #noteTaken({ target, length }: DeleteOp, { author }: Origin): void {
    for (const id of [target, idAt(target, length - 1)])
      if (this.#insertionAt(id)?.author !== author) this.#taken.push(id);
  }
  #noteCut({ target, length }: DeleteOp, cutAt: number): void {
    for (const offset of new Set([0, length - 1])) this.#cuts.push({ id: idAt(target, offset), cutAt });
  }
  #insertionAt({ replicaId, counter }: OpId): Insertion | undefined {
    const insertions = this.#insertions.get(replicaId) ?? [];
    return insertions[lastWhere(insertions.length, at => (insertions[at] as Insertion).counter <= counter)];
  }
  #insertionOf(id: OpId): Pick<Cell, 'text' | 'writtenAt'> {
    const found = this.#insertionAt(id);
    return { text: found?.text.charAt(id.counter - found.counter) ?? '', writtenAt: found?.writtenAt ?? -1 };
  }

  #cellOf(present: Character, isShownNow: boolean): Cell {
    const { character, isShown } = this.#baselines.get(present) ?? {
      character: present,
      isShown: isShownNow,
    };
    if (character.text === '') return { ...present, state: 'provisional' };
    // Reverting the undo has left this spot as it was, and so does every later plan.
    const isSettled = character.role === 'taken-back';
    const isWanted = isSettled ? isShown : character.isWanted && !character.isUndone;
    if (isWanted) return { ...character, addedBy: nobody, state: isShown ? 'stays' : 'missing' };
    return { ...character, state: isShown ? 'goes' : 'gone' };
  }

  /** By the index of the shown character after them, in the order of the text. */
  #tombstones(earlier: readonly Cell[]): Map<number, Cell[]> {
    const { tree } = this.#text;
    const touched = [...this.#touched.values()].filter(({ text }) => text !== '');
    const cuts = this.#cuts.filter(({ id }) => !this.#touched.has(opKey(this.#current(id))));
    const cells = [
      ...earlier,
      ...touched.map(character => this.#cellOf(character, false)),
      ...cuts.map(({ id, cutAt }): Cell => {
        return { ...untouched, ...this.#insertionOf(id), id: this.#current(id), cutAt, state: 'gone' };
      }),
    ];
    const byIndex = new Map<number, Cell[]>();
    for (const cell of cells) {
      const position = positionOfCharacter(this.#text, cell.id);
      if (position === undefined || position.isShown) continue;
      if (byIndex.get(position.at)?.push(cell) === undefined) byIndex.set(position.at, [cell]);
    }
    const pointAt = ({ id }: Cell) => pointOf(tree, { id, assoc: 1 });
    for (const some of byIndex.values()) some.sort((a, b) => comparePoints(tree, pointAt(a), pointAt(b)));
    return byIndex;
  }

  /** In the order of `withReplacements`, which also has to see what was deleted before the undone edits. */
  #orderedCells(): Ordered {
    const taken = new Map(this.#taken.map(id => this.#current(id)).map(id => [opKey(id), id]));
    const cut = new Set(this.#cuts.map(({ id }) => opKey(this.#current(id))));
    const earlier = new Set(
      [...taken].flatMap(([key, id]): Cell[] =>
        this.#touched.has(key) || cut.has(key)
          ? []
          : [{ ...untouched, id, text: '', cutAt: 0, state: 'gone' }],
      ),
    );
    // Only the latest undo is reverted, so there is no other order that would have to give the same text.
    const isTaken = ({ id }: Cell): boolean => !this.#revertsUndo && taken.has(opKey(id));
    const slots = this.#slots.gather(this.#cells([...earlier]));
    const { cells, places } = withReplacements(slots, isTaken);
    return { cells: cells.filter(cell => !earlier.has(cell)), places };
  }

  #cells(earlier: readonly Cell[]): Cell[] {
    const tombstones = this.#tombstones(earlier);
    const cells: Cell[] = [];
    let index = 0;
    for (const piece of knownText(this.#text.tree, 0, this.#text.length))
      for (let offset = 0; offset < piece.text.length; offset++) {
        for (const cell of tombstones.get(index++) ?? []) cells.push(cell);
        const id = idAt(piece.id, offset);
        const character = this.#touched.get(opKey(id));
        if (character !== undefined && character.text !== '') cells.push(this.#cellOf(character, true));
        else {
          const { writtenAt } = this.#insertionOf(id);
          cells.push({ ...untouched, id, text: piece.text.charAt(offset), writtenAt, state: 'stays' });
        }
      }
    return cells.concat(tombstones.get(index) ?? []);
  }

  /** The undone flags (marks over the whole text) that are in effect, and differ from what stays. */
  #flagEdits(): MarkEdit[] {
    return this.#undoneFlags.flatMap(op => {
      const { id, start, end, name, value } = op;
      const kept = this.#keptFlags.get(name);
      const segments = this.#text.extras?.marks.segments(start, end, name) ?? [];
      const isInEffect = segments.some(segment => segment.op && opKey(segment.op.id) === opKey(id));
      return isInEffect && value !== (kept?.value ?? null) ? { op, before: [{ start, end, op: kept }] } : [];
    });
  }

  /** Restores a passage on lines of its own. Undefined if the text has it already. */
  #puttingBack(passage: readonly Cell[]): TextUndoing | undefined {
    const text = this.#text;
    const restored = textOf(passage);
    if (text.toString().includes(restored.trim())) return undefined;
    const separate = (transaction: TextTransaction): void => {
      const edges = [
        text.indexOf({ id: (passage.at(-1) as Cell).id, assoc: -1 }),
        text.indexOf({ id: (passage[0] as Cell).id, assoc: 1 }),
      ];
      for (const at of edges)
        if (at !== undefined && at > 0 && at < text.length && !text.slice(at - 1, at + 1).includes('\n'))
          transaction.replace(at, at, '\n');
    };
    return {
      edit: { inserted: [], deleted: piecesOf(passage), marked: [] },
      removed: '',
      restored,
      separate,
    };
  }

  finish(): TextPlan {
    const { cells, places } = this.#orderedCells();
    const verdict = judgeSpots(cells.filter(({ state }) => state !== 'provisional'));
    const { wanted, lineStarts } = wantedCells(cells, verdict);
    const isShown = ({ id }: Cell): boolean => positionOfCharacter(this.#text, id)?.isShown === true;
    const isRequested = ({ id }: Cell): boolean => this.#touched.get(opKey(id))?.isRequested === true;
    const touched = cells.filter(({ id }) => this.#touched.has(opKey(id)));
    const removed = touched.filter(cell => !wanted.has(cell) && isShown(cell));
    const restored = touched.filter(cell => wanted.has(cell) && !isShown(cell));
    const marked = this.#flagEdits();
    const undoing: TextUndoing = {
      edit: {
        inserted: piecesOf(removed).map(({ id, text }) => ({ target: id, length: text.length })),
        deleted: placed(restored, places),
        marked,
      },
      removed: passagesOf(new Set(removed), cells).map(textOf).join(' '),
      restored: passagesOf(new Set(restored), cells).map(textOf).join(' '),
      separate: transaction => {
        for (const { id } of lineStarts) {
          const at = this.#text.indexOf({ id, assoc: 1 }) ?? 0;
          if (at > 0) transaction.replace(at, at, '\n');
        }
      },
    };
    const oldestAt = cells.reduce(
      (oldest, cell) =>
        wanted.has(cell) && cell.text.trim() !== '' ? Math.min(oldest, createdAt(cell)) : oldest,
      Infinity,
    );
    const isWiped = (span: readonly Cell[]): boolean =>
      textOf(span).trim().includes('\n') || span.every(({ undoneAt }) => undoneAt < oldestAt);
    const editCount = removed.length + restored.length + lineStarts.length + marked.length;
    // A spot of someone who was undone earlier is listed again only if its verdict has changed.
    return {
      undoing: editCount > 0 ? undoing : undefined,
      left: verdict.left
        .filter(span => span.some(cell => isRequested(cell) || isShown(cell)))
        .map(span => ({
          earlier: textOf(span),
          putBack: isWiped(span) ? this.#puttingBack(span) : undefined,
        })),
      adopted: verdict.adopted
        .filter(span => span.some(cell => isRequested(cell) || !isShown(cell)))
        .map(textOf),
    };
  }
}

/** The cells that are shown after the undo, and those of `Verdict.lineStarts` that still lack their line break. */
function wantedCells(cells: readonly Cell[], verdict: Verdict): { wanted: Set<Cell>; lineStarts: Cell[] } {
  const lineStarts = new Set(verdict.lineStarts);
  const wanted = new Set<Cell>();
  let next: Cell | undefined;
  for (const cell of cells.toReversed()) {
    const isWanted =
      cell.state === 'provisional' ? next !== undefined && lineStarts.delete(next) : cell.state === 'stays';
    if (!isWanted) continue;
    wanted.add(cell);
    next = cell;
  }
  return { wanted, lineStarts: [...lineStarts] };
}

/** Groups the restored or removed cells that nothing shown will separate. */
function passagesOf(edited: ReadonlySet<Cell>, cells: readonly Cell[]): Cell[][] {
  const passages: Cell[][] = [];
  let open: Cell[] | undefined;
  for (const cell of cells) {
    if (!edited.has(cell)) {
      if (cell.state === 'stays') open = undefined;
      continue;
    }
    if (open === undefined) {
      open = [];
      passages.push(open);
    }
    open.push(cell);
  }
  return passages;
}
