/**
 * A light world for one consensus group of any engine: devices with a clock and a disk each, a network
 * between them, and nothing else of a replica. So a seed of ten minutes takes a second, while the drivers and
 * all below them are the production code.
 *
 * What only one engine has, its checkers and its membership changes, is in a subclass; engines.ts lists them.
 */
import { assertNever } from '../../base/assert.ts';
import type { EngineDriverConfig, EngineKind } from '../../consensus/driver/driver.ts';
import type { EngineDriverEffect, Outcome } from '../../consensus/driver/effects.ts';
import type { MemberId } from '../../consensus/member.ts';
import type { Command } from '../../consensus/machine/commands.ts';
import type { Signing } from '../../consensus/bft/outside.ts';
import { must } from '../checker.ts';
import { BaseWorld } from '../generic/base-world.ts';
import { Client, type ClientWorld } from './client.ts';
import { GroupClock } from './clock.ts';
import { noCounts } from './counts.ts';
import { deviceOf, memberOf, type AnyDriver, type Device } from './device.ts';
import { Operations } from './operations.ts';
import { Oracle } from './oracle.ts';
import type { GroupFault, GroupPlan } from './plan.ts';

/** A tab in the background: its timers come once a second. */
const hiddenTimerMs = 1000;
/** A write that stalls: longer than an election timeout, at times than several. */
const stallMs = [1000, 10_000] as const;
/**
 * This often, the next member's state machine is compared byte for byte with the oracle's, a reference that
 * no fault reaches.
 */
const compareEveryMs = 2000;

/** The invariants of one engine, besides those of every group. They are checked after each event. */
export interface EngineChecker<D, Change> {
  /** All up to here was decided, no matter who knows it. */
  readonly committedIndex: number;
  readonly leaders: number;
  opened(device: D): void;
  after(device: D): void;
  /** A message is sent. */
  sends(device: D, frame: Uint8Array): void;
  /** The changes are durable. */
  written(device: D, changes: readonly Change[]): void;
  /** Its store is gone; what it acknowledged before still counts. */
  lost(device: D): void;
}

/** A disk change of any engine. `kept`: it stores a snapshot. */
export interface AnyChange {
  readonly kept?: unknown;
}

export abstract class GroupWorld<
  Change extends AnyChange = AnyChange,
  Disk = unknown,
  Driver extends AnyDriver<Change> = AnyDriver<Change>,
  D extends Device<Change, Disk, Driver> = Device<Change, Disk, Driver>,
>
  extends BaseWorld<D>
  implements ClientWorld<D>
{
  readonly plan: GroupPlan;
  readonly kind: EngineKind<Change, Disk, Driver>;
  readonly devices: readonly D[];
  readonly oracle = new Oracle();
  abstract readonly logs: EngineChecker<D, Change>;
  readonly operations: Operations;
  readonly counts = noCounts();
  /** The factor by which liveness deadlines are longer in this world. */
  readonly slowness: number = 1;
  #ofNextLeader: { ask(device: D): void } | undefined = undefined;
  readonly #asked = new Map<D, Map<string, (outcome: Outcome | undefined) => void>>();
  /** What was committed anywhere when a read was asked for. */
  readonly #reads = new Map<string, number>();
  #lanes = 0;
  #unique = 0;

  /** A subclass creates its checker, and then starts the world. */
  constructor(
    plan: GroupPlan,
    kind: EngineKind<Change, Disk, Driver>,
    device: (index: number, clock: GroupClock, disk: Disk) => D,
    trace?: (line: string) => void,
  ) {
    super(`world ${plan.seed}`, trace);
    this.plan = plan;
    this.kind = kind;
    const { founders } = this;
    this.devices = Array.from({ length: plan.devices }, (_, index) => {
      const clock = new GroupClock(() => this.nowMs, plan.rates[index] ?? 1);
      return device(index, clock, index < plan.founders ? kind.founded(founders) : kind.empty());
    });
    this.operations = new Operations(this.oracle);
  }
  protected begin(): void {
    for (const device of this.devices) this.start(device);
    this.schedule(compareEveryMs, () => this.#compare(0));
  }

  protected get founders(): readonly MemberId[] {
    return Array.from({ length: this.plan.founders }, (_, index) => memberOf(index, 0));
  }
  /** Called when any member first commits this index. `changes`: it is a membership change. */
  protected committed(index: number, data: Uint8Array, changes: boolean, author?: MemberId): void {
    this.counts.commits++;
    if (changes) this.counts.changes++;
    this.oracle.committed(index, data, author);
  }

  /** What the next leader is asked in the moment it begins to lead. */
  askNextLeader(ask: (device: D) => void): void {
    this.#ofNextLeader = { ask };
  }

  // ── Hooks for each engine ─────────────────────────────────────────────────────────────────────────────────

  /** Injects a fault that engines handle differently, or not at all. */
  abstract inflict(fault: GroupFault, device: D): void;
  /** Whether the group can tolerate the loss of this store. */
  abstract mayLose(device: D): boolean;
  /** As its leader sees it. */
  abstract isMember(device: D): boolean;
  abstract describe(driver: Driver): string;
  protected member(device: D, config: EngineDriverConfig): Driver {
    return this.kind.run(config, device.disk, device.clock.monotonicMs());
  }
  /** Nothing fails any more. */
  calm(device: D): void {
    device.slowDiskUntilMs = device.hiddenUntilMs = 0;
  }
  /** Called after a step of a member that leads. */
  protected leads(_device: D): void {
    // Does nothing unless membership changes are watched.
  }
  protected onSigning(device: D, _effect: Signing): void {
    must(false, 'nothing is signed where nobody lies', () => `by ${device.member}`);
  }
  /** The devices that receive this member's messages: a Byzantine member may run on two. */
  protected devicesOf(to: MemberId, _from: number): readonly (D | undefined)[] {
    return [this.devices[deviceOf(to)]];
  }
  protected lies(_member: MemberId): boolean {
    return false;
  }
  protected onStoreLost(device: D): void {
    must(false, 'no store is thought lost that is not', () => `of ${device.member}`);
  }

  get thinkMs(): number {
    return this.plan.thinkMs;
  }
  get changes(): Oracle['changes'] {
    return this.oracle.changes;
  }
  /** How long the engine's own rules may keep it from deciding, as things stand. */
  graceMs(): number {
    return 0;
  }
  get electionMs(): number {
    return this.plan.tickMs * this.plan.electionTicks;
  }
  unique(): number {
    return ++this.#unique;
  }

  // ── Devices ───────────────────────────────────────────────────────────────────────────────────────────────

  start(device: D): void {
    if (device.isUp) return;
    const driver = this.member(device, device.begin(this.plan, this.random));
    device.driver = driver;
    this.counts.restarts++;
    this.say(device, () => `starts, applied ${driver.machine.index}`);
    this.#asked.set(device, new Map());
    this.logs.opened(device);
    if (this.plan.silent !== true)
      device.client = new Client<D>(
        this,
        device,
        this.random.split(`client ${device.index}/${device.life}`),
        ++this.#lanes,
      );
    this.#tickLater(device, driver);
  }
  /** `keepsWrite`: what was being written reached the disk, and this was never confirmed. */
  kill(device: D, keepsWrite: boolean): void {
    if (!device.isUp) return;
    this.counts.crashes++;
    this.say(device, () => 'is killed');
    device.client?.stop();
    if (keepsWrite && device.writing !== undefined) this.#toDisk(device, device.writing.changes);
    device.stop();
  }
  /** `copied`: whose store is copied over its own. */
  loseStore(device: D, copied?: D): void {
    this.kill(device, false);
    this.logs.lost(device);
    device.loseStore(copied === undefined ? this.kind.empty() : this.kind.inherited(copied.disk));
    this.say(
      device,
      () =>
        `has ${copied === undefined ? 'lost its store' : `a copy of ${copied.member}`}, and is another member`,
    );
  }
  #tickLater(device: D, driver: Driver): void {
    const dueMs = Math.max(0, device.clock.timeOf(driver.nextTickMs) - this.nowMs);
    const hidden = this.nowMs < device.hiddenUntilMs;
    this.later(device, hidden ? Math.max(dueMs, hiddenTimerMs) : dueMs + 0.01, () => {
      this.did(device, driver.pass(device.clock.monotonicMs()));
      this.#tickLater(device, driver);
    });
  }

  // ── Effects ───────────────────────────────────────────────────────────────────────────────────────────────

  did(device: D, effects: readonly EngineDriverEffect<Change, Signing>[]): void {
    this.logs.after(device);
    for (const effect of effects) this.#do(device, effect);
    const { driver } = device;
    if (driver?.isLeader !== true) return;
    this.leads(device);
    if (driver.era === device.ledEra) return;
    device.ledEra = driver.era;
    const next = this.#ofNextLeader;
    this.#ofNextLeader = undefined;
    if (!this.isCalm) next?.ask(device);
  }
  #do(device: D, effect: EngineDriverEffect<Change, Signing>): void {
    switch (effect.type) {
      case 'persist': {
        const { token, changes } = effect;
        device.writing = { token, changes };
        const { stalls } = this.plan;
        const hangs =
          !this.isCalm && stalls?.device === device.index && this.diskRandom.fraction() < stalls.share;
        this.later(device, this.writeMs(device, hangs ? stallMs : undefined), () => {
          this.#toDisk(device, changes);
          device.writing = undefined;
          // The disk's answer takes a moment to reach the tab.
          this.later(device, this.diskRandom.below(3), () => {
            if (device.driver !== undefined) this.did(device, device.driver.persisted(token));
          });
        });
        return;
      }
      case 'send':
        this.logs.sends(device, effect.bytes);
        this.send(device, effect.to, effect.bytes);
        return;
      case 'answered': {
        this.counts.operations++;
        const waiting = this.#asked.get(device);
        const done = waiting?.get(`request ${effect.request}`);
        waiting?.delete(`request ${effect.request}`);
        done?.(effect.outcome);
        return;
      }
      case 'readable': {
        const name = `read ${effect.read}`;
        const atLeast = this.#reads.get(`${device.index}/${device.life} ${name}`) ?? 0;
        must(
          (device.driver?.machine.index ?? 0) >= atLeast,
          'reads are not below what was acknowledged before',
          () => `${device.member} reads at ${device.driver?.machine.index ?? 0}, ${atLeast} was committed`,
        );
        const waiting = this.#asked.get(device);
        const done = waiting?.get(name);
        waiting?.delete(name);
        this.#reads.delete(`${device.index}/${device.life} ${name}`);
        done?.(undefined);
        return;
      }
      case 'refused':
        must(this.lies(effect.from), 'no honest member is accused', () => `${effect.from}: ${effect.reason}`);
        return;
      case 'store-lost':
        this.onStoreLost(device);
        return;
      case 'sign':
      case 'verify':
      case 'voted-twice':
        this.onSigning(device, effect);
        return;
      default:
        assertNever(effect);
    }
  }
  #toDisk(device: D, changes: readonly Change[]): void {
    for (const change of changes) {
      if (change.kept !== undefined) this.counts.snapshots++;
      this.kind.write(device.disk, change);
    }
    this.logs.written(device, changes);
  }

  request(device: D, command: Command, done: (outcome: Outcome) => void): void {
    const { driver } = device;
    if (driver === undefined) return;
    const { request, effects } = driver.request(command);
    if (request !== undefined)
      this.#asked.get(device)?.set(`request ${request}`, outcome => {
        if (outcome !== undefined) done(outcome);
      });
    this.did(device, effects);
  }
  read(device: D, done: () => void): void {
    const { driver } = device;
    if (driver === undefined) return;
    const atLeast = this.logs.committedIndex;
    const { read, effects } = driver.read();
    if (read !== undefined) {
      this.#reads.set(`${device.index}/${device.life} read ${read}`, atLeast);
      this.#asked.get(device)?.set(`read ${read}`, done);
    }
    this.did(device, effects);
  }

  // ── Network ───────────────────────────────────────────────────────────────────────────────────────────────

  cut(from: number, to: number, untilMs: number): void {
    const links = (this.cutUntilMs[from] ??= []);
    links[to] = Math.max(untilMs, links[to] ?? 0);
  }
  heal(): void {
    this.cutUntilMs.length = 0;
  }
  protected send({ index, member }: D, to: MemberId, bytes: Uint8Array): void {
    for (const target of this.devicesOf(to, index))
      for (const delayMs of this.delaysMs(index, target?.index ?? deviceOf(to)))
        this.schedule(delayMs, () => this.#arrive(index, member, target, to, bytes));
  }
  #arrive(index: number, from: MemberId, device: D | undefined, to: MemberId, bytes: Uint8Array): void {
    if (device?.member !== to || this.isLinkCut(index, device.index)) return;
    const { driver, life } = device;
    if (driver === undefined) return;
    if (device.asleep) {
      // A frozen tab receives what its buffers could hold when it wakes.
      if (device.deferred.length < 500)
        device.deferred.push(() => {
          if (device.life === life) this.#arrive(index, from, device, to, bytes);
        });
      return;
    }
    this.countDelivery(bytes);
    this.did(device, driver.receive(from, bytes));
  }

  // ── Periodic checks ───────────────────────────────────────────────────────────────────────────────────────

  #compare(turn: number): void {
    this.oracle.compare(this.devices[turn % this.devices.length] as D);
    this.schedule(compareEveryMs, () => this.#compare(turn + 1));
  }
  get leader(): D | undefined {
    let best: D | undefined;
    for (const device of this.devices) {
      if (device.driver?.isLeader !== true) continue;
      if (best === undefined || device.driver.era > (best.driver?.era ?? 0)) best = device;
    }
    return best;
  }
}
