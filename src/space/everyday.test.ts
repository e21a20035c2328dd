/** Values in consoles and tests, and the calls that every app needs. */
import { chmodSync, mkdirSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { Doc } from 'yjs';
import { deleteSpace, type SpaceDocument } from './node.ts';
import { soon, useSpaces } from './spaces.testing.ts';
import { documentStore, presenceStore, statusStore, type Readable } from './svelte.ts';
import { TestNetwork, type TestNetworkOptions } from './testing.ts';
import { PeerloomProvider } from './yjs.ts';

const spaces = useSpaces();

function newNetwork(options?: TestNetworkOptions): TestNetwork {
  const network = new TestNetwork(options);
  onTestFinished(() => network.close());
  return network;
}

/** Each writes `n`, and returns the value. */
const values: Record<string, (document: SpaceDocument, n: number) => { toJSON(): unknown }> = {
  document: (document, n) => (document.counter('n').add(n), document),
  collection: (document, n) => (document.collection('c').add({ n }), document.collection('c')),
  text: (document, n) => (document.text('t').set(String(n)), document.text('t')),
  map: (document, n) => (document.map('m').map('inner').set('n', n), document.map('m')),
  list: (document, n) => (document.list('l').push(n), document.list('l')),
  set: (document, n) => (document.set('s').add(n), document.set('s')),
  counter: (document, n) => (document.counter('k').add(n), document.counter('k')),
  tree: (document, n) => (document.tree('r').create({ parent: 'root', index: 0 }, { n }), document.tree('r')),
  'nested text': (document, n) => (
    document.map('x').text('t').insert(0, String(n)),
    document.map('x').text('t')
  ),
};

test('every value has toJSON(), prints its content, and differs from another under toEqual', async () => {
  const network = newNetwork();
  const [ana, bo] = [await network.open('ana'), await network.open('bo')];
  network.partition(['bo']);
  for (const [kind, write] of Object.entries(values)) {
    const [hers, his] = [write(ana.document(kind), 4711), write(bo.document(kind), 4712)];
    expect(JSON.stringify(hers), kind).toContain('4711');
    expect(inspect(hers, { depth: 5 }), kind).toBe(
      inspect(hers.toJSON(), { depth: 5 }).replace(/^'(.*)'$/, '$1'),
    );
    expect(hers, kind).not.toEqual(his);
  }
  for (const [kind, key] of [
    ['map', 'm'],
    ['list', 'l'],
    ['set', 's'],
    ['counter', 'k'],
    ['tree', 'r'],
  ] as const)
    expect(ana.document(kind)[kind](key).toJSON()).toEqual(ana.document(kind).toJSON()[key]);
});

test('Svelte’s stores give their value at once, each new one, and nothing after unsubscribing', async () => {
  const network = newNetwork();
  const ana = await network.open('ana');
  const poll = ana.document<{ votes: number }>('poll');
  const follow = <State>(store: Readable<State>) => {
    const seen: State[] = [];
    const stop = store.subscribe(value => seen.push(value));
    expect(seen).toHaveLength(1);
    return { seen, stop };
  };
  const [votes, status, others] = [
    follow(documentStore(poll)),
    follow(statusStore(ana)),
    follow(presenceStore(ana)),
  ];
  poll.counter('votes').add(1);
  votes.stop();
  poll.counter('votes').add(1);
  expect(votes.seen).toEqual([{}, { votes: 1 }]);
  const bo = await network.open('bo');
  await expect.poll(() => others.seen.at(-1)?.map(({ id }) => id), soon).toEqual([bo.presence.id]);
  await expect.poll(() => status.seen.at(-1)?.peers, soon).toBe(1);
});

test('a copy is alone once the server has named nobody else, and a joiner who is expected never is', async () => {
  const ana = await spaces.open('ana', { store: false });
  await expect.poll(() => ana.status.alone, soon).toBe(true);
  expect(ana.status.signaling).toBe('connected');
  const bo = await spaces.open('bo', { link: ana.link, store: false });
  const seen: boolean[] = [];
  const stop = bo.onStatus(({ alone }) => seen.push(alone));
  await bo.whenSynced();
  stop();
  expect([seen.includes(true), ana.status.alone]).toEqual([false, false]);
  await ana.close();
  await expect.poll(() => bo.status, soon).toMatchObject({ alone: true, synced: false });
});

test.runIf(process.platform !== 'win32')(
  'other users of the computer can read nothing, also in a folder that was open to them',
  async () => {
    const folder = spaces.folderOf('ana');
    const openToOthers = () =>
      readdirSync(folder).filter(name => (statSync(join(folder, name)).mode & 0o077) !== 0);
    mkdirSync(folder, { mode: 0o755 });
    const ana = await spaces.open('ana', { signaling: [] });
    const { link } = ana;
    await ana.close();
    expect(openToOthers()).toEqual([]);
    for (const name of readdirSync(folder)) chmodSync(join(folder, name), 0o755);
    await spaces.open('ana', { link, signaling: [] });
    expect(openToOthers()).toEqual([]);
  },
);

test('deleteSpace refuses an open space, deletes a closed one, and the device can join again without a fork', async () => {
  const bo = await spaces.open('bo', { store: false });
  const { link } = bo;
  const folder = spaces.folderOf('ana');
  const ana = await spaces.open('ana', { link, store: false });
  ana.document('d').list('l').push('first');
  await ana.whenDelivered();
  await expect(deleteSpace({ link, folder })).rejects.toMatchObject({ reason: 'busy' });
  await ana.close();
  const { spaceId } = ana.runtime;
  mkdirSync(join(folder, 'clusters', `${spaceId}-counter-1`), { recursive: true });
  mkdirSync(join(folder, 'keyrings'), { recursive: true });
  writeFileSync(join(folder, 'keyrings', `${spaceId}.json.new`), '');
  await deleteSpace({ link, folder });
  expect(readdirSync(folder, { recursive: true }).filter(path => path.includes(spaceId))).toEqual([
    join('removed', spaceId),
  ]);
  const empty = await spaces.open('ana', { link, signaling: [], store: false });
  expect(empty.document('d').toJSON()).toEqual({});
  expect(empty.presence.id).not.toBe(ana.presence.id);
  empty.document('d').list('l').push('second');
  await empty.close();
  const back = await spaces.open('ana', { link, store: false });
  for (const space of [back, bo]) await expect.poll(() => space.document('d').list('l').length, soon).toBe(2);
});

test('sync() waits for what a Yjs provider has gathered, whatever its size', async () => {
  const network = newNetwork();
  const [ana, bo] = [await network.open('ana'), await network.open('bo')];
  const hers = new PeerloomProvider('notes', new Doc(), { space: ana, batchMs: 600_000 }).doc.getMap(
    'pictures',
  );
  const his = new PeerloomProvider('notes', new Doc(), { space: bo }).doc.getMap('pictures');
  for (const size of [1, 600_000]) {
    hers.set(String(size), new Uint8Array(size));
    await network.sync(ana, bo);
    expect(his.has(String(size))).toBe(true);
  }
});

test.for([3, 5] as const)(
  'a network of %i voters decides without its first minority',
  { ...soon, tags: 'rest' },
  async voters => {
    const network = newNetwork({ voters });
    const names = ['ana', 'bo', 'cy', 'dee', 'eli'].slice(0, voters);
    const all = [];
    for (const name of names) all.push(await network.open(name));
    const last = all.at(-1)!;
    expect(last.internals.group?.confirmers.status().voters).toHaveLength(voters);
    network.partition(names.slice(0, (voters - 1) / 2));
    await last.store.transact(tx => tx.put('seat', 'taken'));
    expect(await last.store.get('seat')).toBe('taken');
  },
);
