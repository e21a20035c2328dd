/**
 * A member that leaves an epoch (one life of the Raft group) keeps its store on disk until the next epoch has
 * accounted for it (AGREE42, AGREE43):
 *
 *     the next began without that store    the member begins a successor that has it
 *     otherwise                            it reports the writes that the next one lacks, if any
 */
import { assert } from '../../base/assert.ts';
import { Machine } from '../../consensus/machine/machine.ts';
import type { Driver } from '../../consensus/raft/driver.ts';
import { replay } from '../../consensus/voters/epoch.ts';
import type { LocalMember } from './local-member.ts';
import { hasCommits, lostWrites, nextReport, type LostWrite } from './lost-writes.ts';
import type { FormerStore, MemberState } from './rows.ts';

/** The last leader has all commits. An epoch record is resent every 2 s, so its record comes before another's turn. */
const carryOverAfterMs = { leader: 500, other: 5000 };
/** A command that is not answered is sent again by its session. This is for one that was refused. */
const reportAgainMs = 5000;

export function machineOf({ state }: FormerStore): Machine {
  const machine = Machine.restore(state);
  assert(machine.ok, 'a former store was checked when it was read');
  return machine.value;
}

/** The member's state with all entries of its log, and then its former stores, the latest first. */
export const machinesOf = ({ log, former }: MemberState): Machine[] => [
  replay(log, Infinity),
  ...former.map(machineOf).reverse(),
];

export class FormerStores {
  readonly #local: LocalMember;
  /** Those whose epoch this member has led to the end. */
  readonly #led = new WeakSet<FormerStore>();
  #missingSinceMs: number | undefined;
  #report:
    | { readonly former: FormerStore; readonly driver: Driver; readonly writes: readonly LostWrite[] }
    | undefined;
  #proposed = { atMs: -Infinity, cursor: '' };

  constructor(local: LocalMember) {
    this.#local = local;
  }

  /** For the state of the member's successor: those that it has, and its present one. */
  withCurrent(): readonly FormerStore[] {
    const { memberState, driver } = this.#local;
    // A leader may have confirmed entries of its log without storing that they are committed.
    const machine = this.#local.machineAt(Infinity);
    if (memberState === undefined || machine === undefined || !hasCommits(machine))
      return memberState?.former ?? [];
    const former = { storeSinceMs: memberState.epochRecord.storeSinceMs, state: machine.snapshot() };
    // History may have been erased since (ERASE9).
    const copy = machineOf(former);
    copy.dropRevisions();
    const current = { ...former, state: copy.snapshot() };
    if (driver?.isLeader === true || this.#local.isSoleVoter) this.#led.add(current);
    return [...memberState.former, current];
  }

  /** The store that the present epoch began without, and must not wipe. */
  get missing(): FormerStore | undefined {
    const { memberState, driver } = this.#local;
    const sinceMs = memberState?.epochRecord.storeSinceMs;
    if (memberState === undefined || driver === undefined || sinceMs === undefined) return undefined;
    // Of two stores with commits the older stays, so two members cannot swap them back and forth.
    return memberState.former.findLast(
      ({ storeSinceMs = 0 }) =>
        storeSinceMs < sinceMs || (storeSinceMs > sinceMs && !hasCommits(driver.machine)),
    );
  }

  /** Returns a store when it is this member's turn to carry it over. */
  pass(nowMs: number): FormerStore | undefined {
    const { memberState, driver } = this.#local;
    const former = memberState?.former[0];
    const hasState = driver !== undefined && driver.machine.index > 0 && !driver.isFrozen;
    const missing = hasState ? this.missing : undefined;
    this.#missingSinceMs = missing && (this.#missingSinceMs ?? nowMs);
    if (missing === undefined) {
      if (hasState && former !== undefined) this.#reportLost(nowMs, former, driver);
      return undefined;
    }
    const waitMs = carryOverAfterMs[this.#led.has(missing) ? 'leader' : 'other'];
    return nowMs - (this.#missingSinceMs ?? nowMs) >= waitMs ? missing : undefined;
  }

  #reportLost(nowMs: number, former: FormerStore, driver: Driver): void {
    const { machine } = driver;
    if (this.#report?.former !== former || this.#report.driver !== driver)
      this.#report = { former, driver, writes: lostWrites(machineOf(former), machine) };
    const report = nextReport(this.#report.writes, machine, this.#local.epochId ?? '');
    // The state that has the writes, or their report, must be on this disk before they leave it.
    if (report === 'done' && this.#local.hasStored(machine.index)) {
      this.#local.forget(former);
      this.#report = undefined;
    }
    if (typeof report === 'string' || !this.#local.view().decides) return;
    const cursor = JSON.stringify(report.comparisons);
    if (cursor === this.#proposed.cursor && nowMs - this.#proposed.atMs < reportAgainMs) return;
    this.#proposed = { atMs: nowMs, cursor };
    this.#local.carryOut(driver.request(report).effects);
  }
}
