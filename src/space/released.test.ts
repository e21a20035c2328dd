/** The folder that a program of c81ba9bf left opens whole (e2e/released/README.md). */
import { cp, readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { root } from './examples.testing.ts';
import type { Space } from './space.ts';
import { soon, useSpaces } from './spaces.testing.ts';
import { PeerloomProvider } from './yjs.ts';

const released = join(root, 'e2e', 'released', 'c81ba9bf');
const { open, folderOf } = useSpaces();

async function openReleased(as: 'original' | 'copy'): Promise<Space> {
  await cp(join(released, 'library'), folderOf(as), { recursive: true });
  const spaces = join(folderOf(as), 'spaces');
  // Without this marker, a folder does not notice that it was copied.
  if (as === 'original') for (const id of await readdir(spaces)) await rm(join(spaces, id, 'MADE-HERE'));
  const link = /^library +(\S+)/m.exec(await readFile(join(released, 'links.txt'), 'utf8'))![1]!;
  return open(as, { link, signaling: [] });
}

test('it has its document, text, file and Yjs document', async () => {
  const space = await openReleased('copy');
  const shop = space.document('shop');
  expect(shop.toJSON()).toEqual({ items: { milk: { litres: 2 } }, order: ['a', 'b'], trips: 3 });
  expect(shop.text('note').toString()).toBe('Bring bags');
  const file = space.files.list()[0]!;
  expect([file.name, await (await file.blob()).text()]).toEqual(['minutes.txt', 'The boat is ours in May.']);
  const { doc } = new PeerloomProvider('notes', new Y.Doc(), { space });
  expect(doc.getText('body').toDelta()).toEqual([
    { insert: 'Tide', attributes: { bold: true } },
    { insert: ' at noon, 東京' },
  ]);
  expect(doc.getMap('crew').toJSON()).toEqual({ skipper: 'Ana' });
});

test.each(['original', 'copy'] as const)(
  'the %s has its store and outbox, and finishes its saga',
  async as => {
    const { store } = await openReleased(as);
    if (as === 'copy') {
      await expect.poll(() => store.get('pay-key', { consistency: 'sequential' }), soon).toBeDefined();
      const taken = await store.takeOver();
      expect(taken.ok || taken.reason === 'not-needed').toBe(true);
    }
    expect([...(await store.list('owner/'))]).toEqual([
      ['owner/bread', { who: 'Bo', loaves: 2 }],
      ['owner/milk', 'Ana'],
    ]);
    expect(await store.get('bytes')).toEqual(Uint8Array.of(0, 255));
    expect(await store.transact(tx => [tx.once('welcome'), tx.once('farewell')])).toEqual([false, true]);
    const lock = await store.lock('printer');
    expect(((await store.get('fence')) as string) < lock.fencingToken).toBe(true);
    await lock.release();
    const message = await new Promise(resolve =>
      store.relay('orders', ({ body }) => Promise.resolve(body).then(resolve)),
    );
    expect(message).toEqual({ number: 7 });

    // The saga had booked the boat and was paying. It pays again under the same key.
    const keys = new Map<string, string>();
    const step =
      (name: string) =>
      ({ key }: { key: string }) => {
        keys.set(name, key);
        return Promise.resolve('done');
      };
    const trips = store.saga('trip', [
      { name: 'boat', run: step('boat'), undo: step('undo') },
      { name: 'pay', run: step('pay'), pivot: true },
      { name: 'mail', run: step('mail') },
    ]);
    expect(await trips.result('ana-saturday')).toMatchObject({
      status: 'completed',
      input: { day: 'Saturday' },
      results: { boat: 'dinghy', pay: 'done', mail: 'done' },
    });
    expect([...keys.keys()]).toEqual(['pay', 'mail']);
    expect(keys.get('pay')).toBe(await store.get('pay-key'));
  },
);
