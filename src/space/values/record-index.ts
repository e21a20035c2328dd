/**
 * Which batches of the log change each record of a document, and what each batch's author had seen. It reads the log
 * once, and then only what is new, so a record's history costs what its own changes cost (HIST1).
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { opKey } from '../../crdt/context.ts';
import { listKind, setKind } from '../../crdt/document/kinds.ts';
import { pathOf, type DocumentBatch } from '../../crdt/document/messages.ts';
import type { ListOp } from '../../crdt/list/messages.ts';
import type { ORSetOp } from '../../crdt/sets/messages.ts';
import type { Value } from '../../crdt/value.ts';
import { erasedNameOf } from '../../replica/documents/erased-names.ts';
import type { Replica } from '../../replica/replica.ts';
import { carriedSection } from '../../sync/access/carried.ts';
import { documentSection, type Batch } from '../../sync/batch.ts';
import { changesOfSection } from '../erasure/operations.ts';
import { UnreadableLog, type LogReader } from '../reading/log-reader.ts';
import { collectionKeys } from './collection-layout.ts';

export interface LoggedTransaction {
  readonly transaction: DocumentBatch;
  /** It is from before an erasure, which has kept neither its time nor its signature. */
  readonly isCarried: boolean;
}

/** By the number of a log: the log index of its last batch that was seen. */
type Past = readonly (number | undefined)[];

const keyOf = (collection: string, id: Value): string => JSON.stringify([collection, id]);

const indexes = new WeakMap<Replica, Map<DocumentId, RecordIndex>>();

export class RecordIndex {
  readonly #replica: Replica;
  readonly #documentId: DocumentId;
  /** A fork renames logs and operations. */
  readonly #splits: number;
  /** By collection and id, or hash of an id. Ascending. */
  readonly #logIndexes = new Map<string, number[]>();
  /** By the id of a deletion: its key in `#logIndexes`. */
  readonly #deletions = new Map<string, string>();
  readonly #logs = new Map<ReplicaId, { readonly number: number; past: Past }>();
  /** By log index, without the batch's own log. Batches that saw nothing new share one. */
  readonly #pasts: Past[] = [];
  #read = 0;
  #reading: Promise<unknown> = Promise.resolve();

  private constructor(replica: Replica, documentId: DocumentId) {
    this.#replica = replica;
    this.#documentId = documentId;
    this.#splits = replica.batchLog.splits;
  }

  /** Resolves once it covers the log. Rejects with `UnreadableLog`. */
  static async of(reader: LogReader, documentId: DocumentId): Promise<RecordIndex> {
    const { replica, log } = reader;
    const known = indexes.get(replica) ?? new Map<DocumentId, RecordIndex>();
    const last = known.get(documentId);
    const index = last && last.#splits === log.splits ? last : new RecordIndex(replica, documentId);
    indexes.set(replica, known.set(documentId, index));
    // The caller of a read that failed has its error, and this one tries again.
    const catchUp = () => index.#catchUp(reader);
    await (index.#reading = index.#reading.then(catchUp, catchUp));
    return index.#splits === log.splits ? index : RecordIndex.of(reader, documentId);
  }

  /** Ascending. */
  logIndexesOf(collection: string, id: string): number[] {
    const all = [id, erasedNameOf(id)].flatMap(name => this.#logIndexes.get(keyOf(collection, name)) ?? []);
    return [...new Set(all)].sort((a, b) => a - b);
  }

  /** Whether the batch at `later` was written with knowledge of the one at `earlier`, or is that one. */
  hasSeen(later: number, earlier: number): boolean {
    const log = this.#logAt(earlier);
    return earlier <= (log === this.#logAt(later) ? later : (this.#pasts[later]?.[log.number] ?? -1));
  }

  /** Under the names that apply after forks. */
  transactionsIn(batch: Batch): LoggedTransaction[] {
    if (batch.body.type !== 'operations') return [];
    const replay = this.#replica.inspect(({ log, delivery }) => ({ log, documents: delivery.documents }));
    return batch.body.sections.flatMap(section => {
      const isCarried = section.kind === carriedSection;
      if (section.documentId !== this.#documentId || !(isCarried || section.kind === documentSection))
        return [];
      return changesOfSection(batch, section, 0, replay).flatMap(change =>
        change.type === 'document' ? { transaction: change.batch, isCarried } : [],
      );
    });
  }

  async #catchUp(reader: LogReader): Promise<void> {
    const [from, to] = [this.#read, this.#replica.delivered.length];
    for await (const some of reader.stream(from, to))
      for (const { batch, logIndex } of some) {
        if (logIndex !== this.#read) throw damaged();
        this.#notePast(batch, logIndex);
        for (const { transaction } of this.transactionsIn(batch)) this.#noteRecords(transaction, logIndex);
        this.#read++;
      }
    if (this.#read < to) throw damaged();
  }

  #logAt(logIndex: number) {
    const name = this.#replica.batchLog.nameAt(logIndex);
    const log = this.#logs.get(name) ?? { number: this.#logs.size, past: [] };
    this.#logs.set(name, log);
    return log;
  }

  #notePast({ previous, dependencies }: Batch, logIndex: number): void {
    const log = this.#logAt(logIndex);
    // A branch begins with what its stem had seen.
    const ids = log.past.length === 0 && previous !== undefined ? [previous, ...dependencies] : dependencies;
    for (const id of ids) {
      const at = this.#replica.batchLog.logIndexOf(id);
      if (at === undefined) continue;
      const past = [...log.past];
      const raise = (seen: number | undefined, number: number): void =>
        void (past[number] = Math.max(seen ?? -1, past[number] ?? -1));
      this.#pasts[at]?.forEach(raise);
      raise(at, this.#logAt(at).number);
      log.past = past;
    }
    this.#pasts[logIndex] = log.past;
  }

  #noteRecords({ entries }: DocumentBatch, logIndex: number): void {
    const note = (key: string | undefined): void => {
      if (key === undefined) return;
      const known = this.#logIndexes.get(key);
      if (known === undefined) this.#logIndexes.set(key, [logIndex]);
      else if (known.at(-1) !== logIndex) known.push(logIndex);
    };
    for (const entry of entries) {
      const [collection = '', part, id] = pathOf(entry.container);
      const ops = entry.type === 'edit' ? entry.ops : [];
      if (part === collectionKeys.records && id !== undefined) note(keyOf(collection, id));
      else if (part === collectionKeys.order && entry.container.kind === listKind.code)
        for (const op of ops as readonly ListOp[])
          for (const value of op.type === 'insert' ? op.values : []) note(keyOf(collection, value));
      else if (part === collectionKeys.deleted && entry.container.kind === setKind.code)
        for (const op of ops as readonly ORSetOp[]) {
          if (op.type === 'add') this.#deletions.set(opKey(op.id), keyOf(collection, op.value));
          for (const dot of op.type === 'add' ? [op.id] : op.dots) note(this.#deletions.get(opKey(dot)));
        }
    }
  }
}

export const damaged = (): UnreadableLog => new UnreadableLog('a part of the history is damaged');
