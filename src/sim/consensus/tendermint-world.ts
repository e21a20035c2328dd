/**
 * The world of a Tendermint group, in most seeds with a Byzantine member (`liar.ts`). Four members are the
 * fewest that tolerate one.
 */
import { toHex } from '../../base/bytes.ts';
import { SeededRandom } from '../../base/random.ts';
import type { MemberId } from '../../consensus/member.ts';
import type { ChainChange, MemoryChain } from '../../consensus/tendermint/chain.ts';
import { decodeMessage, encodeMessage } from '../../consensus/tendermint/codec.ts';
import { tendermint, type TendermintDriver } from '../../consensus/tendermint/driver.ts';
import { patienceMax, waitShare } from '../../consensus/tendermint/engine.ts';
import { ByzantineWorld, pickCast, hash, least } from './byzantine-world.ts';
import { Device, memberOf } from './device.ts';
import { HeightChecker } from './height-checker.ts';
import { anotherValue, withForgedRequests, withUntrueTime, type Tamper } from './liar.ts';
import type { GroupFault, GroupPlan } from './plan.ts';
import { votersAfter } from './voter-changes.ts';

/**
 * A request to change the voters stands for this many election timeouts, and its outcome is known soon after.
 */
const changeTimeouts = 8;

/** No proposal arrives within the first timeout, so nothing is decided unless timeouts grow. */
const alwaysLate = { latencyMs: [700, 900], tickMs: 150, electionTicks: 6 } as const;

/** The liar rewrites requests, reports more time than has passed, and proposes when it is not its turn. */
const tamperAs =
  (liar: MemberId): Tamper =>
  (bytes, before, random) => {
    const decoded = decodeMessage(bytes);
    if (!decoded.ok) return undefined;
    const message = decoded.value;
    const forged = message.type === 'proposal' && withForgedRequests(message.value, liar, random);
    if (forged) return [encodeMessage({ ...message, value: forged }, before)];
    if (message.type === 'proposal' && message.validRound < 0 && random.below(3) === 0)
      return [encodeMessage({ ...message, value: withUntrueTime(message.value) }, before)];
    if (message.type !== 'votes' || random.below(10) > 0) return undefined;
    const { height, votes } = message;
    const round = (votes[0]?.round ?? 0) + random.below(2);
    const proposal = {
      type: 'proposal',
      height,
      round,
      value: anotherValue(random),
      validRound: -1,
      proof: [],
    } as const;
    return [encodeMessage(proposal, before), encodeMessage(message, before)];
  };

export class TendermintDevice extends Device<ChainChange, MemoryChain, TendermintDriver> {
  hash(value: Uint8Array): string {
    return toHex(hash(value));
  }
}

export class TendermintWorld extends ByzantineWorld<
  ChainChange,
  MemoryChain,
  TendermintDriver,
  TendermintDevice
> {
  override readonly logs: HeightChecker;
  #changingUntilMs = 0;

  constructor(basePlan: GroupPlan, trace?: (line: string) => void) {
    const random = new SeededRandom(`tendermint ${basePlan.seed}`);
    const cast = pickCast(basePlan, random, random.below(4) > 0);
    // The host that admits a newcomer tells it which voters to trust.
    const group = { voters: cast.voters };
    const kind = tendermint(hash, () => group.voters, { version: cast.version });
    const isAlwaysLate = Number(basePlan.seed) % 16 === 5;
    super(
      isAlwaysLate ? { ...cast, plan: { ...cast.plan, ...alwaysLate } } : cast,
      kind,
      (...parts) => new TendermintDevice(...parts),
      tamperAs(memberOf(cast.twins[0] ?? 0, 0)),
      trace,
    );
    this.logs = new HeightChecker(
      group.voters,
      ({ index }) => !cast.twins.includes(index),
      (index, item) => {
        if (item.type === 'members') group.voters = [...item.voters];
        this.decided(index, item);
      },
    );
    this.begin();
  }

  /**
   * If only some are locked, a decision may have to wait until one of those proposes (Buchman, Kwon
   * and Milosevic 2018, lemma 7): a round for each voter at most, each longer than the last.
   */
  override graceMs(): number {
    const members = this.devices.filter(device => this.isMember(device));
    const height = Math.max(...members.map(({ driver }) => driver?.height ?? 0));
    const locks = members.map(({ disk: { said } }) => (said?.height === height ? said.locked : undefined));
    if (new Set(locks.map(lock => lock?.round)).size < 2) return 0;
    const round = Math.max(...members.map(({ driver }) => (driver?.height === height ? driver.round : 0)));
    const { voters } = this.logs;
    // A round waits for its proposal, and half as long for each kind of votes.
    return voters.length * 2 * (this.electionMs / waitShare) * (patienceMax + round + voters.length);
  }

  // ── Who votes ─────────────────────────────────────────────────────────────────────────────────────────────

  override inflict(fault: GroupFault): void {
    if (fault.type !== 'change') return;
    const [one, other] = [this.devices[fault.device]?.member, this.devices[fault.other]?.member];
    if (one === undefined || other === undefined) return;
    const isPresent = (member: MemberId): boolean => this.devices.some(device => device.member === member);
    const after = votersAfter(fault, this.logs.voters, [one, other], isPresent, least);
    if (after === undefined) return;
    this.say(undefined, () => `all wish for voters ${after.join()}`);
    this.#changingUntilMs = this.nowMs + changeTimeouts * this.electionMs;
    for (const device of this.devices)
      if (device.driver !== undefined && !device.asleep) this.did(device, device.driver.wishVoters(after));
  }
  /** One store at a time, and none beside a liar: four members tolerate one of either. */
  override mayLose({ index, member }: TendermintDevice): boolean {
    const { voters } = this.logs;
    const present = new Set(this.devices.map(device => device.member));
    if (this.twins.includes(index) || this.nowMs < this.#changingUntilMs) return false;
    if (!voters.includes(member)) return true;
    return this.twins.length === 0 && voters.length >= least && voters.every(voter => present.has(voter));
  }
  override isMember({ index, member }: TendermintDevice): boolean {
    return !this.twins.includes(index) && this.logs.voters.includes(member);
  }
  override describe({ height, round, voters, machine }: TendermintDriver): string {
    return `${height}.${round} ${machine.index} [${voters.join()}]`;
  }
}
