/** A team's handbook: links, contents, the sidebar, code, formulas and callouts. */
import { readFile } from 'node:fs/promises';
import type { BrowserContext, Page } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { axeSource, faultsOf } from '../support/axe.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const filler = 'The river rises in spring.\n\n'.repeat(40);
const code = `def discharge(h):\n    return 2.4 * h  # ${'fitted on the gaugings '.repeat(6)}`;
const files = {
  'Start.md': `# Start\n\n${filler}See [Fees](Club/Rules.md#fees) and [Rules](Club/).\n\n| a |\n| - |\n| [keys](Club/Rules.md#keys) |\n\n${filler}`,
  'Club/Rules.md': `# Rules\n\n## Boats\n\n${filler}## Fees\n\n${filler}## Keys\n\n[up](#boats)\n\n${filler}`,
  'Club/README.md': '# Club\n',
  'Tech/Sensor.md': `# Sensor\n\n\`\`\`py\n${code}\n\`\`\`\n\nIt costs $5 and $10, and $\\overline{Q} = h_0^b$, not $\\nope$.\n\n$$\na\n+ \\frac{1}{2}\n$$\n\n> [!WARNING]\n> Never in rain.\n\n![plan](plan.svg)\n`,
  'Tech/plan.svg':
    '<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 90 40"><script>fetch("/ran")</script><image href="/fetched"/><circle cx="20" cy="20" r="15"/><foreignObject width="90" height="40"><p xmlns="http://www.w3.org/1999/xhtml">Weir</p></foreignObject></svg>',
};

const railOf = (page: Page) => page.getByRole('navigation', { name: 'Documents' });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const heading = (page: Page, name: string) =>
  page.locator('ws-page').getByRole('heading', { name, exact: true });
const go = (page: Page, name: string) => railOf(page).getByRole('link', { name, exact: true }).click();

async function imported(context: BrowserContext, url: string): Promise<Writer> {
  await context.addInitScript(axeSource);
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const ana = await Writer.open(context, url);
  const zip = zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)])));
  const chooser = ana.page.waitForEvent('filechooser');
  await button(ana.page, 'Import').click();
  await (
    await chooser
  ).setFiles({ name: 'Handbook.zip', mimeType: 'application/zip', buffer: Buffer.from(zip) });
  await ana.page.locator('ws-intake section.done').getByRole('button', { name: 'Close' }).click();
  return ana;
}

async function search(page: Page, title: string): Promise<void> {
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: 'Command or document' }).fill(title);
  await page.keyboard.press('Enter');
}

test('a click follows a link to a heading, also a reworded one, and Back returns @rest', async ({
  context,
  server,
}) => {
  const ana = await imported(context, server.url);
  const { page, editor } = ana;
  await expect(railOf(page).getByRole('link', { name: 'Rules' })).toBeHidden();
  await search(page, 'Start');
  await expect(heading(page, 'Start')).toBeVisible();
  await page.locator('.cm-scroller').evaluate(scroller => scroller.scrollTo(0, 1500));
  const link = editor.getByRole('link', { name: 'Fees' });
  await link.hover();
  await expect(page.getByRole('group', { name: 'Link' })).toContainText('Club / Rules / Fees');
  const before = await link.boundingBox();
  await link.click();
  await expect(heading(page, 'Fees')).toBeInViewport();
  await expect(railOf(page).getByRole('link', { name: 'Rules' })).toBeInViewport();
  await expect(page.locator('ws-topbar')).toContainText('Club');
  await page.goBack();
  await expect
    .poll(async () => Math.abs(((await link.boundingBox())?.y ?? 0) - (before?.y ?? 0)))
    .toBeLessThan(3);

  await editor.getByRole('link', { name: 'keys' }).click();
  await expect(heading(page, 'Keys')).toBeInViewport();
  // The second time, the address stays the same.
  for (let time = 0; time < 2; time++) {
    await page.locator('.cm-scroller').evaluate(scroller => scroller.scrollTo(0, 0));
    await expect(heading(page, 'Rules')).toBeInViewport();
    await page.getByRole('navigation', { name: 'Contents' }).getByRole('link', { name: 'Fees' }).click();
    await expect(heading(page, 'Fees')).toBeInViewport();
  }
  await heading(page, 'Fees').hover();
  await button(page, 'Copy link').click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/^http.*\/fees$/);
  await heading(page, 'Fees').getByText('Fees').dblclick();
  await ana.type('Dues');
  await button(page, 'Read').click();
  await go(page, 'Start');
  await page.getByRole('article').getByRole('link', { name: 'Dues' }).click();
  await expect(page.getByRole('article').getByRole('heading', { name: 'Dues' })).toBeInViewport();
  await page.goBack();
  await expect(page.getByRole('article').getByRole('link', { name: 'Dues' })).toBeInViewport();
  expect(await faultsOf(page, 'reading')).toEqual([]);
  expect(ana.errors).toEqual([]);
});

test('two brackets link pages, cards and comments, and labels follow a renaming', async ({
  context,
  server,
}) => {
  const ana = await Writer.open(context, server.url);
  const { page, editor } = ana;
  await ana.type('# Plan\n');
  await button(page, 'New document').click();
  await page.getByRole('menuitem', { name: /^Board/ }).click();
  await page.getByRole('textbox', { name: 'Name of the board' }).fill('Sprint');
  await page.getByRole('textbox', { name: 'Add a card to To do' }).fill('Antennas');
  await page.keyboard.press('Enter');
  await go(page, 'Plan');
  await expect(page.locator('.cm-bar')).toBeAttached();
  await ana.append('[[antennas]] and [[Budget');
  await page.getByRole('option', { name: 'New page “Budget”' }).click();
  await expect(railOf(page).getByRole('link')).toHaveText(['Plan', 'Sprint', 'Budget']);
  await editor.getByRole('link', { name: 'Antennas' }).click();

  const card = page.getByRole('dialog', { name: 'Card' });
  await card.getByRole('textbox', { name: 'Title' }).fill('Masts');
  await expect(card.locator('.cm-bar')).toBeAttached();
  await card.getByRole('textbox', { name: 'Note' }).pressSequentially('[[Budget]]');
  await card.locator('form textarea').pressSequentially('See [[plan]]\n');
  await card.getByRole('button', { name: 'Edit your comment' }).click();
  await page.keyboard.press('End');
  await page.keyboard.type(' and https://example.org/a.');
  await card.getByRole('button', { name: 'Save' }).click();
  await expect(card.locator('.comments').getByRole('link')).toHaveText(['Plan', 'https://example.org/a']);
  await card.getByRole('textbox', { name: 'Note' }).getByRole('link', { name: 'Budget' }).click();
  await expect(page.getByRole('navigation', { name: 'Linked from' }).getByRole('link')).toHaveText([
    'Plan',
    'Sprint: Masts',
  ]);
  await heading(page, 'Budget').click();
  await page.keyboard.press('End');
  await ana.type(' 2030');
  await go(page, 'Plan');
  await expect(editor.getByRole('link')).toHaveText(['Masts', 'Budget 2030']);
  expect(ana.errors).toEqual([]);
});

test('code, formulas, callouts and SVG are finished in the editor, for reading and in HTML @rest', async ({
  context,
  startServer,
}, testInfo) => {
  const server = await startServer(['--mailboxes', testInfo.outputPath('mailboxes')]);
  const asked: string[] = [];
  context.on('request', request => asked.push(new URL(request.url()).pathname));
  const ana = await imported(context, server.url);
  const { page, editor } = ana;
  await search(page, 'Sensor');
  const isFinished = async (root: ReturnType<Page['locator']>): Promise<void> => {
    await expect(root.locator('.code-keyword')).toHaveText(['def', 'return']);
    await expect(root.locator('.code-head')).toHaveAttribute('data-language', 'Python');
    await expect(root.locator('math')).toHaveCount(2);
    await expect(root.locator('math[display=block] mfrac')).toBeVisible();
    await expect(root.locator('menclose')).not.toHaveCSS('border-top-width', '0px');
    const fonts = () => [...document.fonts].flatMap(font => (font.status === 'loaded' ? font.family : []));
    await expect.poll(async () => (await root.page().evaluate(fonts)).join()).toContain('STIX Two Math');
    await expect(root).toContainText('It costs $5 and $10, and');
    await expect(root).toContainText('$\\nope$ Unsupported function name');
    await expect(root.locator('.callout-title')).toHaveText('Warning');
  };
  await isFinished(editor);
  await expect(editor.getByRole('img', { name: 'plan' })).toBeVisible();
  await editor.getByRole('button', { name: 'Copy' }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(code);
  await editor.getByText('return').click();
  await page.keyboard.press('End');
  await expect.poll(() => page.locator('.md-code-box').evaluate(box => box.scrollLeft)).toBeGreaterThan(0);
  expect(await faultsOf(page, 'editor')).toEqual([]);
  await button(page, 'Read').click();
  await isFinished(page.getByRole('article'));

  await button(page, 'Share').click();
  await page.getByRole('radio', { name: 'This page' }).check();
  await button(page, 'Copy guest link').click();
  await expect(page.getByRole('dialog')).toContainText('Guests see the latest version');
  const guest = await context.newPage();
  await guest.goto(await page.getByRole('textbox', { name: 'Guest link' }).inputValue());
  await isFinished(guest.getByRole('article'));
  await page.keyboard.press('Escape');

  await search(page, 'Export');
  await page.getByRole('radio', { name: /^(?:HTML|Web)/ }).check();
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('dialog').getByRole('button', { name: 'Save' }).click(),
  ]);
  await guest.goto('about:blank');
  await guest.setContent(await readFile(await file.path(), 'utf8'));
  await isFinished(guest.locator('body'));
  expect(asked.filter(path => /ran$|fetched$/.test(path))).toEqual([]);
  expect(ana.errors).toEqual([]);
});

test('colours and formulas work offline, and on paper @rest', async ({ browser, server }) => {
  const context = await browser.newContext({ serviceWorkers: 'allow' });
  const ana = await imported(context, server.url);
  const { page, editor } = ana;
  await search(page, 'Sensor');
  await expect(editor.locator('math')).toHaveCount(2);
  await ana.installed();
  await server.stop();
  await (await context.newCDPSession(page)).send('Network.clearBrowserCache');
  await page.reload();
  await expect(editor.locator('math')).toHaveCount(2);
  await expect(editor.locator('.code-keyword')).toHaveText(['def', 'return']);

  // The browser's own menu prints what is there once the page has heard of it.
  const sheet = page.locator('.print-sheet');
  await expect(async () => {
    await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
    expect(await sheet.count()).toBe(1);
  }).toPass();
  await page.emulateMedia({ media: 'print' });
  await expect(sheet.locator('.code-keyword')).toHaveText(['def', 'return']);
  await expect(sheet.locator('math[display=block] mfrac')).toBeVisible();
  await expect(sheet.locator('.callout-title')).toHaveText('Warning');
  // Paper does not scroll.
  expect(await sheet.locator('pre code').evaluate(code => code.scrollWidth - code.clientWidth)).toBe(0);
});

test('among 1,000 documents the sidebar reveals the open one, and keeps its controls in sight @rest', async ({
  context,
  server,
}) => {
  const { page } = await Writer.open(context, server.url);
  await page.evaluate(() =>
    globalThis.peerloom!.session.catalogue.transact(catalogue => {
      for (let n = 1; n <= 1000; n++) {
        const id = String(n).padStart(32, 'a');
        const entry = catalogue.map('documents').map(id);
        entry.set('kind', 'page');
        entry.set('title', `Minutes ${String(n)}`);
        catalogue.list('order').push(id);
      }
    }),
  );
  await expect(railOf(page).getByRole('link', { name: 'Minutes 1', exact: true })).toBeVisible();
  for (const title of ['Minutes 987', 'Minutes 9']) {
    await search(page, title);
    await expect(railOf(page).getByRole('link', { name: title, exact: true })).toBeInViewport();
    await expect(page).toHaveTitle(`${title} · Peerloom`);
    await expect(button(page, 'New document')).toBeInViewport();
    await expect(page.getByRole('searchbox')).toBeInViewport();
    await expect(page.getByRole('link', { name: 'Settings' })).toBeInViewport();
  }
});

test('TeX is stored as it is typed, and prices stay text', async ({ context, server }) => {
  const ana = await Writer.open(context, server.url);
  const text =
    'Sum\n$\\alpha*b*c_1$ for $5 and $10\n\n$$\n\\frac{a}{b} \\\\\n+ c*d*e\n=\n$$\nand\n$$\n\\frac{c}{d}\n- e\n$$\nend ($) or ($)';
  await ana.type(text);
  await ana.shows(text);
  await expect(ana.editor.locator('math')).toHaveCount(3);

  await ana.type('\n/formula\n\\sqrt{x}');
  await ana.append('\n/callout\nThin ice');
  await ana.shows(`${text}\n\n$$\n\\sqrt{x}\n$$\n\n> [!NOTE]\n> Thin ice`);
  await expect(ana.editor.locator('.callout-title')).toHaveText('Note');
});

test('the sidebar pins, collapses and keeps its width @rest', async ({ context, server }) => {
  const { page } = await imported(context, server.url);
  await search(page, 'Rules');
  await button(page, 'Rules: more').click();
  await page.getByRole('menuitem', { name: 'Pin' }).click();
  await button(page, 'Collapse all').click();
  await expect(railOf(page).getByRole('link', { name: 'Rules' })).toHaveCount(1);
  await page.getByRole('separator', { name: 'Width of the sidebar' }).hover();
  await page.mouse.down();
  await page.mouse.move(340, 300);
  await page.mouse.up();
  await page.reload();
  await expect(page.getByRole('list', { name: 'Pinned' })).toContainText('Rules');
  await expect(page.getByRole('separator', { name: 'Width of the sidebar' })).toHaveAttribute(
    'aria-valuenow',
    '340',
  );
});

test('a finger opens a link, holds it for its card, and drags a card @rest', async ({ browser, server }) => {
  const context = await browser.newContext({
    hasTouch: true,
    isMobile: true,
    viewport: { width: 1100, height: 800 },
  });
  const ana = await Writer.open(context, server.url);
  const { page, editor } = ana;
  const cdp = await context.newCDPSession(page);
  const touch = async (type: 'touchStart' | 'touchMove' | 'touchEnd', on?: typeof editor): Promise<void> => {
    const box = await on?.boundingBox();
    await cdp.send('Input.dispatchTouchEvent', {
      type,
      touchPoints: box ? [{ x: box.x + 10, y: box.y + 10 }] : [],
    });
  };
  await ana.type('# Plan\n');
  await button(page, 'New document').tap();
  await page.getByRole('menuitem', { name: /^Board/ }).tap();
  await page.getByRole('textbox', { name: 'Add a card to To do' }).fill('Antennas');
  await page.keyboard.press('Enter');
  await touch('touchStart', button(page, 'Antennas'));
  await expect(page.locator('.card.dragged')).toBeVisible();
  const doing = page.locator('.column').nth(1);
  await touch('touchMove', doing);
  await expect(doing.locator('.drop-last')).toBeAttached();
  await touch('touchEnd');
  await expect(doing).toContainText('Antennas');

  await go(page, 'Plan');
  await expect(page.locator('.cm-bar')).toBeAttached();
  await ana.append('[[Antennas]] next');
  await touch('touchStart', editor.getByRole('link'));
  await expect(page.getByRole('group', { name: 'Link' })).toContainText('Antennas');
  await touch('touchEnd');
  await expect(button(page, 'Edit link')).toBeVisible();
  await editor.getByRole('link').tap();
  await expect(page.getByRole('dialog', { name: 'Card' })).toBeVisible();
});
