/** Reading links, new links and offers, through the screens alone. */
import { randomBytes } from 'node:crypto';
import { encodeLinkFragment } from '../../src/base/space-keys.ts';
import {
  askToRemove,
  button,
  come,
  notice,
  person,
  pressAndFollow,
  takeLink,
  turnOnReading,
} from './access-screens.ts';
import { expect, test } from '../support/test.ts';
import { openShareOptions } from '../support/writer.ts';

test('a reading link shows the page as it is written, and nothing to write with @rest', async ({
  browser,
  server,
}) => {
  const ana = await come(browser, server.url, 'Ana');
  await ana.type('The ferry leaves at nine.');
  const link = await turnOnReading(ana);
  const rae = await come(browser, link, 'Rae');
  await expect(rae.page.getByRole('article')).toContainText('The ferry leaves at nine.');
  await expect(button(rae, 'You can read')).toBeVisible();
  await expect(rae.editor).toBeHidden();
  await ana.append(' Or at ten.');
  await expect(rae.page.getByRole('article')).toContainText('Or at ten.');
  await expect(person(ana, 'Rae')).toContainText('Reading');
  await ana.beside('History');
  await expect(ana.page.getByRole('tabpanel')).toContainText('on 1 of 1 device');
  await expect(rae.page.getByRole('tab', { name: 'History' })).toBeHidden();
  await button(rae, 'Share').click();
  expect(await takeLink(rae)).toBe(link);
  expect([...ana.errors, ...rae.errors]).toEqual([]);
});

test('a new link ends the old one, whose user is told whom to ask; members go on @slow', async ({
  browser,
  server,
}) => {
  const ana = await come(browser, server.url, 'Ana');
  await ana.type('Before. ');
  const old = await ana.shareLink();
  const bo = await come(browser, old, 'Bo');
  await bo.shows('Before. ');
  await bo.append('Bo. ');
  await ana.shows('Before. Bo. ');
  await bo.switchNetwork(false);

  await button(ana, 'Share').click();
  await openShareOptions(ana.page);
  await ana.page.getByText('Manage links').click();
  await button(ana, 'Make a new link…').click();
  await ana.page.getByRole('radiogroup', { name: 'Bo' }).getByRole('radio', { name: 'Stays' }).check();
  await pressAndFollow(ana, 'Make a new link');
  await expect(ana.page.getByRole('dialog')).toContainText(
    '1 of 2 devices has the change of access. Missing: Bo.',
  );
  const link = await takeLink(ana);
  expect(link).not.toBe(old);

  await bo.openPill();
  await bo.page.getByRole('switch', { name: 'Network', exact: true }).click();
  await expect(notice(bo)).toContainText('Ana changed who has access to this space.');
  await expect(person(ana, 'Bo')).toContainText('Here');
  await expect(ana.page.getByText('Missing: Bo.').filter({ visible: true })).toHaveCount(0);

  const gil = await come(browser, old, 'Gil');
  await expect(gil.page.getByRole('heading', { name: 'This link no longer works' })).toBeVisible();
  await expect(gil.page.getByRole('main')).toContainText('Ask Ana');
  await expect(gil.page).toHaveTitle('Link ended · Peerloom');
  await gil.page.goto(link);
  await gil.shows('Before. Bo. ');
  await gil.append('Gil.');
  await bo.shows('Before. Bo. Gil.');
  await expect(notice(gil)).toBeHidden();
  expect([...ana.errors, ...bo.errors, ...gil.errors]).toEqual([]);
});

test('the removed are told, keep their copy, and come back by a new link @slow', async ({
  browser,
  server,
}) => {
  const ana = await come(browser, server.url, 'Ana');
  await ana.type('Before. ');
  const eli = await come(browser, await ana.shareLink(), 'Eli');
  await eli.shows('Before. ');
  await eli.append('Eli. ');
  await ana.shows('Before. Eli. ');
  await askToRemove(eli, 'Ana');
  await expect(eli.page.getByRole('dialog', { name: 'Only Ana can do this' })).toBeVisible();
  await eli.page.keyboard.press('Escape');

  await askToRemove(ana, 'Eli');
  await pressAndFollow(ana, 'Remove Eli');
  await expect(notice(ana)).toContainText('You removed Eli.');
  await expect(notice(eli)).toContainText('ask Ana for a new link');
  await ana.append('After.');
  await eli.shows('Before. Eli. ');

  await eli.page.goto(await ana.shareLink());
  await expect(eli.editor).toContainText('Before. Eli. After.');
  expect([...ana.errors, ...eli.errors]).toEqual([]);
});

test(
  'a joining device whose link nobody confirms is told so, and loses nothing',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const ana = await come(browser, server.url, 'Ana');
    await turnOnReading(ana);
    const link = await ana.shareLink();
    await ana.switchNetwork(false);
    const gil = await come(browser, link, 'Gil');
    await gil.type('Early.');
    await expect(notice(gil)).toContainText('Your link isn’t confirmed yet.');
    await ana.switchNetwork(true);
    await ana.shows('Early.');
    await expect(notice(gil)).toBeHidden();
    expect([...ana.errors, ...gil.errors]).toEqual([]);
  },
);

test(
  'in a space without a founder, a new access list is only a proposal',
  { tag: '@slow' },
  async ({ browser, server }) => {
    const link = `${server.url}/s#${encodeLinkFragment(randomBytes(32))}`;
    const ana = await come(browser, link, 'Ana');
    await ana.type('Before. ');
    const [bo, eli] = [await come(browser, link, 'Bo'), await come(browser, link, 'Eli')];
    for (const [writer, name] of [
      [bo, 'Bo'],
      [eli, 'Eli'],
    ] as const) {
      await expect(writer.editor).toContainText('Before.');
      await writer.append(`${name}. `);
      for (const other of [ana, bo, eli]) {
        await expect(other.editor).toContainText(`${name}.`);
        await expect.poll(() => other.text()).toContain(`${name}. `);
      }
    }

    await askToRemove(ana, 'Eli');
    await button(ana, 'Take over this space…').click();
    await pressAndFollow(ana, 'Ask the others to agree');
    await expect(notice(bo)).toContainText('Ana wants to take over as admin and remove Eli.');
    await pressAndFollow(bo, 'Make Ana the admin');
    await bo.append('After.');
    await ana.shows('Before. Bo. Eli. After.');
    await eli.shows('Before. Bo. Eli. ');

    await eli.page.context().close();
    const { page } = await come(browser, link, 'Gil');
    await expect(page.getByText(/ask Ana/i)).toBeVisible();
    expect([...ana.errors, ...bo.errors, ...eli.errors]).toEqual([]);
  },
);
