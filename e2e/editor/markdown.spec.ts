/**
 * Pages: what one sees of their Markdown, pictures in them, undo among others, and pages that mean
 * harm.
 */
import type { Browser, Page } from '@playwright/test';
import type { AppServer } from '../support/server.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test.use({ serviceWorkers: 'allow' });

test('a cold load is an editable page with a caret in it, and no dialog @rest', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext();
  const page = await context.newPage();
  const dialogs: string[] = [];
  page.on('dialog', dialog => dialogs.push(dialog.message()));
  await page.goto(server.url);
  const editor = page.getByRole('textbox', { name: 'Page' });
  await expect(editor).toBeFocused();
  await expect(editor).toHaveAttribute('contenteditable', 'true');
  await expect(page.locator('dialog[open]')).toHaveCount(0);
  await page.keyboard.type('At once');
  await expect(editor).toContainText('At once');
  expect(dialogs).toEqual([]);
});

test('undo takes back what one wrote oneself, after others have written around it, and redo brings it back @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('# Plan\n\nThe ferry leaves at nine.');
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await bo.shows('# Plan\n\nThe ferry leaves at nine.');
  // At once: between two keys a busy machine may pause for longer than one edit lasts.
  await ana.append('');
  await ana.page.keyboard.insertText(' Bring rope.');
  await expect(bo.editor).toContainText('Bring rope.');
  await bo.page.keyboard.press('ControlOrMeta+Home');
  await bo.type('Bo was here.\n');
  await bo.append(' And bread.');
  await ana.shows('# Bo was here.\nPlan\n\nThe ferry leaves at nine. Bring rope. And bread.');
  await ana.page.keyboard.press('ControlOrMeta+z');
  await ana.shows('# Bo was here.\nPlan\n\nThe ferry leaves at nine. And bread.');
  await bo.shows('# Bo was here.\nPlan\n\nThe ferry leaves at nine. And bread.');
  await bo.append(' Or cake.');
  await expect(ana.editor).toContainText('Or cake.');
  await ana.page.keyboard.press('ControlOrMeta+Shift+Z');
  const all = '# Bo was here.\nPlan\n\nThe ferry leaves at nine. Bring rope. And bread. Or cake.';
  await ana.shows(all);
  await bo.shows(all);
  // Bo's own undo is of what Bo wrote.
  await bo.page.keyboard.press('ControlOrMeta+z');
  await expect.poll(() => ana.text()).toContain('Bring rope.');
  await expect.poll(() => ana.text()).not.toContain('Or cake.');
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});

/** A picture on the clipboard, as a browser has it. */
async function pastePicture(page: Page): Promise<void> {
  await page.getByRole('textbox', { name: 'Page' }).evaluate(async editor => {
    const canvas = document.createElement('canvas');
    [canvas.width, canvas.height] = [2400, 1200];
    const context = canvas.getContext('2d');
    if (context === null) throw new Error('no canvas');
    context.fillStyle = '#7aa2c0';
    context.fillRect(0, 0, 2400, 700);
    context.fillStyle = '#c8b48c';
    context.fillRect(0, 700, 2400, 500);
    context.fillStyle = '#8c3b2a';
    context.fillRect(900, 420, 640, 300);
    const blob = await new Promise<Blob | null>(resolve => canvas.toBlob(resolve));
    if (blob === null) throw new Error('no picture');
    const clipboardData = new DataTransfer();
    clipboardData.items.add(new File([blob], 'North pier.png', { type: 'image/png' }));
    editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  });
}

test('a pasted picture syncs, has its alt text, survives a reload, and is loaded from no server @slow', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await ana.type('# Harbour\n\n');
  const context = await browser.newContext();
  const bo = await Writer.open(context, await ana.shareLink(), 'Bo');
  await expect(bo.editor).toContainText('Harbour');
  // Behind everything: where Bo's caret is, at the beginning, he would see its words.
  await ana.append('');
  await pastePicture(ana.page);
  for (const writer of [ana, bo]) {
    const picture = writer.editor.getByRole('img', { name: 'North pier' });
    await expect(picture).toBeVisible();
    await expect.poll(() => picture.evaluate(one => (one as HTMLImageElement).naturalWidth)).toBe(1600);
  }
  await bo.whole();
  await ana.page.context().close();
  await bo.page.reload();
  await expect(bo.editor.getByRole('img', { name: 'North pier' })).toBeVisible();
  expect(bo.errors).toEqual([]);
});

const hostile = `# <img src=x onerror="globalThis.harmed = 1">

<script>globalThis.harmed = 2</script> <svg onload="globalThis.harmed = 3"></svg> <iframe srcdoc="<script>parent.harmed = 4</script>"></iframe>

[one](javascript:globalThis.harmed=5) [two](data:text/html,<script>harmed=6</script>) ![three](javascript:globalThis.harmed=7)
![four](https://example.org/track.png) <javascript:globalThis.harmed=8> [five]: javascript:globalThis.harmed=9

| <img src=x onerror="globalThis.harmed = 10"> | [six](javascript:globalThis.harmed=11) |
| --- | --- |
| <b onclick="globalThis.harmed = 12">b</b> | ![](https://example.org/track2.png) |

end`;

const heavy: readonly (readonly [string, string])[] = [
  ['quotes in quotes', `\n\n${'>'.repeat(20_000)} deep\n\n`],
  ['brackets', `\n\n${'[*_![('.repeat(20_000)}\n\n`],
  ['a table', `\n\n${'|a'.repeat(100)}|\n${'|-'.repeat(100)}|\n${`${'|a'.repeat(100)}|\n`.repeat(500)}\n\n`],
  ['a line of 5 MiB', `\n\n${'word <b>[x](y) '.repeat(349_526)}\n\n`],
];

/** A peer writes what is hostile, then each of `texts`. */
async function meansHarm(server: AppServer, browser: Browser, texts: typeof heavy): Promise<void> {
  const context = await browser.newContext();
  const asked: string[] = [];
  context.on('request', request => asked.push(new URL(request.url()).origin));
  const ana = await Writer.open(context, server.url, 'Ana');
  const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
  await bo.connectedTo(1);
  // As a peer would that keeps to no screen: straight into the document.
  const write = (text: string): Promise<void> =>
    bo.page.evaluate(insert => {
      const page = globalThis.peerloom?.session.page;
      page?.replace(page.text().length, page.text().length, insert);
    }, text);
  await write(hostile);
  await expect(ana.editor.locator('.md-table-box')).toBeVisible();
  const found = () =>
    ana.page.evaluate(() => ({
      harmed: (globalThis as { harmed?: number }).harmed,
      elements: document.querySelectorAll('ws-page :is(script, iframe, svg[onload], img[src^=http], b)')
        .length,
      links: [...document.querySelectorAll<HTMLAnchorElement>('ws-page a')].map(({ protocol }) => protocol),
    }));
  expect(await found()).toEqual({ harmed: undefined, elements: 0, links: ['https:'] });

  let length = hostile.length;
  for (const [, text] of texts) {
    for (let at = 0; at < text.length; at += 400_000) await write(text.slice(at, at + 400_000));
    length += text.length;
    await expect
      .poll(() => ana.page.evaluate(() => globalThis.peerloom?.session.page.text().length), {
        timeout: 120_000,
      })
      .toBe(length);
    // A person who reads it goes on writing.
    await ana.editor.focus();
    await ana.page.keyboard.press('ControlOrMeta+Home');
    await ana.page.keyboard.type('x');
    await expect(ana.editor.locator('.cm-line').first()).toContainText('x');
    await ana.page.keyboard.press('Backspace');
  }
  await ana.page.keyboard.press('ControlOrMeta+End');
  await ana.page.keyboard.type('still here');
  await expect
    .poll(() => ana.page.evaluate(() => globalThis.peerloom?.session.page.text().endsWith('still here')))
    .toBe(true);
  // And so does a search over all of it.
  await ana.page.getByRole('searchbox', { name: 'Search all documents' }).fill('still');
  await expect(ana.page.getByRole('search').getByRole('link')).not.toHaveCount(0);
  expect((await found()).harmed).toBeUndefined();
  expect([...new Set(asked)]).toEqual([server.url]);
  expect(ana.errors).toEqual([]);
}

test('a malicious page runs no script and makes no request @rest', ({ browser, server }) =>
  meansHarm(server, browser, heavy.slice(0, 1)));

test(
  'a malicious page of several megabytes freezes no browser @slow',
  { lock: '-exclusive-' },
  ({ browser, server }) => meansHarm(server, browser, heavy),
);
