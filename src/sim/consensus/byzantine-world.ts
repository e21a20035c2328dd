/**
 * What the worlds of Tendermint and PBFT share: signatures, a Byzantine member (`liar.ts`), and a check on
 * time.
 */
import type { SeededRandom } from '../../base/random.ts';
import type { BftDriver } from '../../consensus/bft/driver.ts';
import type { Signing } from '../../consensus/bft/outside.ts';
import { toldBy } from '../../consensus/bft/time.ts';
import type { Item } from '../../consensus/bft/value.ts';
import type { EngineKind } from '../../consensus/driver/driver.ts';
import type { MemberId } from '../../consensus/member.ts';
import { must } from '../checker.ts';
import { isSignedBy, signatureOf } from '../signer.ts';
import type { GroupClock } from './clock.ts';
import { memberOf, type Device } from './device.ts';
import { forgedKey, keyOf, Liar, type Tamper } from './liar.ts';
import type { GroupPlan } from './plan.ts';
import { GroupWorld, type AnyChange } from './world.ts';

/** Four members are the fewest that tolerate a liar. */
export const least = 4;
const slowMs = [300, 900] as const;
/** A lease clock runs fast by at most this factor, and a tick reports whole milliseconds. */
const fastest = 1.005;
/** Signing and verifying take a moment, in which other things happen. */
const signMs = 3;

/** A weak hash: no simulated member searches for collisions. */
export const hash = (bytes: Uint8Array): Uint8Array => signatureOf(noKey, bytes).subarray(0, 32);
const noKey = new Uint8Array(0);

interface Cast {
  readonly plan: GroupPlan;
  readonly voters: readonly MemberId[];
  /** The two devices on which the liar runs, or none. */
  readonly twins: readonly number[];
  readonly random: SeededRandom;
  readonly version: 1 | 2;
}

export function pickCast(
  basePlan: GroupPlan,
  random: SeededRandom,
  lies: boolean,
  isLiarFirst = false,
): Cast {
  const founders = least + random.below(3);
  const devices = Math.max(basePlan.devices, founders);
  const twins = lies ? [isLiarFirst ? 0 : random.below(founders), devices] : [];
  // Longer than the first timeouts.
  const latencyMs = random.below(6) === 0 ? slowMs : basePlan.latencyMs;
  const version = Number(basePlan.seed) % 4 === 0 ? 2 : 1;
  // A signature triples a typical request. A small batch should hold as many in either version.
  const messageBytesMax = basePlan.messageBytesMax && basePlan.messageBytesMax * (version === 2 ? 3 : 1);
  const plan = {
    ...basePlan,
    founders,
    latencyMs,
    ...(messageBytesMax && { messageBytesMax }),
    devices: devices + (lies ? 1 : 0),
  };
  return {
    plan,
    version,
    voters: Array.from({ length: founders }, (_, index) => memberOf(index, 0)),
    twins,
    random,
  };
}

export abstract class ByzantineWorld<
  Change extends AnyChange,
  Disk,
  Driver extends BftDriver<Change>,
  D extends Device<Change, Disk, Driver>,
> extends GroupWorld<Change, Disk, Driver, D> {
  override readonly slowness: number;
  protected readonly twins: readonly number[];
  readonly #signing: SeededRandom;
  readonly #liar: Liar | undefined;
  /**
   * The elapsed time (for leases) that was last proposed at one moment, and how much had really passed by
   * then.
   */
  #reported = { atMs: 0, passedMs: 0, toldMs: 0 };

  constructor(
    { plan, voters, twins, random }: Cast,
    kind: EngineKind<Change, Disk, Driver>,
    newDevice: (index: number, clock: GroupClock, disk: Disk) => D,
    tamper: Tamper,
    trace?: (line: string) => void,
  ) {
    const device = (index: number, clock: GroupClock, disk: Disk): D => {
      const isTwin = index === twins[1];
      const made = newDevice(index, clock, isTwin ? kind.founded(voters) : disk);
      if (isTwin) made.member = memberOf(twins[0] as number, 0);
      return made;
    };
    super(plan, kind, device, trace);
    // A message takes longer than the first timeout, and a liar's turn costs a longer one.
    this.slowness = plan.latencyMs[0] > slowMs[0] ? 4 : plan.latencyMs === slowMs ? 2 : 1;
    this.#signing = random.split('signing');
    this.#liar = twins.length > 0 ? new Liar(plan.seed, tamper) : undefined;
    this.twins = twins;
  }

  /** Called when any member first decides this index. */
  protected decided(index: number, item: Item): void {
    if (item.type === 'command') this.#checkTime(toldBy(item.data));
    this.committed(
      index,
      item.type === 'command' ? item.data : new Uint8Array(0),
      item.type === 'members',
      item.author?.by,
    );
    must(this.oracle.machine.get(forgedKey) === undefined, 'no request is rewritten', () => `at ${index}`);
  }
  #checkTime(toldMs: number): void {
    if (toldMs === 0) return;
    const { nowMs } = this;
    // A liar may report the time in parts.
    const before = this.#reported;
    const { passedMs, toldMs: sumMs } = (this.#reported =
      nowMs === before.atMs
        ? { ...before, toldMs: before.toldMs + toldMs }
        : { atMs: nowMs, passedMs: nowMs - before.atMs, toldMs });
    must(sumMs <= fastest * passedMs, 'no more time is told than passed', () => `${sumMs} of ${passedMs}`);
  }

  // ── Liars, and what they cannot forge ─────────────────────────────────────────────────────────────────────

  protected override lies(member: MemberId): boolean {
    return member === this.devices[this.twins[0] ?? -1]?.member;
  }
  protected override devicesOf(to: MemberId, from: number): readonly (D | undefined)[] {
    if (this.#liar === undefined || to !== this.devices[this.twins[0] as number]?.member)
      return super.devicesOf(to, from);
    return this.twins
      .filter((_, twin) => this.#liar?.isConnected(from, twin, this.nowMs))
      .map(index => this.devices[index]);
  }
  protected override send(device: D, to: MemberId, bytes: Uint8Array): void {
    const twin = this.twins.indexOf(device.index);
    if (this.#liar === undefined || twin < 0) {
      super.send(device, to, bytes);
      return;
    }
    if (!this.#liar.isConnected((to - 1) % 1000, twin, this.nowMs)) return;
    for (const { afterMs, frame } of this.#liar.framesFor(bytes, this.isCalm)) {
      this.logs.sends(device, frame);
      if (afterMs === 0) super.send(device, to, frame);
      else
        this.schedule(afterMs, () => {
          super.send(device, to, frame);
        });
    }
  }
  protected override onSigning(device: D, effect: Signing): void {
    const { member } = device;
    if (effect.type === 'voted-twice') {
      const liar = this.devices[this.twins[0] ?? -1]?.member;
      must(effect.by === liar, 'nobody honest votes twice', () => `${effect.by}, says ${member}`);
      this.say(device, () => `${effect.by} is caught`);
      return;
    }
    const { token } = effect;
    const answer =
      effect.type === 'sign'
        ? signatureOf(keyOf(member), effect.bytes)
        : effect.claims.every(({ by, bytes, signature }) => isSignedBy(keyOf(by), bytes, signature));
    this.later(device, this.#signing.below(signMs), () => {
      const { driver } = device;
      if (driver === undefined) return;
      const isSigned = typeof answer !== 'boolean';
      this.did(device, isSigned ? driver.signed(token, answer) : driver.verified(token, answer));
    });
  }
}
