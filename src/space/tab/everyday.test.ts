/** `useSpace` and `deleteSpace`, with real React and IndexedDB. */
import { createElement, StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test } from 'vitest';
import { deleteSpace, listSpaces, openSpace } from '../index.ts';
import { useSpace, type OpenedSpace } from '../react.ts';

const spaceLocks = async (): Promise<string[]> =>
  ((await navigator.locks.query()).held ?? []).flatMap(({ name = '' }) =>
    /^peerloom\/\w+\/log\//.test(name) ? name : [],
  );

test('useSpace opens one space under StrictMode, follows its options, reports a failure, and closes', async () => {
  const before = await spaceLocks();
  const opened = async () => (await spaceLocks()).filter(name => !before.includes(name));
  let last: OpenedSpace | undefined;
  function App(options: Parameters<typeof useSpace>[0] & object): null {
    last = useSpace({ ...options, signaling: [] });
    return null;
  }
  const root = createRoot(document.createElement('main'));
  const render = (options: object) =>
    root.render(createElement(StrictMode, null, createElement(App, options)));
  render({});
  await expect.poll(() => last?.space !== undefined).toBe(true);
  const first = last!.space!;
  first.document('d').counter('n').add(1);
  expect(await opened()).toHaveLength(1);

  render({ autoReopen: true });
  await expect.poll(() => last?.space !== undefined && last.space !== first).toBe(true);
  expect(last!.space!.document('d').toJSON()).toEqual({ n: 1 });
  expect(await opened()).toHaveLength(1);

  render({ link: 'nonsense' });
  await expect.poll(() => last?.error).toMatchObject({ reason: 'link' });
  await expect.poll(opened).toEqual([]);
  render({ link: first.link });
  await expect.poll(opened).toHaveLength(1);
  root.unmount();
  await expect.poll(opened).toEqual([]);
});

test('deleteSpace refuses an open space, and a closed one is then empty, under a new log', async () => {
  const space = await openSpace();
  const { link } = space;
  const { id } = space.presence;
  space.document('d').counter('n').add(1);
  await expect(deleteSpace({ link })).rejects.toMatchObject({ reason: 'busy' });
  await space.close();
  await deleteSpace({ link });
  expect((await indexedDB.databases()).filter(({ name }) => name?.includes(space.runtime.spaceId))).toEqual(
    [],
  );
  const again = await openSpace({ link });
  onTestFinished(() => again.close());
  expect(again.document('d').toJSON()).toEqual({});
  expect(again.presence.id).not.toBe(id);
});

test('tabs that open a new name at once share one space, which is listed until it is deleted', async () => {
  const name = crypto.randomUUID();
  const before = await listSpaces();
  const tabs = await Promise.all(['a', 'b'].map(instance => openSpace({ name, instance })));
  const { link } = tabs[0]!;
  expect(tabs[1]!.link).toBe(link);
  tabs[0]!.document('d').counter('n').add(1);
  tabs[0]!.presence.set({ name: 'Ana' });
  await Promise.all(tabs.map(tab => tab.close()));
  const listed = await listSpaces();
  expect([listed.length, listed[0]]).toEqual([before.length + 1, { link }]);
  const again = await openSpace({ name });
  expect([again.document('d').toJSON(), again.presence.own.name]).toEqual([{ n: 1 }, 'Ana']);
  await again.close();
  await deleteSpace({ link });
  expect(await listSpaces()).toEqual(before);
});

test(
  'under useSpace, a page that returns from the cache goes on, although another has its tab index',
  { tags: 'rest' },
  async () => {
    let last: OpenedSpace | undefined;
    function App(): null {
      last = useSpace({ store: true });
      return null;
    }
    const root = createRoot(document.createElement('main'));
    root.render(createElement(App));
    onTestFinished(() => root.unmount());
    await expect.poll(() => last?.space !== undefined).toBe(true);
    const space = last!.space!;
    const items = space.document('d').list('items');
    items.push('first');
    await space.store.transact(tx => tx.put('n', 1));
    await expect.poll(() => space.runtime.driver.isAtRest).toBe(true);

    dispatchEvent(new PageTransitionEvent('pagehide', { persisted: true }));
    await expect.poll(async () => (await spaceLocks()).join()).not.toContain(space.runtime.spaceId);
    const other = await openSpace({ link: space.link, store: true, instance: 'other' });
    other.document('d').list('items').push('second');
    await other.store.transact(tx => tx.put('n', Number(tx.get('n')) + 1));
    dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true }));

    await expect.poll(() => items.toArray(), { timeout: 30_000 }).toEqual(['first', 'second']);
    items.push('third');
    await expect.poll(() => other.document('d').list('items').length, { timeout: 30_000 }).toBe(3);
    await other.close();
    expect([last!.space, await space.store.get('n')]).toEqual([space, 2]);
    expect(space.runtime.replica.forkedDevices.size).toBe(0);
  },
);
