/**
 * A member's rows, in the checksummed records of a `Store`. A record's checksum cannot show that a row is
 * missing, outdated or back from deletion. So each commit also replaces a manifest, which has the number of
 * commits and a digest of all rows. A disk that disagrees with it does not open.
 *
 * A database that loses its latest commits loses their manifests too. Where that can happen, the **witness**,
 * a count of the commits that is stored outside the database, reveals it.
 */
import { utf8 } from '../../../base/bytes.ts';
import { Reader, Writer } from '../../../base/codec.ts';
import { crc32c } from '../../../storage/crc32c.ts';
import type { MemberStorage } from '../../../storage/member-storage.ts';
import { diskFailure } from '../failure.ts';
import { RowCodec } from './row-codec.ts';

type Rows = ReadonlyMap<string, Uint8Array>;

const manifestKey = 'manifest';
const formatVersion = 2;

/**
 * The component that owns a row. A row's key is the owner's name, followed for a journal by a slash and a
 * number.
 */
const ownerOf = (key: string): string => key.replace(/\/.*/, '');

export class MemberDisk {
  readonly #storage: MemberStorage;
  /** The rows that were read at opening, until `take` hands them over. */
  readonly #loaded = new Map<string, Uint8Array>();
  readonly #checksums = new Map<string, number>();
  /** The sum of `#checksums`, modulo 2^32. */
  #digest = 0;
  #commits = 0;
  #writing = Promise.resolve();

  private constructor(storage: MemberStorage) {
    this.#storage = storage;
  }

  /** Rejects if anything is damaged. It then writes nothing, so the next attempt fails too. */
  static async open(storage: MemberStorage): Promise<MemberDisk> {
    const disk = new MemberDisk(storage);
    try {
      await disk.#load();
      // One commit holds all migrated rows, so after a crash either format is complete.
      if (disk.#commits === 0) await disk.#migrate();
      await storage.legacy.clear();
      return disk;
    } catch (error) {
      await storage.close();
      throw error;
    }
  }
  async #load(): Promise<void> {
    const { store, witness, location } = this.#storage;
    const { agreement, damaged } = await store.load();
    if (damaged.length > 0) throw new Error(`${location} is damaged: a record fails its checksum`);
    const decoder = new TextDecoder();
    for (const { key, value } of agreement) this.#loaded.set(decoder.decode(key), value);
    const manifest = new Reader(this.take(manifestKey).get(manifestKey) ?? this.#manifest());
    if (manifest.byte() !== formatVersion) throw new Error(`${location} was written by a later version`);
    this.#commits = manifest.varUint();
    for (const [key, value] of this.#loaded) this.#count(key, value);
    if (manifest.varUint() !== this.#digest) throw new Error(`${location} is damaged: records are missing`);
    if (witness && witness.commits > this.#commits)
      throw new Error(`${location} is damaged: it has ${this.#commits} of ${witness.commits} commits`);
  }
  async #migrate(): Promise<void> {
    const codecs = new Map<string, RowCodec>();
    for (const [key, value] of await this.#storage.legacy.read()) {
      const codec = codecs.get(ownerOf(key)) ?? new RowCodec();
      codecs.set(ownerOf(key), codec);
      this.#loaded.set(key, codec.encode(value));
    }
    if (this.#loaded.size === 0) return;
    if (!codecs.has('roster')) throw new Error(`${this.#storage.location} is damaged: records are missing`);
    await this.write(this.#loaded);
  }

  /** Hands over the rows that `owner` had at opening, in the order of their keys. */
  take(owner: string): Rows {
    const rows = new Map([...this.#loaded].filter(([key]) => ownerOf(key) === owner));
    for (const key of rows.keys()) this.#loaded.delete(key);
    return rows;
  }

  /** One atomic transaction. Resolves once it would survive a power cut. After one has failed, all fail. */
  write(rows: Rows, deleted: readonly string[] = []): Promise<void> {
    this.#writing = this.#writing
      .then(() => this.#commit(rows, deleted))
      .catch((cause: unknown) => {
        throw diskFailure(cause);
      });
    return this.#writing;
  }
  async #commit(rows: Rows, deleted: readonly string[]): Promise<void> {
    const { store, witness, location } = this.#storage;
    for (const key of deleted) this.#count(key, undefined);
    for (const [key, value] of rows) this.#count(key, value);
    this.#commits++;
    const agreement = [...rows].map(([key, value]) => ({ key: utf8(key), value }));
    agreement.push({ key: utf8(manifestKey), value: this.#manifest() });
    const result = await store.commit({
      agreement,
      forgotten: deleted.map(key => utf8(key)),
      durability: 'strict',
    });
    if (!result.ok) {
      const why =
        result.reason === 'full'
          ? 'the disk is full'
          : result.cause instanceof Error
            ? result.cause.message
            : result.reason;
      throw new Error(`cannot write to ${location}: ${why}`, { cause: result.cause });
    }
    await witness?.write(this.#commits);
  }
  #manifest(): Uint8Array {
    return new Writer().byte(formatVersion).varUint(this.#commits).varUint(this.#digest).finish();
  }
  #count(key: string, value: Uint8Array | undefined): void {
    const checksum = value ? crc32c(value, crc32c(utf8(key))) : 0;
    this.#digest = (this.#digest + checksum - (this.#checksums.get(key) ?? 0)) >>> 0;
    if (value) this.#checksums.set(key, checksum);
    else this.#checksums.delete(key);
  }

  /** Finishes the writes that have begun. */
  async close(): Promise<void> {
    await this.#writing.catch(() => undefined);
    await this.#storage.close();
    this.#loaded.clear();
    this.#checksums.clear();
  }
}
