/**
 * Records what members have really written, stored and uploaded, and checks the invariants that follow from
 * it.
 */
import { equalBytes } from '../../base/bytes.ts';
import type { BatchId } from '../../base/ids.ts';
import { mailboxKeysOf, voucherBytes } from '../../services/mailbox/keys.ts';
import { partIdOf, type Put } from '../../services/mailbox/messages.ts';
import type { StoreTransaction } from '../../storage/store.ts';
import { decodeBackup } from '../../sync/backup.ts';
import {
  namedBy,
  decodeBatch,
  isPack,
  isSigned,
  signatureBytes,
  signedMessage,
  type Batch,
} from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { decodePack } from '../../sync/packs/pack.ts';
import { must } from '../checker.ts';
import { isSignedBy } from '../signer.ts';
import type { VirtualDevice } from '../year/device.ts';
import type { VirtualHost } from '../year/host.ts';
import { batchesInPacks } from '../year/unpack.ts';

export class MailboxChecker {
  /** Every batch that a device has signed and stored, in that order. */
  readonly written = new Map<BatchId, Batch>();
  /** The genuine batches in each part that a member has uploaded. */
  readonly #uploaded = new Map<string, readonly BatchId[]>();
  /** What each member has stored, and how many of these a power cut cannot lose. */
  readonly #disks = new Map<VirtualDevice, { readonly batches: Batch[]; synced: number }>();

  #diskOf(member: VirtualDevice) {
    const disk = this.#disks.get(member) ?? { batches: [], synced: 0 };
    this.#disks.set(member, disk);
    return disk;
  }

  stored(member: VirtualDevice, { batches = [], packs = [], durability }: StoreTransaction): void {
    const disk = this.#diskOf(member);
    for (const { batchId, bytes } of batches) {
      const known = this.written.get(batchId);
      for (const batch of known && equalBytes(known.bytes, bytes) ? [known] : batchesOf(bytes.slice())) {
        if (!known && isSignedBy(member.device.deviceKey, signedMessage(batch.id), batch.signature))
          this.written.set(batch.id, batch);
        disk.batches.push(batch);
      }
    }
    disk.batches.push(...batchesInPacks(packs));
    if (durability === 'strict') disk.synced = disk.batches.length;
  }
  lostPower(member: VirtualDevice): void {
    const disk = this.#diskOf(member);
    disk.batches.length = disk.synced;
  }
  /** Returns whether the part has a pack. */
  uploaded({ owner, bytes }: Put): boolean {
    const backup = decodeBackup(bytes.subarray(voucherBytes + signatureBytes));
    const items = backup.ok ? backup.value.batches : [];
    const ids = items.flatMap(batchesOf).flatMap(batch => (this.#isGenuine(batch) ? batch.id : []));
    this.#uploaded.set(partIdOf(nobleCrypto, owner, bytes), ids);
    return items.some(isPack);
  }

  checkOpened(member: VirtualDevice): void {
    const owed = new Set(this.#diskOf(member).batches.map(({ id }) => id));
    // A pack is stored whole, perhaps before all that its later batches build on.
    for (const [id, batch] of this.written)
      if (!namedBy(batch).every(named => owed.has(named))) owed.delete(id);
    for (const batch of this.written.values())
      must(
        !owed.has(batch.id) || member.runtime.replica.has(batch.id, batch),
        'no device loses anything',
        () => `${member.name} has lost batch ${batch.id}`,
      );
  }
  checkStored(member: VirtualDevice): void {
    for (const batch of this.#diskOf(member).batches)
      must(
        this.#isGenuine(batch),
        'nothing forged is accepted',
        () => `${member.name} has stored batch ${batch.id}`,
      );
  }
  /** "You can close this device" must rest on parts that members have uploaded, and the host lists. */
  checkAcknowledged({ runtime }: VirtualDevice, host: VirtualHost): void {
    const parts = host.partsOf(mailboxKeysOf(nobleCrypto, runtime.keys.storage).name);
    const there = new Set(parts.flatMap(({ id }) => this.#uploaded.get(id) ?? []));
    for (const [id, batch] of this.written)
      must(
        there.has(id) || !runtime.replica.has(id, batch),
        'what is reported as in the mailbox is there',
        () => `no member’s part holds batch ${id}`,
      );
  }

  /** Only inside a pack may it lack its signature. */
  #isGenuine(batch: Batch): boolean {
    const genuine = this.written.get(batch.id);
    if (genuine === undefined) return false;
    return equalBytes(genuine.signature, batch.signature) || (batch.pack !== undefined && !isSigned(batch));
  }
}

function batchesOf(bytes: Uint8Array): Batch[] {
  const decoded = isPack(bytes) ? decodePack(nobleCrypto, bytes) : decodeBatch(nobleCrypto, bytes);
  return decoded.ok ? [decoded.value].flat() : [];
}
