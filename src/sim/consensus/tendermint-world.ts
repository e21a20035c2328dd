/**
 * A group that Tendermint orders, in most seeds with a member that lies (`liar.ts`). Four are the
 * fewest that bear one.
 */
import { toHex, utf8 } from '../../base/bytes.ts';
import { SeededRandom } from '../../base/random.ts';
import type { MemberId } from '../../consensus/member.ts';
import type { ChainChange, MemoryChain } from '../../consensus/tendermint/chain.ts';
import { tendermint, type TendermintDriver } from '../../consensus/tendermint/driver.ts';
import { patienceMax, waitShare } from '../../consensus/tendermint/engine.ts';
import type { Signing } from '../../consensus/tendermint/outside.ts';
import { toldBy } from '../../consensus/tendermint/time.ts';
import { must } from '../checker.ts';
import { isSignedBy, signatureOf } from '../signer.ts';
import { Device, memberOf } from './device.ts';
import { HeightChecker } from './height-checker.ts';
import { Liar } from './liar.ts';
import type { GroupFault, GroupPlan } from './plan.ts';
import { votersAfter } from './voter-changes.ts';
import { GroupWorld } from './world.ts';

const least = 4;
/**
 * A wish for other voters holds for so many election timeouts, and what comes of it is soon known.
 */
const changeTimeouts = 8;
const slowMs = [300, 900] as const;
/**
 * A clock that counts leases runs fast by so much at most, and a tick is told in whole
 * milliseconds.
 */
const fastest = 1.005;
/** Signing and verifying take a moment, in which other things happen. */
const signMs = 3;

/** Of a world in which nobody looks for collisions. */
const hash = (bytes: Uint8Array): Uint8Array => signatureOf(noKey, bytes).subarray(0, 32);
const noKey = new Uint8Array(0);
const keyOf = (member: MemberId): Uint8Array => utf8(`key of ${member}`);

export class TendermintDevice extends Device<ChainChange, MemoryChain, TendermintDriver> {
  hash(value: Uint8Array): string {
    return toHex(hash(value));
  }
}

export class TendermintWorld extends GroupWorld<
  ChainChange,
  MemoryChain,
  TendermintDriver,
  TendermintDevice
> {
  override readonly logs: HeightChecker;
  override readonly slowness: number;
  readonly #signing: SeededRandom;
  readonly #liar: Liar | undefined;
  /** The devices on which it runs. */
  readonly #twins: readonly number[];
  #changingUntilMs = 0;
  /** What was told last, at one moment, and how much time had passed by then. */
  #told = { atMs: 0, passedMs: 0, toldMs: 0 };

  constructor(drawn: GroupPlan, trace?: (line: string) => void) {
    const random = new SeededRandom(`tendermint ${drawn.seed}`);
    const lies = random.below(4) > 0;
    const founders = least + random.below(3);
    const devices = Math.max(drawn.devices, founders);
    const twins = lies ? [random.below(founders), devices] : [];
    // Longer than the first rounds wait.
    const latencyMs = random.below(6) === 0 ? slowMs : drawn.latencyMs;
    const plan = { ...drawn, founders, latencyMs, devices: devices + (lies ? 1 : 0) };
    // The host that lets a newcomer in says whom it believes.
    const group = { voters: Array.from({ length: founders }, (_, index) => memberOf(index, 0)) };
    const kind = tendermint(hash, () => group.voters);
    const device = (index: number, clock: Device<unknown, unknown, never>['clock'], disk: MemoryChain) => {
      const isTwin = index === twins[1];
      const made = new TendermintDevice(index, clock, isTwin ? kind.founded(group.voters) : disk);
      if (isTwin) made.member = memberOf(twins[0] as number, 0);
      return made;
    };
    super(plan, kind, device, trace);
    // A message takes longer than a first round waits, and a liar's turn costs a longer one.
    this.slowness = latencyMs === slowMs ? 2 : 1;
    this.#signing = random.split('signing');
    this.#liar = lies ? new Liar(drawn.seed) : undefined;
    this.#twins = twins;
    this.logs = new HeightChecker(
      group.voters,
      ({ index }) => !twins.includes(index),
      (index, item) => {
        const isChange = item.type === 'members';
        if (isChange) group.voters = [...item.voters];
        if (item.type === 'command') this.#checkTime(toldBy(item.data));
        this.committed(index, item.type === 'command' ? item.data : new Uint8Array(0), isChange);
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

  #checkTime(toldMs: number): void {
    if (toldMs === 0) return;
    const { nowMs } = this;
    // A liar may tell it in parts.
    const before = this.#told;
    const { passedMs, toldMs: sumMs } = (this.#told =
      nowMs === before.atMs
        ? { ...before, toldMs: before.toldMs + toldMs }
        : { atMs: nowMs, passedMs: nowMs - before.atMs, toldMs });
    must(sumMs <= fastest * passedMs, 'no more time is told than passed', () => `${sumMs} of ${passedMs}`);
  }

  // ── Liars, and what they cannot forge ─────────────────────────────────────────────────────────────────────

  protected override placesOf(to: MemberId, from: number): readonly (TendermintDevice | undefined)[] {
    if (this.#liar === undefined || to !== this.devices[this.#twins[0] as number]?.member)
      return super.placesOf(to, from);
    return this.#twins
      .filter((_, twin) => this.#liar?.hears(from, twin, this.nowMs))
      .map(index => this.devices[index]);
  }
  protected override send(device: TendermintDevice, to: MemberId, bytes: Uint8Array): void {
    const twin = this.#twins.indexOf(device.index);
    if (this.#liar === undefined || twin < 0) {
      super.send(device, to, bytes);
      return;
    }
    if (!this.#liar.hears((to - 1) % 1000, twin, this.nowMs)) return;
    for (const { afterMs, frame } of this.#liar.says(bytes, this.isCalm)) {
      this.logs.sends(device, frame);
      if (afterMs === 0) super.send(device, to, frame);
      else
        this.elsewhere(afterMs, () => {
          super.send(device, to, frame);
        });
    }
  }
  protected override onSigning(device: TendermintDevice, effect: Signing): void {
    const { member } = device;
    if (effect.type === 'voted-twice') {
      const liar = this.devices[this.#twins[0] ?? -1]?.member;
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
  /** One store at a time, and none beside a liar: four bear one of either. */
  override mayLose({ index, member }: TendermintDevice): boolean {
    const { voters } = this.logs;
    const present = new Set(this.devices.map(device => device.member));
    if (this.#twins.includes(index) || this.nowMs < this.#changingUntilMs) return false;
    if (!voters.includes(member)) return true;
    return this.#liar === undefined && voters.length >= least && voters.every(voter => present.has(voter));
  }
  override isMember({ index, member }: TendermintDevice): boolean {
    return !this.#twins.includes(index) && this.logs.voters.includes(member);
  }
  override describe({ height, round, voters, machine }: TendermintDriver): string {
    return `${height}.${round} ${machine.index} [${voters.join()}]`;
  }
}
