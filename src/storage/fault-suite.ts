/** What every store must survive, in a folder or in IndexedDB: flipped bits, torn tails and a full disk. */
import { describe, expect, test } from 'vitest';
import { SeededRandom } from '../base/random.ts';
import { flipped } from './damage.testing.ts';

export interface OpenStore {
  /** Stores item `n`, and rejects unless it is durable. */
  write(n: number): Promise<unknown>;
  read(): Promise<readonly unknown[]>;
  close?(): Promise<void> | void;
}

/** `refuses`: it returns all or rejects. `drops`: it may also lack items, which other devices bring back. */
export type OnDamage = 'refuses' | 'drops';

/** A file or a record. */
export interface StoredPart {
  readonly name: string;
  readonly bytes: Uint8Array;
  /** Returns the location of the store with this part replaced, and all others sound. */
  replaced(bytes: Uint8Array): Promise<string> | string;
}

interface SmallDisk {
  readonly location: string;
  fill(): unknown;
  free(): unknown;
}

/** Where stores live. Each location ends with its test. */
export interface Medium {
  newLocation(): string;
  partsAt(location: string): Promise<StoredPart[]> | StoredPart[];
  /** Undefined if this machine allows none. */
  smallDisk(): SmallDisk | undefined;
}

export function faultSuite(
  medium: Medium,
  name: string,
  onDamage: OnDamage,
  open: (location: string) => Promise<OpenStore>,
): void {
  async function use<T>(location: string, work: (store: OpenStore) => Promise<T>): Promise<T> {
    const store = await open(location);
    return work(store).finally(() => store.close?.());
  }
  const read = (location: string) => use(location, store => store.read());
  const write = (location: string, ...items: number[]) =>
    use(location, async store => {
      for (const n of items) await store.write(n);
      return store.read();
    });

  describe(name, () => {
    test.each([
      ['a flipped bit', flipped],
      ['a torn tail', (bytes: Uint8Array, bit: number) => bytes.slice(0, bit >> 3)],
    ])('[DISK18] %s is never read as data', { tags: 'slow' }, async (_, damage) => {
      const random = new SeededRandom(1);
      const sound = medium.newLocation();
      // In two runs, so that LevelDB has a table and a log.
      await write(sound, 0, 1);
      const items = await write(sound, 2, 3);
      let noticed = 0;
      for (const part of await medium.partsAt(sound))
        for (let round = 0; round < 16; round++) {
          const damaged = await part.replaced(damage(part.bytes, random.below(8 * part.bytes.length)));
          // A supervisor restarts a program that fails.
          const found = await read(damaged)
            .catch(() => read(damaged))
            .catch(() => undefined);
          if (found?.length !== items.length) noticed++;
          if (found)
            expect(items, part.name).toEqual(
              onDamage === 'refuses' ? found : expect.arrayContaining([...found]),
            );
        }
      expect(noticed).toBeGreaterThan(0);
    });

    test(
      '[DISK19] a full disk loses nothing, and the store goes on when there is room',
      { tags: 'rest' },
      async ({ skip }) => {
        const disk = medium.smallDisk() ?? skip('no file system may be mounted here');
        let acknowledged: readonly unknown[] = [];
        let n = 0;
        const overfilled = use(disk.location, async store => {
          for (; n < 100; n++) {
            if (n === 2) await disk.fill();
            await store.write(n);
            acknowledged = await store.read();
          }
        });
        await expect(overfilled).rejects.toThrow(/full|ENOSPC/);
        expect(acknowledged.length).toBeGreaterThanOrEqual(2);
        await disk.free();
        const items = await write(disk.location, n);
        expect(items).toEqual(expect.arrayContaining([...acknowledged]));
        expect(items.length).toBeGreaterThan(acknowledged.length);
        expect(new Set(await read(disk.location))).toEqual(new Set(items));
      },
    );
  });
}
