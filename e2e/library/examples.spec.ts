/**
 * The examples as people find them, each in two browsers, and one page that the library and the app
 * both write.
 */
import type { Browser, Page } from '@playwright/test';
import { useLibrary } from './library.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const library = useLibrary();

/** The example in one browser, and what it has in its address in another. */
async function two(browser: Browser, example: string): Promise<[Page, Page]> {
  const ana = await library.openPage(await browser.newContext(), library.exampleUrl(example));
  await ana.waitForURL(/#./);
  const bo = await library.openPage(await browser.newContext(), ana.url());
  // An example handles input only once its space is open, which its status shows.
  await expect(bo.getByRole('status')).not.toBeEmpty();
  return [ana, bo];
}

test('of two users who claim the same item at once, one gets it, and both see who @rest', async ({
  browser,
}) => {
  const [ana, bo] = await two(browser, 'claim');
  await ana.getByLabel('Your name').fill('Ana');
  await bo.getByLabel('Your name').fill('Bo');
  await expect(bo.getByRole('status')).toHaveText('Ana decides.');
  // Both have the button before either clicks, since a claim removes it from the other page.
  const buttons = await Promise.all(
    [ana, bo].map(page =>
      page.getByRole('button', { name: 'Claim milk' }).evaluateHandle(button => button as HTMLElement),
    ),
  );
  await Promise.all(buttons.map(button => button.evaluate(element => element.click())));
  const answers = () => Promise.all([ana, bo].map(page => page.getByRole('alert').innerText()));
  await expect
    .poll(async () => (await answers()).sort())
    .toEqual(['Somebody else has the milk.', 'The milk is yours.']);
  const owner = `${(await answers())[0] === 'The milk is yours.' ? 'Ana' : 'Bo'} brings the milk.`;
  for (const page of [ana, bo]) await expect(page.getByRole('listitem').first()).toHaveText(owner);

  const url = ana.url();
  await ana.goto('about:blank');
  await expect(bo.getByRole('status')).toHaveText('Ana decides, and is not here.');
  await bo.reload();
  await expect(bo.getByRole('listitem').first()).toHaveText(owner);
  await bo.getByLabel('Your name').fill('Bo');
  await ana.goto(url);
  await expect(bo.getByRole('status')).toHaveText(/decides\.$/);
  await bo.getByRole('button', { name: 'Claim cake' }).click();
  await expect(ana.getByRole('listitem').last()).toHaveText('Bo brings the cake.');
});

test('a to-do list, an editor and a drawing: what one does, the other sees @rest', async ({ browser }) => {
  const play = {
    'to-do': async ([ana, bo]: [Page, Page]) => {
      await ana.getByLabel('What is to be done').fill('Buy milk');
      await ana.getByRole('button', { name: 'Add' }).click();
      await bo.getByLabel('Buy milk').check();
      await expect(ana.getByLabel('Buy milk')).toBeChecked();
      await expect(ana.getByRole('status')).toHaveText('Kept, on 2 of 2 devices. Others here: 1.');
      // It is kept here: nobody need be there.
      await bo.context().close();
      await ana.reload();
      await expect(ana.getByLabel('Buy milk')).toBeChecked();
    },
    editor: async ([ana, bo]: [Page, Page]) => {
      await ana.getByLabel('Your name').fill('Ana');
      await ana.getByRole('textbox').last().click();
      await ana.keyboard.type('Written by two.');
      await expect(bo.getByRole('textbox').last()).toHaveText('Written by two.');
      await expect(bo.getByRole('status')).toHaveText('With Ana');
      await expect(bo.locator('.cm-peer-caret')).toContainText('Ana');
      // Without a keymap, CodeMirror ignores a key that moves the caret to the start within 200 ms of focus.
      await bo.locator('.cm-line').click({ position: { x: 2, y: 10 } });
      await bo.keyboard.type('Well! ');
      await expect(ana.getByRole('textbox').last()).toHaveText('Well! Written by two.');
      // Once for each run that she typed without a pause.
      await expect(async () => {
        await ana.keyboard.press('ControlOrMeta+z');
        expect(await bo.getByRole('textbox').last().innerText()).toBe('Well! ');
      }).toPass();
    },
    drawing: async ([ana, bo]: [Page, Page]) => {
      for (const [at, page] of [ana, bo].entries()) {
        await page.getByLabel('Drawing').hover({ position: { x: 50, y: 50 + 100 * at } });
        await page.mouse.down();
        await page.mouse.move(300, 200, { steps: 4 });
        await page.mouse.up();
      }
      for (const page of [ana, bo]) await expect(page.getByRole('status')).toHaveText('Strokes: 2');
      const picture = (page: Page) =>
        page.getByLabel('Drawing').evaluate(canvas => (canvas as HTMLCanvasElement).toDataURL());
      expect(await picture(ana)).toBe(await picture(bo));
    },
  };
  await Promise.all(Object.entries(play).map(async ([name, run]) => run(await two(browser, name))));
});

test('the library and the app write one page, from a link of either @slow', async ({ browser }) => {
  const inLibrary = async (link?: string): Promise<Page> =>
    library.openSpace(await browser.newContext(), link === undefined ? {} : { link });
  const text = (page: Page) => page.evaluate(() => globalThis.space?.page.toString());
  const append = (page: Page, words: string) =>
    page.evaluate(words => globalThis.space?.page.insert(globalThis.space.page.length, words), words);

  const first = await inLibrary();
  await append(first, 'Begun in the library. ');
  const link = await first.evaluate(() => globalThis.space?.link ?? '');
  expect(link.startsWith(`${library.app().url}/s#`)).toBe(true);
  const ana = await Writer.open(await browser.newContext(), link, 'Ana');
  await expect.poll(() => ana.text()).toBe('Begun in the library. ');
  await ana.append('Gone on with in the app.');
  await expect.poll(() => text(first)).toBe('Begun in the library. Gone on with in the app.');

  // And the other way round, with a document of the library's that the app knows nothing of and
  // passes on.
  await first.evaluate(() => globalThis.space?.document('todo').map('items').set('milk', true));
  await first.evaluate(() => globalThis.space?.close());
  await first.context().close();
  const second = await inLibrary(await ana.shareLink());
  await expect.poll(() => text(second)).toBe('Begun in the library. Gone on with in the app.');
  const milk = () => second.evaluate(() => globalThis.space?.document('todo').map('items').get('milk'));
  await expect.poll(milk).toBe(true);
  await append(second, ' And on.');
  await ana.shows('Begun in the library. Gone on with in the app. And on.');
  expect(ana.errors).toEqual([]);
});
