/**
 * The decision record: the outcome of every booking request, copied from the Raft group's state into a
 * document. The group's log reaches only members that connect to its leader. A document also reaches readers,
 * members who only connect to each other, and backups. Format: docs/protocols/agreement.md.
 *
 * Each entry names its epoch record and a log index, and the latest counts. Wall clocks cannot tell which
 * that is, so an entry is a multi-value register and readers rank its siblings. A member overwrites an entry
 * only if its own state is later and differs, so a new epoch rewrites only what it changes.
 *
 * An **epoch** is one life of the Raft group; a takeover or a key rotation begins the next. The **deciders**
 * are the devices that vote in it.
 */
import { decisionRecordIdOf, type DeviceId, type DocumentId, type SpaceId } from '../../base/ids.ts';
import type { Crypto } from '../../base/ports.ts';
import type { Decision } from '../../consensus/machine/bookings.ts';
import type { WishState } from '../../consensus/machine/commands.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Gate } from '../access/gate.ts';
import type { RaftGroup } from './raft-group.ts';
import { authorityOf } from './mandate.ts';
import { accessHashOf } from './writers.ts';
import type { Conflict } from '../../consensus/voters/epoch.ts';
import {
  decodeDeciders,
  decodeEntry,
  encodeDeciders,
  encodeEntry,
  isSame,
  nameLengthMax,
  placeIn,
  type Deciders,
  type Entry,
  type Position,
} from './decision-entries.ts';
import type { LaterEpoch } from './view.ts';

/** The entries of one resource that are later than a member's state. */
interface Later {
  readonly requests: ReadonlySet<string>;
  readonly owners: ReadonlyMap<number, string>;
}

export interface RecordHost {
  readonly replica: {
    readonly group: Pick<RaftGroup, 'machine' | 'epochRecord' | 'member'> | undefined;
    readonly gate: Gate | undefined;
    document(documentId: DocumentId): Document;
  };
  transact(documentId: DocumentId, edits: (document: Document) => void): unknown;
}

/** A key beside the request ids. */
const decidersKey = 'peerloom/deciders';
/** A removed device may have written the highest epoch there is. */
const epochsMax = 2 ** 32;
const inForceRank = Number.MAX_SAFE_INTEGER;
const signerDigits = 16;
/** Entries per transaction, which keeps it far below its limit. */
const entriesAtOnce = 200;
/**
 * A leader may stop before it has recorded. Then another member does, after one to two times
 * this long, so that not all of them write at once.
 */
const leftToLeaderMs = 5000;

export class DecisionRecord {
  readonly documentId: DocumentId;
  readonly #crypto: Crypto;
  readonly #host: RecordHost;
  /** Another object after a fork or a key rotation. */
  #document: Document | undefined;
  /** Requests whose registers have changed since they were read. */
  readonly #stale = new Set<string>();
  readonly #entries = new Map<string, Entry>();
  readonly #byResource = new Map<string, Map<string, Entry>>();
  /**
   * By request id: a confirmation that a concurrent entry outranks, or that `taken` has overwritten. An
   * overwritten one is in memory only, so that its conflict can still be written into the sheet (LOCK21).
   */
  readonly #outranked = new Map<string, Entry>();
  /** The siblings of the deciders' register, the latest last. */
  #allDeciders: readonly Deciders[] = [];
  #latestEntry: Entry | undefined;
  #latest: Position | undefined;
  #access: unknown;
  /** By `accessHash`. A later access list ranks higher, and an unknown one as 1. */
  #accessListRanks = new Map<string, number>();
  #conflicts: readonly Conflict[] | undefined;
  /** The member's state for which `#later` and `#isComplete` hold. */
  #state:
    | { readonly machine: unknown; readonly index: number | undefined; readonly changes: number }
    | undefined;
  /**
   * Exactly the requests whose entry is not this member's decision. Only they can need a write or cause a
   * conflict.
   */
  readonly #differing = new Set<string>();
  readonly #later = new Map<string, Later>();
  /** The record lacks nothing that this member knows. */
  #isComplete = false;
  #missingSinceMs: number | undefined;

  constructor(crypto: Crypto, spaceId: SpaceId, host: RecordHost) {
    this.documentId = decisionRecordIdOf(crypto, spaceId);
    this.#crypto = crypto;
    this.#host = host;
  }

  /** The recorded outcome of a request, if it is later than this member's state, or there is none. */
  decisionOf(requestId: string): WishState | undefined {
    this.#read();
    const entry = this.#entries.get(requestId);
    if (entry === undefined) return undefined;
    const { resource, state } = entry;
    const { requests, owners } = this.#laterOf(resource);
    const place = placeIn(state);
    const hasPlace =
      requests.has(requestId) || this.#host.replica.group?.machine?.owner(resource, place) === requestId;
    // Two epochs may have given one place to two requests.
    if (hasPlace && (owners.get(place) ?? requestId) !== requestId) return { type: 'taken' };
    return requests.has(requestId) ? state : undefined;
  }

  /** `known`, the owners by this member's state, with the later entries applied. */
  owners(resource: string, known: ReadonlyMap<number, string>): ReadonlyMap<number, string> {
    this.#read();
    const { requests, owners } = this.#laterOf(resource);
    return requests.size === 0
      ? known
      : new Map([...[...known].filter(([, requestId]) => !requests.has(requestId)), ...owners]);
  }

  #laterOf(resource: string): Later {
    let later = this.#later.get(resource);
    if (later !== undefined) return later;
    // The state of an epoch that has ended hides no entry.
    const isSuperseded = this.laterEpoch() !== undefined;
    const own = isSuperseded ? undefined : this.#position;
    const isLater = (entry: Position): boolean => own === undefined || this.#compare(entry, own) > 0;
    const candidates = this.#latest && isLater(this.#latest) ? this.#byResource.get(resource) : undefined;
    const entries = [...(candidates?.values() ?? [])].filter(isLater).sort(this.#compare);
    const confirmed = entries.filter(({ state }) => state.type === 'confirmed');
    later = {
      requests: new Set(entries.map(({ wish: requestId }) => requestId)),
      owners: new Map(confirmed.map(({ wish: requestId, state }) => [placeIn(state), requestId])),
    };
    this.#later.set(resource, later);
    return later;
  }

  /** The place that an earlier epoch confirmed for a request. */
  placeBefore(requestId: string): number | undefined {
    this.#read();
    const entry = this.#entries.get(requestId);
    return entry?.state.type === 'confirmed' && !this.#isLater(entry) ? entry.state.place : undefined;
  }

  /** Places that some epoch has confirmed to one request, and that another has now. */
  conflicts(): readonly Conflict[] {
    this.#read();
    if (this.#conflicts !== undefined) return this.#conflicts;
    const machine = this.#host.replica.group?.machine;
    const entries = [...this.#differing].flatMap(requestId => this.#entries.get(requestId) ?? []);
    const displaced = entries.flatMap(
      ({ resource, state }) => machine?.decision(machine.owner(resource, placeIn(state)) ?? '') ?? [],
    );
    const confirmed = [...entries, ...this.#outranked.values(), ...displaced].flatMap(
      ({ wish: requestId, resource, state }) =>
        state.type === 'confirmed' ? { wish: requestId, resource, place: state.place } : [],
    );
    return (this.#conflicts = confirmed.flatMap(({ wish: requestId, resource, place }) => {
      const owner = this.#laterOf(resource).owners.get(place) ?? machine?.owner(resource, place) ?? requestId;
      const isLost =
        owner !== requestId &&
        ((this.decisionOf(requestId) ?? machine?.wish(requestId))?.type ?? 'taken') === 'taken';
      return isLost ? { wish: requestId, resource, place, owner } : [];
    }));
  }

  /** The latest recorded epoch, if it outranks this member's own. */
  laterEpoch(): LaterEpoch | undefined {
    this.#read();
    const [latest, own] = [this.#latest, this.#epoch];
    if (latest === undefined || own === undefined || this.#compareEpochs(latest, own) <= 0) return undefined;
    // Access lists of earlier chains have no order here. Stopping by a guess could leave nobody who decides.
    const [theirs, ours] = [latest, own].map(({ accessHash }) => this.#accessListRanks.get(accessHash));
    const isGuess = latest.accessHash !== own.accessHash && ours === undefined && theirs !== inForceRank;
    if (isGuess && (theirs === undefined || latest.epoch <= own.epoch) && !this.#hasEnded(own))
      return undefined;
    const deciders = this.#latestDeciders?.devices ?? [];
    return { epoch: latest.epoch % epochsMax, authority: latest.authority, deciders };
  }
  /**
   * Needs no order of access lists: a later leader has overwritten its deciders, or its own access list has a
   * higher epoch.
   */
  #hasEnded(epoch: Position): boolean {
    const orders = this.#allDeciders.map(deciders => Math.sign(this.#compareEpochs(deciders, epoch)));
    if (orders.includes(1) && !orders.includes(0)) return true;
    return [...this.#allDeciders, ...this.#entries.values()].some(
      other => other.accessHash === epoch.accessHash && this.#compareEpochs(other, epoch) > 0,
    );
  }
  /** Undefined unless they are recorded. */
  deciders(): readonly DeviceId[] | undefined {
    this.#read();
    return this.#latestDeciders?.devices;
  }
  /** Whether the record names voters that are later than this member's own state, and not this device. */
  hasReplaced(device: DeviceId): boolean {
    this.#read();
    const deciders = this.#latestDeciders;
    return deciders !== undefined && this.#isLater(deciders) && !deciders.devices.includes(device);
  }
  get #latestDeciders(): Deciders | undefined {
    const deciders = this.#allDeciders.at(-1);
    return deciders && this.#compareEpochs(deciders, this.#latest ?? deciders) === 0 ? deciders : undefined;
  }
  /**
   * Whether a key rotation has removed too many voters of the latest recorded epoch. Where they are not
   * recorded, its signer stands for them. Undefined if the record is empty, or this member knows better.
   */
  areDecidersRemoved(removed: readonly DeviceId[]): boolean | undefined {
    this.#read();
    const [latest, devices, { gate }] = [this.#latest, this.#latestDeciders?.devices, this.#host.replica];
    if (latest === undefined || gate === undefined || !this.#isLater(latest)) return undefined;
    if (devices === undefined) return ![...gate.access.writers].some(key => key.startsWith(latest.signer));
    return 2 * devices.filter(device => !removed.includes(device)).length <= devices.length;
  }
  /** For the leader. `isImplied`: they are what an empty record means, the founder alone. */
  writeDeciders(devices: readonly DeviceId[], isImplied: boolean): void {
    this.#read();
    const [known, own] = [this.#allDeciders.at(-1), this.#position];
    if (own === undefined || (known === undefined ? isImplied : this.#isLater(known))) return;
    if (
      known !== undefined &&
      this.#compareEpochs(known, own) === 0 &&
      String(known.devices) === String(devices)
    )
      return;
    this.#setDeciders({ ...own, devices });
  }
  /** For a member that has followed an epoch whose leader can no longer record it (AGREE34). */
  writeFollowed(devices: readonly DeviceId[]): void {
    this.#read();
    const own = this.#epoch;
    if (own !== undefined && (this.#latest === undefined || this.#compareEpochs(this.#latest, own) < 0))
      this.#setDeciders({ ...own, devices });
  }
  #setDeciders(deciders: Deciders): void {
    this.#host.transact(this.documentId, ({ root }) =>
      root.mvRegister(decidersKey).set(encodeDeciders(deciders)),
    );
  }

  /** What a group that starts from the record begins with: its decisions, the latest first. */
  inheritance(): { readonly decisions: readonly Decision[]; readonly epochBefore: number } {
    this.#read();
    const decisions = [...this.#entries.values()].sort(this.#compare).reverse();
    // Each key rotation begins an epoch, up to two higher (renewal.ts), whether or not it decides anything.
    const accessLists = this.#host.replica.gate?.access.accessLists[0]?.older.length ?? 0;
    return { decisions, epochBefore: ((this.#latest?.epoch ?? 1) % epochsMax) + 2 * accessLists };
  }

  /**
   * Records what this member knows and the record lacks. Call it when either has changed, and again
   * after the number of milliseconds that it returns.
   */
  write(nowMs: number): number | undefined {
    this.#read();
    const { group } = this.#host.replica;
    const [machine, own] = [group?.machine, this.#position];
    if (group === undefined || machine === undefined || own === undefined) return undefined;
    if (this.#isComplete) return undefined;
    const decisions = [...this.#differing].flatMap(requestId => machine.decision(requestId) ?? []);
    const missing = decisions.filter(({ wish: requestId, resource, state }) => {
      if (Math.max(requestId.length, resource.length) > nameLengthMax) return false;
      const entry = this.#entries.get(requestId);
      return entry === undefined || (!isSame(entry.state, state) && this.#compare(entry, own) < 0);
    });
    if (missing.length > 0) {
      const { role, id = 0 } = group.member?.status() ?? {};
      this.#missingSinceMs ??= nowMs;
      const waitMs = this.#missingSinceMs + leftToLeaderMs + (id % leftToLeaderMs) - nowMs;
      if (role !== 'leader' && waitMs > 0) return waitMs;
    }
    for (let at = 0; at < missing.length; at += entriesAtOnce)
      this.#host.transact(this.documentId, document => {
        for (const decision of missing.slice(at, at + entriesAtOnce))
          document.root.mvRegister(decision.wish).set(encodeEntry({ ...decision, ...own }));
      });
    this.#read();
    this.#missingSinceMs = undefined;
    this.#isComplete = true;
    return undefined;
  }

  /** Undefined unless this replica has a group's state. */
  get #position(): Position | undefined {
    const position = this.#epoch;
    return position?.index === 0 ? undefined : position;
  }
  get #epoch(): Position | undefined {
    const { epochRecord, machine } = this.#host.replica.group ?? {};
    if (epochRecord === undefined || machine === undefined) return undefined;
    const { epoch, signer, member } = epochRecord.record;
    const { accessHash = '' } = epochRecord;
    const authority = authorityOf(epochRecord);
    return {
      accessHash,
      authority,
      epoch,
      signer: signer.slice(0, signerDigits),
      member,
      index: machine.index,
    };
  }
  readonly #isLater = (entry: Position): boolean => {
    const own = this.#position;
    return own === undefined || this.#compare(entry, own) > 0;
  };
  /** As epoch records rank (LOCK12, `compareEpochRecords`), and then by index. */
  readonly #compare = (a: Position, b: Position): number => {
    const status = ({ accessHash }: Position): number => this.#accessListRanks.get(accessHash) ?? 1;
    return (
      status(a) - status(b) ||
      a.authority - b.authority ||
      a.epoch - b.epoch ||
      Number(a.signer > b.signer) - Number(a.signer < b.signer) ||
      a.member - b.member ||
      a.index - b.index
    );
  };

  #compareEpochs(a: Position, b: Position): number {
    return this.#compare({ ...a, index: b.index }, b);
  }

  #read(): void {
    const { replica } = this.#host;
    const [document, { gate }] = [replica.document(this.documentId), replica];
    if (document !== this.#document || gate?.access.accessLists[0] !== this.#access) {
      if (document !== this.#document)
        document.subscribe(({ changes }) => {
          for (const { path } of changes) if (path[0] !== undefined) this.#stale.add(path[0]);
        });
      this.#document = document;
      this.#access = gate?.access.accessLists[0];
      this.#accessListRanks = accessListRanksOf(this.#crypto, gate);
      for (const requestId of [decidersKey, ...this.#entries.keys(), ...document.keys()])
        this.#stale.add(requestId);
    }
    const machine = replica.group?.machine;
    if (this.#stale.size > 0 || this.#state?.machine !== machine || this.#state?.index !== machine?.index) {
      const changed = machine?.changedWishes ?? [];
      const requestIds =
        this.#state?.machine === machine
          ? changed.slice(this.#state?.changes)
          : [...this.#differing, ...this.#entries.keys(), ...changed];
      for (const requestId of requestIds) this.#compareWithMember(requestId);
      this.#state = { machine, index: machine?.index, changes: changed.length };
      this.#later.clear();
      this.#conflicts = undefined;
      this.#isComplete = false;
    }
    if (this.#stale.size > 0) this.#readStale(document);
  }
  #readStale(document: Document): void {
    for (const requestId of this.#stale) {
      const previous = this.#entries.get(requestId);
      this.#byResource.get(previous?.resource ?? '')?.delete(requestId);
      this.#entries.delete(requestId);
      const siblings = document.root.mvRegister(requestId).values();
      const ranked = siblings.flatMap(value => decodeEntry(requestId, value) ?? []).sort(this.#compare);
      const entry = ranked.pop();
      const overwritten = entry?.state.type === 'taken' ? [this.#outranked.get(requestId), previous] : [];
      const outranked = [...overwritten, ...ranked].findLast(one => one?.state.type === 'confirmed');
      if (outranked === undefined) this.#outranked.delete(requestId);
      else this.#outranked.set(requestId, outranked);
      if (entry === undefined) continue;
      this.#entries.set(requestId, entry);
      const alike = this.#byResource.get(entry.resource) ?? new Map<string, Entry>();
      this.#byResource.set(entry.resource, alike.set(requestId, entry));
    }
    for (const requestId of this.#stale) this.#compareWithMember(requestId);
    if (this.#stale.has(this.#latestEntry?.wish ?? '')) this.#latestEntry = undefined;
    for (const requestId of this.#latestEntry ? this.#stale : this.#entries.keys())
      this.#latestEntry = this.#laterOfTwo(this.#latestEntry, this.#entries.get(requestId));
    this.#stale.clear();
    this.#allDeciders = document.root
      .mvRegister(decidersKey)
      .values()
      .flatMap(value => decodeDeciders(value) ?? [])
      .sort(this.#compare);
    this.#latest = this.#laterOfTwo<Position>(this.#allDeciders.at(-1), this.#latestEntry);
  }
  #laterOfTwo<T extends Position>(a: T | undefined, b: T | undefined): T | undefined {
    return a === undefined || (b !== undefined && this.#compare(b, a) > 0) ? b : a;
  }
  #compareWithMember(requestId: string): void {
    const entry = this.#entries.get(requestId);
    const own = this.#host.replica.group?.machine?.decision(requestId);
    const agrees =
      entry && own ? entry.resource === own.resource && isSame(entry.state, own.state) : entry === own;
    if (agrees) this.#differing.delete(requestId);
    else this.#differing.add(requestId);
  }
}

function accessListRanksOf(crypto: Crypto, gate: Gate | undefined): Map<string, number> {
  const ranks = new Map([['', 0]]);
  const hashOf = (ids: readonly string[]): string =>
    accessHashOf({
      crypto,
      gate: { access: { accessLists: ids.map(id => ({ signer: '', batch: { id } })), writers: new Set() } },
    }) ?? '';
  for (const lock of gate?.records ?? []) {
    if (lock.type !== 'lock') continue;
    ranks.set(hashOf([lock.batch.id]), 1 + lock.older.length);
    if (lock.before.length > 1) ranks.set(hashOf(lock.before), 0.5 + lock.older.length);
  }
  return ranks.set(accessHashOf({ crypto, gate }) ?? '', inForceRank);
}
