/** Files of any kind: attached in one browser, kept by several. */
import type { Browser, BrowserContext } from '@playwright/test';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { askToRemove } from '../access/access-screens.ts';
import {
  attach,
  boxOf,
  bring,
  choose,
  downloads,
  fromMenu,
  has,
  hashOf,
  openFiles,
  sample,
  saved,
  slowDown,
  sound,
  statusOf,
} from './attached.ts';
import { linkOf, lockWithout, worksUnder } from '../access/rotation.ts';
import { innerEndOf } from '../../src/sync/backup.ts';
import { expect, test } from '../support/test.ts';
import { withoutWebRtc } from '../network/without-webrtc.ts';
import { allEqual, Writer } from '../support/writer.ts';
import { refuseFilePieces } from '../support/full-disk.ts';
import { crashPage } from '../../src/playwright/page-faults.ts';

const MB = 1e6;
const open = async (browser: Browser, url: string, name: string): Promise<Writer> =>
  Writer.open(await browser.newContext(), url, name);
const errorsOf = (...all: Writer[]): string[] => all.flatMap(({ errors }) => errors);

/** A browser that has promised not to evict its storage. */
async function protectedContext(browser: Browser): Promise<BrowserContext> {
  const context = await browser.newContext();
  await context.addInitScript(() => {
    // A new page is about:blank at first, which lacks this API.
    if (!isSecureContext) return;
    navigator.storage.persisted = () => Promise.resolve(true);
  });
  return context;
}

const asksBeforeClosing = ({ page }: Writer): Promise<boolean> =>
  page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));

test('a file outlives its sender: a third device gets it from the second @slow', async ({
  browser,
  server,
}) => {
  const ana = await open(browser, server.url, 'Ana');
  await ana.type('Trip');
  const link = await ana.shareLink();
  const tickets = sample('Tickets.pdf', 3 * MB);
  await attach(ana, tickets);
  await expect(boxOf(ana, tickets.name)).toContainText('Only on this device');
  await expect(ana.page.getByRole('button', { name: 'Files 1 to be copied' })).toBeVisible();
  expect(await asksBeforeClosing(ana)).toBe(true);

  const bo = await open(browser, link, 'Bo');
  await expect(boxOf(ana, tickets.name)).toContainText('Safe: on this device and Bo');
  expect(await asksBeforeClosing(ana)).toBe(false);
  expect(errorsOf(ana)).toEqual([]);
  await ana.page.context().close();

  const cleo = await open(browser, link, 'Cleo');
  await downloads(cleo, tickets);
  await cleo.append(' And back.');
  await allEqual(
    [bo, cleo],
    text => text.includes('[Tickets.pdf](peerloom:file/') && text.endsWith(' And back.'),
  );
  expect(errorsOf(bo, cleo)).toEqual([]);
});

test('a transfer shows its progress, can be cancelled, and resumes after its tab is killed @slow', async ({
  browser,
  server,
}) => {
  const ana = await open(browser, server.url, 'Ana');
  const link = await ana.shareLink();
  const context = await browser.newContext();
  const bo = await Writer.open(context, link, 'Bo');
  await ana.connectedTo(1);
  await slowDown(ana, 400_000);
  const film = sample('Film.bin', 12 * MB);
  await attach(ana, film);
  await expect(boxOf(bo, film.name)).toContainText(/of 12 MB, about \d+ s left/);
  await boxOf(bo, film.name).getByRole('button', { name: 'Cancel' }).click();
  await expect.poll(() => statusOf(bo, film.name)).toMatchObject({ local: 'absent', receivedBytes: 0 });
  await fromMenu(bo, film.name, 'Keep on this device');
  const received = async (): Promise<number> => (await statusOf(bo, film.name))?.receivedBytes ?? 0;
  await expect.poll(received).toBeGreaterThan(1.5 * MB);
  await ana.append('Typed meanwhile.');
  await allEqual([ana, bo], text => text.endsWith('Typed meanwhile.'));
  const before = await received();
  expect(before).toBeLessThan(film.buffer.length);
  await crashPage(bo.page);

  const again = await Writer.open(context, link);
  await has(again, film.name);
  const inBytes = await again.page.evaluate(() =>
    [...(globalThis.peerloom?.session.network.read().links.values() ?? [])].reduce(
      (sum, one) => sum + one.inBytes,
      0,
    ),
  );
  expect(inBytes).toBeLessThan(film.buffer.length - before + 0.3 * MB);
  await downloads(again, film);
  expect(errorsOf(ana, again)).toEqual([]);
});

test('a file crosses a relayed link @rest', async ({ browser, server }) => {
  const ana = await open(browser, server.url, 'Ana');
  const bo = await Writer.open(await withoutWebRtc(browser, 'forbidden'), await ana.shareLink(), 'Bo');
  const map = sample('Map.pdf', 0.6 * MB);
  await attach(ana, map);
  await expect(boxOf(bo, map.name)).toContainText('it goes through the server');
  await downloads(bo, map);
  await expect(boxOf(ana, map.name)).toContainText('Safe: on this device and Bo');
});

test('freeing space needs two confirmed copies, also from a second tab, and a damaged piece is fetched again @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await protectedContext(browser), server.url, 'Ana');
  const link = await ana.shareLink();
  const bo = await Writer.open(await protectedContext(browser), link, 'Bo');
  const second = await Writer.open(bo.page.context(), link);
  const plan = sample('Plan.xlsx', MB);
  await attach(second, plan);
  await has(ana, plan.name);
  await has(bo, plan.name);
  // Two tabs are one copy.
  await fromMenu(ana, plan.name, 'Free up space');
  await expect(boxOf(ana, plan.name)).toContainText(
    '2 other devices must confirm their copies now, and only 1 did',
  );

  const cleo = await open(browser, link, 'Cleo');
  await has(cleo, plan.name);
  await cleo.page.evaluate(async () => {
    const request = indexedDB.open(`peerloom-files-${globalThis.peerloom?.session.spaceId ?? ''}`);
    await new Promise(resolve => (request.onsuccess = resolve));
    const id = (await globalThis.peerloom?.session.files())?.list()[0]?.id ?? '';
    const transaction = request.result.transaction('pieces', 'readwrite');
    transaction.objectStore('pieces').put(new Blob([new Uint8Array(256 * 1024)]), [id, 2]);
    await new Promise(resolve => (transaction.oncomplete = resolve));
  });
  await downloads(cleo, plan);
  await expect(boxOf(second, plan.name)).toContainText(
    /Safe: on this device, (Ana and Cleo|Cleo and Ana)$/m,
    { useInnerText: true },
  );
  await fromMenu(second, plan.name, 'Free up space');
  await expect(boxOf(second, plan.name)).toContainText('Removed from this device');
  await expect.poll(async () => (await statusOf(bo, plan.name))?.local).toBe('absent');

  await ana.switchNetwork(false);
  await downloads(ana, plan);
  await downloads(second, plan);
  expect(errorsOf(ana, bo, second, cleo)).toEqual([]);
});

test('files are dropped and pasted; sound plays in place, HTML and SVG only download, and what does not fit is refused', async ({
  browser,
  server,
}) => {
  const ana = await open(browser, server.url, 'Ana');
  const { page } = ana;
  await ana.type('Kit');
  await attach(ana, sound('Song.wav'));
  await expect
    .poll(() =>
      boxOf(ana, 'Song.wav')
        .locator('audio')
        .evaluate((audio: HTMLAudioElement) => audio.duration),
    )
    .toBe(1);
  await ana.type('Below');
  expect(await ana.text()).toMatch(/^Kit\n\[Song\.wav\]\(.*\)\nBelow$/);
  await bring(ana.editor, 'drop', 'Dropped.pdf', 'one');
  const name = '<img src=x onerror=alert(1)> [a](b) *c*.docx';
  await bring(ana.editor, 'paste', name, 'two');
  for (const one of ['Dropped.pdf', name]) await expect(boxOf(ana, one).locator('.name')).toHaveText(one);

  await page.evaluate(() => {
    const create = URL.createObjectURL.bind(URL);
    URL.createObjectURL = blob => {
      document.body.dataset.types = `${document.body.dataset.types ?? ''}${(blob as Blob).type};`;
      return create(blob);
    };
  });
  const script = '<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>';
  const files = await openFiles(ana);
  for (const [one, type] of [
    ['Logo.svg', 'image/svg+xml'],
    ['Page.html', 'text/html'],
  ] as const) {
    await bring(files, 'drop', one, script + one, type);
    await expect(boxOf(ana, one).getByRole('button', { name: 'Show' })).toHaveCount(0);
    await downloads(ana, { name: one, mimeType: type, buffer: Buffer.from(script + one) });
  }
  await expect(page.locator('body')).toHaveAttribute('data-types', 'application/octet-stream;'.repeat(2));

  await fromMenu(ana, 'Logo.svg', 'Delete for everyone');
  await files.getByText('Deleted (1)').click();
  await expect(boxOf(ana, 'Logo.svg')).toContainText('It can be restored for 30 more days');
  await files.getByRole('button', { name: 'Restore Logo.svg' }).click();
  await files.getByText('Advanced').click();
  await files.getByLabel('A file is safe once').selectOption('This device');
  await expect(boxOf(ana, 'Logo.svg')).toContainText('Safe: on this device');
  expect(await asksBeforeClosing(ana)).toBe(false);

  await refuseFilePieces(page);
  await choose(ana, () => files.getByRole('button', { name: 'Add files…' }).click(), [
    sample('Big.iso', 2 * MB),
  ]);
  await expect(files.getByRole('alert')).toHaveText('This device ran out of room for Big.iso.');

  await ana.kept();
  await page.reload();
  await ana.ready();
  await downloads(ana, { name: 'Dropped.pdf', mimeType: '', buffer: Buffer.from('one') });
  expect(errorsOf(ana)).toEqual([]);
});

test('a card takes a file, and a reader fetches it but never counts; removing a device warns of its files @slow', async ({
  browser,
  server,
}) => {
  const ana = await open(browser, server.url, 'Ana');
  await ana.type('Club');
  const bo = await open(browser, await ana.shareLink(), 'Bo');
  const minutes = sample('Minutes.pdf', 50_000);
  await attach(bo, minutes);
  await has(ana, minutes.name);
  await slowDown(bo, 20_000);
  await attach(bo, sample('Only.bin', 5 * MB));
  await expect(boxOf(ana, 'Only.bin')).toContainText('Only on Bo so far');
  await askToRemove(ana, 'Bo');
  await expect(ana.page.getByRole('dialog')).toContainText(
    'Only devices that you leave out have “Only.bin”.',
  );
  await ana.page.keyboard.press('Escape');
  await worksUnder(ana, await lockWithout(ana, [bo]));
  await expect(boxOf(ana, minutes.name)).toContainText('Only on this device');
  await expect(boxOf(ana, 'Only.bin')).toContainText('No device of this space is known to have it');

  const reader = await open(browser, await linkOf(ana, 'read'), 'Rae');
  await downloads(reader, minutes);
  await expect(boxOf(reader, minutes.name)).toContainText('Only on Ana');

  await ana.page.getByRole('button', { name: 'New document' }).click();
  await ana.page.getByRole('menuitem', { name: 'Board' }).click();
  const adding = ana.page.getByRole('textbox', { name: 'Add a card to To do' });
  await adding.fill('Pay');
  await adding.press('Enter');
  await ana.page.getByRole('button', { name: /^Pay/ }).first().click();
  const bill = sample('Bill.csv', 2000);
  await choose(ana, () => ana.page.getByRole('button', { name: 'Attach a file…' }).click(), [bill]);
  await downloads(ana, bill);
  await reader.page.getByRole('link', { name: /board/i }).click();
  await reader.page.getByRole('button', { name: /^Pay/ }).first().click();
  await downloads(reader, bill);
  expect(errorsOf(ana, reader)).toEqual([]);
});

test('Import attaches what it cannot read, and Export and a backup include it or name it @slow', async ({
  browser,
  server,
}) => {
  const ana = await open(browser, server.url, 'Ana');
  await ana.loaded();
  const [lease, budget] = [sample('The lease.pdf', 300_000), sample('Budget.xlsx', 1000)];
  const packed = zipSync({
    'Flat.md': strToU8('# Flat\n\n[Lease](docs/The%20lease.pdf)\n'),
    'docs/The lease.pdf': lease.buffer,
    'Budget.xlsx': budget.buffer,
  });
  await ana.page
    .getByLabel('Files to add')
    .setInputFiles({ name: 'flat.zip', mimeType: '', buffer: Buffer.from(packed) });
  await expect(ana.page.getByText('“Flat” is here. 2 files attached.')).toBeVisible();
  await ana.page.getByRole('button', { name: 'Close', exact: true }).click();
  await downloads(ana, lease);

  const exportAll = async (writer: Writer) => {
    await writer.page.keyboard.press('ControlOrMeta+K');
    await writer.page.getByRole('option', { name: /^Export/ }).click();
    await writer.page.getByRole('radio', { name: 'The whole space' }).check();
    return unzipSync(await saved(writer, writer.page.getByRole('button', { name: 'Save', exact: true })));
  };
  const exported = await exportAll(ana);
  for (const { name, buffer } of [lease, budget])
    expect(hashOf(exported[`files/${name}`] ?? new Uint8Array())).toBe(hashOf(buffer));
  expect(Buffer.from(exported['Flat.md'] ?? []).toString()).toContain('[Lease](files/The%20lease.pdf)');

  const link = await ana.shareLink();
  await ana.page.getByRole('link', { name: 'Settings' }).click();
  const backUp = (writer: Writer) => writer.page.getByRole('button', { name: 'Back up this space' });
  const backup = await saved(ana, backUp(ana));
  expect(errorsOf(ana)).toEqual([]);
  await ana.page.context().close();
  const restore = async (writer: Writer, bytes: Uint8Array) => {
    await writer.page.evaluate(
      text =>
        globalThis.peerloom?.session.storage.importFile(
          new Blob([Uint8Array.from(atob(text), one => one.charCodeAt(0))]),
        ),
      Buffer.from(bytes).toString('base64'),
    );
    await writer.loaded();
  };

  // Cut off before its attached files, a backup brings only their names.
  const bo = await open(browser, link, 'Bo');
  await restore(bo, backup.subarray(0, innerEndOf(backup)));
  const files = await openFiles(bo);
  await expect(boxOf(bo, lease.name)).toContainText('Available when another device is online');
  // The same content has the same id, so adding it again heals the old link.
  await choose(bo, () => files.getByRole('button', { name: 'Add files…' }).click(), [lease]);
  await has(bo, lease.name);
  await bo.page.keyboard.press('Escape');
  expect(Object.keys(await exportAll(bo)).filter(path => path.startsWith('files/'))).toEqual([
    'files/The lease.pdf',
  ]);
  await expect(bo.page.getByText('Saved without Budget.xlsx')).toBeVisible();
  await bo.page.keyboard.press('Escape');
  await bo.page.getByRole('link', { name: 'Settings' }).click();
  await backUp(bo).click();
  const question = bo.page.getByRole('dialog', { name: 'Back up without some files?' });
  await expect(question).toContainText('“Budget.xlsx”');
  await question.getByRole('button', { name: 'Cancel' }).click();

  await restore(bo, backup);
  const again = await exportAll(bo);
  expect(hashOf(again['files/Budget.xlsx'] ?? new Uint8Array())).toBe(hashOf(budget.buffer));
});

test('a file follows text that is pasted into another space @rest', async ({ browser, server }) => {
  const context = await browser.newContext({ permissions: ['clipboard-read', 'clipboard-write'] });
  const ana = await Writer.open(context, server.url, 'Ana');
  const { page } = ana;
  const report = sample('Report.pdf', 300_000);
  await ana.type('Minutes');
  await attach(ana, report);
  await has(ana, report.name);
  await page.getByRole('textbox', { name: 'Page', exact: true }).press('ControlOrMeta+a');
  await page.keyboard.press('ControlOrMeta+c');
  await page.getByRole('link', { name: 'Spaces', exact: true }).click();
  await Promise.all([page.waitForEvent('load'), page.getByRole('button', { name: /^New space/ }).click()]);
  await ana.loaded();
  await page.getByRole('textbox', { name: 'Page', exact: true }).press('ControlOrMeta+v');
  await downloads(ana, report);
});
