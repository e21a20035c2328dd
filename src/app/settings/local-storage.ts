/**
 * The storage session: how much this browser stores, whether it may be evicted, and backup files. The page
 * asks the browser for persistent storage only once someone has written something: browsers refuse a page
 * that asks on its first load, and some ask the person.
 */
import type { DeviceId } from '../../base/ids.ts';
import type {
  CarriedFile,
  Compaction,
  EncryptedCopy,
  StorageReading,
  StorageSession,
  ImportResult,
  OnProgress,
} from '../session/storage-session.ts';
import { isFileCarried } from '../export/carried-key.ts';
import type { SpaceFiles } from '../export/space-files.ts';
import { storageManager } from '../../storage/indexeddb/storage-manager.ts';

/** After the first edit. Nobody is asked anything in the middle of a word. */
const askAfterMs = 1500;

const spaceFiles = () => import('../export/space-files.ts');
const carriedFile = () => import('../export/carried-file.ts');

export class LocalStorage implements StorageSession {
  readonly wasCleared: boolean;
  /** A key rotation replaces the replica and the keys. */
  readonly #files: () => SpaceFiles;
  readonly #changed: () => void;
  #asked = false;
  isProtected = false;

  constructor(files: () => SpaceFiles, wasCleared: boolean, changed: () => void) {
    this.#files = files;
    this.wasCleared = wasCleared;
    this.#changed = changed;
    void this.#note(storageManager().persisted());
  }

  /** Call it when something was written here. */
  edited(): void {
    if (this.#asked) return;
    this.#asked = true;
    if (!this.isProtected) setTimeout(() => void this.protect(), askAfterMs);
  }

  async read(): Promise<StorageReading> {
    const { usage = 0, quota = 0 } = await storageManager().estimate();
    return { usedBytes: usage, quotaBytes: quota, isProtected: this.isProtected };
  }

  compaction(): Compaction | undefined {
    return this.#files().replica.history;
  }

  async protect(): Promise<boolean> {
    await this.#note(storageManager().persist());
    return this.isProtected;
  }

  async #note(asking: Promise<boolean>): Promise<void> {
    // A browser that cannot answer has promised nothing.
    const isProtected = await asking.catch(() => false);
    if (isProtected === this.isProtected) return;
    this.isProtected = isProtected;
    this.#changed();
  }

  async wholeSpace(progress?: OnProgress): Promise<EncryptedCopy> {
    return (await spaceFiles()).toBackup(this.#files(), progress);
  }
  async changesFor(device: DeviceId, progress?: OnProgress): Promise<EncryptedCopy> {
    return (await spaceFiles()).toFileFor(this.#files(), device, progress);
  }
  async importFile(file: Blob): Promise<ImportResult> {
    return (await spaceFiles()).importFile(this.#files, file);
  }

  async carry(file: Blob, text: string): Promise<CarriedFile> {
    return (await carriedFile()).carryFile(this.#files(), file, text);
  }
  importCarried(): Promise<ImportResult> | undefined {
    return isFileCarried() ? carriedFile().then(code => code.takeCarried(this.#files)) : undefined;
  }
}
