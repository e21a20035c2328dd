/**
 * The latest operations of a text, which are enough for its latest versions. `TextVersions` needs every operation
 * since the beginning. This works backwards from the live text: an older character was there if it still is, or if
 * one of these operations deleted it. Only the letters of the latter must be fetched from older history.
 *
 * If two people deleted a character concurrently, and only the second deletion is here, it shows until then.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { OpId } from '../context.ts';
import type { TextVersion } from './history.ts';
import type { KnownText } from './deleted-text.ts';
import type { MarkOp, TextOp } from './messages.ts';
import { idAt } from './id-range.ts';
import { lengthOf } from './op-log.ts';
import { idsOf } from './run-tree.ts';
import type { Text } from './text.ts';
import { compareViews, firstAfter, joined, type ComparedStretch, type View } from './versions.ts';

type Ids = ReturnType<typeof idsOf>;

/** `by` deleted the characters `[start, end)`, from its `counter` on. */
interface Deletion {
  readonly start: number;
  readonly end: number;
  readonly by: ReplicaId;
  readonly counter: number;
  /** The number of the `append` that brought it. */
  readonly edit: number;
}

export interface PastText {
  /** What it showed, in order. */
  readonly shown: readonly KnownText[];
  /** Its marks, each after those that it replaces. A mark from before this history is missing if it was replaced. */
  readonly marks: readonly MarkOp[];
  /** The marks that were written since, oldest first. */
  readonly laterMarks: readonly MarkOp[];
}

/** Consecutive characters that the same operations have deleted, if any. */
export interface EditedText extends KnownText {
  /** The ids of the deletions. Empty: they are shown. */
  readonly deletedBy: readonly OpId[];
}

const pageUnits = 256;

export class RecentHistory {
  /** For each author here, the counter after its last operation. */
  readonly ends = new Map<ReplicaId, number>();
  readonly #text: Text;
  /** The operations begin with the text. */
  readonly #isWhole: boolean;
  /** For each author here, its first counter. Every version has all that lies below. */
  readonly #starts = new Map<ReplicaId, number>();
  /** By the author of what they delete. */
  readonly #deletions = new Map<ReplicaId, Deletion[]>();
  /** By author and page of counters: each UTF-16 unit plus one, or 0 if it is unknown. */
  readonly #letters = new Map<ReplicaId, Map<number, Uint32Array>>();
  readonly #marks: MarkOp[] = [];
  #edits = 0;
  /** Deleted characters whose letters may be unknown. */
  #unchecked: Ids[] = [];
  /** In text order, the characters that some version may show. Undefined after a new operation. */
  #candidates: Ids[] | undefined;

  constructor(text: Text, isWhole: boolean) {
    this.#text = text;
    this.#isWhole = isWhole;
    const { tree } = text;
    for (const run of isWhole ? [] : tree.blocks.all()) {
      if (tree.runs.visible[run] === 0) continue;
      const { replicaId, start, end } = idsOf(tree, run);
      this.#setLetters(replicaId, start, tree.textOf(run, 0, end - start));
    }
  }

  /** Operations that the text has applied. They must go on to its last one, without a gap. */
  append(ops: readonly TextOp[]): void {
    this.#candidates = undefined;
    this.addLetters(ops);
    const edit = this.#edits++;
    for (const op of ops) {
      const { replicaId: by, counter } = op.id;
      if (!this.#starts.has(by)) this.#starts.set(by, counter);
      this.ends.set(by, Math.max(counter + lengthOf(op), this.ends.get(by) ?? 0));
      if (op.type === 'mark') this.#marks.push(op);
      if (op.type !== 'delete') continue;
      const { replicaId, counter: start } = op.target;
      const deletion = { start, end: start + op.length, by, counter, edit };
      if (this.#deletions.get(replicaId)?.push(deletion) === undefined)
        this.#deletions.set(replicaId, [deletion]);
      if (start < this.startOf(replicaId)) this.#unchecked.push({ replicaId, start, end: deletion.end });
    }
  }

  /** Takes the letters of older operations. */
  addLetters(ops: readonly TextOp[]): void {
    for (const op of ops) if (op.type === 'insert') this.#setLetters(op.id.replicaId, op.id.counter, op.text);
  }

  /** `compare` needs these from `addLetters`. */
  missingLetters(): OpId[] {
    const { agents } = this.#text.tree;
    const missing: OpId[] = [];
    // A deletion that the text has refused may name any number of characters that do not exist.
    for (const { replicaId, start, end } of this.#unchecked)
      for (let counter = start; counter < end && agents.find(replicaId, counter) >= 0; counter++)
        if (this.#letterAt(replicaId, counter) === 0) missing.push({ replicaId, counter });
    if (missing.length === 0) this.#unchecked = [];
    return missing;
  }

  /** As `TextVersions.compare`. The versions need to name only operations that are here. */
  compare(versions: readonly TextVersion[]): ComparedStretch[] {
    return this.#compare(versions.map(version => this.#viewOf(version)));
  }

  #compare(views: readonly View[]): ComparedStretch[] {
    this.#candidates ??= this.#findCandidates();
    return compareViews(this.#candidates, views, (...ids) => this.#textOf(...ids));
  }

  stateAt(version: TextVersion): PastText {
    const live = this.#text.extras?.marks.ops() ?? [];
    const older = live.filter(({ id }) => id.counter < this.startOf(id.replicaId));
    const has = ({ id }: MarkOp): boolean => id.counter < (version.get(id.replicaId) ?? 0);
    return {
      shown: this.compare([version]),
      marks: [...older, ...this.#marks.filter(has)],
      laterMarks: this.#marks.filter(op => !has(op)),
    };
  }

  /** The characters that were deleted together with `id`, and by no other edit. Each piece is one character. */
  deletedWith({ replicaId, counter }: OpId): KnownText[] {
    const own = (this.#deletions.get(replicaId) ?? []).filter(
      ({ start, end }) => start <= counter && counter < end,
    );
    const now = this.#viewOf(this.ends);
    const without = this.#viewOf(this.ends, new Set(own.map(({ edit }) => edit)));
    return this.#compare([now, without])
      .filter(({ shownIn: [isShownNow] }) => isShownNow === false)
      .flatMap(({ id, text }) =>
        Array.from(text.matchAll(/[^]/gu), found => ({ id: idAt(id, found.index), text: found[0] })),
      );
  }

  /** In text order, all that is shown or that these operations have deleted. */
  *edited(): Iterable<EditedText> {
    this.#candidates ??= this.#findCandidates();
    const { deleted } = this.#viewOf(this.ends);
    for (const { replicaId, start, end } of this.#candidates) {
      const ranges = deleted.get(replicaId) ?? [];
      const isDeleted = (ranges[firstAfter(ranges, start)] ?? end) < end;
      const deletions = isDeleted
        ? (this.#deletions.get(replicaId) ?? []).filter(one => one.start < end && one.end > start)
        : [];
      const ends = deletions.flatMap(one => [one.start, one.end]).filter(at => start < at && at < end);
      let from = start;
      for (const to of new Set([...ends.sort((a, b) => a - b), end])) {
        const deletedBy = deletions
          .filter(one => one.start <= from && from < one.end)
          .map(({ by, counter }) => ({ replicaId: by, counter }));
        yield { id: { replicaId, counter: from }, text: this.#textOf(replicaId, from, to), deletedBy };
        from = to;
      }
    }
  }

  #textOf(replicaId: ReplicaId, start: number, end: number): string {
    let text = '';
    for (let counter = start; counter < end; counter++)
      text += String.fromCharCode(this.#letterAt(replicaId, counter) - 1);
    return text;
  }

  /** The first counter of a log that these operations have. */
  startOf(replicaId: ReplicaId): number {
    return this.#isWhole ? 0 : (this.#starts.get(replicaId) ?? Infinity);
  }

  #findCandidates(): Ids[] {
    const { tree } = this.#text;
    const { deleted } = this.#viewOf(this.ends);
    const candidates: Ids[] = [];
    for (const run of tree.blocks.all()) {
      const ids = idsOf(tree, run);
      const { replicaId, start, end } = ids;
      // Without its letter, a visible run is a local edit that is in no batch yet.
      if (this.#isWhole || tree.runs.visible[run] !== 0) {
        if (this.#letterAt(replicaId, start) !== 0) candidates.push(ids);
        continue;
      }
      const ranges = deleted.get(replicaId) ?? [];
      for (let at = firstAfter(ranges, start); (ranges[at] ?? end) < end; at += 2)
        candidates.push({
          replicaId,
          start: Math.max(start, ranges[at] as number),
          end: Math.min(end, ranges[at + 1] as number),
        });
    }
    return candidates;
  }

  #viewOf(named: TextVersion, skippedEdits?: ReadonlySet<number>): View {
    const version = new Map<ReplicaId, number>();
    const deleted = new Map<ReplicaId, readonly number[]>();
    for (const { replicaId } of this.#text.tree.agents.all()) {
      version.set(replicaId, named.get(replicaId) ?? this.startOf(replicaId));
      const ranges: [number, number][] = [];
      for (const { start, end, by, counter, edit } of this.#deletions.get(replicaId) ?? [])
        if (counter < (named.get(by) ?? 0) && skippedEdits?.has(edit) !== true) ranges.push([start, end]);
      deleted.set(replicaId, joined(ranges));
    }
    return { version, deleted };
  }

  #letterAt(replicaId: ReplicaId, counter: number): number {
    return this.#letters.get(replicaId)?.get(Math.floor(counter / pageUnits))?.[counter % pageUnits] ?? 0;
  }

  #setLetters(replicaId: ReplicaId, start: number, text: string): void {
    const pages = this.#letters.get(replicaId) ?? new Map<number, Uint32Array>();
    this.#letters.set(replicaId, pages);
    for (let at = 0; at < text.length; at++) {
      const number = Math.floor((start + at) / pageUnits);
      let page = pages.get(number);
      if (page === undefined) pages.set(number, (page = new Uint32Array(pageUnits)));
      // After the history was erased, a later log may bring the same character with its letter blanked.
      page[(start + at) % pageUnits] ||= text.charCodeAt(at) + 1;
    }
  }
}
