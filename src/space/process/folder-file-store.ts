/**
 * The bytes of a space's files in a folder: `ID/data` is the file itself, beside its `manifest` and
 * its `record.json`. There is no transaction over them, so bytes are synced before the record that
 * counts them, and erased after it.
 */
import { constants, openAsBlob } from 'node:fs';
import { mkdir, open, readdir, readFile, rm, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import { fromHex, toHex } from '../../base/bytes.ts';
import { isBatchId as isHash } from '../../base/ids.ts';
import { standardLayout } from '../../services/files/layout.ts';
import { applyChange } from '../../storage/file-store.ts';
import type { CopyChange, CopyRecord, FileId, FileStore, UpdateResult } from '../../storage/file-store.ts';
import { storeFile } from './device.ts';
import { parseChecksummedJson, checksummedJson } from './checksummed-json.ts';
import { isOutOfRoom } from './durable-files.ts';

/** The log is on the same disk. */
const reserveBytes = 200 * 1024 * 1024;

const codeOf = (error: unknown): unknown => error instanceof Error && 'code' in error && error.code;

/** Only the process that has the space's log open may open it. */
export class FolderFileStore implements FileStore<Blob> {
  readonly #folder: string;
  readonly #records = new Map<FileId, CopyRecord>();
  #writing: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  private constructor(folder: string) {
    this.#folder = folder;
  }

  static async open(folder: string): Promise<FolderFileStore> {
    const store = new FolderFileStore(folder);
    await mkdir(folder, { recursive: true, mode: 0o700 });
    for (const id of (await readdir(folder)).filter(isHash)) {
      // Without a readable record the file is fetched again, over what is there.
      const record = await readFile(join(folder, id, 'record.json'), 'utf8')
        .then(text => parseChecksummedJson(text) as Omit<CopyRecord, 'bitmap'> & { bitmap: string })
        .then(read => ({ ...read, bitmap: fromHex(read.bitmap) }))
        .catch(() => undefined);
      if (record?.id === id) store.#records.set(id, record);
    }
    return store;
  }

  load(): Promise<CopyRecord[]> {
    return Promise.resolve([...this.#records.values()]);
  }

  update(id: FileId, change: CopyChange): Promise<UpdateResult> {
    if (this.#isClosed) return Promise.resolve({ type: 'failed' });
    const updated = this.#writing
      .then(() => this.#apply(id, change))
      .catch((error: unknown): UpdateResult => ({ type: isOutOfRoom(error) ? 'full' : 'failed' }));
    this.#writing = updated;
    return updated;
  }
  async #apply(id: FileId, change: CopyChange): Promise<UpdateResult> {
    const before = this.#records.get(id);
    const applied = applyChange(id, before, change);
    if (applied === undefined) return { type: 'refused', record: before };
    const { record, erases } = applied;
    const folder = join(this.#folder, id);
    const recordFile = join(folder, 'record.json');
    if (erases === true) {
      // The record goes first, and nothing has to be written for that: the disk may be full.
      await rm(recordFile, { force: true });
      this.#records.delete(id);
      await rm(folder, { recursive: true, force: true });
    }
    if (record === undefined) return { type: 'done', record };
    await mkdir(folder, { recursive: true, mode: 0o700 });
    if (change.type === 'piece') await this.#write(id, change.index, change.bytes);
    await storeFile(recordFile, checksummedJson(JSON.stringify({ ...record, bitmap: toHex(record.bitmap) })));
    this.#records.set(id, record);
    return { type: 'done', record };
  }
  #locationOf(id: FileId, index: number): [path: string, offset: number] {
    const name = index === 0 ? 'manifest' : 'data';
    return [join(this.#folder, id, name), index === 0 ? 0 : standardLayout.offsetOf(index)];
  }
  async #write(id: FileId, index: number, bytes: Uint8Array): Promise<void> {
    const [path, offset] = this.#locationOf(id, index);
    const file = await open(path, constants.O_WRONLY | constants.O_CREAT, 0o600);
    try {
      for (let at = 0; at < bytes.length;)
        at += (await file.write(bytes, at, bytes.length - at, offset + at)).bytesWritten;
      await file.datasync();
    } finally {
      await file.close();
    }
  }

  async read(id: FileId, index: number): Promise<Uint8Array | undefined> {
    const record = this.#records.get(id);
    if (record === undefined) return undefined;
    const [path, offset] = this.#locationOf(id, index);
    const bytes = new Uint8Array(standardLayout.lengthOf(record.size, index));
    let file;
    try {
      file = await open(path, 'r');
      const { bytesRead } = await file.read(bytes, 0, bytes.length, offset);
      return bytesRead === bytes.length ? bytes : undefined;
    } catch (error) {
      if (codeOf(error) === 'ENOENT' || codeOf(error) === 'EIO') return undefined;
      throw error;
    } finally {
      await file?.close();
    }
  }

  async blob(id: FileId): Promise<Blob> {
    const size = this.#records.get(id)?.size ?? 0;
    if (size === 0) return new Blob([]);
    const [path] = this.#locationOf(id, 1);
    const blob = await openAsBlob(path);
    if (blob.size < size) throw new RangeError(`this version of Node has no Blob of this size; read ${path}`);
    return blob.slice(0, size);
  }

  async freeBytes(): Promise<number> {
    const { bavail, bsize } = await statfs(this.#folder);
    return Math.max(0, bavail * bsize - reserveBytes);
  }

  watch(events: Parameters<FileStore['watch']>[0]): void {
    events.elected(true);
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#writing;
  }
}
