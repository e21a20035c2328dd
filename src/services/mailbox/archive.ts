/**
 * Stores a long history in a mailbox twice: in packs (compressed runs of batches), which is what joiners
 * fetch, and as single batches, for the signatures that packs omit (MAIL16).
 * It also uploads a **listing**, which says what each part (upload) holds, and a **checkpoint**, a signed
 * state from which joiners can start. Nobody waits for any of this.
 */
import { concatBytes } from '../../base/bytes.ts';
import type { BatchId } from '../../base/ids.ts';
import { type Batch, decodeBatch, isSigned } from '../../sync/batch.ts';
import { countIn, runsOf } from './coverage.ts';
import { type Inventory, claimsOf } from './inventory.ts';
import type { MailboxKeys } from './keys.ts';
import { encodeListing, type Summary, type Listing } from './listing.ts';
import type { Part } from './messages.ts';
import { fetchParts, isFull } from './parts.ts';
import { type Log, type MailboxFailure, type MailboxPorts, type Steps, wait } from './ports.ts';
import type { Uploader } from './uploader.ts';

/** Units of single batches in one step. */
const unitsAtOnce = 8;
/** Up to this many, packing a compacted space's last batches saves less than a listing takes. */
const compactedLooseMax = 64;

export class Archive {
  readonly #ports: MailboxPorts;
  readonly #log: Log;
  readonly #keys: MailboxKeys;
  readonly #inventory: Inventory;
  readonly #uploader: Uploader;
  /** The ids of the other devices' listings at the last step. */
  #othersListings = '';
  /** The line broke before the mailbox had all pieces of our checkpoint. */
  #isCheckpointBroken = false;
  /** By part, for the last run that was asked for: the signature of each batch. */
  #signatures = new Map<string, ReadonlyMap<BatchId, Uint8Array>>();

  constructor(ports: MailboxPorts, log: Log, keys: MailboxKeys, inventory: Inventory, uploader: Uploader) {
    this.#ports = ports;
    this.#log = log;
    this.#keys = keys;
    this.#inventory = inventory;
    this.#uploader = uploader;
  }

  /** The log indexes of the stored batches that no pack in the mailbox holds. */
  unpacked(): Uint32Array {
    return this.#inventory.coverage(this.#inventory.reliableParts('packs')).gaps(this.#log.durableClock);
  }

  get #isTight(): boolean {
    return this.#inventory.writersListings().some(({ isTight }) => isTight);
  }

  /**
   * Does some of what is due, and stops between two parts once it `mustYield` to a new edit. True if it should be
   * called again soon. A failure is left to the next call.
   */
  *step(mustYield = (): boolean => false): Steps<boolean> {
    const history = this.#ports.history?.();
    if (history === undefined) return false;
    const inventory = this.#inventory;
    const uploader = this.#uploader;
    const { unit, isCompacted, summary } = history;
    const own = yield* uploader.ownParts();
    // Two devices that work at once would upload the same batches twice.
    const others = inventory
      .reliableParts('listing')
      .flatMap(part => (own.includes(part) ? [] : part.id))
      .join();
    const isOtherAtWork = others !== this.#othersListings;
    this.#othersListings = others;
    if (isOtherAtWork) return false;

    const before = inventory.parts;
    const unpacked = this.unpacked();
    let failure: MailboxFailure | undefined;
    if (unpacked.length >= (isCompacted ? Math.min(unit, compactedLooseMax) : unit))
      failure = yield* uploader.putAll(
        unpacked,
        batches => uploader.itemsOf(batches, true),
        'packs',
        mustYield,
      );
    else if (!isCompacted && !this.#isTight) {
      const lacking = inventory.coverage(inventory.reliableParts('singles')).gaps(summary.clock);
      const some = lacking.subarray(0, unitsAtOnce * unit);
      failure = yield* uploader.putAll(some, batches => batches.filter(isSigned), undefined, mustYield);
    }
    if (failure !== undefined) return isFull(failure) && (yield* this.makeRoom());
    const hasUploaded = inventory.parts !== before;
    if (mustYield()) return true;
    return (yield* this.list()) === undefined && hasUploaded;
  }

  /** Withdraws our single batches that packs hold too, or else our checkpoint, and tells others to add none. False if that frees nothing. */
  *makeRoom(): Steps<boolean> {
    const checkpoint = (yield* this.#uploader.ownParts()).filter(
      part => this.#inventory.kindOf(part) === 'checkpoint',
    );
    const singles = yield* this.#redundantParts();
    const redundant = singles.length > 0 ? singles : checkpoint;
    return redundant.length > 0 && (yield* this.#putListing(true, redundant)) === undefined;
  }

  /** Nobody withdraws packs for the sake of single batches, so two devices cannot each rely on the other. */
  *#redundantParts(): Steps<Part[]> {
    const inventory = this.#inventory;
    const packed = inventory.coverage(inventory.reliableParts('packs'));
    return (yield* this.#uploader.ownParts()).filter(part => {
      const runs = inventory.runsOf(part);
      return (
        inventory.kindOf(part) === 'singles' &&
        inventory.isSettled(part) &&
        runs.length > 0 &&
        runs.every(run => packed.has(run))
      );
    });
  }

  /** Renews our checkpoint after new packs, and our listing if enough is in no listing yet. */
  *list(): Steps<MailboxFailure | undefined> {
    const inventory = this.#inventory;
    const { unit = Infinity, isCompacted = false } = this.#ports.history?.() ?? {};
    const redundant = isCompacted || this.#isTight ? yield* this.#redundantParts() : [];
    const unlisted = this.#unlistedBy(inventory.writersListings());
    const isDue = redundant.length > 0 || countIn(unlisted.flatMap(part => inventory.runsOf(part))) >= unit;
    // While people type, the log is ahead of the mailbox, and a checkpoint has to wait.
    const kinds = inventory.reliableParts().map(part => inventory.kindOf(part));
    const before = inventory.parts;
    if (
      (this.#isCheckpointBroken || kinds.lastIndexOf('checkpoint') < kinds.lastIndexOf('packs')) &&
      inventory.covered >= unit &&
      (isDue || !this.#isTight)
    )
      yield* this.#putCheckpoint();
    if (!isDue && inventory.parts === before) return undefined;
    return yield* this.#putListing(this.#isTight, redundant);
  }

  /**
   * Covers only what the mailbox holds, so that a joiner can verify it from there (MAIL18). Without a
   * checkpoint, a joiner waits longer.
   */
  *#putCheckpoint(): Steps<void> {
    const inventory = this.#inventory;
    const pieces =
      (yield* wait(this.#ports.history?.()?.share(clock => inventory.coverage().covers(clock)))) ?? [];
    const earlier = (yield* this.#uploader.ownParts()).filter(
      part => inventory.kindOf(part) === 'checkpoint',
    );
    for (const bytes of pieces) {
      const failure = yield* this.#uploader.put([{ bytes, runs: [] }], earlier.splice(0), 'checkpoint');
      this.#isCheckpointBroken = failure === 'unreachable';
      if (failure !== undefined) return;
    }
  }

  #unlistedBy(listings: readonly Listing[]): Part[] {
    const inventory = this.#inventory;
    const claims = claimsOf(listings);
    return inventory.reliableParts().filter(part => inventory.isSettled(part) && !claims.has(part.id));
  }

  *#putListing(isTight: boolean, withdrawn: readonly Part[]): Steps<MailboxFailure | undefined> {
    const inventory = this.#inventory;
    const earlier = (yield* this.#uploader.ownParts()).filter(({ id }) => inventory.listings.has(id));
    const others = inventory
      .writersListings()
      .filter(listing => earlier.every(({ id }) => inventory.listings.get(id) !== listing));
    const summaries = new Map(
      this.#unlistedBy(others)
        .filter(part => !withdrawn.includes(part))
        .map(part => [
          part.id,
          { ...(inventory.summaries.get(part.id) as Summary), kind: inventory.kindOf(part) },
        ]),
    );
    const listing = { isTight, summaries };
    const failure = yield* this.#uploader.put(
      [{ bytes: encodeListing(listing), runs: [] }],
      [...earlier, ...withdrawn],
      'listing',
    );
    if (failure === undefined) inventory.listings.set((inventory.parts.at(-1) as Part).id, listing);
    return failure;
  }

  /** The signatures of a run of one log, unchecked and in one piece. Undefined unless the mailbox has them all. */
  *signaturesOf(batches: readonly Batch[]): Steps<Uint8Array | undefined> {
    const inventory = this.#inventory;
    const [run] = runsOf(batches);
    if (run === undefined) return undefined;
    const parts = inventory
      .reliableParts('singles')
      .filter(part =>
        inventory
          .runsOf(part)
          .some(({ replicaId, from, to }) => replicaId === run.replicaId && from < run.to && run.from < to),
      );
    if (!inventory.coverage(parts).has(run)) return undefined;
    const found = new Map([...this.#signatures].filter(([id]) => parts.some(part => part.id === id)));
    this.#signatures = found;
    const unread = parts.filter(({ id }) => !found.has(id));
    for (const [id, items] of yield* fetchParts(this.#ports, this.#keys, inventory.parts, unread)) {
      const decoded = items.map(bytes => decodeBatch(this.#ports.crypto, bytes));
      found.set(id, new Map(decoded.flatMap(one => (one.ok ? [[one.value.id, one.value.signature]] : []))));
    }
    const all = [...found.values()];
    const signatures = batches.flatMap(({ id }) => all.find(one => one.has(id))?.get(id) ?? []);
    return signatures.length === batches.length ? concatBytes(...signatures) : undefined;
  }
}
