/**
 * The stored state of a Raft member. Everything of one step is one strict transaction (term, vote, commit
 * index, entries, snapshot), so that no crash leaves one without the other. Each entry has its own row, so
 * that appending one does not rewrite the log.
 *
 *     key = tab index (2, big-endian)  kind (1)  index (8, big-endian, of an entry or a former store)
 *
 * The tabs of one device share a store, and each is a member of its own. If any row of a member is damaged or
 * missing, the member is lost: its votes are no longer known, so it must not vote under its old id, and
 * another one begins.
 *
 * A member whose epoch record names access lists has the highest bit of its tab index set. A tab that does
 * not know of the access list would otherwise take its rows for damaged, and overwrite them.
 */
import { toHex } from '../../base/bytes.ts';
import { decode, Writer } from '../../base/codec.ts';
import { counterMax, placesMax, storeKeyBytesMax, bookingRequestsMax } from '../../base/limits.ts';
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
import { Machine } from '../../consensus/machine/machine.ts';
import type { AgreementRow, StoredSpace, StoreTransaction } from '../../storage/store.ts';
import { nonceBytes, readEpochRecord, writeEpochRecord, type SignedEpochRecord } from './epoch-record.ts';
import { restrictedBit, tabIndexOf } from './tab-rows.ts';

const version = 1;
const kinds = { member: 0, snapshot: 1, entry: 2, before: 3, attendance: 4, inHand: 5, former: 6 } as const;

/** A member's identity, its epoch and its log. */
export interface MemberState {
  /** Determines the member id: `memberIdOf`. */
  readonly nonce: Uint8Array;
  readonly epochRecord: SignedEpochRecord;
  readonly log: StoredLog;
  /** What an earlier epoch confirmed, as far as this member knew. */
  readonly before: readonly Booked[];
  readonly former: readonly FormerStore[];
}

/** The store of an epoch that this member has left, until a later one has accounted for it (former-stores.ts). */
export interface FormerStore {
  /** As in that epoch's record. */
  readonly storeSinceMs: number | undefined;
  /** A snapshot of its state machine. */
  readonly state: Uint8Array;
}

export type StoredMemberState =
  | { readonly type: 'none' }
  | { readonly type: 'lost' }
  | { readonly type: 'kept'; readonly memberState: MemberState };

function keyOf(tabIndex: number, kind: number, index?: number): Uint8Array {
  const key = new Uint8Array(index === undefined ? 3 : 11);
  const view = new DataView(key.buffer);
  view.setUint16(0, tabIndex);
  key[2] = kind;
  if (index !== undefined) {
    view.setUint32(3, Math.floor(index / 2 ** 32));
    view.setUint32(7, index % 2 ** 32);
  }
  return key;
}
/**
 * Rows of the device (primary-tab.ts). They belong to no member, so they outlive members, and losing one
 * loses no member.
 */
export const attendanceKeyOf = (tabIndex: number): Uint8Array => keyOf(tabIndex, kinds.attendance);
export const inHandKeyOf = (tabIndex: number): Uint8Array => keyOf(tabIndex, kinds.inHand);
/** The store from a backup, until a takeover. No tab has this index, so no member reads the row. */
export const restoredStoreKey = keyOf(0x7fff, kinds.snapshot);
const isMembers = (key: Uint8Array, tabIndex: number): boolean =>
  tabIndexOf(key) === tabIndex && key[2] !== kinds.attendance && key[2] !== kinds.inHand;

type Rows = Pick<StoredSpace, 'agreement' | 'damaged'>;
/** The rows as a tab without an access list sees them. */
export function withoutRestricted({ agreement, damaged }: Rows): Rows {
  return {
    agreement: agreement.filter(({ key }) => tabIndexOf(key) < restrictedBit),
    damaged: damaged.filter(record => record.kind !== 'agreement' || tabIndexOf(record.key) < restrictedBit),
  };
}

interface MemberRow {
  readonly nonce: Uint8Array;
  readonly epochRecord: SignedEpochRecord;
  readonly hardState: HardState;
  readonly compacted: EntryId;
  readonly lastIndex: number;
  /** 0: there is none. */
  readonly snapshotIndex: number;
}

function encodeMember(row: MemberRow): Uint8Array {
  const { nonce, epochRecord, hardState, compacted, lastIndex, snapshotIndex } = row;
  const writer = new Writer().byte(version).bytes(nonce);
  writeEpochRecord(writer, epochRecord);
  writer.varUint(hardState.term).varUint(hardState.votedFor).varUint(hardState.commitIndex);
  writer.varUint(compacted.term).varUint(compacted.index).varUint(lastIndex).varUint(snapshotIndex);
  return writer.finish();
}
function decodeMember(bytes: Uint8Array): MemberRow | undefined {
  const decoded = decode(bytes, (reader): MemberRow => {
    if (reader.byte() !== version) reader.fail('unknown version of a member');
    const nonce = reader.bytes(nonceBytes);
    const epochRecord = readEpochRecord(reader);
    const number = () => reader.varUint(counterMax);
    const hardState = { term: number(), votedFor: number(), commitIndex: number() };
    const compacted = { term: number(), index: number() };
    return { nonce, epochRecord, hardState, compacted, lastIndex: number(), snapshotIndex: number() };
  });
  return decoded.ok ? decoded.value : undefined;
}

function encodeBefore(booked: readonly Booked[]): Uint8Array {
  const writer = new Writer().byte(version).varUint(booked.length);
  for (const { wish: requestId, resource, place } of booked)
    writer.varString(requestId).varString(resource).varUint(place);
  return writer.finish();
}
function decodeBefore(bytes: Uint8Array): readonly Booked[] {
  const decoded = decode(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version');
    const booked: Booked[] = [];
    for (let left = reader.varUint(bookingRequestsMax); left > 0; left--) {
      const [requestId, resource] = [reader.varString(storeKeyBytesMax), reader.varString(storeKeyBytesMax)];
      booked.push({ wish: requestId, resource, place: reader.varUint(placesMax) });
    }
    return booked;
  });
  return decoded.ok ? decoded.value : [];
}

function encodeFormer({ storeSinceMs = 0, state }: FormerStore): Uint8Array {
  return new Writer().byte(version).varUint(storeSinceMs).bytes(state).finish();
}
function decodeFormer(bytes: Uint8Array): readonly FormerStore[] {
  const decoded = decode(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version');
    return { storeSinceMs: reader.varUint(counterMax) || undefined, state: reader.bytes(reader.left) };
  });
  return decoded.ok && Machine.restore(decoded.value.state).ok ? [decoded.value] : [];
}

export function readMemberState(stored: Rows, tabIndex: number): StoredMemberState {
  const restricted = readRows(stored, tabIndex | restrictedBit);
  return restricted.type === 'none' ? readRows(stored, tabIndex) : restricted;
}
function readRows({ agreement, damaged }: Rows, tabIndex: number): StoredMemberState {
  const rows = new Map<string, Uint8Array>();
  for (const { key, value } of agreement) if (isMembers(key, tabIndex)) rows.set(toHex(key), value);
  const isDamaged = damaged.some(record => record.kind === 'agreement' && isMembers(record.key, tabIndex));
  if (isDamaged) return { type: 'lost' };
  if (rows.size === 0) return { type: 'none' };
  const valueOf = (kind: number, index?: number) => rows.get(toHex(keyOf(tabIndex, kind, index)));
  const memberRow = valueOf(kinds.member);
  const member = memberRow && decodeMember(memberRow);
  if (member === undefined) return { type: 'lost' };
  const { nonce, epochRecord, hardState, compacted, lastIndex, snapshotIndex } = member;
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
  const former = agreement.flatMap(({ key, value }) =>
    isMembers(key, tabIndex) && key[2] === kinds.former ? decodeFormer(value) : [],
  );
  return {
    type: 'kept',
    memberState: { nonce, epochRecord, log: { hardState, snapshot, compacted, entries }, before, former },
  };
}

/**
 * For a store that turns out to be a copy, before it has sent anything: replaces the member of this tab index
 * by a new one that has the same log and has cast no vote. Undefined if there is no member.
 */
export function renewMemberState(
  stored: Rows,
  tabIndex: number,
  nonce: Uint8Array,
): StoreTransaction | undefined {
  const read = readMemberState(stored, tabIndex);
  if (read.type !== 'kept') return undefined;
  const { memberState: kept } = read;
  return new MemberStateWriter(tabIndex, stored, kept).begin({ ...kept, nonce, log: inheritedLog(kept.log) });
}

/** Writes one member's rows. It tracks what the disk holds once its last transaction is written. */
export class MemberStateWriter {
  readonly #tabIndex: number;
  readonly #keys: Set<string>;
  readonly #keyBytes = new Map<string, Uint8Array>();
  #member: Pick<MemberState, 'nonce' | 'epochRecord'> | undefined;
  #log = new MemoryLogStorage();

  constructor(tabIndex: number, stored: Rows, kept: MemberState | undefined) {
    this.#tabIndex = tabIndex;
    this.#keys = new Set();
    const keys = stored.agreement.map(({ key }) => key);
    for (const record of stored.damaged) if (record.kind === 'agreement') keys.push(record.key);
    for (const key of keys)
      if (isMembers(key, tabIndex) || isMembers(key, tabIndex | restrictedBit)) this.#note(key);
    if (kept === undefined) return;
    this.#member = kept;
    this.#log = MemoryLogStorage.restored(kept.log);
  }
  get #rowPrefix(): number {
    return this.#member?.epochRecord.accessHash === undefined
      ? this.#tabIndex
      : this.#tabIndex | restrictedBit;
  }
  #note(key: Uint8Array): void {
    const hex = toHex(key);
    this.#keys.add(hex);
    this.#keyBytes.set(hex, key);
  }

  /** A new member, in place of all that is there. */
  begin({ nonce, epochRecord, log, before, former }: MemberState): StoreTransaction {
    this.#member = { nonce, epochRecord };
    this.#log = MemoryLogStorage.restored(log);
    const rows: AgreementRow[] = [this.#memberRow()];
    if (log.snapshot !== undefined) rows.push(this.#snapshotRow(log.snapshot));
    for (const entry of log.entries)
      rows.push({ key: keyOf(this.#rowPrefix, kinds.entry, entry.index), value: encodeStoredEntry(entry) });
    if (before.length > 0)
      rows.push({ key: keyOf(this.#rowPrefix, kinds.before), value: encodeBefore(before) });
    return this.#transaction([...rows, ...this.#formerRows(former)], new Set(this.#keys));
  }

  /** Replaces the former stores. */
  keepFormer(former: readonly FormerStore[]): StoreTransaction {
    const gone = [...this.#keyBytes].flatMap(([hex, key]) => (key[2] === kinds.former ? hex : []));
    return this.#transaction(this.#formerRows(former), new Set(gone));
  }
  #formerRows(former: readonly FormerStore[]): AgreementRow[] {
    return former.map((one, at) => ({
      key: keyOf(this.#rowPrefix, kinds.former, at),
      value: encodeFormer(one),
    }));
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
        rows.push({ key: keyOf(this.#rowPrefix, kinds.entry, index), value: encodeStoredEntry(entry) });
    }
    const gone = new Set<string>();
    for (let index = firstBefore; index <= lastBefore; index++)
      if (index < firstIndex || index > lastIndex)
        gone.add(toHex(keyOf(this.#rowPrefix, kinds.entry, index)));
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
    const { nonce, epochRecord } = this.#member as Pick<MemberState, 'nonce' | 'epochRecord'>;
    const { hardState, compacted } = this.#log.stored();
    const { lastIndex } = this.#log;
    const snapshotIndex = this.#log.snapshot()?.index ?? 0;
    const row = { nonce, epochRecord, hardState, compacted, lastIndex, snapshotIndex };
    return { key: keyOf(this.#rowPrefix, kinds.member), value: encodeMember(row) };
  }
  #snapshotRow(snapshot: Snapshot): AgreementRow {
    return { key: keyOf(this.#rowPrefix, kinds.snapshot), value: encodeStoredSnapshot(snapshot) };
  }
}
