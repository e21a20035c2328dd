/**
 * When a majority is lost for good, the group cannot agree on anything, and no protocol can tell
 * that from a majority that is away. So a person decides. A new epoch of the group then begins with
 * one member, from the most up-to-date surviving log. A committed entry is in at least one log of
 * any majority, and that log cannot end in an earlier term (Ongaro's thesis, section 3.6.1). The
 * longest log would be the instinctive choice, but it may be full of entries that were never agreed
 * on.
 *
 * Two people may do this at once, or the old majority may come back. So everybody ranks the records
 * of epochs alike, and a member that knows a higher one is frozen. What the losing side had
 * confirmed is shown, not forgotten.
 *
 *     version, epoch, the epoch before, signer, member, last term, last index, term it begins in
 *
 * The signature covers these bytes.
 */
import { assert } from '../../base/assert.ts';
import { decode, Writer, type Decoded } from '../../base/codec.ts';
import { counterMax } from '../../base/limits.ts';
import type { MemberId } from '../member.ts';
import type { StoredLog } from '../raft/log-storage.ts';
import type { Booked } from '../machine/bookings.ts';
import { Machine } from '../machine/machine.ts';

const version = 1;
/** A device id, or a key, in hexadecimal. */
const signerBytesMax = 128;

export interface EpochRecord {
  readonly epoch: number;
  readonly before: number;
  readonly signer: string;
  /** The only voter at the beginning. */
  readonly member: MemberId;
  /** The end of the log that it began with. */
  readonly lastTerm: number;
  readonly lastIndex: number;
  readonly term: number;
}

export function encodeEpoch(record: EpochRecord): Uint8Array {
  const { epoch, before, signer, member, lastTerm, lastIndex, term } = record;
  const writer = new Writer().byte(version).varUint(epoch).varUint(before).varString(signer);
  return writer.varUint(member).varUint(lastTerm).varUint(lastIndex).varUint(term).finish();
}
export function decodeEpoch(bytes: Uint8Array): Decoded<EpochRecord> {
  return decode(bytes, reader => {
    if (reader.byte() !== version) reader.fail('unknown version of an epoch');
    const epoch = reader.varUint(counterMax) || reader.fail('epochs count from 1');
    const before = reader.varUint(epoch - 1);
    const signer = reader.varString(signerBytesMax);
    const member = reader.varUint(counterMax) || reader.fail('nobody decides');
    const lastTerm = reader.varUint(counterMax);
    const lastIndex = reader.varUint(counterMax);
    const term = reader.varUint(counterMax);
    if (term <= lastTerm) reader.fail('an epoch begins in a later term');
    return { epoch, before, signer, member, lastTerm, lastIndex, term };
  });
}

/**
 * If the result is above 0, `a` counts. It is 0 only for the same member: two tabs of one device
 * sign alike, and both may have recovered.
 */
export function compareEpochs(a: EpochRecord, b: EpochRecord): number {
  if (a.epoch !== b.epoch) return a.epoch - b.epoch;
  if (a.signer !== b.signer) return a.signer < b.signer ? -1 : 1;
  return a.member - b.member;
}

/** What a replica knows of the epochs of its group. */
export class Epochs {
  #current: EpochRecord | undefined = undefined;
  /** The epoch of this member's log. */
  readonly #own: EpochRecord | undefined;

  constructor(own: EpochRecord | undefined) {
    this.#current = this.#own = own;
  }
  get current(): EpochRecord | undefined {
    return this.#current;
  }
  /** A higher epoch is known: this member's group confirms nothing more. */
  get isFrozen(): boolean {
    return this.#current !== this.#own;
  }
  /** Takes a record whose signature was verified. True if it now counts. */
  heard(record: EpochRecord): boolean {
    if (this.#current !== undefined && compareEpochs(record, this.#current) <= 0) return false;
    this.#current = record;
    return true;
  }
}

const lastOf = ({ compacted, entries }: StoredLog): { readonly term: number; readonly index: number } =>
  entries.at(-1) ?? compacted;

/** The survivor to recover from; the first if several are equal. */
export function mostUpToDate<T extends { readonly log: StoredLog }>(survivors: readonly T[]): T | undefined {
  let best: T | undefined;
  for (const survivor of survivors) {
    if (best === undefined) {
      best = survivor;
      continue;
    }
    const [a, b] = [lastOf(survivor.log), lastOf(best.log)];
    if (a.term > b.term || (a.term === b.term && a.index > b.index)) best = survivor;
  }
  return best;
}

/** The state that the log's snapshot and its entries up to `index` give, whether or not they are committed. */
export function replay({ snapshot, entries }: StoredLog, index: number): Machine {
  const restored = snapshot === undefined ? undefined : Machine.restore(snapshot.data);
  assert(restored?.ok !== false, 'a snapshot that was stored can be read');
  const machine = restored === undefined ? new Machine() : restored.value;
  for (const entry of entries)
    if (entry.index > machine.index && entry.index <= index)
      machine.apply(entry.index, entry.type === 'normal' ? entry.data : new Uint8Array(0));
  return machine;
}

/**
 * Makes a new epoch, and the log that it begins with, for the device `signer` with the new member
 * `member`. It also takes entries that were not known to be committed: some of them may have been.
 */
export function recover(
  survivors: readonly { readonly log: StoredLog }[],
  { before, signer, member }: { readonly before: number; readonly signer: string; readonly member: MemberId },
): { readonly record: EpochRecord; readonly log: StoredLog } | undefined {
  const best = mostUpToDate(survivors);
  if (best === undefined) return undefined;
  const { log } = best;
  const { term: lastTerm, index: lastIndex } = lastOf(log);
  const term =
    1 +
    Math.max(...survivors.map(survivor => Math.max(survivor.log.hardState.term, lastOf(survivor.log).term)));
  const machine = replay(log, lastIndex);
  const configuration = {
    incoming: [member],
    outgoing: [],
    learners: [],
    learnersNext: [],
    autoLeave: false,
  };
  const begins = { index: lastIndex, term: lastTerm, configuration, data: machine.snapshot() };
  return {
    record: { epoch: before + 1, before, signer, member, lastTerm, lastIndex, term },
    log: {
      hardState: { term, votedFor: 0, commitIndex: lastIndex },
      snapshot: begins,
      compacted: { index: lastIndex, term: lastTerm },
      entries: [],
    },
  };
}

/** A booking that was confirmed on a side that no longer counts. */
export interface Conflict {
  readonly wish: string;
  readonly resource: string;
  readonly place: number;
  /** Who has the place on the side that counts; undefined if nobody does. */
  readonly owner: string | undefined;
}

/** What the losing side confirmed, and the winning side does not know or decided otherwise. */
export function conflicts(confirmed: readonly Booked[], winner: Machine): readonly Conflict[] {
  return confirmed.flatMap(({ wish: requestId, resource, place }) => {
    const state = winner.wish(requestId);
    if (state?.type === 'confirmed' && state.place === place) return [];
    return [{ wish: requestId, resource, place, owner: winner.owner(resource, place) }];
  });
}
