/** After time away, a person sees exactly what has changed. */
import type { Browser, BrowserContextOptions } from '@playwright/test';
import type { DocumentId } from '../../src/base/ids.ts';
import { come, turnOnReading } from '../access/access-screens.ts';
import { axeSource, faultsOf } from '../support/axe.ts';
import { expect, test } from '../support/test.ts';
import { allEqual, Writer } from '../support/writer.ts';

const rule = 'Two people at every visit, and a throw line in the car.\n\n';
const text = `# Sensor design\n\nThe logger keeps 30 days of readings.\n\n## Rollout\n\n${rule}We install in March.`;
const rotaId = 'a1'.repeat(16) as DocumentId;

const replace = (writer: Writer, old: string, insert: string): Promise<void> =>
  writer.page.evaluate(
    ([old = '', insert = '']) => {
      const { page } = globalThis.peerloom!.session;
      const from = page.text().indexOf(old);
      page.replace(from, from + old.length, insert);
    },
    [old, insert],
  );
const setNetwork = (writer: Writer, isOn: boolean): Promise<void> =>
  writer.page.evaluate(isOn => globalThis.peerloom!.session.setNetwork(isOn), isOn);
const isStored = (writer: Writer) =>
  expect.poll(async () => (await writer.status()).keeping.type).toBe('kept');

/** Bo has seen a page, and a second one that Ana made. */
async function team(browser: Browser, url: string, options: BrowserContextOptions = {}, first = text) {
  const ana = await Writer.open(await browser.newContext(), url, 'Ana');
  await replace(ana, '', first);
  await ana.page.evaluate(id => {
    globalThis.peerloom!.session.catalogue.transact(catalogue => {
      const entry = catalogue.map('documents').map(id);
      entry.set('kind', 'page');
      entry.set('title', 'Old rota');
      catalogue.list('order').push(id);
    });
  }, rotaId);
  const bo = await Writer.open(await browser.newContext(options), await ana.shareLink(), 'Bo');
  await allEqual([ana, bo], one => one === first);
  return { ana, bo, bar: bo.page.getByRole('region', { name: 'Changes since you looked' }) };
}

test('changes are marked in place through a reload, and a deleted rule can be put back @rest', async ({
  browser,
  server,
}) => {
  const { ana, bo, bar } = await team(browser, server.url);
  await setNetwork(bo, false);
  await replace(ana, '30', '90');
  await replace(ana, rule, '');
  await isStored(ana);
  await setNetwork(bo, true);
  await expect(bar).toContainText('2 changes by Ana since today');
  await isStored(bo);
  await bo.page.reload();
  await expect(bo.editor.locator('del')).toHaveText(['30', rule.trim()]);
  await expect(bo.editor.locator('ins')).toHaveText(['90']);
  await bar.getByRole('button', { name: 'Next' }).press('Enter');
  await expect(bar).toContainText('1 of 2: Ana replaced “30” with “90”');
  await bo.editor.getByRole('button', { name: 'Put back' }).click();
  await allEqual([ana, bo], one => one === text.replace('30', '90'));
  await expect(bo.editor.locator('del')).toHaveText(['30']);
  await bar.getByRole('button', { name: 'Done' }).click();
  await expect(bar).toBeHidden();
  await expect(bo.editor.locator('del, ins')).toHaveCount(0);
});

test('a reload while apart keeps the summary, which names a deleted page; what is watched is seen @rest', async ({
  browser,
  server,
}) => {
  const { ana, bo, bar } = await team(browser, server.url);
  await setNetwork(bo, false);
  await replace(bo, 'March', 'April');
  await replace(ana, '30', '90');
  await replace(ana, rule, '');
  await ana.page.evaluate(id => {
    globalThis.peerloom!.session.catalogue.transact(catalogue =>
      catalogue.map('documents').map(id).set('removed', true),
    );
  }, rotaId);
  await isStored(bo);
  // A shorter cut is no partition.
  await bo.page.waitForTimeout(4000);
  await bo.page.reload();
  await expect(bo.editor).toContainText('April');
  await setNetwork(bo, true);
  await expect(bo.page.getByText('Your changes and Ana’s are merged.')).toBeVisible();
  await bo.page.getByRole('button', { name: /What’s new/ }).click();
  const news = bo.page.getByRole('dialog', { name: 'What’s new' });
  await expect(news.getByRole('button', { name: /Sensor design/ })).toContainText(
    /Ana · today .* · 2 changes\s*The logger keeps 3090 days/,
  );
  await expect(news.getByRole('listitem').filter({ hasText: 'Old rota' })).toContainText('Deleted by Ana');
  await bo.page.evaluate(axeSource);
  expect(await faultsOf(bo.page, 'What’s new')).toEqual([]);
  await news.getByRole('button', { name: 'Restore' }).click();
  await expect(ana.page.getByRole('link', { name: 'Old rota' })).toBeVisible();
  await bo.page.keyboard.press('Escape');

  await replace(ana, 'readings', 'data');
  await expect(bo.editor).toContainText('days of data');
  await expect(bar).toContainText('2 changes by Ana');
  await bo.page.getByRole('link', { name: 'Old rota' }).click();
  await expect(bo.page.getByRole('button', { name: /What’s new/ })).toBeHidden();
  await bo.page.goBack();
  await expect(bo.editor).toContainText('days of data');
  await expect(bo.page.getByRole('button', { name: /What’s new/ })).toBeHidden();
  await expect(bar).toBeHidden();
});

test('History puts one passage back, and asks before it removes others’ later words @rest', async ({
  browser,
  server,
}) => {
  const { ana, bo } = await team(browser, server.url, { permissions: ['clipboard-read'] });
  await replace(bo, rule, '');
  await allEqual([ana, bo], one => !one.includes('Two people'));
  await replace(ana, 'March', 'March or so');
  await allEqual([ana, bo], one => one.includes('or so'));
  await bo.page.getByRole('tab', { name: 'History' }).click();
  const periods = bo.page.getByRole('list', { name: 'What was written' });
  await periods.getByRole('button', { name: /You/ }).click();
  const past = bo.page.getByRole('region', { name: 'The page as it was' });
  await past.locator('del').selectText();
  await bo.page.keyboard.press('ControlOrMeta+c');
  expect(await bo.page.evaluate(() => navigator.clipboard.readText())).toBe(rule.trim());
  await past.getByRole('button', { name: 'Restore this version' }).click();
  await expect(past.getByRole('alert')).toContainText(/This removes \d words written later by Ana/);
  await past.getByRole('button', { name: 'Put back' }).click();
  await allEqual([ana, bo], one => one === text.replace('March', 'March or so'));
});

test('a closed folder, a board’s cards and a page’s Contents show where something is unseen @rest', async ({
  browser,
  server,
}) => {
  const long = `${text}\n\n## Parts\n\nTwo antennas.\n\n## Questions\n\nNone.`;
  const { ana, bo, bar } = await team(browser, server.url, {}, long);
  await ana.page.getByRole('button', { name: 'New document' }).click();
  await ana.page.getByRole('menuitem', { name: 'Board' }).click();
  await ana.page.getByRole('textbox', { name: 'Name of the board' }).fill('Sprint');
  const add = async (title: string): Promise<void> => {
    await ana.page.getByRole('textbox', { name: 'Add a card to To do' }).fill(title);
    await ana.page.keyboard.press('Enter');
  };
  await add('Order antennas');
  await bo.page.getByRole('link', { name: 'Sprint' }).click();
  await expect(bo.page.getByRole('button', { name: /^Order antennas/ }).first()).toBeVisible();
  await bo.page.getByRole('link', { name: 'Old rota' }).click();
  await ana.page.evaluate(() => {
    const { catalogue, firstPage } = globalThis.peerloom!.session;
    catalogue.transact(document => {
      const tree = document.tree('folders');
      const { replicaId, counter } = tree.create(
        { parent: 'root', index: 0 },
        { title: 'Loggers', closed: true },
      );
      document
        .map('documents')
        .map(firstPage)
        .set('folder', `${replicaId}.${String(counter)}`);
    });
  });
  await add('Ask the landowner');
  await replace(ana, 'Two antennas', 'Three antennas');

  const folder = bo.page.getByRole('button', { name: 'Loggers', exact: true });
  await expect(folder).toHaveAccessibleDescription('Changed');
  await bo.page.getByRole('link', { name: 'Sprint' }).click();
  await expect(bo.page.locator('.card[data-unseen]')).toHaveText([/Ask the landowner/]);
  await expect(bo.page.locator('.card[data-unseen]')).toHaveAccessibleDescription(
    /^changed since you looked/,
  );
  await bar.getByRole('button', { name: 'Done' }).click();
  await expect(bo.page.locator('.card[data-unseen]')).toHaveCount(0);
  await folder.click();
  await bo.page.getByRole('link', { name: 'Sensor design' }).click();
  const changed = bo.page.locator('ws-contents a[aria-description]');
  await expect(changed).toHaveText(['Parts']);
  await bar.getByRole('button', { name: 'Done' }).click();
  await expect(changed).toHaveCount(0);
  await expect(folder).not.toHaveAccessibleDescription('Changed');
});

for (const width of [390, 1280])
  test(`no notice covers another after writing on a page that was deleted meanwhile, at ${String(width)} px @rest`, async ({
    browser,
    server,
  }) => {
    const { ana, bo } = await team(browser, server.url, { viewport: { width, height: 800 } });
    await expect(bo.page).toHaveURL(/#\/\w+\/\w+$/);
    await setNetwork(bo, false);
    await replace(bo, 'March', 'April');
    await ana.page.evaluate(() => {
      const { catalogue, firstPage } = globalThis.peerloom!.session;
      catalogue.transact(document => document.map('documents').map(firstPage).set('removed', true));
    });
    // A shorter cut is no partition.
    await bo.page.waitForTimeout(4000);
    await setNetwork(bo, true);
    const deleted = bo.page.getByRole('status').filter({ hasText: /deleted/i });
    const merged = bo.page.getByRole('status').filter({ hasText: 'One change needs a look.' });
    await expect(deleted).toBeVisible();
    await expect(merged).toBeVisible();
    await expect(bo.editor).toContainText('April');
    const [above, below] = [await deleted.boundingBox(), await merged.boundingBox()];
    expect(above!.y + above!.height).toBeLessThanOrEqual(below!.y);
  });

test('a reader sees what was added, and nothing that was deleted @rest', async ({ browser, server }) => {
  const ana = await Writer.open(await browser.newContext(), server.url, 'Ana');
  await replace(ana, '', text);
  const rae = await come(browser, await turnOnReading(ana), 'Rae');
  const page = rae.page.getByRole('article');
  await expect(page).toContainText('30 days');
  await setNetwork(rae, false);
  await replace(ana, '30', 'ninety');
  await replace(ana, rule, '');
  await isStored(ana);
  await setNetwork(rae, true);
  await expect(rae.page.getByRole('region', { name: 'Changes since you looked' })).toContainText(
    '1 change by Ana',
  );
  await expect(page.locator('.unseen')).toHaveText(['The logger keeps ninety days of readings.']);
  await expect(rae.page.getByRole('main')).not.toContainText(/30 days|Two people/);
  expect(rae.errors).toEqual([]);
});

test('a table shows its changes in place, and History’s newest entry puts a paragraph back @rest', async ({
  browser,
  server,
}) => {
  const fees =
    '# Fees\n\nFor next year.\n\n| Who | Fee | Due |\n| - | - | - |\n| Adults | 40 | May |\n| Children | 15 | June |\n| Guests | 5 | July |\n\nPay in time.\n\nThanks.';
  const { ana, bo, bar } = await team(
    browser,
    server.url,
    { viewport: { width: 390, height: 700 }, colorScheme: 'dark', hasTouch: true, isMobile: true },
    fees,
  );
  await setNetwork(bo, false);
  const choose = async (cell: string, name: string): Promise<void> => {
    await ana.editor.getByText(cell).click();
    await ana.page.keyboard.press('Alt+F10');
    await ana.page.getByRole('option', { name, exact: true }).click();
  };
  await replace(ana, '15', '28');
  await choose('Adults', 'Delete row');
  await choose('Due', 'Delete column');
  await choose('Guests', 'Add row below');
  await ana.page.keyboard.type('Dogs');
  await ana.editor.getByText('Pay in time.').click();
  for (const key of ['ControlOrMeta+x', 'ControlOrMeta+Home', 'ArrowDown', 'ControlOrMeta+v'])
    await ana.page.keyboard.press(key);
  await isStored(ana);
  await setNetwork(bo, true);
  await expect(bar).toContainText('5 changes by Ana');
  await expect(bo.editor.locator('table del')).toHaveText([
    'Due',
    'Adults',
    '40',
    'May',
    '15',
    'June',
    'July',
  ]);
  await expect(bo.editor.locator('.cm-moved')).toHaveText('Pay in time.');
  await bo.page.evaluate(axeSource);
  expect(await faultsOf(bo.page, 'a changed table')).toEqual([]);
  await bo.editor
    .getByRole('row', { name: /Adults/ })
    .getByRole('button', { name: 'Put back' })
    .tap();
  await expect(ana.editor.locator('td:first-child')).toHaveText(['Adults', 'Children', 'Guests', 'Dogs']);

  await replace(ana, 'For next year.\n\n', '');
  await ana.append(' Bye.');
  await ana.beside('History');
  await ana.page.locator('ws-history button.stretch').first().click();
  await ana.page.locator('ws-past').getByRole('button', { name: 'Put back' }).click();
  await allEqual([ana, bo], one => one.includes('For next year.\n\n') && one.endsWith('Bye.'));
});
