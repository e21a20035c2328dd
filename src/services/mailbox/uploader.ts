/**
 * Uploads batches of the log to a mailbox, split into parts, singly or as packs (compressed runs). It records
 * in the inventory what each part holds.
 */
import { equalBytes } from '../../base/bytes.ts';
import { packBatchesMax, transferBytesTarget } from '../../base/limits.ts';
import { type Batch, isPack, isSigned } from '../../sync/batch.ts';
import type { Item } from '../../sync/packs/items.ts';
import type { Inventory } from './inventory.ts';
import type { MailboxKeys } from './keys.ts';
import { type PartKind, type Summary, listingSizeUnit } from './listing.ts';
import { contentOf, encodePart, putBytes, runsOfAll, type Content } from './parts.ts';
import { wait, type MailboxFailure, type MailboxPorts, type Steps } from './ports.ts';
import type { Part } from './messages.ts';

/** A part is read only when it is whole. A single batch or pack may be larger. */
export const partBytesTarget = transferBytesTarget;

const isSame = (some: readonly Content[], others: readonly Content[]): boolean =>
  some.length === others.length &&
  some.every(({ bytes }, at) => equalBytes(bytes, (others[at] as Content).bytes));

export class Uploader {
  readonly #ports: MailboxPorts;
  readonly #keys: MailboxKeys;
  readonly #inventory: Inventory;
  /** The last part, until the host has it. Only the same bytes can resume its upload. */
  #unsent: { readonly contents: readonly Content[]; readonly bytes: Uint8Array } | undefined;

  constructor(ports: MailboxPorts, keys: MailboxKeys, inventory: Inventory) {
    this.#ports = ports;
    this.#keys = keys;
    this.#inventory = inventory;
  }

  *ownParts(): Steps<Part[]> {
    const { owner } = yield* wait(this.#ports.uploadKey(this.#keys.name));
    return this.#inventory.parts.filter(part => part.owner === owner);
  }

  /** A batch that lacks its signature goes in a pack in any case. */
  itemsOf(batches: readonly Batch[], packs?: boolean): (Batch | Item)[] {
    return this.#ports.history?.()?.itemsOf(batches, packs) ?? batches.filter(isSigned);
  }

  /** Reads the batches at `logIndexes` a pack at a time, and uploads a part whenever one is full, until it `mustYield`. */
  *putAll(
    logIndexes: Uint32Array,
    itemsOf: (batches: Batch[]) => readonly (Batch | Item)[],
    kind?: PartKind,
    mustYield = (): boolean => false,
  ): Steps<MailboxFailure | undefined> {
    const sentPacks = new Set<string>();
    let part: Content[] = [];
    let size = 0;
    for (let done = 0; done < logIndexes.length;) {
      const read = yield* wait(this.#ports.readSome([...logIndexes.subarray(done, done + packBatchesMax)]));
      done += read.length;
      for (const item of itemsOf(read.filter(batch => batch !== undefined))) {
        if (part.length > 0 && size + item.bytes.length > partBytesTarget) {
          const failure = yield* this.put(part, [], kind);
          if (failure !== undefined || mustYield()) return failure;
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
    return part.length > 0 ? yield* this.put(part, [], kind) : undefined;
  }

  /** The contents are chosen before the key is checked, so none is from after a key rotation. */
  *put(
    contents: readonly Content[],
    replaced: readonly Part[],
    kind: PartKind = contents.some(({ bytes }) => isPack(bytes)) ? 'packs' : 'singles',
    acknowledged?: Summary['acknowledged'],
  ): Steps<MailboxFailure | undefined> {
    const inventory = this.#inventory;
    if (!(yield* wait(this.#ports.isKeyCurrent()))) return 'locked';
    const seenLocks = inventory.parts.flatMap(({ id, isLock }) =>
      isLock && inventory.summaries.has(id) ? id : [],
    );
    const replaces = replaced.map(({ id }) => id);
    const sizeUnit = kind === 'listing' ? listingSizeUnit : 1;
    const summary = {
      device: inventory.device,
      runs: runsOfAll(contents),
      kind,
      ...(acknowledged && { acknowledged }),
    };
    const unsent = this.#unsent;
    const bytes =
      unsent !== undefined && isSame(unsent.contents, contents)
        ? unsent.bytes
        : yield* encodePart(this.#ports, this.#keys, contents, sizeUnit);
    this.#unsent = { contents, bytes };
    const part = yield* putBytes(this.#ports, this.#keys, bytes, {
      isLock: false,
      replaces,
      seenLocks,
      summary,
    });
    if (typeof part === 'string') return part;
    this.#unsent = undefined;
    inventory.summaries.set(part.id, summary);
    inventory.setParts([
      ...inventory.parts.filter(({ id }) => id !== part.id && !replaces.includes(id)),
      part,
    ]);
    return undefined;
  }
}
