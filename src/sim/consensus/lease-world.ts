/**
 * A Raft group whose leader reads by lease, on links that are only late: they keep their order and lose
 * nothing. A cut link cannot break a lease, because the messages that could are lost. A late link delivers
 * them all at once, to a member that has meanwhile promised again.
 */
import { SeededRandom } from '../../base/random.ts';
import type { EngineDriverConfig } from '../../consensus/driver/driver.ts';
import type { MemberId } from '../../consensus/member.ts';
import { decodeMessage } from '../../consensus/raft/codec.ts';
import type { Message } from '../../consensus/raft/messages.ts';
import type { Driver, DriverConfig } from '../../consensus/raft/driver.ts';
import { must } from '../checker.ts';
import { deviceOf } from './device.ts';
import { pickGroupPlan, type GroupFault, type GroupPlan } from './plan.ts';
import { RaftWorld, type RaftDevice } from './raft-world.ts';

/**
 * Odd seeds also have the clients and faults of every group. Even ones have three idle members: where
 * logs grow, a late candidate is refused for its log, and the promise is never put to the test.
 */
export function pickLeasePlan(seed: string, minutes: number): GroupPlan {
  const random = new SeededRandom(`late links ${seed}`);
  const usual = pickGroupPlan(seed, minutes);
  const plan =
    Number(seed) % 2 === 0 ? { ...usual, devices: 3, founders: 3, faults: [], silent: true } : usual;
  const [tickMs, electionTicks] = [100, 20];
  const electionMs = tickMs * electionTicks;
  const faults: GroupFault[] = [...plan.faults];
  const between = (least: number, most: number): number =>
    least * electionMs + random.below((most - least) * electionMs);
  for (let atMs = between(2, 4); atMs < plan.safetyMs - 6 * electionMs; atMs += between(5, 8)) {
    // Long enough for followers to time out. Some hear the leader again before it gives up.
    for (let to = 1; to < plan.devices; to++) {
      const forMs = (to + atMs) % 2 === 0 ? between(1.25, 2) : between(1, 6);
      faults.push({ atMs, type: 'late-link', device: 0, to, forMs });
    }
    const [device, to] = [random.below(plan.devices), random.below(plan.devices)];
    faults.push({ atMs: atMs + between(0, 3), type: 'late-link', device, to, forMs: between(0, 3) });
  }
  faults.sort((a, b) => a.atMs - b.atMs);
  return { ...plan, tickMs, electionTicks, loss: 0, duplicates: 0, late: 0, faults };
}

export class LeaseWorld extends RaftWorld {
  /** By link: no message that is sent from now on arrives before this time. */
  readonly #notBeforeMs = new Map<string, number>();
  readonly #lateRandom = this.random.split('late candidates');
  /** The highest term that has had a leader. */
  #ledTerm = 0;
  /** By term and round: when its heartbeats were sent. */
  readonly #roundsSentMs = new Map<string, number>();
  /** By member: the last round that it answered, and until when a lease may rest on that. */
  readonly #promises = new Map<MemberId, { readonly term: number; readonly untilMs: number }>();
  /** The terms whose election a leader asked for. */
  readonly #handOvers = new Set<number>();

  override inflict(fault: GroupFault, device: RaftDevice): void {
    if (fault.type !== 'late-link') {
      super.inflict(fault, device);
      return;
    }
    const indexOf = (offset: number): number => ((this.leader?.index ?? 0) + offset) % this.devices.length;
    this.#fallBehind(indexOf(fault.device), indexOf(fault.to), fault.forMs);
  }
  #fallBehind(from: number, to: number, forMs: number): void {
    this.say(this.devices[from], () => `reaches device ${to} late for ${forMs}`);
    this.#delay(from, to, forMs);
  }

  protected override delaysMs(from: number, to: number): readonly number[] {
    return super.delaysMs(from, to).map(delayMs => this.#delay(from, to, delayMs));
  }
  /** Puts something on a link, behind all that is on it. Returns after how long it arrives. */
  #delay(from: number, to: number, leastMs: number): number {
    const link = `${from}>${to}`;
    const atMs = Math.max(this.nowMs + leastMs, (this.#notBeforeMs.get(link) ?? 0) + 0.001);
    this.#notBeforeMs.set(link, atMs);
    return atMs - this.nowMs;
  }

  protected override send(device: RaftDevice, to: MemberId, bytes: Uint8Array): void {
    // A frame has its epoch and its kind before the message. Other kinds are pieces of snapshots.
    const decoded = bytes[1] === 0 ? decodeMessage(bytes.subarray(2)) : undefined;
    if (decoded?.ok === true) {
      this.#checkPromise(decoded.value);
      // A planned fault would seldom fall between a pre-vote and its vote.
      if (decoded.value.type === 'request-vote' && !this.isCalm && this.#lateRandom.below(2) === 0)
        this.#fallBehind(device.index, deviceOf(to), this.#lateRandom.below(4 * this.electionMs));
    }
    super.send(device, to, bytes);
  }
  #checkPromise(message: Message): void {
    const { type, from, term } = message;
    if (type === 'heartbeat') this.#roundsSentMs.set(`${term} ${message.round}`, this.nowMs);
    else if (type === 'heartbeat-response') {
      const leaseMs = this.electionMs / 2 - 2 * this.plan.tickMs;
      const sentMs = this.#roundsSentMs.get(`${term} ${message.round}`) ?? -Infinity;
      this.#promises.set(from, { term, untilMs: sentMs + leaseMs });
    } else if (type === 'request-vote' && message.transfer) this.#handOvers.add(term);
    else if (type === 'request-vote' || (type === 'request-vote-response' && message.granted)) {
      const promise = this.#promises.get(from);
      must(
        promise === undefined ||
          term <= promise.term ||
          this.nowMs >= promise.untilMs ||
          this.#handOvers.has(term),
        'no member votes while a lease rests on its promise',
        () => `${from} votes in term ${term}`,
      );
    }
  }

  protected override member(device: RaftDevice, config: EngineDriverConfig): Driver {
    const leased: DriverConfig = { ...config, leaseClock: device.clock };
    return super.member(device, leased);
  }
  /** A stale read needs a client that reads at the right moment. This is its precondition. */
  protected override leads(device: RaftDevice): void {
    super.leads(device);
    this.#ledTerm = Math.max(this.#ledTerm, device.driver?.term ?? 0);
    for (const { member, driver } of this.devices)
      must(
        driver?.isLeader !== true || driver.term === this.#ledTerm || !driver.status().hasLease,
        'no leader is elected during a lease',
        () => `${member} holds one in term ${driver?.term ?? 0}, and term ${this.#ledTerm} has a leader`,
      );
  }
}
