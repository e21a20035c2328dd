/**
 * A vault's folder: its link, and its files. A file is written under a temporary name, synced, and renamed,
 * and then the folder is synced. So it is there whole or not at all, and the names of the files are the only
 * index. Call one method at a time.
 */
import { createHash, type Hash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { mkdir, open, readdir, readFile, rename, rm, stat, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { vaultFileBytesMax, vaultFilesMax, vaultPieceBytesMax } from '../src/base/limits.ts';
import type { Upload } from '../src/services/vault/admission.ts';
import type { ListedFile, Segment, VaultFile } from '../src/services/vault/messages.ts';
import { syncFolder, unlessMissing, writeDurably } from '../src/space/process/durable-files.ts';
import { parseChecksummedJson, checksummedJson } from '../src/space/process/checksummed-json.ts';

/** Every wait on the way to the disk, so that a test can stop the vault there or fill its disk. */
export const vaultPoints = [
  'put.opened',
  'put.written',
  'put.synced',
  'put.renamed',
  'put.kept',
  'drop.removed',
  'link.written',
  'link.renamed',
] as const;
export type VaultReach = (point: (typeof vaultPoints)[number]) => Promise<void>;

const FILE = /^(\d{8})-([0-9a-f]{64})\.(whole|part)$/;
const SEGMENT = /^([0-9a-f]{64})-([0-9a-f]{64})$/;
/** One listing checks about this much of the segments, so that its answer is in time. */
const checkedAtOnceBytes = 256e6;
/** A disk may change a file without a trace, so each is read again after this long. */
const checkEveryMs = 24 * 3600_000;

/** The content of `vault.json`. Pinned: stored by field name. */
export interface VaultState {
  readonly version: 1;
  /** The vault's link that is valid now. */
  readonly link: string;
  /** SHA-256 of the fragment that it was first started with. */
  readonly first: string;
}

interface StoredFile extends VaultFile {
  readonly number: number;
  readonly path: string;
  readonly storedMs: number;
  readonly changedMs: number;
  readonly checkedMs: number;
  readonly isDamaged: boolean;
}

interface StoredSegment extends Segment {
  readonly path: string;
  checkedMs: number;
  isDamaged: boolean;
}

export class VaultFolder {
  readonly #folder: string;
  readonly #files: string;
  readonly #attachments: string;
  readonly #reach: VaultReach;
  #segments: StoredSegment[] = [];
  #stored: StoredFile[] = [];
  #upload: (Upload & { readonly handle: FileHandle; readonly hash: Hash }) | undefined;

  constructor(folder: string, reach: VaultReach = () => Promise.resolve()) {
    this.#folder = folder;
    this.#files = join(folder, 'files');
    this.#attachments = join(folder, 'attachments');
    this.#reach = reach;
  }

  /** Undefined if no vault has run here. Rejects if the file is no JSON. */
  async readState(): Promise<unknown> {
    const text = await readFile(join(this.#folder, 'vault.json'), 'utf8').catch(unlessMissing);
    return text === undefined ? undefined : parseChecksummedJson(text);
  }
  async storeState(state: VaultState): Promise<void> {
    const file = join(this.#folder, 'vault.json');
    await mkdir(this.#files, { recursive: true, mode: 0o700 });
    const text = checksummedJson(JSON.stringify(state, undefined, 2));
    await writeDurably(file, `${file}.new`, text, async point => {
      if (point === 'written' || point === 'renamed') await this.#reach(`link.${point}`);
    });
  }

  /** As of the last `scan`. */
  get files(): ListedFile[] {
    return this.#stored.map(({ name, isWhole, bytes, isDamaged, storedMs: keptMs }) => {
      return { name, isWhole, bytes, isDamaged, ageMs: Math.max(0, Math.round(Date.now() - keptMs)) };
    });
  }
  /** The intact ones, as of the last `scanSegments` and the changes since. */
  get segments(): readonly Segment[] {
    return this.#segments.filter(({ isDamaged }) => !isDamaged);
  }
  get upload(): Upload | undefined {
    return this.#upload;
  }

  /** Finds what the disk holds now. Files that are new or have changed are checked against their names. */
  async scan(): Promise<void> {
    const found: StoredFile[] = [];
    const entries = ((await readdir(this.#files).catch(unlessMissing)) ?? []).filter(entry =>
      FILE.test(entry),
    );
    for (const entry of entries.sort().slice(-vaultFilesMax)) {
      const [, number, name = '', kind] = FILE.exec(entry) ?? [];
      const path = join(this.#files, entry);
      const stats = await stat(path).catch(unlessMissing);
      if (stats === undefined) continue;
      const known = this.#stored.find(one => one.path === path && one.changedMs === stats.ctimeMs);
      if (known?.bytes === stats.size && performance.now() - known.checkedMs < checkEveryMs)
        found.push(known);
      else
        found.push({
          ...{ name, path, number: Number(number), isWhole: kind === 'whole' },
          ...{
            bytes: Math.min(stats.size, vaultFileBytesMax),
            storedMs: stats.mtimeMs,
            changedMs: stats.ctimeMs,
          },
          ...{ checkedMs: performance.now(), isDamaged: (await hashOf(path)) !== name },
        });
    }
    this.#stored = found;
  }

  /** Finds the segments that the disk holds now, and checks some of those that are due. */
  async scanSegments(): Promise<void> {
    const known = new Map(this.#segments.map(one => [one.path, one]));
    const found: StoredSegment[] = [];
    for (const entry of ((await readdir(this.#attachments).catch(unlessMissing)) ?? []).sort()) {
      const [, label, name] = SEGMENT.exec(entry) ?? [];
      if (label === undefined || name === undefined) continue;
      const path = join(this.#attachments, entry);
      const bytes = known.get(path)?.bytes ?? Math.min((await stat(path)).size, vaultFileBytesMax);
      found.push(
        known.get(path) ?? {
          label,
          name,
          path,
          bytes,
          isWhole: false,
          checkedMs: -Infinity,
          isDamaged: false,
        },
      );
    }
    this.#segments = found;
    let leftBytes = checkedAtOnceBytes;
    const due = found.filter(({ checkedMs }) => performance.now() - checkedMs >= checkEveryMs);
    for (const one of due.sort(
      (a, b) => Number(a.checkedMs > b.checkedMs) - Number(a.checkedMs < b.checkedMs),
    )) {
      if (leftBytes <= 0) break;
      // Opening a small file takes as long as reading this much.
      leftBytes -= one.bytes + vaultPieceBytesMax;
      one.isDamaged = (await hashOf(one.path)) !== one.name;
      one.checkedMs = performance.now();
    }
  }
  async dropSegment(label: string): Promise<void> {
    for (const { path } of this.#segments.filter(one => one.label === label)) await rm(path, { force: true });
    this.#segments = this.#segments.filter(one => one.label !== label);
  }
  async #keepSegment(segment: Segment): Promise<void> {
    const path = join(this.#attachments, `${segment.label}-${segment.name}`);
    if ((await mkdir(this.#attachments, { recursive: true, mode: 0o700 })) !== undefined)
      await syncFolder(this.#folder);
    await this.dropSegment(segment.label);
    await rename(this.#incoming, path);
    await syncFolder(this.#attachments);
    this.#segments.push({ ...segment, path, checkedMs: performance.now(), isDamaged: false });
  }

  /** Empty if the file is gone or ends before `offset`. */
  async read(name: string, offset: number): Promise<Uint8Array> {
    const isNamed = (one: VaultFile): boolean => one.name === name;
    const path = (this.#stored.find(isNamed) ?? this.#segments.find(isNamed))?.path;
    const handle = path === undefined ? undefined : await open(path, 'r').catch(unlessMissing);
    if (handle === undefined) return new Uint8Array();
    try {
      const { buffer, bytesRead } = await handle.read(
        new Uint8Array(vaultPieceBytesMax),
        0,
        undefined,
        offset,
      );
      return buffer.subarray(0, bytesRead);
    } finally {
      await handle.close();
    }
  }

  /** A piece at 0 begins a file. After a rejection, call `abandon`. */
  async write(file: VaultFile, offset: number, piece: Uint8Array): Promise<'more' | 'kept' | 'wrong-name'> {
    if (offset === 0 || this.#upload === undefined) {
      await this.abandon();
      await mkdir(this.#files, { recursive: true, mode: 0o700 });
      const handle = await open(this.#incoming, 'w', 0o600);
      this.#upload = { file, received: 0, handle, hash: createHash('sha256') };
      await this.#reach('put.opened');
    }
    const { handle, hash } = this.#upload;
    await handle.appendFile(piece);
    await this.#reach('put.written');
    hash.update(piece);
    this.#upload = { ...this.#upload, received: offset + piece.length };
    if (this.#upload.received < file.bytes) return 'more';
    if (hash.digest('hex') !== file.name) {
      await this.abandon();
      return 'wrong-name';
    }
    await handle.sync();
    await handle.close();
    this.#upload = undefined;
    await this.#reach('put.synced');
    if (file.label !== undefined) {
      await this.#keepSegment({ ...file, label: file.label });
      return 'kept';
    }
    const number = String((this.#stored.at(-1)?.number ?? 0) + 1).padStart(8, '0');
    await rename(
      this.#incoming,
      join(this.#files, `${number}-${file.name}.${file.isWhole ? 'whole' : 'part'}`),
    );
    await this.#reach('put.renamed');
    await syncFolder(this.#files);
    await this.#reach('put.kept');
    await this.scan();
    return 'kept';
  }

  /** Frees the space of an unfinished file. */
  async abandon(): Promise<void> {
    const handle = this.#upload?.handle;
    this.#upload = undefined;
    await handle?.close().catch(() => undefined);
    await rm(this.#incoming, { force: true });
  }

  /** The newest goes first, so what is left after a crash is still the beginning of a chain. */
  async dropBefore(name: string): Promise<void> {
    // The whole file may be from a process that was killed before it had synced the folder.
    await syncFolder(this.#files);
    const at = this.#stored.findIndex(one => one.name === name);
    for (const { path } of this.#stored.slice(0, Math.max(0, at)).reverse()) {
      await rm(path, { force: true });
      await this.#reach('drop.removed');
    }
    await this.scan();
  }

  get #incoming(): string {
    return join(this.#files, 'incoming');
  }
}

/** Undefined if the file cannot be read. */
async function hashOf(path: string): Promise<string | undefined> {
  const hash = createHash('sha256');
  try {
    for await (const chunk of createReadStream(path)) hash.update(chunk as Buffer);
  } catch {
    return undefined;
  }
  return hash.digest('hex');
}
