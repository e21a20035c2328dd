/** A device's attached files in memory. Nothing here waits for a thread, so virtual time can pass. */
import { concatBytes } from '../../base/bytes.ts';
import type { FileEngine } from '../../space/files/file-driver.ts';
import { Running } from '../../space/files/running.ts';
import {
  applyChange,
  type CopyChange,
  type CopyRecord,
  type FileId,
  type FileStore,
  type UpdateResult,
} from '../../storage/file-store.ts';
import { nobleCrypto } from '../../base/crypto.ts';

export class MemoryBlob extends Blob {
  readonly #bytes: Uint8Array<ArrayBuffer>;

  constructor(bytes: Uint8Array<ArrayBuffer>) {
    super([bytes]);
    this.#bytes = bytes;
  }
  override slice(start?: number, end?: number): Blob {
    return new MemoryBlob(this.#bytes.slice(start, end));
  }
  override arrayBuffer(): Promise<ArrayBuffer> {
    return Promise.resolve(this.#bytes.buffer);
  }
}

export class VirtualFileStore {
  readonly records = new Map<FileId, CopyRecord>();
  readonly #pieces = new Map<FileId, Uint8Array[]>();
  readonly #isFull: () => boolean;

  constructor(isFull: () => boolean) {
    this.#isFull = isFull;
  }

  /** For one run of the device. */
  engine(): FileEngine {
    let isClosed = false;
    const store: FileStore<Blob> = {
      load: () => Promise.resolve([...this.records.values()]),
      update: (id, change) => Promise.resolve(isClosed ? { type: 'failed' } : this.#update(id, change)),
      read: (id, index) => Promise.resolve(this.#pieces.get(id)?.[index]),
      blob: id => Promise.resolve(new MemoryBlob(concatBytes(...(this.#pieces.get(id) ?? []).slice(1)))),
      freeBytes: () => Promise.resolve(this.#isFull() ? 0 : Infinity),
      watch: events => events.elected(true),
      close: () => Promise.resolve(void (isClosed = true)),
    };
    const hash = (bytes: Uint8Array) => Promise.resolve(nobleCrypto.sha256(bytes));
    return {
      Running: { start: driver => Running.start(driver, store, hash) },
      openStore: () => Promise.resolve(store),
    };
  }

  #update(id: FileId, change: CopyChange): UpdateResult {
    const applied = applyChange(id, this.records.get(id), change);
    if (applied === undefined) return { type: 'refused', record: this.records.get(id) };
    if (change.type === 'piece' && this.#isFull()) return { type: 'full' };
    const { record, erases = false } = applied;
    const pieces = erases ? [] : (this.#pieces.get(id) ?? []);
    if (change.type === 'piece') pieces[change.index] = change.bytes.slice();
    this.#pieces.set(id, pieces);
    if (record === undefined) this.records.delete(id);
    else this.records.set(id, record);
    return { type: 'done', record };
  }
}
