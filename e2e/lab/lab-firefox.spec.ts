/** The built Lab on another engine. A link names the hash of its play, and the page compares it. */
import { storyHashes, storyOf } from '../../src/lab/experiments/stories.testing.ts';
import { linkTo } from '../../src/recording/link.ts';
import { newPuppetPage } from '../support/browsers.ts';
import { startFirefox } from '../support/puppets.ts';
import { expect, needs, test } from '../support/test.ts';

test('Firefox runs each experiment as Node and Chromium do', { tag: '@slow' }, async ({ server }) => {
  needs('firefox-esr');
  test.setTimeout(900_000);
  const firefox = await startFirefox();
  try {
    const page = await newPuppetPage(firefox);
    const noticeOf = async (id: string, hash: string): Promise<string | undefined> => {
      const link = linkTo({ experiment: storyOf(id).experiment, atMs: 1000, hash });
      await page.goto('about:blank');
      await page.goto(`${server.url}/lab#${link}`);
      // The title comes last.
      await expect.poll(() => page.title(), { timeout: 120_000 }).toContain(storyOf(id).title);
      return page.evaluate(() => document.querySelector<Element & { notice: string }>('lab-page')?.notice);
    };
    expect(await noticeOf('one-sentence', '0123456789abcdef')).toContain('the replay differs');
    for (const [id, hash] of storyHashes) expect([id, await noticeOf(id, hash)]).toEqual([id, '']);
  } finally {
    await firefox.close();
  }
});
