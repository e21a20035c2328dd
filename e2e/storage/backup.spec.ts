/**
 * A space as a file, and back: the same changes on a device that has met nobody, and nothing
 * overwritten there.
 */
import { readFile } from 'node:fs/promises';
import { accessStateOf, lockWithout } from '../access/rotation.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';
import { unfold } from '../access/access-screens.ts';

const fingerprint = (writer: Writer) =>
  writer.page.evaluate(() =>
    Array.from(globalThis.peerloom?.session.network.read().fingerprint ?? []).join(),
  );

async function settings({ page }: Writer) {
  await page.goto(`${new URL(page.url()).origin}/#/settings`);
  const storage = page.locator('ws-storage');
  await expect(storage.getByRole('button', { name: 'Back up this space' })).toBeVisible();
  return storage;
}
async function saved(writer: Writer, button: string | RegExp): Promise<string> {
  const storage = await settings(writer);
  await unfold(writer.page, 'Storage and more');
  const downloading = writer.page.waitForEvent('download');
  await storage.getByRole('button', { name: button }).click();
  return (await downloading).path();
}
async function readIn(writer: Writer, path: string): Promise<string> {
  const storage = await settings(writer);
  await storage.getByLabel('Restore from a file').setInputFiles({
    name: 'a.peerloom',
    mimeType: 'application/octet-stream',
    buffer: await readFile(path),
  });
  const said = storage.locator('.said');
  await expect(said).not.toBeEmpty();
  return said.innerText();
}

test('export, import into an empty profile and carry changes back by hand: the same fingerprint, without a network @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  const { page: anas } = ana;
  await ana.type('What only Ana has.');
  await ana.kept();
  await ana.switchNetwork(false);
  const link = await ana.shareLink();
  // The first real edit has been: the browser was asked to keep it, and the page says what it
  // answered.
  const storage = await settings(ana);
  await expect(storage).toContainText(/Protected|The browser may clear it/);

  const bo = await Writer.open(await browser.newContext(), link, 'Bo');
  await bo.switchNetwork(false);
  await bo.append('And Bo wrote this.');
  await bo.kept();
  expect(await bo.text()).toBe('And Bo wrote this.');
  const whole = await saved(ana, 'Back up this space');
  expect(await readIn(bo, whole)).toMatch(/changes? added\. Nothing was replaced/);
  const merged = await bo.text();
  expect(merged).toContain('What only Ana has.');
  expect(merged).toContain('And Bo wrote this.');
  expect(await readIn(bo, whole)).toBe('You already have everything in that file.');
  expect(await fingerprint(bo)).not.toBe(await fingerprint(ana));

  // Back by hand: what Bo's device has not heard that Ana's has.
  const changes = await saved(bo, /^Save a file for /);
  expect(await readIn(ana, changes)).toMatch(/changes? added/);
  expect(await ana.text()).toBe(merged);
  expect(await fingerprint(ana)).toBe(await fingerprint(bo));

  // What is no file of this space changes nothing.
  const rubbish = await readFile(whole);
  rubbish[rubbish.length - 1] = (rubbish.at(-1) ?? 0) ^ 1;
  await anas.locator('ws-storage').getByLabel('Restore from a file').setInputFiles({
    name: 'damaged.peerloom',
    mimeType: 'application/octet-stream',
    buffer: rubbish,
  });
  await expect(anas.locator('ws-storage .said')).toContainText('damaged');
  expect(await ana.text()).toBe(merged);
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});

test('a backup opens where nobody has ever seen the space, with the link that was kept with it @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('# Garden\n\nDig first.');
  await ana.kept();
  const storage = await settings(ana);
  const [backup] = await Promise.all([
    ana.page.waitForEvent('download'),
    storage.getByRole('button', { name: 'Back up this space' }).click(),
  ]);
  expect(backup.suggestedFilename()).toMatch(/^Garden \d{4}-\d\d-\d\d\.peerloom$/);
  await expect(storage).toContainText('Nobody can open it without the link');
  const [link] = await Promise.all([
    ana.page.waitForEvent('download'),
    storage.getByRole('button', { name: 'Save the link' }).click(),
  ]);
  const files = [
    { name: backup.suggestedFilename(), buffer: await readFile(await backup.path()) },
    { name: link.suggestedFilename(), buffer: await readFile(await link.path()) },
  ].map(file => ({ ...file, mimeType: 'application/octet-stream' }));
  // All that is left of the space are these files.
  await ana.page.context().close();

  const open = async () => {
    const writer = await Writer.open(await browser.newContext(), server.url, 'Bo');
    return { writer, storage: await settings(writer) };
  };
  const bo = await open();
  await bo.storage.getByLabel('Restore from a file').setInputFiles(files);
  await expect(bo.writer.editor).toContainText('Dig first.');

  // Or people paste the link, and hear it if it is another one.
  const mika = await open();
  await mika.storage.getByLabel('Restore from a file').setInputFiles(files[0] ?? []);
  await expect(mika.storage.locator('.said')).toContainText('link');
  const field = mika.storage.getByRole('textbox', { name: 'Link of that space' });
  const own = await mika.writer.page.evaluate(() => globalThis.peerloom?.session.shareLink() ?? '');
  await field.fill(own);
  await field.press('Enter');
  await expect(mika.storage.locator('.said')).toContainText('needs the link that its space had');
  await field.fill(files[1]?.buffer.toString() ?? '');
  await field.press('Enter');
  await expect(mika.writer.editor).toContainText('Dig first.');
  expect([...ana.errors, ...bo.writer.errors, ...mika.writer.errors]).toEqual([]);
});

test('a file for a device that has missed two key rotations brings it both @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('Notes. ');
  const cy = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Cy');
  await expect(ana.pill).toContainText('on 2 of 2 devices');
  await expect
    .poll(() =>
      ana.page.evaluate(() =>
        [...(globalThis.peerloom?.session.named().names.values() ?? [])].map(one => one.name),
      ),
    )
    .toContain('Cy');
  await cy.switchNetwork(false);
  await lockWithout(ana, []);
  const lockMs = await lockWithout(ana, []);
  await ana.append('By stick.');
  await ana.kept();
  expect(await readIn(cy, await saved(ana, /^Save a file for Cy/))).toMatch(/changes? added/);
  expect(await cy.text()).toBe('Notes. By stick.');
  expect((await accessStateOf(cy))?.lock?.wallMs).toBe(lockMs);
});
