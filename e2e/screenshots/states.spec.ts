/** Pictures of states that people meet, and that a tidy sample does not show. */
import type { Browser } from '@playwright/test';
import { atRest } from '../../src/app/testing/at-rest.ts';
import { Keys } from '../support/keys.ts';
import type { AppServer } from '../support/server.ts';
import { expect, test } from '../support/test.ts';
import { Writer, allEqual } from '../support/writer.ts';
import { open, plan, type Look } from './people.ts';

async function shot({ page }: Writer, name: string): Promise<void> {
  await page.evaluate(atRest);
  await page.screenshot({ path: `screenshots/state-${name}.png` });
}

const screens = {
  desktop: { viewport: { width: 1280, height: 800 } },
  small: { viewport: { width: 1024, height: 700 } },
  // As a browser lays out a window of 1280 x 800 at 200 %.
  zoomed: { viewport: { width: 640, height: 400 }, deviceScaleFactor: 2 },
  phone: { viewport: { width: 390, height: 780 }, hasTouch: true },
  landscape: { viewport: { width: 844, height: 390 }, hasTouch: true },
} as const satisfies Readonly<Record<string, Look>>;

for (const [name, look] of Object.entries(screens))
  test(`an empty space, ${name}`, async ({ browser, server }) => {
    const yoko = await Writer.open(await browser.newContext(look), server.url);
    await expect(yoko.page.getByRole('region', { name: 'Getting started' })).toBeVisible();
    await shot(yoko, `empty-${name}`);
    await yoko.page.getByRole('button', { name: 'Share' }).click();
    await expect(yoko.page.getByRole('button', { name: 'Copy link' })).toBeVisible();
    await shot(yoko, `share-unnamed-${name}`);
  });

/** Three who begin with An, one with a very long name, and eight more. */
const names = ['Yoko', 'Ana', 'Andy', 'Anna', 'Bo', 'Cleo', 'Dev', 'Eli', 'Fay', 'Gus', 'Hana'];
const longName = 'Maximiliane Featherstonehaugh-Cholmondeley';

async function twelve(server: AppServer, browser: Browser): Promise<readonly Writer[]> {
  const yoko = await Writer.open(await browser.newContext(screens.desktop), server.url, 'Yoko');
  await yoko.page.keyboard.insertText(plan);
  const link = await yoko.shareLink();
  const all = [yoko];
  for (const name of [...names.slice(1), longName])
    all.push(
      await Writer.open(await browser.newContext({ viewport: { width: 500, height: 300 } }), link, name),
    );
  await allEqual(all, text => text === plan);
  return all;
}

test('twelve people, in each window', async ({ browser, server }) => {
  test.setTimeout(300_000);
  const [yoko, , , , , , , , , , , last] = await twelve(server, browser);
  if (yoko === undefined || last === undefined) throw new Error('nobody');
  const { page } = yoko;
  await page
    .getByRole('textbox', { name: 'Name of the space' })
    .fill('The very long weekend at the harbour of Saint-Germain-en-Laye');
  await expect(page.getByRole('region', { name: 'People' }).getByRole('listitem')).toHaveCount(12);
  await last.page.context().close();
  await expect(page.getByText(/^\s*(?:Offline|Last seen today)/).first()).toBeVisible();
  for (const [name, { viewport }] of Object.entries(screens)) {
    await page.setViewportSize(viewport);
    await shot(yoko, `twelve-${name}`);
  }
  await page.setViewportSize(screens.desktop.viewport);
  await yoko.openPill();
  await shot(yoko, 'twelve-pill');
  await page.getByRole('button', { name: 'Network view', exact: true }).click();
  await expect(yoko.networkView).toBeVisible();
  await page.waitForTimeout(5000);
  await shot(yoko, 'twelve-network');
});

const wide = `# Rota

The long weekend, by day and by place.

| Who | Friday | Saturday | Sunday | Monday | Harbour | Telephone |
| --- | --- | --- | --- | --- | --- | --- |
| Yoko | cooking | the long table | rowing | cleaning | Skerries | 555 0134 |
| Ana | fishing | lanterns | charts | cleaning | Howth | 555 0172 |
`;

for (const name of ['small', 'phone'] as const)
  test(`a wide table, ${name}`, async ({ browser, server }) => {
    const yoko = await open(browser, server.url, 'Yoko', screens[name]);
    await yoko.page.keyboard.insertText(wide);
    await shot(yoko, `wide-table-${name}`);
  });

const mixed = `# תוכנית לשבת

המעבורת יוצאת בתשע, מהרציף הצפוני.

> The first to arrive holds [the long table](https://example.org/table), **the rest** bring the bags.

- להביא מפות
- Charge both radios

\`\`\`
VHF 16, then 12
\`\`\`
`;

for (const name of ['desktop', 'phone'] as const)
  test(`selecting, finding and reading in two directions, and files, ${name}`, async ({
    browser,
    server,
  }) => {
    const yoko = await open(browser, server.url, 'Yoko', screens[name]);
    const { page } = yoko;
    await page.keyboard.insertText(mixed);
    await yoko.editor.getByText('the long table').click();
    await shot(yoko, `caret-${name}`);
    await page.keyboard.press('ControlOrMeta+a');
    await shot(yoko, `selection-${name}`);
    await page.keyboard.press('ArrowLeft');
    await new Keys(page).shortcut('ControlOrMeta+f');
    await page.getByLabel('Find', { exact: true }).first().pressSequentially('the');
    await shot(yoko, `find-${name}`);
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Read', exact: true }).click();
    await expect(page.getByRole('article')).toBeVisible();
    await shot(yoko, `reading-${name}`);
    await page.getByLabel('Files to add').setInputFiles(
      Object.entries({
        'Tides.html': '<h1>Tides</h1><img src="https://example.org/tides.png">',
        'Packing.csv': 'Item;Status\nTent;Done\n',
        'Minutes.docx': 'PK',
      }).map(([name, text]) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) })),
    );
    await expect(page.getByText('2 documents added.')).toBeVisible();
    await shot(yoko, `files-${name}`);
  });

test('an invitee’s waiting screen while no member is online', async ({ browser, server }) => {
  const yoko = await open(browser, server.url, 'Yoko');
  const link = await yoko.shareLink();
  await yoko.page.context().close();
  const guest = await Writer.open(await browser.newContext(screens.phone), link);
  await expect(guest.page.locator('ws-waiting').getByRole('heading')).toBeVisible();
  await shot(guest, 'waiting');
});

test('printing from the browser’s own menu', async ({ browser, server }) => {
  const yoko = await open(browser, server.url, 'Yoko', { ...screens.desktop, colorScheme: 'dark' });
  await yoko.page.keyboard.insertText(`${plan}\n${wide}\n${'One more line.\n\n'.repeat(60)}The end.`);
  await yoko.page.pdf({ path: 'screenshots/state-print.pdf', format: 'A4' });
  await yoko.page.emulateMedia({ media: 'print' });
  await yoko.page.setViewportSize({ width: 794, height: 1123 });
  await yoko.page.screenshot({ path: 'screenshots/state-print.png' });
});
