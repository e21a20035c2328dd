/**
 * Causal delivery: the log holds a verified batch back until all its dependencies have been delivered. Then
 * the documents apply it (`documents.ts`), and the write queue stores it.
 *
 * When a log forks, the operations after the fork get their branch's name. The documents are then rebuilt
 * from the log before anybody reads them.
 */
import type { ReplicaId } from '../../base/ids.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { HybridLogicalClock } from '../../clocks/hybrid-logical-clock.ts';
import type { BatchLog, Split } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import type { Prefix } from '../history/history.ts';
import type { Carets } from '../peers/carets.ts';
import { changesBetween } from '../documents/changes-between.ts';
import type { PeerNetwork } from '../peers/peer-network.ts';
import type { ReplicaConfig } from '../config.ts';
import type { Devices } from '../peers/devices.ts';
import { Documents, type SavedDocuments } from '../documents/documents.ts';
import type { WriteQueue } from '../disk/write-queue.ts';
import type { Output } from '../output.ts';
import type { OwnLog } from './own-log.ts';
import type { PublishedStates } from '../access/floor-states.ts';
import type { Arrival } from '../access/gate.ts';

/** A pack's thousands of batches would push everything else out of the trace, so only a sample goes in. */
const isTraced = ({ pack, sequence }: Batch, { traced }: ReplicaConfig): boolean =>
  pack === undefined || traced === 'all' || sequence % 256 === 0;

export interface DeliveryContext {
  readonly config: ReplicaConfig;
  readonly output: Output;
  readonly log: BatchLog;
  readonly ownLog: OwnLog;
  readonly devices: Devices;
  readonly writeQueue: WriteQueue;
  readonly hybridClock: HybridLogicalClock;
  readonly carets: Carets;
  peerNetwork(): PeerNetwork | undefined;
  /** As `History.forkPrefix`. Undefined if memory has the whole log. */
  forkPrefix(): Prefix | undefined;
  /** This log's certificate is here. */
  certified(author: ReplicaId): void;
  /** A log has forked: a snapshot's names no longer match. */
  forked(): void;
}

export class Delivery {
  readonly #context: DeliveryContext;
  #documents: Documents;
  /** A log has forked, and the documents still use the old names. */
  #isOutdated = false;
  /** A reader's new states need batches that memory has dropped. */
  #lacksBatches = false;
  hasStates = false;

  constructor(context: DeliveryContext) {
    this.#context = context;
    this.#documents = this.newDocuments();
  }

  get documents(): Documents {
    return this.#documents;
  }
  /** The documents are not what the log says, so no checkpoint is good any more. */
  get needsReplay(): boolean {
    return this.#lacksBatches || this.#documents.isUnreadable;
  }
  get isOutdated(): boolean {
    return this.#isOutdated;
  }

  /** The documents of a replica that has read nothing yet. */
  newDocuments(): Documents {
    const { config, log, ownLog, hybridClock } = this.#context;
    return new Documents(
      ownLog.name,
      config.documents,
      {
        stamp: overwritten => hybridClock.stampOver(overwritten, config.clock.wallMs()),
        forebears: name => log.forebearsOf(name),
        writersKeys: () => [config.keys.storage, ...(config.gate?.olderKeys() ?? [])],
      },
      (batch, section) => config.gate?.carriedIn(batch, section, log),
    );
  }

  // ── One batch ─────────────────────────────────────────────────────────────────────────────────────────────

  admit({ batch, from = this.#context.config.replicaId }: Arrival): void {
    const { config, log, output } = this.#context;
    const exchange = this.#context.peerNetwork()?.exchange;
    if (isTraced(batch, config))
      output.trace({ type: 'batch-received', replicaId: batch.replicaId, sequence: batch.sequence, from });
    const admission = log.admit(
      batch,
      delivered => this.#delivered(delivered),
      (refused, reason) => output.refuse(`batch: ${reason}`, refused.replicaId),
    );
    if (admission === 'delivered' || admission === 'waiting') exchange?.admitted(batch, from);
    this.catchUp();
    if (admission === 'waiting' && log.isForked(batch)) exchange?.forked(from);
    const expected = admission === 'delivered' || admission === 'waiting' || admission === 'known';
    if (!expected) output.refuse(`batch: ${admission}`, from);
  }

  /** Batches that were held back may be free to go on. */
  release(): void {
    this.#context.log.release(
      batch => this.#delivered(batch),
      (refused, reason) => this.#context.output.refuse(`batch: ${reason}`, refused.replicaId),
    );
    this.catchUp();
  }

  #delivered(batch: Batch): void {
    const { replicaId: author, sequence } = batch;
    const { config, output, log, ownLog, hybridClock, writeQueue, carets } = this.#context;
    const { clock } = config;
    if (!hybridClock.observe(batch.stamp, clock.wallMs())) output.refusals.add('stamp in the future');
    this.#named(batch);
    if (isTraced(batch, config)) output.trace({ type: 'batch-delivered', replicaId: author, sequence });
    ownLog.came(batch);
    if (batch.pack === undefined) writeQueue.add(batch, clock.monotonicMs());
    else writeQueue.addPacked(batch);
    // The rebuild applies all of them at once, later.
    if (this.#isOutdated) return;
    // A pack is older than the caret that its author shows.
    const caret = batch.pack ? undefined : carets.of(author);
    this.#documents.apply(
      batch,
      (documentId, changed) => {
        if (changed.type === 'document') {
          output.emit({ type: 'document-changed', documentId, changes: changed.changes, author });
          return;
        }
        const { changes } = changed;
        if (caret?.documentId === documentId) carets.typed(author, caret, changes);
        output.textChanged(documentId, changes, author);
        if (changed.isBeginning) output.emit({ type: 'beginning-came', documentId, author });
      },
      reason => output.refuse(reason, author),
      log.readingOf(batch),
    );
    this.#adoptStates(batch);
  }

  /** On a reader: replaces the documents whose states a writer has published (READER4). */
  #adoptStates(batch: Batch): void {
    const { config, log, output } = this.#context;
    if (log.floor === undefined) return;
    for (const published of config.gate?.statesIn(batch, log) ?? []) {
      if (published === 'lacking') this.#lacksBatches = true;
      else if (published === 'malformed' || !this.#restoreStates(published))
        output.refuse('states: malformed', batch.replicaId);
    }
  }
  /** For a replica that is taking another's place. Editors compare the two themselves, so it causes no effects. */
  show(states: SavedDocuments): void {
    const documents = this.newDocuments();
    documents.restoreLazily(this.#documents.save());
    documents.restoreLazily(states);
    this.#documents = documents;
    this.hasStates = true;
  }
  #restoreStates({ states, later }: PublishedStates): boolean {
    const documents = this.newDocuments();
    documents.restoreLazily(this.#documents.save());
    if (documents.restore(states) !== undefined) return false;
    this.replaceDocuments(documents, later);
    return (this.hasStates = true);
  }

  /** A batch that was read from disk on opening. It causes no effects. */
  loaded(batch: Batch): void {
    this.#context.hybridClock.observe(batch.stamp, this.#context.config.clock.wallMs());
    this.#named(batch);
    if (!this.#isOutdated) this.#replay(this.#documents, batch);
    this.#adoptStates(batch);
  }
  #replay(documents: Documents, batch: Batch): void {
    const { output, log } = this.#context;
    documents.apply(
      batch,
      () => undefined,
      reason => output.refusals.add(reason),
      log.readingOf(batch),
    );
  }

  // ── Whose it is ───────────────────────────────────────────────────────────────────────────────────────────

  /**
   * A log's first batch identifies its device; the first batch of a branch belongs to its author. Does
   * nothing for any other batch.
   */
  #named(batch: Batch): void {
    this.certify(batch);
    const { log, devices } = this.#context;
    if (!log.forked.has(batch.replicaId)) return;
    const name = log.nameOf(batch);
    if (name !== batch.replicaId) devices.branched(batch.replicaId, name, batch.sequence);
  }

  certify({ replicaId, body }: Batch): void {
    if (body.type !== 'certificate') return;
    const exchange = this.#context.peerNetwork()?.exchange;
    this.#context.devices.certify(replicaId, body.deviceKey);
    this.#context.certified(replicaId);
    if (body.closes !== undefined) exchange?.logClosed();
    // What this replica acknowledged before we knew its device counts from here on.
    const peer = exchange?.linkTable.peers.get(replicaId);
    if (peer !== undefined) this.acknowledged(replicaId, peer.acknowledged);
    this.#context.output.emit({ type: 'status-changed' });
  }

  /** A peer's disk holds what `clock` covers. */
  acknowledged(peer: ReplicaId, clock: ReadonlyVectorClock): void {
    const { config, output, log, devices, writeQueue } = this.#context;
    const nowMs = config.clock.monotonicMs();
    const counts = devices.acknowledged(
      peer,
      clock,
      log.clock,
      row => writeQueue.settle(row, nowMs),
      name => log.authorOf(name),
    );
    if (counts) output.emit({ type: 'status-changed' });
  }

  // ── Forks ─────────────────────────────────────────────────────────────────────────────────────────────────

  /** A log has forked: its one clock name now stands for two branches. */
  split(split: Split): void {
    const { author, at, branch } = split;
    const { output, ownLog, devices, writeQueue } = this.#context;
    this.#isOutdated = true;
    this.#context.forked();
    writeQueue.split(split);
    devices.split(split);
    devices.branched(author, branch, at);
    ownLog.split(split);
    this.#context.peerNetwork()?.exchange.split(split);
    output.trace({ type: 'log-forked', replicaId: author, sequence: at });
  }

  /**
   * Rebuilds the documents from the log, with the names that apply now, and notifies editors of the
   * differences.
   */
  catchUp(): void {
    if (!this.#isOutdated) return;
    this.#isOutdated = false;
    const { log } = this.#context;
    const documents = this.newDocuments();
    const prefix = this.#context.forkPrefix();
    if (prefix !== undefined) documents.restoreLazily(prefix.documents);
    for (let logIndex = prefix?.count ?? 0; logIndex < log.delivered.length; logIndex++)
      this.#replay(documents, log.delivered.at(logIndex) as Batch);
    this.replaceDocuments(documents);
  }

  /** `later`: delivered batches that `documents` lack. Nothing may be pending. */
  replaceDocuments(documents: Documents, later: readonly Batch[] = []): void {
    const { output, log, ownLog } = this.#context;
    const before = this.#documents;
    for (const batch of later) this.#replay(documents, batch);
    documents.goOnAt(log.tailOf(ownLog.name)?.nextCounter ?? 0);
    this.#documents = documents;
    for (const id of new Set([...before.textIds(), ...documents.textIds()])) {
      if (documents.hasSameText(before, id)) continue;
      const changes = changesBetween(before.contentsOf(id) ?? '', documents.text(id).toString());
      if (changes.length > 0) output.textChanged(id, changes, ownLog.name);
    }
    for (const documentId of new Set([...before.documentIds(), ...documents.documentIds()]))
      output.emit({ type: 'document-changed', documentId, changes: [], author: ownLog.name });
    output.emit({ type: 'presence-changed' });
    output.emit({ type: 'status-changed' });
  }
}
