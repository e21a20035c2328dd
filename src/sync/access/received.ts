/**
 * The access lists that a device has received, from anybody and on any path, and their **receipts**: a listed
 * device's signed statement that it has the new key. For an **offer**, a list that each member must accept or
 * decline, a receipt shows acceptance. Each record is verified once. `succession.ts` decides which list the
 * device adopts.
 */
import type { BatchId, SpaceId } from '../../base/ids.ts';
import { accessRecordsMax } from '../../base/limits.ts';
import type { Ciphers } from './key-rotation.ts';
import {
  decodeRecord,
  isSigned,
  type AccessList,
  type AccessRecord,
  type PublicKey,
  type Receipt,
} from './records.ts';
import type { LeftBehind, Succession } from './succession.ts';

export class ReceivedRecords {
  readonly #ciphers: Ciphers;
  readonly #spaceId: SpaceId;
  readonly #accessLists = new Map<BatchId, AccessList>();
  /** One for each signer and access list. */
  readonly #receipts = new Map<string, Receipt>();
  /**
   * Records of editing links, and of the devices that entered by them. They may show that the signer of an
   * offer is a writer.
   */
  readonly #admissions = new Map<string, AccessRecord>();

  constructor(ciphers: Ciphers, spaceId: SpaceId) {
    this.#ciphers = ciphers;
    this.#spaceId = spaceId;
  }

  get accessLists(): AccessList[] {
    return [...this.#accessLists.values()];
  }
  get receipts(): Receipt[] {
    return [...this.#receipts.values()];
  }
  get admissions(): AccessRecord[] {
    return [...this.#admissions.values()];
  }
  has(id: BatchId): boolean {
    return this.#accessLists.has(id);
  }

  /** Adds a record that was verified before. */
  add(record: AccessRecord): void {
    if (record.type === 'lock') this.#accessLists.set(record.batch.id, record);
    else if (record.type === 'receipt') this.#receipts.set(keyOf(record), record);
  }

  /** Receives untrusted bytes. A receipt counts only if its signer `isKnown`. False: nothing was new. */
  receive(batches: readonly Uint8Array[], isKnown: (signer: PublicKey) => boolean): boolean {
    const isNew = (record: AccessRecord): boolean => {
      if (record.type !== 'receipt') return record.type === 'lock' && !this.has(record.batch.id);
      const isOfAccessLists = record.under.length > 0 && record.under.every(id => this.has(id));
      return isOfAccessLists && !this.#receipts.has(keyOf(record)) && isKnown(record.signer);
    };
    let isNews = false;
    for (const bytes of batches) {
      const record = decodeRecord(this.#ciphers.crypto, this.#spaceId, bytes);
      const isAdmission = record?.type === 'link' || record?.type === 'entry';
      if (isAdmission && !this.#admissions.has(record.batch.id) && isSigned(this.#ciphers.curves, record)) {
        this.#admissions.set(record.batch.id, record);
        isNews = true;
      }
      if (record === undefined || !isNew(record) || !isSigned(this.#ciphers.curves, record)) continue;
      this.add(record);
      isNews = true;
    }
    return isNews;
  }

  /** Drops the oldest beyond the limit, except those that are `needed`. */
  trim(needed: readonly AccessRecord[]): void {
    for (const records of [this.#accessLists, this.#receipts, this.#admissions] as Map<
      string,
      AccessRecord
    >[])
      for (const [key, record] of records)
        if (records.size > accessRecordsMax && !needed.includes(record)) records.delete(key);
  }
}

const keyOf = ({ signer, under }: Receipt): string => `${signer} ${under[0] ?? ''}`;

/** What a device must still know when it next opens, perhaps offline. */
export function newsOf(
  { line: chain, leftOut, offer }: Succession,
  leftBehind: LeftBehind | undefined,
): AccessRecord[] {
  const { line: other = [], acceptance } = leftBehind ?? {};
  return [...(leftOut ? chain : []), ...(offer?.line ?? []), ...other, ...(acceptance ? [acceptance] : [])];
}
