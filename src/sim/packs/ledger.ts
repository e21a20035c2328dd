/** Records what authors have written and disks have stored, and checks each transaction and message against that. */
import { equalBytes } from '../../base/bytes.ts';
import type { BatchId } from '../../base/ids.ts';
import type { StoreTransaction } from '../../storage/store.ts';
import { decodeBatch, isPack, signatureBytes, type Batch } from '../../sync/batch.ts';
import { unbundled } from '../../sync/bundle.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { decodeSyncMessage } from '../../sync/messages.ts';
import { must, violationOf, type Violation } from '../checker.ts';
import type { VirtualDevice } from '../year/device.ts';
import { batchesInPacks } from '../year/unpack.ts';
import type { Tab } from './tab.ts';
import { compareHybridTime } from '../../clocks/hybrid-logical-clock.ts';

const positionOf = (replicaId: string, sequence: number): string => `${replicaId} ${String(sequence)}`;

export class Ledger {
  /** Every batch that its author has stored, in that order. */
  readonly written = new Map<BatchId, Batch>();
  /** The ids in each pack that was ever stored, by its key. */
  readonly contents = new Map<string, readonly BatchId[]>();
  /** By a device's keys, which its copies share: the positions that it has ever stored. */
  readonly #stored = new Map<VirtualDevice['device'], Set<string>>();
  /** The runtime would catch what a hook throws, so the first violation waits here for `check`. */
  #violation: Violation | undefined;

  watch(device: VirtualDevice): void {
    device.disk.onCommit = transaction => {
      this.#violation ??= violationOf(() => this.#committing(device, transaction));
    };
  }

  #committing(device: VirtualDevice, transaction: StoreTransaction): void {
    const { batches = [], heads = [], packs = [], packed = [] } = transaction;
    const where = (): string => `on the disk of ${device.name}`;
    for (const { batchId, bytes } of batches) {
      const own = heads.some(head => head.batchId === batchId) && decodeBatch(nobleCrypto, bytes.slice());
      if (own && own.ok) {
        const { previous, stamp } = own.value;
        const before = previous && this.written.get(previous);
        must(!before || compareHybridTime(before.stamp, stamp) < 0, 'the stamps of a log rise', where);
        this.written.set(batchId, own.value);
      }
      const genuine = this.written.get(batchId)?.signature ?? new Uint8Array();
      must(equalBytes(genuine, bytes.subarray(-signatureBytes)), 'every stored signature is genuine', where);
      this.#noteStored(device, batchId);
    }
    for (const pack of packs) {
      const ids = batchesInPacks([pack]).map(({ id }) => id);
      must(
        ids.every(id => this.written.has(id)),
        'nothing forged is stored',
        where,
      );
      if (ids.length > 0) this.contents.set(pack.key, ids);
      for (const id of ids) this.#noteStored(device, id);
    }
    for (const { batchId } of packed)
      must(
        packs.some(({ key }) => this.contents.get(key)?.includes(batchId)),
        'a pack holds what it replaces',
        where,
      );
  }

  #noteStored({ device }: VirtualDevice, id: BatchId): void {
    const { replicaId, sequence } = this.written.get(id) as Batch;
    this.#stored.set(
      device,
      (this.#stored.get(device) ?? new Set<string>()).add(positionOf(replicaId, sequence)),
    );
  }

  /** An honest tab sends a message. */
  sending({ name }: Tab, bytes: Uint8Array): void {
    this.#violation ??= violationOf(() => {
      for (const one of unbundled(bytes)) {
        const message = decodeSyncMessage(one);
        if (message.ok && message.value.type === 'batches')
          checkItems(message.value.batches, `a message of ${name}`);
      }
    });
  }

  check(tabs: readonly Tab[]): void {
    if (this.#violation !== undefined) throw this.#violation;
    const logs = new Set<string>([...this.written.values()].map(({ replicaId }) => replicaId));
    for (const viewer of tabs)
      for (const { name, device, runtime } of tabs)
        for (const [log, count] of viewer.runtime.replica.ackedBy(runtime.replica.deviceId) ?? [])
          must(
            // A branch of a fork has another name than its batches.
            count === 0 ||
              !logs.has(log) ||
              this.#stored.get(device.device)?.has(positionOf(log, count - 1)) === true,
            'a copy counts only what it has stored',
            () => `${viewer.name} counts ${name} for ${positionOf(log, count - 1)}`,
          );
  }
}

/** The items of a message, a backup or a mailbox's part. */
export function checkItems(items: readonly Uint8Array[], where: string): void {
  for (const item of items)
    if (!isPack(item))
      must(
        item.subarray(-signatureBytes).some(byte => byte !== 0),
        'a single batch has its signature',
        () => `in ${where}`,
      );
}
