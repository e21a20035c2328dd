/**
 * What a device says of itself to its owner: full copies, a clock that is wrong, a record that is
 * damaged and that nobody else has.
 */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test('the app shows how many devices have a full copy of the space @slow', async ({ browser, server }) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('Kept twice.');
  const copies = ana.page.getByRole('dialog', { name: 'Where your work is' });
  await ana.openPill();
  await expect(copies).toContainText('Only on this device so far.');
  await ana.page.keyboard.press('Escape');
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await bo.whole();
  await ana.openPill();
  await expect(copies).toContainText('Both devices have everything.');
  // Another tab of the same browser is no other copy.
  await Writer.open(bo.page.context(), server.url);
  await expect(copies).toContainText('Both devices have everything.');
  await bo.page.context().close();
  await ana.page.keyboard.press('Escape');
  await ana.append(' And once.');
  await ana.kept();
  await ana.openPill();
  await expect(copies).toContainText('One of two devices has everything.');
});

test(
  'clock skew is reported to both of two devices, and to only the wrong one of three, until it is corrected',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    await ana.type('On time.');
    const slow = await browser.newContext();
    await slow.addInitScript(() => {
      const now = Date.now.bind(Date);
      Date.now = () => now() - Number(globalThis.sessionStorage.getItem('set') === null) * 2 * 3_600_000;
    });
    const link = await ana.shareLink();
    const bo = await Writer.open(slow, link, 'Bo');
    const people = ({ page }: Writer) => page.locator('ws-people');
    await expect(people(ana)).toContainText('This device’s clock is 2 h ahead of another device’s');
    await expect(people(bo)).toContainText('This device’s clock is 2 h behind another device’s');
    const cleo = await Writer.open(await browser.newContext(), link, 'Cleo');
    await expect(people(bo)).toContainText('This device’s clock is 2 h slow. Set it right');
    for (const writer of [ana, cleo]) await expect(people(writer)).not.toContainText('clock');
    await bo.page.evaluate(() => {
      sessionStorage.setItem('set', '');
    });
    await expect(people(bo)).not.toContainText('clock');
  },
);

test('a browser that has lost all databases of the site still knows the space: its words come back from the others @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('Kept by two.');
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await bo.whole();
  const { page } = ana;
  await page.goto(`${server.url}/icon.svg`);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Storage.clearDataForOrigin', { origin: server.url, storageTypes: 'indexeddb' });
  await page.goto(server.url);
  await ana.ready();
  const lost = page.getByRole('status').filter({ hasText: 'This browser lost its copy of this space.' });
  await expect(lost).toBeVisible();
  await expect.poll(() => ana.text()).toBe('Kept by two.');
  await page.locator('ws-arrears').getByRole('button', { name: 'Close' }).click();
  await expect(lost).toBeHidden();
});

test('[DISK20] tabs whose storage is cleared say so, store the space again, and offer a file @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  const { page } = ana;
  await ana.type('The only copy.');
  const second = await Writer.open(page.context(), server.url);
  await second.shows('The only copy.');
  await Promise.all([ana.loaded(), second.loaded()]);
  const identity = () =>
    page.evaluate(() => {
      const session = globalThis.peerloom?.session;
      const view = session?.group.view();
      return [session?.deviceId, session?.profile().name, session?.shareLink(), view?.decides, view?.epoch];
    });
  await expect.poll(async () => (await identity())[3]).toBe(true);
  const before = await identity();
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Storage.clearDataForOrigin', { origin: server.url, storageTypes: 'all' });
  for (const tab of [ana, second])
    await expect(tab.page.getByText('This tab has stored it again.')).toBeVisible();
  await second.page.close();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Save a file' }).click(),
  ]);
  expect(await readFile(await download.path(), 'utf8')).toContain('The only copy.');
  await ana.append(' And more.');
  await ana.kept();
  await page.reload();
  await ana.shows('The only copy. And more.');
  await expect.poll(identity).toEqual(before);
});

/** Flips a bit of the record of one batch of that log, behind the page's back. */
async function damage(page: Page, replicaId: string, sequence: number): Promise<void> {
  await page.evaluate(
    async ([replicaId, sequence]) => {
      const name = (await indexedDB.databases()).find(({ name }) =>
        name?.startsWith('peerloom-space-'),
      )?.name;
      if (name === undefined) throw new Error('nothing is kept here');
      const done = <T>(request: IDBRequest<T>): Promise<T> =>
        new Promise((resolve, reject) => {
          request.onsuccess = () => {
            resolve(request.result);
          };
          request.onerror = () => {
            reject(request.error ?? new Error('no answer'));
          };
        });
      const database = await done(indexedDB.open(name));
      const batches = database.transaction('batches', 'readwrite').objectStore('batches');
      const range = IDBKeyRange.bound([replicaId, sequence], [replicaId, sequence + 1], false, true);
      const [key] = await done(batches.getAllKeys(range));
      if (key === undefined) throw new Error('there is no such batch');
      const record = (await done(batches.get(key))) as Uint8Array;
      record[record.length >> 1] = (record[record.length >> 1] ?? 0) ^ 1;
      await done(batches.put(record, key));
      database.close();
    },
    [replicaId, sequence] as const,
  );
}

test(
  'a damaged record that no peer has is reported, and the intact data can be exported',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
    await ana.switchNetwork(false);
    for (const word of ['whole ', 'damaged ', 'behind it']) {
      await ana.append(word);
      await ana.kept();
    }
    const [replicaId, durable] = [await ana.replicaId(), await ana.durable()];
    const link = await ana.shareLink();
    const { page } = ana;
    await page.goto(`${server.url}/icon.svg`);
    await damage(page, replicaId, durable - 1);
    await page.goto(server.url);
    await ana.ready();
    await ana.switchNetwork(false);
    // The end of the last word is gone, and no more.
    const left = await ana.text();
    expect('whole damaged behind it'.startsWith(left)).toBe(true);
    expect(left).toContain('whole damaged');
    await ana.openPill();
    await expect(page.getByRole('dialog', { name: 'Where your work is' })).toContainText(
      'This device can’t read 1 change it had saved.',
    );
    await page.keyboard.press('Escape');
    await page.goto(`${server.url}/#/settings`);
    const downloading = page.waitForEvent('download');
    await page.locator('ws-storage').getByRole('button', { name: 'Back up this space' }).click();
    const whole = await readFile(await (await downloading).path());

    const bo = await Writer.open(await browser.newContext(), link, 'Bo');
    await bo.switchNetwork(false);
    await bo.page.goto(`${server.url}/#/settings`);
    const storage = bo.page.locator('ws-storage');
    await storage
      .getByLabel('Restore from a file')
      .setInputFiles({ name: 'whole.peerloom', mimeType: 'application/octet-stream', buffer: whole });
    await expect(storage.locator('.said')).toContainText('added');
    expect(await bo.text()).toBe(left);
    expect([...ana.errors, ...bo.errors]).toEqual([]);
  },
);
