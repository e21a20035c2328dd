/** The devices of one playground, the faults between them, and what was seen of them. The screen only draws this. */
import { withoutRepeats } from '../../app/network/event-log.ts';
import { labelOf } from '../../app/network/actors.ts';
import type { NetworkEvent } from '../../app/network/observation.ts';
import type { VoterCount } from '../../services/bookings/who-confirms.ts';
import type { Reading, RunningApp } from '../device.ts';
import { FramedDevice } from './framed-device.ts';
import { NetworkFaults, type LinkFault } from './network-faults.ts';
import { Verdicts, type Verdict } from './verdicts.ts';

const names = ['Ana', 'Bo', 'Cleo', 'Dev', 'Eli', 'Fay', 'Gus', 'Hal'];
const eventsMax = 200;
/** Several devices report one event, each when it hears of it. */
const sameEventWithinMs = 4000;
const sameEventKey = ({ type, subject, sentence }: NetworkEvent): string =>
  subject === undefined || type === 'raft' ? sentence : `${type} ${subject}`;

export const nowMs = (): number => performance.timeOrigin + performance.now();

const faultWords = { cut: 'is cut', slow: 'is slow', lossy: 'loses messages' } as const;

export class Playground {
  readonly devices: FramedDevice[] = [];
  readonly faults = new NetworkFaults();
  readonly voters: VoterCount;
  readonly startedMs = nowMs();
  /** When the devices first had one copy, their voters and a leader. */
  readyMs: number | undefined;
  lastFaultMs: number | undefined;
  readonly #prefix: string;
  readonly #notify: () => void;
  readonly #verdicts = new Verdicts();
  readonly #confirmed = new Set<string>();
  #ownEvents: readonly NetworkEvent[] = [];
  /** The first app that has run, which has made the space. */
  #founder: RunningApp | undefined;
  readonly #founding = Promise.withResolvers<RunningApp>();

  constructor(prefix: string, voters: VoterCount, notify: () => void) {
    this.#prefix = prefix;
    this.voters = voters;
    this.#notify = notify;
    while (this.devices.length < voters) this.addDevice();
  }

  get canAddDevice(): boolean {
    return this.devices.length < names.length;
  }
  addDevice(): void {
    const index = this.devices.length;
    const name = names[index];
    if (name === undefined) return;
    const device = new FramedDevice({
      prefix: this.#prefix,
      profile: { name, colour: index + 1 },
      firstStep: async () =>
        index === 0 && this.#founder === undefined
          ? { type: 'found', voters: this.voters }
          : { type: 'join', invitation: (await this.#founding.promise).invitation },
      started: (one, app) => this.#started(one, app),
      changed: one => this.#changed(one),
    });
    this.devices.push(device);
  }
  #started(device: FramedDevice, app: RunningApp): void {
    this.#founder ??= app;
    this.#founding.resolve(app);
    if (app.spaceId === this.#founder.spaceId) device.run(app);
    else device.leaveAlone(app);
    this.#applyFaults();
  }
  #changed(device: FramedDevice): void {
    const { reading } = device;
    if (reading !== undefined) this.#record(device.name, reading);
    this.#notify();
  }
  #record(name: string, reading: Reading): void {
    this.#verdicts.record(name, reading);
    for (const { requestId, state, slot, who } of reading.bookings) {
      if (state !== 'confirmed' || this.#confirmed.has(requestId)) continue;
      this.#confirmed.add(requestId);
      this.#tell('raft', `Committed: ${slot} for ${who}`);
    }
    if (this.readyMs !== undefined) return;
    const isFormed = this.readings.every(
      ({ observation, hasQuorum }) => hasQuorum && observation.voters.length === this.voters,
    );
    if (isFormed && this.readings.length >= this.voters && this.areCopiesEqual) this.readyMs = nowMs();
  }

  // ── What is so ────────────────────────────────────────────────────────────────────────────────────────────

  get running(): FramedDevice[] {
    return this.devices.filter(({ state }) => state.type === 'running');
  }
  get readings(): Reading[] {
    return this.devices.flatMap(({ reading }) => reading ?? []);
  }
  /** Of the latest term. A deposed leader may not know yet. */
  get leader(): FramedDevice | undefined {
    const leaders = this.devices.filter(({ raft }) => raft?.role === 'leader');
    return leaders.sort((a, b) => (b.raft?.term ?? 0) - (a.raft?.term ?? 0))[0];
  }
  /** One side, unless there is a partition. */
  get sides(): FramedDevice[][] {
    const sides = this.faults.sidesOf(this.devices.map(({ name }) => name));
    return sides.map(side => this.devices.filter(({ name }) => side.includes(name)));
  }
  /** A device is switched off, or has cut or delayed a link in its own network view. */
  get hasOwnFaults(): boolean {
    return this.readings.some(({ isOnline, hasLinkFaults }) => !isOnline || hasLinkFaults);
  }
  get hasNetworkFault(): boolean {
    return this.losesMessages || this.faults.hasLinkFaults;
  }
  /** It has a fault other than our slow links. */
  get losesMessages(): boolean {
    return this.sides.length > 1 || this.faults.hasLossyLinks || this.hasOwnFaults;
  }
  /** Before that, the founder may not have stored the space. */
  canCrash({ app }: FramedDevice): boolean {
    return app !== undefined && this.readyMs !== undefined;
  }
  get areCopiesEqual(): boolean {
    return this.#verdicts.copies(this.readings, nowMs()).tone === 'safe';
  }
  verdicts(): Verdict[] {
    return [this.#verdicts.copies(this.readings, nowMs()), this.#verdicts.places(), this.#verdicts.leaders()];
  }
  /** Of all devices, oldest first. */
  eventsSince(sinceMs: number): NetworkEvent[] {
    const seen = this.readings
      .flatMap(({ observation: { events, self } }) =>
        // A follower may learn long afterwards what its leader did.
        events.filter(({ type, subject }) => type !== 'raft' || (subject ?? labelOf(self)) === labelOf(self)),
      )
      .filter(({ atMs }) => atMs >= sinceMs);
    const own = this.#ownEvents.filter(({ atMs }) => atMs >= sinceMs);
    return [...own, ...withoutRepeats(seen, sameEventWithinMs, sameEventKey)].sort((a, b) => a.atMs - b.atMs);
  }

  // ── Faults ────────────────────────────────────────────────────────────────────────────────────────────────

  /** Separates `devices` from the others. */
  splitOff(devices: readonly FramedDevice[]): void {
    this.faults.partition([[], devices.map(({ name }) => name)]);
    this.#partitioned();
  }
  moveTo(device: FramedDevice, side: number): void {
    this.faults.moveTo(device.name, side);
    this.#partitioned();
  }
  #partitioned(): void {
    const sides = this.sides.map(side => side.map(({ name }) => name).join(', '));
    this.#fault(sides.length > 1 ? `Partition: ${sides.join(' | ')}` : 'The partition heals');
  }
  setLinkFault(from: FramedDevice, peers: readonly FramedDevice[], fault: LinkFault | undefined): void {
    for (const { name } of peers) this.faults.setLinkFault(from.name, name, fault);
    const to = peers.map(({ name }) => name).join(', ');
    this.#fault(`${from.name} → ${to} ${fault === undefined ? 'is repaired' : faultWords[fault]}`);
  }
  setNetwork(device: FramedDevice, isOn: boolean): void {
    if (device.app === undefined) return;
    device.app.setNetwork(isOn);
    device.run(device.app);
    this.#fault(`${device.name} is switched ${isOn ? 'on' : 'off'}`);
  }
  /** Repairs the network. A device that has crashed stays down. `keepsEvents`: those since the last fault stay listed. */
  heal({ keepsEvents = false } = {}): void {
    const hadFault = this.hasNetworkFault;
    this.faults.heal();
    for (const device of this.devices) device.repairNetwork();
    if (hadFault) this.#fault('The network heals', keepsEvents);
  }
  repairAll(): void {
    for (const device of this.devices) this.bringBack(device);
    this.heal();
  }
  /** Restarts a device that has crashed, or opens our space on one that has left it. */
  bringBack(device: FramedDevice): void {
    const { state } = device;
    if (state.type === 'crashed') this.restart(device);
    else if (state.type === 'elsewhere' && this.#founder !== undefined)
      state.app.open(this.#founder.invitation);
  }
  crash(device: FramedDevice): void {
    if (!this.canCrash(device)) return;
    device.crash();
    this.#fault(`${device.name} crashes`);
  }
  restart(device: FramedDevice): void {
    device.start();
    this.#fault(`${device.name} restarts from its disk`);
  }
  async restore(device: FramedDevice): Promise<void> {
    const { restores } = device;
    await device.restore();
    if (device.restores > restores) this.#fault(`${device.name} restarts from its backup`);
  }

  #fault(sentence: string, keepsEvents = false): void {
    if (!keepsEvents) this.lastFaultMs = nowMs();
    this.#tell('fault', sentence);
    this.#applyFaults();
    this.#notify();
  }
  #tell(type: NetworkEvent['type'], sentence: string): void {
    this.#ownEvents = [...this.#ownEvents, { atMs: nowMs(), type, sentence }].slice(-eventsMax);
  }
  #applyFaults(): void {
    for (const { app, name } of this.devices)
      for (const peer of this.devices)
        if (peer.name !== name && peer.replicaId !== undefined)
          app?.setConditions(peer.replicaId, this.faults.conditionsOf(name, peer.name));
  }
}
