/**
 * What a writer adds to its log for readers (SPEC.md): the floor with the states from which they begin, later
 * states of documents in which something was restored, and the ids below the floor that late batches name.
 */
import { toHex } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { BatchId } from '../../base/ids.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import { encodeStates, inPieces } from '../../replica/access/floor-states.ts';
import type { Gate } from '../../replica/access/gate.ts';
import type { Replica } from '../../replica/replica.ts';
import { idsOf } from '../../sync/access/access.ts';
import { encodeFloor, floorHashOf, type Floor, type FloorFields } from '../../sync/access/floor.ts';
import { encodeRecord } from '../../sync/access/records.ts';
import type { Batch } from '../../sync/batch.ts';
import type { LogTail } from '../../sync/branches.ts';
import { carriedRecords, latestNames } from '../erasure/carried-records.ts';
import { LogReader } from '../reading/log-reader.ts';
import { inSlices } from '../runtime/in-slices.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { until } from '../until.ts';
import { hasDeletionsAbove } from './deletions.ts';
import { readOmissions, writeOmissions, type Omissions } from './omissions.ts';
import { copyOf, Survey } from './states.ts';
import { firstPublicationOf, writeStateLog } from './published.ts';
import { divideStates, type KeptStates } from '../../replica/access/state-logs.ts';
import type { SavedDocuments } from '../../replica/documents/documents.ts';
import { longLogBatches } from '../../replica/history/history.ts';
import { publishedKey } from '../../replica/access/published-key.ts';

/** A record holds these. */
const idsAtOnce = 8192;

/** What readers lack. */
export type Due =
  | { readonly type: 'floor' | 'first-states' }
  | { readonly type: 'more'; readonly ids: readonly BatchId[]; readonly documents: Omissions };

/** It belongs to one replica. */
export class Publisher {
  readonly #runtime: SpaceRuntime;
  readonly #replica: Replica;
  readonly #gate: Gate;
  readonly #signal: AbortSignal;
  #survey: Survey | undefined;
  /** For which floor the log has been searched, how far, and the ids below it that it names. */
  #search: { readonly floor: Floor; to: number; readonly ids: Set<BatchId> } | undefined;

  constructor(runtime: SpaceRuntime, gate: Gate) {
    this.#runtime = runtime;
    this.#replica = runtime.replica;
    this.#gate = gate;
    this.#signal = runtime.jobs.signal;
  }

  /** The log must have the floor's record, and so all that lies below it. `closesPast`: for a new reading link. */
  async findDue(floor: Floor, record: Batch, closesPast: boolean): Promise<Due | undefined> {
    const { platform, keys, spaceId } = this.#runtime;
    const { batchLog: log, erasurePort } = this.#replica;
    const authors = [...grownAbove(floor, log.clock).keys()].map(name => log.authorOf(name));
    const isWithheld = authors.some(author => log.forked.has(author) || this.#gate.isRemoved(author));
    if (isWithheld || this.#gate.isSplit(log)) return { type: 'floor' };
    const index = this.#replica.document(floor.hash);
    if (!index.root.has(publishedKey)) return { type: closesPast ? 'floor' : 'first-states' };
    const ids = await this.#namedBelow(floor, record);
    const omissions = readOmissions(index);
    const { documents } = erasurePort;
    if (this.#survey?.documents !== documents) this.#survey = new Survey(documents, spaceId, keys.storage);
    if (closesPast && (await hasDeletionsAbove(floor, this.#survey.space, this.#runtime)))
      return { type: 'floor' };
    if (closesPast || omissions.size > 0) await inSlices(platform, this.#survey.prepare());
    if (closesPast && this.#survey.hidesMoreThan(omissions)) return { type: 'floor' };
    const outdated = omissions.size > 0 ? this.#survey.outdated(omissions) : [];
    if (ids.length + outdated.length === 0) return undefined;
    return { type: 'more', ids, documents: new Map(outdated.map(id => [id, omissions.get(id) ?? []])) };
  }

  /**
   * A batch that knows the floor names only its heads. Late ones were delivered before its record, or are
   * found as they arrive.
   */
  async #namedBelow(floor: Floor, record: Batch): Promise<BatchId[]> {
    const { batchLog: log } = this.#replica;
    const ranges: [from: number, to: number][] = [];
    if (this.#search?.floor !== floor) {
      const recordIndex = log.delivered.logIndexOf(record.id, record) ?? 0;
      ranges.push([log.firstBeyond(floor.editsFrom), recordIndex]);
      this.#search = { floor, to: Math.max(recordIndex, log.delivered.heldFrom), ids: new Set() };
    }
    const search = this.#search;
    const { length } = log.delivered;
    const reader = new LogReader(this.#replica);
    for (const [from, to] of [...ranges, [search.to, length] as const])
      for await (const some of reader.stream(from, to)) {
        const ids = some
          .flatMap(({ batch }) => (floor.covers(batch) ? [] : batch.dependencies))
          .filter(id => !floor.ids.has(id));
        await this.#replica.history?.search(ids);
        for (const id of ids) {
          const named = log.find(id);
          if (named !== undefined && floor.covers(named)) search.ids.add(id);
        }
      }
    search.to = length;
    return [...search.ids].filter(id => !floor.ids.has(id));
  }

  /** Resolves with the number of bytes, once the disk has them. */
  async publish(due: Due): Promise<number> {
    const { driver } = this.#runtime;
    const { floor } = this.#gate;
    let bytes = 0;
    if (due.type === 'floor' || floor === undefined) bytes = await this.#publishStates(undefined);
    else if (due.type !== 'more') bytes = await this.#publishStates(floor);
    else {
      this.#signal.throwIfAborted();
      for (let at = 0; at < due.ids.length; at += idsAtOnce) {
        const ids = due.ids.slice(at, at + idsAtOnce);
        driver.record(encodeRecord({ type: 'below', ...this.#signature, floor: floor.hash, ids }));
      }
      if (due.documents.size > 0) bytes = await this.#publishStates(floor, due.documents);
    }
    // The gate learns of our own records when they are signed.
    await until(driver, () => this.#replica.status().keeping.type !== 'keeping', this.#signal);
    return bytes;
  }

  get #signature() {
    return {
      signer: toHex(this.#runtime.platform.device.deviceKey),
      under: idsOf(this.#gate.access.accessLists),
    };
  }

  /** Without `floor`, it makes a new one where the logs now end. */
  async #publishStates(floor: Floor | undefined, before?: Omissions): Promise<number> {
    const { driver, keys, platform, spaceId } = this.#runtime;
    const replica = this.#replica;
    while (replica.isBatching) {
      await until(driver, () => !replica.isBatching, this.#signal);
      this.#signal.throwIfAborted();
    }
    const saved = replica.erasurePort.save();
    const clock = new Map(replica.clock);
    const ends = this.#logEnds();
    const carried = floor ? [] : this.#recordsForReaders();

    const copy = await inSlices(platform, copyOf(saved, replica.replicaId));
    const { states, omissions } = await inSlices(
      platform,
      new Survey(copy, spaceId, keys.storage).hide(before),
    );
    // A state that readers refuse would leave them with nothing, and no writer would notice.
    await inSlices(platform, copyOf(states, replica.replicaId));
    const { inline, kept } = floor ? { inline: states, kept: [] } : await this.#divide(states);
    this.#signal.throwIfAborted();

    const stateLogs = kept.map(({ name }) => name);
    const logs = ends.logs.filter(({ name }) => !stateLogs.includes(name));
    const encoded = encodeFloor({ ...ends, logs, stateLogs });
    const hash = floor?.hash ?? floorHashOf(nobleCrypto, encoded);
    replica.erasurePort.dependOn(stateLogs);
    for (const record of carried) driver.record(record);
    for (const [piece, bytes] of floor ? [] : inPieces(encoded).entries()) {
      const pieces = inPieces(encoded).length;
      driver.record(encodeRecord({ type: 'floor', ...this.#signature, floor: hash, piece, pieces, bytes }));
    }
    const sections = encodeStates(hash, floor ? grownAbove(floor, clock) : new Map(), inline, kept);
    replica.automatically(() => {
      replica.erasurePort.addSections(sections);
      // These come last, so that a crash in between leaves the states due.
      for (const edit of writeOmissions(replica.document(hash), omissions)) driver.transact(hash, edit);
      driver.transact(hash, ({ root }) => void root.set(publishedKey, true));
    });
    return sections.reduce((sum, { operations }) => sum + operations.length, 0);
  }

  /** For a new floor. Above floors that were made apart, it must cover every log. */
  async #divide(states: SavedDocuments): Promise<{ inline: SavedDocuments; kept: KeptStates[] }> {
    const { keys, platform } = this.#runtime;
    const { floor } = this.#gate;
    const logBytesMin = 16 * (platform.disk.longLogBatches ?? longLogBatches);
    const keepsLogs = floor !== undefined && !this.#gate.isSplit(this.#replica.batchLog);
    const earlier = (keepsLogs ? await firstPublicationOf(this.#replica, floor) : undefined)?.kept ?? [];
    const {
      states: inline,
      kept,
      added,
    } = await inSlices(platform, divideStates(states, earlier, keys.storage, logBytesMin));
    if (added === undefined) return { inline, kept };
    return { inline, kept: [...kept, { ...added, name: await writeStateLog(this.#runtime, added.content) }] };
  }

  #logEnds(): Omit<FloorFields, 'stateLogs'> {
    const replica = this.#replica;
    const { batchLog: log } = replica;
    const logs = [...log.clock].map(([name, count]) => {
      const tail = log.tailOf(name) as LogTail;
      const deviceKey = replica.keyOf(log.authorOf(name)) as Uint8Array;
      return { name, count, ...tail, deviceKey, isHead: log.frontier.has(tail.id) };
    });
    return { logs, forked: [...log.forked.keys()] };
  }

  /** Who may write, and what they are called. */
  #recordsForReaders() {
    const { history, delivered } = this.#replica;
    const gate = this.#gate;
    const access = gate.records.filter(({ type }) => type !== 'floor' && type !== 'below');
    const names = latestNames(gate, [...(history?.records ?? []), ...(delivered.inMemory?.() ?? [])]);
    return carriedRecords([...access.map(({ batch }) => batch), ...names]);
  }
}

const grownAbove = (floor: Floor, clock: ReadonlyVectorClock): ReadonlyVectorClock =>
  new Map([...clock].filter(([name, count]) => count > (floor.clock.get(name) ?? 0)));
