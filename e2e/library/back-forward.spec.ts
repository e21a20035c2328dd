/** A page of the library that the browser brings back from its back/forward cache, which Playwright switches off. */
import { wholeLaunch } from '../../scripts/chromium.mjs';
import { useLibrary } from './library.ts';
import { expect, test } from '../support/test.ts';

const library = useLibrary();

test('a page that returns from the cache has what the next page wrote, and syncs again @rest', async ({
  playwright,
}) => {
  const browser = await playwright.chromium.launch({
    ...wholeLaunch(),
    ignoreDefaultArgs: ['--disable-back-forward-cache'],
  });
  try {
    const page = await library.openPage(await browser.newContext(), library.exampleUrl('to-do'));
    await page.waitForURL(/#./);
    const url = page.url();
    // Playwright loses track of a restored page.
    const session = await page.context().newCDPSession(page);
    const run = async (expression: string): Promise<unknown> =>
      (await session.send('Runtime.evaluate', { expression, returnByValue: true })).result.value;
    const shown = (selector: string) => () => run(`document.querySelector('${selector}')?.textContent`);
    const add = async (title: string): Promise<void> => {
      await run(
        `document.querySelector('input').value = '${title}'; document.querySelector('button').click()`,
      );
      await expect.poll(shown('ul')).toContain(title);
    };
    const untilKept = () => expect.poll(() => run('globalThis.isQuiet')).toBe(true);
    const settle = async (): Promise<void> => {
      // The status is reported a moment after the edit.
      await run('globalThis.isQuiet = false; setTimeout(() => (globalThis.isQuiet = true), 1500)');
      await untilKept();
      await expect.poll(shown('output')).toMatch(/^Kept/);
    };

    await run("addEventListener('pageshow', event => (globalThis.isRestored = event.persisted))");
    await add('milk');
    await settle();
    await run(`location.href = '${url.replace('?', '?next&')}'`);
    await expect.poll(() => run('location.search')).toContain('next');
    await expect.poll(shown('ul')).toContain('milk');
    await add('tea');
    await settle();
    await run('history.back()');
    await expect.poll(() => run('globalThis.isRestored')).toBe(true);
    await expect.poll(shown('ul')).toContain('tea');
    await add('bread');

    const other = await library.openPage(await browser.newContext(), url);
    await expect(other.getByRole('listitem')).toHaveText(['milk', 'tea', 'bread']);
  } finally {
    await browser.close();
  }
});
