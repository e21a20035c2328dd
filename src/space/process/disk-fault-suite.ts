/** What every store in a folder must survive: flipped bits, torn tails and a full disk, in its real files. */
import { execFileSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statfsSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import { flipped } from '../../storage/damage.testing.ts';

interface OpenStore {
  /** Stores item `n`, and rejects unless it is durable. */
  write(n: number): Promise<unknown>;
  read(): Promise<readonly unknown[]>;
  close?(): Promise<void>;
}

/** `refuses`: it returns all or rejects. `drops`: it may also lack items, which other devices bring back. */
type OnDamage = 'refuses' | 'drops';

export function diskFaultSuite(
  name: string,
  onDamage: OnDamage,
  open: (folder: string) => Promise<OpenStore>,
): void {
  async function use<T>(folder: string, work: (store: OpenStore) => Promise<T>): Promise<T> {
    const store = await open(folder);
    return work(store).finally(() => store.close?.());
  }
  const read = (folder: string) => use(folder, store => store.read());
  const write = (folder: string, ...items: number[]) =>
    use(folder, async store => {
      for (const n of items) await store.write(n);
      return store.read();
    });

  describe(name, () => {
    let root: string;
    beforeEach(() => void (root = mkdtempSync(join(tmpdir(), 'peerloom-faults-'))));
    afterEach(() => rmSync(root, { recursive: true, force: true }));

    test.each([
      ['a flipped bit', flipped],
      ['a torn tail', (bytes: Uint8Array, bit: number) => bytes.subarray(0, bit >> 3)],
    ])('[STORE18] %s is never read as data', { tags: 'rest' }, async (_, damage) => {
      const random = new SeededRandom(1);
      const sound = join(root, 'sound');
      const copy = join(root, 'copy');
      // In two runs, so that LevelDB has a table and a log.
      await write(sound, 0, 1);
      const items = await write(sound, 2, 3);
      let noticed = 0;
      for (const file of readdirSync(sound, { recursive: true, encoding: 'utf8' })) {
        const stats = statSync(join(sound, file));
        if (!stats.isFile() || stats.size === 0 || basename(file).startsWith('LOG')) continue;
        const bytes = new Uint8Array(readFileSync(join(sound, file)));
        for (let round = 0; round < 16; round++) {
          rmSync(copy, { recursive: true, force: true });
          cpSync(sound, copy, { recursive: true });
          writeFileSync(join(copy, file), damage(bytes, random.below(8 * bytes.length)));
          // A supervisor restarts a program that fails.
          const found = await read(copy)
            .catch(() => read(copy))
            .catch(() => undefined);
          if (found?.length !== items.length) noticed++;
          if (found)
            expect(items, file).toEqual(onDamage === 'refuses' ? found : expect.arrayContaining([...found]));
        }
      }
      expect(noticed).toBeGreaterThan(0);
    });

    test(
      '[STORE19] a full disk loses nothing, and the store goes on when there is room',
      { tags: 'rest' },
      async ({ skip }) => {
        const disk = smallDisk(join(root, 'disk'), 2) ?? skip('no file system may be mounted here');
        const folder = join(disk.folder, 'store');
        const filler = join(disk.folder, 'filler');
        let acknowledged: readonly unknown[] = [];
        let n = 0;
        try {
          const overfilled = use(folder, async store => {
            for (; n < 100; n++) {
              const { bavail, bsize } = statfsSync(disk.folder);
              if (n === 2) writeFileSync(filler, new Uint8Array(bavail * bsize));
              await store.write(n);
              acknowledged = await store.read();
            }
          });
          await expect(overfilled).rejects.toThrow(/full|ENOSPC/);
          expect(acknowledged.length).toBeGreaterThanOrEqual(2);
          rmSync(filler);
          const items = await write(folder, n);
          expect(items).toEqual(expect.arrayContaining([...acknowledged]));
          expect(items.length).toBeGreaterThan(acknowledged.length);
          expect(new Set(await read(folder))).toEqual(new Set(items));
        } finally {
          disk.remove();
        }
      },
    );
  });
}

/** A separate file system of a few megabytes; undefined if none can be mounted. */
export function smallDisk(folder: string, megabytes: number): { folder: string; remove(): void } | undefined {
  mkdirSync(folder);
  try {
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${String(megabytes)}m`, 'tmpfs', folder], {
      stdio: 'ignore',
    });
  } catch {
    return undefined;
  }
  return { folder, remove: () => execFileSync('umount', ['-l', folder]) };
}
