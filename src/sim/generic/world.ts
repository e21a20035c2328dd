/**
 * A simulated world for any protocol whose core has the shape of `Process`: devices with clocks
 * and disks, a network, and the faults of a plan. It is synchronous and knows no platform, so it
 * runs in a Worker too. ../README.md shows how to put a protocol on it.
 */
import type { MemberId } from '../../consensus/member.ts';
import { violationOf, type Outcome } from '../checker.ts';
import { GroupClock } from '../consensus/clock.ts';
import { BaseWorld } from './base-world.ts';
import { Device } from './device.ts';
import type { Fault, Plan } from './plan.ts';
import type {
  AskOf,
  ChangeOf,
  CommonEffect,
  OutcomeOf,
  Process,
  Protocol,
  WorldEvent,
  WorldOptions,
} from './protocol.ts';

export class World<P extends Process, D> extends BaseWorld<Device<P, D>> {
  /** May be replaced during a run, to change latency, loss or disk speed. */
  plan: Plan;
  readonly devices: readonly Device<P, D>[];
  readonly members: readonly MemberId[];
  readonly counts = { events: 0, messages: 0, writes: 0, faults: 0, crashes: 0, restarts: 0, operations: 0 };
  readonly #protocol: Protocol<P, D>;
  readonly #options: WorldOptions;
  #hasBegun = false;
  #requests = 0;
  #messages = 0;

  /** Processes start with the first `run`, so the protocol's hooks may refer to the world. */
  constructor(plan: Plan, protocol: Protocol<P, D>, options: WorldOptions = {}) {
    super(`${protocol.name} ${plan.seed}`, options.trace);
    this.plan = plan;
    this.#protocol = protocol;
    this.#options = options;
    this.devices = Array.from({ length: plan.devices }, (_, index) => {
      const clock = new GroupClock(() => this.nowMs, plan.rates[index] ?? 1);
      return new Device<P, D>(index, clock, protocol.newDisk(index + 1));
    });
    this.members = this.devices.map(({ member }) => member);
  }

  // ── Time ──────────────────────────────────────────────────────────────────────────────────────

  override run(untilMs: number): void {
    if (!this.#hasBegun) this.#begin();
    super.run(untilMs);
  }
  #begin(): void {
    this.#hasBegun = true;
    for (const device of this.devices) this.start(device);
    for (const fault of this.plan.faults)
      this.schedule(fault.atMs, () => {
        if (!this.isCalm) this.inflict(fault);
      });
  }
  /** Runs `phases`, and reports the first broken invariant or exception with the counts. */
  outcomeOf<Counts extends object>(
    phases: () => void,
    counts: Counts,
  ): Outcome<Counts & World<P, D>['counts']> {
    const violation = violationOf(phases);
    if (violation !== undefined)
      this.say(undefined, () => `VIOLATION ${violation.invariant}: ${violation.message}`);
    const { plan, nowMs: atMs, hash } = this;
    return { seed: plan.seed, violation, atMs, counts: { ...this.counts, ...counts }, hash: hash.toString() };
  }
  #report(event: WorldEvent): void {
    this.#options.watch?.(event, this.nowMs);
  }

  // ── Faults ────────────────────────────────────────────────────────────────────────────────────

  start(device: Device<P, D>): void {
    if (device.process !== undefined || device.isDead) return;
    device.process = this.#protocol.start(device, this.random.split(`${device.index}/${device.life++}`));
    this.counts.restarts++;
    this.say(device, () => 'starts');
    this.#report({ type: 'started', member: device.member });
    this.#protocol.started?.(device);
    this.#setTimer(device);
  }
  /** `keepsWrite`: the write in progress reaches the disk, but the process never learns of it. */
  crash(device: Device<P, D>, keepsWrite = false): void {
    if (device.process === undefined) return;
    this.counts.crashes++;
    this.say(device, () => 'crashes');
    this.#protocol.stopping?.(device);
    if (keepsWrite) device.finishWrite?.();
    device.stop();
    this.#report({ type: 'crashed', member: device.member });
  }
  override wake(device: Device<P, D>): void {
    if (device.asleep) this.#report({ type: 'woke', member: device.member });
    super.wake(device);
  }
  /** Cuts the link in one direction; with `forMs` 0, restores it. */
  cut(from: MemberId, to: MemberId, forMs: number): void {
    (this.cutUntilMs[from - 1] ??= [])[to - 1] = this.nowMs + forMs;
  }
  isCut(from: MemberId, to: MemberId): boolean {
    return this.isLinkCut(from - 1, to - 1);
  }

  /** Applies a fault now, whatever its `atMs`. */
  inflict(fault: Fault): void {
    const device = 'device' in fault ? this.devices[fault.device] : undefined;
    if (fault.type === 'cut') {
      for (const { index, member } of this.devices)
        for (const one of fault.side) {
          if (fault.side.includes(index)) continue;
          if (fault.way !== 'in') this.cut(one + 1, member, fault.forMs);
          if (fault.way !== 'out') this.cut(member, one + 1, fault.forMs);
        }
    } else if (device === undefined || !this.#inflictOn(device, fault)) return;
    this.counts.faults++;
    this.say(device, () => `${fault.type} ${JSON.stringify(fault)}`);
    this.#report({ type: 'fault', fault });
  }
  /** False if the fault does not apply to the device as it is. */
  #inflictOn(device: Device<P, D>, fault: Fault): boolean {
    if (fault.type === 'die') {
      device.isDead = true;
      this.crash(device);
    } else if (fault.type === 'set-wall') device.clock.setWall(fault.byMs);
    else if (device.process === undefined) return false;
    else if (fault.type === 'crash') {
      this.crash(device, fault.keepsWrite);
      this.schedule(fault.downMs, () => {
        this.start(device);
      });
    } else if (fault.type === 'sleep' && !device.asleep) this.sleep(device, fault.forMs, fault.stops);
    else if (fault.type === 'slow-disk') device.slowDiskUntilMs = this.nowMs + fault.forMs;
    else return false;
    return true;
  }
  /** Ends all faults for good. Dead devices stay dead. */
  heal(): void {
    this.isCalm = true;
    this.cutUntilMs.length = 0;
    this.say(undefined, () => 'heals');
    this.#report({ type: 'healed' });
    for (const device of this.devices) {
      device.slowDiskUntilMs = 0;
      this.wake(device);
      this.start(device);
    }
  }

  // ── Inputs and effects ────────────────────────────────────────────────────────────────────────

  /** `done` is never called if the process is down or crashes first. Returns the request's number. */
  ask(device: Device<P, D>, ask: AskOf<P>, done: (outcome: OutcomeOf<P>) => void): number {
    const request = ++this.#requests;
    if (device.process !== undefined) device.requests.set(request, done);
    this.input(device, process => process.ask(request, ask));
    return request;
  }
  /** Gives the process an input, if it is running, and carries out the effects. */
  input(device: Device<P, D>, give: (process: P) => readonly { readonly type: string }[]): void {
    const { process } = device;
    if (process === undefined) return;
    for (const effect of give(process)) {
      this.#protocol.effect?.(device, effect);
      // A hook may crash the device between two effects.
      if (device.process !== process) return;
      this.#carryOut(device, effect as CommonEffect<ChangeOf<P>, never>);
    }
    this.#protocol.after?.(device);
    this.#setTimer(device);
  }
  #setTimer(device: Device<P, D>): void {
    const dueMs = device.process?.nextTickMs ?? Infinity;
    if (dueMs === device.timerMs) return;
    device.timerMs = dueMs;
    if (dueMs === Infinity) return;
    const inMs = dueMs === -Infinity ? 0 : Math.max(0, device.clock.timeOf(dueMs) - this.nowMs) + 0.01;
    this.later(device, inMs, () => {
      if (device.timerMs !== dueMs) return;
      device.timerMs = Infinity;
      this.input(device, process => process.pass(device.clock.monotonicMs()));
    });
  }
  #carryOut(device: Device<P, D>, effect: CommonEffect<ChangeOf<P>, never>): void {
    if (effect.type === 'persist') this.#persist(device, effect.token, effect.changes);
    else if (effect.type === 'send') this.#send(device.member, effect.to, effect.bytes);
    else if (effect.type === 'answered') {
      const done = device.requests.get(effect.request);
      device.requests.delete(effect.request);
      this.counts.operations++;
      done?.(effect.outcome);
    }
  }
  #persist(device: Device<P, D>, token: number, changes: readonly ChangeOf<P>[]): void {
    const write = (): void => {
      device.finishWrite = undefined;
      this.counts.writes++;
      for (const change of changes) this.#protocol.write(device, change);
      this.#report({ type: 'persisted', member: device.member });
    };
    device.finishWrite = write;
    this.later(device, this.writeMs(device), () => {
      write();
      this.input(device, process => process.persisted(token));
    });
  }

  #send(from: MemberId, to: MemberId, bytes: Uint8Array): void {
    const delays = this.delaysMs(from - 1, to - 1);
    for (const delayMs of delays.length > 0 ? delays : [undefined]) {
      const id = ++this.#messages;
      this.#report({ type: 'sent', id, from, to, bytes });
      if (delayMs === undefined) {
        this.#report({ type: 'dropped', id, reason: this.isCut(from, to) ? 'partition' : 'loss' });
        return;
      }
      this.schedule(delayMs + (this.#protocol.extraLatencyMs?.(from, to) ?? 0), () => {
        this.#arrive(id, from, to, bytes);
      });
    }
  }
  #arrive(id: number, from: MemberId, to: MemberId, bytes: Uint8Array): void {
    const device = this.devices[to - 1];
    if (device?.process === undefined || this.isCut(from, to)) {
      this.#report({ type: 'dropped', id, reason: device?.process === undefined ? 'down' : 'partition' });
      return;
    }
    this.later(device, 0, () => {
      this.countDelivery(bytes);
      this.#report({ type: 'delivered', id });
      this.input(device, process => process.receive(from, bytes));
    });
  }
}
