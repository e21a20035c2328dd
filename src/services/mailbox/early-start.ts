/**
 * A joiner's first fetches: a writer's checkpoint (a signed state to start from), and then the history that
 * it covers (MAIL18). Until that is verified the log knows old batches only by their sequence numbers, so the
 * inventory records nothing of what these parts (uploads) hold.
 */
import { claimsOf, type Inventory } from './inventory.ts';
import type { MailboxKeys } from './keys.ts';
import type { PartKind } from './listing.ts';
import type { Part } from './messages.ts';
import { fetchParts } from './parts.ts';
import { wait, type MailboxPorts, type Steps } from './ports.ts';

/** About as many as one answer of the host holds. */
const partsAtOnce = 8;

export class EarlyStart {
  readonly #ports: MailboxPorts;
  readonly #keys: MailboxKeys;
  readonly #inventory: Inventory;
  /** The parts that the replica has been given. */
  readonly #given = new Set<string>();

  constructor(ports: MailboxPorts, keys: MailboxKeys, inventory: Inventory) {
    this.#ports = ports;
    this.#keys = keys;
    this.#inventory = inventory;
  }

  get isUnverified(): boolean {
    return this.#ports.history?.()?.unverified !== undefined;
  }

  /** The access parts and listings must have been read. Does nothing unless the replica is a joiner. */
  *run(): Steps<void> {
    const { parts, listings } = this.#inventory;
    if (this.#ports.wantsCheckpoint?.() === true) {
      const offers = parts
        .map(({ id }) => listings.get(id))
        .map(
          listing => listing && parts.filter(({ id }) => listing.summaries.get(id)?.kind === 'checkpoint'),
        );
      yield* this.#give(offers.findLast(pieces => pieces?.length) ?? []);
    }
    if (this.isUnverified && this.#ports.isServedByPeer?.() !== true) yield* this.#giveHistory();
  }

  *#giveHistory(): Steps<void> {
    const { parts, listings } = this.#inventory;
    const claims = claimsOf(listings.values());
    const ofKind = (kind: PartKind | undefined) =>
      parts.filter(({ id, isLock }) => !isLock && !listings.has(id) && claims.get(id)?.kind === kind);
    const packed = ofKind('packs').flatMap(({ id }) => claims.get(id)?.runs ?? []);
    const isPacked = ({ id }: Part): boolean =>
      claims
        .get(id)
        ?.runs.every(run =>
          packed.some(({ replicaId, to }) => replicaId === run.replicaId && run.to <= to),
        ) === true;
    // The latest changes come first, since the page shows without them.
    for (const group of [
      ofKind(undefined),
      ofKind('singles').filter(part => !isPacked(part)),
      ofKind('packs'),
      ofKind('singles'),
    ])
      for (let at = 0; at < group.length && this.isUnverified; at += partsAtOnce) {
        yield* this.#give(group.slice(at, at + partsAtOnce));
        yield* wait(this.#ports.verifyStored?.());
      }
  }

  *#give(parts: readonly Part[]): Steps<void> {
    const wanted = parts.filter(({ id }) => !this.#given.has(id));
    for (const [id, items] of yield* fetchParts(this.#ports, this.#keys, this.#inventory.parts, wanted)) {
      yield* wait(this.#ports.ingest(items));
      this.#given.add(id);
    }
  }
}
