/**
 * Each screen, in one of both themes, wide or on a phone: axe finds nothing serious or critical,
 * and nothing is wider than the window.
 */
import { boxOf, choose, sound } from '../documents/attached.ts';
import { axeSource, faultsOf } from '../support/axe.ts';
import { Keys } from '../support/keys.ts';
import { expect, test } from '../support/test.ts';
import { openShareOptions, Writer } from '../support/writer.ts';

const ways = [
  { colorScheme: 'light', width: 1280 },
  { colorScheme: 'light', width: 390 },
  { colorScheme: 'dark', width: 1280 },
  { colorScheme: 'dark', width: 390 },
] as const;

for (const { colorScheme, width } of ways) {
  test(
    `every screen, ${colorScheme}, ${String(width)} px`,
    { tag: colorScheme === 'light' && width === 1280 ? '@rest' : '@slow' },
    async ({ browser, server }) => {
      const viewport = { width, height: 800 };
      const isPhone = width < 700;
      const context = await browser.newContext({ colorScheme, viewport, bypassCSP: true, hasTouch: isPhone });
      const ana = await Writer.open(context, server.url, 'Ana');
      const { page } = ana;
      await page.evaluate(axeSource);
      const faults: string[] = [];
      const look = async (screen: string): Promise<void> => {
        faults.push(...(await faultsOf(page, screen)));
      };
      const rail = async (): Promise<void> => {
        if (isPhone) await page.getByRole('button', { name: 'Documents' }).click();
      };
      await ana.type(
        '# Plan\n\nThe ferry leaves at **nine**. See [the map](https://example.org).\n\n- [ ] tents\n- [x] radios',
      );
      await ana.kept();
      await page.keyboard.press('ControlOrMeta+a');
      await expect(page.getByRole('toolbar', { name: 'Selected text' })).toBeVisible();
      await look('the bar over what is selected');
      await new Keys(page).shortcut('ControlOrMeta+f');
      await page.getByRole('search').getByRole('button', { name: 'Replace', exact: true }).click();
      await look('find and replace');
      await page.keyboard.press('Escape');
      await page.getByRole('button', { name: 'Read', exact: true }).click();
      await expect(page.getByRole('article').getByRole('heading', { name: 'Plan' })).toBeVisible();
      await look('the page to read');
      await page.getByRole('button', { name: 'Write', exact: true }).click();
      await expect(ana.editor).toBeFocused();
      await page.keyboard.press('ControlOrMeta+Home');
      await page.keyboard.press('ArrowDown');
      await page.keyboard.press('ArrowDown');
      await page.keyboard.press('Shift+F2');
      await page.getByRole('textbox', { name: 'Your comment' }).fill('Which of the two?');
      await look('a comment that is written');
      await page.keyboard.press('ControlOrMeta+Enter');
      await expect(page.getByText('Which of the two?')).toBeVisible();
      await look('comments');
      await ana.beside('History');
      await page.getByRole('button', { name: 'Name this version' }).click();
      await page.getByRole('textbox', { name: 'Name of this version' }).fill('First plan');
      await look('a moment that is named');
      await page.keyboard.press('Enter');
      await page.getByRole('button', { name: /^First plan/ }).click();
      await expect(page.getByText('Version “First plan”')).toBeVisible();
      await look('the page as it was');
      await page.getByRole('button', { name: 'Close this version' }).click();
      await ana.beside('People');
      await look('people');
      if (isPhone) await page.getByRole('button', { name: 'Close', exact: true }).first().click();
      await ana.openNetworkView();
      await look('network view');
      await page.getByRole('button', { name: 'Close the network view' }).click();
      await page.getByRole('button', { name: 'Share' }).click();
      await openShareOptions(page);
      await expect(page.getByRole('dialog', { name: 'Share', exact: true })).toContainText(
        'only works on this computer',
      );
      await look('share');
      await page.keyboard.press('Escape');
      const command = async (words: string): Promise<void> => {
        await page.keyboard.press('ControlOrMeta+k');
        await expect(page.getByRole('combobox', { name: 'Command or document' })).toBeFocused();
        await page.keyboard.type(words);
      };
      await command('');
      await look('palette');
      await page.keyboard.type('shortcuts');
      await page.keyboard.press('Enter');
      await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible();
      await look('shortcuts');
      await page.keyboard.press('Escape');
      await command('export');
      await page.keyboard.press('Enter');
      await expect(page.getByRole('dialog', { name: 'Export' })).toBeVisible();
      await look('export');
      await page.keyboard.press('Escape');
      await command('search all');
      await page.keyboard.press('Enter');
      await expect(page.getByRole('searchbox', { name: 'Search all documents' })).toBeFocused();
      await page.keyboard.type('ferry');
      await expect(page.getByRole('search').getByRole('link')).toHaveCount(1);
      await look('search');
      await page.keyboard.press('Escape');
      await page.keyboard.press('Escape');
      for (const kind of ['Board', 'Poll']) {
        await rail();
        await page.getByRole('button', { name: 'New document' }).click();
        if (kind === 'Board') await look('a new document');
        await page.getByRole('menuitem', { name: kind, exact: true }).click();
        await page.getByRole('textbox', { name: `Name of the ${kind.toLowerCase()}` }).fill(`The ${kind}`);
        await page.keyboard.press('Enter');
        await page
          .getByRole('textbox', { name: kind === 'Board' ? 'Add a card to To do' : 'Add an answer' })
          .fill('One');
        await page.keyboard.press('Enter');
        await look(kind);
      }
      await rail();
      await look('rail');
      await page
        .getByRole('navigation', { name: 'Documents' })
        .getByRole('link', { name: 'The Board' })
        .click();
      await page.getByRole('button', { name: 'One', exact: true }).click();
      await expect(page.getByRole('dialog', { name: 'Card' })).toBeVisible();
      await look('card');
      await page.keyboard.press('Escape');
      await page.keyboard.press('ControlOrMeta+K');
      await page.getByRole('option', { name: /^Files/ }).click();
      await choose(ana, () => page.getByRole('button', { name: 'Add files…' }).click(), [sound('Song.wav')]);
      await page.getByRole('button', { name: 'Play Song.wav' }).click();
      await expect(boxOf(ana, 'Song.wav').locator('audio')).toBeVisible();
      await look('files');
      await page.keyboard.press('Escape');
      await rail();
      await page.getByRole('button', { name: 'New document' }).click();
      await page.getByRole('menuitem', { name: 'Bookings', exact: true }).click();
      await page.getByRole('textbox', { name: 'Name of the booking sheet' }).fill('Boat house');
      await page.keyboard.press('Enter');
      for (const slot of ['Saturday 10:00', 'Saturday 12:00']) {
        await page.getByRole('textbox', { name: 'Add what can be booked' }).fill(slot);
        await page.keyboard.press('Enter');
      }
      await page.getByRole('button', { name: 'Book Saturday 10:00' }).click();
      await expect(page.getByText(/^Confirmed/)).toBeVisible();
      await look('bookings');
      await page.evaluate(() => (location.hash = '#/home'));
      await expect(page.getByRole('heading', { name: 'Spaces', level: 2 })).toBeVisible();
      await look('home');
      await page.evaluate(() => (location.hash = '#/settings'));
      await expect(page.getByRole('heading', { name: 'Backup' })).toBeVisible();
      await page.getByText('Advanced').click();
      await expect(page.getByRole('region', { name: 'Connection doctor' })).toBeVisible();
      await look('settings, with the doctor and storage');
      await rail();
      await page.getByRole('navigation', { name: 'Documents' }).getByRole('link', { name: 'Plan' }).click();
      const bo = await Writer.open(await browser.newContext(), await ana.shareLink(), 'Bo');
      await bo.shows(await ana.text());
      await ana.connectedTo(1);
      await bo.append(', and rope');
      await expect(ana.editor).toContainText('and rope');
      await look('a page that two write');
      await ana.openPill();
      await look('where your work is');
      await page.keyboard.press('Escape');
      await ana.switchNetwork(false);
      await expect(ana.pill).toContainText('Offline');
      await look('offline');
      await ana.append(', and pegs');
      await bo.append(' for four');
      await bo.connectedTo(0);
      // An offline period counts only if it is longer than a hiccup.
      await page.waitForTimeout(4500);
      await ana.switchNetwork(true);
      await expect(page.getByRole('button', { name: 'Review' })).toBeVisible();
      await look('a line on what was merged');
      await page.getByRole('button', { name: 'Review' }).click();
      await expect(page.getByRole('region', { name: 'What was merged' })).toBeVisible();
      await look('merge view');
      expect(faults).toEqual([]);
      expect([...ana.errors, ...bo.errors]).toEqual([]);
    },
  );
}
