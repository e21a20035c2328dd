/**
 * A member of the space's group on disk. Everything of one step is one strict transaction (term,
 * vote, commit index, entries, snapshot), so that no kill leaves one without the other. One row an
 * entry, so that an entry costs a row and not the log.
 *
 *     key = seat (2, big-endian)  kind (1)  index (8, big-endian, of an entry)
 *
 * A **seat** is a tab's slot: tabs of one device share a store, and each is a member of its own.
 * When anything of a seat is damaged or missing, the member is lost: what it promised is not known
 * any more, so it must not vote under its old name, and another begins.
 *
 * A member whose charter names locks has the highest bit of its seat set. A tab that knows nothing
 * of the lock would take its rows for damaged, and write over them.
 */
import { toHex } from '../../base/bytes.ts';
import { decode, Writer } from '../../base/codec.ts';
import { counterMax, placesMax, storeKeyBytesMax, wishesMax } from '../../base/limits.ts';
import type { EntryId, HardState, Snapshot } from '../../consensus/raft/entry.ts';
import { inheritedLog } from '../../consensus/raft/driver.ts';
import { changeLog, type LogChange } from '../../consensus/raft/log-change.ts';
import { MemoryLogStorage, type StoredLog } from '../../consensus/raft/log-storage.ts';
import {
  decodeStoredEntry,
  decodeStoredSnapshot,
  encodeStoredEntry,
  encodeStoredSnapshot,
} from '../../consensus/raft/stored-codec.ts';
import type { Booked } from '../../consensus/machine/bookings.ts';
import type { AgreementRow, StoredSpace, StoreTransaction } from '../../storage/store.ts';
import { nonceBytes, readCharter, writeCharter, type Charter } from './epoch-record.ts';

const version = 1;
const kinds = { member: 0, snapshot: 1, entry: 2, before: 3, attendance: 4, inHand: 5 } as const;

/** Who writes here, and for which epoch of the group. */
export interface Seat {
  /** Makes the member's number: `memberIdOf`. */
  readonly nonce: Uint8Array;
  readonly charter: Charter;
  readonly log: StoredLog;
  /** What an earlier epoch confirmed, as far as this member knew. */
  readonly before: readonly Booked[];
}

export type ReadSeat =
  | { readonly type: 'none' }
  | { readonly type: 'lost' }
  | { readonly type: 'kept'; readonly seat: Seat };

function keyOf(seat: number, kind: number, index?: number): Uint8Array {
  const key = new Uint8Array(index === undefined ? 3 : 11);
  const view = new DataView(key.buffer);
  view.setUint16(0, seat);
  key[2] = kind;
  if (index !== undefined) {
    view.setUint32(3, Math.floor(index / 2 ** 32));
    view.setUint32(7, index % 2 ** 32);
  }
  return key;
}
const seatOf = (key: Uint8Array): number => ((key[0] ?? 0) << 8) | (key[1] ?? 0);
/** Of the device (primary-tab.ts): no member's, so they outlive them, and none is lost with them. */
export const attendanceKeyOf = (seat: number): Uint8Array => keyOf(seat, kinds.attendance);
export const inHandKeyOf = (seat: number): Uint8Array => keyOf(seat, kinds.inHand);
const isMembers = (key: Uint8Array, seat: number): boolean =>
  seatOf(key) === seat && (key[2] ?? 0) < kinds.attendance;
const lockedBit = 0x8000;

type Rows = Pick<StoredSpace, 'agreement' | 'damaged'>;
export const rowsOfSeat = ({ agreement }: Rows, seat: number): AgreementRow[] =>
  agreement.filter(({ key }) => (seatOf(key) & ~lockedBit) === seat);
/** The rows as a tab sees them that works under no lock. */
export function withoutLocked({ agreement, damaged }: Rows): Rows {
  return {
    agreement: agreement.filter(({ key }) => seatOf(key) < lockedBit),
    damaged: damaged.filter(record => record.kind !== 'agreement' || seatOf(record.key) < lockedBit),
  };
}

interface MemberRow {
  readonly nonce: Uint8Array;
  readonly charter: Charter;
  readonly hardState: HardState;
  readonly compacted: EntryId;
  readonly lastIndex: number;
  /** 0: there is none. */
  readonly snapshotIndex: number;
}

function encodeMember(row: MemberRow): Uint8Array {
  const { nonce, charter, hardState, compacted, lastIndex, snapshotIndex } = row;
  const writer = new Writer().byte(version).bytes(nonce);
  writeCharter(writer, charter);
  writer.varUint(hardState.term).varUint(hardState.votedFor).varUint(hardState.commitIndex);
  writer.varUint(compacted.term).varUint(compacted.index).varUint(lastIndex).varUint(snapshotIndex);
  return writer.finish();
}
function decodeMember(bytes: Uint8Array): MemberRow | undefined {
  const decoded = decode(bytes, (reader): MemberRow => {
    if (reader.byte() !== version) reader.fail('unknown version of a member');
    const nonce = reader.bytes(nonceBytes);
    const charter = readCharter(reader);
    const number = () => reader.varUint(counterMax);
    const hardState = { term: number(), votedFor: number(), commitIndex: number() };
    const compacted = { term: number(), index: number() };
    return { nonce, charter, hardState, compacted, lastIndex: number(), snapshotIndex: number() };
  });
  return decoded.ok ? decoded.value : undefined;
}

function encodeBefore(booked: readonly Booked[]): Uint8Array {
  const writer = new Writer().byte(version).varUint(booked.length);
  for (const { wish, resource, place } of booked) writer.varString(wish).varString(resource).varUint(place);
  return writer.finish();
}
function decodeBefore(bytes: Uint8Array): readonly Booked[] {
  const decoded = decode(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version');
    const booked: Booked[] = [];
    for (let left = reader.varUint(wishesMax); left > 0; left--) {
      const [wish, resource] = [reader.varString(storeKeyBytesMax), reader.varString(storeKeyBytesMax)];
      booked.push({ wish, resource, place: reader.varUint(placesMax) });
    }
    return booked;
  });
  return decoded.ok ? decoded.value : [];
}

export function readSeat(stored: Rows, seat: number): ReadSeat {
  const locked = readRows(stored, seat | lockedBit);
  return locked.type === 'none' ? readRows(stored, seat) : locked;
}
function readRows({ agreement, damaged }: Rows, seat: number): ReadSeat {
  const rows = new Map<string, Uint8Array>();
  for (const { key, value } of agreement) if (isMembers(key, seat)) rows.set(toHex(key), value);
  const isDamaged = damaged.some(record => record.kind === 'agreement' && isMembers(record.key, seat));
  if (isDamaged) return { type: 'lost' };
  if (rows.size === 0) return { type: 'none' };
  const valueOf = (kind: number, index?: number) => rows.get(toHex(keyOf(seat, kind, index)));
  const memberRow = valueOf(kinds.member);
  const member = memberRow && decodeMember(memberRow);
  if (member === undefined) return { type: 'lost' };
  const { nonce, charter, hardState, compacted, lastIndex, snapshotIndex } = member;
  let snapshot: Snapshot | undefined;
  if (snapshotIndex > 0) {
    const value = valueOf(kinds.snapshot);
    const decoded = value && decodeStoredSnapshot(value);
    if (decoded?.ok !== true || decoded.value.index !== snapshotIndex) return { type: 'lost' };
    snapshot = decoded.value;
  }
  const entries = [];
  for (let index = compacted.index + 1; index <= lastIndex; index++) {
    const value = valueOf(kinds.entry, index);
    const decoded = value && decodeStoredEntry(value, index);
    if (decoded?.ok !== true) return { type: 'lost' };
    entries.push(decoded.value);
  }
  const beforeRow = valueOf(kinds.before);
  const before = beforeRow === undefined ? [] : decodeBefore(beforeRow);
  return { type: 'kept', seat: { nonce, charter, log: { hardState, snapshot, compacted, entries }, before } };
}

/**
 * For a caller that finds that a store is a copy, before anybody speaks out of it: makes another
 * member of the one that is in this seat, which has what that one has agreed on and has promised
 * nothing. Undefined: there is none.
 */
export function renewSeat(stored: Rows, seat: number, nonce: Uint8Array): StoreTransaction | undefined {
  const read = readSeat(stored, seat);
  if (read.type !== 'kept') return undefined;
  const { seat: kept } = read;
  return new SeatWriter(seat, stored, kept).begin({ ...kept, nonce, log: inheritedLog(kept.log) });
}

/** Writes one seat. It knows what is there, or will be when what it gave out last is written. */
export class SeatWriter {
  readonly #slot: number;
  readonly #keys: Set<string>;
  readonly #keyBytes = new Map<string, Uint8Array>();
  #member: Pick<Seat, 'nonce' | 'charter'> | undefined;
  #log = new MemoryLogStorage();

  constructor(seat: number, stored: Rows, kept: Seat | undefined) {
    this.#slot = seat;
    this.#keys = new Set();
    const keys = stored.agreement.map(({ key }) => key);
    for (const record of stored.damaged) if (record.kind === 'agreement') keys.push(record.key);
    for (const key of keys) if (isMembers(key, seat) || isMembers(key, seat | lockedBit)) this.#note(key);
    if (kept === undefined) return;
    this.#member = kept;
    this.#log = MemoryLogStorage.restored(kept.log);
  }
  get #seat(): number {
    return this.#member?.charter.locksHash === undefined ? this.#slot : this.#slot | lockedBit;
  }
  #note(key: Uint8Array): void {
    const hex = toHex(key);
    this.#keys.add(hex);
    this.#keyBytes.set(hex, key);
  }

  /** A new member, in place of all that is there. */
  begin({ nonce, charter, log, before }: Seat): StoreTransaction {
    this.#member = { nonce, charter };
    this.#log = MemoryLogStorage.restored(log);
    const rows: AgreementRow[] = [this.#memberRow()];
    if (log.snapshot !== undefined) rows.push(this.#snapshotRow(log.snapshot));
    for (const entry of log.entries)
      rows.push({ key: keyOf(this.#seat, kinds.entry, entry.index), value: encodeStoredEntry(entry) });
    if (before.length > 0) rows.push({ key: keyOf(this.#seat, kinds.before), value: encodeBefore(before) });
    return this.#transaction(rows, new Set(this.#keys));
  }

  write(changes: readonly LogChange[]): StoreTransaction {
    const [firstBefore, lastBefore] = [this.#log.firstIndex, this.#log.lastIndex];
    const snapshotBefore = this.#log.snapshot();
    const touched = new Set<number>();
    for (const change of changes) {
      changeLog(this.#log, change);
      for (const { index } of change.entries) touched.add(index);
    }
    const rows: AgreementRow[] = [this.#memberRow()];
    const snapshot = this.#log.snapshot();
    if (snapshot !== undefined && snapshot !== snapshotBefore) rows.push(this.#snapshotRow(snapshot));
    const { firstIndex, lastIndex } = this.#log;
    for (const index of touched) {
      if (index < firstIndex || index > lastIndex) continue;
      const [entry] = this.#log.entries(index, index + 1, Infinity);
      if (entry !== undefined)
        rows.push({ key: keyOf(this.#seat, kinds.entry, index), value: encodeStoredEntry(entry) });
    }
    const gone = new Set<string>();
    for (let index = firstBefore; index <= lastBefore; index++)
      if (index < firstIndex || index > lastIndex) gone.add(toHex(keyOf(this.#seat, kinds.entry, index)));
    return this.#transaction(rows, gone);
  }

  #transaction(agreement: readonly AgreementRow[], gone: Set<string>): StoreTransaction {
    const forgotten: Uint8Array[] = [];
    for (const { key } of agreement) gone.delete(toHex(key));
    for (const hex of gone) {
      const key = this.#keyBytes.get(hex);
      if (key !== undefined) forgotten.push(key);
      this.#keys.delete(hex);
      this.#keyBytes.delete(hex);
    }
    for (const { key } of agreement) this.#note(key);
    return { agreement, forgotten, durability: 'strict' };
  }
  #memberRow(): AgreementRow {
    const { nonce, charter } = this.#member as Pick<Seat, 'nonce' | 'charter'>;
    const { hardState, compacted } = this.#log.stored();
    const { lastIndex } = this.#log;
    const snapshotIndex = this.#log.snapshot()?.index ?? 0;
    const row = { nonce, charter, hardState, compacted, lastIndex, snapshotIndex };
    return { key: keyOf(this.#seat, kinds.member), value: encodeMember(row) };
  }
  #snapshotRow(snapshot: Snapshot): AgreementRow {
    return { key: keyOf(this.#seat, kinds.snapshot), value: encodeStoredSnapshot(snapshot) };
  }
}
