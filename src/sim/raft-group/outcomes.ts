/** What was confirmed in a run of `takeovers`, and what must have become of it. */
import { nobleCrypto as crypto } from '../../base/crypto.ts';
import { prefixRange } from '../../consensus/machine/client-transaction.ts';
import type { Machine } from '../../consensus/machine/machine.ts';
import { epochIdOf, type SignedEpochRecord } from '../../replica/raft-group/epoch-record.ts';
import { authorityOf, mandateOf } from '../../replica/raft-group/mandate.ts';
import { appPrefix, conflictPrefix } from '../../replica/raft-group/store-keys.ts';
import { accessHashOf } from '../../replica/raft-group/writers.ts';
import { decodeStored } from '../../replica/store/keys.ts';
import type { StoreTransaction } from '../../replica/store/transaction.ts';
import { storedIn } from '../../replica/store/watch.ts';
import { must } from '../checker.ts';
import type { ModelLock, Tab } from './groups.ts';

export const rules = {
  adminsOnly: 'only an admin takes over',
  stays: 'no confirmed outcome changes without an admin’s act',
  reported: 'no confirmed outcome vanishes unreported',
  whole: 'no transaction is applied in part',
  notWiped: 'an epoch without the store wipes none',
  outranks: 'nothing automatic outranks a takeover',
  goesOn: 'it goes on when all meet',
} as const;

interface Counts {
  commits: number;
  bookings: number;
  reportedCommits: number;
  reportedBookings: number;
  carriedOver: number;
}
interface Commit {
  readonly number: number;
  /** The key of an earlier commit that it has deleted. */
  readonly deleted: string | undefined;
  readonly epochRecord: SignedEpochRecord;
}
interface Booking {
  readonly requestId: string;
  readonly tab: Tab;
  confirmed?: { readonly place: number; readonly epochRecord: SignedEpochRecord };
}

const valueOf = (machine: Machine, key: string) => decodeStored(machine.get(appPrefix + key)?.value);
/** Undefined for the space's first epoch and its renewals. */
function takeoverOf(epochRecord: SignedEpochRecord): string | undefined {
  const mandate = mandateOf(epochRecord);
  return mandate && mandate.record.before > 0 ? epochIdOf(crypto, mandate) : undefined;
}

export class Outcomes {
  readonly #counts: Counts;
  readonly #commits: Commit[] = [];
  readonly #bookings: Booking[] = [];
  readonly #takers = new Set<Tab>();
  /** Those that their signers have stored. */
  readonly #takeovers = new Set<SignedEpochRecord>();
  #hasOffer = false;

  constructor(counts: Counts) {
    this.#counts = counts;
  }

  /** A transaction that leaves a key of its own, writes two shared ones alike, and may delete another. */
  writerOf(number: number, deletes: boolean): (tx: StoreTransaction) => string | undefined {
    return tx => {
      const [deleted] = deletes ? tx.list('spare/').keys() : [];
      if (deleted !== undefined) tx.delete(deleted);
      for (const key of [`did/${number}`, `spare/${number}`, 'left', 'right']) tx.put(key, number);
      return deleted;
    };
  }
  committed(number: number, deleted: string | undefined, epochRecord: SignedEpochRecord): void {
    this.#counts.commits++;
    this.#commits.push({ number, deleted, epochRecord });
  }
  requested(requestId: string, tab: Tab): void {
    this.#bookings.push({ requestId, tab });
  }
  takenOverBy(admin: Tab): void {
    this.#takers.add(admin);
  }
  offered(): void {
    this.#hasOffer = true;
  }

  observe(tab: Tab): void {
    const { machine, epochRecord } = tab.group;
    if (machine === undefined || epochRecord === undefined) return;
    if (epochRecord.grants !== undefined && machine.index > 0) this.#takeovers.add(epochRecord);
    const last = valueOf(machine, 'left');
    must(
      last === valueOf(machine, 'right') &&
        (last === undefined || valueOf(machine, `did/${last as number}`) === last),
      rules.whole,
      () => `device ${tab.index} has a part of commit ${JSON.stringify(last)}`,
    );
    // As the app does, a device shows only what its disk has.
    if (!tab.group.hasStored(machine.index)) return;
    for (const booking of this.#bookings) {
      const state = booking.tab === tab && !booking.confirmed ? machine.wish(booking.requestId) : undefined;
      if (state?.type !== 'confirmed') continue;
      booking.confirmed = { place: state.place, epochRecord };
      this.#counts.bookings++;
    }
  }

  /** All devices are in one epoch under `list`, and it decides. */
  checkEnd(tabs: readonly Tab[], list: ModelLock | undefined): void {
    const leader = tabs.find(({ group }) => group.view().role === 'leader')?.group;
    const [machine, last] = [leader?.machine as Machine, leader?.epochRecord as SignedEpochRecord];
    for (const takeover of this.#takeovers)
      must(
        takeover.accessHash !== accessHashOf({ crypto, gate: list }) ||
          authorityOf(last) >= authorityOf(takeover),
        rules.outranks,
        () => `epoch ${last.record.epoch} has replaced the takeover ${takeover.record.epoch}`,
      );
    this.#checkCommits(machine, last);
    for (const { requestId, tab, confirmed } of this.#bookings) {
      if (confirmed === undefined || machine.owner('hall', confirmed.place) === requestId) continue;
      this.#checkCause(requestId, confirmed.epochRecord, last);
      this.#counts.reportedBookings++;
      const isShown = tab.group.view().conflicts.some(({ wish }) => wish === requestId);
      must(isShown, rules.reported, () => `device ${tab.index} has lost ${requestId}, and shows no conflict`);
    }
  }
  #checkCommits(machine: Machine, last: SignedEpochRecord): void {
    const conflicts = [...storedIn(machine, prefixRange(conflictPrefix))];
    const lostValuesOf = (key: string) =>
      conflicts.flatMap(([name, bytes]) =>
        name.endsWith(`/${appPrefix}${key}`) ? [decodeStored(bytes)] : [],
      );
    const hasFirstStore = this.#commits.some(({ epochRecord }) => epochRecord.storeSinceMs === undefined);
    must(
      !hasFirstStore || last.storeSinceMs === undefined,
      rules.notWiped,
      () => `epoch ${last.record.epoch} has another store`,
    );
    if (hasFirstStore && mandateOf(last)?.storeSinceMs !== undefined) this.#counts.carriedOver++;
    for (const { number, deleted, epochRecord } of this.#commits) {
      if (valueOf(machine, `did/${number}`) === number) continue;
      this.#checkCause(`commit ${number}`, epochRecord, last);
      this.#counts.reportedCommits++;
      const isDeletionShown =
        deleted === undefined ||
        valueOf(machine, deleted) === undefined ||
        lostValuesOf(deleted).includes(undefined);
      must(
        lostValuesOf(`did/${number}`).includes(number) && lostValuesOf('left').length > 0 && isDeletionShown,
        rules.reported,
        () => `commit ${number} is gone, and the conflicts are ${conflicts.map(([name]) => name).join()}`,
      );
    }
  }
  /** Within what one takeover began, only the return of a store that it lacked undoes anything. */
  #checkCause(what: string, confirmedIn: SignedEpochRecord, last: SignedEpochRecord): void {
    const isSameLine =
      takeoverOf(confirmedIn) === takeoverOf(last) && mandateOf(last)?.storeSinceMs === undefined;
    must(
      this.#hasOffer || (this.#takers.size > 0 && !isSameLine),
      rules.stays,
      () => `${what} of epoch ${confirmedIn.record.epoch} is not in epoch ${last.record.epoch}`,
    );
  }
}
