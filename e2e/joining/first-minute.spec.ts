/** What a newcomer meets first: starting with a poll, Share, the name prompt, and joining. */
import type { Browser, Page } from '@playwright/test';
import { atRest } from '../../src/app/testing/at-rest.ts';
import { allowPageError } from '../support/page-errors.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const prompt = (page: Page) => page.getByRole('form', { name: 'What should others call you?' });
const documents = (page: Page) => page.getByRole('navigation', { name: 'Documents' }).getByRole('listitem');

async function phone(browser: Browser, url: string, userAgent?: string): Promise<Page> {
  const context = await browser.newContext({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    permissions: ['clipboard-read', 'clipboard-write'],
    ...(userAgent !== undefined && { userAgent }),
  });
  const page = await context.newPage();
  await page.goto(url);
  return page;
}

test('nine presses copy a guest link for a poll of three dates, and answering moves no row', async ({
  browser,
  plainServer,
}) => {
  const page = await phone(browser, plainServer.url);
  const presses = [
    () => button(page, 'Poll').tap(),
    () => page.getByRole('textbox', { name: 'Name of the poll' }).fill('Dinner'),
    () => button(page, 'Dates…').tap(),
    ...['9', '16', '23'].map(day => () => page.getByRole('dialog').getByText(day, { exact: true }).tap()),
    () => button(page, 'Add 3 dates').tap(),
    () => button(page, 'Share').tap(),
    () => button(page, 'Copy guest link').tap(),
  ];
  expect(presses).toHaveLength(9);
  for (const press of presses) await press();
  await expect(page.getByText('Link copied')).toBeAttached();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(/guest\.html#[\w-]{87}$/);
  await expect(page.getByRole('dialog')).toContainText('Guests see the latest version');
  await button(page, 'Close').tap();

  await page.evaluate(atRest);
  const rows = page.locator('.dates li');
  const layout = () =>
    rows.evaluateAll(all => all.map(row => [row.getAttribute('data-key'), row.getBoundingClientRect().top]));
  const before = await layout();
  for (const now of ['Answer', 'Yes'])
    await rows
      .nth(1)
      .getByRole('button', { name: `${now}: ` })
      .tap();
  await rows.nth(2).getByRole('button', { name: 'Answer: ' }).tap();
  await rows.nth(2).getByRole('button', { name: 'Best 1 yes' }).waitFor();
  expect(await layout()).toEqual(before);
  await button(page, 'In order of date').tap();
  expect((await layout()).map(([key]) => key)).toEqual([2, 1, 0].map(at => before[at]![0]));

  await button(page, /^Documents/).tap();
  await expect(documents(page)).toHaveText([/^\s*Dinner/]);
  await expect(page.getByText('Deleted')).toBeHidden();
  await button(page, 'Dinner: more').tap();
  await page.getByRole('menuitem', { name: 'Delete' }).tap();
  await button(page, 'Delete and end link').tap();
  await expect(page.getByRole('textbox', { name: 'Page', includeHidden: true })).toBeAttached();
});

test('opening Share creates nothing, and it shows at most 50 words @rest', async ({
  browser,
  plainServer,
}) => {
  const ana = await Writer.open(await browser.newContext(), plainServer.url, 'Ana');
  const { page } = ana;
  const peek = async (chosen: string, shown: string): Promise<void> => {
    await button(page, 'Share').click();
    await expect(page.getByRole('radio', { name: chosen })).toBeChecked();
    await expect(page.getByText(shown)).toBeVisible();
    const said = await page.getByRole('dialog').ariaSnapshot();
    const lines = said.split('\n').filter(line => !/- (dialog|group|textbox|radio|switch)|http/.test(line));
    const words = lines.flatMap(line => line.replace(/^\s*- \w+:?|\[.*\]/g, '').match(/[\w’]+/g) ?? []);
    expect(words.length, words.join(' ')).toBeLessThanOrEqual(50);
    await page.keyboard.press('Escape');
  };
  await ana.type('Club');
  await peek('The whole space', 'Copying turns this on');
  await button(page, 'New document').click();
  await page.getByRole('menuitem', { name: 'Poll' }).click();
  await page.getByRole('textbox', { name: 'Name of the poll' }).fill('Dinner');
  await peek('This poll', 'The link keeps an encrypted copy');
  await ana.kept();
  const made = await page.evaluate(() => {
    const { session } = peerloom!;
    return [session.mailbox?.status.wasEverOn, session.guestLinks().length];
  });
  expect(made).toEqual([false, 0]);
});

test('the name is asked for once, at the first edit or on joining, and a visitor is folded away @rest', async ({
  browser,
  server,
}) => {
  const ana = await Writer.open(await browser.newContext(), server.url);
  await ana.loaded();
  await expect(prompt(ana.page)).toBeHidden();
  await ana.type('Club\nNotes');
  await expect(prompt(ana.page)).toBeVisible();
  await ana.type(' go on');
  await expect(ana.page.getByRole('textbox', { name: /call you|Your name/ })).toHaveCount(1);
  await prompt(ana.page).getByRole('textbox').fill('Ana');
  await button(ana.page, 'Save').click();
  await expect(ana.editor).toBeFocused();
  const link = await ana.shareLink();

  const filter = await Writer.open(await browser.newContext(), link);
  const bo = await Writer.open(await browser.newContext(), link);
  for (const one of [filter, bo]) await one.shows('Club\nNotes go on');
  await expect.poll(() => bo.page.evaluate(() => getSelection()?.focusNode?.textContent)).toBe('Notes go on');
  await expect(prompt(bo.page)).toBeVisible();
  await bo.append('!');
  await ana.shows('Club\nNotes go on!');
  await button(bo.page, 'Skip').click();
  await bo.kept();
  await bo.page.reload();
  await bo.loaded();
  await bo.append('!');
  await ana.shows('Club\nNotes go on!!');
  await expect(prompt(bo.page)).toBeHidden();

  await expect(ana.pill).toContainText('on 3 of 3 devices');
  await filter.page.close();
  await ana.beside('People');
  await expect(ana.page.getByText('1 visitor')).toBeVisible();
  await expect(ana.pill).toContainText('on 2 of 2 devices');
  await bo.page.close();
  await ana.connectedTo(0);
  await expect(ana.page.getByRole('button', { name: /^Member \d+: more/ })).toHaveCount(1);
  const candidates = await ana.page.evaluate(async () => (await peerloom!.session.locks()).candidates());
  expect(candidates.length).toBeGreaterThanOrEqual(2);
});

test('a dialog’s buttons stay above a keyboard that covers the page, as on iOS @rest', async ({
  browser,
  server,
}) => {
  const page = await phone(browser, server.url);
  await button(page, 'Poll').tap();
  await button(page, 'Dates…').tap();
  await page.getByRole('dialog').getByText('9', { exact: true }).tap();
  await page.evaluate(() => {
    Object.defineProperty(visualViewport, 'height', { value: 420 });
    visualViewport!.dispatchEvent(new Event('resize'));
  });
  await page.evaluate(atRest);
  const { y, height } = (await button(page, 'Add 1 date').boundingBox())!;
  expect([y > 0, y + height <= 420]).toEqual([true, true]);
});

test('an iPhone that cannot parse the app is told to update @rest', async ({ browser, server }) => {
  const context = await browser.newContext();
  allowPageError(/Unexpected identifier 'parsed'/);
  await context.addInitScript('delete URL.canParse');
  // Safari before 16.4 has neither static blocks nor lookbehind.
  await context.route(/\.js(\?|$)/, async route => {
    const response = await route.fetch();
    const body = await response.text();
    await route.fulfill({ response, body: /\bstatic ?\{|\(\?<[=!]/.test(body) ? 'not parsed here' : body });
  });
  const page = await context.newPage();
  await page.goto(server.url);
  await expect(page.locator('body')).toContainText('This browser is too old');
  await context.unrouteAll({ behavior: 'ignoreErrors' });
});
