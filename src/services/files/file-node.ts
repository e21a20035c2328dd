/**
 * The files of one tab or process: begin here. It runs beside the replica, on the same links. The log records
 * which files exist (`setList`); this node transfers and stores their bytes.
 */
import { assertNever } from '../../base/assert.ts';
import { backoffMs } from '../../base/backoff.ts';
import type { DeviceId } from '../../base/ids.ts';
import type { LinkId } from '../../net/transport.ts';
import type { CopyRecord, FileId, UpdateResult } from '../../storage/file-store.ts';
import { isWhole } from '../../storage/whole-copy.ts';
import { Copies } from './copies.ts';
import { Downloads } from './downloads.ts';
import { decodeFileMessage, encodeFileMessage } from './messages.ts';
import type { FileList } from './placement.ts';
import { activeDevices, copiesForSafety, defaultPolicy } from './policy.ts';
import { Planner } from './planner.ts';
import { reachableFrom, type FileConfig, type FilePeer, type FilePorts, type NodeContext } from './ports.ts';
import { Releases, type ReleaseOutcome } from './releases.ts';
import { Scrub } from './scrub.ts';
import { Uploads } from './uploads.ts';

/** What attempts to fetch a file that does not fit may cost on average. */
const wastedBytesPerMs = 10;

const planEveryMs = 2000;
const helloBackoff = { firstMs: 500, maxMs: 8000 };

export class FileNode {
  readonly copies: Copies;
  readonly #context: NodeContext;
  readonly #downloads: Downloads;
  readonly #uploads: Uploads;
  readonly #releases: Releases;
  readonly #planner: Planner;
  readonly #scrub: Scrub;
  #links: readonly FilePeer[] = [];
  /** Links on which a message about files has arrived. */
  readonly #receivedOn = new Set<LinkId>();
  readonly #hellos = new Map<LinkId, { readonly atMs: number; readonly repeats: number }>();
  #planDueMs = -Infinity;

  constructor(config: FileConfig, ports: FilePorts, records: readonly CopyRecord[]) {
    const context: NodeContext = {
      ...config,
      ports,
      list: { policy: defaultPolicy, files: new Map(), devices: new Map() },
      peers: new Map(),
      distant: [],
      nowMs: () => ports.clock.monotonicMs(),
      send: (link, message) => ports.send(link, encodeFileMessage(message)),
    };
    this.#context = context;
    this.copies = new Copies(context, records, (id, before, isOwn) => this.#recordChanged(id, before, isOwn));
    this.#downloads = new Downloads(context, this.copies, id => this.diskFull(id));
    this.#uploads = new Uploads(context, this.copies, id => this.#downloads.get(id)?.source !== undefined);
    this.#releases = new Releases(context, this.copies);
    this.#planner = new Planner(context, this.copies, this.#releases);
    this.#scrub = new Scrub(context, this.copies);
  }

  // ── Inputs ─────────────────────────────────────────────────────────────────────────────────────

  setList(list: FileList): void {
    this.#context.list = list;
    this.#planSoon();
  }
  /** A key rotation can turn a writer into a reader, and back. */
  setDevice(device: FileConfig['device']): void {
    this.#context.device = device;
  }
  /** Every link that is up, and the devices that are online without one. */
  setLinks(links: readonly FilePeer[], distant: readonly DeviceId[] = []): void {
    const { device } = this.#context;
    if (distant.join() !== this.#context.distant.join()) this.#context.ports.changed();
    this.#context.distant = distant;
    this.#links = links.filter(peer => device === undefined || peer.device !== device);
    const up = new Set(this.#links.map(({ link }) => link));
    for (const known of [this.#receivedOn, this.#hellos])
      for (const link of known.keys()) if (!up.has(link)) known.delete(link);
    this.#updatePeers();
  }
  #updatePeers(): void {
    const peers = this.#links.filter(({ link }) => this.#receivedOn.has(link));
    if (JSON.stringify(peers) === JSON.stringify([...this.#context.peers.values()])) return;
    this.#context.peers = new Map(peers.map(peer => [peer.link, peer]));
    this.#planSoon();
    this.#context.ports.changed();
  }
  /** Sets whether this tab manages the device's copies from now on. */
  elect(isElected = true): void {
    this.#planner.isElected = isElected;
    this.#planSoon();
  }
  /** Another tab has changed a record. */
  refresh(id: FileId): void {
    this.copies.update(id, { type: 'read' });
  }

  receive(link: LinkId, bytes: Uint8Array): void {
    const decoded = decodeFileMessage(bytes);
    if (!decoded.ok) return;
    if (!this.#receivedOn.has(link)) {
      this.#receivedOn.add(link);
      this.#updatePeers();
    }
    const message = decoded.value;
    const peer = this.#context.peers.get(link);
    if (peer === undefined) return;
    switch (message.type) {
      case 'hello':
        if (!message.isReply) this.#context.send(link, { type: 'hello', isReply: true });
        break;
      case 'want':
        this.#uploads.want(peer, message);
        break;
      case 'slice':
      case 'lacks':
      case 'pending':
      case 'ready':
        this.#downloads.receive(peer, message);
        break;
      case 'confirm':
        this.#releases.confirm(peer, message);
        break;
      case 'verdict':
        this.#releases.verdict(peer, message);
        break;
      default:
        assertNever(message);
    }
  }

  tick(): void {
    const nowMs = this.#context.nowMs();
    this.#greet(nowMs);
    this.#releases.tick();
    if (this.isElected && !this.isBusy) this.#scrub.tick();
    if (nowMs < this.#planDueMs) {
      this.#downloads.tick();
      return;
    }
    const { tooLarge, isSettling } = this.#planner;
    const before = [...tooLarge].join();
    this.#planDueMs = isSettling ? nowMs : nowMs + planEveryMs;
    this.#downloads.set(this.#planner.plan());
    if (before !== [...tooLarge].join()) this.#context.ports.changed();
  }
  #planSoon(): void {
    this.#planDueMs = -Infinity;
  }
  /** Only listed devices are greeted: the others take no part in files. */
  #greet(nowMs: number): void {
    for (const { link, device } of this.#links) {
      if (this.#receivedOn.has(link) || device === undefined || !this.#context.list.devices.has(device))
        continue;
      const last = this.#hellos.get(link);
      if (last !== undefined && nowMs - last.atMs < backoffMs(helloBackoff, last.repeats)) continue;
      const repeats = last === undefined ? 0 : last.repeats + 1;
      this.#hellos.set(link, { atMs: nowMs, repeats });
      this.#context.send(link, { type: 'hello', isReply: false });
    }
  }

  #recordChanged(id: FileId, before: CopyRecord | undefined, isOwn: boolean): void {
    const record = this.copies.records.get(id);
    const { opened, touched, writeFailures } = this.#planner;
    if (!isOwn && opened.has(id) && record?.stored !== before?.stored) opened.set(id, this.#context.nowMs());
    if (record?.state !== before?.state || record?.isPinned !== before?.isPinned) {
      if (isOwn) touched.add(id);
      if (isWhole(record)) writeFailures.forget(id);
      if (isWhole(record) || record?.state === 'declined') opened.delete(id);
      this.#planSoon();
    }
    this.#uploads.changed(id);
    this.#context.ports.changed();
  }
  /** The log needs the room more than half a file does. */
  diskFull(id: FileId): void {
    const { writeFailures } = this.#planner;
    const nowMs = this.#context.nowMs();
    if (!writeFailures.isDue(id, nowMs)) return;
    // Only the failed write shows how much room there is, and another attempt would fetch as much again.
    const wastedBytes = (this.copies.records.get(id)?.stored ?? 0) * this.#context.layout.pieceBytes;
    writeFailures.failed(id, nowMs, wastedBytes / wastedBytesPerMs);
    this.copies.update(id, { type: 'abandon', declines: false });
    this.#downloads.set(this.#planner.plan());
    this.#context.ports.changed();
  }

  // ── What users do and see ──────────────────────────────────────────────────────────────────────

  /** Fetches the file ahead of others, also after a restart, and keeps it. */
  fetch(id: FileId, size: number, answer: (result: UpdateResult) => void): void {
    const record = this.copies.records.get(id);
    if (!isWhole(record)) this.#planner.opened.set(id, this.#context.nowMs());
    this.#planner.writeFailures.forget(id);
    if (record?.isPinned === true && record.state !== 'leaving') answer({ type: 'done', record });
    else this.copies.begin(id, size, { isPinned: true }, answer);
  }
  /**
   * Stops a download and discards its pieces. The next device in line becomes a home (see placement.ts)
   * instead.
   */
  cancel(id: FileId, size: number, answer: (result: UpdateResult) => void): void {
    this.copies.begin(id, size, { isPinned: false });
    this.copies.update(id, { type: 'abandon', declines: true }, answer);
  }
  /** Drops the local copy if two other devices confirm theirs, or as many as make the file safe. */
  release(id: FileId, done: (outcome: ReleaseOutcome) => void): void {
    const { list, ports } = this.#context;
    const safe = copiesForSafety(list.policy, activeDevices(list, ports.clock.wallMs()).length);
    this.#releases.begin(id, Math.max(2, safe), true, done);
  }

  /** A transfer or a release is under way. Otherwise ticks may be rare until the next input. */
  get isBusy(): boolean {
    return this.#downloads.isActive || this.#releases.size > 0;
  }
  get reachable(): ReadonlySet<DeviceId | undefined> {
    return reachableFrom(this.#context);
  }
  roomBytes(): number {
    return this.#planner.roomBytes();
  }
  /** Files that should be here and do not fit. */
  get tooLarge(): ReadonlySet<FileId> {
    return this.#planner.tooLarge;
  }
  /** This device wants the file for itself, and no peer supplies it. */
  lacksSource(id: FileId): boolean {
    const download = this.#downloads.get(id);
    if (download === undefined || download.source !== undefined || isWhole(this.copies.records.get(id)))
      return false;
    return download.want.isUrgent || download.want.hintFor === undefined;
  }
  get isElected(): boolean {
    return this.#planner.isElected;
  }
  /** Undefined unless this tab wants the file. `source` is undefined while it waits for one. */
  downloadOf(id: FileId): { readonly source: FilePeer | undefined } | undefined {
    const download = this.#downloads.get(id);
    return download && { source: this.#context.peers.get(download.source ?? '') };
  }
}
