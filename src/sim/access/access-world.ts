/** The devices and tabs of one seed on a `VirtualWorld`, and their reports to the checkers. */
import { equalBytes } from '../../base/bytes.ts';
import { firstPageIdOf, type BatchId, type DocumentId, type SpaceId } from '../../base/ids.ts';
import { isReplaced, type Keyring } from '../../base/keyring.ts';
import { encodeLinkFragment } from '../../base/space-keys.ts';
import type { LinkId } from '../../net/transport.ts';
import type { CommitRequest } from '../../replica/replica-driver.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import type { StoreTransaction } from '../../storage/store.ts';
import { unbundled } from '../../sync/bundle.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { bytesIn } from '../../sync/access/keyring.ts';
import type { Ending } from '../checker.ts';
import { Network } from '../network.ts';
import { Node } from '../node.ts';
import { nodesOf } from '../sync/common-faults.ts';
import { Ledger } from '../sync/ledger.ts';
import { Typist } from '../sync/typist.ts';
import { Watch } from '../sync/watch.ts';
import { noCounts } from '../sync/world.ts';
import { TraceHash } from '../trace-hash.ts';
import { batchesInPacks } from '../year/unpack.ts';
import { VirtualWorld } from '../year/world.ts';
import { Booker } from './booker.ts';
import { AccessChecker, accessCheckers, forReaders } from './checker.ts';
import { AccessDevice } from './device.ts';
import { History } from './history.ts';
import type { LossyMesh } from './lossy-mesh.ts';
import { ana, eli, type AccessPlan } from './plan.ts';
import { Signaling, type Occupant } from './signaling.ts';
import { noSituations, type Situation } from './situations.ts';
import { TabProcess } from './tab-process.ts';
import type { TabView } from './tab-view.ts';
import { isOfStateLog } from '../sync/checkers/durability.ts';

export type AccessNode = Node<AccessDevice, TabProcess>;

const checkpointEvery = 1000;

export class AccessWorld {
  readonly plan: AccessPlan;
  readonly virtual: VirtualWorld;
  readonly network: Network;
  readonly signaling: Signaling;
  /** The open ones, by session. */
  readonly meshes = new Map<LinkId, LossyMesh>();
  readonly devices: readonly AccessDevice[];
  readonly nodes: AccessNode[] = [];
  readonly spaceId: SpaceId;
  readonly documents: readonly DocumentId[];
  readonly history = new History();
  readonly ledger = new Ledger();
  readonly checker: AccessChecker = new AccessChecker(this);
  readonly watch = new Watch<TabView>(accessCheckers(this));
  readonly counts = noCounts();
  readonly situations = noSituations();
  readonly hash = new TraceHash();
  /** The access lists of every secret but the first. */
  readonly secrets = new Map<string, readonly BatchId[]>();
  readonly #byReadersSecret = new Map<string, readonly BatchId[]>();
  /** By slot: the booking requests that their honest authors were shown as confirmed, and on which device. */
  readonly owners = new Map<string, Map<string, AccessDevice>>();
  /** The node that signs the last access lists. */
  leader = ana;
  /** Until the liveness phase. */
  isTyping = true;
  /** Two devices may write one log. */
  forked = false;
  readonly #trace: ((line: string) => void) | undefined;
  /** For each commit under way: what to check if it takes effect. */
  readonly #commits = new WeakMap<StoreTransaction, () => void>();

  constructor(plan: AccessPlan, trace?: (line: string) => void) {
    this.plan = plan;
    this.#trace = trace;
    this.virtual = new VirtualWorld(`locks ${plan.seed}`);
    this.virtual.longLogBatches = plan.longLogBatches;
    this.virtual.diskStallMs = Math.ceil(plan.disk.jitterMs);
    const { random } = this.virtual;
    const [nearest, farthest] = plan.latencyMs;
    this.network = new Network(this, () => nearest + random.fraction() * (farthest - nearest), plan.weather);
    this.signaling = new Signaling(this.network);
    this.devices = plan.parts.map((_, index) => new AccessDevice(this.virtual, plan, index));
    for (const { disk } of this.devices) {
      disk.commitMs = plan.disk.strictMs;
      disk.onCommit = transaction => this.check(() => this.#commits.get(transaction)?.());
    }
    const founder = this.device(ana);
    const secret = plan.isFounded ? (founder.credentials.secret as Uint8Array) : this.chance(32);
    for (const device of this.devices.slice(0, eli + 1)) {
      device.invite(`#${encodeLinkFragment(secret)}`);
      device.state = 'member';
    }
    founder.disk.isFounder = true;
    this.spaceId = founder.credentials.spaceId;
    const pages = [firstPageIdOf(nobleCrypto, this.spaceId), 'd'.repeat(32) as DocumentId];
    this.documents = pages.slice(0, plan.documents);
    for (const [index, { device: at, workload }] of plan.nodes.entries()) {
      const device = this.device(at);
      const tabIndex = nodesOf(this, device).length;
      const node: AccessNode = new Node(index, device, tabIndex, random.split(`node ${String(index)}`));
      this.nodes.push(node);
      new Typist(this, node, workload).start();
      this.at(500 * random.fraction(), () => this.open(node));
    }
  }

  get nowMs(): number {
    return this.virtual.nowMs;
  }
  at(atMs: number, run: () => void): void {
    this.virtual.at(atMs, run);
  }
  chance(length: number): Uint8Array {
    return this.virtual.system.randomBytes(length);
  }
  say(node: number, line: () => string): void {
    this.#trace?.(`${(this.nowMs / 1000).toFixed(4).padStart(10)}  n${String(node)}  ${line()}`);
  }

  // ── Devices and tabs ──────────────────────────────────────────────────────────────────────────────────────

  device(index: number): AccessDevice {
    return this.devices[index] as AccessDevice;
  }
  isHostile(deviceKey: Uint8Array): boolean {
    return this.devices.some(device => !device.isHonest && equalBytes(device.deviceKey, deviceKey));
  }
  process(index: number): TabView | undefined {
    return this.nodes[index]?.process?.view;
  }
  processes(): TabView[] {
    return this.nodes.flatMap(({ process }) => process?.view ?? []);
  }
  accessListsOf(secret: string): readonly BatchId[] | undefined {
    return this.secrets.get(secret) ?? this.#byReadersSecret.get(forReaders(secret));
  }

  /** The tab, if a person can use it now. */
  tab(index: number): TabView | undefined {
    const tab = this.process(index);
    const isRunning = tab?.runtime.state === 'running' && !tab.runtime.mustReopen;
    return isRunning && tab.node.isAwake && !tab.isMoving ? tab : undefined;
  }

  open(node: AccessNode): void {
    node.whenAwake(() => {
      if (node.process !== undefined || node.downs > 0 || node.device.state !== 'member') return;
      if (node.session++ > 0) this.counts.restarts++;
      const { disk, snapshotSecret } = node.device;
      if (snapshotSecret && isReplaced(disk.keyring, snapshotSecret)) this.saw('staleSnapshots', node.device);
      node.process = new TabProcess(this, node);
      node.process.start().catch((error: unknown) => this.fail(error));
    });
  }
  stop(node: AccessNode, ending: Ending, isReload = false): void {
    if (node.process === undefined) return;
    if (ending !== 'close') this.counts.crashes++;
    this.say(node.index, () => ending);
    node.process.stop(ending, isReload);
    node.process = undefined;
    node.forget();
  }
  /** Reloads the tab, as its runtime has asked. */
  reload(node: AccessNode): void {
    this.stop(node, 'close', true);
    this.open(node);
  }

  /** Undefined where nobody books, and for devices that are no members of the Raft group. */
  bookerFor({ device }: AccessNode, runtime: SpaceRuntime): Booker | undefined {
    const isMember = !/copy|cheat/.test(device.part);
    return isMember && this.plan.deeds.some(({ deed }) => deed.type === 'book')
      ? new Booker(runtime)
      : undefined;
  }
  booked({ booker, node: { device } }: TabProcess): void {
    for (const { name, resource } of device.isHonest ? (booker?.confirmed() ?? []) : []) {
      const owners = this.owners.get(resource) ?? new Map<string, AccessDevice>();
      if (!owners.has(name)) this.saw('bookings');
      this.owners.set(resource, owners.set(name, device));
    }
  }

  // ── Checking ──────────────────────────────────────────────────────────────────────────────────────────────

  /** For checks inside the runtime's calls, which might catch what they throw. */
  check(run: () => void): void {
    try {
      run();
    } catch (error) {
      this.fail(error);
    }
  }
  fail(error: unknown): void {
    this.at(this.nowMs, () => {
      throw error;
    });
  }
  /** Counts what has happened; with `at`, only on an honest device. */
  saw(situation: Situation, at?: AccessDevice): void {
    if (at?.isHonest !== false) this.situations[situation]++;
  }

  handled(tab: TabView): void {
    this.counts.events++;
    this.hash.word(tab.node.index);
    this.hash.time(this.nowMs);
    this.check(() => {
      this.watch.after(tab);
      if (this.counts.events % checkpointEvery === 0) this.watch.checkpoint(this.processes());
    });
  }
  sending(tab: TabView, bytes: Uint8Array, linkId: LinkId): void {
    this.counts.messages++;
    this.hash.bytes(bytes);
    this.check(() => {
      for (const message of unbundled(bytes)) this.watch.sending(tab, message, linkId);
    });
  }
  sendNote(node: AccessNode, from: Occupant, to: LinkId, text: string): void {
    this.check(() => this.checker.noted(node, bytesIn(text)));
    this.signaling.send(from, to, text);
  }

  committing(tab: TabView, { transaction, sign }: CommitRequest): void {
    const under = this.accessListsOf(tab.node.device.disk.keyring?.key?.secret ?? '') ?? [];
    const { batches = [], packs = [], packed } = transaction;
    // Packing drops outbox rows that the first one stands for (PACK4).
    if (!packed) this.check(() => this.watch.storing(tab, transaction));
    this.#commits.set(transaction, () => {
      const own = sign && batches[sign.batch];
      if (own !== undefined) this.checker.wrote(tab, own.bytes, under);
      for (const { batchId, bytes } of batches)
        if (!this.history.batches.has(batchId) && isOfStateLog(bytes)) this.checker.wrote(tab, bytes, under);
      if (transaction.snapshot) tab.node.device.snapshotSecret = tab.secret;
      // Packing brings nothing new.
      const received = packed ? [] : batchesInPacks(packs).map(batch => ({ ...batch, batchId: batch.id }));
      if (packed) this.saw('packsMade', tab.node.device);
      if (received.length > 0) this.saw('packsReceived', tab.node.device);
      this.watch.stored(tab, { ...transaction, batches: [...batches, ...received] }, { ok: true });
    });
  }

  keyringChanged(writer: TabProcess, before: Keyring | undefined, after: Keyring): void {
    const { node } = writer;
    // A second tab misses these events until the world heals, as if it slept through them.
    for (const { process, tabIndex } of nodesOf(this, node.device))
      if (process !== writer && (tabIndex === 0 || !this.isTyping))
        process?.after(1, () => process.onHostEvent?.('keyring'));
    const { key, under = [] } = after;
    if (key === undefined || key.secret === before?.key?.secret) return;
    this.say(node.index, () => `follows ${under.map(id => id.slice(0, 8)).join(' ')}`);
    this.check(() => this.checker.moved(node, before, key.secret, under));
    this.secrets.set(key.secret, under);
    this.#byReadersSecret.set(forReaders(key.secret), under);
    // Reopening in place reads the log, so only a restart encounters the snapshot of the earlier key.
    if (node.device.snapshotSecret !== undefined && node.random.below(2) === 0)
      writer.after(1, () => {
        this.stop(node, 'crash');
        this.open(node);
      });
    if (node.random.below(2) === 0) return;
    // The person has not noticed, and types before the runtime learns that the key is stored, and after.
    const mark = (): void => writer.view?.mark();
    void Promise.resolve().then(() => writer.whenAwake(mark));
    for (const ms of [10, 20]) writer.after(ms, mark);
  }
}
