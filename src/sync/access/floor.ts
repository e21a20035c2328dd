/**
 * The **floor** of an access list: where each log ended when its reading link last closed the past. Readers get no batch
 * from below it. Their logs begin there, and their documents begin as **states** without deleted content
 * (src/space/readers/SPEC.md). docs/protocols/floor.md has the bytes.
 */
import { concatBytes, toHex } from '../../base/bytes.ts';
import { decode, readSome, Writer } from '../../base/codec.ts';
import { batchIdBytes, idBytes, type BatchId, type DocumentId, type ReplicaId } from '../../base/ids.ts';
import { clockEntriesMax, counterMax } from '../../base/limits.ts';
import type { Crypto } from '../../base/ports.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { LogTail, Numbered } from '../branches.ts';
import { keyBytes } from './grants.ts';
import type { AccessRecord } from './records.ts';

export interface FloorLog extends LogTail {
  /** Its name in clocks, so it may be a branch. */
  readonly name: ReplicaId;
  readonly count: number;
  readonly deviceKey: Uint8Array;
  /** Nothing below the floor builds on its last batch. */
  readonly isHead: boolean;
}

export interface FloorFields {
  readonly logs: readonly FloorLog[];
  /** The authors whose logs have forked. Readers get none of their batches. */
  readonly forked: readonly ReplicaId[];
  /** The logs of readers' states that it leaves uncovered, although they are older. */
  readonly stateLogs: readonly ReplicaId[];
}

export class Floor {
  /** Also names the document in which writers record what the states leave out. */
  readonly hash: DocumentId;
  readonly fields: FloorFields;
  readonly clock: ReadonlyVectorClock;
  /** The same with all of the state logs: what lies beyond it was written since. */
  readonly editsFrom: ReadonlyVectorClock;
  /** How many batches lie below it. */
  readonly size: number;
  /**
   * The batches below it that others build on. All ids would give the content away: a batch often holds one
   * key, and its id is its hash.
   */
  readonly ids: Set<BatchId>;
  readonly #forked: ReadonlySet<ReplicaId>;

  constructor(hash: DocumentId, fields: FloorFields) {
    this.hash = hash;
    this.fields = fields;
    this.clock = new Map(fields.logs.map(({ name, count }) => [name, count]));
    this.editsFrom = new Map([...this.clock, ...fields.stateLogs.map(name => [name, Infinity] as const)]);
    this.size = fields.logs.reduce((sum, { count }) => sum + count, 0);
    this.ids = new Set(fields.logs.map(({ id }) => id));
    this.#forked = new Set(fields.forked);
  }

  covers({ replicaId, sequence }: Numbered): boolean {
    return sequence < (this.clock.get(replicaId) ?? 0) || this.#forked.has(replicaId);
  }
}

export const floorHashOf = (crypto: Crypto, bytes: Uint8Array): DocumentId =>
  toHex(crypto.hashParts('peerloom/floor', [bytes]).subarray(0, idBytes)) as DocumentId;

export function encodeFloor({ logs, forked, stateLogs }: FloorFields): Uint8Array {
  const writer = new Writer().byte(1).varUint(logs.length);
  for (const { name, count, id, nextCounter, deviceKey, isHead } of logs)
    writer.id(name).varUint(count).id(id).varUint(nextCounter).bytes(deviceKey).byte(Number(isHead));
  for (const names of [forked, stateLogs]) {
    writer.varUint(names.length);
    for (const name of names) writer.id(name);
  }
  return writer.finish();
}

function decodeFloor(bytes: Uint8Array): FloorFields | undefined {
  const read = decode(bytes, reader => {
    // Once said whether the space was compacted.
    reader.varUint(1);
    const logs = readSome(reader, clockEntriesMax, () => ({
      name: reader.id(idBytes) as ReplicaId,
      count: reader.varUint(counterMax) || reader.fail('an empty log'),
      id: reader.id(batchIdBytes) as BatchId,
      nextCounter: reader.varUint(counterMax),
      deviceKey: reader.bytes(keyBytes),
      isHead: reader.varUint(1) === 1,
    }));
    if (new Set(logs.map(({ name }) => name)).size < logs.length) reader.fail('repeated logs');
    const readNames = () => readSome(reader, clockEntriesMax, () => reader.id(idBytes) as ReplicaId);
    return { logs, forked: readNames(), stateLogs: reader.left > 0 ? readNames() : [] };
  });
  return read.ok ? read.value : undefined;
}

/** Gathers floors from valid records, in any order. */
export class Floors {
  /** Of several, the one with the most batches below it. Every device with the same records agrees. */
  inForce: Floor | undefined;
  readonly #crypto: Crypto;
  /** By floor: its pieces so far, by their numbers. */
  readonly #pieces = new Map<DocumentId, Map<number, Uint8Array>>();
  /** By floor: the ids that writers have added. */
  readonly #named = new Map<DocumentId, BatchId[]>();

  /** The floors that reach above the one in force somewhere. */
  #rivals: Floor[] = [];
  /** By floor and log: the last batch with that floor's record or states, unless the floor in force covers it. */
  readonly #publications = new Map<string, Numbered & { readonly floor: DocumentId }>();

  constructor(crypto: Crypto) {
    this.#crypto = crypto;
  }

  /** This batch has states of `floor`. */
  notePublication(floor: DocumentId, { replicaId, sequence }: Numbered): void {
    const key = floor + replicaId;
    if (
      this.inForce?.covers({ replicaId, sequence }) !== true &&
      sequence >= (this.#publications.get(key)?.sequence ?? 0)
    )
      this.#publications.set(key, { floor, replicaId, sequence });
  }

  /**
   * Whether a log with this clock has something above the floor in force that lies below another, or that was
   * published for another. Either may hold what one of their signers had deleted (READER8).
   */
  isSplitAt(clock: ReadonlyVectorClock): boolean {
    const { inForce } = this;
    const has = ({ replicaId, sequence }: Numbered): boolean =>
      sequence >= 0 &&
      sequence < (clock.get(replicaId) ?? 0) &&
      inForce?.covers({ replicaId, sequence }) === false;
    for (const one of this.#publications.values()) if (one.floor !== inForce?.hash && has(one)) return true;
    return this.#rivals.some(({ fields }) =>
      fields.logs.some(({ name, count }) =>
        has({ replicaId: name, sequence: Math.min(count, clock.get(name) ?? 0) - 1 }),
      ),
    );
  }

  add(record: AccessRecord): void {
    if (record.type === 'floor') this.#addPiece(record);
    else if (record.type === 'below')
      this.#named.set(record.floor, [...(this.#named.get(record.floor) ?? []), ...record.ids]);
    else return;
    if (record.floor !== this.inForce?.hash) return;
    for (const id of this.#named.get(record.floor) ?? []) this.inForce.ids.add(id);
  }

  #addPiece({ floor: hash, piece, pieces, bytes, batch }: Extract<AccessRecord, { type: 'floor' }>): void {
    const found = this.#pieces.get(hash) ?? new Map<number, Uint8Array>();
    this.#pieces.set(hash, found.set(piece, bytes));
    if (found.size !== pieces) return;
    const whole = concatBytes(...[...found].sort(([a], [b]) => a - b).map(([, one]) => one));
    const fields = floorHashOf(this.#crypto, whole) === hash ? decodeFloor(whole) : undefined;
    if (fields === undefined) return;
    const floor = new Floor(hash, fields);
    const { size = -1, hash: other = '' } = this.inForce ?? {};
    const all = [...this.#rivals, floor].concat(this.inForce ?? []);
    const inForce =
      floor.size > size || (floor.size === size && hash < other) ? floor : (this.inForce as Floor);
    this.inForce = inForce;
    this.#rivals = all.filter(({ fields: { logs } }) =>
      logs.some(({ name, count }) => !inForce.covers({ replicaId: name, sequence: count - 1 })),
    );
    this.notePublication(hash, batch);
    for (const [key, one] of this.#publications) if (inForce.covers(one)) this.#publications.delete(key);
  }
}
