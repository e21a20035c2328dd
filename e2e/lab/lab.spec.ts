/**
 * The Lab as a visitor has it: open, guess, split, book on both sides, read what each is told, drag
 * back, branch, and send the moment on.
 */
import type { Locator, Page } from '@playwright/test';
import { stories } from '../../src/lab/experiments/stories.ts';
import { scenesOf } from '../../src/lab/story.ts';
import { expect, test } from '../support/test.ts';

const moment = (page: Page): Locator => page.locator('lab-loom').getByRole('slider');
const onMap = (page: Page, name: string): Locator =>
  page.locator('lab-map').getByRole('button', { name: new RegExp(`^\\S+ ${name} |^${name} `) });
/** Which device is opened is no part of a moment. */
const mapOf = async (page: Page): Promise<string> =>
  (await page.locator('lab-map').ariaSnapshot()).replace(' [pressed]', '');
const nowOf = async (page: Page): Promise<number> => Number(await moment(page).getAttribute('aria-valuenow'));

/** Draws from above to below, between those on the left and the others. */
async function split(page: Page): Promise<void> {
  const box = await page.locator('lab-map').boundingBox();
  if (box === null) throw new Error('no map');
  const x = box.x + 0.45 * box.width;
  await page.mouse.move(x, box.y + 0.25 * box.height);
  await page.mouse.down();
  await page.mouse.move(x + 8, box.y + 0.6 * box.height, { steps: 4 });
  await page.mouse.move(x, box.y + 0.95 * box.height, { steps: 4 });
  await page.mouse.up();
}

async function book(page: Page, name: string): Promise<void> {
  await onMap(page, name).click();
  await expect(page.getByRole('heading', { name: `${name}’s device` })).toBeVisible();
  await page.getByRole('button', { name: /^Book / }).click();
  await expect(onMap(page, name)).toContainText(/Request/);
}

/** As fast as it goes, until a device is told this. */
async function playUntil(page: Page, name: string, told: RegExp): Promise<void> {
  await page.getByRole('combobox', { name: 'Speed' }).selectOption('4×');
  if (await page.getByRole('button', { name: 'Play', exact: true }).isVisible())
    await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(onMap(page, name)).toContainText(told);
  await page.getByRole('button', { name: 'Pause' }).click();
}

test('a visitor answers the quiz, partitions, books on both sides, rewinds, branches, and shares a link to that moment @rest', async ({
  browser,
  server,
}) => {
  const context = await browser.newContext({
    viewport: { width: 1440, height: 900 },
    permissions: ['clipboard-read', 'clipboard-write'],
  });
  const page = await context.newPage();
  const errors: string[] = [];
  page.on('pageerror', ({ message }) => errors.push(message));
  await page.goto(`${server.url}/lab`);

  for (const _ of [1, 2]) await page.getByRole('button', { name: 'Next', exact: true }).click();
  await page.getByRole('button', { name: 'Ana. She was first.' }).click();
  await expect(page.getByText('Not quite.')).toBeVisible();

  // Before the network of the story breaks, without what the story has planned.
  await moment(page).press('Home');
  for (let press = 0; press < 2; press++) await moment(page).press('PageUp');
  await page.getByRole('button', { name: 'Branch from here' }).click();
  await split(page);
  await expect(page.locator('lab-map')).toContainText('cut at');
  await book(page, 'Ana');
  await book(page, 'Cleo');
  await playUntil(page, 'Cleo', /Confirmed/);
  await expect(onMap(page, 'Ana')).toContainText(/Waiting for|Requesting/);
  await expect(page.getByText('One owner at every moment.')).toBeVisible();

  // Back to the election that the split made necessary. A split vote may have taken a term.
  const confirmedAt = await nowOf(page);
  const table = page.getByRole('region', { name: 'The Loom' }).getByRole('button', { name: 'As a table' });
  await table.click();
  await page
    .getByRole('row', { name: /leads in term [2-9]/ })
    .first()
    .getByRole('button')
    .click();
  await table.click();
  const electedAt = await nowOf(page);
  expect(electedAt).toBeLessThan(confirmedAt);
  const loom = await moment(page).boundingBox();
  if (loom === null) throw new Error('no Loom');
  await page.mouse.move(loom.x + 0.5 * loom.width, loom.y + 60);
  await page.mouse.down();
  await page.mouse.move(loom.x + 0.3 * loom.width, loom.y + 60, { steps: 5 });
  await page.mouse.up();
  const draggedTo = await nowOf(page);
  expect(draggedTo).not.toBe(electedAt);

  await page.getByRole('button', { name: 'Branch from here' }).click();
  await page.getByRole('button', { name: 'Heal all' }).click();
  await expect(page.locator('lab-map')).not.toContainText('cut at');
  await page.getByRole('button', { name: 'Pause' }).click();
  await page.getByRole('button', { name: 'Copy the link' }).click();
  await expect(page.getByRole('heading', { name: 'The link is copied' })).toBeVisible();
  await expect(page.getByRole('img', { name: 'The link as a QR code' })).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link.length).toBeLessThan(2000);
  const [map, at] = [await mapOf(page), await nowOf(page)];

  const other = await (await browser.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
  other.on('pageerror', ({ message }) => errors.push(message));
  await other.goto(link);
  await expect.poll(() => nowOf(other)).toBeCloseTo(at, 2);
  expect(map).toContain('Cleo');
  await expect.poll(() => mapOf(other)).toBe(map);
  expect(errors).toEqual([]);
});

test('a search leads to an experiment, in which own steps survive a reload and can be undone @rest', async ({
  page,
  server,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(`${server.url}/lab`);
  await page.getByRole('button', { name: 'Experiments' }).click();
  await page.keyboard.type('or-set');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { level: 1 })).toContainText('OR-Set');
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await expect(page).toHaveURL(/#\/sets\/2$/);
  await page.reload();
  await expect(page.getByText('Step 2 of')).toBeVisible();

  await onMap(page, 'Bo').click();
  await page.getByRole('button', { name: 'add tea', exact: true }).click();
  await expect(onMap(page, 'Bo')).toContainText('OR-Set tea');
  await page.reload();
  await expect(page.getByRole('list', { name: 'Steps' })).toContainText('Bo: add tea added');
  await expect(page.getByRole('alert')).toHaveCount(0);
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(page.getByText('Step 1 of')).toBeVisible();
});

/** Made by 5d9ce444: "A slow one is not dead", on whole replicas, with Bo crashed at 7 s and shown at 9 s. */
const releasedLink =
  'AZsxHiLrnin46PW_l_Er3FiKc_LLBUCEbmaxbl5-iW5KamIKw4I5jCzMjnmJTE75LM45qfnMLvllDAwv2JkZGJk4OtSD73Anf2E2fMEOYtzhBpFHhI0B';

test('a link of a released version keeps its steps and its moment @rest', async ({ page, server }) => {
  await page.goto(`${server.url}/lab#${releasedLink}`);
  await expect(page.getByRole('list', { name: 'Steps' })).toContainText(/Pause Dov.*Crash Bo/s);
  await expect(moment(page)).toHaveAttribute('aria-valuenow', '9.00');
  await expect(onMap(page, 'Bo')).toContainText('crashed');
});

test('on a laptop the picture of every experiment is in sight at its key step @slow', async ({
  page,
  server,
}) => {
  test.setTimeout(600_000);
  await page.setViewportSize({ width: 1366, height: 768 });
  for (const story of stories) {
    await page.goto(`${server.url}/lab#/${story.id}/${scenesOf(story).findIndex(({ isKey }) => isKey) + 1}`);
    await expect(page).toHaveTitle(`${story.title} · Peerloom Lab`);
    await expect(page.locator('[aria-busy=true]:visible')).toHaveCount(0, { timeout: 120_000 });
    await expect.soft(page.locator('lab-panel'), story.id).toBeInViewport({ ratio: 0.99 });
  }
});

test('the automatic search finds a planted bug, and shows the failing schedule in the page @slow', async ({
  page,
  server,
}) => {
  const asked: string[] = [];
  page.on('request', request => asked.push(new URL(request.url()).pathname));
  await page.goto(`${server.url}/lab`);
  await expect(page.locator('lab-map')).toBeVisible();
  await page.getByRole('link', { name: 'Plant a bug' }).click();
  expect(asked.filter(path => path.includes('bug'))).toEqual([]);
  await page.getByRole('link', { name: /One copy too few/ }).click();
  await page.getByRole('button', { name: 'Let the machine hunt' }).click();
  await expect(page.getByRole('heading', { name: /Found after \d+ plays/ })).toBeVisible({
    timeout: 300_000,
  });
  const verdict = page.locator('.verdict');
  await expect(verdict).toContainText('Two were told');

  // Only the bug is to blame.
  await page.getByRole('switch', { name: 'Planted in all devices' }).click();
  await expect(verdict).not.toContainText('Two were told');
  await moment(page).press('End');
  await expect(verdict).toContainText(/One owner at every moment|No booking is confirmed yet/);
});

test('the Lab works offline after one visit @slow', async ({ browser, server }) => {
  const context = await browser.newContext({ serviceWorkers: 'allow' });
  const page = await context.newPage();
  await page.goto(`${server.url}/lab`);
  await expect(page.locator('lab-map')).toBeVisible();
  await page.evaluate(async () => {
    await navigator.serviceWorker.ready;
  });
  await context.setOffline(true);
  for (const path of ['/lab', '/lab.html#/leader-goes-home', '/lab#/lesson']) {
    await page.goto('about:blank');
    await page.goto(`${server.url}${path}`);
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  }
  await page.goto(`${server.url}/lab.html#/bugs/siblings-by-arrival`);
  await expect(page.locator('lab-map')).toBeVisible();
});

test('a damaged link is reported, and the first experiment is there @rest', async ({ page, server }) => {
  await page.goto(`${server.url}/lab#AQdamaged`);
  await expect(page.getByRole('alert')).toContainText('This link is damaged');
  await expect(page.getByRole('heading', { name: /^Consensus/, level: 1 })).toBeVisible();
});

test('the Lab loads none of the app’s scripts, and the app none of the Lab’s @rest', async ({
  page,
  server,
}) => {
  const asked: string[] = [];
  page.on('request', request => asked.push(new URL(request.url()).pathname));
  await page.goto(`${server.url}/#/lab`);
  await expect(page.locator('lab-map')).toBeVisible();
  expect(new URL(page.url()).pathname).toBe('/lab.html');
  const scripts = asked.slice(asked.indexOf('/lab.html')).filter(path => path.endsWith('.js'));
  expect(scripts.filter(path => !path.startsWith('/assets/lab-'))).toEqual([]);

  // In a tab of its own: the Lab's request for its Worker may be reported after the Lab is left.
  const space = await page.context().newPage();
  const askedBySpace: string[] = [];
  space.on('request', request => askedBySpace.push(new URL(request.url()).pathname));
  await space.goto(`${server.url}/`);
  await expect(space.getByRole('textbox', { name: 'Page', exact: true })).toBeVisible();
  expect(askedBySpace.filter(path => path.includes('lab'))).toEqual([]);
  const worker = await (await page.request.get(`${server.url}/sw.js`)).text();
  expect(worker).not.toMatch(/assets\/lab-|lab\.html"/);
});

test('the first picture comes from its recording, without running the experiment @rest', async ({
  page,
  server,
}) => {
  await page.addInitScript(() => (Worker.prototype.postMessage = () => undefined));
  await page.goto(`${server.url}/lab`);
  await expect(onMap(page, 'Ana')).toBeVisible();
});

test('Back while another page of the Lab loads stays on the experiment @rest', async ({ page, server }) => {
  const released = Promise.withResolvers<undefined>();
  await page.route(/lab-run-/, route => released.promise.then(() => route.continue()));
  await page.goto(`${server.url}/lab#/sets`);
  const title = page.getByRole('heading', { level: 1 });
  await expect(title).toContainText('OR-Set');
  await page.getByRole('button', { name: 'Experiments' }).click();
  await page.getByRole('link', { name: 'Your own node' }).click();
  await expect(page).toHaveURL(/#\/run$/);
  await page.goBack();
  await expect(page).toHaveURL(/#\/sets$/);

  released.resolve(undefined);
  await page.waitForFunction(() => customElements.get('lab-run') !== undefined);
  await expect(title).toContainText('OR-Set');
  await expect(page).toHaveURL(/#\/sets$/);
});
