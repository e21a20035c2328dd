/**
 * The mailboxes on the disk: a folder each, and a file for each part. As in a vault, files never change
 * and their names are the only index. So the server holds nothing in memory for a mailbox, and several
 * processes can share the folder.
 */
import { createHash, randomBytes } from 'node:crypto';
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
import { join } from 'node:path';
import {
  createDurably,
  syncFolder,
  unlessMissing,
  writeDurably,
} from '../../src/space/process/durable-files.ts';
import { partIdOf, type Part } from '../../src/services/mailbox/messages.ts';
import { unlessDiskFull } from '../limits/full-disk.ts';

export const hashing = { sha256: (bytes: Uint8Array) => createHash('sha256').update(bytes).digest() };

export interface StoredPart extends Part {
  /** Its index in the order of arrival. */
  readonly number: number;
  /** A keyed hash of the address that it came from, for that address's quota. */
  readonly payer: string;
}

const MAILBOX = /^[0-9a-f]{64}$/;
const PART = /^(\d{1,15})-([0-9a-f]{32})-([0-9a-f]{64})-([0-9a-f]{12})-(\d{1,7})\.(part|lock)$/;
/** Older files in `incoming` are from a process that was killed. */
const abandonedMs = 3_600_000;

const fileOf = ({ number, id, owner, payer, size, isLock }: StoredPart): string =>
  `${[number, id, owner, payer, size].join('-')}.${isLock ? 'lock' : 'part'}`;

export class MailboxFolder {
  readonly #root: string;
  /** Random, and the same for all processes, once the disk has had room for it. */
  salt: Uint8Array = randomBytes(32);
  #isSaltShared = false;

  private constructor(root: string) {
    this.#root = root;
  }

  /** Rejects with the system's error if the folder cannot be written, unless the disk is only full. */
  static async open(root: string): Promise<MailboxFolder> {
    const folder = new MailboxFolder(root);
    await folder.probe().catch(unlessDiskFull);
    // The folder itself may not have fitted.
    await folder.#shareSalt().catch(unlessMissing).catch(unlessDiskFull);
    return folder;
  }

  /** If another process was first, its salt counts. */
  async #shareSalt(): Promise<void> {
    if (this.#isSaltShared) return;
    const file = join(this.#root, 'salt');
    if (!existsSync(file)) await createDurably(file, this.salt);
    this.salt = await readFile(file);
    this.#isSaltShared = true;
  }

  /** An empty file, which is swept an hour after its last renewal. */
  async leaveMarker(id: string): Promise<void> {
    await mkdir(join(this.#root, 'incoming'), { recursive: true, mode: 0o700 });
    await writeFile(join(this.#root, 'incoming', id), '');
  }
  async hasMarker(id: string): Promise<boolean> {
    return (await stat(join(this.#root, 'incoming', id)).catch(unlessMissing)) !== undefined;
  }

  /** Rejects if a part could not be stored now. */
  async probe(): Promise<void> {
    const file = incoming(this.#root);
    await mkdir(join(this.#root, 'incoming'), { recursive: true, mode: 0o700 });
    await access(this.#root, constants.W_OK);
    await writeFile(file, new Uint8Array(4096)).finally(() => rm(file, { force: true }));
  }

  /** Oldest first. */
  async list(name: string): Promise<StoredPart[]> {
    const files = (await readdir(join(this.#root, name)).catch(unlessMissing)) ?? [];
    const parts = files.flatMap(file => {
      const [, number, id = '', owner = '', payer = '', size, kind] = PART.exec(file) ?? [];
      if (kind === undefined) return [];
      return { number: Number(number), id, owner, payer, size: Number(size), isLock: kind === 'lock' };
    });
    return parts.sort((a, b) => a.number - b.number);
  }

  /** Undefined if it is gone. A damaged part is deleted, so that devices put its batches back. */
  async read(name: string, part: StoredPart): Promise<Uint8Array | undefined> {
    const bytes = await readFile(join(this.#root, name, fileOf(part))).catch(unlessMissing);
    if (bytes === undefined || partIdOf(hashing, part.owner, bytes) === part.id) return bytes;
    await this.drop(name, [part]);
    return undefined;
  }

  /** Resolves once the part would survive a power cut. */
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

  /** Deletes the mailboxes that were last visited before `expiredMs`, and lists the parts of each other. */
  async *sweep(expiredMs: number): AsyncIterable<StoredPart[]> {
    const isBefore = async (path: string, wallMs: number): Promise<boolean> =>
      ((await stat(path).catch(unlessMissing))?.mtimeMs ?? Infinity) < wallMs;
    for (const file of (await readdir(join(this.#root, 'incoming')).catch(unlessMissing)) ?? []) {
      const path = join(this.#root, 'incoming', file);
      if (await isBefore(path, Date.now() - abandonedMs)) await rm(path, { force: true });
    }
    for await (const { name } of (await opendir(this.#root).catch(unlessMissing)) ?? []) {
      if (!MAILBOX.test(name)) continue;
      const parts = await this.list(name);
      if (await isBefore(join(this.#root, name), expiredMs)) {
        await this.drop(name, parts);
        // It stays if a part has arrived meanwhile.
        await rmdir(join(this.#root, name)).catch(() => undefined);
      } else yield parts;
    }
  }
}

const incoming = (root: string): string => join(root, 'incoming', randomBytes(16).toString('hex'));
