/**
 * Constructs the components of a replica and connects them. Each owns one concern, and knows the others only
 * through the context that it gets here.
 *
 *     a local edit     documents → ownLog → writeQueue → commits → disk, then peers
 *     a peer's batch   inbox → admission → delivery → documents, writeQueue
 *
 * `log` holds the delivered batches in causal order, and `merkleTree` the ids of the stored ones, for
 * anti-entropy. `peerNetwork` (sync and failure detection) and `raftGroup` are attached later, since their
 * code loads after the first page. The methods here are the steps that involve several components.
 */
import { assert } from '../base/assert.ts';
import type { ReplicaId } from '../base/ids.ts';
import { HybridLogicalClock } from '../clocks/hybrid-logical-clock.ts';
import type { LinkId, OtherVersion, SignalingState } from '../net/transport.ts';
import type { StoredSpace } from '../storage/store.ts';
import { BatchLog } from '../sync/batch-log.ts';
import { MerkleTree } from '../sync/merkle-tree.ts';
import { Carets } from './peers/carets.ts';
import { Commits } from './disk/commits.ts';
import type { PeerNetwork } from './peers/peer-network.ts';
import type { ReplicaConfig } from './config.ts';
import { Delivery } from './log/delivery.ts';
import { Devices } from './peers/devices.ts';
import { isRaftGroupMessage, type Input, type Token } from './effects.ts';
import { FreshBatches } from './full-copies.ts';
import type { RaftGroupHost } from './raft-group/config.ts';
import type { RaftGroup } from './raft-group/raft-group.ts';
import { WriteQueue } from './disk/write-queue.ts';
import { Loader } from './disk/loader.ts';
import { outputOf, type Output } from './output.ts';
import { OwnLog } from './log/own-log.ts';
import type { Profile } from './peers/profile.ts';
import { Inbox } from './log/inbox.ts';
import { Admission } from './access/admission.ts';
import { HistoryPort } from './history/history-port.ts';
import type { History } from './history/history.ts';

interface Connection {
  isOnline: boolean;
  /** The switch is on but the browser is offline, so only this device's tabs and `nearby` are linked. */
  isLocalOnly: boolean;
  /** The links that were made from codes. */
  readonly nearby: Set<LinkId>;
  signaling: SignalingState;
  /** Sessions that run on a copy of our store. */
  readonly copies: Set<LinkId>;
  /** By session. */
  readonly otherVersions: Map<LinkId, OtherVersion>;
}

/** Fills a new replica from a checkpoint or from packs, in place of `Loader.load`. */
export type Restore = (wiring: Wiring) => void;

export class Wiring {
  readonly config: ReplicaConfig;
  readonly output: Output;
  readonly log: BatchLog;
  readonly devices: Devices;
  readonly merkleTree: MerkleTree;
  readonly writeQueue: WriteQueue;
  readonly hybridClock = new HybridLogicalClock();
  readonly carets: Carets;
  readonly inbox: Inbox;
  readonly ownLog: OwnLog;
  readonly delivery: Delivery;
  readonly admission: Admission;
  readonly commits: Commits;
  readonly loader: Loader;
  readonly freshBatches: FreshBatches;
  readonly historyPort: HistoryPort;
  readonly connection: Connection = {
    isOnline: true,
    isLocalOnly: false,
    nearby: new Set(),
    signaling: 'connecting',
    copies: new Set(),
    otherVersions: new Map(),
  };
  /** The disk lacks what it has confirmed, until that is stored again. */
  isDiskCleared = false;
  /** Once the log is long. It replaces the scrub and the Merkle tree of the write queue. */
  history: History | undefined;
  /** Attached before the first link, or never. */
  #peerNetwork: PeerNetwork | undefined;
  /** Joins after the replica opens, and is replaced when another member joins. A reader has none. */
  #raftGroup: RaftGroup | undefined;
  #isRaftGroupPaused = false;
  #isOpen = false;
  #askedToReopen = false;
  #hasDroppedCheckpoint = false;
  /**
   * Links that came up while the log was being read, on which nothing is sent yet, and batches that came in a
   * file.
   */

  constructor(config: ReplicaConfig, stored: StoredSpace, restore: Restore | undefined) {
    const { replicaId, crypto, device, clock, gate } = config;
    this.config = config;
    this.output = outputOf(
      Boolean(config.traced),
      effects => this.#peerNetwork?.exchange.bundler.pack(effects) ?? effects,
    );
    this.log = new BatchLog(crypto, {
      split: split => this.delivery.split(split),
      holdsBack: (batch, forkIndex) => this.ownLog.holdsBack(batch, forkIndex),
      isRoot: batch => gate?.isRoot(batch),
    });
    this.freshBatches = new FreshBatches(this.log);
    this.devices = new Devices(
      crypto,
      device.deviceKey,
      this.log,
      name => this.ownLog.isWrittenHere(name),
      deviceKey => gate?.mayWrite(deviceKey) !== false,
    );
    this.merkleTree = new MerkleTree(crypto);
    this.writeQueue = new WriteQueue(replicaId, this.merkleTree, {
      isOwn: batch => this.ownLog.has(batch),
      nameOf: batch => this.log.nameOf(batch),
      history: () => this.history,
      pipelines: config.pipelines,
    });
    this.carets = new Carets(documentId => this.delivery.documents.text(documentId));
    const { output, log, devices, writeQueue, carets } = this;
    this.inbox = new Inbox({
      config,
      log,
      deviceKeyOf: author => devices.keyOf(author) ?? gate?.keyOf(author),
      isLost: batch => this.history?.isLost(batch) === true,
      forged: ({ batch, from: peer }) => this.#peerNetwork?.exchange.forged(batch, peer),
      ...output,
    });
    const { hybridClock } = this;
    const shared = {
      config,
      output,
      log,
      devices,
      writeQueue,
      hybridClock,
      peerNetwork: () => this.#peerNetwork,
    };
    this.ownLog = new OwnLog({
      ...shared,
      documents: () => this.delivery.documents,
      certify: batch => this.delivery.certify(batch),
      prepareFork: logIndex => this.history?.prepareFork(logIndex) ?? true,
    });
    const { ownLog } = this;
    this.delivery = new Delivery({
      ...shared,
      ownLog,
      carets,
      forkPrefix: () => this.history?.forkPrefix,
      certified: author => this.inbox.certified(author),
      forked: () => {
        if (this.#isOpen) this.commits.snapshots.drop(clock.monotonicMs());
      },
    });
    this.commits = new Commits({ ...shared, ownLog });
    const { delivery, commits } = this;
    this.admission = new Admission({ ...shared, delivery, inbox: this.inbox });
    this.loader = new Loader({
      found: batch => this.admission.found(batch),
      startAtFloor: () => this.admission.startAtFloor(),
      ...shared,
      ownLog,
      delivery,
      commits,
    });
    this.historyPort = new HistoryPort(this);
    this.admission.startAtFloor();
    if (restore === undefined) this.loader.load(stored);
    else restore(this);
    const isKnown = (log.clock.get(replicaId) ?? 0) > 0 && devices.known > 1;
    if (config.uncleanStop === true && isKnown && !log.forked.has(replicaId)) ownLog.recovery.ask();
  }

  get peerNetwork(): PeerNetwork | undefined {
    return this.#peerNetwork;
  }
  /** Called once. */
  attachNetwork(Network: typeof PeerNetwork): void {
    assert(this.#peerNetwork === undefined, 'the peer network is attached only once');
    this.#peerNetwork = new Network({
      config: this.config,
      log: this.log,
      writeQueue: this.writeQueue,
      received: (batches, from) => this.inbox.receive(batches, from),
      records: () => this.config.gate?.records ?? [],
      recordsCame: batches => this.ingestRecords(batches),
      acknowledged: (peer, clock) => this.delivery.acknowledged(peer, clock),
      agreed: (peer, bytes) => {
        if (!isRaftGroupMessage(bytes)) return false;
        // Dropped if no member has joined yet: Raft resends.
        this.#raftGroup?.message(peer, bytes);
        return true;
      },
      history: () => this.history,
      isUnpacking: peer => this.inbox.packs.some(({ from }) => from === peer),
      verifyingBytes: () => this.inbox.verifyingBytes,
      ...this.output,
    });
    if (this.#isOpen) this.#announcePresence();
  }
  #announcePresence(): void {
    if (this.#peerNetwork === undefined) return;
    this.carets.shareOn(this.#peerNetwork.presence);
    this.#peerNetwork.open(this.carets.own);
  }

  get raftGroup(): RaftGroup | undefined {
    return this.#raftGroup;
  }
  joinRaftGroup(begin: (host: RaftGroupHost) => RaftGroup): void {
    const { config, connection, devices, output } = this;
    if (config.gate?.isReader === true) return;
    this.#raftGroup?.close();
    this.#raftGroup = undefined;
    this.#raftGroup = begin({
      clock: config.clock,
      crypto: config.crypto,
      spaceId: config.keys.spaceId,
      replicaId: config.replicaId,
      deviceKey: config.device.deviceKey,
      deviceId: devices.ownId,
      gate: config.gate,
      deviceOf: peer => devices.owners.get(peer),
      keyOf: peer => devices.keyOf(peer),
      reached: () => {
        const reached = this.#peerNetwork?.reached() ?? [];
        return connection.isOnline ? reached : reached.filter(({ replicaId }) => this.canReach(replicaId));
      },
      hasLeft: (peer, device) => this.#peerNetwork?.members.hasLeft(peer, device) === true,
      slowness: leader => this.#peerNetwork?.members.slowness(leader) ?? 1,
      ...output,
    });
    if (this.#isRaftGroupPaused) this.#raftGroup.setPaused(true);
  }
  /** Whether the network switch and the browser's connectivity let messages pass to this peer. */
  canReach(peer: ReplicaId): boolean {
    const { connection, devices } = this;
    if (connection.isOnline || !connection.isLocalOnly) return connection.isOnline;
    const linkId = this.#peerNetwork?.exchange.linkTable.upByPeer.get(peer)?.linkId;
    return devices.owners.get(peer) === devices.ownId || connection.nearby.has(linkId ?? '');
  }
  /** Also applies to a member that joins later. */
  pauseRaftGroup(isPaused: boolean): void {
    if (isPaused !== this.#isRaftGroupPaused) this.#raftGroup?.setPaused(isPaused);
    this.#isRaftGroupPaused = isPaused;
  }

  // ── What is written here ──────────────────────────────────────────────────────────────────────────────────

  open(profile: Profile): void {
    this.#isOpen = true;
    this.carets.setProfile(profile);
    this.#announcePresence();
    this.admission.notify();
    this.ownLog.records.push(...(this.config.gate?.due() ?? []));
    this.ownLog.appendPending();
    this.commits.commit();
  }

  edited(): void {
    const nowMs = this.config.clock.monotonicMs();
    this.commits.snapshots.edited(nowMs);
    this.ownLog.appendPending();
    this.writeQueue.hurry(nowMs);
    this.commits.commit();
    this.output.emit({ type: 'status-changed' });
  }

  // ── What comes from outside ───────────────────────────────────────────────────────────────────────────────

  linkUp(linkId: LinkId, replicaId: ReplicaId | undefined): void {
    this.#peerNetwork?.exchange.linkTable.up(linkId, replicaId);
  }
  linkDown(linkId: LinkId, reason: string): void {
    this.#peerNetwork?.exchange.linkTable.down(linkId, reason);
  }
  ingest(batches: readonly Uint8Array[]): void {
    this.inbox.receive(batches, this.config.replicaId);
  }
  ingestRecords(batches: readonly Uint8Array[]): void {
    if (this.config.gate?.receive(batches) === true) this.admission.release();
  }

  verified(token: Token, holds: boolean): void {
    if (this.#peerNetwork?.verified(token, holds) === true) return;
    for (const received of this.inbox.verified(token, holds)) {
      const { batch } = received;
      if (this.history?.isLost(batch) === true)
        this.writeQueue.rewrite(batch, this.config.clock.monotonicMs());
      else this.admission.admit(received);
    }
    this.#peerNetwork?.exchange.verifiedSome();
  }

  // ── What the disk has done ────────────────────────────────────────────────────────────────────────────────

  committed(input: Extract<Input, { type: 'committed' }>): void {
    const own = this.writeQueue.ownInFlight;
    if (!this.commits.committed(input)) return;
    if (own !== undefined) this.admission.signed(own);
    this.ownLog.appendPending();
    this.delivery.release();
    this.askToReopen();
    this.output.emit({ type: 'status-changed' });
  }

  /**
   * Asks to be reopened if the documents need a replay, or our log is also written elsewhere. It
   * waits until the disk has the proof and everything typed here. The new replica shows the log's state, or
   * has an id of its own.
   */
  askToReopen(): void {
    const { delivery, writeQueue, ownLog } = this;
    if (delivery.documents.isUnreadable && !this.#hasDroppedCheckpoint) {
      this.#hasDroppedCheckpoint = true;
      this.commits.snapshots.drop(this.config.clock.monotonicMs());
      this.commits.commit();
    }
    if (this.#askedToReopen || delivery.documents.hasPending || writeQueue.ownUnstored > 0) return;
    const isRefuted = delivery.needsReplay;
    if (isRefuted ? writeQueue.isDroppingSnapshot : !ownLog.isElsewhere) return;
    this.#askedToReopen = true;
    this.output.emit({ type: isRefuted ? 'snapshot-refuted' : 'own-log-elsewhere' });
  }
}
