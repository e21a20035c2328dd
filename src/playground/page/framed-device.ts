/** One device of the playground: its disk, and the frames that have run on it. */
import type { Actor, RaftRow } from '../../app/network/observation.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { languageKey } from '../../ui/language.ts';
import type { FrameHost, Reading, RunningApp, SampleDocument } from '../device.ts';
import { copyDisk } from './disks.ts';

/** Peers give a silent link up after 10 s. Until then a crashed frame stays, since removing it closes its links. */
const crashedFrameMs = 15_000;

export interface DevicePorts extends Pick<FrameHost, 'profile' | 'firstStep'> {
  readonly prefix: string;
  readonly started: (device: FramedDevice, app: RunningApp) => void;
  readonly changed: (device: FramedDevice) => void;
}

interface Disk {
  readonly prefix: string;
  readonly localStorage: Map<string, string>;
}

type DeviceState =
  | { readonly type: 'starting' | 'crashed' }
  /** Somebody has opened another space in its frame. */
  | { readonly type: 'elsewhere'; readonly app: RunningApp }
  | { readonly type: 'running'; readonly app: RunningApp; readonly reading: Reading };

export class FramedDevice {
  readonly name: string;
  state: DeviceState = { type: 'starting' };
  /** Undefined while it has crashed. */
  host: FrameHost | undefined;
  /** `host`, after those of crashed frames. */
  hosts: readonly FrameHost[] = [];
  /** Its latest. It outlives a crash. */
  replicaId: ReplicaId | undefined;
  backup: Disk | undefined;
  restores = 0;
  readonly #ports: DevicePorts;
  /** It holds the network switch, which keeps its position through a crash. */
  readonly #sessionStorage = new Map<string, string>();
  readonly #waiting: ((app: RunningApp) => void)[] = [];
  #disk: Disk;
  #prefixes = 0;
  /** The last edit counts of the apps that ran before this one. */
  readonly #earlierEdits: Reading['edits'][] = [];
  /** The network was healed while no app ran here. */
  #isRepairDue = false;

  constructor(ports: DevicePorts) {
    this.name = ports.profile.name;
    this.#ports = ports;
    this.#disk = { prefix: this.#newPrefix(), localStorage: new Map([[languageKey, 'en']]) };
    this.start();
  }
  #newPrefix(): string {
    this.#prefixes += 1;
    return `${this.#ports.prefix}${this.name}/${String(this.#prefixes)}/`;
  }

  get app(): RunningApp | undefined {
    return this.state.type === 'running' ? this.state.app : undefined;
  }
  get reading(): Reading | undefined {
    return this.state.type === 'running' ? this.state.reading : undefined;
  }
  get raft(): RaftRow | undefined {
    return this.reading?.observation.raft[0];
  }
  get actor(): Actor {
    return { id: this.replicaId ?? (this.name as ReplicaId), ...this.#ports.profile, tab: undefined };
  }

  /** How often this device has edited a document, through all its crashes. */
  editsOf(document: SampleDocument): number {
    return this.#earlierEdits.reduce(
      (sum, edits) => sum + edits[document],
      this.reading?.edits[document] ?? 0,
    );
  }

  repairNetwork(): void {
    this.#isRepairDue = true;
    if (this.app !== undefined) this.run(this.app);
  }

  /** From its disk. */
  start(): void {
    if (this.host !== undefined) return;
    const { profile, firstStep, started } = this.#ports;
    const { prefix: disk, localStorage } = this.#disk;
    const host: FrameHost = {
      seal: { disk, process: this.#newPrefix(), localStorage, sessionStorage: this.#sessionStorage },
      profile,
      firstStep,
      started: app => this.host === host && started(this, app),
      stopped: () => this.host === host && this.#become({ type: 'starting' }),
      changed: () => this.host === host && this.app !== undefined && this.run(this.app),
    };
    this.host = host;
    this.hosts = [...this.hosts, host];
    this.#become({ type: 'starting' });
  }
  /** Reads the app. */
  run(app: RunningApp): void {
    if (this.#isRepairDue) app.repairNetwork();
    this.#isRepairDue = false;
    const reading = app.read();
    this.replicaId = reading.observation.self.id;
    this.#become({ type: 'running', app, reading });
    for (const resolve of this.#waiting.splice(0)) resolve(app);
  }
  whenRunning(): Promise<RunningApp> {
    return new Promise(resolve => (this.app === undefined ? this.#waiting.push(resolve) : resolve(this.app)));
  }
  leaveAlone(app: RunningApp): void {
    this.#become({ type: 'elsewhere', app });
  }

  crash(): void {
    const { app, host } = this;
    if (app === undefined) return;
    this.host = undefined;
    app.crash();
    this.#become({ type: 'crashed' });
    setTimeout(() => {
      this.hosts = this.hosts.filter(one => one !== host);
      this.#ports.changed(this);
    }, crashedFrameMs);
  }

  async backUp(): Promise<void> {
    this.backup = await this.#copyOf(this.#disk);
    this.#ports.changed(this);
  }
  /** A voter with an older disk could vote twice in a term, or forget an entry that it has acknowledged. */
  get canRestore(): boolean {
    return this.backup !== undefined && this.raft?.role === 'learner';
  }
  /** Crashes, and starts from a copy of its backup. */
  async restore(): Promise<void> {
    if (this.backup === undefined || !this.canRestore) return;
    const disk = await this.#copyOf(this.backup);
    this.crash();
    if (this.host !== undefined) return;
    this.#disk = disk;
    // What a tab remembers of its last load is not on a backup. The switch is not on the disk.
    for (const key of this.#sessionStorage.keys())
      if (!key.startsWith('peerloom/off/')) this.#sessionStorage.delete(key);
    this.restores += 1;
    this.start();
  }
  async #copyOf(disk: Disk): Promise<Disk> {
    const copy = { prefix: this.#newPrefix(), localStorage: new Map(disk.localStorage) };
    await copyDisk(disk.prefix, copy.prefix);
    return copy;
  }

  #become(state: DeviceState): void {
    if (state.type !== 'running' && this.reading !== undefined) this.#earlierEdits.push(this.reading.edits);
    this.state = state;
    this.#ports.changed(this);
  }
}
