/** `space.files`: files of any kind, stored on several devices. See docs/library-files.md. */
import { checkKnown, checkLength } from '../../base/arguments.ts';
import { fileBytesMax } from '../../services/files/layout.ts';
import type { FilePolicy } from '../../services/files/placement.ts';
import { fileIdIn } from './address.ts';
import { FileFailure } from './failure.ts';
import { FileDriver, type FileHost } from './file-driver.ts';
import { fileNameLengthMax, isCopies, isSafe, type FileEntry } from './file-list.ts';
import { edit, SpaceFile, type FileOptions } from './space-file.ts';

/** The options of `files.add`. */
export interface AddOptions extends FileOptions {
  /** By default the name of a `File`. */
  readonly name?: string;
  /** Called with a number from 0 to 1 while the file is read and stored here. */
  readonly onProgress?: (share: number) => void;
}

/** `space.files`: adds and lists the attached files of a space. */
export class Files {
  /** @internal Keeps Vue from wrapping it in a proxy, which would lack its private fields. */
  readonly [Symbol.toStringTag] = 'Files';
  /** @internal */
  readonly driver: FileDriver;
  readonly #files = new Map<string, SpaceFile>();

  /** @internal */
  constructor(host: FileHost) {
    this.driver = new FileDriver(host);
  }

  /**
   * Resolves once this device's disk has the file; `kept()` waits for others. Adding the same
   * content again returns the same file, and repairs or restores it. Rejects with `FileFailure`.
   */
  async add(content: Blob, options: AddOptions = {}): Promise<SpaceFile> {
    if (!(content instanceof Blob))
      throw new TypeError('files.add() takes a Blob or a File; wrap bytes in new Blob([bytes])');
    checkKnown('files.add()', options, ['name', 'onProgress', 'signal']);
    if (options.name !== undefined) checkLength('the name of a file', options.name, fileNameLengthMax);
    const driver = this.driver;
    const { size } = content;
    // Throws on a reader.
    edit(driver, () => undefined);
    if (size > fileBytesMax)
      throw new FileFailure('too-large', { neededBytes: size, freeBytes: fileBytesMax });
    const running = await driver.start();
    return this.#fileOf(await running.transfers.add(driver, running, content, options));
  }

  /** By id or by address. Undefined if the list does not have it, or not yet. */
  get(id: string): SpaceFile | undefined {
    const entry = this.driver.list.files.get(fileIdIn(id) ?? id);
    return entry && this.#fileOf(entry);
  }
  /** Newest first. With `deleted`, those that can still be restored instead. */
  list(options: { readonly deleted?: boolean } = {}): SpaceFile[] {
    checkKnown('files.list()', options, ['deleted']);
    const { deleted = false } = options;
    return [...this.driver.list.files.values()]
      .sort((a, b) => b.addedMs - a.addedMs || (a.id < b.id ? -1 : 1))
      .map(entry => this.#fileOf(entry))
      .filter(file => (deleted ? (file.restorableUntilMs ?? 0) > this.driver.wallMs : !file.isDeleted));
  }
  #fileOf(entry: FileEntry): SpaceFile {
    const file = this.#files.get(entry.id) ?? new SpaceFile(this.driver, entry);
    this.#files.set(entry.id, file);
    return file;
  }

  /** One setting for the whole space. */
  get policy(): FilePolicy {
    return this.driver.list.policy;
  }
  setPolicy(policy: Partial<FilePolicy>): void {
    checkKnown('files.setPolicy()', policy, ['copies', 'safe']);
    const { copies, safe } = policy;
    if (copies !== undefined && !isCopies(copies))
      throw new RangeError(`copies is 2, 3 or 'all'; got ${String(copies)}`);
    if (safe !== undefined && !isSafe(safe))
      throw new RangeError(`safe is 'device', 'two' or 'all'; got ${String(safe)}`);
    edit(this.driver, ({ root }) => {
      if (copies !== undefined) root.set('copies', copies);
      if (safe !== undefined) root.set('safe', safe);
    });
  }

  /** Called when the list, the policy or any file's status may have changed. Returns a function that stops this. */
  subscribe(notify: () => void): () => void {
    return this.driver.subscribe(notify);
  }

  /**
   * Resolves once statuses reflect this device's disk.
   * @internal
   */
  async ready(): Promise<void> {
    await this.driver.start();
  }
  /**
   * Some files that this device should store do not fit.
   * @internal
   */
  get lacksRoom(): boolean {
    return (this.driver.running?.node.tooLarge.size ?? 0) > 0;
  }
  /** @internal */
  close(): Promise<void> {
    return this.driver.close();
  }
}
