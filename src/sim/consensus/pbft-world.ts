/**
 * The world of a PBFT group, always with a Byzantine member. In half of the seeds that is the first primary.
 */
import { toHex } from '../../base/bytes.ts';
import { SeededRandom } from '../../base/random.ts';
import type { Decision } from '../../consensus/bft/decisions.ts';
import type { EngineDriverConfig } from '../../consensus/driver/driver.ts';
import type { MemberId } from '../../consensus/member.ts';
import { pbft, PbftDriver } from '../../consensus/pbft/driver.ts';
import type { PbftChange, PbftLog } from '../../consensus/pbft/log.ts';
import {
  decodePbftMessage,
  encodePbftMessage,
  viewChangeBytes,
  voteBytes,
  type NewView,
  type PbftMessage,
  type PrePrepare,
} from '../../consensus/pbft/messages.ts';
import { signatureOf } from '../signer.ts';
import { ByzantineWorld, pickCast, hash } from './byzantine-world.ts';
import { Device, deviceOf, memberOf } from './device.ts';
import { anotherValue, keyOf, withForgedRequests, withUntrueTime, type Tamper } from './liar.ts';
import { PbftChecker, type PbftDevice } from './pbft-checker.ts';
import type { GroupFault, GroupPlan } from './plan.ts';

/** One input can decide several batches and compact the first of them. The checker must still see it. */
class WatchedDriver extends PbftDriver {
  readonly #decided = new Map<number, Decision>();

  constructor(config: EngineDriverConfig, disk: PbftLog, nowMs: number) {
    super({ ...config, hash }, disk.stored(), nowMs);
    const { chain } = this.engine;
    const decide = chain.decide.bind(chain);
    chain.decide = decision => {
      this.#decided.set(decision.height, decision);
      decide(decision);
    };
  }
  override decision(height: number): Decision | undefined {
    return super.decision(height) ?? this.#decided.get(height);
  }
}

export class PbftWorld extends ByzantineWorld<PbftChange, PbftLog, PbftDriver, PbftDevice> {
  override readonly logs: PbftChecker;

  constructor(basePlan: GroupPlan, trace?: (line: string) => void) {
    const random = new SeededRandom(`pbft ${basePlan.seed}`);
    const cast = pickCast(basePlan, random, true, random.below(2) === 0);
    const liar = memberOf(cast.twins[0] ?? 0, 0);
    super(
      cast,
      pbft(hash, cast.voters, { version: cast.version }),
      (...parts) => new Device(...parts),
      tamperAs(liar),
      trace,
    );
    this.logs = new PbftChecker(cast.voters, liar, (index, item) => {
      this.decided(index, item);
    });
    this.begin();
  }

  protected override member({ disk, clock }: PbftDevice, config: EngineDriverConfig): PbftDriver {
    return new WatchedDriver(config, disk, clock.monotonicMs());
  }
  /** Voters never change. In place of those faults the primary is cut off, so that all get their turn. */
  override inflict(fault: GroupFault, { driver }: PbftDevice): void {
    if (driver === undefined || (fault.type !== 'change' && fault.type !== 'hand-over')) return;
    const primary = deviceOf(driver.primary);
    const untilMs = this.nowMs + (2 + driver.timeoutTicks) * this.plan.tickMs + this.electionMs;
    this.say(undefined, () => `cuts off the primary ${driver.primary}`);
    for (const { index } of this.devices) {
      this.cut(primary, index, untilMs);
      this.cut(index, primary, untilMs);
    }
  }
  /** A timeout that is running may have to end, and then that of a view whose primary is the liar. */
  override graceMs(): number {
    const members = this.devices.filter(device => this.isMember(device));
    return 3 * Math.max(...members.map(({ driver }) => driver?.timeoutTicks ?? 0)) * this.plan.tickMs;
  }
  override mayLose({ member }: PbftDevice): boolean {
    return !this.founders.includes(member);
  }
  override isMember({ index, member }: PbftDevice): boolean {
    return !this.twins.includes(index) && this.founders.includes(member);
  }
  override describe({ height, view, isChangingView, watermarks, machine }: PbftDriver): string {
    return `${height} in view ${view}${isChangingView ? '?' : ''} above ${watermarks.low}, ${machine.index}`;
  }
}

/**
 * As primary the liar also proposes a false elapsed time, other batches than a view inherits, and sequence
 * numbers far ahead. It hides prepared certificates, its own and those of others.
 */
function tamperAs(liar: MemberId): Tamper {
  const sign = (bytes: Uint8Array): Uint8Array => signatureOf(keyOf(liar), bytes);
  const resign = (message: PrePrepare): PrePrepare => ({
    ...message,
    signature: sign(voteBytes('prepare', { ...message, digest: toHex(hash(message.value)) })),
  });
  const hide = (change: NewView['changes'][number]) => {
    const hidden = { ...change, prepared: [] };
    return change.by === liar ? { ...hidden, signature: sign(viewChangeBytes(hidden)) } : hidden;
  };
  /** The last view whose new-view message it has forged. */
  let forgedView = -1;
  const change = (message: PbftMessage, random: SeededRandom): readonly PbftMessage[] => {
    if (message.type === 'view-change' && random.below(2) === 0)
      return [{ ...hide(message), type: 'view-change' }];
    if (message.type === 'new-view' && random.below(2) === 0) {
      forgedView = message.view;
      return [{ ...message, changes: message.changes.map(hide) }];
    }
    if (message.type !== 'pre-prepare') return [message];
    const forged = withForgedRequests(message.value, liar, random);
    if (forged) return [resign({ ...message, value: forged })];
    const choice = random.below(message.view === forgedView ? 3 : 24);
    if (choice === 0) return [resign({ ...message, value: withUntrueTime(message.value) })];
    if (choice === 1) return [resign({ ...message, value: anotherValue(random) })];
    return choice === 2 ? [message, resign({ ...message, sequence: message.sequence + 300 })] : [message];
  };
  return (bytes, before, random) => {
    const decoded = decodePbftMessage(bytes);
    return decoded.ok ? change(decoded.value, random).map(one => encodePbftMessage(one, before)) : undefined;
  };
}
