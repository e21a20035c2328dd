/**
 * Each undo of one person's changes leaves a record in the catalogue (the document that lists a space's
 * contents): what was asked for, and which edits carried it out. Later undos need it to tell those edits from
 * the admin's own work, and so does reverting it (WHO13, WHO14). docs/protocols/app-documents.md has the
 * stored form.
 */
import { isId, type DeviceId, type ReplicaId } from '../../base/ids.ts';
import { opKey } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import type { Replica } from '../../replica/replica.ts';

/** The edits of these devices whose stamp is `sinceMs` or later. */
export interface Selection {
  readonly type: 'undo';
  readonly devices: readonly DeviceId[];
  readonly sinceMs: number;
  readonly keepsComments: boolean;
}
export type UndoRequest = Selection | { readonly type: 'take-back'; readonly undoId: string };

/** `from <= counter < to`. */
export type CounterRange = readonly [from: number, to: number];

export interface UndoFacts {
  readonly request: UndoRequest;
  /** By the clock of the device that carried it out. */
  readonly wallMs: number;
  /** By log: the sequence number after the last selected batch. What the person does later is not undone. */
  readonly logEnds: ReadonlyMap<string, number>;
  /** The undo's own edits. All texts of a replica share one counter, and each document has its own. */
  readonly textCounters: CounterRange;
  readonly documentCounters: ReadonlyMap<string, CounterRange>;
}

export interface UndoRecord extends UndoFacts {
  readonly id: string;
  /** Who signed the record. Its counters are that replica's. */
  readonly replicaId: ReplicaId;
  readonly deviceId: DeviceId;
}

const version = 1;
const listOf = (catalogue: Document) => catalogue.list('undos');
const generationOf = ({ gate }: Pick<Replica, 'gate'>): number => gate?.generation ?? 0;

export function addUndoRecord(catalogue: Document, replica: Pick<Replica, 'gate'>, facts: UndoFacts): void {
  const { request, wallMs, logEnds, textCounters, documentCounters } = facts;
  listOf(catalogue).push([
    version,
    generationOf(replica),
    wallMs,
    request.type === 'undo' ? [request.devices, request.sinceMs, request.keepsComments] : request.undoId,
    [...logEnds],
    textCounters,
    [...documentCounters],
  ]);
}

const itemsOf = (value: Value | undefined): readonly Value[] =>
  Array.isArray(value) ? (value as readonly Value[]) : [];
const numberOf = (value: Value | undefined): number => (typeof value === 'number' ? value : 0);

function rangeOf(value: Value | undefined): CounterRange {
  const [from, to] = itemsOf(value);
  return [numberOf(from), numberOf(to)];
}

function mapOf<T>(value: Value | undefined, decode: (value: Value | undefined) => T): Map<string, T> {
  const pairs = itemsOf(value).map(itemsOf);
  return new Map(pairs.flatMap(([key, item]) => (typeof key === 'string' ? [[key, decode(item)]] : [])));
}

function requestOf(value: Value | undefined): UndoRequest {
  if (typeof value === 'string') return { type: 'take-back', undoId: value };
  const [devices, sinceMs, keepsComments] = itemsOf(value);
  return {
    type: 'undo',
    devices: itemsOf(devices).filter((id): id is DeviceId => typeof id === 'string' && isId(id)),
    sinceMs: numberOf(sinceMs),
    keepsComments: keepsComments === true,
  };
}

/**
 * The records since history was last erased, the latest first. Any writer can add one, so only those of `admins`
 * count, or everyone's in a space without an admin.
 */
export function readUndoRecords(
  catalogue: Document,
  replica: Pick<Replica, 'gate' | 'deviceOf'>,
  admins: readonly DeviceId[],
): UndoRecord[] {
  const list = listOf(catalogue);
  const records = list.toArray().flatMap((value, at): UndoRecord | [] => {
    const [format, generation, wallMs, request, logEnds, texts, documents] = itemsOf(value);
    const id = list.idAt(at);
    const deviceId = replica.deviceOf(id.replicaId);
    if (format !== version || generation !== generationOf(replica) || deviceId === undefined) return [];
    if (admins.length > 0 && !admins.includes(deviceId)) return [];
    return {
      id: opKey(id),
      replicaId: id.replicaId,
      deviceId,
      request: requestOf(request),
      wallMs: Math.abs(numberOf(wallMs)) <= 8.64e15 ? numberOf(wallMs) : 0,
      logEnds: mapOf(logEnds, numberOf),
      textCounters: rangeOf(texts),
      documentCounters: mapOf(documents, rangeOf),
    };
  });
  return records.reverse();
}

/** Undoing a person also reverts the undos that they made. */
export const cancels = (request: UndoRequest, record: UndoRecord): boolean =>
  request.type === 'take-back'
    ? request.undoId === record.id
    : request.devices.includes(record.deviceId) && record.wallMs >= request.sinceMs;

/** The undos in force: those that no later one in force has reverted. `records`: the latest first. */
export function recordsInForce(records: readonly UndoRecord[]): UndoRecord[] {
  const inForce: UndoRecord[] = [];
  for (const record of records)
    if (!inForce.some(({ request }) => cancels(request, record))) inForce.push(record);
  return inForce;
}
