/**
 * A folder's directory of spaces: `links/SPACE.json`, and for each name `names/HASH`, which holds a space's id. Only
 * their user can read them, since a link gives access.
 */
import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { toHex, utf8 } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { isId, type SpaceId } from '../../base/ids.ts';
import type { Directory, DirectoryEntry, StoredSpaceLink } from '../directory.ts';
import { checksummedJson, parseChecksummedJson } from './checksummed-json.ts';
import { createDurably, unlessMissing, writeDurably } from './durable-files.ts';

const readText = (file: string): Promise<string | undefined> => readFile(file, 'utf8').catch(unlessMissing);
const filesIn = async (folder: string): Promise<string[]> =>
  (await readdir(folder).catch(unlessMissing)) ?? [];

/** @internal */
export class FolderDirectory implements Directory {
  readonly #links: string;
  readonly #names: string;
  #writing: Promise<unknown> = Promise.resolve();

  constructor(dataDir: string) {
    this.#links = join(dataDir, 'links');
    this.#names = join(dataDir, 'names');
  }

  #entryFile(spaceId: string): string {
    return join(this.#links, `${spaceId}.json`);
  }
  #nameFile(name: string): string {
    return join(this.#names, toHex(nobleCrypto.sha256(utf8(name))));
  }

  /** A damaged file counts as none: it must not keep a program that has the link from its space. */
  async read(spaceId: string): Promise<DirectoryEntry> {
    const text = await readText(this.#entryFile(spaceId));
    try {
      return text === undefined ? {} : { ...(parseChecksummedJson(text) as DirectoryEntry) };
    } catch (error) {
      if (error instanceof SyntaxError) return {};
      throw error;
    }
  }

  /** Only the process that has the space open may call it. */
  update(spaceId: SpaceId, fields: DirectoryEntry): Promise<void> {
    const written = this.#writing.then(async () => {
      const file = this.#entryFile(spaceId);
      const text = checksummedJson(JSON.stringify({ ...(await this.read(spaceId)), ...fields }));
      await mkdir(this.#links, { recursive: true, mode: 0o700 });
      await writeDurably(file, `${file}.new`, text);
    });
    // The caller gets the rejection.
    this.#writing = written.catch(() => undefined);
    return written;
  }

  async spaceNamed(name: string): Promise<SpaceId | undefined> {
    return (await readText(this.#nameFile(name))) as SpaceId | undefined;
  }

  async claimName(name: string, spaceId: SpaceId): Promise<SpaceId> {
    await mkdir(this.#names, { recursive: true, mode: 0o700 });
    await createDurably(this.#nameFile(name), spaceId);
    return (await this.spaceNamed(name)) as SpaceId;
  }

  async list(): Promise<StoredSpaceLink[]> {
    const ids = (await filesIn(this.#links)).map(file => file.replace(/\.json$/, '')).filter(isId);
    const entries = await Promise.all(ids.sort().map(id => this.read(id)));
    return entries.flatMap(({ link }) => (link === undefined ? [] : [{ link }]));
  }

  async forget(spaceId: SpaceId): Promise<void> {
    for (const file of await filesIn(this.#names))
      if ((await readText(join(this.#names, file))) === spaceId) await rm(join(this.#names, file));
    const file = this.#entryFile(spaceId);
    for (const path of [file, `${file}.new`]) await rm(path, { force: true });
  }
}
