import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { expect, test } from 'vitest';
import { useSpaces } from '../spaces.testing.ts';

const { open, folderOf, signaling } = useSpaces();

const job = `
  import { workerData } from 'node:worker_threads';
  const { openSpace } = await import(${JSON.stringify(new URL('../node.ts', import.meta.url))});
  const space = await openSpace(workerData);
  await space.whenSynced();
  space.page.insert(0, 'x');
  await space.whenDelivered();
  await space.close();`;

test('one worker thread after another meets a space of the main thread', { tags: 'rest' }, async () => {
  const { link, page } = await open('main', { store: false });
  for (const name of ['first', 'second']) {
    const workerData = { link, folder: folderOf(name), signaling: signaling() };
    const worker = new Worker(new URL(`data:text/javascript,${encodeURIComponent(job)}`), { workerData });
    expect(await once(worker, 'exit')).toEqual([0]);
  }
  expect(page.toString()).toBe('xx');
});
