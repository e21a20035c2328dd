/**
 * A text through time. Each batch that wrote in it is a moment, in our order of delivery. Where people wrote
 * at once, others' order may differ from ours; the text after all moments is the same.
 *
 * Nothing is stored for this. A timeline covers the log from some log index on. It follows what memory has by
 * itself, and src/space/reading/read-timeline.ts feeds it from the disk.
 */
import type { BatchId, DocumentId, ReplicaId } from '../../base/ids.ts';
import { covers } from '../../clocks/vector-clock.ts';
import type { OpId } from '../../crdt/context.ts';
import { decodeTextOps } from '../../crdt/text/codec.ts';
import type { TextVersion } from '../../crdt/text/history.ts';
import type { KnownText } from '../../crdt/text/deleted-text.ts';
import { idAt } from '../../crdt/text/id-range.ts';
import type { TextChange, TextOp } from '../../crdt/text/messages.ts';
import { RecentHistory, type PastText } from '../../crdt/text/recent-history.ts';
import type { Text } from '../../crdt/text/text.ts';
import { changesOf, type ComparedStretch } from '../../crdt/text/versions.ts';
import { textSection, type Batch } from '../../sync/batch.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { Deliveries } from '../../sync/delivery-order.ts';
import type { Reading } from '../../sync/pasts.ts';
import type { DivergedBatch, Divergence } from '../log/divergence.ts';
import { renamed } from '../log/renaming.ts';
import { carriedBy } from '../../sync/access/carried.ts';
import { hasPersonalEdit } from './automatic-edits.ts';

export interface Moment {
  readonly id: BatchId;
  /** How many batches were delivered before it. */
  readonly at: number;
  readonly replicaId: ReplicaId;
  /** The clock name of its log: not its author's own name if the log has forked. */
  readonly name: ReplicaId;
  /** When it was written, by its author's clock, in milliseconds since 1970. */
  readonly wallMs: number;
  /** The first counter after it. */
  readonly end: number;
  /** No person asked for it. */
  readonly isAutomatic?: true;
  /** The same for each author from before history was erased. All that one carrier holds is one moment. */
  readonly carried?: Map<ReplicaId, number>;
}

/** Older keys of one author are joined into moments that begin at most this long apart. */
const joinedMs = 30_000;

/** What the timeline needs of a replica's log. */
export interface TimelineLog {
  /** Grows while the timeline runs. */
  readonly delivered: Deliveries;
  /** How to read a batch; undefined if its names hold as they stand. */
  readingOf(batch: Batch): Reading | undefined;
  inspect?<Result>(read: (parts: { readonly log: BatchLog }) => Result): Result;
}

/** Consecutive characters of a text that two partitioned sides edited, which share one fate. */
export interface ApartRange extends KnownText {
  /**
   * The characters were there when the partition began; `mine` and `theirs` say which side still had them at
   * its end.
   */
  readonly before: boolean;
  readonly mine: boolean;
  readonly theirs: boolean;
  /** Authors on the other side who wrote or deleted them. */
  readonly writers: readonly ReplicaId[];
}

/** Characters, with the moments of a timeline that have touched them. */
interface EditedPiece extends KnownText {
  /** Undefined if they are older. */
  readonly writtenIn: Moment | undefined;
  /** Empty if they are shown. */
  readonly deletedIn: readonly Moment[];
}

/**
 * Lasts as long as its text. When a log forks, the replica has a new text, and its past takes another form.
 */
export class TextTimeline {
  readonly text: Text;
  readonly documentId: DocumentId;
  /** The log index at which it begins. */
  readonly from: number;
  readonly #keysFrom: number;
  readonly #log: TimelineLog;
  readonly #history: RecentHistory;
  readonly #moments: Moment[] = [];
  #read: number;

  /**
   * `text`: the live text, after all moments. Before the log index `keysFrom`, a moment may hold many
   * batches.
   */
  constructor(text: Text, documentId: DocumentId, log: TimelineLog, from = 0, keysFrom = from) {
    this.text = text;
    this.documentId = documentId;
    this.from = from;
    this.#keysFrom = keysFrom;
    this.#read = from;
    this.#log = log;
    this.#history = new RecentHistory(text, from === 0);
  }

  /** The log index of the next batch that it needs. */
  get read(): number {
    return this.#read;
  }
  /** No batch up to this log index changes the text, beyond those that were ingested. */
  skipTo(logIndex: number): void {
    this.#read = Math.max(this.#read, logIndex);
  }
  /** It needs nothing from the disk. Only then are its texts right. */
  get isCurrent(): boolean {
    this.moments();
    return this.#read === this.#log.delivered.length && this.missingLetters().length === 0;
  }
  /** Characters from before `from` that were deleted since. `ingestLetters` needs their batches. */
  missingLetters(): OpId[] {
    return this.#history.missingLetters();
  }

  /** Oldest first. */
  moments(): readonly Moment[] {
    for (;;) {
      const batch = this.#log.delivered.at(this.#read);
      if (batch === undefined) return this.#moments;
      this.ingest(batch, this.#read);
    }
  }

  /** The text after the first `count` moments. */
  textAt(count: number): string {
    return this.#checkout(this.#versionAt(count));
  }

  /**
   * What changed between the text after `from` moments and the text after `to`; each change follows
   * the ones before it.
   */
  changes(from: number, to: number): readonly TextChange[] {
    return this.#diff(this.#versionAt(from), this.#versionAt(to));
  }

  /**
   * For each log, the first counter that was not written by then. If the timeline begins at 0, this names
   * the moment for everyone.
   */
  versionAt(count: number): TextVersion {
    return this.#versionAt(count);
  }
  /** Undefined if the version has something that has not come yet, or the timeline does not begin at 0. */
  versionText(version: TextVersion): string | undefined {
    return this.#has(version) ? this.#checkout(version) : undefined;
  }
  stateAt(version: TextVersion): PastText {
    return this.#history.stateAt(version);
  }
  deletedWith(id: OpId): readonly KnownText[] {
    return this.#history.deletedWith(id);
  }

  /** Compares two versions, each given by a number of moments or by itself. */
  compare(...ends: readonly [number | TextVersion, number | TextVersion]): readonly ComparedStretch[] {
    return this.#history.compare(ends.map(end => (typeof end === 'number' ? this.#versionAt(end) : end)));
  }

  /** The moment that wrote an operation. Undefined if it is older. */
  momentOf({ replicaId, counter }: OpId): Moment | undefined {
    if (counter < this.#history.startOf(replicaId)) return undefined;
    return this.moments().find(({ name, end }) => name === replicaId && counter < end);
  }

  /** In text order, all that is shown or that its moments have deleted. */
  *edited(): Iterable<EditedPiece> {
    const byLog = new Map<ReplicaId, Moment[]>();
    for (const moment of this.moments())
      if (byLog.get(moment.name)?.push(moment) === undefined) byLog.set(moment.name, [moment]);
    const momentOf = (id: OpId): Moment | undefined => {
      const own = id.counter >= this.#history.startOf(id.replicaId) ? (byLog.get(id.replicaId) ?? []) : [];
      let low = 0;
      let high = own.length;
      while (low < high) {
        const middle = (low + high) >> 1;
        if ((own[middle] as Moment).end <= id.counter) low = middle + 1;
        else high = middle;
      }
      return own[low];
    };
    for (const { id, text, deletedBy } of this.#history.edited()) {
      const deletedIn = deletedBy.flatMap(by => momentOf(by) ?? []);
      // It was deleted before the history was erased.
      if (deletedIn.length < deletedBy.length) continue;
      for (let at = 0; at < text.length;) {
        const first = idAt(id, at);
        const writtenIn = momentOf(first);
        const start = this.#history.startOf(id.replicaId);
        const end = (writtenIn?.end ?? (first.counter < start ? start : Infinity)) - id.counter;
        yield { id: first, text: text.slice(at, end), writtenIn, deletedIn };
        at = end;
      }
    }
  }

  /** Compares the present text with a version, or with the text after a number of moments. Undefined as above. */
  comparedWith(past: TextVersion | number): readonly ComparedStretch[] | undefined {
    if (typeof past !== 'number' && !this.#has(past)) return undefined;
    return this.#history.compare([
      this.#versionAt(Infinity),
      typeof past === 'number' ? this.#versionAt(past) : past,
    ]);
  }

  #has(version: TextVersion): boolean {
    this.moments();
    return this.from === 0 && covers(this.#history.ends, version);
  }

  /**
   * What two sides made of the text apart, in the order of the text. It leaves out what a side
   * wrote and then deleted again.
   */
  merge({ fork, mine, theirs }: Divergence): readonly ApartRange[] {
    const versionWith = (batches: readonly DivergedBatch[]): TextVersion => {
      const ids = new Set(batches.map(({ id }) => id));
      return this.#versionOf(({ at, id }) => at < fork || ids.has(id));
    };
    const writers = [...new Set(theirs.map(({ replicaId }) => replicaId))];
    // A writer's own version may lack what it builds on. It still shows what that writer did alone.
    const compared = this.#history.compare([
      versionWith([]),
      versionWith(mine),
      versionWith(theirs),
      ...writers.map(writer => versionWith(theirs.filter(({ replicaId }) => replicaId === writer))),
    ]);

    return compared.flatMap(({ id, text, shownIn }): ApartRange[] => {
      const [before = false, own = false, other = false, ...alone] = shownIn;
      if (!before && !own && !other) return [];
      const changed = writers.filter((_writer, n) => alone[n] !== before);
      return [{ id, text, before, mine: own, theirs: other, writers: changed }];
    });
  }

  #diff(from: TextVersion, to: TextVersion): readonly TextChange[] {
    return changesOf(this.#history.compare([from, to]));
  }
  #checkout(version: TextVersion): string {
    return this.#history
      .compare([version])
      .map(({ text }) => text)
      .join('');
  }

  #versionAt(count: number): TextVersion {
    return this.#versionOf((_moment, n) => n < count);
  }
  #versionOf(has: (moment: Moment, n: number) => boolean): TextVersion {
    const version = new Map<ReplicaId, number>();
    for (const [n, moment] of this.moments().entries())
      if (has(moment, n))
        for (const [name, end] of moment.carried ?? [[moment.name, moment.end]])
          version.set(name, Math.max(end, version.get(name) ?? 0));
    return version;
  }

  /** Ingests the next batch that may change the text, whose log index is `at`. */
  ingest(batch: Batch, at: number): void {
    if (at < this.#read) return;
    this.#read = at + 1;
    const { id, replicaId } = batch;
    const { wallMs } = batch.stamp;
    for (const { name, ops, end, isCarried } of this.#editsIn(batch)) {
      this.#history.append(ops);
      const last = this.#moments.at(-1);
      if (isCarried) {
        if (last?.replicaId === replicaId && last.carried !== undefined) last.carried.set(name, end);
        else
          this.#moments.push({
            id,
            at,
            replicaId,
            name: replicaId,
            wallMs,
            end: 0,
            carried: new Map([[name, end]]),
          });
        continue;
      }
      const isSameTime = Math.floor((last?.wallMs ?? 0) / joinedMs) === Math.floor(wallMs / joinedMs);
      const joins = last?.at === at || (at < this.#keysFrom && isSameTime);
      const isAutomatic = hasPersonalEdit(batch, this.documentId) ? undefined : true;
      if (joins && last?.name === name && last.carried === undefined && last.isAutomatic === isAutomatic)
        this.#moments.pop();
      this.#moments.push({ id, at, replicaId, name, wallMs, end, ...(isAutomatic && { isAutomatic }) });
    }
  }

  ingestLetters(batch: Batch): void {
    for (const { ops } of this.#editsIn(batch)) this.#history.addLetters(ops);
  }

  *#editsIn(
    batch: Batch,
  ): Iterable<{ name: ReplicaId; ops: readonly TextOp[]; end: number; isCarried: boolean }> {
    if (batch.body.type !== 'operations') return;
    let end = batch.body.firstCounter;
    for (const section of batch.body.sections) {
      end += section.counters;
      if (section.documentId !== this.documentId) continue;
      const batchLog = this.#log.inspect?.(({ log }) => log);
      for (const { kind, author, operations, firstCounter, counters } of carriedBy(
        batch,
        section,
        batchLog,
      )) {
        const read = kind === textSection ? decodeTextOps(operations, author, firstCounter) : undefined;
        if (read?.ok === true)
          yield { name: author, ops: read.value, end: firstCounter + counters, isCarried: true };
      }
      if (section.kind !== textSection) continue;
      const reading = this.#log.readingOf(batch);
      const name = reading?.author ?? batch.replicaId;
      const read = decodeTextOps(section.operations, name, end - section.counters);
      // What the document refused is not part of its history either.
      if (!read.ok) continue;
      const ops = reading === undefined ? read.value : renamed(read.value, reading);
      if (ops !== undefined) yield { name, ops, end, isCarried: false };
    }
  }
}
