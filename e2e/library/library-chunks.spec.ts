/** The parts of `peerloom/space` that a page loads on demand: access control and files. */
import type { BrowserContext, Page } from '@playwright/test';
import { useLibrary } from './library.ts';
import { expect, test } from '../support/test.ts';

const library = useLibrary();
/** `mustReopen` then shows that a page has stopped using the old key. */
const openSpace: typeof library.openSpace = (context, options) =>
  library.openSpace(context, { ...options, autoReopen: false });

const linkOf = (page: Page) => page.evaluate(() => space!.link);
const write = (page: Page, item: string) =>
  page.evaluate(item => void space!.document('todo').list('items').push(item), item);
const itemsOf = (page: Page) =>
  page.evaluate(() => space!.document<{ items: string[] }>('todo').toJSON().items ?? []);
const mustReopen = (page: Page) => page.evaluate(() => space!.status.mustReopen);

/** Returns the refused addresses. A test expects one, so that it fails when the chunk is renamed. */
async function refuse(target: BrowserContext | Page, chunk: string): Promise<readonly string[]> {
  const refused: string[] = [];
  await target.route(`**/shared-${chunk}.js`, route => {
    refused.push(route.request().url());
    return route.abort();
  });
  return refused;
}

async function reopen(page: Page, link: string): Promise<Page> {
  await page.evaluate(() => space!.close());
  await page.close();
  return openSpace(page.context(), { link });
}

/** Ana's space, which the others have joined and written in. */
async function group(contexts: readonly BrowserContext[]) {
  const ana = await openSpace(contexts[0]!);
  const link = await linkOf(ana);
  const others: Page[] = [];
  for (const context of contexts.slice(1)) {
    others.push(await openSpace(context, { link }));
    await others.at(-1)!.evaluate(() => space!.whenSynced());
    await write(others.at(-1)!, `item ${String(others.length)}`);
    for (const page of [ana, ...others]) await expect.poll(() => itemsOf(page)).toHaveLength(others.length);
  }
  return { ana, link, others };
}
/** Keeps only the device that wrote first. */
const lock = (ana: Page) =>
  ana.evaluate(async () => {
    const [first] = (await space!.locks.candidates()).toSorted((a, b) => a.firstMs - b.firstMs);
    return space!.locks.lock({ stay: [first!.deviceId], name: 'Ana' });
  });

test.afterEach(async ({ browser }) => {
  for (const context of browser.contexts()) await context.close();
});

test('pages that share only documents request no optional feature, and know the founder @rest', async ({
  browser,
}) => {
  const contexts = [await browser.newContext(), await browser.newContext()];
  const requested: string[] = [];
  for (const context of contexts) context.on('request', request => requested.push(request.url()));
  const { ana, others } = await group(contexts);
  expect(requested.filter(url => url.includes('shared-space.js'))).toHaveLength(2);
  // `tab-mailbox` may load: a page that knows another device asks the server for access lists (MAIL31).
  const optional = /shared-(?:space-access|tab-files|connection|store|mailbox)/;
  expect(requested.filter(url => optional.test(url))).toEqual([]);

  for (const page of [ana, others[0]!]) {
    const { before, isSame } = await page.evaluate(async () => {
      const before = space!.locks.state;
      await space!.locks.candidates();
      return { before, isSame: space!.locks.state === before };
    });
    expect(before).toMatchObject({ role: 'writer', isFounder: page === ana, founder: expect.any(String) });
    expect(isSame).toBe(true);
  }
});

test('tabs that never asked for `locks` follow a removal, and a reading link opens @slow', async ({
  browser,
}) => {
  const contexts = await Promise.all([0, 1, 2, 3].map(() => browser.newContext()));
  const { link, others, ...first } = await group(contexts.slice(0, 3));
  const [bo, cy] = others as [Page, Page];
  const secondTab = await openSpace(bo.context(), { link });
  expect(await lock(first.ana)).toEqual({ ok: true });
  for (const page of [first.ana, bo, secondTab]) await expect.poll(() => mustReopen(page)).toBe(true);
  await secondTab.close();

  const [ana, boAgain] = [await reopen(first.ana, link), await reopen(bo, link)];
  await expect.poll(() => cy.evaluate(() => space!.locks.state.leftOut?.name)).toBe('Ana');
  await expect(write(cy, 'from a removed device')).rejects.toThrow(/was removed/);
  await boAgain.evaluate(() => space!.whenSynced());
  await write(boAgain, 'after');
  await write(boAgain, 'undone');
  await boAgain.evaluate(() => void space!.document('todo').undo());
  const reading = await ana.evaluate(() => space!.locks.link('read')!);
  const reader = await openSpace(contexts[3]!, { link: reading });
  for (const page of [ana, reader])
    await expect.poll(() => itemsOf(page)).toEqual(['item 1', 'item 2', 'after']);
  await expect(write(reader, 'no')).rejects.toThrow(/ReadOnly/);
  expect(await itemsOf(cy)).not.toContain('after');
});

test('a page that receives an access list and cannot load the code for it stops syncing under the old key @slow', async ({
  browser,
}) => {
  const contexts = [await browser.newContext(), await browser.newContext()];
  const refused = await refuse(contexts[1]!, 'space-access');
  const { ana, link, others } = await group(contexts);
  await lock(ana);
  for (const page of [ana, others[0]!]) await expect.poll(() => mustReopen(page)).toBe(true);
  expect(refused).not.toEqual([]);

  await contexts[1]!.unrouteAll();
  await reopen(ana, link);
  const bo = await reopen(others[0]!, link);
  await expect.poll(() => mustReopen(bo)).toBe(true);
  const again = await reopen(bo, link);
  await expect.poll(() => again.evaluate(() => space!.locks.state.lock?.name)).toBe('Ana');
});

test('a tab that finds another tab’s access list on disk and cannot load the code for it stops syncing under the old key @slow', async ({
  browser,
}) => {
  const contexts = [await browser.newContext(), await browser.newContext()];
  const { ana, link } = await group(contexts);
  const secondTab = await openSpace(ana.context(), { link });
  const refused = await refuse(secondTab, 'space-access');
  await secondTab.evaluate(() => space!.network.setOnline(false));
  await lock(ana);
  await expect.poll(() => mustReopen(ana)).toBe(true);

  await write(secondTab, 'late');
  await expect.poll(() => mustReopen(secondTab)).toBe(true);
  expect(refused).not.toEqual([]);
});

test('a page that never asked for files keeps a copy; one that has asked can add them offline @slow', async ({
  browser,
}) => {
  const contexts = [await browser.newContext(), await browser.newContext()];
  const { ana, others } = await group(contexts);
  const loaded = ana.waitForResponse(/tab-files/);
  expect(await ana.evaluate(() => space!.files.list())).toEqual([]);
  // With the chunks that it imports.
  await ana.evaluate(url => import(url).then(() => undefined), (await loaded).url());
  await contexts[0]!.setOffline(true);
  const id = await ana.evaluate(async () => (await space!.files.add(new Blob(['minutes']))).id);
  await contexts[0]!.setOffline(false);
  await ana.evaluate(id => space!.files.get(id)!.kept(2), id);
  await ana.close();
  expect(await others[0]!.evaluate(async id => (await space!.files.get(id)!.blob()).text(), id)).toBe(
    'minutes',
  );
});

test('a chunk that does not load is not blamed on the disk @rest', async ({ browser }) => {
  const context = await browser.newContext();
  await refuse(context, 'tab-files');
  const page = await openSpace(context);
  await expect(page.evaluate(() => space!.files.add(new Blob(['a'])))).rejects.toThrow(/tab-files/);
});
