/**
 * A text through time. Each batch that wrote in it is a moment, in our order of delivery. Where
 * people wrote at once, others' order may differ from ours; the text after all moments is the same.
 *
 * Nothing is stored for this. The log has every operation, on the disk. The
 * timeline reads them when somebody looks back, and reads on when more has come.
 * src/crdt/text/versions.ts rebuilds the old texts.
 */
import { assert } from '../../base/assert.ts';
import type { BatchId, DocumentId, ReplicaId } from '../../base/ids.ts';
import { lastWhere } from '../../base/search.ts';
import { opKey, type OpId } from '../../crdt/context.ts';
import { idAt } from '../../crdt/text/id-range.ts';
import { decodeTextOps } from '../../crdt/text/codec.ts';
import { TextHistory, type TextVersion } from '../../crdt/text/history.ts';
import type { KnownText } from '../../crdt/text/deleted-text.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import type { Text } from '../../crdt/text/text.ts';
import { TextVersions, type BlameRun } from '../../crdt/text/versions.ts';
import { textSection, type Batch } from '../../sync/batch.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { Deliveries } from '../../sync/delivery-order.ts';
import type { Reading } from '../../sync/pasts.ts';
import type { DivergedBatch, Divergence } from '../log/divergence.ts';
import { renamed } from '../log/renaming.ts';
import { carriedBy, type Carried } from '../../sync/locks/carried.ts';

export interface Moment {
  readonly id: BatchId;
  /** How many batches were delivered before it. */
  readonly at: number;
  readonly replicaId: ReplicaId;
  /** The clock name of its log: not its author's own name if the log has parted. */
  readonly name: ReplicaId;
  /** When it was written, by its author's clock, in milliseconds since 1970. */
  readonly wallMs: number;
  /** The first counter after it. */
  readonly end: number;
  /** The same for each author from before history was erased. All that one carrier holds is one moment. */
  readonly carried?: Map<ReplicaId, number>;
}

export interface Authorship {
  /** The batch that it was written in. */
  readonly id: BatchId;
  readonly replicaId: ReplicaId;
  readonly wallMs: number;
}

/** What the timeline needs of a replica's log. */
export interface TimelineLog {
  /** Grows while the timeline runs. */
  readonly delivered: Deliveries;
  /** How to read a batch; undefined if its names hold as they stand. */
  readingOf(batch: Batch): Reading | undefined;
  inspect?<Result>(read: (parts: { readonly log: BatchLog }) => Result): Result;
}

/**
 * Part of a text that two sides wrote apart: characters that stand together and went the same way.
 */
export interface ApartStretch extends KnownText {
  /**
   * The characters were there when the sides parted; `mine` and `theirs` say which side still had
   * them at its end.
   */
  readonly before: boolean;
  readonly mine: boolean;
  readonly theirs: boolean;
  /** Authors on the other side who wrote or deleted them. */
  readonly writers: readonly ReplicaId[];
}

/**
 * Lasts as long as its text. When a log parts, the replica has a new text, and its past takes
 * another form.
 */
export class TextTimeline {
  readonly text: Text;
  readonly #documentId: DocumentId;
  readonly #log: TimelineLog;
  readonly #history = new TextHistory();
  readonly #versions: TextVersions;
  readonly #moments: Moment[] = [];
  /** By name: the moments of each log, in the order of their counters. */
  readonly #byName = new Map<ReplicaId, Moment[]>();
  #read = 0;
  #blame: readonly BlameRun[] | undefined;

  /** `text`: the live text, after all moments. */
  constructor(text: Text, documentId: DocumentId, log: TimelineLog) {
    this.text = text;
    this.#documentId = documentId;
    this.#log = log;
    this.#versions = new TextVersions(text, this.#history);
  }

  /**
   * How many batches have been read. Everything from there on must be in memory before it reads
   * more.
   */
  get read(): number {
    return this.#read;
  }

  /** Oldest first. */
  moments(): readonly Moment[] {
    for (;;) {
      const batch = this.#log.delivered.at(this.#read);
      if (batch === undefined) return this.#moments;
      this.#take(batch, this.#read++);
    }
  }

  /** What the text said after the first `count` moments. */
  textAt(count: number): string {
    const checked = this.#versions.checkout(this.#versionAt(count));
    assert(checked.ok, 'what was delivered is here');
    return checked.text;
  }

  /**
   * What changed between the text after `from` moments and the text after `to`; each change follows
   * the ones before it.
   */
  changes(from: number, to: number): readonly TextChange[] {
    return this.#diff(this.#versionAt(from), this.#versionAt(to));
  }

  /**
   * Who wrote the character at `index` of the current text, and when; undefined if no batch has it
   * yet.
   */
  authorAt(index: number): Authorship | undefined {
    const known = this.#read;
    if (this.moments().length === 0) return undefined;
    if (known !== this.#read) this.#blame = undefined;
    if (this.#blame === undefined) {
      const blamed = this.#versions.blame();
      assert(blamed.ok, 'what was delivered is here');
      this.#blame = blamed.runs;
    }
    const run = this.#blame.find(({ from, to }) => from <= index && index < to);
    if (run === undefined) return undefined;
    const counter = run.counter + index - run.from;
    const moment = this.#byName.get(run.replicaId)?.find(({ end }) => counter < end);
    return moment && { id: moment.id, replicaId: moment.replicaId, wallMs: moment.wallMs };
  }

  /**
   * For each log, the first counter that was not written by then. This names the moment for
   * everyone.
   */
  versionAt(count: number): TextVersion {
    return this.#versionAt(count);
  }
  /** Undefined if the version has something that has not come yet. */
  versionText(version: TextVersion): string | undefined {
    this.moments();
    const checked = this.#versions.checkout(version);
    return checked.ok ? checked.text : undefined;
  }
  /** The text with its marks, for reading; undefined as above. It replays the whole history. */
  stateAt(version: TextVersion): Text | undefined {
    this.moments();
    const branch = this.#versions.branch(version, { replicaId: '' as ReplicaId, counter: { next: 0 } });
    return branch.ok ? branch.text : undefined;
  }

  /**
   * Returns a function that gives the characters which were deleted together with one character, and by no
   * other batch. Each piece is one character.
   */
  deletions(): (id: OpId) => readonly KnownText[] {
    this.moments();
    const ops = this.#history.ops();
    const batchOf = ({ replicaId, counter }: OpId): number => {
      const moments = this.#byName.get(replicaId) ?? [];
      return moments[lastWhere(moments.length, n => (moments[n] as Moment).end <= counter) + 1]?.at ?? -1;
    };
    const deleters = new Map<string, readonly number[]>();
    for (const { id, target, length } of ops.filter(op => op.type === 'delete'))
      for (let offset = 0; offset < length; offset++) {
        const key = opKey(idAt(target, offset));
        deleters.set(key, [...(deleters.get(key) ?? []), batchOf(idAt(id, offset))]);
      }
    const deleted = ops
      .filter(op => op.type === 'insert')
      .flatMap(({ id, text }) =>
        Array.from(text.matchAll(/[^]/gu), found => ({ id: idAt(id, found.index), text: found[0] })),
      )
      .map(piece => ({ piece, batches: deleters.get(opKey(piece.id)) ?? [] }))
      .filter(({ batches }) => batches.length > 0);
    return id => {
      const own = deleters.get(opKey(id)) ?? [];
      return deleted
        .filter(({ batches }) => batches.every(batch => own.includes(batch)))
        .map(({ piece }) => piece);
    };
  }

  /** The changes from now to that version; undefined as above. */
  changesTo(version: TextVersion): readonly TextChange[] | undefined {
    const diff = this.#versions.diff(this.#versionAt(this.moments().length), version);
    return diff.ok ? diff.changes : undefined;
  }

  /**
   * What two sides made of the text apart, in the order of the text. It leaves out what a side
   * wrote and then deleted again.
   */
  merge({ fork, mine, theirs }: Divergence): readonly ApartStretch[] {
    const versionWith = (batches: readonly DivergedBatch[]): TextVersion => {
      const ids = new Set(batches.map(({ id }) => id));
      return this.#versionOf(({ at, id }) => at < fork || ids.has(id));
    };
    const writers = [...new Set(theirs.map(({ replicaId }) => replicaId))];
    // A writer's own version may lack what it builds on. It still shows what that writer did alone.
    const compared = this.#versions.compare([
      versionWith([]),
      versionWith(mine),
      versionWith(theirs),
      ...writers.map(writer => versionWith(theirs.filter(({ replicaId }) => replicaId === writer))),
    ]);
    assert(compared.ok, 'what was delivered is here');
    return compared.stretches.flatMap(({ id, text, shownIn }): ApartStretch[] => {
      const [before = false, own = false, other = false, ...alone] = shownIn;
      if (!before && !own && !other) return [];
      const changed = writers.filter((_writer, n) => alone[n] !== before);
      return [{ id, text, before, mine: own, theirs: other, writers: changed }];
    });
  }

  #diff(from: TextVersion, to: TextVersion): readonly TextChange[] {
    const diff = this.#versions.diff(from, to);
    assert(diff.ok, 'what was delivered is here');
    return diff.changes;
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

  #takeCarried(
    { kind, author, operations, firstCounter, counters }: Carried,
    { id, replicaId, stamp }: Batch,
    at: number,
  ): void {
    const ops = kind === textSection ? decodeTextOps(operations, author, firstCounter) : undefined;
    if (ops?.ok !== true) return;
    this.#history.append(ops.value);
    const last = this.#moments.at(-1);
    if (last?.replicaId !== replicaId || last.carried === undefined)
      this.#moments.push({
        id,
        at,
        replicaId,
        name: replicaId,
        wallMs: stamp.wallMs,
        end: 0,
        carried: new Map(),
      });
    this.#moments.at(-1)?.carried?.set(author, firstCounter + counters);
  }

  #take(batch: Batch, at: number): void {
    const { id, replicaId, stamp, body } = batch;
    if (body.type !== 'operations') return;
    const reading = this.#log.readingOf(batch);
    const name = reading?.author ?? replicaId;
    let counter = body.firstCounter;
    const batchLog = this.#log.inspect?.(({ log }) => log);
    let wrote = false;
    let end = counter;
    for (const section of body.sections) {
      const from = counter;
      counter += section.counters;
      if (section.documentId !== this.#documentId) continue;
      for (const carried of carriedBy(batch, section, batchLog)) this.#takeCarried(carried, batch, at);
      if (section.kind !== textSection) continue;
      const ops = decodeTextOps(section.operations, name, from);
      // What the document refused is not part of its history either.
      if (!ops.ok) continue;
      const meant = reading === undefined ? ops.value : renamed(ops.value, reading);
      if (meant === undefined) continue;
      this.#history.append(meant);
      wrote = true;
      end = counter;
    }
    if (!wrote) return;
    const moment = { id, at, replicaId, name, wallMs: stamp.wallMs, end };
    this.#moments.push(moment);
    const own = this.#byName.get(name);
    if (own === undefined) this.#byName.set(name, [moment]);
    else own.push(moment);
  }
}
