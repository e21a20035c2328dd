/** The storage session: how much this browser stores, whether it may be evicted, and backup files. */
import type { DeviceId } from '../../base/ids.ts';
import type {
  CarriedFile,
  EncryptedCopy,
  StorageReading,
  StorageSession,
  ImportResult,
  MayLack,
  OnProgress,
} from '../session/storage-session.ts';
import { isFileCarried } from '../export/carried-key.ts';
import type { SpaceFiles } from '../export/space-files.ts';
import { EvictionGuard, storageManager } from '../../storage/indexeddb/storage-manager.ts';

const spaceFiles = () => import('../export/space-files.ts');
const carriedFile = () => import('../export/carried-file.ts');

export class LocalStorage extends EvictionGuard implements StorageSession {
  readonly wasCleared: boolean;
  /** A key rotation replaces the replica and the keys. */
  readonly #files: () => SpaceFiles;

  constructor(files: () => SpaceFiles, wasCleared: boolean, changed: () => void) {
    super(changed);
    this.#files = files;
    this.wasCleared = wasCleared;
    void this.refresh();
  }

  async read(): Promise<StorageReading> {
    const { usage = 0 } = await storageManager().estimate();
    return { usedBytes: usage, isProtected: this.isProtected };
  }

  async wholeSpace(progress?: OnProgress, mayLack?: MayLack): Promise<EncryptedCopy | undefined> {
    return (await spaceFiles()).toBackup(this.#files, progress, mayLack);
  }
  async changesFor(device: DeviceId, progress?: OnProgress): Promise<EncryptedCopy> {
    return (await spaceFiles()).toFileFor(this.#files(), device, progress);
  }
  async importFile(file: Blob, progress?: OnProgress): Promise<ImportResult> {
    return (await spaceFiles()).importFile(this.#files, file, undefined, progress);
  }

  async carry(file: Blob, text: string): Promise<CarriedFile> {
    return (await carriedFile()).carryFile(this.#files(), file, text);
  }
  importCarried(): Promise<ImportResult> | undefined {
    return isFileCarried() ? carriedFile().then(code => code.takeCarried(this.#files)) : undefined;
  }
}
