/** The invariants of atomic commit (src/consensus/commit/SPEC.md), checked from outside the bank. */
import type { CommitEffect, Decision } from '../../consensus/commit/journal.ts';
import { coordinatorOf, decodeCommitMessage, type TransactionId } from '../../consensus/commit/messages.ts';
import type { MemberId } from '../../consensus/member.ts';
import { must } from '../checker.ts';
import { epochMs } from '../device-clock.ts';
import { openingBalance, type Bank, type BankDevice, type BankMember, type Transfer } from './bank.ts';

export const agreement = 'a transaction ends one way';
export const realTimeOrder = 'timestamps follow real time';

interface Transaction {
  readonly transfer: Transfer;
  /** The highest timestamp that anybody had seen when it began. */
  readonly afterMs: number;
  readonly yes: Set<MemberId>;
  decided?: Decision & { readonly by: MemberId };
}

export class Audit {
  readonly counts = { commits: 0, aborts: 0, blocked: 0, takeovers: 0, boundedReadings: 0 };
  readonly #transactions = new Map<TransactionId, Transaction>();
  readonly #earliest = new WeakMap<BankMember, number>();
  /** Undecided transactions, and when each entered commit wait by its coordinator's clock. */
  readonly #waitingSinceMs = new Map<TransactionId, number | undefined>();
  #highestMs = -Infinity;

  began(id: TransactionId, transfer: Transfer): void {
    // An id may come again after a crash only if no message has carried it.
    const before = this.#transactions.get(id);
    must(!before?.yes.size && !before?.decided, 'ids are used once', () => id);
    this.#transactions.set(id, { transfer, afterMs: this.#highestMs, yes: new Set() });
    this.#waitingSinceMs.set(id, undefined);
  }

  effect({ member }: BankDevice, effect: CommitEffect): void {
    if (effect.type === 'decided' || effect.type === 'finish') this.#decided(member, effect.id, effect);
    else if (effect.type === 'blocked') this.counts.blocked++;
    else if (effect.type === 'refused') must(false, 'honest messages are accepted', () => effect.reason);
    else if (effect.type === 'send') {
      const message = decodeCommitMessage(effect.bytes);
      if (!message.ok) return;
      const { value } = message;
      if (value.type === 'vote' && value.yes) this.#transactions.get(value.id)?.yes.add(member);
      if ((value.type === 'precommit' || value.type === 'preabort') && member !== coordinatorOf(value.id))
        this.counts.takeovers++;
    }
  }

  #decided(by: MemberId, id: TransactionId, { outcome, timestampMs }: Decision): void {
    const transaction = this.#transactions.get(id);
    if (transaction === undefined) throw new Error(`${id} was never begun`);
    const { decided, transfer, yes, afterMs } = transaction;
    if (decided !== undefined) {
      const isSame = decided.outcome === outcome && decided.timestampMs === timestampMs;
      must(isSame, agreement, () => `${id}: ${decided.outcome} at ${decided.by}, ${outcome} at ${by}`);
      return;
    }
    this.#waitingSinceMs.delete(id);
    transaction.decided = { outcome, timestampMs, by };
    this.counts[outcome === 'commit' ? 'commits' : 'aborts']++;
    must(outcome === 'abort' || yes.size === transfer.size, 'a commit needs every vote', () => id);
    if (timestampMs === undefined) return;
    must(timestampMs > afterMs, realTimeOrder, () => {
      return `${id} has ${timestampMs - epochMs}, and began after a commit with ${afterMs - epochMs}`;
    });
    this.#highestMs = Math.max(this.#highestMs, timestampMs);
  }

  after({ member, disk, process }: BankDevice, nowMs: number): void {
    must(disk.balance >= 0, 'locked money is not spent twice', () => `${member} has ${disk.balance}`);
    if (process?.trueTime === undefined) return;
    const [earliest, latest] = process.trueTime.now().map(ms => ms - epochMs) as [number, number];
    const show = (): string => `${member} has [${earliest}, ${latest}] at ${nowMs}`;
    must(earliest <= nowMs && nowMs <= latest, 'true time is in the interval', show);
    must(earliest >= (this.#earliest.get(process) ?? -Infinity), 'earliest never goes back', show);
    this.#earliest.set(process, earliest);
    if (latest < Infinity) this.counts.boundedReadings++;
  }

  checkCommitWait({ clock, process }: BankDevice, boundMs: number): void {
    const nowMs = clock.monotonicMs();
    // A device that has just woken has timers to catch up on.
    if (process?.trueTime === undefined || process.nextTickMs <= nowMs) return;
    for (const [id, sinceMs = nowMs] of this.#waitingSinceMs) {
      if (process.commit.status(id)?.state !== 'commit-wait') continue;
      this.#waitingSinceMs.set(id, sinceMs);
      must(nowMs - sinceMs <= boundMs, 'commit wait is bounded', () => `${id}: ${nowMs - sinceMs} ms`);
    }
  }

  /** While the coordinators are down: whoever is in doubt names the one that it needs. */
  checkBlocked({ devices }: Bank): void {
    for (const { member, process } of devices)
      for (const id of process?.commit.unfinished.keys() ?? []) {
        const named = process?.commit.status(id)?.waitingFor.join();
        must(
          named === String(coordinatorOf(id)),
          'a blocked participant says so',
          () => `${id} at ${member}`,
        );
      }
  }

  /** At the end: every running account has exactly the committed transfers, and holds no lock. */
  checkBooks({ devices }: Bank): void {
    for (const { member, process, disk } of devices) {
      if (process === undefined) continue;
      must(
        process.locks.size === 0,
        'every transaction ends',
        () => `${member}: ${[...process.locks.keys()].join()}`,
      );
      let balance = openingBalance;
      for (const { decided, transfer } of this.#transactions.values())
        if (decided?.outcome === 'commit') balance += transfer.get(member) ?? 0;
      must(disk.balance === balance, agreement, () => `${member} has ${disk.balance} and not ${balance}`);
    }
  }
}
