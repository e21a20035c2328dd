/**
 * Replaces the single batches of a long history in a mailbox by packs, which are compressed runs of them (MAIL16).
 * It also uploads a **listing**, which says what each part (upload) holds, and a **checkpoint**, a signed
 * state from which joiners can start. Nobody waits for any of this.
 */
import { countIn } from './coverage.ts';
import { type Inventory, claimsOf } from './inventory.ts';
import { encodeListing, type Summary, type Listing } from './listing.ts';
import type { Part } from './messages.ts';
import { isFull } from './parts.ts';
import { type Log, type MailboxFailure, type MailboxPorts, type Steps, wait } from './ports.ts';
import type { Uploader } from './uploader.ts';

/** Packing costs two uploads, so it waits for this many single batches: about 50 kB of keystrokes. */
const looseMax = 256;

export class Archive {
  readonly #ports: MailboxPorts;
  readonly #log: Log;
  readonly #inventory: Inventory;
  readonly #uploader: Uploader;
  /** The ids of the other devices' listings at the last step. */
  #othersListings = '';
  /** The line broke before the mailbox had all pieces of our checkpoint. */
  #isCheckpointBroken = false;

  constructor(ports: MailboxPorts, log: Log, inventory: Inventory, uploader: Uploader) {
    this.#ports = ports;
    this.#log = log;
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
    const failure =
      unpacked.length >= Math.min(history.unit, looseMax)
        ? yield* uploader.putAll(unpacked, batches => uploader.itemsOf(batches, true), 'packs', mustYield)
        : undefined;
    if (failure !== undefined) return isFull(failure) && (yield* this.makeRoom());
    const hasUploaded = inventory.parts !== before;
    if (mustYield()) return true;
    return (yield* this.list()) === undefined && hasUploaded;
  }

  /** Withdraws our single batches that packs hold too, or else our checkpoint, and tells others that room is short. False if that frees nothing. */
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

  /** Renews our checkpoint after a unit of new packs, and our listing if enough is in no listing yet. */
  *list(): Steps<MailboxFailure | undefined> {
    const inventory = this.#inventory;
    const { unit = Infinity } = this.#ports.history?.() ?? {};
    const redundant = yield* this.#redundantParts();
    const unlisted = this.#unlistedBy(inventory.writersListings());
    const isDue = redundant.length > 0 || countIn(unlisted.flatMap(part => inventory.runsOf(part))) >= unit;
    // While people type, the log is ahead of the mailbox, and a checkpoint has to wait.
    const parts = inventory.reliableParts();
    const later = parts
      .slice(parts.findLastIndex(part => inventory.kindOf(part) === 'checkpoint') + 1)
      .flatMap(part => (inventory.kindOf(part) === 'packs' ? inventory.runsOf(part) : []));
    const before = inventory.parts;
    if (
      (this.#isCheckpointBroken || countIn(later) >= unit) &&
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
}
