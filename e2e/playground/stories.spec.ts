/** The playground's five stories, on real devices. */
import { newPuppetPage } from '../support/browsers.ts';
import { allowPageError } from '../support/page-errors.ts';
import { startFirefox } from '../support/puppets.ts';
import { expect, needs, test } from '../support/test.ts';
import { narrowScreen, PlaygroundPage, wideScreen } from './playground-page.ts';

test('three presses split the devices, elect a leader and heal, and a story follows what the user does', async ({
  browser,
  server,
}) => {
  const playground = await PlaygroundPage.open(await browser.newContext(narrowScreen), server.url);
  await expect(playground.page.getByRole('banner')).toContainText(
    'Three real devices in this window, linked by WebRTC',
  );
  await playground.begin('Write on both sides');
  await expect(playground.story).toContainText('1 of 3');
  const { page } = playground;
  const leader =
    (await page
      .getByRole('article')
      .filter({ hasText: /leader, term/ })
      .getAttribute('aria-label')) ?? '';
  await playground.press('Partition…');
  await playground.press(/The leader in the minority/);
  await expect(playground.status(leader)).toHaveText('no quorum');
  await expect(playground.events).toContainText('is elected leader');
  const other = leader === 'Ana' ? 'Bo' : 'Ana';
  await playground.type(leader, ' left');
  await playground.type(other, ' right');
  await expect(playground.story).toContainText('3 of 3');
  await expect(playground.verdicts).toContainText('2 versions');
  await expect(playground.editor(other)).not.toContainText('left');
  await playground.press('Heal');
  await expect(playground.story).toContainText('Fugue has put both texts');
  await expect(playground.editor('Cleo')).toContainText(/Tent( left right| right left)/);
  await playground.isSound(3);
});

test('the five stories, one after another, on five devices @rest', async ({ browser, server }) => {
  const playground = await PlaygroundPage.open(await browser.newContext(wideScreen), server.url);
  await playground.play('Write on both sides', 3);
  await expect(playground.editor('Eli')).toContainText(/Map.*Stove|Stove.*Map/);

  await playground.play('Tag and untag', 5);
  await expect(playground.story).toContainText(/All count 1: .* The tag stays/);

  // One slow link gets nobody suspected. The story says so, and offers another attempt, as it does whenever phi
  // stays below its threshold.
  await playground.begin('Slow or dead');
  await expect(playground.story).toContainText('1 of 3');
  await playground.choose('Ana', 'Slow: Ana to Bo');
  await expect(playground.story).toContainText('has not had to refute anything');
  const offer = playground.page.getByRole('button', { name: 'Do it for me', disabled: false });
  const isOffered = playground.story.filter({ hasText: 'has not had to refute' }).filter({ has: offer });
  await expect(async () => {
    if (await isOffered.isVisible()) await playground.press('Do it for me');
    expect(await playground.story.textContent()).toContain('2 of 3');
  }).toPass({ timeout: 150_000 });
  await playground.press('Do it for me');
  await expect(playground.story).toContainText('3 of 3');
  await expect(playground.events).toContainText('crashes');
  await expect(playground.events).toContainText('dead');
  await playground.finish(3, 3);
  await expect(playground.story).toContainText('Only a refutation');

  await playground.play('Two people, one boat', 3);
  await expect(playground.story).toContainText(/Every device says that [A-E]\w+ has the Dinghy/);

  await playground.play('A restored backup', 5);
  await expect(playground.events).toContainText('Merkle walk');
  await expect(playground.events).toContainText('a fork in the log of Fay');
  for (const name of ['Ana', 'Fay'])
    await expect(playground.editor(name)).toContainText(/Lamp.*Rope|Rope.*Lamp/);
  await playground.isSound(6);
});

test('a story follows sides that the user changes, and asks for what it needs @rest', async ({
  browser,
  server,
}) => {
  const playground = await PlaygroundPage.open(await browser.newContext(narrowScreen), server.url);
  const { story } = playground;
  await playground.begin('Tag and untag');
  await expect(story).toContainText('1 of 5');
  await playground.press('Partition…');
  await playground.press('Ana on side B');
  await expect(story).toContainText('2 of 5');
  await playground.press('Bo on side B');
  await playground.page.keyboard.press('Escape');
  await playground.press('Do it for me');
  await expect(story).toContainText('On Cleo, remove the same tag');
  await playground.choose('Cleo', 'Crash');
  await expect(story).toContainText('Cleo has crashed. Restart it.');
  await playground.press('Do it for me');
  await expect(story).toContainText('On Cleo, remove the same tag');
  await playground.finish(3, 5);
  await expect(story).toContainText(/All count 1: .* The tag stays/);
});

test('the boat story shows the minority’s waiting request without scrolling @rest', async ({
  browser,
  server,
}) => {
  const playground = await PlaygroundPage.open(await browser.newContext(wideScreen), server.url);
  const { story } = playground;
  await playground.begin('Two people, one boat');
  await expect(story).toContainText('1 of 3');
  await playground.press('Do it for me');
  await expect(story).toContainText('2 of 3');
  const [, waiting = ''] = /Book the Dinghy on (\w+) and/.exec(await story.innerText()) ?? [];
  await playground.press('Do it for me');
  await expect(story).toContainText('3 of 3');
  await expect(
    playground
      .app(waiting)
      .getByText(/Requested/)
      .first(),
  ).toBeInViewport();
});

test('the story of two people who book one boat runs in Firefox @rest', async ({ server }) => {
  needs('firefox-esr');
  const firefox = await startFirefox();
  try {
    const page = await newPuppetPage(firefox);
    await page.setViewport(narrowScreen.viewport);
    await page.goto(`${server.url}/playground`);
    const text = () =>
      page.evaluate(() => document.querySelector('ws-playground')?.shadowRoot?.textContent ?? '');
    const press = (label: string) =>
      page.evaluate(wanted => {
        const buttons = document.querySelector('ws-playground')?.shadowRoot?.querySelectorAll('button') ?? [];
        [...buttons].find(({ textContent }) => textContent.includes(wanted))?.click();
      }, label);
    await expect.poll(text).toContain('ready after');
    await press('Two people, one boat');
    for (const step of [1, 2, 3]) {
      await expect.poll(text).toContain(`${String(step)} of 3`);
      await press('Do it for me');
    }
    await expect.poll(text).toMatch(/Every device says that [A-C]\w+ has the Dinghy/);
    // Firefox, too, keeps a frame at its address.
    allowPageError(/blocked the loading of a resource \(frame-src\) at \S+\/ because/);
    await page.evaluate(() => {
      const frame = document.querySelector('ws-playground')?.shadowRoot?.querySelector('iframe');
      frame?.contentWindow?.location.assign('/');
    });
    await expect.poll(text).toContain('All 3 running copies are equal');
    const names = await page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name));
    expect(names.filter(name => name?.startsWith('playground/') !== true)).toEqual([]);
  } finally {
    await firefox.close();
  }
});
