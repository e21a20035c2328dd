/** The folders that programs of released versions left open whole (e2e/released/README.md). */
import { execFile } from 'node:child_process';
import { cp, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import * as Y from 'yjs';
import { releasedFragment, releasedPath } from '../../e2e/released/unpack.ts';
import { Mailboxes } from '../../signaling-server/mailboxes/mailboxes.ts';
import { createSignalingServer } from '../../signaling-server/server.ts';
import { openWorkspace } from '../workspace/index.ts';
import { root } from './examples.testing.ts';
import type { Space } from './space.ts';
import { soon, useSpaces } from './spaces.testing.ts';
import { PeerloomProvider } from './yjs.ts';

const commits = ['c81ba9bf', 'c55d35de'];
const { open, folderOf } = useSpaces();

async function openReleased(commit: string, as: 'original' | 'copy', name = 'library'): Promise<Space> {
  await cp(releasedPath(commit, name), folderOf(as), { recursive: true });
  const spaces = join(folderOf(as), 'spaces');
  // Without this marker, a folder does not notice that it was copied.
  if (as === 'original')
    for (const id of await readdir(spaces)) await rm(join(spaces, id, 'MADE-HERE'), { force: true });
  const link = releasedFragment(commit, name);
  return open(as, { link, signaling: [] });
}

test.each(commits)('%s: it has its document, text, file and Yjs document', async commit => {
  const space = await openReleased(commit, 'copy');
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

test.each(
  commits.flatMap(
    commit =>
      [
        [commit, 'original'],
        [commit, 'copy'],
      ] as const,
  ),
)('%s: the %s has its store and outbox, and finishes its saga', { tags: 'rest' }, async (commit, as) => {
  const { store } = await openReleased(commit, as);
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
});

// Receivers recognize a repeated delivery by its id.
test.each([
  ['c81ba9bf', 'library', 'outbox:ae15b1c48746d245/orders/256'],
  ['c55d35de', 'library', 'outbox:b9d6a6035f06d455/orders/256'],
  ['ff654d2c', 'outbox', 'outbox:a4d4f65d5bbab0b7/orders/128'],
])('%s: a message that waited in the outbox keeps its id', async (commit, name, id) => {
  const { store } = await openReleased(commit, 'original', name);
  expect(await new Promise(resolve => store.relay('orders', resolve))).toEqual({ id, body: { number: 7 } });
  expect(id).toContain(`:${store.status.epoch!}/`);
});

function expectLongHistory(space: Space): void {
  const days = Array.from({ length: 1900 }, (_, day) => `day ${day}\n`);
  expect(space.document('diary').text('days').toString()).toBe(`Compacted.\n${days.join('')}`);
  const { doc } = new PeerloomProvider('notes', new Y.Doc(), { space });
  expect(doc.getText('typed').toJSON()).toBe('wave '.repeat(140));
  const chart = doc.getMap<Y.Doc>('charts').get('north')!;
  chart.load();
  expect(chart.getText('body').toJSON()).toBe('Mind the rocks');
}

test('c55d35de: a compacted history opens from its checkpoint', async () => {
  expectLongHistory(await openReleased('c55d35de', 'copy'));
});

test('c55d35de: an encrypted backup of a compressed history is imported', { tags: 'rest' }, async () => {
  const link = releasedFragment('c55d35de', 'library');
  await promisify(execFile)(process.execPath, [
    join(root, 'headless', 'peerloom-peer.mjs'),
    `--link=http://localhost/s${link}`,
    `--data=${folderOf('guest')}`,
    `--import=${releasedPath('c55d35de', 'library.peerloom')}`,
  ]);
  expectLongHistory(await open('guest', { link, signaling: [], store: false }));
});

/** Options for a space that uses a copy of the mailboxes of a release. */
async function withMailboxes(commit = 'c55d35de') {
  await cp(releasedPath(commit, 'mailboxes'), folderOf('mailboxes'), { recursive: true });
  const server = await createSignalingServer({
    distDir: '/nowhere',
    host: '127.0.0.1',
    port: 0,
    openMailboxes: parts => Mailboxes.open(folderOf('mailboxes'), parts),
  });
  onTestFinished(() => server.close());
  return { signaling: [`ws://127.0.0.1:${server.port}/signal`], mailbox: true, store: false };
}

test('c55d35de: a guest gets a compacted history from the mailbox', { tags: 'rest' }, async () => {
  const link = releasedFragment('c55d35de', 'library');
  const space = await open('guest', { link, ...(await withMailboxes()) });
  await expect.poll(() => space.document('diary').text('days').toString(), soon).toMatch(/^Compacted/);
  expectLongHistory(space);
});

test(
  'c55d35de: a folder that missed every access list and the erasure follows, with its unsent edit',
  { tags: 'rest' },
  async () => {
    await cp(releasedPath('c55d35de', 'absent'), folderOf('cy'), { recursive: true });
    const options = await withMailboxes();
    const cy = await open('cy', {
      ...options,
      link: releasedFragment('c55d35de', 'ended-edit'),
      autoReopen: true,
    });
    await expect.poll(() => cy.page.toString(), soon).toContain('The last line.');
    expect(cy.page.toString()).toContain('north pier. Cy rows. Cy wrote this while away. Grüße');
    expect(cy.page.toString()).not.toContain('quince4711');
    await cy.whenDelivered({ mailbox: true });
    await cy.close();
    const guest = await open('guest', { ...options, link: releasedFragment('c55d35de', 'edit') });
    await expect.poll(() => guest.page.toString(), soon).toContain('Cy wrote this while away.');
  },
);

test('a7ae960a: a forked log with a checkpoint of version 5 opens with both branches', async () => {
  await cp(releasedPath('a7ae960a', 'forked'), folderOf('forked'), { recursive: true });
  const space = await open('forked', { link: releasedFragment('a7ae960a', 'forked'), signaling: [] });
  const diary = space.document('diary');
  expect(diary.text('days').toString()).toMatch(/^The copy went on\.\n(day \d+\n){170}The original went on/);
  expect(diary.toJSON()).toEqual({ crew: { cook: 'Bo', skipper: 'Ana' }, trips: 111 });
});

test(
  'faf9f73f: a program’s folder opens alone, with its competing and settled values',
  { tags: 'rest' },
  async () => {
    await cp(releasedPath('faf9f73f', 'script'), folderOf('script'), { recursive: true });
    const space = await open('script', { link: releasedFragment('faf9f73f', 'edit'), signaling: [] });
    const workspace = await openWorkspace(space);
    const markdown = workspace.open('page', 'Every style').toMarkdown();
    expect(markdown).toContain('| Rope | 15 | Bo<br>Cy |\n| Nets | 150 / 180 | **Ana** |\n');
    expect(markdown).toContain('Paid by Monday / Thursday at noon.\n\nWe walk\n\n');
    const cards = workspace.open('board', 'Who brings what').toJSON().columns[0]!.cards;
    expect(cards.filter(({ done }) => done).map(({ title }) => title)).toEqual(['Tide table']);
  },
);

test(
  '755f7a18: a program’s folder opens alone, with its rival sentences and what members entered for guests',
  { tags: 'rest' },
  async () => {
    await cp(releasedPath('755f7a18', 'script'), folderOf('script'), { recursive: true });
    const space = await open('script', { link: releasedFragment('755f7a18', 'edit'), signaling: [] });
    const workspace = await openWorkspace(space);
    expect(workspace.list().map(({ title }) => title)).not.toContain('Old rota');
    expect(workspace.open('page', 'Plans').toMarkdown()).toBe(
      'Plans\nWe meet behind our old shed in front of church\nDinner is on Monday / Thursday',
    );
    const [north] = workspace.open('poll', 'Which harbour?').toJSON().answers;
    expect(north!.yes.toSorted()).toEqual(['Ana', 'Leo (guest)']);
    const { slots } = workspace.open('bookings', 'Boat and cabins').toJSON();
    expect(
      slots.flatMap(({ title, bookings }) =>
        bookings.map(({ name, status }) => `${title}: ${name}, ${status}`),
      ),
    ).toEqual([
      'Dinghy: Ana, confirmed',
      'Cabin: Mia (guest), confirmed',
      'Canoe: Leo (guest), confirmed',
      'Kayak: Ivy (guest), cancelled',
    ]);
    await expect(workspace.open('bookings', 'Regatta').request('Oars')).rejects.toMatchObject({
      name: 'WorkspaceError',
      reason: 'past',
    });
  },
);

test.each(['library', 'library-packed'])(
  '92b35a42: %s shows and merges its maps as before, and its saga and message keep their ids',
  { tags: 'rest' },
  async name => {
    const openCopy = async (folder: string, store: boolean) => {
      await cp(releasedPath('92b35a42', folder), folderOf(folder), { recursive: true });
      return open(folder, { link: releasedFragment('92b35a42', 'library'), store, moved: true });
    };
    const ana = await openCopy(name, true);
    const bo = await openCopy('library-bo', false);
    await Promise.all([ana.reach(await bo.token()), bo.reach(await ana.token())]);
    for (const document of ['compacted', 'logged', 'unsent'].flatMap(one => [
      ana.document(one),
      bo.document(one),
    ])) {
      expect(document.toJSON().items).toMatchObject({ replaced: { title: 'New' }, revived: { x: 40 } });
      const items = document.map('items');
      expect([items.toJSON().objectThenMap, items.get('objectThenMap')]).toEqual([
        { done: true },
        { title: 'Hidden' },
      ]);
      expect([items.toJSON().atOnce, items.get('rivals')]).toEqual([{ by: 'Bo' }, { title: 'First', x: 2 }]);
    }

    const { store } = ana;
    const { id } = await new Promise<{ id: string }>(resolve => store.relay('orders', resolve));
    expect(id).toBe('outbox:d1c168b4f9372d26/orders/257');
    const ids = [id.replace('257', '256'), `${id}9`, id];
    expect(await store.transact(tx => ids.map(one => tx.once(one)))).toEqual([false, true, true]);
    const keys = new Set<string>();
    const steps = ['check', 'boat', 'pay', 'mail'].map(step => ({
      name: step,
      run: ({ key }: { key: string }) => void keys.add(`${step} ${key.slice(-2)}`),
    }));
    expect((await store.saga('trip', steps).result('ana-saturday'))?.status).toBe('completed');
    expect([...keys]).toEqual(['pay /1', 'mail /2']);
  },
);

test(
  'e5719082: a long history opens from its packs, and a joiner gets it from the mailbox',
  { tags: 'rest' },
  async () => {
    const link = releasedFragment('e5719082', 'edit');
    const logbookOf = async (space: Space) =>
      (await openWorkspace(space)).open('page', 'Logbook').text.toString();
    await cp(releasedPath('e5719082', 'member'), folderOf('bo'), { recursive: true });
    const logbook = await logbookOf(await open('bo', { link, signaling: [], store: false }));
    expect(logbook.match(/^Day \d+:/gm)).toHaveLength(30);
    const joiner = await open('joiner', { link, ...(await withMailboxes('e5719082')) });
    await expect.poll(() => logbookOf(joiner), soon).toBe(logbook);
  },
);
