/** The browser's own clipboard, between two spaces and a page that means harm. */
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const hostile = `<style>p{background:url(https://example.org/style.png)}</style><h2 style="color:red" onclick="harmed=1">Plan</h2><p><span style="font-weight:700">bold</span> <a href="javascript:harmed=2">run</a></p><img src="https://example.org/far.png" alt="Far"><img src="https://example.org/pixel.gif" width="1" height="1"><img src=x onerror="harmed=3"><script>harmed=4</script>`;

test('a page with its picture is pasted exactly into another space, and into other programs with its headings @rest', async ({
  browser,
  server,
}) => {
  const permissions = ['clipboard-read', 'clipboard-write'];
  const ana = await Writer.open(await browser.newContext({ permissions }), server.url);
  const context = await browser.newContext({ permissions });
  const asked: string[] = [];
  context.on('request', request => asked.push(new URL(request.url()).origin));
  const bo = await Writer.open(context, server.url);

  const text = '# Ausflug\n\n**Wer:** Ana, 花子\n\n- [x] Seil\n- Brot\n\n';
  await ana.page.keyboard.insertText(text);
  await ana.editor.evaluate(async editor => {
    const canvas = new OffscreenCanvas(60, 40);
    canvas.getContext('2d')?.fillRect(0, 0, 30, 40);
    const clipboardData = new DataTransfer();
    clipboardData.items.add(new File([await canvas.convertToBlob()], 'Karte.png', { type: 'image/png' }));
    editor.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
  });
  await expect.poll(() => ana.text()).toMatch(/!\[Karte\]\(peerloom:\w+\)\n$/);
  const whole = await ana.text();

  const copied = (): Promise<string> =>
    ana.page.evaluate(async () => {
      const [item] = await navigator.clipboard.read();
      return item?.types.includes('text/html') === true ? await (await item.getType('text/html')).text() : '';
    });
  await ana.page.bringToFront();
  await ana.editor.focus();
  await ana.page.keyboard.press('ControlOrMeta+a');
  await ana.page.keyboard.press('ControlOrMeta+c');
  expect(ana.errors).toEqual([]);
  await expect.poll(copied).toContain('<strong>Wer:</strong>');
  expect(await copied()).toMatch(/<h1[^>]*>Ausflug<\/h1>[^]*<img[^>]*src="data:image\/png/);

  await bo.page.bringToFront();
  await bo.editor.focus();
  await bo.page.keyboard.press('ControlOrMeta+v');
  await bo.shows(whole);
  await expect(bo.editor.getByRole('img', { name: 'Karte' })).toBeVisible();
  await bo.page.keyboard.press('ControlOrMeta+k');
  await bo.page.getByRole('combobox', { name: 'Command or document' }).fill('Copy as Markdown');
  await bo.page.keyboard.press('Enter');
  await expect.poll(() => bo.page.evaluate(() => navigator.clipboard.readText())).toBe(whole);
  await bo.editor.focus();

  // What another page has put there.
  const put = (html: string) =>
    bo.page.evaluate(async html => {
      const blob = (type: string, content: string) => new Blob([content], { type });
      await navigator.clipboard.write([
        new ClipboardItem({
          'text/html': blob('text/html', html),
          'text/plain': blob('text/plain', 'Plan\nbold run'),
        }),
      ]);
    }, html);
  await put(hostile);
  // The browser itself parses what a page puts there, and reports what its policy refuses.
  bo.errors.splice(0);
  await bo.page.keyboard.press('ControlOrMeta+v');
  await expect
    .poll(() => bo.text())
    .toContain('## Plan\n\n**bold** run\n\n![Far](https://example.org/far.png)');
  await bo.page.keyboard.press('ControlOrMeta+z');
  await bo.shows(whole);
  await bo.page.keyboard.press('ControlOrMeta+Shift+V');
  await bo.shows(`${whole}Plan\nbold run`);
  expect(await bo.page.evaluate(() => 'harmed' in globalThis)).toBe(false);
  expect([...new Set(asked)]).toEqual([server.url]);
  expect(bo.errors).toEqual([]);
});
