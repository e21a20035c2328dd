/**
 * The mailboxes on the disk: a folder each, and a file for each part. As in a vault, files never change
 * and their names are the only index. So the server holds nothing in memory for a mailbox in use, and several
 * processes can share the folder, though nothing orders their puts.
 */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import {
  access,
  constants,
  mkdir,
  opendir,
  readdir,
  readFile,
  rm,
  rmdir,
  stat,
  utimes,
  writeFile,
} from 'node:fs/promises';
import { dirname, join } from 'node:path';
import {
  createDurably,
  syncFolder,
  unlessMissing,
  writeDurably,
} from '../../src/space/process/durable-files.ts';
import { unlessDiskFull } from '../limits/full-disk.ts';
import { SerialStore } from './serial-store.ts';
import {
  isIntact,
  notEmptyMessage,
  settingKeys,
  type DurableStore,
  type MailboxEntry,
  type MailboxPage,
  type OnUnreadable,
  type SettingKey,
  type StoredPart,
} from './store.ts';

/** A mailbox's folder, or the empty file that blocks it. */
const ENTRY = /^([0-9a-f]{64})(\.blocked)?$/;
const PART = /^(\d{1,15})-([0-9a-f]{32})-([0-9a-f]{64})-([0-9a-f]{12})-(\d{1,7})\.(part|lock)$/;
/** Older files in `incoming` are from a process that was killed. */
const abandonedMs = 3_600_000;
/** An empty file that exists from before `fill` writes anything until all is durable. */
const unfinishedFile = 'unfinished-copy';

/** An empty file in the folder of a mailbox that holds a recovery code's pointer. */
const pointerFile = 'pointer';

const fileOf = ({ number, id, owner, payer, size, isLock }: StoredPart): string =>
  `${[number, id, owner, payer, size].join('-')}.${isLock ? 'lock' : 'part'}`;

export class MailboxFolder extends SerialStore implements DurableStore {
  readonly #root: string;
  /** Random, and the same for all processes, once the disk has had room for it. */
  protected salt: Uint8Array = randomBytes(32);
  #isSaltShared = false;

  /** Touches nothing. A server uses `open`. */
  constructor(root: string) {
    super();
    this.#root = root;
  }

  /** Rejects with the system's error if the folder cannot be written, unless the disk is only full. */
  static async open(root: string): Promise<MailboxFolder> {
    const folder = new MailboxFolder(root);
    folder.#checkFinished();
    await folder.probe().catch(unlessDiskFull);
    // The folder itself may not have fitted.
    await folder.#shareSalt().catch(unlessMissing).catch(unlessDiskFull);
    return folder;
  }

  #checkFinished(): void {
    if (existsSync(join(this.#root, unfinishedFile)))
      throw new Error('it is a copy or backup that was not finished. Delete it, and make it again.');
  }

  /** If another process was first, its salt counts. */
  async #shareSalt(): Promise<void> {
    if (this.#isSaltShared) return;
    this.salt = await this.once('salt', () => this.salt);
    this.#isSaltShared = true;
  }

  async once(key: SettingKey, make: () => Uint8Array): Promise<Uint8Array> {
    const file = join(this.#root, key);
    if (!existsSync(file)) {
      await mkdir(this.#root, { recursive: true, mode: 0o700 });
      await createDurably(file, make());
    }
    return readFile(file);
  }
  async setting(key: SettingKey): Promise<Uint8Array | undefined> {
    this.#checkFinished();
    return readFile(join(this.#root, key)).catch(unlessMissing);
  }

  /** An empty file, which is swept an hour after its last renewal. */
  async leaveMarker(id: string): Promise<void> {
    await mkdir(join(this.#root, 'incoming'), { recursive: true, mode: 0o700 });
    await writeFile(join(this.#root, 'incoming', id), '');
  }
  hasMarker(id: string): Promise<boolean> {
    return exists(join(this.#root, 'incoming', id));
  }

  async probe(): Promise<void> {
    const file = incoming(this.#root);
    await mkdir(join(this.#root, 'incoming'), { recursive: true, mode: 0o700 });
    await access(this.#root, constants.W_OK);
    await writeFile(file, new Uint8Array(4096)).finally(() => rm(file, { force: true }));
  }

  /** The block is looked for last. It is written before the parts go, so a blocked mailbox never reads as empty. */
  async list(name: string): Promise<StoredPart[] | 'blocked'> {
    const parts = await this.#partsOf(name);
    return (await exists(this.#blockOf(name))) ? 'blocked' : parts;
  }
  async #partsOf(name: string): Promise<StoredPart[]> {
    const files = (await readdir(join(this.#root, name)).catch(unlessMissing)) ?? [];
    const parts = files.flatMap(file => {
      const [, number, id = '', owner = '', payer = '', size, kind] = PART.exec(file) ?? [];
      if (kind === undefined) return [];
      return { number: Number(number), id, owner, payer, size: Number(size), isLock: kind === 'lock' };
    });
    return parts.sort((a, b) => a.number - b.number);
  }
  /** Beside the mailboxes, so that the server finds it also if root has made it. */
  #blockOf(name: string): string {
    return join(this.#root, `${name}.blocked`);
  }

  /** A damaged part is deleted, so that devices put its batches back. */
  async bytesOf(name: string, part: StoredPart): Promise<Uint8Array | undefined> {
    const bytes = await readFile(join(this.#root, name, fileOf(part))).catch(unlessMissing);
    if (bytes === undefined || isIntact(part, bytes)) return bytes;
    await this.drop(name, [part]);
    return undefined;
  }

  async add(name: string, part: StoredPart, bytes: Uint8Array): Promise<void> {
    const beside = incoming(this.#root);
    try {
      // The operator may have emptied the folder since it was opened.
      for (const folder of ['incoming', name])
        await mkdir(join(this.#root, folder), { recursive: true, mode: 0o700 });
      await this.#shareSalt();
      await writeDurably(join(this.#root, name, fileOf(part)), beside, bytes);
      await syncFolder(this.#root);
    } catch (error) {
      await rm(beside, { force: true });
      throw error;
    }
  }

  async drop(name: string, parts: readonly StoredPart[]): Promise<void> {
    for (const part of parts) await rm(join(this.#root, name, fileOf(part)), { force: true });
  }

  /** A folder's modification time is its last visit. */
  async visit(name: string, wallMs: number): Promise<void> {
    await utimes(join(this.#root, name), wallMs / 1000, wallMs / 1000)
      .catch(unlessMissing)
      .catch(unlessDiskFull);
  }

  async markPointer(name: string): Promise<void> {
    await writeFile(join(this.#root, name, pointerFile), '', { flag: 'a', mode: 0o600 })
      .catch(unlessMissing)
      .catch(unlessDiskFull);
  }

  async block(name: string): Promise<readonly StoredPart[]> {
    const parts = await this.#partsOf(name);
    await createDurably(this.#blockOf(name), '');
    await this.#remove(name);
    return parts;
  }
  /** A put that was under way may add a part meanwhile. It is never served, and the next sweep removes it. */
  #remove(name: string): Promise<void> {
    return rm(join(this.#root, name), { recursive: true, force: true, maxRetries: 3 });
  }

  async *scan(onUnreadable: OnUnreadable): AsyncIterable<MailboxEntry> {
    for await (const { name: file } of (await opendir(this.#root).catch(unlessMissing)) ?? []) {
      const [, name, block] = ENTRY.exec(file) ?? [];
      if (name === undefined) continue;
      const entry = await this.entryOf(name, block !== undefined).catch(onUnreadable);
      if (entry) yield entry;
    }
  }
  /** Undefined if it has gone, and for what is left of a blocked mailbox. */
  protected async entryOf(name: string, isBlocked = false): Promise<MailboxEntry | undefined> {
    const parts = isBlocked ? [] : await this.list(name);
    const about = await stat(isBlocked ? this.#blockOf(name) : join(this.#root, name)).catch(unlessMissing);
    if (parts === 'blocked' || about === undefined) return undefined;
    const isPointer = parts.length > 0 && (await exists(join(this.#root, name, pointerFile)));
    return { name, visitedMs: about.mtimeMs, isBlocked, isPointer, parts };
  }

  protected async delete({ name, parts }: MailboxEntry): Promise<void> {
    await this.drop(name, parts);
    await rm(join(this.#root, name, pointerFile), { force: true });
    // It stays if a part has arrived meanwhile.
    await rmdir(join(this.#root, name)).catch(() => undefined);
  }

  /** It also removes what killed processes and blocks have left. */
  protected async *entries(onUnreadable: OnUnreadable): AsyncIterable<MailboxEntry> {
    await this.#removeAbandoned().catch(onUnreadable);
    for await (const entry of this.scan(onUnreadable))
      if (entry.isBlocked) await this.#remove(entry.name).catch(onUnreadable);
      else yield entry;
  }
  async #removeAbandoned(): Promise<void> {
    for (const file of (await readdir(join(this.#root, 'incoming')).catch(unlessMissing)) ?? []) {
      const path = join(this.#root, 'incoming', file);
      const modifiedMs = (await stat(path).catch(unlessMissing))?.mtimeMs ?? Infinity;
      if (modifiedMs < Date.now() - abandonedMs) await rm(path, { force: true });
    }
  }

  async fill(
    settings: ReadonlyMap<SettingKey, Uint8Array>,
    pages: AsyncIterable<MailboxPage>,
  ): Promise<void> {
    const root = this.#root;
    const write = (file: string, bytes: Uint8Array) => writeDurably(file, `${file}.new`, bytes);
    this.#checkFinished();
    await mkdir(root, { recursive: true, mode: 0o700 });
    // What a server leaves that has stored nothing, and what a new file system has.
    const harmless = ['incoming', 'lost+found', ...settingKeys];
    const others = (await readdir(root)).filter(file => !harmless.includes(file));
    if (others.some(file => ENTRY.test(file))) throw new Error(notEmptyMessage);
    if (others.length > 0) throw new Error('it holds other files. Name a new or an empty folder.');
    await write(join(root, unfinishedFile), new Uint8Array());
    for (const [key, value] of settings) await write(join(root, key), value);
    for await (const { name, visitedMs, isBlocked, isPointer, parts, drops } of pages) {
      if (isBlocked) {
        await write(this.#blockOf(name), new Uint8Array());
        await this.#remove(name);
        continue;
      }
      await mkdir(join(root, name), { recursive: true, mode: 0o700 });
      await this.drop(name, drops);
      for (const part of parts) await write(join(root, name, fileOf(part)), part.bytes);
      if (isPointer) await write(join(root, name, pointerFile), new Uint8Array());
      await this.visit(name, visitedMs);
    }
    await syncFolder(root);
    await rm(join(root, unfinishedFile));
    for (const folder of [root, dirname(root)]) await syncFolder(folder);
  }
}

const incoming = (root: string): string => join(root, 'incoming', randomBytes(16).toString('hex'));
const exists = async (path: string): Promise<boolean> =>
  (await stat(path).catch(unlessMissing)) !== undefined;
