import { expect, test, vi } from 'vitest';
import { Doc } from 'yjs';
import { DocumentMap } from '../../crdt/document/handles/map.ts';
import { ReadOnly, type OpenOptions, type Space } from '../node.ts';
import { soon, useSpaces } from '../spaces.testing.ts';
import { awarenessOf, PeerloomProvider } from '../yjs.ts';

vi.setConfig({ testTimeout: 180_000 });
const spaces = useSpaces();

function bind(space: Space, doc = new Doc(), batchMs = 0) {
  const provider = new PeerloomProvider('room', doc, { space, batchMs });
  const text = doc.getText('text');
  return { space, doc, provider, text, shown: () => text.toJSON(), link: space.link };
}
const open = async (device: string, options: Partial<OpenOptions> = {}) =>
  bind(await spaces.open(device, { store: false, ...options }));
const entriesOf = (space: Space): number => {
  const lists = space.document('yjs/room').map('updates');
  return lists.keys().reduce((sum, key) => sum + lists.list(key).length, 0);
};

test('two devices edit offline, reopen and converge', { tags: 'rest' }, async () => {
  let ana = await open('ana');
  const { link } = ana;
  ana.text.insert(0, 'shared');
  let bo = await open('bo', { link });
  const { provider, shown } = bo;
  expect(await new Promise(resolve => provider.once('synced', event => resolve([event, shown()])))).toEqual([
    { synced: true },
    'shared',
  ]);
  expect([provider.synced, provider.connected]).toEqual([true, true]);
  await Promise.all([ana.space.close(), bo.space.close()]);

  [ana, bo] = [await open('ana', { link, signaling: [] }), await open('bo', { link, signaling: [] })];
  ana.text.insert(0, 'Ana ');
  bo.text.delete(5, 1);
  bo.text.insert(5, ' Bo');
  // In the same task as the edits.
  await Promise.all([ana.space.close(), bo.space.close()]);

  ana = await open('ana', { link });
  expect(ana.shown()).toBe('Ana shared');
  bo = await open('bo', { link });
  await expect.poll(() => [ana.shown(), bo.shown()], soon).toEqual(['Ana share Bo', 'Ana share Bo']);
  expect(entriesOf(ana.space)).toBe(3);
});

test('an update larger than a transaction is split, and arrives whole', { tags: 'rest' }, async () => {
  const ana = await open('ana');
  const large = 'abcdefghij'.repeat(120_000);
  ana.text.insert(0, large);
  const bo = await open('bo', { link: ana.link });
  await expect.poll(() => bo.text.length, soon).toBe(large.length);
  expect([bo.shown() === large, entriesOf(bo.space), ana.space.status.mustReopen]).toEqual([true, 5, false]);
});

test(
  'what a Y.Doc held before is stored once, edits are batched, and bad entries are skipped',
  { tags: 'rest' },
  async () => {
    const space = await spaces.open('ana', { store: false, signaling: [] });
    const doc = new Doc();
    doc.getText('text').insert(0, 'from before');
    bind(space, doc).provider.destroy();
    bind(space, doc).provider.destroy();
    expect(entriesOf(space)).toBe(1);
    const slow = bind(space, doc, 3_600_000);
    for (let count = 0; count < 200; count++) slow.text.insert(0, 'x');
    await space.token();
    expect(entriesOf(space)).toBe(1);
    doc.destroy();
    expect(entriesOf(space)).toBe(2);

    // A string, a truncated update, and a first part without a last one.
    const bad = ['text', Uint8Array.of(0, 9, 9), Uint8Array.of(1, 0)];
    const lists = space.document('yjs/room').map('updates');
    lists.list('bad').push(...bad);
    const again = bind(space);
    const error = await new Promise(resolve => again.provider.on('error', resolve));
    expect(String(error)).toContain('malformed');
    expect(again.shown()).toBe(`${'x'.repeat(200)}from before`);
    lists.list('bad').delete(0);
    expect(again.provider.mustReopen).toBe(true);
    expect(() => new PeerloomProvider('room', new Doc(), {} as never)).toThrow('options.space must be');
  },
);

test('awareness reaches a newcomer, and goes and comes with its provider', { tags: 'rest' }, async () => {
  const ana = await open('ana');
  ana.provider.awareness.setLocalStateField('user', { name: 'Ana' });
  const bo = await open('bo', { link: ana.link });
  const seen = () => bo.provider.awareness.getStates().get(ana.doc.clientID);
  await expect.poll(seen, soon).toEqual({ user: { name: 'Ana' } });
  ana.provider.destroy();
  await expect.poll(seen, soon).toBeUndefined();
  const { provider } = bind(ana.space, ana.doc);
  expect(provider.awareness.meta.get(ana.doc.clientID)?.clock).toBe(1);
  await expect.poll(seen, soon).toEqual({});
  provider.awareness.meta.set(ana.doc.clientID, { clock: 1000, lastUpdated: Date.now() });
  provider.awareness.setLocalState({ provider: 'second' });
  await expect.poll(seen, soon).toEqual({ provider: 'second' });
  // Replaced in one task, as React's strict mode does: peers see only the clock go back.
  provider.destroy();
  bind(ana.space, ana.doc).provider.awareness.setLocalState({ provider: 'third' });
  await expect.poll(seen, soon).toEqual({ provider: 'third' });
  await ana.space.close();
  await expect.poll(seen, soon).toBeUndefined();
  expect(entriesOf(bo.space)).toBe(0);
});

test('presence is an Awareness, in both directions', { tags: 'rest' }, async () => {
  const ana = await spaces.open('ana', { store: false });
  const bo = await spaces.open('bo', { store: false, link: ana.link });
  const awareness = awarenessOf(ana);
  awareness.setLocalStateField('tool', 'pen');
  bo.presence.setState({ tool: 'brush' });
  await expect.poll(() => bo.presence.others()[0]?.state, soon).toEqual({ tool: 'pen' });
  const states = () => [...awareness.getStates().values()];
  await expect.poll(states, soon).toEqual([{ tool: 'pen' }, { tool: 'brush' }]);
  ana.presence.setState({ tool: 'eraser' });
  await bo.close();
  await expect.poll(states, soon).toEqual([{ tool: 'eraser' }]);
  awareness.destroy();
  expect(ana.presence.state).toEqual({ tool: 'eraser' });
});

test(
  'a removal asks for a reopen, after which the updates that were set aside are gone',
  { tags: 'slow' },
  async () => {
    let ana = await open('ana');
    const { link } = ana;
    ana.text.insert(0, 'Ana');
    let [bo, eli] = [await open('bo', { link }), await open('eli', { link })];
    await expect.poll(() => [bo.shown(), eli.shown()], soon).toEqual(['Ana', 'Ana']);
    await eli.space.close();
    bo.text.insert(3, ' Bo');
    await expect.poll(ana.shown, soon).toBe('Ana Bo');
    const candidates = await ana.space.locks.candidates();
    const stay = candidates.filter(({ lastEdit }) => lastEdit !== undefined).map(({ deviceId }) => deviceId);
    expect(stay).toHaveLength(1);
    await ana.space.close();

    // Bo gets an edit of Eli's that Ana has not seen when she removes Eli.
    eli = await open('eli', { link });
    eli.text.insert(0, 'Eli ');
    await expect.poll(bo.shown, soon).toBe('Eli Ana Bo');
    await eli.space.close();
    const alone = await open('ana', { link, signaling: [], autoReopen: false });
    expect(await alone.space.locks.lock({ stay, name: 'Ana' })).toEqual({ ok: true });
    await expect.poll(() => alone.provider.mustReopen, soon).toBe(true);
    await alone.space.close();
    const asked = new Promise(resolve => bo.provider.on('reopen', resolve));
    ana = await open('ana', { link });
    await asked;
    await bo.space.close();
    const space = await spaces.open('bo', { link, store: false });
    expect(() => bind(space, bo.doc)).toThrow('use a new Y.Doc');
    bo = bind(space);
    expect(bo.shown()).toBe('Ana Bo');
    bo.text.insert(6, '!');
    await expect.poll(ana.shown, soon).toBe('Ana Bo!');

    const reader = await open('rae', { link: ana.space.locks.link('read') ?? '' });
    await expect.poll(reader.shown, soon).toBe('Ana Bo!');
    reader.text.insert(0, 'no');
    expect(await new Promise(resolve => reader.provider.on('error', resolve))).toBeInstanceOf(ReadOnly);
  },
);

test(
  'subdocuments are stored and synced: filled before, nested, unloaded, and edited before loading',
  { tags: 'rest' },
  async () => {
    const childOf = (doc: Doc): Doc => doc.getMap<Doc>().get('child') ?? expect.unreachable();
    const loaded = (doc: Doc): Doc => (childOf(doc).load(), childOf(doc));
    const read = (doc: Doc) => [loaded(doc), loaded(loaded(doc))].map(one => one.getMap('m').toJSON());
    const ana = await open('ana');
    const chapter = new Doc();
    chapter.getMap('m').set('before', 1);
    chapter.getMap<Doc>().set('child', new Doc()).getMap('m').set('nested', 1);
    ana.doc.getMap().set('child', chapter);
    chapter.getMap('m').set('after', 1);
    chapter.destroy();
    childOf(ana.doc).getMap('m').set('unloaded', 1);
    ana.provider.flush();
    const expected = [{ before: 1, after: 1, unloaded: 1 }, { nested: 1 }];
    const bo = await open('bo', { link: ana.link });
    await bo.space.reach(await ana.space.token());
    await expect.poll(() => childOf(bo.doc).getMap('m').size, soon).toBe(0);
    expect(read(bo.doc)).toEqual(expected);
    await childOf(bo.doc).whenLoaded;
    expect(read(ana.doc)).toEqual(expected);
    childOf(childOf(bo.doc)).getMap('m').set('nested', 2);
    await expect.poll(() => read(ana.doc)[1], soon).toEqual({ nested: 2 });
    await ana.space.close();
    expect(read((await open('ana', { link: ana.link, signaling: [] })).doc)).toEqual(read(bo.doc));
  },
);

test(
  'a space holds 2,000 Yjs documents, and the last one still has awareness',
  { tags: 'slow' },
  async () => {
    const roomsOf = (space: Space) =>
      Array.from({ length: 2000 }, (_, at) => new PeerloomProvider(`room ${at}`, new Doc(), { space }));
    const ana = await spaces.open('ana', { store: false });
    const written = roomsOf(ana);
    for (const { doc, roomName } of written) doc.getText().insert(0, roomName);
    written.at(-1)?.awareness.setLocalState({ name: 'Ana' });
    const read = roomsOf(await spaces.open('bo', { store: false, link: ana.link }));
    await expect
      .poll(() => read.every(({ doc, roomName }) => doc.getText().toJSON() === roomName), soon)
      .toBe(true);
    await expect
      .poll(() => [...read.at(-1)!.awareness.getStates().values()], soon)
      .toContainEqual({ name: 'Ana' });
  },
);

test('a keystroke reads no list of an earlier visit', async () => {
  const space = await spaces.open('ana', { store: false, signaling: [] });
  const type = ({ text, provider }: ReturnType<typeof bind>) => {
    text.insert(0, 'x');
    provider.flush();
    return provider;
  };
  for (let visit = 0; visit < 20; visit++) type(bind(space)).destroy();
  const now = bind(space);
  type(now);
  const list = vi.spyOn(DocumentMap.prototype, 'list');
  type(now);
  const names = new Set(list.mock.calls.flat());
  list.mockRestore();
  expect(names.size).toBe(1);
});

test(
  'a long room opens from its merged state, and reads only the updates after it',
  { tags: 'rest' },
  async () => {
    const first = await open('ana', { signaling: [] });
    const options = { link: first.link, signaling: [] };
    await first.space.runtime.history();
    for (let key = 0; key < 600; key++) {
      first.text.insert(key, 'a');
      first.provider.flush();
      if (key % 10 === 0) await first.space.token();
    }
    await first.space.close();
    const second = await open('ana', options);
    second.text.insert(0, 'b');
    await second.space.close();

    const space = await spaces.open('ana', { store: false, ...options });
    const lists = space.document('yjs/room').map('updates');
    const get = vi.spyOn(Object.getPrototypeOf(lists.list('any')) as ReturnType<typeof lists.list>, 'get');
    expect(bind(space).shown()).toBe(`b${'a'.repeat(600)}`);
    expect(get).toHaveBeenCalledOnce();
    get.mockRestore();
  },
);
