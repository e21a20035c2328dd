/**
 * A person's changes are undone by replaying the log without them. This decides which edits the replay leaves
 * out: the requested ones, those that earlier undos have undone, and the edits of all undos. So the result
 * depends on who is undone, and not on the order (WHO14). Reverting an undo leaves out that undo's edits, and
 * everything else that is in force counts as someone's work (WHO13). An undo is **in force** unless a later
 * one has reverted it.
 */
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Replica } from '../../replica/replica.ts';
import type { Batch } from '../../sync/batch.ts';
import { countersOf } from '../../sync/spot.ts';
import {
  cancels,
  recordsInForce,
  type CounterRange,
  type Selection,
  type UndoRecord,
  type UndoRequest,
} from './undo-records.ts';

export type Role =
  /** A person's edit that stays. */
  | 'kept'
  /** It stays, and is nobody's action (WHO3). */
  | 'automatic'
  /** The present request undoes it. */
  | 'requested'
  /** An earlier request has undone it. */
  | 'undone-earlier'
  /** An undo that is in force wrote it. */
  | 'compensating'
  /** An undo wrote it that has been reverted. */
  | 'taken-back';

export interface Origin {
  readonly role: Role;
  /** The device or, for an undo's own edits, the id of its record. */
  readonly author: string;
  /** Rises in the order of delivery. */
  readonly time: number;
  readonly keepsComments?: boolean;
  /** For a `compensating` edit: it reverts an undo. */
  readonly isTakeBack?: boolean;
}

export const isUndone = ({ role }: Origin): boolean => role !== 'kept' && role !== 'automatic';

const isIn = (counter: number, [from, to]: CounterRange = [0, 0]): boolean => from <= counter && counter < to;

export class Origins {
  readonly request: UndoRequest;
  /** `UndoFacts.logEnds` of the request, as far as the log has been replayed. */
  readonly logEnds = new Map<string, number>();
  readonly #replica: Pick<Replica, 'deviceOf'>;
  readonly #records: readonly UndoRecord[];
  readonly #inForce: readonly UndoRecord[];
  /** The earlier undos in force. The edits that they selected are left out too. */
  readonly #earlier: readonly UndoRecord[];

  /** `records`: the latest first. */
  constructor(replica: Pick<Replica, 'deviceOf'>, request: UndoRequest, records: readonly UndoRecord[]) {
    this.request = request;
    this.#replica = replica;
    this.#records = records;
    this.#inForce = recordsInForce(records.filter(record => !cancels(request, record)));
    this.#earlier = request.type === 'undo' ? this.#inForce : [];
  }

  /** The devices that have edits to leave out. */
  get devices(): DeviceId[] {
    const requests = [this.request, ...this.#earlier.map(({ request }) => request)];
    return [
      ...requests.flatMap(request => (request.type === 'undo' ? request.devices : [])),
      ...this.#records.map(({ deviceId }) => deviceId),
    ];
  }

  #selects(request: UndoRequest, { replicaId, stamp }: Batch): request is Selection {
    return (
      request.type === 'undo' &&
      stamp.wallMs >= request.sinceMs &&
      request.devices.some(device => device === this.#replica.deviceOf(replicaId))
    );
  }

  /** Whether this batch, or one before it in its log, may have text edits to leave out. */
  reaches(batch: Batch): boolean {
    const end = batch.body.type === 'operations' ? batch.body.firstCounter + countersOf(batch) : Infinity;
    return (
      this.#selects(this.request, batch) ||
      this.#earlier.some(({ request }) => this.#selects(request, batch)) ||
      this.#records.some(
        ({ replicaId, textCounters: [from, to] }) => replicaId === batch.replicaId && from < to && from < end,
      )
    );
  }

  /** The origin of a person's edit in `batch`. `documentId`: undefined for an edit of a text. */
  of(batch: Batch, id: OpId, documentId: DocumentId | undefined, time: number): Origin {
    const record = this.#records.find(
      ({ replicaId, textCounters, documentCounters }) =>
        replicaId === id.replicaId &&
        isIn(id.counter, documentId === undefined ? textCounters : documentCounters.get(documentId)),
    );
    if (record !== undefined) {
      const isTakeBack = record.request.type === 'take-back';
      return { role: this.#roleOf(record), author: record.id, time, isTakeBack };
    }
    const author = this.#replica.deviceOf(batch.replicaId) ?? '';
    if (this.#selects(this.request, batch))
      return { role: 'requested', author, time, keepsComments: this.request.keepsComments };
    for (const { request, logEnds } of this.#earlier)
      if (this.#selects(request, batch) && batch.sequence < (logEnds.get(batch.replicaId) ?? 0))
        return { role: 'undone-earlier', author, time, keepsComments: request.keepsComments };
    return { role: 'kept', author, time };
  }

  #roleOf(record: UndoRecord): Role {
    if (cancels(this.request, record)) return 'requested';
    if (!this.#inForce.includes(record)) return 'taken-back';
    return this.request.type === 'take-back' && record.request.type === 'undo' ? 'kept' : 'compensating';
  }

  /** Call it for each batch, in the order of delivery. */
  noteBatch(batch: Batch): void {
    if (this.#selects(this.request, batch)) this.logEnds.set(batch.replicaId, batch.sequence + 1);
  }
}
