/**
 * One replica's exchange with one mailbox: it fetches the parts that it has not read, and uploads the
 * batches that no part holds (MAIL6 to MAIL9 in SPEC.md).
 *
 * The obvious way is to remember a clock of what was uploaded. But the host may lose any part, and
 * anybody with the link may upload a part that claims anything. So the device works out what the
 * mailbox holds from the host's latest list and from batches that it has verified itself.
 */
import { equalBytes, fromHex, toHex } from '../base/bytes.ts';
import type { BatchId } from '../base/ids.ts';
import { mailboxPartsMax, packBatchesMax } from '../base/limits.ts';
import { covers, type ReadonlyVectorClock } from '../clocks/vector-clock.ts';
import type { BatchLog } from '../sync/batch-log.ts';
import { decodeBatch, isPack, isSigned, signedMessage, type Batch } from '../sync/batch.ts';
import { inCausalOrder, runsOf, Coverage, type Run, countIn, isLogged } from './coverage.ts';
import type { MailboxKeys } from './keys.ts';
import { partIdOf, type Part } from './messages.ts';
import { failureOf, isFull, openPart, putPart, type Content, contentOf, runsOfAll } from './parts.ts';
import { wait, type Log, type MailboxFailure, type MailboxPorts, type Steps } from './ports.ts';
import type { Item } from '../sync/packs/items.ts';
import { rangesOf } from '../sync/packs/key.ts';

/** The verified batches of a part, and the device that vouches for it. */
export interface Summary {
  readonly device: string;
  readonly runs: readonly Run[];
}

/** A part of which some batches are not in the log. */
interface Unsettled {
  readonly batches: readonly Batch[];
  /** `runs`: what the pack has proved to hold of the log. */
  readonly packs: { readonly bytes: Uint8Array; runs: readonly Run[]; isSettled: boolean }[];
  /** How often the replica has refused all that it could have taken. */
  refusals: number;
}

/** A slow line uploads this much within the server's time for a request. */
const partBytesTarget = 256 * 1024;
/** A device merges its small parts when it has this many. */
export const compactAtParts = 16;
const refusalsMax = 3;
/** Merging reads a part's batches, and older ones than this are not in memory. */
const mergedBatchesMax = 1024;
/** A batch outside a pack has more bytes than this. */
const plainBytesMin = 128;

export class Exchange {
  readonly #ports: MailboxPorts;
  readonly #log: Log;
  readonly #batchLog: BatchLog;
  readonly #keys: MailboxKeys;
  readonly #device: string;
  #parts: readonly Part[] = [];
  readonly #summaries: Map<string, Summary>;
  readonly #unsettled = new Map<string, Unsettled>();
  /** By part: what a device had when the mailbox refused its upload for lack of room (MAIL13). */
  readonly #overflows = new Map<string, { readonly device: string; readonly clock: ReadonlyVectorClock }>();
  /** Our parts that packing would not shrink. */
  readonly #dense = new Set<string>();
  #covered = 0;

  /** `noted`: the `summaries` of an earlier exchange. The log must have been read from its disk. */
  constructor(ports: MailboxPorts, log: Log, keys: MailboxKeys, noted: Iterable<[string, Summary]> = []) {
    this.#ports = ports;
    this.#log = log;
    this.#batchLog = log.inspect(parts => parts.log);
    this.#keys = keys;
    this.#device = toHex(ports.deviceKey);
    // The disk may have lost what was taken, or another tab took it.
    this.#summaries = new Map([...noted].filter(([, { runs }]) => runs.every(run => isLogged(log, run))));
  }

  /** As the host last listed them, with our uploads since. */
  get parts(): readonly Part[] {
    return this.#parts;
  }
  /** How many of the log's batches the mailbox holds. */
  get covered(): number {
    return this.#covered;
  }
  /** A writer has changes that did not fit, and they have not come in another way. */
  get isIncomplete(): boolean {
    return [...this.#overflows.values()].some(
      ({ device, clock }) => this.#isWriter(device) && this.#log.lacks(clock) > 0,
    );
  }
  /** The parts that need not be fetched again. Locks are read anew each time. */
  get summaries(): [string, Summary][] {
    return this.#parts.flatMap(({ id, isLock }): [string, Summary][] => {
      const summary = this.#summaries.get(id);
      return summary === undefined || isLock || this.#unsettled.has(id) ? [] : [[id, summary]];
    });
  }

  // ── Fetching ──────────────────────────────────────────────────────────────────────────────────────────────

  *fetch(isVisit: boolean): Steps<MailboxFailure | undefined> {
    const { token } = this.#keys;
    /** Their bytes did not match their ids. The next fetch asks for them again. */
    const damaged = new Set<string>();
    for (let page = 0; page < mailboxPartsMax; page++) {
      const known = [...this.#summaries.keys(), ...damaged];
      const reply = yield* wait(
        this.#ports.request({ type: 'fetch', token, isVisit, wantsBytes: true, known }),
      );
      if (reply.type !== 'parts') return failureOf(reply);
      this.#listed(reply.parts.map(({ bytes: _, ...part }) => part));
      const isUnread = ({ id }: Part): boolean => !this.#summaries.has(id) && !damaged.has(id);
      let isProgress = false;
      for (const { bytes, ...part } of reply.parts) {
        if (bytes === undefined || !isUnread(part)) continue;
        isProgress = true;
        if (partIdOf(this.#ports.crypto, part.owner, bytes) === part.id) yield* this.#read(part, bytes);
        else damaged.add(part.id);
      }
      const hasLocks = this.#parts.some(({ isLock }) => isLock);
      if (hasLocks && !(yield* wait(this.#ports.isKeyCurrent()))) return 'locked';
      for (let hasMore = true; hasMore;) hasMore = yield* this.#settle();
      if (!isProgress || !this.#parts.some(isUnread)) break;
    }
    this.#count();
    return undefined;
  }

  #listed(parts: readonly Part[]): void {
    this.#parts = parts;
    const listed = new Set(parts.map(({ id }) => id));
    for (const byId of [this.#summaries, this.#unsettled, this.#overflows])
      for (const id of byId.keys()) if (!listed.has(id)) byId.delete(id);
    this.#count();
  }

  *#read({ id, owner, isLock }: Part, bytes: Uint8Array): Steps<void> {
    const { device, batches, clock } = yield* openPart(this.#ports, this.#keys, owner, bytes);
    if (isLock && batches.length === 0 && clock !== undefined) this.#overflows.set(id, { device, clock });
    else if (isLock) yield* wait(this.#ports.hearLocks(batches));
    else {
      const decoded = batches.map(batch => decodeBatch(this.#ports.crypto, batch));
      const packs = batches.filter(isPack).map(pack => ({ bytes: pack, runs: [], isSettled: false }));
      this.#unsettled.set(id, {
        packs,
        batches: decoded.flatMap(one => (one.ok ? one.value : [])),
        refusals: 0,
      });
    }
    this.#summaries.set(id, { device, runs: [] });
  }

  /**
   * Hands the replica what it lacks, and notes of each part what has proved genuine.
   * True if another round may get further: packs and single batches can build on each other.
   */
  *#settle(): Steps<boolean> {
    const log = this.#log;
    const open = [...this.#unsettled].filter(([, { refusals }]) => refusals < refusalsMax);
    if (open.length === 0) return false;
    const before = log.delivered.length;
    const packs = open.flatMap(([, part]) => part.packs.filter(({ isSettled }) => !isSettled));
    // Under a lock, packs count only once the records are known, and those may build on the packs.
    const records = (packs.length === 0 ? [] : open)
      .flatMap(([, { batches }]) => batches)
      .filter(batch => batch.body.type !== 'operations' && !log.has(batch.id, batch));
    if (records.length > 0) yield* wait(this.#ports.take(records.map(({ bytes }) => bytes)));
    for (const pack of packs) yield* this.#takePack(pack);
    // A lock counts only after those before it, which a pack may have brought.
    const early = records.filter(batch => !log.has(batch.id, batch));
    if (early.length > 0) yield* wait(this.#ports.take(early.map(({ bytes }) => bytes)));
    const lacking = open.flatMap(([, { batches }]) => batches.filter(batch => !log.has(batch.id, batch)));
    const lackingIds = new Set(lacking.map(({ id }) => id));
    const offered = new Set(
      inCausalOrder(
        lacking,
        // What a pack has of an earlier writer is set aside until one of these names it.
        id => !lackingIds.has(id) && (log.has(id) || log.gate?.isAside?.(id) === true),
        batch => log.gate?.isRoot?.(batch),
      ),
    );
    if (offered.size > 0) yield* wait(this.#ports.take([...offered].map(({ bytes }) => bytes)));
    for (const [id, part] of open) {
      const places = part.batches.flatMap(batch => this.#batchLog.delivered.placeOf(batch.id, batch) ?? []);
      const ours = new Map((yield* this.#readAll(places)).map(batch => [batch.id, batch]));
      const genuine: Batch[] = [];
      for (const batch of part.batches) if (yield* this.#isGenuine(batch, ours)) genuine.push(batch);
      const runs = [...runsOf(genuine), ...part.packs.flatMap(pack => pack.runs)];
      this.#summaries.set(id, { device: this.#summaries.get(id)?.device ?? '', runs });
      const isOffered = (batch: Batch): boolean => offered.has(batch);
      if (part.packs.every(pack => pack.isSettled) && part.batches.every(batch => log.has(batch.id, batch)))
        this.#unsettled.delete(id);
      else if (part.batches.some(isOffered) && !genuine.some(isOffered)) part.refusals++;
    }
    return packs.length > 0 && log.delivered.length > before;
  }

  *#takePack(pack: Unsettled['packs'][number]): Steps<void> {
    const { proven = [], count = 0 } = (yield* wait(this.#ports.takePack?.(pack.bytes))) ?? {};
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

  /** Uploads what the disk has and the mailbox lacked at the last fetch; with `upTo`, nothing later than that. */
  *upload(upTo?: ReadonlyVectorClock): Steps<MailboxFailure | undefined> {
    const { owner } = yield* wait(this.#ports.uploadKey(this.#keys.name));
    const lacking = this.#coverageOf(this.#reliableRuns()).gaps(this.#log.durableClock);
    let failure = yield* this.#putAll(lacking, batches =>
      this.#itemsOf(upTo ? batches.filter(batch => isWithin(upTo, batch)) : batches),
    );
    // A first part reserves the room for a lock.
    if (failure === undefined && !this.#parts.some(part => part.owner === owner))
      failure = yield* this.#put([], []);
    if (failure !== undefined && isFull(failure)) yield* this.#noteOverflow();
    return failure;
  }

  /** Reads the batches at `places` a pack at a time, and uploads a part whenever one is full. */
  *#putAll(
    places: Uint32Array,
    itemsOf: (batches: Batch[]) => readonly (Batch | Item)[],
  ): Steps<MailboxFailure | undefined> {
    const sentPacks = new Set<string>();
    let part: Content[] = [];
    let size = 0;
    for (let done = 0; done < places.length;) {
      const read = yield* wait(this.#ports.readSome([...places.subarray(done, done + packBatchesMax)]));
      done += read.length;
      for (const item of itemsOf(read.filter(batch => batch !== undefined))) {
        if (part.length > 0 && size + item.bytes.length > partBytesTarget) {
          const failure = yield* this.#put(part, []);
          if (failure !== undefined) return failure;
          part = [];
          size = 0;
          sentPacks.clear();
        }
        const { bytes, runs } = contentOf(item);
        // A stored pack reaches into the next read.
        const key =
          'batches' in item && item.batches[0]?.pack?.bytes === bytes ? item.batches[0].pack.key : undefined;
        const isSent = key !== undefined && sentPacks.has(key);
        if (key !== undefined) sentPacks.add(key);
        part.push({ bytes: isSent ? new Uint8Array() : bytes, runs });
        if (!isSent) size += bytes.length;
      }
    }
    return part.length > 0 ? yield* this.#put(part, []) : undefined;
  }

  /** The note is a lock part without batches, since a full mailbox still has room for that. */
  *#noteOverflow(): Steps<void> {
    const clock = new Map(this.#log.durableClock);
    if ([...this.#overflows.values()].some(note => note.device === this.#device && covers(note.clock, clock)))
      return;
    // Another tab may have left a real lock in that place.
    if (!(yield* wait(this.#ports.isKeyCurrent()))) return;
    yield* putPart(this.#ports, this.#keys, [], { isLock: true, replaces: [], seenLocks: [] }, clock);
  }

  /** Replaces all changes in the mailbox by an empty part. False if that fails, or another device uses it too. */
  *withdraw(): Steps<boolean> {
    const data = this.#parts.filter(({ isLock }) => !isLock);
    if (data.length === 0) return true;
    const { owner } = yield* wait(this.#ports.uploadKey(this.#keys.name));
    if (data.some(part => part.owner !== owner)) return false;
    const ids = data.map(({ id }) => id);
    return (yield* this.#put([], ids)) === undefined;
  }

  /**
   * Merges this device's small parts. It keeps batches that other parts hold too: otherwise two devices
   * could each drop a batch because the other has it.
   */
  *compact(): Steps<MailboxFailure | undefined> {
    const { owner } = yield* wait(this.#ports.uploadKey(this.#keys.name));
    const summaries = new Map(this.summaries);
    const failure = yield* this.#repack(
      this.#parts.filter(part => part.owner === owner && summaries.has(part.id)),
    );
    if (failure !== undefined) return failure;
    const small = this.#parts
      .filter(part => part.owner === owner && part.size < partBytesTarget / 2 && summaries.has(part.id))
      .filter(({ id }) => this.#batchCountOf(id) < mergedBatchesMax)
      .sort((a, b) => a.size - b.size);
    if (small.length < compactAtParts) return undefined;
    let left = partBytesTarget;
    const merged = small.filter(({ size }) => (left -= size) >= 0).map(({ id }) => id);
    const items = yield* this.#contentsOf(merged);
    return items && sizeOf(items) <= 2 * partBytesTarget ? yield* this.#put(items, merged) : undefined;
  }

  /** In a compacted space, replaces each of our parts of single batches by one of packs. */
  *#repack(own: readonly Part[]): Steps<MailboxFailure | undefined> {
    for (const { id, size } of this.#ports.packer?.() ? own : []) {
      const count = this.#batchCountOf(id);
      if (count < 4 * compactAtParts || size < count * plainBytesMin || this.#dense.has(id)) continue;
      const items = yield* this.#contentsOf([id]);
      if (items === undefined || 2 * sizeOf(items) > size) this.#dense.add(id);
      else {
        const failure = yield* this.#put(items, [id]);
        if (failure !== undefined) return failure;
      }
    }
    return undefined;
  }

  #batchCountOf(partId: string): number {
    return countIn(this.#summaries.get(partId)?.runs ?? []);
  }

  /** All that these parts hold, from the log. Undefined if some of it cannot be had. */
  *#contentsOf(partIds: readonly string[]): Steps<Content[] | undefined> {
    const places = this.#coverageOf(partIds.flatMap(id => this.#summaries.get(id)?.runs ?? [])).places();
    if ((places.at(-1) ?? -1) >= this.#batchLog.firstBeyond(this.#log.durableClock)) return undefined;
    const contents = this.#itemsOf(yield* this.#readAll([...places])).map(contentOf);
    return countIn(runsOfAll(contents)) === places.length ? contents : undefined;
  }
  /** Until the space is compacted, a batch waits for its signature. */
  #itemsOf(batches: readonly Batch[]): (Batch | Item)[] {
    return this.#ports.packer?.()?.itemsOf(batches) ?? batches.filter(isSigned);
  }

  /** The batches are chosen before the key is checked, so none is from after a lock. */
  *#put(batches: readonly Content[], replaces: readonly string[]): Steps<MailboxFailure | undefined> {
    if (!(yield* wait(this.#ports.isKeyCurrent()))) return 'locked';
    const seenLocks = this.#parts.flatMap(({ id, isLock }) => (isLock && this.#summaries.has(id) ? id : []));
    const part = yield* putPart(this.#ports, this.#keys, batches, { isLock: false, replaces, seenLocks });
    if (typeof part === 'string') return part;
    this.#summaries.set(part.id, { device: this.#device, runs: runsOfAll(batches) });
    this.#listed([...this.#parts.filter(({ id }) => !replaces.includes(id)), part]);
    return undefined;
  }

  /** For the batches of a few parts. Lost ones are left out. */
  *#readAll(places: readonly number[]): Steps<Batch[]> {
    let batches: (Batch | undefined)[] = [];
    while (batches.length < places.length)
      batches = batches.concat(yield* wait(this.#ports.readSome(places.slice(batches.length))));
    return batches.filter(batch => batch !== undefined);
  }

  // ── What the mailbox holds ────────────────────────────────────────────────────────────────────────────────

  /** Whether it holds all batches that `clock` counts. After a fork, it must hold the whole log. */
  holds(clock: ReadonlyVectorClock): boolean {
    if (this.#batchLog.forked.size > 0) return this.#covered === this.#log.delivered.length;
    return this.#coverageOf(this.#reliableRuns()).covers(clock);
  }

  /** An owner can withdraw its parts, so only those of writers are relied on. */
  #reliableRuns(): Run[] {
    return this.#parts.flatMap(({ id }) => {
      const summary = this.#summaries.get(id);
      return summary !== undefined && this.#isWriter(summary.device) ? summary.runs : [];
    });
  }
  #isWriter(device: string): boolean {
    return device === this.#device || (device !== '' && this.#log.gate?.mayWrite(fromHex(device)) !== false);
  }
  #count(): void {
    this.#covered = this.#coverageOf(this.#reliableRuns()).count;
  }
  #coverageOf(runs: readonly Run[]): Coverage {
    return new Coverage(this.#batchLog, runs);
  }
}

/** An unsigned batch takes its whole pack along, which must hold nothing later either. */
function isWithin(clock: ReadonlyVectorClock, batch: Batch): boolean {
  const alone = { replicaId: batch.replicaId, from: batch.sequence, count: 1 };
  const ranges = batch.pack === undefined || isSigned(batch) ? [alone] : rangesOf(batch.pack.key);
  return ranges.every(({ replicaId, from, count }) => from + count <= (clock.get(replicaId) ?? 0));
}

const sizeOf = (items: readonly Content[]): number => items.reduce((sum, { bytes }) => sum + bytes.length, 0);
