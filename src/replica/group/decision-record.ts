/**
 * The decider's record: the outcome of every wish, copied from the group's state into a document.
 * The group's log reaches only members that meet its leader. A document also reaches readers, members
 * who only meet each other, and backups. Format: docs/protocols/agreement.md.
 *
 * Each entry names its charter and a log index, and the latest counts. Wall clocks cannot tell which
 * that is, so an entry is a multi-value register and readers rank its siblings. A member overwrites
 * an entry only if its own state is later and differs, so a new epoch rewrites only what it changes.
 */
import { decisionRecordIdOf, type DocumentId, type SpaceId } from '../../base/ids.ts';
import { counterMax, placesMax } from '../../base/limits.ts';
import type { Crypto } from '../../base/ports.ts';
import type { Decision } from '../../consensus/machine/bookings.ts';
import type { WishState } from '../../consensus/machine/commands.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import type { Gate } from '../locks/gate.ts';
import type { Group } from './group.ts';
import { locksHashOf } from './writers.ts';

/** Where in the history of a space's groups a state was read. */
interface Position {
  /** Of the charter; empty before the first lock. */
  readonly locksHash: string;
  readonly epoch: number;
  /** The first digits of the key that signed the charter. */
  readonly signer: string;
  readonly member: number;
  readonly index: number;
}
interface Entry extends Decision, Position {
  /** When the leader recorded it, by its clock. Absent if another member did, or an older version. */
  readonly wallMs?: number | undefined;
}
/** The entries of one resource that are later than a member's state. */
interface Later {
  readonly wishes: ReadonlySet<string>;
  readonly owners: ReadonlyMap<number, string>;
}

export interface RecordHost {
  readonly replica: {
    readonly group: Pick<Group, 'machine' | 'charter' | 'member'> | undefined;
    readonly gate: Gate | undefined;
    document(documentId: DocumentId): Document;
  };
  transact(documentId: DocumentId, edits: (document: Document) => void): unknown;
}

const signerDigits = 16;
/** UTF-16 units of a wish's or a resource's name; those of sheets have fewer than 150. */
const nameLengthMax = 200;
/** Entries per transaction, which keeps it far below its limit. */
const entriesAtOnce = 200;
/**
 * A leader of an older version records nothing. Then another member does, after one to two times
 * this long, so that not all of them write at once.
 */
const leftToLeaderMs = 5000;
const aheadMsMax = 24 * 3_600_000;

export class DecisionRecord {
  readonly documentId: DocumentId;
  readonly #crypto: Crypto;
  readonly #host: RecordHost;
  /** Another object after a fork or a lock. */
  #document: Document | undefined;
  /** Wishes whose registers have changed since they were read. */
  readonly #stale = new Set<string>();
  readonly #entries = new Map<string, Entry>();
  readonly #byResource = new Map<string, Map<string, Entry>>();
  #locks: { readonly first: unknown; readonly hash: string } = { first: undefined, hash: '' };
  /** The member's state for which `#later` and `#isComplete` hold. */
  #state: { readonly machine: unknown; readonly index: number | undefined } | undefined;
  readonly #later = new Map<string, Later>();
  /** The record lacks nothing that this member knows. */
  #isComplete = false;
  #missingSinceMs: number | undefined;

  constructor(crypto: Crypto, spaceId: SpaceId, host: RecordHost) {
    this.documentId = decisionRecordIdOf(crypto, spaceId);
    this.#crypto = crypto;
    this.#host = host;
  }

  /** The recorded outcome of a wish, if it is later than this member's state, or there is none. */
  wish(wish: string): WishState | undefined {
    this.#read();
    const entry = this.#entries.get(wish);
    if (entry === undefined) return undefined;
    const { resource, state } = entry;
    const { wishes, owners } = this.#laterOf(resource);
    const place = placeIn(state);
    const hasPlace = wishes.has(wish) || this.#host.replica.group?.machine?.owner(resource, place) === wish;
    // Two epochs may have given one place to two wishes.
    if (hasPlace && (owners.get(place) ?? wish) !== wish) return { type: 'taken' };
    return wishes.has(wish) ? state : undefined;
  }

  /** `known`, the owners by this member's state, with the later entries applied. */
  owners(resource: string, known: ReadonlyMap<number, string>): ReadonlyMap<number, string> {
    this.#read();
    const { wishes, owners } = this.#laterOf(resource);
    return wishes.size === 0
      ? known
      : new Map([...[...known].filter(([, wish]) => !wishes.has(wish)), ...owners]);
  }

  #laterOf(resource: string): Later {
    let later = this.#later.get(resource);
    if (later !== undefined) return later;
    const entries = [...(this.#byResource.get(resource)?.values() ?? [])]
      .filter(this.#isLater)
      .sort(this.#compare);
    const confirmed = entries.filter(({ state }) => state.type === 'confirmed');
    later = {
      wishes: new Set(entries.map(({ wish }) => wish)),
      owners: new Map(confirmed.map(({ wish, state }) => [placeIn(state), wish])),
    };
    this.#later.set(resource, later);
    return later;
  }

  /** The place that an earlier epoch confirmed for a wish. */
  placeBefore(wish: string): number | undefined {
    this.#read();
    const entry = this.#entries.get(wish);
    return entry?.state.type === 'confirmed' && !this.#isLater(entry) ? entry.state.place : undefined;
  }

  /** When a leader last recorded a decision. That shows it alive to those who never meet it. */
  lastDecidedMs(nowWallMs: number): number | undefined {
    this.#read();
    let lastMs: number | undefined;
    // A clock that was far ahead must not count as presence for years.
    for (const { wallMs } of this.#entries.values())
      if (wallMs !== undefined && wallMs <= nowWallMs + aheadMsMax) lastMs = Math.max(lastMs ?? 0, wallMs);
    return lastMs;
  }

  /** What a group that starts from the record begins with: its decisions, the latest first. */
  inheritance(): { readonly decisions: readonly Decision[]; readonly epochBefore: number } {
    this.#read();
    const decisions = [...this.#entries.values()].sort(this.#compare).reverse();
    // Each lock begins an epoch, up to two higher (renewal.ts), whether or not it decides anything.
    const locks = this.#host.replica.gate?.access.locks[0]?.older.length ?? 0;
    return { decisions, epochBefore: ((decisions[0]?.epoch ?? 1) % 2 ** 32) + 2 * locks };
  }

  /**
   * Records what this member knows and the record lacks. Call it when either has changed, and again
   * after the number of milliseconds that it returns.
   */
  write(nowMs: number, nowWallMs?: number): number | undefined {
    this.#read();
    const { group } = this.#host.replica;
    const [machine, own] = [group?.machine, this.#position];
    if (group === undefined || machine === undefined || own === undefined) return undefined;
    if (this.#isComplete) return undefined;
    const missing = [...machine.decisions()].filter(({ wish, resource, state }) => {
      if (Math.max(wish.length, resource.length) > nameLengthMax) return false;
      const entry = this.#entries.get(wish);
      return entry === undefined || (!isSame(entry.state, state) && this.#compare(entry, own) < 0);
    });
    if (missing.length > 0) {
      const { role, id = 0 } = group.member?.status() ?? {};
      this.#missingSinceMs ??= nowMs;
      const waitMs = this.#missingSinceMs + leftToLeaderMs + (id % leftToLeaderMs) - nowMs;
      if (role !== 'leader' && waitMs > 0) return waitMs;
    }
    const wallMs = group.member?.status().role === 'leader' ? nowWallMs : undefined;
    for (let at = 0; at < missing.length; at += entriesAtOnce)
      this.#host.transact(this.documentId, document => {
        for (const decision of missing.slice(at, at + entriesAtOnce))
          document.root.mvRegister(decision.wish).set(encodeEntry({ ...decision, ...own, wallMs }));
      });
    this.#read();
    this.#missingSinceMs = undefined;
    this.#isComplete = true;
    return undefined;
  }

  /** Undefined unless this replica has a group's state. */
  get #position(): Position | undefined {
    const { charter, machine } = this.#host.replica.group ?? {};
    if (charter === undefined || machine === undefined || machine.index === 0) return undefined;
    const { epoch, signer, member } = charter.record;
    const { locksHash = '' } = charter;
    return { locksHash, epoch, signer: signer.slice(0, signerDigits), member, index: machine.index };
  }
  readonly #isLater = (entry: Entry): boolean => {
    const own = this.#position;
    return own === undefined || this.#compare(entry, own) > 0;
  };
  /** As charters rank (LOCK12, `compareEpochs`), and then by index. */
  readonly #compare = (a: Position, b: Position): number => {
    const standing = ({ locksHash }: Position): number =>
      locksHash === this.#locks.hash ? 2 : Number(locksHash !== '');
    return (
      standing(a) - standing(b) ||
      a.epoch - b.epoch ||
      Number(a.signer > b.signer) - Number(a.signer < b.signer) ||
      a.member - b.member ||
      a.index - b.index
    );
  };

  #read(): void {
    const { replica } = this.#host;
    const [document, { gate }] = [replica.document(this.documentId), replica];
    if (document !== this.#document || gate?.access.locks[0] !== this.#locks.first) {
      if (document !== this.#document)
        document.subscribe(({ changes }) => {
          for (const { path } of changes) if (path[0] !== undefined) this.#stale.add(path[0]);
        });
      this.#document = document;
      this.#locks = { first: gate?.access.locks[0], hash: locksHashOf({ crypto: this.#crypto, gate }) ?? '' };
      for (const wish of [...this.#entries.keys(), ...document.keys()]) this.#stale.add(wish);
    }
    const machine = replica.group?.machine;
    if (this.#stale.size > 0 || this.#state?.machine !== machine || this.#state?.index !== machine?.index) {
      this.#state = { machine, index: machine?.index };
      this.#later.clear();
      this.#isComplete = false;
    }
    for (const wish of this.#stale) {
      this.#byResource.get(this.#entries.get(wish)?.resource ?? '')?.delete(wish);
      this.#entries.delete(wish);
      const siblings = document.root.mvRegister(wish).values();
      const entry = siblings
        .flatMap(value => decodeEntry(wish, value) ?? [])
        .sort(this.#compare)
        .at(-1);
      if (entry === undefined) continue;
      this.#entries.set(wish, entry);
      const alike = this.#byResource.get(entry.resource) ?? new Map<string, Entry>();
      this.#byResource.set(entry.resource, alike.set(wish, entry));
    }
    this.#stale.clear();
  }
}

const placeIn = (state: WishState): number => ('place' in state ? state.place : 0);
const isSame = (a: WishState, b: WishState): boolean => a.type === b.type && placeIn(a) === placeIn(b);

const version = 1;

function encodeEntry({ state, resource, locksHash, epoch, signer, member, index, wallMs }: Entry): Value {
  const entry = [version, state.type, resource, placeIn(state), locksHash, epoch, signer, member, index];
  return wallMs === undefined ? entry : [...entry, wallMs];
}

/** Any writer can put anything there. */
function decodeEntry(wish: string, value: Value): Entry | undefined {
  if (!Array.isArray(value) || value[0] !== version || !isName(wish)) return undefined;
  const [, type, resource, place, locksHash, epoch, signer, member, index, at] = value as readonly unknown[];
  if (!isName(resource) || !isName(locksHash) || !isName(signer)) return undefined;
  if (!isCount(place) || !isCount(epoch) || !isCount(member) || !isCount(index)) return undefined;
  const entry = {
    wish,
    resource,
    locksHash,
    epoch,
    signer,
    member,
    index,
    wallMs: isCount(at) ? at : undefined,
  };
  if (type === 'taken' || type === 'cancelled' || type === 'expired') return { ...entry, state: { type } };
  const isPlace = place >= 1 && place <= placesMax;
  return type === 'confirmed' && isPlace ? { ...entry, state: { type, place } } : undefined;
}
const isName = (value: unknown): value is string =>
  typeof value === 'string' && value.length <= nameLengthMax;
const isCount = (value: unknown): value is number =>
  Number.isInteger(value) && (value as number) >= 0 && (value as number) <= counterMax;
