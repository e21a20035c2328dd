/** `space.files`: files of any kind, kept on several devices. See docs/files.md. */
import { fileBytesMax } from '../../blobs/layout.ts';
import type { StoreOutcome } from '../../blobs/copies.ts';
import type { FilePolicy } from '../../blobs/placement.ts';
import { isWhole } from '../../storage/file-store.ts';
import { fileIdIn } from './address.ts';
import { FileFailure } from './failure.ts';
import { FileDriver, type FileHost } from './file-driver.ts';
import { isCopies, isSafe, writeClaims, writeDeleted, writeFile, type FileEntry } from './file-list.ts';
import { eachPiece, hashFile } from './hashing.ts';
import { checkRoom, edit, SpaceFile, updated, type FileOptions } from './space-file.ts';

export interface AddOptions extends FileOptions {
  /** By default the name of a `File`. */
  readonly name?: string;
  /** Called with a number from 0 to 1 while the file is read and stored here. */
  readonly onProgress?: (share: number) => void;
}

/** Of the time that adding takes, about this much is hashing. */
const hashingShare = 0.2;

export class Files {
  readonly #driver: FileDriver;
  readonly #files = new Map<string, SpaceFile>();

  /** @internal */
  constructor(host: FileHost) {
    this.#driver = new FileDriver(host);
  }

  /**
   * Resolves once this device's disk has the file; `kept()` waits for others. Adding the same
   * content again returns the same file, and repairs or restores it. Rejects with `FileFailure`.
   */
  async add(content: Blob, { name, signal, onProgress }: AddOptions = {}): Promise<SpaceFile> {
    if (!(content instanceof Blob))
      throw new TypeError('files.add() takes a Blob or a File; wrap bytes in new Blob([bytes])');
    const driver = this.#driver;
    const { size, type } = content;
    // Throws on a reader.
    edit(driver, () => undefined);
    if (size > fileBytesMax)
      throw new FileFailure('too-large', { neededBytes: size, freeBytes: fileBytesMax });
    const running = await driver.start();
    const { copies } = running.node;
    await checkRoom(driver, running, size);
    let done = 0;
    const progress = (bytes: number, share: number): void =>
      onProgress?.(Math.min(1, (done += (share * bytes) / size)));
    const unreadable = (cause: unknown): never => {
      signal?.throwIfAborted();
      throw cause instanceof FileFailure ? cause : new FileFailure('unreadable', { cause });
    };
    const { id, manifest } = await hashFile(content, signal, bytes => progress(bytes, hashingShare)).catch(
      unreadable,
    );
    const store = async (index: number, bytes: Uint8Array): Promise<void> => {
      const outcome = await new Promise<StoreOutcome>(answer => copies.store(id, index, bytes, answer));
      const reasons = {
        full: 'no-room',
        corrupt: 'unreadable',
        failed: 'disk',
        refused: 'cancelled',
      } as const;
      if (outcome !== 'done') throw new FileFailure(reasons[outcome]);
      if (index > 0) progress(bytes.length, 1 - hashingShare);
    };
    const isIntact = await new Promise<boolean>(answer => copies.verify(id, answer));
    await updated(answer => copies.begin(id, size, { isPinned: true }, answer));
    try {
      if (!isIntact || !isWhole(copies.records.get(id))) {
        await store(0, manifest);
        await eachPiece(content, store, signal);
      }
      signal?.throwIfAborted();
    } catch (error) {
      await new Promise(answer => copies.update(id, { type: 'abandon', declines: false }, answer));
      unreadable(error);
    }
    const fileName = name ?? ('name' in content && typeof content.name === 'string' ? content.name : '');
    const { device, list } = driver;
    const entry = { id, size, type, name: fileName, addedBy: device, addedMs: this.#driver.wallMs };
    const listed = list.files.get(id);
    edit(driver, document => {
      if (listed?.size !== size || listed.deletedMs !== undefined) writeFile(document, entry);
      writeDeleted(document, id, undefined);
      if (device !== undefined && listed?.claims.get(device) !== 'held')
        writeClaims(document, device, new Map([[id, 'held']]));
    });
    driver.announce();
    return this.#fileOf({ ...entry, deletedMs: undefined, claims: new Map() });
  }

  /** By id or by address. Undefined if the list does not have it, or not yet. */
  get(id: string): SpaceFile | undefined {
    const entry = this.#driver.list.files.get(fileIdIn(id) ?? id);
    return entry && this.#fileOf(entry);
  }
  /** Newest first. With `deleted`, those that can still be restored instead. */
  list({ deleted = false }: { readonly deleted?: boolean } = {}): SpaceFile[] {
    return [...this.#driver.list.files.values()]
      .sort((a, b) => b.addedMs - a.addedMs || (a.id < b.id ? -1 : 1))
      .map(entry => this.#fileOf(entry))
      .filter(file => (deleted ? (file.restorableUntilMs ?? 0) > this.#driver.wallMs : !file.isDeleted));
  }
  #fileOf(entry: FileEntry): SpaceFile {
    const file = this.#files.get(entry.id) ?? new SpaceFile(this.#driver, entry);
    this.#files.set(entry.id, file);
    return file;
  }

  /** One setting for the whole space. */
  get policy(): FilePolicy {
    return this.#driver.list.policy;
  }
  setPolicy({ copies, safe }: Partial<FilePolicy>): void {
    if (copies !== undefined && !isCopies(copies))
      throw new RangeError(`copies is 2, 3 or 'all'; got ${String(copies)}`);
    if (safe !== undefined && !isSafe(safe))
      throw new RangeError(`safe is 'device', 'two' or 'all'; got ${String(safe)}`);
    edit(this.#driver, ({ root }) => {
      if (copies !== undefined) root.set('copies', copies);
      if (safe !== undefined) root.set('safe', safe);
    });
  }

  /** Called when the list, the policy or any file's status may have changed. Returns a function that stops this. */
  subscribe(notify: () => void): () => void {
    return this.#driver.subscribe(notify);
  }

  /**
   * Resolves once statuses reflect this device's disk.
   * @internal
   */
  async ready(): Promise<void> {
    await this.#driver.start();
  }
  /**
   * Some files that this device should keep do not fit.
   * @internal
   */
  get lacksRoom(): boolean {
    return (this.#driver.running?.node.tooLarge.size ?? 0) > 0;
  }
  /** @internal */
  close(): Promise<void> {
    return this.#driver.close();
  }
}
