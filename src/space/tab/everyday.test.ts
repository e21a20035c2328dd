/** `useSpace` and `deleteSpace`, with real React and IndexedDB. */
import { createElement, StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test } from 'vitest';
import { deleteSpace, openSpace } from '../index.ts';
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
