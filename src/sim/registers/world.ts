/**
 * Members that agree on registers, in the weather and with the faults of a group's plan
 * (../consensus/plan.ts): crashes, sleep, cuts, slow disks, loss, repeats. What decides is the code that
 * ships.
 */
import { assertNever } from '../../base/assert.ts';
import { SeededRandom } from '../../base/random.ts';
import type { RegisterAsk, RegisterOutcome } from '../../consensus/caspaxos/asking.ts';
import type { RegistersEffect } from '../../consensus/caspaxos/registers.ts';
import type { ProposerMode } from '../../consensus/caspaxos/proposer.ts';
import type { RegisterChange } from '../../consensus/caspaxos/storage.ts';
import { EventHeap } from '../event-heap.ts';
import type { CasInput, CasOutput } from '../histories/models/compare-and-set.ts';
import { HistoryRecorder } from '../histories/recorder.ts';
import { GroupClock } from '../consensus/clock.ts';
import type { GroupFault, GroupPlan } from '../consensus/plan.ts';
import { TraceHash } from '../trace-hash.ts';
import { ChosenChecker } from './chosen.ts';
import { RegisterClient, type ClientWorld } from './client.ts';
import { RegisterDevice } from './device.ts';
import { checkPromise } from './promise-checker.ts';

const lateMs = 6000;
const slowDiskMs = [300, 4000] as const;

export class RegisterWorld implements ClientWorld {
  readonly plan: GroupPlan;
  readonly devices: readonly RegisterDevice[];
  readonly history = new HistoryRecorder<CasInput, CasOutput>();
  readonly hash = new TraceHash();
  readonly counts = {
    events: 0,
    messages: 0,
    writes: 0,
    faults: 0,
    crashes: 0,
    restarts: 0,
    operations: 0,
    inDoubt: 0,
    unanswered: 0,
    unjudged: 0,
  };
  nowMs = 0;
  isCalm = false;
  readonly #mode: ProposerMode;
  readonly #chosen: ChosenChecker;
  readonly #heap = new EventHeap();
  readonly #random: SeededRandom;
  readonly #network: SeededRandom;
  readonly #disks: SeededRandom;
  readonly #cuts = new Map<string, number>();
  readonly #clients = new Map<RegisterDevice, RegisterClient>();
  readonly #asked = new Map<string, (outcome: RegisterOutcome) => void>();
  readonly #trace: ((line: string) => void) | undefined;
  #requests = 0;
  #lanes = 0;
  #unique = 0;

  constructor(plan: GroupPlan, mode: ProposerMode, trace?: (line: string) => void) {
    this.plan = plan;
    this.#mode = mode;
    this.#trace = trace;
    this.#random = new SeededRandom(`registers ${plan.seed}`);
    this.#network = this.#random.split('network');
    this.#disks = this.#random.split('disks');
    this.#chosen = new ChosenChecker(plan.devices);
    this.devices = Array.from(
      { length: plan.devices },
      (_, index) => new RegisterDevice(index, new GroupClock(() => this.nowMs, plan.rates[index] ?? 1)),
    );
    for (const device of this.devices) this.start(device);
    for (const fault of plan.faults)
      this.#elsewhere(fault.atMs, () => {
        if (!this.isCalm) this.#inflict(fault);
      });
  }

  get thinkMs(): number {
    return this.plan.thinkMs;
  }
  unique(): number {
    return ++this.#unique;
  }
  say(device: RegisterDevice | undefined, what: () => string): void {
    this.#trace?.(`${(this.nowMs / 1000).toFixed(3)} ${device?.member ?? '-'} ${what()}`);
  }
  run(untilMs: number): void {
    while (this.#heap.nextMs <= untilMs) {
      const event = this.#heap.pop();
      if (event === undefined) break;
      this.nowMs = event.atMs;
      this.counts.events++;
      event.run();
    }
    this.nowMs = Math.max(this.nowMs, untilMs);
  }
  #elsewhere(ms: number, run: () => void): void {
    this.#heap.push(this.nowMs + ms, run);
  }
  /** On this device, in this life of it; when it sleeps, as soon as it wakes. */
  later(device: RegisterDevice, ms: number, run: () => void): void {
    const { life } = device;
    const now = (): void => {
      if (device.life !== life || device.registers === undefined) return;
      if (device.asleep) device.deferred.push(now);
      else run();
    };
    this.#elsewhere(ms, now);
  }

  // ── Devices ───────────────────────────────────────────────────────────────────────────────────────────────

  start(device: RegisterDevice): void {
    if (device.registers !== undefined) return;
    const name = `${device.index}/${device.life}`;
    const members = this.devices.map(({ member }) => member);
    device.start(members, this.#mode, this.#random.split(name));
    this.counts.restarts++;
    this.say(device, () => 'starts');
    const client = new RegisterClient(this, device, this.#random.split(`client ${name}`), ++this.#lanes);
    this.#clients.set(device, client);
  }
  /** `keepsWrite`: what was being written reached the disk, and nobody was told. */
  #kill(device: RegisterDevice, keepsWrite: boolean): void {
    this.counts.crashes++;
    this.say(device, () => 'is killed');
    this.#clients.get(device)?.stop();
    if (keepsWrite && device.writing !== undefined) this.#toDisk(device, device.writing);
    device.stop();
  }
  wake(device: RegisterDevice): void {
    device.asleep = false;
    device.clock.goOn();
    for (const run of device.deferred.splice(0)) run();
  }

  #inflict(fault: GroupFault): void {
    const device = 'device' in fault ? this.devices[fault.device] : undefined;
    if (fault.type === 'cut') {
      for (const { index } of this.devices)
        for (const one of fault.side) {
          if (fault.side.includes(index)) continue;
          if (fault.way !== 'in') this.#cuts.set(`${one}>${index}`, this.nowMs + fault.forMs);
          if (fault.way !== 'out') this.#cuts.set(`${index}>${one}`, this.nowMs + fault.forMs);
        }
    } else if (device?.registers === undefined) return;
    else if (fault.type === 'crash') {
      this.#kill(device, fault.keepsWrite);
      this.#elsewhere(fault.downMs, () => {
        this.start(device);
      });
    } else if (fault.type === 'sleep' && !device.asleep) {
      device.asleep = true;
      if (fault.stops) device.clock.stop();
      const { life } = device;
      this.#elsewhere(fault.forMs, () => {
        if (device.life === life) this.wake(device);
      });
    } else if (fault.type === 'slow-disk') device.slowDiskUntilMs = this.nowMs + fault.forMs;
    else return;
    this.counts.faults++;
    this.say(device, () => `${fault.type} ${JSON.stringify(fault)}`);
  }
  heal(): void {
    this.isCalm = true;
    this.#cuts.clear();
    this.say(undefined, () => 'heals');
    for (const device of this.devices) {
      device.slowDiskUntilMs = 0;
      this.wake(device);
      this.start(device);
    }
  }

  // ── Effects ───────────────────────────────────────────────────────────────────────────────────────────────

  ask(device: RegisterDevice, ask: RegisterAsk, done: (outcome: RegisterOutcome) => void): void {
    const request = ++this.#requests;
    this.#asked.set(`${device.index}/${device.life} ${request}`, done);
    this.#did(device, device.registers?.ask(request, ask) ?? []);
  }
  #did(device: RegisterDevice, effects: readonly RegistersEffect[]): void {
    const { registers } = device;
    for (const effect of effects) this.#do(device, effect);
    if (registers === undefined || device.registers !== registers) return;
    const { nextTickMs } = registers;
    if (nextTickMs === Infinity) return;
    const inMs = Math.max(0, device.clock.timeOf(nextTickMs) - this.nowMs) + 0.01;
    this.later(device, nextTickMs === -Infinity ? 0 : inMs, () => {
      // Another input has moved it, and has seen to that itself.
      if (registers.nextTickMs === nextTickMs) this.#did(device, registers.pass(device.clock.monotonicMs()));
    });
  }
  #do(device: RegisterDevice, effect: RegistersEffect): void {
    switch (effect.type) {
      case 'persist': {
        const { token, changes } = effect;
        device.writing = changes;
        const [least, most] = this.nowMs < device.slowDiskUntilMs ? slowDiskMs : this.plan.diskMs;
        this.later(device, least + this.#disks.below(most - least + 1), () => {
          this.#toDisk(device, changes);
          device.writing = undefined;
          this.#did(device, device.registers?.persisted(token) ?? []);
        });
        break;
      }
      case 'send':
        checkPromise(device, effect.bytes);
        this.#send(device, effect.to - 1, effect.bytes);
        break;
      case 'answered': {
        const name = `${device.index}/${device.life} ${effect.request}`;
        const done = this.#asked.get(name);
        this.#asked.delete(name);
        this.counts.operations++;
        if (!effect.outcome.ok)
          this.counts[effect.outcome.reason === 'in-doubt' ? 'inDoubt' : 'unanswered']++;
        done?.(effect.outcome);
        break;
      }
      case 'refused':
        break;
      default:
        assertNever(effect);
    }
  }
  #toDisk(device: RegisterDevice, changes: readonly RegisterChange[]): void {
    this.counts.writes++;
    for (const change of changes) {
      device.disk.change(change);
      if (change.type === 'register') this.#chosen.written(device.index, change.key, change.state);
    }
  }

  #send({ index }: RegisterDevice, to: number, bytes: Uint8Array): void {
    const random = this.#network;
    const { latencyMs, loss, duplicates, late } = this.plan;
    const [least, most] = latencyMs;
    const chance = (share: number): boolean => !this.isCalm && random.fraction() < share;
    const isCut = (): boolean => (this.#cuts.get(`${index}>${to}`) ?? 0) > this.nowMs;
    if (isCut() || chance(loss)) return;
    for (let copies = chance(duplicates) ? 2 : 1; copies > 0; copies--) {
      let delayMs = least + random.below(most - least + 1) + random.fraction();
      if (chance(late)) delayMs += random.below(lateMs);
      this.#elsewhere(delayMs, () => {
        const device = this.devices[to];
        if (device?.registers === undefined || isCut()) return;
        this.later(device, 0, () => {
          this.counts.messages++;
          this.hash.time(this.nowMs);
          this.hash.bytes(bytes);
          this.#did(device, device.registers?.receive(index + 1, bytes) ?? []);
        });
      });
    }
  }
}
