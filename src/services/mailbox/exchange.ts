/**
 * One replica's exchange with one mailbox: it fetches the parts that it has not read, and uploads the batches
 * that no part holds (MAIL6 to MAIL9 in SPEC.md).
 *
 * The obvious way is to remember a clock of what was uploaded. But the host may lose any part, and anybody
 * with the link may upload a part that claims anything. So the device works out what the mailbox holds from
 * the host's latest list and from batches that it has verified itself, or that a writer lists and the log has
 * (inventory.ts).
 *
 * A **part** is one encrypted upload, of single batches or of packs (compressed runs of them). An **access
 * part** has reserved room, and carries access lists. A **listing** is a part that describes other parts.
 */
import { equalBytes, toHex, utf8 } from '../../base/bytes.ts';
import type { BatchId } from '../../base/ids.ts';
import { mailboxPartsMax } from '../../base/limits.ts';
import { covers, type ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import { isAcknowledgement, type Acknowledgement } from '../../sync/acknowledgement.ts';
import { decodeBatch, isPack, isSigned, namedBy, signedMessage, type Batch } from '../../sync/batch.ts';
import { numbersOf, putAcknowledgements } from './acknowledgement-parts.ts';
import { Archive } from './archive.ts';
import { endOf, inCausalOrder, runsOf, countIn, joinRuns, type FirstIn } from './coverage.ts';
import { EarlyStart } from './early-start.ts';
import { deleteParts } from './emptying.ts';
import { Inventory, type Unsettled, claimsOf } from './inventory.ts';
import type { MailboxKeys } from './keys.ts';
import { type PartKind, type Summary, decodeListing, mayBeListing } from './listing.ts';
import { partIdOf, type Part } from './messages.ts';
import {
  failureOf,
  fetchParts,
  isFull,
  openPart,
  putPart,
  type Content,
  contentOf,
  runsOfAll,
} from './parts.ts';
import { wait, type Log, type MailboxFailure, type MailboxPorts, type Steps } from './ports.ts';
import { Uploader, partBytesTarget } from './uploader.ts';
import { openLabel } from './label.ts';

/** A device merges its small parts when it has this many. */
export const compactAtParts = 16;
/**
 * An upload absorbs up to this much of its owner's earlier parts. A slow connection sends that in under a
 * second.
 */
const absorbedBytesMax = 16 * 1024;
/** More new batches than this are a part of their own. */
const absorbingBatchesMax = 128;
const refusalsMax = 3;
/** The only item of the access part that says that the mailbox is off. No batch is as short. */
const offNotice = /* @__PURE__ */ utf8('off');
/** Merging reads a part's batches, and older ones than this are not in memory. */
const mergedBatchesMax = 1024;

export class Exchange {
  readonly #ports: MailboxPorts;
  readonly #log: Log;
  readonly #keys: MailboxKeys;
  /** From the access parts that this fetch has read so far. */
  readonly #accessRecords: Uint8Array[] = [];
  readonly #inventory: Inventory;
  readonly #uploader: Uploader;
  readonly archive: Archive;
  readonly #earlyStart: EarlyStart;
  /** By part: what a device had when the mailbox refused its upload for lack of room (MAIL13). */
  readonly #overflows = new Map<string, { readonly device: string; readonly clock: ReadonlyVectorClock }>();
  /** By part: the log up to the change that has switched the mailbox off (MAIL12). */
  readonly #offNotices = new Map<string, { readonly device: string; readonly clock: ReadonlyVectorClock }>();
  /** After a failure the next upload is as small as it can be: the connection may interrupt large ones. */
  #hasUploadFailed = false;
  /** How many batches the disk had lost after the last attempt to get them from here. */
  #lostCount = 0;

  /** `noted`: the `summaries` of an earlier exchange. The log must have been read from its disk. */
  constructor(
    ports: MailboxPorts,
    log: Log,
    keys: MailboxKeys,
    noted: Iterable<[string, Summary]> = [],
    firstIn?: FirstIn,
  ) {
    this.#ports = ports;
    this.#log = log;
    this.#keys = keys;
    this.#inventory = new Inventory(log, toHex(ports.deviceKey), noted, firstIn);
    this.#uploader = new Uploader(ports, keys, this.#inventory);
    this.#earlyStart = new EarlyStart(ports, keys, this.#inventory);
    this.archive = new Archive(ports, log, this.#inventory, this.#uploader);
  }

  /** As the host last listed them, with our uploads since. */
  get parts(): readonly Part[] {
    return this.#inventory.parts;
  }
  /** How many of the log's batches the mailbox holds. */
  get covered(): number {
    return this.#inventory.covered;
  }
  /** As `Inventory.lastKnown`. */
  lastKnown(): ReadonlyVectorClock {
    return this.#inventory.lastKnown();
  }
  /** A writer has changes that did not fit, and they have not come in another way. */
  get isIncomplete(): boolean {
    return [...this.#overflows.values()].some(
      ({ device, clock }) => this.#inventory.isWriter(device) && this.#log.lacks(clock) > 0,
    );
  }
  /** The ids of the notices that the mailbox was switched off by a change that this log lacks. */
  get offNotices(): string[] {
    // Only writers know the token of a mailbox that hides the past, and a joiner does not know them yet.
    const counts = (device: string): boolean =>
      this.#log.gate?.hidesPast === true || this.#inventory.isWriter(device);
    return [...this.#offNotices].flatMap(([id, { device, clock }]) =>
      counts(device) && this.#log.lacks(clock) > 0 ? id : [],
    );
  }
  /** The ids of the parts of which the log has everything. Access parts are not among them. */
  get storedParts(): string[] {
    const { summaries, unsettled } = this.#inventory;
    return this.parts.flatMap(({ id, isLock }) =>
      !isLock && summaries.has(id) && !unsettled.has(id) ? id : [],
    );
  }
  /** The parts that need not be fetched again. Access parts and listings are read anew each time. */
  get summaries(): [string, Summary][] {
    const inventory = this.#inventory;
    return this.parts
      .filter(part => inventory.isSettled(part))
      .map(({ id }) => [id, inventory.summaries.get(id) as Summary]);
  }

  // ── Fetching ──────────────────────────────────────────────────────────────────────────────────────────────

  *receiveLabel(id: string, label: Uint8Array): Steps<void> {
    if (!this.isNews(id)) return;
    const summary = yield* openLabel(this.#ports, this.#keys, id, label);
    if (summary === undefined) return;
    yield* wait(this.#ports.history?.()?.lookUp(summary.runs.map(endOf)));
    this.#inventory.addLabel(id, summary);
  }
  /** Whether an announced part may hold something that this device lacks. */
  isNews(id: string, wantsAcknowledgements = true): boolean {
    if (!wantsAcknowledgements && this.#inventory.labelledKindOf(id) === 'acknowledgements') return false;
    return !this.#inventory.summaries.has(id) && !this.#inventory.coveredLabels().has(id);
  }

  *fetch(isVisit: boolean): Steps<MailboxFailure | undefined> {
    const failure = yield* this.#fetchPages(isVisit);
    if (failure === undefined) yield* this.#fetchLost();
    if (this.#accessRecords.length === 0) return failure;
    // Some access parts did not arrive. Those that did still count.
    yield* this.#receiveAccessRecords();
    return (yield* wait(this.#ports.isKeyCurrent())) ? failure : 'locked';
  }

  /** Reads parts again whose batches the disk has lost since (PACK7). */
  *#fetchLost(): Steps<void> {
    const history = this.#ports.history?.();
    if (history === undefined) return;
    for (const part of history.lostCount > this.#lostCount ? this.parts : []) {
      const logIndexes = this.#inventory.coverage([part]).logIndexes();
      if (!history.hasLost(logIndexes[0] ?? 0, (logIndexes.at(-1) ?? -1) + 1)) continue;
      const items = (yield* fetchParts(this.#ports, this.#keys, this.parts, [part])).get(part.id);
      if (items === undefined) return;
      for (const pack of items.filter(isPack)) yield* wait(this.#ports.ingestPack?.(pack));
      yield* wait(this.#ports.ingest(items.filter(item => !isPack(item))));
    }
    this.#lostCount = history.lostCount;
  }

  /**
   * All access parts are delivered together: an access list from the founder's stolen device would alone be
   * adopted at once, although the owner's list that removes that device is in the next part (LOCK38).
   */
  *#receiveAccessRecords(): Steps<void> {
    if (this.#accessRecords.length > 0)
      yield* wait(this.#ports.receiveAccessRecords(this.#accessRecords.splice(0)));
  }

  *#fetchPages(isVisit: boolean): Steps<MailboxFailure | undefined> {
    const { token } = this.#keys;
    /** Their bytes did not match their ids. The next fetch asks for them again. */
    const damaged = new Set<string>();
    const inventory = this.#inventory;
    const isUnread = ({ id }: Part): boolean => !inventory.summaries.has(id) && !damaged.has(id);
    // Where most parts may be needless, the first request is for the list alone.
    const isShort = this.#log.delivered.length < (this.#ports.history?.()?.unit ?? Infinity);
    let wantsBytes = inventory.summaries.size > 0 && isShort;
    let known = [...inventory.summaries.keys(), ...inventory.coveredLabels().keys()];
    for (let page = 0; page < mailboxPartsMax; page++) {
      const reply = yield* wait(
        this.#ports.request({ type: 'fetch', token, isVisit, wantsBytes, known, isPaged: true }),
      );
      if (reply.type !== 'parts') return failureOf(reply);
      inventory.setParts(reply.parts.map(({ bytes: _, ...part }) => part));
      for (const notes of [this.#overflows, this.#offNotices])
        for (const id of notes.keys()) if (!inventory.summaries.has(id)) notes.delete(id);
      let isProgress = !wantsBytes;
      for (const { bytes, ...part } of reply.parts) {
        if (bytes === undefined || !isUnread(part)) continue;
        isProgress = true;
        if (partIdOf(this.#ports.crypto, part.owner, bytes) === part.id) yield* this.#read(part, bytes);
        else damaged.add(part.id);
      }
      const accessParts = this.parts.filter(({ isLock }) => isLock);
      if (!accessParts.some(isUnread)) yield* this.#receiveAccessRecords();
      if (accessParts.length > 0 && !(yield* wait(this.#ports.isKeyCurrent()))) return 'locked';
      const leading = this.parts.filter(part => (part.isLock || mayBeListing(part)) && isUnread(part));
      if (leading.some(mayBeListing)) this.#ports.expectPacks?.();
      if (leading.length === 0) yield* this.#earlyStart.run();
      for (let hasMore = wantsBytes || !this.parts.some(isUnread); hasMore && !this.#earlyStart.isUnverified;)
        hasMore = yield* this.#settle();
      const isEarly =
        this.#earlyStart.isUnverified ||
        (leading.some(mayBeListing) && this.#ports.wantsCheckpoint?.() === true);
      if (!isEarly) {
        yield* wait(this.#ports.history?.()?.lookUp(inventory.claimedEnds()));
        inventory.believeListings();
      }
      const unread = isEarly ? leading : this.parts.filter(isUnread);
      // What was asked for may have been replaced meanwhile, so the rest is tried too.
      const next = new Set(isProgress ? inventory.firstOf(unread) : unread);
      if (unread.length === 0 || (!isProgress && !unread.some(({ id }) => known.includes(id)))) break;
      known = this.parts.flatMap(part => (next.has(part) ? [] : part.id));
      wantsBytes = true;
    }
    inventory.count();
    return undefined;
  }

  *#read({ id, owner, isLock }: Part, bytes: Uint8Array): Steps<void> {
    const { device, batches, clock } = yield* openPart(this.#ports, this.#keys, owner, bytes);
    const [first = new Uint8Array()] = batches;
    if (!isLock && isAcknowledgement(first)) {
      const acknowledged = numbersOf((yield* wait(this.#ports.receiveAcknowledgements?.(batches))) ?? []);
      this.#inventory.summaries.set(id, { device, runs: [], kind: 'acknowledgements', acknowledged });
      return;
    }
    const listing = decodeListing(first);
    if (isLock && batches.length === 0 && clock !== undefined) this.#overflows.set(id, { device, clock });
    else if (isLock && clock !== undefined && equalBytes(first, offNotice))
      this.#offNotices.set(id, { device, clock });
    else if (isLock) this.#accessRecords.push(...batches);
    else if (listing.ok) this.#inventory.listings.set(id, listing.value);
    else {
      const decoded = batches.map(batch => decodeBatch(this.#ports.crypto, batch));
      const packs = batches.filter(isPack).map(pack => ({ bytes: pack, runs: [], isSettled: false }));
      this.#inventory.unsettled.set(id, {
        packs,
        batches: decoded.flatMap(one => (one.ok ? one.value : [])),
        refusals: 0,
      });
    }
    // A batch that is too large for a pack stands alone among them.
    const claimed = claimsOf(this.#inventory.writersListings()).get(id)?.kind;
    this.#inventory.summaries.set(id, {
      device,
      runs: [],
      kind: listing.ok ? 'listing' : batches.some(isPack) ? 'packs' : (claimed ?? 'singles'),
    });
  }

  /**
   * Hands the replica what it lacks, and records for each part what has proved genuine. True if another round
   * may get further: packs and single batches can build on each other.
   */
  *#settle(): Steps<boolean> {
    const log = this.#log;
    const open = [...this.#inventory.unsettled].filter(([, { refusals }]) => refusals < refusalsMax);
    if (open.length === 0) return false;
    const singles = open.flatMap(([, { batches }]) => batches);
    yield* wait(this.#ports.history?.()?.lookUp(singles));
    const before = log.delivered.length;
    const packs = open.flatMap(([, part]) => part.packs.filter(({ isSettled }) => !isSettled));
    // Under an access list, packs count only once the records are known, and those may build on the packs.
    // A reader's batches build on the floor, which is a record too.
    const records = (packs.length === 0 && log.gate?.isAboveFloor !== true ? [] : open)
      .flatMap(([, { batches }]) => batches)
      .filter(batch => batch.body.type !== 'operations' && !log.has(batch.id, batch));
    if (records.length > 0) yield* wait(this.#ports.ingest(records.map(({ bytes }) => bytes)));
    for (const pack of packs) yield* this.#ingestPack(pack);
    // An access list counts only after the batches before it, which a pack may have brought.
    const early = records.filter(batch => !log.has(batch.id, batch));
    if (early.length > 0) yield* wait(this.#ports.ingest(early.map(({ bytes }) => bytes)));
    const lacking = open.flatMap(([, { batches }]) => batches.filter(batch => !log.has(batch.id, batch)));
    const lackingIds = new Set(lacking.map(({ id }) => id));
    yield* wait(this.#ports.history?.()?.search(lacking.flatMap(namedBy).filter(id => !lackingIds.has(id))));
    const offered = new Set(
      inCausalOrder(
        lacking,
        // What a pack has of an earlier writer is set aside until one of these names it.
        id => !lackingIds.has(id) && (log.has(id) || log.gate?.isAside?.(id) === true),
        batch => log.gate?.isRoot?.(batch),
      ),
    );
    if (offered.size > 0) yield* wait(this.#ports.ingest([...offered].map(({ bytes }) => bytes)));
    for (const [id, part] of open) {
      const logIndexes = part.batches.flatMap(
        batch => this.#inventory.batchLog.delivered.logIndexOf(batch.id, batch) ?? [],
      );
      // A peer's checkpoint has come meanwhile.
      if (this.#earlyStart.isUnverified) return false;
      const ours = new Map((yield* this.#readAll(logIndexes)).map(batch => [batch.id, batch]));
      const genuine: Batch[] = [];
      for (const batch of part.batches) if (yield* this.#isGenuine(batch, ours)) genuine.push(batch);
      const runs = joinRuns([...runsOf(genuine), ...part.packs.flatMap(pack => pack.runs)]);
      this.#inventory.summaries.set(id, { device: '', ...this.#inventory.summaries.get(id), runs });
      const isOffered = (batch: Batch): boolean => offered.has(batch);
      if (part.packs.every(pack => pack.isSettled) && part.batches.every(batch => log.has(batch.id, batch)))
        this.#inventory.unsettled.delete(id);
      else if (part.batches.some(isOffered) && !genuine.some(isOffered)) part.refusals++;
    }
    return packs.length > 0 && log.delivered.length > before;
  }

  *#ingestPack(pack: Unsettled['packs'][number]): Steps<void> {
    const { proven = [], count = 0 } = (yield* wait(this.#ports.ingestPack?.(pack.bytes))) ?? {};
    if (this.#earlyStart.isUnverified) return;
    const held = proven.filter(batch => this.#log.has(batch.id, batch));
    [pack.runs, pack.isSettled] = [runsOf(held), held.length === count];
  }

  /** An id does not cover the signature, so a copy of a batch that we have may still be useless to others. */
  *#isGenuine(batch: Batch, ours: ReadonlyMap<BatchId, Batch>): Steps<boolean> {
    const { id, replicaId, signature } = batch;
    if (!isSigned(batch)) return false;
    const own = ours.get(id);
    if (own !== undefined && equalBytes(own.signature, signature)) return true;
    const key = this.#log.has(id, batch) ? this.#log.keyOf(replicaId) : undefined;
    return key !== undefined && (yield* wait(this.#ports.verify(key, signedMessage(id), signature)));
  }

  // ── Uploading ─────────────────────────────────────────────────────────────────────────────────────────────

  /** Uploads what the disk has and the mailbox lacked at the last fetch. */
  *upload(): Steps<MailboxFailure | undefined> {
    const uploader = this.#uploader;
    const lacking = this.#inventory.coverage().gaps(this.#log.durableClock);
    const packs = lacking.length >= (this.#ports.history?.()?.unit ?? Infinity);
    // Packs also include the single batches that they build on, so that a joiner can do without those.
    let failure = packs
      ? yield* uploader.putAll(this.archive.unpacked(), batches => uploader.itemsOf(batches, true), 'packs')
      : yield* this.#putSingles(lacking);
    this.#hasUploadFailed = failure !== undefined;
    // A first part reserves the room for an access list.
    if (failure === undefined && (yield* uploader.ownParts()).length === 0)
      failure = yield* uploader.put([], []);
    if (failure === undefined && packs) yield* this.archive.list();
    if (failure === undefined || !isFull(failure)) return failure;
    if (yield* this.archive.makeRoom()) return yield* this.upload();
    yield* this.#noteOverflow();
    return failure;
  }

  /** As `putAcknowledgements`. */
  uploadAcknowledgements(
    current: readonly Acknowledgement[],
    isDue: (acknowledgement: Acknowledgement) => boolean,
  ): Steps<MailboxFailure | undefined> {
    return putAcknowledgements(this.#inventory, this.#uploader, current, isDue);
  }

  /** A few new batches replace this device's small parts, so that a writer leaves few parts behind (MAIL7). */
  *#putSingles(logIndexes: Uint32Array): Steps<MailboxFailure | undefined> {
    const uploader = this.#uploader;
    if (logIndexes.length > 0 && logIndexes.length <= absorbingBatchesMax && !this.#hasUploadFailed) {
      const absorbed = fitting(yield* this.#smallParts('singles'), absorbedBytesMax);
      const earlier = yield* this.#contentsOf(absorbed, false);
      const added = uploader.itemsOf(yield* this.#readAll([...logIndexes])).map(contentOf);
      const contents = [...(earlier ?? []), ...added];
      const isSmall =
        sizeOf(contents) <= 3 * absorbedBytesMax && !contents.some(({ bytes }) => isPack(bytes));
      if (earlier !== undefined && added.length > 0 && isSmall)
        return yield* uploader.put(contents, absorbed);
    }
    return yield* uploader.putAll(logIndexes, batches => uploader.itemsOf(batches));
  }

  /** The note is an access part without batches, since a full mailbox still has room for that. */
  *#noteOverflow(): Steps<void> {
    const clock = new Map(this.#log.durableClock);
    if (
      [...this.#overflows.values()].some(
        note => note.device === this.#inventory.device && covers(note.clock, clock),
      )
    )
      return;
    // Another tab may have uploaded a real access list in that part.
    if (!(yield* wait(this.#ports.isKeyCurrent()))) return;
    yield* putPart(this.#ports, this.#keys, [], { isLock: true, replaces: [], seenLocks: [] }, clock);
  }

  /**
   * Leaves the notice that the mailbox is off, and deletes `storedParts`. The disk must have the whole log. The
   * notice is an access part, so nobody can fill the mailbox again without having seen it (MAIL4).
   */
  *switchOff(): Steps<MailboxFailure | undefined> {
    const ports = this.#ports;
    const ids = this.storedParts;
    if (ids.length === 0) return undefined;
    // Another tab may have uploaded a real access list in that part.
    if (!(yield* wait(ports.isKeyCurrent()))) return 'locked';
    const terms = { isLock: true, replaces: [], seenLocks: [] };
    const clock = new Map(this.#log.durableClock);
    const notice = yield* putPart(ports, this.#keys, [{ bytes: offNotice, runs: [] }], terms, clock);
    // A full mailbox has no room for the notice of a device without parts, until it is emptied.
    if (typeof notice === 'string' && !isFull(notice)) return notice;
    let failure = yield* deleteParts(ports, this.#keys, ids);
    if (failure === 'not-owner') {
      const own = (yield* this.#uploader.ownParts()).map(({ id }) => id);
      const again = yield* putPart(
        ports,
        this.#keys,
        [{ bytes: offNotice, runs: [] }],
        { ...terms, replaces: own },
        clock,
      );
      failure = typeof again === 'string' ? again : undefined;
    } else if (failure === undefined && typeof notice === 'string')
      yield* putPart(ports, this.#keys, [{ bytes: offNotice, runs: [] }], terms, clock);
    return failure ?? (yield* this.fetch(false));
  }

  /** Replaces all changes in the mailbox by an empty part. False if that fails, or another device uses it too. */
  *withdraw(): Steps<boolean> {
    const data = this.#inventory.parts.filter(({ isLock }) => !isLock);
    if (data.length === 0) return true;
    const { owner } = yield* wait(this.#ports.uploadKey(this.#keys.name));
    if (data.some(part => part.owner !== owner)) return false;
    return (yield* this.#uploader.put([], data)) === undefined;
  }

  /**
   * Merges this device's small parts. It keeps batches that other parts hold too: otherwise two devices
   * could each drop a batch because the other has it.
   */
  *compact(): Steps<MailboxFailure | undefined> {
    for (const kind of ['singles', 'packs'] as const) {
      const small = yield* this.#smallParts(kind);
      if (small.length < compactAtParts) continue;
      const merged = fitting(small, partBytesTarget);
      const contents = yield* this.#contentsOf(merged, kind === 'packs');
      if (contents !== undefined && sizeOf(contents) <= 2 * partBytesTarget)
        return yield* this.#uploader.put(contents, merged, kind === 'packs' ? kind : undefined);
    }
    return undefined;
  }

  /** Those of this device that can be merged, the smallest first. */
  *#smallParts(kind: PartKind): Steps<Part[]> {
    const inventory = this.#inventory;
    return (yield* this.#uploader.ownParts())
      .filter(part => inventory.isSettled(part) && inventory.kindOf(part) === kind)
      .filter(part => part.size < partBytesTarget / 2 && countIn(inventory.runsOf(part)) < mergedBatchesMax)
      .sort((a, b) => a.size - b.size);
  }

  /** Every batch of these parts, from the log. Undefined if the disk lacks one. */
  *#contentsOf(parts: readonly Part[], packs: boolean): Steps<Content[] | undefined> {
    const inventory = this.#inventory;
    const logIndexes = inventory.coverage(parts).logIndexes();
    const isStored = (logIndexes.at(-1) ?? -1) < inventory.batchLog.firstBeyond(this.#log.durableClock);
    const contents = this.#uploader.itemsOf(yield* this.#readAll([...logIndexes]), packs).map(contentOf);
    return isStored && countIn(runsOfAll(contents)) === logIndexes.length ? contents : undefined;
  }

  /** For the batches of a few parts. Lost ones are left out. */
  *#readAll(logIndexes: readonly number[]): Steps<Batch[]> {
    let batches: (Batch | undefined)[] = [];
    while (batches.length < logIndexes.length)
      batches = batches.concat(yield* wait(this.#ports.readSome(logIndexes.slice(batches.length))));
    return batches.filter(batch => batch !== undefined);
  }

  // ── What the mailbox holds ────────────────────────────────────────────────────────────────────────────────

  /** For a mailbox in which only some batches belong. */
  lacksNoneOf(clock: ReadonlyVectorClock): boolean {
    return this.#inventory.coverage().covers(clock);
  }

  /** Whether it holds all batches that `clock` counts. After a fork, it must hold the whole log. */
  holds(clock: ReadonlyVectorClock): boolean {
    if (this.#inventory.batchLog.forked.size > 0)
      return this.#inventory.covered === this.#log.delivered.length;
    return this.#inventory.coverage().covers(clock);
  }
}

const sizeOf = (items: readonly Content[]): number => items.reduce((sum, { bytes }) => sum + bytes.length, 0);

/** The first of `parts`, up to `bytesMax` in all. */
function fitting(parts: readonly Part[], bytesMax: number): Part[] {
  let left = bytesMax;
  return parts.filter(({ size }) => (left -= size) >= 0);
}
