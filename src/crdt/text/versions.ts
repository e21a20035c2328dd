/**
 * Earlier versions of a text: what it said, what changed, who wrote it, and a live text to go on from there.
 *
 * Looking at a version replays nothing. Text order never changes, so a version is a walk of the current tree
 * that leaves some characters out: those whose counters the version has not seen, and those that a delete in
 * the version removed. Counters have no gaps, so both tests work on whole ranges, and a version costs one
 * pass over the runs (chains of characters with consecutive ids).
 *
 * Versions end with whole batches. If one ends inside a range that a replica typed or deleted in one go, it
 * has the first characters of the range, in the order of its counters (a batch does not say in which
 * direction its deletes went).
 */
import { assert } from '../../base/assert.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { covers } from '../../clocks/vector-clock.ts';
import { opId, type Context } from '../context.ts';
import type { KnownText } from './deleted-text.ts';
import { baseText, nobody } from './history-codec.ts';
import { opOf, wholeCount } from './history.ts';
import type { Entry, ReplicaLog, TextHistory, TextVersion } from './history.ts';
import type { MarkSpan } from './marks.ts';
import type { TextChange } from './messages.ts';
import { idsOf } from './run-tree.ts';
import type { Text, TextOptions } from './text.ts';

/**
 * Why a version is not available. `unknown`: it has operations that are not here (yet), or it lacks
 * some that others of its operations build on. `pruned`: garbage collection removed what it needs
 * (`garbage.ts`).
 */
export interface VersionError {
  readonly ok: false;
  readonly reason: 'unknown' | 'pruned';
}

/**
 * The characters `[from, to)` of a text: the ids `counter`, `counter + 1`, … of `replicaId`, who
 * wrote them.
 */
export interface BlameRun {
  readonly from: number;
  readonly to: number;
  readonly replicaId: ReplicaId;
  readonly counter: number;
}

/**
 * Characters that stand together, by their ids from `id` on, and which of the compared versions
 * show them.
 */
export interface ComparedStretch extends KnownText {
  readonly shownIn: readonly boolean[];
}

/** Alternately `start` and `end`, ascending, with gaps in between. */
type Ranges = readonly number[];

/** A version, prepared for one pass over the runs. */
export interface View {
  readonly version: TextVersion;
  readonly deleted: ReadonlyMap<ReplicaId, Ranges>;
}

/** Reads earlier versions of a text from its history. */
export class TextVersions {
  readonly #text: Text;
  readonly #history: TextHistory;
  readonly #knows: (replicaId: ReplicaId, counter: number) => boolean;
  #base: Text | undefined = undefined;
  /** Deletes, by the replica of their targets. */
  readonly #deletes = new Map<ReplicaId, number[]>();
  #indexed = 0;

  /**
   * `history` has all operations of `text`. `knows`: whether the log has delivered everything of
   * `replicaId` below `counter`. A log with other documents knows more than this history shows; by
   * default the history decides.
   */
  constructor(
    text: Text,
    history: TextHistory,
    knows = (replicaId: ReplicaId, counter: number): boolean =>
      counter <= (history.logs.get(replicaId)?.end ?? 0),
  ) {
    this.#text = text;
    this.#history = history;
    this.#knows = knows;
  }

  /** What the text said at `version`. */
  checkout(version: TextVersion): { readonly ok: true; readonly text: string } | VersionError {
    const error = this.#check(version);
    if (error !== undefined) return error;
    const view = this.#view(version);
    const parts: string[] = [];
    const { tree } = this.#text;
    for (const run of tree.blocks.all()) {
      const { replicaId, start, end } = idsOf(tree, run);
      const shown = shownIn(view, replicaId, start, end);
      for (let i = 0; i < shown.length; i += 2)
        parts.push(this.#textOf(replicaId, shown[i] as number, shown[i + 1] as number));
    }
    return { ok: true, text: parts.join('') };
  }

  /**
   * The text at `version`, split wherever its marks changed at that time. Unlike everything else
   * here, this replays the history up to there.
   */
  spans(version: TextVersion): { readonly ok: true; readonly spans: readonly MarkSpan[] } | VersionError {
    const branch = this.branch(version, nobody);
    return branch.ok ? { ok: true, spans: branch.text.spans() } : branch;
  }

  /**
   * How to change the text at `from` into the text at `to`, in text order. It compares characters
   * and ignores their marks.
   */
  diff(
    from: TextVersion,
    to: TextVersion,
  ): { readonly ok: true; readonly changes: readonly TextChange[] } | VersionError {
    const compared = this.compare([from, to]);
    if (!compared.ok) return compared;
    return { ok: true, changes: changesOf(compared.stretches) };
  }

  /**
   * Everything that any of `versions` shows, in text order, split wherever one of them begins or
   * stops showing it.
   */
  compare(
    versions: readonly TextVersion[],
  ): { readonly ok: true; readonly stretches: readonly ComparedStretch[] } | VersionError {
    for (const version of versions) {
      const error = this.#check(version);
      if (error !== undefined) return error;
    }
    const views = versions.map(version => this.#view(version));
    const { tree } = this.#text;
    const runs = Array.from(tree.blocks.all(), run => idsOf(tree, run));
    const stretches = compareViews(runs, views, (...ids) => this.#textOf(...ids));
    return { ok: true, stretches };
  }

  /** Who wrote what the text said at `version`; by default, what it says now. */
  blame(
    version: TextVersion = this.#history.version(),
  ): { readonly ok: true; readonly runs: readonly BlameRun[] } | VersionError {
    const error = this.#check(version);
    if (error !== undefined) return error;
    const view = this.#view(version);
    const runs: BlameRun[] = [];
    let at = 0;
    const { tree } = this.#text;
    for (const run of tree.blocks.all()) {
      const { replicaId, start, end } = idsOf(tree, run);
      const shown = shownIn(view, replicaId, start, end);
      for (let i = 0; i < shown.length; i += 2) {
        const counter = shown[i] as number;
        const to = at + (shown[i + 1] as number) - counter;
        const last = runs[runs.length - 1];
        const goesOn = last?.replicaId === replicaId && last.counter + last.to - last.from === counter;
        if (last !== undefined && goesOn) runs[runs.length - 1] = { ...last, to };
        else runs.push({ from: at, to, replicaId, counter });
        at = to;
      }
    }
    return { ok: true, runs };
  }

  /**
   * A live text at `version`, to be edited as `writer.replicaId`, which must not write in this text
   * at the same time. To merge it back, apply its operations here.
   */
  branch(
    version: TextVersion,
    writer: Pick<Context, 'replicaId' | 'counter'> & TextOptions,
  ): { readonly ok: true; readonly text: Text } | VersionError {
    const error = this.#check(version);
    if (error !== undefined) return error;
    const view = this.#view(version);
    const branch = baseText(this.#history, writer);
    for (const entry of this.#history.entries) {
      const count = wholeCount(entry, countIn(view.version, entry), branch);
      if (count > 0 && !branch.apply([opOf(entry, 0, count)]).ok) return { ok: false, reason: 'unknown' };
    }
    return { ok: true, text: branch };
  }

  #check(version: TextVersion): VersionError | undefined {
    for (const [replicaId, end] of version)
      if (!this.#knows(replicaId, end)) return { ok: false, reason: 'unknown' };
    const { base } = this.#history;
    return base === undefined || covers(version, base.version) ? undefined : { ok: false, reason: 'pruned' };
  }

  #view(version: TextVersion): View {
    this.#index();
    const whole = new Map<ReplicaId, number>();
    for (const log of this.#history.logs.values())
      whole.set(log.replicaId, wholeVersion(log, version.get(log.replicaId) ?? 0, this.#text));
    const deleted = new Map<ReplicaId, Ranges>();
    const base = this.#baseText()?.tree;
    for (const agent of this.#text.tree.agents.all()) {
      const ranges: [start: number, end: number][] = [];
      if (base !== undefined)
        for (const run of base.agents.get(agent.replicaId)?.runs() ?? []) {
          const { start, end } = idsOf(base, run);
          if (base.runs.visible[run] === 0) ranges.push([start, end]);
        }
      for (const number of this.#deletes.get(agent.replicaId) ?? []) {
        const entry = this.#history.entry(number);
        const count = countIn(whole, entry);
        const start = entry.onCounter + (entry.flag ? entry.length - count : 0);
        if (count > 0) ranges.push([start, start + count]);
      }
      deleted.set(agent.replicaId, joined(ranges));
    }
    return { version: whole, deleted };
  }

  /**
   * Adds the deletes that came since. The last known one may have grown, so their numbers are kept.
   */
  #index(): void {
    for (; this.#indexed < this.#history.size; this.#indexed++) {
      const { type, on } = this.#history.entry(this.#indexed);
      if (type === 'insert' || on === undefined) continue;
      const known = this.#deletes.get(on);
      if (known === undefined) this.#deletes.set(on, [this.#indexed]);
      else known.push(this.#indexed);
    }
  }

  #baseText(): Text | undefined {
    if (this.#history.base !== undefined) this.#base ??= baseText(this.#history);
    return this.#base;
  }

  /** The characters `[start, end)` of a replica, all of which are in some version. */
  #textOf(replicaId: ReplicaId, start: number, end: number): string {
    const log = this.#history.logs.get(replicaId);
    assert(log !== undefined, 'a version has what the history has');
    const baseEnd = this.#history.base?.version.get(replicaId) ?? 0;
    let text = '';
    for (let at = start; at < end;) {
      if (at < baseEnd) {
        const tree = this.#baseText()?.tree;
        const run = tree?.agents.get(replicaId)?.find(at) ?? -1;
        assert(tree !== undefined && run >= 0, 'a base has what its versions have');
        const of = idsOf(tree, run);
        const stop = Math.min(end, of.end);
        const part = tree.textOf(run, at - of.start, stop - of.start);
        assert(part.length === stop - at, 'a base shows what its versions show');
        text += part;
        at = stop;
      } else {
        const entry = log.entryAt(at);
        assert(entry?.type === 'insert', 'a character was inserted');
        const stop = Math.min(end, entry.counter + entry.length);
        text += log.units.slice(entry.at + at - entry.counter, entry.at + stop - entry.counter);
        at = stop;
      }
    }
    return text;
  }
}

/** As `TextVersions.compare`, for these characters in text order. */
export function compareViews(
  runs: readonly ReturnType<typeof idsOf>[],
  views: readonly View[],
  textOf: (replicaId: ReplicaId, start: number, end: number) => string,
): ComparedStretch[] {
  const stretches: ComparedStretch[] = [];
  for (const { replicaId, start, end } of runs) {
    const shown = views.map(view => shownIn(view, replicaId, start, end));
    // Between two neighbouring ends of ranges, each version shows everything or nothing.
    const cuts = shown.flat().sort((a, b) => a - b);
    for (let i = 1; i < cuts.length; i++) {
      const [first, stop] = [cuts[i - 1] as number, cuts[i] as number];
      if (first === stop) continue;
      const shownBy = shown.map(ranges => holds(ranges, first));
      if (shownBy.includes(true))
        stretches.push({
          id: opId(replicaId, first),
          text: textOf(replicaId, first, stop),
          shownIn: shownBy,
        });
    }
  }
  return stretches;
}

/** From the first of two compared versions to the second. */
export function changesOf(stretches: readonly ComparedStretch[]): TextChange[] {
  const changes: TextChange[] = [];
  /**
   * What differs since the last character that both show. `from` is a position in the resulting
   * text.
   */
  let open = { from: 0, removed: 0, insert: '' };
  const close = (next: number): void => {
    if (open.removed > 0 || open.insert !== '')
      changes.push({ from: open.from, to: open.from + open.removed, insert: open.insert });
    open = { from: next, removed: 0, insert: '' };
  };
  for (const {
    text,
    shownIn: [was, is],
  } of stretches)
    if (was && is) close(open.from + open.insert.length + text.length);
    else if (was) open.removed += text.length;
    else open.insert += text;
  close(0);
  return changes;
}

/** How many counters of `entry` are in `version`. */
export function countIn(version: TextVersion, { log, counter, length }: Entry): number {
  return Math.max(0, Math.min(length, (version.get(log.replicaId) ?? 0) - counter));
}

/**
 * The counter up to which a version that says `end` includes `log`, without half a surrogate pair.
 */
export function wholeVersion(log: ReplicaLog, end: number, text: Text): number {
  const entry = end > 0 ? log.entryAt(end - 1) : undefined;
  return entry === undefined
    ? Math.min(end, log.end)
    : entry.counter + wholeCount(entry, end - entry.counter, text);
}

/** The ranges of `[start, end)` of a replica that a version shows. */
function shownIn(view: View, replicaId: ReplicaId, start: number, end: number): Ranges {
  const stop = Math.min(end, view.version.get(replicaId) ?? 0);
  const deleted = view.deleted.get(replicaId) ?? [];
  const shown: number[] = [];
  let at = start;
  for (let i = firstAfter(deleted, start); at < stop; i += 2) {
    const next = Math.min(stop, deleted[i] ?? Infinity);
    if (next > at) shown.push(at, next);
    at = deleted[i + 1] ?? Infinity;
  }
  return shown;
}

/** The index of the first range that ends after `at`. */
export function firstAfter(ranges: Ranges, at: number): number {
  let low = 0;
  let high = ranges.length >> 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((ranges[2 * middle + 1] as number) <= at) low = middle + 1;
    else high = middle;
  }
  return 2 * low;
}

function holds(ranges: Ranges, at: number): boolean {
  return (ranges[firstAfter(ranges, at)] ?? Infinity) <= at;
}

export function joined(ranges: [start: number, end: number][]): Ranges {
  ranges.sort((a, b) => a[0] - b[0]);
  const all: number[] = [];
  for (const [start, end] of ranges) {
    const last = all[all.length - 1] ?? -1;
    if (start > last) all.push(start, end);
    else if (end > last) all[all.length - 1] = end;
  }
  return all;
}
