/**
 * Atomic commit in the generic world: coordinators move money between accounts, each on its own
 * device. The simulator's scenarios and the Lab both run this bank.
 */
import { Reader, Writer } from '../../base/codec.ts';
import { IntervalClock } from '../../clocks/interval-clock.ts';
import { AtomicCommit } from '../../consensus/commit/atomic-commit.ts';
import type { CommitConfig } from '../../consensus/commit/config.ts';
import { changeCommits, type CommitEffect, type CommitRecord } from '../../consensus/commit/journal.ts';
import type { TransactionId } from '../../consensus/commit/messages.ts';
import type { MemberId } from '../../consensus/member.ts';
import { epochMs } from '../device-clock.ts';
import type { Device } from '../generic/device.ts';
import type { Plan } from '../generic/plan.ts';
import type { WorldOptions } from '../generic/protocol.ts';
import { World } from '../generic/world.ts';

export const openingBalance = 100;

/** What each account gains; the amounts add up to zero. */
export type Transfer = ReadonlyMap<MemberId, number>;

/** A source answers with true time plus `errorMs`, and claims to be right within `uncertaintyMs`. */
export interface TimeSource {
  readonly errorMs: number;
  readonly uncertaintyMs: number;
}

export interface BankOptions extends WorldOptions, Pick<CommitConfig, 'phases' | 'timeoutMs' | 'commitWait'> {
  /** This many of the first members coordinate; the others are accounts. */
  readonly coordinators: number;
  /** With these, coordinators have interval clocks. */
  readonly time?: {
    readonly sources: readonly TimeSource[];
    readonly driftPpm: number;
    /** One way between a coordinator and a source. `Infinity`: the message is lost. */
    delayMs(coordinator: MemberId): number;
  };
  began?(id: TransactionId, transfer: Transfer): void;
  /** Sees each effect first, and may crash the device. */
  effect?(device: BankDevice, effect: CommitEffect): void;
  after?(device: BankDevice): void;
}

export class BankDisk {
  readonly records = new Map<string, CommitRecord>();
  balance = openingBalance;
  /** Stored with the balance, which makes `finish` idempotent. */
  readonly applied = new Set<TransactionId>();
}

/** `AtomicCommit` in the shape that the world runs, with the account's locks. */
export class BankMember {
  readonly commit: AtomicCommit;
  readonly trueTime: IntervalClock | undefined;
  /** Amounts that open transactions will add. Negative ones are locked. */
  readonly locks: Map<TransactionId, number>;
  readonly #began: BankOptions['began'];

  constructor({ member: id, clock, disk }: BankDevice, options: BankOptions) {
    const { time, phases = 2, timeoutMs, commitWait = true } = options;
    const hasClock = time !== undefined && id <= options.coordinators;
    this.trueTime = hasClock
      ? new IntervalClock({ clock, sources: time.sources.length, driftPpm: time.driftPpm })
      : undefined;
    const stamps = this.trueTime && { trueTime: this.trueTime, commitWait };
    this.commit = new AtomicCommit({ id, clock, phases, timeoutMs, ...stamps }, disk.records.values());
    this.locks = new Map([...this.commit.unfinished].map(([one, payload]) => [one, amountOf(payload)]));
    this.#began = (one, transfer) => options.began?.(one, transfer);
  }
  get nextTickMs(): number {
    return this.commit.nextTickMs;
  }
  get lockedAmount(): number {
    return [...this.locks.values()].reduce((sum, amount) => sum + Math.max(0, -amount), 0);
  }
  ask(_request: number, transfer: Transfer): readonly CommitEffect[] {
    const work = [...transfer].map(([to, amount]) => [to, new Writer().varInt(amount).finish()] as const);
    const { id, effects } = this.commit.begin(new Map(work));
    this.#began?.(id, transfer);
    return effects;
  }
  receive(from: MemberId, bytes: Uint8Array): readonly CommitEffect[] {
    return this.commit.receive(from, bytes);
  }
  persisted(token: number): readonly CommitEffect[] {
    return this.commit.persisted(token);
  }
  pass(): readonly CommitEffect[] {
    return this.commit.tick();
  }
}

export type BankDevice = Device<BankMember, BankDisk>;
export type Bank = World<BankMember, BankDisk>;

const amountOf = (payload: Uint8Array): number => new Reader(payload).varInt(2 ** 32);
/** Between a `prepare` or `finish` effect and the account's answer. */
const accountMs = 1;
const pollMs = 1000;

export function openBank(plan: Plan, options: BankOptions): Bank {
  const bank: Bank = new World<BankMember, BankDisk>(
    plan,
    {
      name: 'bank',
      newDisk: () => new BankDisk(),
      start: device => new BankMember(device, options),
      write({ disk }, change) {
        changeCommits(disk.records, change);
      },
      started(device) {
        bank.input(device, member => member.pass());
        pollTime(device);
      },
      effect(device, effect) {
        options.effect?.(device, effect);
        if (device.process !== undefined) runAccount(device, device.process, effect);
      },
      after: device => options.after?.(device),
    },
    options,
  );

  function runAccount(device: BankDevice, member: BankMember, effect: CommitEffect): void {
    if (effect.type !== 'prepare' && effect.type !== 'finish') return;
    const [{ id }, { disk }, amount] = [effect, device, amountOf(effect.payload)];
    const yes = disk.balance - member.lockedAmount + amount >= 0;
    if (effect.type === 'finish') {
      member.locks.delete(id);
      if (effect.outcome === 'commit' && !disk.applied.has(id)) {
        disk.applied.add(id);
        disk.balance += amount;
      }
    } else if (yes) member.locks.set(id, amount);
    bank.later(device, accountMs, () => {
      bank.input(device, ({ commit }) =>
        effect.type === 'prepare' ? commit.vote(id, yes) : commit.finished(id),
      );
    });
  }

  function pollTime(device: BankDevice): void {
    const [{ time }, trueTime] = [options, device.process?.trueTime];
    if (time === undefined || trueTime === undefined) return;
    for (const [source, { errorMs, uncertaintyMs }] of time.sources.entries()) {
      const answer = trueTime.request(source);
      const [thereMs, backMs] = [time.delayMs(device.member), time.delayMs(device.member)];
      const readMs = epochMs + bank.nowMs + thereMs + errorMs;
      if (thereMs + backMs < Infinity)
        bank.later(device, thereMs + backMs, () => {
          answer([readMs - uncertaintyMs, readMs + uncertaintyMs]);
          options.after?.(device);
        });
    }
    bank.later(device, pollMs, () => {
      pollTime(device);
    });
  }
  return bank;
}
