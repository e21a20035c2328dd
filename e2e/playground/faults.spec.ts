/** The playground's faults and verdicts. */
import { atRest } from '../../src/app/testing/at-rest.ts';
import type { DocumentId } from '../../src/base/ids.ts';
import { withoutWebRtc } from '../network/without-webrtc.ts';
import { axeSource, faultsOf } from '../support/axe.ts';
import { allowPageError } from '../support/page-errors.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';
import { narrowScreen, PlaygroundPage } from './playground-page.ts';

test('a crash says no goodbye, a restart has its disk, and a link is cut in one direction @rest', async ({
  browser,
  server,
}) => {
  const playground = await PlaygroundPage.open(await browser.newContext(narrowScreen), server.url);
  await playground.press('Partition…');
  await playground.press('Cleo on side B');
  await playground.page.keyboard.press('Escape');
  await playground.type('Cleo', ' alone');
  const cleo = await playground.frame('Cleo');
  await expect
    .poll(() => cleo.evaluate(() => globalThis.peerloom?.session.status().keeping.type))
    .toBe('kept');
  await expect(playground.verdicts).toContainText('2 versions');
  await playground.choose('Cleo', 'Crash');
  await playground.press('Restart from disk');
  await expect(playground.editor('Cleo')).toContainText('Tent alone');
  await expect(playground.status('Cleo')).toHaveText('no quorum');
  await expect(playground.editor('Ana')).not.toContainText('alone');
  await playground.press('Heal');
  await playground.isSound(3);

  await playground.choose('Cleo', 'Crash');
  await expect(playground.events).toContainText(/suspects Cleo: phi/);
  await expect(playground.events).toContainText(/Cleo (is )?dead/);
  await expect(playground.events).not.toContainText(/has left|link has ended/);

  await playground.choose('Ana', 'Cut: Ana to Bo');
  await playground.type('Ana', ' unheard');
  await expect(playground.events).toContainText('Bo suspects Ana');
  await expect(playground.editor('Bo')).not.toContainText('unheard');
  await playground.press('Heal');
  await expect(playground.editor('Bo')).toContainText('unheard');
});

test('on relayed links a crash is silent, a restart is no news, and Heal repairs every fault @rest', async ({
  browser,
  server,
}) => {
  const context = await withoutWebRtc(browser, 'no way', narrowScreen);
  const playground = await PlaygroundPage.open(context, server.url);
  const { page, events } = playground;
  await expect(page.getByRole('banner')).toContainText('window, linked through the server');
  const frames = await page.getByRole('main').boundingBox();
  const name = (await page
    .getByRole('article')
    .filter({ hasText: 'follower' })
    .first()
    .getAttribute('aria-label'))!;
  await playground.choose(name, 'Crash');
  await expect(events).toContainText(`suspects ${name}: phi`);
  await expect(events).toContainText(new RegExp(`${name} (is )?dead`));
  await expect(events).not.toContainText(/has left|link has ended/);
  await playground.press('Restart from disk');
  await expect(playground.status(name)).toHaveText('follower');
  await expect(events).not.toContainText(/voters change|is elected/);

  await page.getByRole('switch', { name: `Network of ${name}` }).click();
  await playground.choose(name, 'Crash');
  const other = await playground.frame(name === 'Ana' ? 'Bo' : 'Ana');
  await other.evaluate(() => {
    const { session } = globalThis.peerloom!;
    for (const { replicaId } of session.status().peers) session.setLink(replicaId, false);
  });
  await expect(page.getByRole('banner')).not.toContainText('WebRTC');
  await playground.press('Heal');
  await playground.press('Restart from disk');
  await playground.type(name, ' back');
  for (const one of ['Ana', 'Bo', 'Cleo']) await expect(playground.editor(one)).toContainText('Tent back');
  expect(await page.getByRole('main').boundingBox()).toEqual(frames);
});

test('a frame’s link opens nothing on the real device, and an invitation opens in a frame @rest', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext(narrowScreen);
  const playground = await PlaygroundPage.open(context, server.url);
  const link = await (await playground.frame('Ana')).evaluate(() => globalThis.peerloom!.session.shareLink());
  const tab = await context.newPage();
  await tab.goto(link);
  await expect(tab.getByText('runs only there')).toBeVisible();
  const names = await tab.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name));
  expect(names.filter(name => name?.startsWith('playground/') !== true)).toEqual([]);

  const real = await Writer.open(await browser.newContext(), server.url, 'Zoe');
  await real.type('Elsewhere.');
  const cleo = await playground.frame('Cleo');
  await cleo.evaluate(() => void (location.hash = '#/home'));
  await playground
    .app('Cleo')
    .locator('input[name=link]')
    .fill(await real.shareLink());
  await playground.page.keyboard.press('Enter');
  await expect(playground.editor('Cleo')).toContainText('Elsewhere.');
  await expect(playground.status('Cleo')).toHaveText('in another space');
  await playground.play('Write on both sides', 3);
});

test('the devices start on a host that drops .html @rest', async ({ browser, server }) => {
  const context = await browser.newContext(narrowScreen);
  await context.route('**/device.html', route =>
    route.fulfill({ status: 308, headers: { location: '/device' } }),
  );
  const playground = await PlaygroundPage.open(context, server.url);
  expect(new URL((await playground.frame('Ana')).url()).pathname).toBe('/device');
  await playground.isSound(3);
});

test('random faults violate no invariant, and leave the focus alone @rest', async ({ browser, server }) => {
  const playground = await PlaygroundPage.open(
    await browser.newContext(narrowScreen),
    server.url,
    'playground?seed=1',
  );
  await playground.press('Random faults');
  await expect(playground.events).toContainText('crashes');
  await expect(playground.events).toContainText('The network heals');
  await expect(playground.page.locator('.status', { hasText: /starting|crashed/ })).toHaveCount(0);
  await expect(playground.page.getByRole('button', { name: 'Random faults' })).toBeFocused();
  await playground.page.keyboard.press('Enter');
  await playground.isSound(3);
  await expect(playground.editor('Ana')).toContainText(/Tent./);
});

test('a planted bug turns each invariant’s indicator red @rest', async ({ browser, server }) => {
  // Raft's own assertions notice two leaders as well.
  allowPageError(/./);
  const context = await browser.newContext(narrowScreen);
  let plants = 0;
  await context.route('**/assets/*.js', async route => {
    const code = await (await route.fetch()).text();
    // One vote is a majority.
    const body = code.replace(/Math\.floor\([\w.]+\/2\)\+1/g, () => (plants++, '1'));
    await route.fulfill({ body, contentType: 'text/javascript' });
  });
  const playground = await PlaygroundPage.open(context, server.url);
  expect(plants).toBeGreaterThan(0);
  await playground.isSound(3);

  // On Cleo, a counter loses its sign.
  await (
    await playground.frame('Cleo')
  ).evaluate(() => {
    const poll = globalThis.peerloom?.session.valuesOf('c0'.repeat(16) as DocumentId);
    poll?.transact(document => {
      const counter = document.map('counts').counter('planted');
      const prototype = Object.getPrototypeOf(counter) as object;
      const value = Object.getOwnPropertyDescriptor(prototype, 'value');
      Object.defineProperty(prototype, 'value', {
        get() {
          return Math.abs(value?.get?.call(this) as number);
        },
      });
    });
  });
  const act = (name: string, action: 'count' | 'book') =>
    playground.page.evaluate(
      ([who, what]) => {
        const { playground: running } = document.querySelector('ws-playground') as unknown as {
          playground: {
            devices: { name: string; app: { count(amount: number): void; book(slot: string): void } }[];
          };
        };
        const app = running.devices.find(one => one.name === who)?.app;
        if (what === 'count') app?.count(-1);
        else app?.book('Dinghy');
      },
      [name, action],
    );
  await act('Ana', 'count');
  await expect(playground.verdicts.locator('.broken')).toHaveText([/Copies with the same changes differ/]);

  await playground.press('Partition…');
  await playground.press('Bo on side B');
  await playground.press('Cleo on side C');
  await expect(playground.verdicts).toContainText(/both led term/);
  await act('Bo', 'book');
  await act('Cleo', 'book');
  await expect(playground.verdicts).toContainText(/Confirmed twice: Dinghy for \w+, and Dinghy for \w+/);
});

test('the playground reports it if WebRTC or the server is unavailable @rest', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext(narrowScreen);
  await context.addInitScript(() => Reflect.deleteProperty(globalThis, 'RTCPeerConnection'));
  const playground = await PlaygroundPage.open(context, server.url);
  const { page } = playground;
  await expect(page.getByRole('alert')).toContainText('WebRTC is not available');
  await expect(page.getByRole('banner')).not.toContainText('WebRTC');
  await server.stop();
  await expect(page.getByRole('alert')).toContainText('The signaling server does not answer');
});

test('a phone shows one device at a time, and the page has no accessibility faults @rest', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext({ viewport: { width: 375, height: 740 }, colorScheme: 'dark' });
  await context.addInitScript(`if (self === top) { ${axeSource} }`);
  const playground = await PlaygroundPage.open(context, server.url);
  const { page } = playground;
  await expect(page.getByRole('article')).toHaveCount(1);
  await page.getByRole('navigation', { name: 'Devices' }).getByRole('button', { name: 'Cleo' }).click();
  await expect(page.getByRole('article')).toHaveAccessibleName('Cleo');
  await page.evaluate(atRest);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(375);
  expect(await faultsOf(page, 'playground')).toEqual([]);
});
