/**
 * The history of one replica with a long log: its state, and when each background job runs. Old batches are
 * stored in **packs** (compressed runs) and leave memory. A **checkpoint** is the saved state from which the
 * space opens; a joiner can start from a peer's **shared** one, and verify it later.
 */
import type { BatchId, DocumentId, ReplicaId } from '../../base/ids.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import { BatchIndex, indexKeyBytes } from '../../replica/history/batch-index.ts';
import { isRecord } from '../../replica/history/checkpoint.ts';
import {
  longLogBatches,
  replayCostMax,
  type History,
  type Prefix,
  unverifiedKey,
  wantsCheckpointField,
} from '../../replica/history/history.ts';
import type { PackDirectory } from '../../replica/history/pack-directory.ts';
import { Segments } from '../../replica/history/segments.ts';
import { addPiece } from '../../replica/history/shared-checkpoint.ts';
import { Summary } from '../../replica/history/summary.ts';
import type { HistoryPort } from '../../replica/history/history-port.ts';
import type { Link } from '../../replica/peers/peers.ts';
import type { PackReader } from '../../storage/store.ts';
import type { Batch } from '../../sync/batch.ts';
import type { Numbered } from '../../sync/branches.ts';
import { span } from '../../sync/numbers.ts';
import { type Range, shortKeyOf } from '../../sync/packs/key.ts';
import { itemsOf, type Item, type IngestedPack } from '../../sync/packs/items.ts';
import type { Platform } from '../runtime/platform.ts';
import { inSlices } from '../runtime/in-slices.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { until, within } from '../until.ts';
import { Context } from './context.ts';
import { readPredecessors, replayPrefix } from './fork-replay.ts';
import type { UnverifiedHistory } from './joiner/unverified-history.ts';
import { salvage } from './joiner/salvage.ts';
import { signCheckpoint, startFrom } from './joiner/start.ts';
import { decodeUnverifiedNote } from './joiner/unverified-note.ts';
import { ingestNextPack, ingestPack } from './intake.ts';
import { Packer } from './packer.ts';
import { countLacked, Scrubber } from './scrubber.ts';
import { Sender } from './sender.ts';
import { StoredLog } from './stored-log.ts';
import { TransientFailure } from '../runtime/failures.ts';
import { sizeUnit } from '../../replica/history/index-format.ts';

/** Work that nobody waits for begins this long after opening, and after the last pack has come. */
const backgroundAfterMs = 1500;
/**
 * Old batches stay in memory this long after the last request, since people who browse the history click
 * around.
 */
const recalledForMs = 60_000;
/** Memory holds at most this many of the latest batches for a search, which is about 80 MB. */
const recalledBatchesMax = 131_072;
/** Short, since one step may be a whole text or list. */
const savingSliceMs = 5;
/** How often documents that nobody uses may leave memory. */
const releaseEveryMs = 60_000;
const treeAfterMs = 5000;
const repairEveryMs = 3000;
/** In a file, fewer batches than this are not worth a pack. */
const exportedPackMin = 8;

function jobsOf(context: Context) {
  return {
    context,
    packer: new Packer(context),
    scrubber: new Scrubber(context),
    sender: new Sender(context),
  };
}

export class LongHistory implements History {
  readonly port: HistoryPort;
  readonly log: StoredLog;
  readonly summary: Summary;
  readonly unit: number;
  readonly index: BatchIndex;
  readonly segments: Segments;
  unverified: UnverifiedHistory | undefined;
  /** By sender, the pieces of a shared checkpoint so far. */
  readonly #pieces = new Map<ReplicaId, Uint8Array[]>();
  /** A shared checkpoint is being stored, which none of our own may replace. */
  #isAdopting = false;
  #mayNeedSalvage = false;
  hasMailbox = false;
  readonly records: Batch[] = [];
  readonly caches = new Map<DocumentId, Uint8Array>();
  /** Undefined until it has started, which a replica that is only read never does. */
  #jobs: ReturnType<typeof jobsOf> | undefined;
  /** The log index from which somebody wants the log in memory, and when they last asked. */
  #wanted = { from: Infinity, atMs: -Infinity };
  /** The log indexes at which batches wait to fork a log. While there are any, memory drops nothing. */
  readonly #forkIndexes = new Set<number>();
  #hasForkFailed = false;
  /** Set only while the waiting batches are released. */
  forkPrefix: Prefix | undefined;
  /** When it started, or a pack last added to the log, which then had `#length` batches. */
  #busyMs = 0;
  #length = 0;
  #releasedMs: number;

  /** Takes over from a replica that has all its batches in memory, or none yet. */
  constructor(
    port: HistoryPort,
    { disk, randomBytes }: Platform,
    reader: PackReader,
    directory: PackDirectory,
  ) {
    this.port = port;
    this.#releasedMs = port.config.clock.monotonicMs();
    this.unit = disk.longLogBatches ?? longLogBatches;
    this.index = new BatchIndex(port.log, randomBytes(indexKeyBytes));
    // A simulated device that never packs has an infinite unit.
    this.segments = new Segments(Math.min(this.unit, longLogBatches));
    this.log = new StoredLog(
      port,
      this.index,
      { ...reader, scrub: (after, count) => disk.scrub(after, count) },
      directory,
    );
    this.summary = new Summary({
      port,
      unverifiedFrom: () => this.unverified?.firsts,
      isReceiving: () =>
        this.unverified !== undefined || port.config.clock.monotonicMs() - this.#busyMs < treeAfterMs,
      needsMerkleRoot: () =>
        this.summary.count < Math.min(this.unit, replayCostMax) && port.log.floor === undefined,
    });
    port.attach(this, this.index);
  }

  /** Called after every step of the replica. */
  run(runtime: SpaceRuntime): void {
    const isFirst = this.#jobs === undefined;
    const { context, sender } = (this.#jobs ??= jobsOf(new Context(this, runtime)));
    if (isFirst) this.#mayNeedSalvage = this.unverified === undefined && this.log.directory.hasUnverifiedNote;
    const hasPacks = this.port.inbox.packs.length > 0;
    const { delivered } = this.port.log;
    if (isFirst || (delivered.length > this.#length && delivered.at(-1)?.pack)) this.#busyMs = context.nowMs;
    this.#length = delivered.length;
    // Another tab may have packed before this history began.
    if (isFirst) context.run('listing', () => this.log.refresh().then(() => false));
    this.unverified?.run(context);
    if (this.#mayNeedSalvage) context.run('salvaging', () => this.#salvage());
    if (hasPacks) context.run('unpacking', () => ingestNextPack(context));
    if (sender.isDue) context.run('sending', () => sender.step());
  }

  tick(isClosing = false): void {
    // While history is unverified, the disk keeps the shared checkpoint, and nothing can be read back.
    if (this.#jobs === undefined || this.unverified !== undefined || this.#isAdopting) return;
    const { context, packer, scrubber } = this.#jobs;
    const { port, log, summary } = this;
    const { damaged } = log.directory;
    const { nowMs } = context;
    if (nowMs - this.#wanted.atMs > recalledForMs) this.#wanted.from = Infinity;
    const isPlain = this.#isPlain;
    const isCalm = nowMs - this.#busyMs >= backgroundAfterMs;
    const { delivered } = port.log;
    this.trimMemory();
    if (isPlain && (isCalm || isClosing) && port.checkpoint(this, isClosing))
      context.run('saving the documents', () => this.#saveDocuments());
    if (isClosing) return;
    if (nowMs - this.#releasedMs >= releaseEveryMs) {
      this.#releasedMs = nowMs;
      port.documents.release();
    }
    if (this.index.knownFrom > 0 && port.log.longestWaiting !== undefined)
      context.run('searching the history', () => this.#searchForWaiting());
    if (this.#forkIndexes.size > 0) context.run('forking', () => this.#fork());
    // A pending erasure deletes this log. A job would store parts of it again, or report them as lost.
    if (port.config.gate?.isBehind === true) return;
    if (!isCalm) return;

    summary.tick(nowMs);
    log.dropCache();
    if (delivered.heldFrom > this.#recalledFrom && log.lost.size === 0)
      context.run('reading', () => this.#recall());
    if ((summary.building?.count ?? Infinity) < summary.count)
      context.run('building the tree', () => this.#buildTree());
    if (isPlain && packer.isDue) context.run('packing', () => packer.step());
    else if (packer.isReclaimDue) context.run('reclaiming', () => packer.reclaim());
    if (nowMs >= scrubber.dueMs) context.run('scrubbing', () => scrubber.step());
    if (log.lost.size + damaged.size > 0) context.run('repairing', () => scrubber.repair(), repairEveryMs);
  }

  /** A fork that is set aside unresolved needs the batches where they are. */
  get #isPlain(): boolean {
    return !this.port.hasForkAside;
  }

  get #context(): Context {
    return (this.#jobs as ReturnType<typeof jobsOf>).context;
  }

  async compact(): Promise<void> {
    const { packer } = this.#jobs as ReturnType<typeof jobsOf>;
    const { port } = this;
    const { driver, jobs } = this.#context.runtime;
    const isStored = (): boolean => !driver.replica.isBatching && port.writeQueue.unstoredCount === 0;
    await until(driver, () => isStored() || driver.failure !== undefined, jobs.signal);
    if (!isStored()) throw new TransientFailure('the disk refuses', { cause: driver.failure?.cause });
    if (this.unverified !== undefined || !this.#isPlain || port.config.gate?.isBehind === true) return;
    while (await packer.step(true));
  }

  // ── The disk ──────────────────────────────────────────────────────────────────────────────────────────────

  async #saveDocuments(): Promise<boolean> {
    const context = this.#context;
    await context.idle();
    await inSlices(context.runtime.platform, this.port.documents.saveInSteps(), savingSliceMs);
    return false;
  }

  stored(batch: Batch, isRepair = false): void {
    const { log, summary } = this;
    if (batch.pack !== undefined) log.directory.add(batch.pack.key);
    if (isRepair && this.unverified !== undefined) {
      this.unverified.stored();
      return;
    }
    if (isRepair) {
      log.lost.delete(this.port.log.delivered.logIndexOf(batch.id, batch) ?? -1);
      this.index.learn(batch);
      summary.building?.tree.add(batch.id);
      return;
    }
    this.index.add(batch);
    if (isRecord(batch)) this.records.push(batch);
    const logIndex = summary.count++;
    if (summary.count % this.unit === 0)
      this.segments.learn(
        summary.count / this.unit - 1,
        span(summary.count - this.unit, summary.count).map(at => this.port.log.delivered.at(at)),
      );
    // Whole packs are added in idle time.
    if (summary.building?.count !== logIndex || batch.pack !== undefined) return;
    summary.building.tree.add(batch.id);
    summary.building.count++;
  }

  async lookUp(batches: readonly Numbered[]): Promise<void> {
    let left = batches.flatMap(batch => this.index.unknownAt(batch) ?? []);
    while (left.length > 0) {
      const some = this.log.slice(left);
      await this.log.readDisk(some);
      left = left.slice(some.length);
    }
  }

  async search(ids?: readonly BatchId[]): Promise<void> {
    const { log } = this.port;
    const isOpen = (): boolean => this.#jobs?.context.isOpen !== false;
    for (let left = ids; this.index.knownFrom > 0 && isOpen();) {
      left = left?.filter(id => !log.has(id) && !log.isWaiting(id));
      if (left?.length === 0) return;
      await this.#readOlder();
    }
  }
  /** The latest first: a batch mostly builds on what its author has seen lately. */
  async #readOlder(): Promise<void> {
    const { index, log } = this;
    const to = index.knownFrom;
    const some = log.slice(span(Math.max(0, to - 8 * this.unit), to).reverse()).reverse();
    await log.readDisk(some.filter(logIndex => index.isUnknown(logIndex)));
    index.knownFrom = Math.min(index.knownFrom, some[0] ?? 0);
  }
  async #searchForWaiting(): Promise<boolean> {
    const { port } = this;
    const { length } = port.log.delivered;
    port.releaseWaiting();
    // Or the next opening would have to search again.
    if (port.log.delivered.length > length) port.renewCheckpoint();
    this.#context.flush();
    if (this.index.knownFrom === 0 || port.log.longestWaiting === undefined) return false;
    await this.#readOlder();
    return true;
  }

  async refill(): Promise<void> {
    const { log, port, summary } = this;
    const stored = new Set(await log.disk.packKeys());
    for (const key of [...log.directory.packs.keys()]) if (!stored.has(key)) log.directory.setDamaged(key);
    log.dropCache();
    for (let logIndex = 0; logIndex < summary.count; logIndex++)
      if (port.log.delivered.at(logIndex) === undefined) log.lost.add(logIndex);
    port.renewCheckpoint();
  }

  get lostCount(): number {
    return [...this.log.directory.damaged].reduce(
      (sum, key) => sum + countLacked(this, key),
      this.log.lost.size,
    );
  }
  hasLost(from: number, to: number): boolean {
    return [...this.log.lost].some(logIndex => from <= logIndex && logIndex < to);
  }
  isLost(batch: Batch): boolean {
    if (this.unverified !== undefined) return this.unverified.lacks(batch);
    return (
      this.log.lost.size > 0 && this.log.lost.has(this.port.log.delivered.logIndexOf(batch.id, batch) ?? -1)
    );
  }

  setCache(documentId: DocumentId, bytes: Uint8Array): void {
    this.caches.set(documentId, bytes);
    this.port.renewCheckpoint();
  }

  // ── Memory ────────────────────────────────────────────────────────────────────────────────────────────────

  get #retainedFrom(): number {
    return Math.max(0, Math.min(this.#wanted.from, this.port.log.delivered.length - 4 * this.unit));
  }

  /** What is read back unasked is the latest keystrokes, or as many bytes of larger batches. */
  get #recalledFrom(): number {
    const { log } = this.port;
    const retained = this.#retainedFrom;
    if (log.delivered.heldFrom <= retained) return retained;
    let from = log.delivered.length;
    for (let left = 4 * this.unit * sizeUnit; from > retained && left > 0;) left -= log.at(--from).length;
    return Math.min(this.#wanted.from, from);
  }

  trimMemory(): void {
    const { delivered } = this.port.log;
    const count = Math.min(this.summary.count, this.#retainedFrom, delivered.heldFrom + 32 * this.unit);
    if (!this.#isPlain || this.#forkIndexes.size > 0) return;
    const proofs = this.port.log.proofsOfForks().flat();
    this.port.log.pasts.update();
    // A joiner's certificate comes before all history, which uploading it would otherwise read back.
    delivered.letGo(
      count,
      batch => (batch.body.type !== 'operations' && !batch.pack) || proofs.includes(batch),
    );
  }

  readFurther(): boolean {
    if (this.unverified !== undefined) return true;
    // The logs that follow an erasure build on nothing, so a search for where they forked would read all that
    // is about to be erased.
    if (this.port.config.gate?.isBehind === true) return false;
    const { heldFrom, length } = this.port.log.delivered;
    const limit = Math.max(0, length - recalledBatchesMax);
    if (heldFrom <= limit || this.#jobs?.context.isOpen === false) return false;
    const further = Math.max(limit, heldFrom - Math.max(this.unit, length - heldFrom));
    const from = this.#wanted.from < heldFrom ? this.#wanted.from : further;
    this.#wanted = { from, atMs: this.port.config.clock.monotonicMs() };
    this.#jobs?.context.run('reading', () => this.#recall(), this.log.lost.size === 0 ? 0 : repairEveryMs);
    return true;
  }

  async #recall(from = this.#recalledFrom): Promise<boolean> {
    const { delivered } = this.port.log;
    for (let to = delivered.heldFrom; to > from && this.#context.isOpen; to -= 2 * this.unit)
      delivered.putBack(await this.log.read(span(Math.max(from, to - 2 * this.unit), to)));
    this.#context.flush();
    return false;
  }

  async readSome(logIndexes: readonly number[]): Promise<(Batch | undefined)[]> {
    const some = this.log.slice(logIndexes);
    if (some.some(logIndex => this.unverified?.has(logIndex)))
      throw new TransientFailure('the history is not verified yet');
    if (some.some(logIndex => this.port.log.delivered.at(logIndex) === undefined)) {
      if (this.#jobs?.context.isOpen === false) throw new TransientFailure('the replica is closed');
    }
    return this.log.readEach(some);
  }

  // ── Joiners ───────────────────────────────────────────────────────────────────────────────────────────────

  share(accepts?: (clock: ReadonlyVectorClock) => boolean): Promise<Uint8Array[]> {
    return signCheckpoint(this.#context, this, accepts);
  }

  async ingestPiece(piece: Uint8Array, from: ReplicaId): Promise<void> {
    const { runtime } = this.#context;
    if (!runtime.wantsCheckpoint || this.#isAdopting) return;
    const pieces = this.#pieces.get(from) ?? [];
    this.#pieces.set(from, pieces);
    const signed = addPiece(pieces, piece);
    if (signed === undefined) {
      // If the link breaks, its sender goes on from here. The mailbox gives each piece once anyway.
      if (from !== this.port.config.replicaId) this.#sayPieces({ [from]: pieces.length });
      return;
    }
    this.#isAdopting = true;
    try {
      const refusal = await startFrom(this.#context, this, signed, unverified => {
        this.unverified = unverified;
        this.summary.count = this.index.size;
        this.summary.building = undefined;
      });
      if (refusal !== undefined) this.port.refuse(`checkpoint: ${refusal}`, from);
      this.#sayPieces({});
    } finally {
      this.#isAdopting = false;
      this.#pieces.clear();
    }
  }
  #sayPieces(counts: Record<string, number>): void {
    const { runtime } = this.#context;
    if (runtime.wantsCheckpoint) runtime.driver.setPresenceField(wantsCheckpointField, counts);
  }

  /** Resolves once all unverified history that has arrived is stored and verified. */
  async verifyStored(): Promise<void> {
    const context = this.#context;
    const { driver, platform } = context.runtime;
    await within(platform, repairEveryMs, driver, () => !this.port.writeQueue.isRewriting);
    await this.unverified?.advance(context);
  }

  async #salvage(): Promise<boolean> {
    const [bytes = new Uint8Array()] = await this.log.disk.readPacks([unverifiedKey]);
    const note = decodeUnverifiedNote(bytes);
    if (note.ok) await salvage(this.#context, note.value);
    this.#mayNeedSalvage = false;
    return false;
  }

  // ── Forks ─────────────────────────────────────────────────────────────────────────────────────────────────

  packsOfBranches(): string[] {
    const { log } = this.port;
    const isCounted = ({ replicaId, from, count }: Range): boolean =>
      log.branchesOf(replicaId).some(({ base, logIndexes }) => from + count <= base + logIndexes.length);
    const hasBranch = ({ replicaId, from, count }: Range): boolean =>
      from + count > (log.clock.get(replicaId) ?? 0);
    // A sequence number does not identify the branch of a waiting batch.
    if (log.waitingCount > 0) return [];
    return [...this.log.directory.packs].flatMap(([key, ranges]) =>
      ranges.every(isCounted) && ranges.some(hasBranch) ? shortKeyOf(key) : [],
    );
  }

  prepareFork(logIndex: number): boolean {
    const isReady = this.forkPrefix ? this.#forkIndexes.has(logIndex) : this.port.log.delivered.isWhole;
    if (isReady || this.forkPrefix) return isReady;
    this.#forkIndexes.add(logIndex);
    if (this.unverified === undefined) this.#jobs?.context.run('forking', () => this.#fork());
    return false;
  }
  get isPreparingFork(): boolean {
    return this.#forkIndexes.size > 0 && !this.#hasForkFailed && this.unverified === undefined;
  }

  async #fork(): Promise<boolean> {
    const context = this.#context;
    const { log } = this.port;
    const { splits } = log;
    const logIndexes = [...this.#forkIndexes];
    const first = Math.min(...logIndexes);
    if (logIndexes.length === 0) return false;
    try {
      await this.#recall(first);
      if (log.delivered.heldFrom > first) throw new TransientFailure('a part of the history is lost');
      for (const logIndex of logIndexes) log.delivered.putBack(await readPredecessors(context, logIndex));
      const prefix = await replayPrefix(context, first);
      // Pending edits hold a fork back too, and the replay would have been in vain.
      const isDue = (): boolean => !context.isOpen || !context.runtime.replica.isBatching;
      while (!isDue()) await until(context.runtime.driver, isDue);
      if (!context.isOpen || log.splits !== splits || this.#forkIndexes.size > logIndexes.length) return true;
      this.forkPrefix = prefix;
      this.port.releaseWaiting();
      this.forkPrefix = undefined;
      this.#forkIndexes.clear();
      this.#hasForkFailed = false;
      // One fork may have uncovered another.
      this.port.releaseWaiting();
      return true;
    } catch (error) {
      this.#hasForkFailed = true;
      throw error;
    } finally {
      context.flush();
    }
  }

  async #buildTree(): Promise<boolean> {
    const { building, count } = this.summary;
    if (building === undefined || building.count === count) return false;
    const logIndexes = this.log.slice(span(building.count, Math.min(count, building.count + this.unit)));
    await this.#context.idle();
    for (const { id } of await this.log.read(logIndexes)) building.tree.add(id);
    // Hash before the count marks the tree as complete: the next caller would hash all of it in one task.
    if (building.count + logIndexes.length === count)
      await inSlices(this.#context.runtime.platform, this.summary.hashTree());
    building.count += logIndexes.length;
    return true;
  }

  // ── Peers and files ───────────────────────────────────────────────────────────────────────────────────────

  give(link: Link, logIndexes: readonly number[], given: () => void): void {
    this.#jobs?.sender.add({ link, logIndexes, given });
  }

  itemsOf(batches: readonly Batch[], packs = true, isForReaders = false): Item[] {
    return itemsOf(this.port.config.crypto, batches, packs ? exportedPackMin : Infinity, isForReaders);
  }
  /** For a mailbox, which must know what each pack has proved to hold. */
  ingestPack(bytes: Uint8Array): Promise<IngestedPack | undefined> {
    const context = this.#context;
    return ingestPack(context, bytes, this.port.config.replicaId).finally(() => context.flush());
  }
}
