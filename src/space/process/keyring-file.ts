/**
 * The keyring of one space in a data folder: `keyrings/SPACE.json`, readable only by its user. It exists from
 * the first access list on, and from then on it overrides the link that a process is given.
 */
import { mkdir, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { SpaceId } from '../../base/ids.ts';
import type { Keyring } from '../../base/keyring.ts';
import { storeFile } from './device.ts';
import { parseChecksummedJson, checksummedJson } from './checksummed-json.ts';

/** The file is left as it is: without it the device would go back into a room that it has left. */
export class KeyringUnreadable extends Error {
  override readonly name = 'KeyringUnreadable';
}

export class KeyringFile {
  readonly #file: string;
  #keyring: Keyring | undefined;
  #writing: Promise<unknown> = Promise.resolve();

  private constructor(file: string, keyring: Keyring | undefined) {
    this.#file = file;
    this.#keyring = keyring;
  }

  /** Only the process that has the space's store open may open it. */
  static async open(dataDir: string, spaceId: SpaceId): Promise<KeyringFile> {
    const file = join(dataDir, 'keyrings', `${spaceId}.json`);
    const text = await readFile(file, 'utf8').catch((error: unknown) => {
      if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined;
      throw error;
    });
    return new KeyringFile(file, text === undefined ? undefined : keyringOf(text, file));
  }

  get keyring(): Keyring | undefined {
    return this.#keyring;
  }

  /** Changes take effect in the order of the calls. */
  persist(change: (keyring: Keyring | undefined) => Keyring): Promise<Keyring> {
    const written = this.#writing.then(async () => {
      const keyring = change(this.#keyring);
      const text = JSON.stringify(keyring);
      if (text === JSON.stringify(this.#keyring)) return keyring;
      await mkdir(dirname(this.#file), { recursive: true, mode: 0o700 });
      await storeFile(this.#file, checksummedJson(text));
      return (this.#keyring = keyring);
    });
    this.#writing = written.catch(() => undefined);
    return written;
  }

  /** Resolves once nothing is being written. */
  async closed(): Promise<void> {
    await this.#writing;
  }
}

function keyringOf(text: string, file: string): Keyring {
  try {
    const keyring = parseChecksummedJson(text) as Keyring;
    const { version, records, rooms, declined } = keyring;
    if ((version as number) === 1 && [records, rooms, declined].every(list => Array.isArray(list)))
      return keyring;
  } catch {
    // Reported below.
  }
  throw new KeyringUnreadable(`${file} is damaged, or holds no keyring of this version`);
}
