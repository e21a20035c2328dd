import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

test('an idle tab stops blinking its caret and slows its timer, and wakes for the next key @slow', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext();
  // Notes the pace that the page last asked its Worker for.
  await context.addInitScript(() => {
    const post = Object.getOwnPropertyDescriptor(Worker.prototype, 'postMessage')?.value;
    Worker.prototype.postMessage = function (message, ...rest) {
      if (message?.type === 'pace') Object.assign(globalThis, { isSlow: message.isSlow });
      Reflect.apply(post, this, [message, ...rest]);
    };
  });
  const ana = await Writer.open(context, server.url, 'Ana');
  const isSlow = () => ana.page.evaluate(() => Reflect.get(globalThis, 'isSlow') as boolean);
  const blinks = () =>
    ana.page.locator('.cm-cursorLayer').evaluate(
      layer =>
        new Promise<boolean>(resolve => {
          new MutationObserver(() => resolve(true)).observe(layer, { attributeFilter: ['style'] });
          setTimeout(resolve, 2000, false);
        }),
    );
  await ana.type('Hello');
  expect(await blinks()).toBe(true);
  await expect.poll(blinks, { timeout: 60_000 }).toBe(false);
  await expect(ana.page.locator('.cm-cursorLayer')).toHaveCSS('visibility', 'visible');
  await expect.poll(isSlow).toBe(true);
  await ana.type(' again');
  await expect.poll(isSlow).toBe(false);
  expect(await blinks()).toBe(true);
});

test('a first visit requests nothing that competes with the editor for bandwidth @rest', async ({
  page,
  server,
}) => {
  await page.goto(server.url);
  await expect(page.getByRole('textbox', { name: 'Page' })).toBeFocused();
  const loads = () =>
    page.evaluate(() =>
      performance
        .getEntriesByType('resource')
        .map(({ name, startTime, duration }) => ({ name, startTime, endTime: startTime + duration })),
    );
  await expect.poll(async () => (await loads()).some(({ name }) => name.includes('/links-'))).toBe(true);
  const all = await loads();
  const editor = all.find(({ name }) => name.includes('/editor-'))!;
  const before = all.filter(({ startTime }) => startTime < editor.endTime).map(({ name }) => name);
  const needed = /\/(?:first|shell|rolldown-runtime|document-engine|editor|icon|manifest)[-.]/;
  expect(before.filter(name => !needed.test(name))).toEqual([]);
});
