/**
 * The history of a record, read from the log as the app's History reads it (../reading). It loads on demand.
 *
 * Replaying the record's changes in one order would not do: a write that has lost changes nothing there, and the
 * order of delivery differs between devices. So each change is applied to what its author had seen (HIST2).
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { isEqual } from '../../base/sharing.ts';
import { compareHybridTime, type HybridTime } from '../../clocks/hybrid-logical-clock.ts';
import { opKey, type Context } from '../../crdt/context.ts';
import { applyBatch } from '../../crdt/document/apply.ts';
import { ChangeLog } from '../../crdt/document/change-log.ts';
import { Document } from '../../crdt/document/document.ts';
import { listKind, mapCode, registerKind, setKind } from '../../crdt/document/kinds.ts';
import { pathOf, type DocumentBatch } from '../../crdt/document/messages.ts';
import type { ListOp } from '../../crdt/list/messages.ts';
import type { MVSetOp } from '../../crdt/registers/messages.ts';
import type { ORSetOp } from '../../crdt/sets/messages.ts';
import type { Value } from '../../crdt/value.ts';
import { erasedNameOf } from '../../replica/documents/erased-names.ts';
import { SpaceClosed } from '../edits.ts';
import { ReadOnly } from '../read-only.ts';
import { LogReader } from '../reading/log-reader.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import type { Author } from '../space-document.ts';
import { until } from '../until.ts';
import { cellIn, cellOf, writesIn } from './cells.ts';
import { collectionKeys } from './collection-layout.ts';
import type { AnyRecord } from './collection.ts';
import { damaged, RecordIndex } from './record-index.ts';
import type { RecordLens } from './record-schema.ts';
import { MapSnapshot } from './snapshot.ts';

/** What a change did to one field, as its author saw it. Both values are as stored, without a schema's defaults. */
export interface FieldChange {
  /** `undefined` if the field was absent. */
  readonly from: Value | undefined;
  /** `undefined` if the field was removed. */
  readonly to: Value | undefined;
  /** A concurrent write has won over it. */
  readonly lost: boolean;
}

/** What one transaction did to a record. */
export interface RecordChange {
  /** For `collection.at`. It is the same on every device. */
  readonly version: string;
  readonly type: 'added' | 'updated' | 'deleted' | 'restored';
  /** Undefined for what was written before history was erased. */
  readonly author: Author | undefined;
  /** By its author's clock, in milliseconds since 1970. Undefined where `author` is. */
  readonly time: number | undefined;
  readonly fields: Readonly<Record<string, FieldChange>>;
}

/** A transaction on the record, or all that one log has carried across an erasure. */
interface Step {
  readonly log: ReplicaId;
  readonly stamp: HybridTime;
  readonly isCarried: boolean;
  readonly version: string;
  logIndex: number;
  readonly edits: Edit[];
}
type Edit =
  /** One entry on a field. */
  | { readonly type: 'field'; readonly batch: DocumentBatch }
  | { readonly type: 'insert' }
  | { readonly type: 'flag' | 'unflag'; readonly dot: string };

/** One record after some of its steps. */
class Replay {
  readonly #document: Document;
  readonly #path: readonly string[];
  readonly #snapshot: MapSnapshot;
  readonly #flags = new Set<string>();
  /** By log: how many of its steps were applied. */
  readonly counts = new Map<ReplicaId, number>();
  isAdded = false;

  constructor(context: Context, collection: string, id: string) {
    this.#document = new Document({ ...context, counter: { next: 0 } }, { history: false });
    this.#path = [collection, collectionKeys.records, id];
    this.#snapshot = new MapSnapshot(id);
  }

  get container() {
    return this.#path.reduce((map, key) => map.ensureChild(key, mapCode), this.#document.containers);
  }
  get record(): AnyRecord {
    return this.#snapshot.read({ container: this.container, fields: undefined }) as AnyRecord;
  }
  get isDeleted(): boolean {
    return this.#flags.size > 0;
  }

  apply({ log, edits }: Step): void {
    this.counts.set(log, (this.counts.get(log) ?? 0) + 1);
    for (const edit of edits)
      // What a value refuses here, the document has refused too.
      if (edit.type === 'field') applyBatch(this.#document, edit.batch, 0, new ChangeLog());
      else if (edit.type === 'insert') this.isAdded = true;
      else this.#flags[edit.type === 'flag' ? 'add' : 'delete'](edit.dot);
  }
}

/** @internal */
export class RecordHistory {
  readonly #runtime: SpaceRuntime;
  readonly #documentId: DocumentId;
  readonly #authorOf: (replicaId: ReplicaId) => Author | undefined;

  constructor(
    runtime: SpaceRuntime,
    documentId: DocumentId,
    authorOf: (replicaId: ReplicaId) => Author | undefined,
  ) {
    this.#runtime = runtime;
    this.#documentId = documentId;
    this.#authorOf = authorOf;
  }

  async changesOf(collection: string, id: string, lens: RecordLens | undefined): Promise<RecordChange[]> {
    const { steps, newReplay, seenBy } = await this.#read(collection, id);
    const merged = newReplay();
    const views = new Map<ReplicaId, Replay>();
    /** By the id of each write of a register. */
    const writes = new Map<string, { lost: boolean; readonly to: Value | undefined }>();
    const changes: RecordChange[] = [];
    for (const step of steps) {
      const view = views.get(step.log) ?? newReplay();
      views.set(step.log, view);
      for (const earlier of seenBy(step, view)) view.apply(earlier);
      const { record: before, isAdded, isDeleted } = view;
      view.apply(step);
      merged.apply(step);
      const fields = differences(before, view.record);
      for (const { container, ops } of step.edits.flatMap(registerEditsIn)) {
        const change = fields.get(container.key);
        for (const op of change ? ops : []) writes.set(opKey(op.id), change as FieldChange);
        markLost(merged, container.key, writes);
      }
      const type =
        view.isAdded !== isAdded
          ? 'added'
          : view.isDeleted === isDeleted
            ? 'updated'
            : isDeleted
              ? 'restored'
              : 'deleted';
      if (type === 'updated' && fields.size === 0) continue;
      const named = [...fields].flatMap(([stored, change]) => {
        const field = lens === undefined ? stored : lens.fieldOf(stored);
        return field === undefined ? [] : [[field, change] as const];
      });
      changes.push({
        version: step.version,
        type,
        author: step.isCarried ? undefined : this.#authorOf(step.log),
        time: step.isCarried ? undefined : step.stamp.wallMs,
        fields: Object.fromEntries(named),
      });
    }
    return changes;
  }

  async recordAt(collection: string, id: string, version: string): Promise<AnyRecord | undefined> {
    const { steps, newReplay, seenBy } = await this.#read(collection, id);
    const step = steps.find(one => one.version === version);
    if (step === undefined)
      throw new RangeError(
        `collection.at() takes a version that history(id) lists on this device; got ${JSON.stringify(version)}`,
      );
    const view = newReplay();
    for (const earlier of [...seenBy(step, view), step]) view.apply(earlier);
    return view.isDeleted ? undefined : view.record;
  }

  async #read(collection: string, id: string) {
    const { driver } = this.#runtime;
    if (driver.replica.isReader) throw new ReadOnly('a reading link does not open the history');
    // The program's latest edits may be in no batch yet.
    await until(
      driver,
      () => !driver.replica.isBatching || driver.replica.status().keeping.type === 'not-kept',
    );
    if (driver.isClosed) throw new SpaceClosed();
    const reader = await LogReader.open(driver, driver.replica);
    const index = await RecordIndex.of(reader, this.#documentId);
    const byLog = Map.groupBy(await stepsOf(reader, index, collection, id), ({ log }) => log);
    const steps = inOrder([...byLog.values()], index);
    const ranks = new Map(steps.map((step, at) => [step, at]));
    const { context } = reader.replica.document(this.#documentId);
    /** The steps that the author of `step` had seen and `view` lacks, in order. */
    const seenBy = (step: Step, view: Replay): Step[] => {
      const seen: Step[] = [];
      for (const [log, all] of byLog)
        for (
          let at = view.counts.get(log) ?? 0, one;
          (one = all[at]) && one !== step && index.hasSeen(step.logIndex, one.logIndex);
          at++
        )
          seen.push(one);
      return seen.sort((a, b) => Number(ranks.get(a)) - Number(ranks.get(b)));
    };
    return { steps, seenBy, newReplay: () => new Replay(context, collection, id) };
  }
}

/** In the order of delivery. */
async function stepsOf(
  reader: LogReader,
  index: RecordIndex,
  collection: string,
  id: string,
): Promise<Step[]> {
  const logIndexes = index.logIndexesOf(collection, id);
  const names: readonly Value[] = [id, erasedNameOf(id)];
  const steps: Step[] = [];
  const carried = new Map<ReplicaId, Step>();
  const flags = new Set<string>();
  let count = 0;
  for await (const some of reader.read(logIndexes))
    for (const { batch, logIndex } of some) {
      count++;
      const log = reader.log.nameAt(logIndex);
      for (const { transaction, isCarried } of index.transactionsIn(batch)) {
        const edits = [...editsIn(transaction, collection, names, flags)];
        if (edits.length === 0) continue;
        // Blanked text shows until the operation that deletes it.
        const joined = isCarried ? carried.get(log) : undefined;
        if (joined !== undefined) {
          joined.logIndex = logIndex;
          joined.edits.push(...edits);
          continue;
        }
        const version = isCarried ? log : `${batch.id.slice(0, 32)}.${String(transaction.firstCounter)}`;
        const step = { log, stamp: batch.stamp, isCarried, version, logIndex, edits };
        if (isCarried) carried.set(log, step);
        steps.push(step);
      }
    }
  if (count < logIndexes.length) throw damaged();
  return steps;
}

/** `names`: the id and its hash. `flags`: the ids of the record's deletions so far. */
function* editsIn(
  batch: DocumentBatch,
  collection: string,
  names: readonly Value[],
  flags: Set<string>,
): Iterable<Edit> {
  let end = batch.firstCounter;
  for (const entry of batch.entries) {
    const firstCounter = end;
    end += entry.counters;
    const [name, part, id] = pathOf(entry.container);
    if (name !== collection || entry.type !== 'edit') continue;
    const { container, ops } = entry;
    if (part === collectionKeys.records && id === names[0])
      yield { type: 'field', batch: { ...batch, firstCounter, entries: [entry] } };
    if (part === collectionKeys.order && container.kind === listKind.code)
      for (const op of ops as readonly ListOp[])
        if (op.type === 'insert' && op.values.includes(names[0] ?? '')) yield { type: 'insert' };
    if (part === collectionKeys.deleted && container.kind === setKind.code)
      for (const op of ops as readonly ORSetOp[]) {
        if (op.type === 'add' && names.includes(op.value)) flags.add(opKey(op.id));
        for (const dot of (op.type === 'add' ? [op.id] : op.dots).map(opKey))
          if (flags.has(dot)) yield { type: op.type === 'add' ? 'flag' : 'unflag', dot };
      }
  }
}

/** Merges the logs' steps by their stamps, but never puts one before a step that it has seen: clocks can be wrong. */
function inOrder(logs: readonly (readonly Step[])[], index: RecordIndex): Step[] {
  const queues = new Map(logs.map(steps => [steps[0]?.log, steps.toReversed()]));
  const steps: Step[] = [];
  for (;;) {
    const heads = [...queues.values()].flatMap(queue => queue.at(-1) ?? []);
    heads.sort((a, b) => compareHybridTime(a.stamp, b.stamp) || (a.log < b.log ? -1 : 1));
    // Two carriers of several batches each may have seen parts of each other.
    const next =
      heads.find(head =>
        heads.every(other => other === head || !index.hasSeen(head.logIndex, other.logIndex)),
      ) ?? heads[0];
    if (next === undefined) return steps;
    steps.push(next);
    queues.get(next.log)?.pop();
  }
}

function differences(before: AnyRecord, after: AnyRecord): Map<string, FieldChange> {
  const valueIn = (record: AnyRecord, field: string) =>
    Object.hasOwn(record, field) ? (record[field] as Value) : undefined;
  const changes = Object.keys({ ...before, ...after })
    .sort()
    .map(field => [field, { from: valueIn(before, field), to: valueIn(after, field), lost: false }] as const);
  return new Map(changes.filter(([, { from, to }]) => !isEqual(from, to)));
}

const registerEditsIn = (edit: Edit) =>
  (edit.type === 'field' ? edit.batch.entries : []).flatMap(entry =>
    entry.type === 'edit' && entry.container.kind === registerKind.code
      ? { container: entry.container, ops: entry.ops as readonly MVSetOp[] }
      : [],
  );

/** For the writes of `field` that nothing has overwritten. An undo of the winner lets a loser count again. */
function markLost(
  merged: Replay,
  field: string,
  writes: ReadonlyMap<string, { lost: boolean; readonly to: Value | undefined }>,
): void {
  const register = merged.container.child(field, registerKind.code);
  const cell = cellOf(register);
  const shown = cell?.type === 'deleted' ? undefined : cell?.value;
  for (const { dot, value } of writesIn(register)) {
    const write = writes.get(opKey(dot));
    if (write === undefined) continue;
    const isMerged =
      cell?.type === 'text' &&
      (cellIn(value)?.type === 'text' || cell.rivals?.some(rival => rival.value === write.to) === true);
    write.lost = !isMerged && !isEqual(shown, write.to) && !isEqual(merged.record[field], write.to);
  }
}
