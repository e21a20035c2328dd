/**
 * What a device knows about the parts (uploads) of one mailbox: the host's latest list, and what each part
 * holds. It learns that by reading the part, from a writer's **listing** (a part that describes others), or
 * from a **label** (the same for one new part, sent with its announcement).
 */
import { fromHex } from '../../base/bytes.ts';
import type { ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { BatchLog } from '../../sync/batch-log.ts';
import type { Batch } from '../../sync/batch.ts';
import type { Numbered } from '../../sync/branches.ts';
import { countIn, Coverage, endOf, isLogged, type FirstIn, type Run, type LinkedRun } from './coverage.ts';
import { mayBeListing, type Listing, type PartKind, type Summary } from './listing.ts';
import type { Part } from './messages.ts';
import type { Log } from './ports.ts';

/** A batch outside a pack has more bytes than this. */
const singleBytesMin = 128;
/** Labels wait for the next fetch, and a class uploads fewer parts than this in between. */
const labelsMax = 256;

/** A part of which some batches are not in our log yet. */
export interface Unsettled {
  readonly batches: readonly Batch[];
  /** `runs`: what the pack has proved to hold of the log. */
  readonly packs: { readonly bytes: Uint8Array; runs: readonly LinkedRun[]; isSettled: boolean }[];
  /** How often the replica has refused all that it could have accepted. */
  refusals: number;
}

export class Inventory {
  /** As the host last listed them, with our uploads since. */
  parts: readonly Part[] = [];
  /** By part. The log has all of their runs. */
  readonly summaries: Map<string, Summary>;
  readonly unsettled = new Map<string, Unsettled>();
  /** By the part that holds it. */
  readonly listings = new Map<string, Listing>();
  /** How many of the log's batches the mailbox holds, as of the last `count`. */
  covered = 0;
  readonly batchLog: BatchLog;
  /** This device's key, in hex. */
  readonly device: string;
  readonly #log: Log;
  readonly #firstIn: FirstIn | undefined;
  /** By part, the oldest first: verified labels of parts that no fetch has listed yet. */
  readonly #labels = new Map<string, Summary>();

  constructor(log: Log, device: string, noted: Iterable<[string, Summary]>, firstIn?: FirstIn) {
    this.#firstIn = firstIn;
    this.#log = log;
    this.batchLog = log.batchLog;
    this.device = device;
    // The disk may have lost what was ingested, or another tab ingested it.
    this.summaries = new Map([...noted].filter(([, { runs }]) => runs.every(run => isLogged(log, run))));
  }

  setParts(parts: readonly Part[]): void {
    this.parts = parts;
    const listed = new Set(parts.map(({ id }) => id));
    for (const byId of [this.summaries, this.unsettled, this.listings])
      for (const id of byId.keys()) if (!listed.has(id)) byId.delete(id);
    this.count();
  }
  count(): void {
    this.covered = this.coverage().count;
  }

  /** Whether its summary is final. */
  isSettled({ id, isLock }: Part): boolean {
    return !isLock && this.summaries.has(id) && !this.unsettled.has(id) && !this.listings.has(id);
  }
  runsOf({ id }: Part): readonly Run[] {
    return this.summaries.get(id)?.runs ?? [];
  }
  kindOf(part: Part): PartKind {
    return (
      this.summaries.get(part.id)?.kind ??
      (part.size < singleBytesMin * countIn(this.runsOf(part)) ? 'packs' : 'singles')
    );
  }

  isWriter(device = ''): boolean {
    return device === this.device || (device !== '' && this.#log.gate?.mayWrite(fromHex(device)) !== false);
  }
  /** The parts that can hold batches. An owner can withdraw its parts, so only those of writers are relied on. */
  reliableParts(kind?: PartKind): Part[] {
    return this.parts.filter(
      part =>
        !part.isLock &&
        this.isWriter(this.summaries.get(part.id)?.device) &&
        this.summaries.get(part.id)?.kind !== 'acknowledgements' &&
        (kind === undefined || this.kindOf(part) === kind),
    );
  }
  coverage(parts: readonly Part[] = this.reliableParts()): Coverage {
    return new Coverage(
      this.batchLog,
      parts.flatMap(part => this.runsOf(part)),
      this.#firstIn,
    );
  }

  /** What the mailbox held when it was last listed, which may have been in an earlier visit. */
  lastKnown(): ReadonlyVectorClock {
    const summaries = [...this.summaries.values()].filter(({ device }) => this.isWriter(device));
    return new Coverage(
      this.batchLog,
      summaries.flatMap(({ runs }) => runs),
    ).prefixes();
  }

  writersListings(): Listing[] {
    return this.reliableParts('listing').flatMap(({ id }) => this.listings.get(id) ?? []);
  }

  addLabel(id: string, summary: Summary): void {
    this.#labels.set(id, summary);
    for (const oldest of [...this.#labels.keys()].slice(0, -labelsMax)) this.#labels.delete(oldest);
  }
  labelledKindOf(id: string): PartKind | undefined {
    return this.#labels.get(id)?.kind;
  }
  /**
   * By part: the labels by which a writer states that a part holds only batches that the log has (MAIL26).
   */
  coveredLabels(): Map<string, Summary> {
    return new Map(
      [...this.#labels].filter(
        ([, { device, kind, runs }]) =>
          kind !== 'listing' &&
          kind !== 'acknowledgements' &&
          this.isWriter(device) &&
          runs.every(run => isLogged(this.#log, run)),
      ),
    );
  }

  /** The batches that `believeListings` will ask the log for. */
  claimedEnds(): Numbered[] {
    const claims = [...claimsOf(this.writersListings())].filter(([id]) => !this.summaries.has(id));
    return claims.flatMap(([, { runs }]) => runs.map(endOf));
  }
  /** Trusts a writer's listing for the parts whose batches the log has already (MAIL17). */
  believeListings(): void {
    const claims = new Map([...this.coveredLabels(), ...claimsOf(this.writersListings())]);
    for (const part of this.parts) {
      const claim =
        part.isLock || mayBeListing(part) || this.summaries.has(part.id) ? undefined : claims.get(part.id);
      if (claim?.runs.every(run => isLogged(this.#log, run)) === true) this.summaries.set(part.id, claim);
      if (this.summaries.has(part.id)) this.#labels.delete(part.id);
    }
  }

  /**
   * Which of these parts to fetch next: access parts and listings, then packs, which may make the others
   * needless. Anybody's listing may set that order, since a joiner does not know the writers yet.
   */
  firstOf(unread: readonly Part[]): readonly Part[] {
    const claims = claimsOf(this.listings.values());
    const ofKind = (kind: PartKind | undefined) => unread.filter(({ id }) => claims.get(id)?.kind === kind);
    const first = unread.some(mayBeListing) ? unread.filter(mayBeListing) : ofKind('packs');
    return first.length > 0 ? [...unread.filter(({ isLock }) => isLock), ...first] : unread;
  }
}

/** By part id. */
export const claimsOf = (listings: Iterable<Listing>): Map<string, Summary> =>
  new Map([...listings].flatMap(({ summaries }) => [...summaries]));
