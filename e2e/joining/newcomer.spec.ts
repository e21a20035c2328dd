/** What a club member meets on a phone. */
import { button } from '../access/access-screens.ts';
import {
  found,
  newPhone,
  press,
  serveMailboxes,
  switchMailboxOn,
  toSettings,
} from '../access/recovery-screens.ts';
import { expect, test } from '../support/test.ts';

const jargon = /mailbox|\bhost|vault|always-on|\block|fingerprint|compact|erase|go (?:on|along)\b|guest \d/i;

test('a phone is asked for a name, reads no jargon, and reaches its other space with one press @rest', async ({
  browser,
  startServer,
}, info) => {
  const url = await serveMailboxes(startServer);
  const [ana, club] = await found(browser, url, 'Ana', 'Rowing club');
  await switchMailboxOn(ana);
  const page = await newPhone(browser);
  const editor = page.getByRole('textbox', { name: 'Page' });
  const isPlain = async (text: string): Promise<void> => {
    await expect(page.getByText(text).filter({ visible: true })).toBeVisible();
    await expect(page.getByText(jargon).filter({ visible: true })).toHaveText([]);
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      await page.screenshot({ path: info.outputPath(`${text} ${colorScheme}.png`) });
    }
  };
  await page.goto(url);
  await editor.fill('Committee');
  await press(page, 'Share');
  await isPlain('Copying turns this on');
  await press(page, 'Copy link');
  await page.keyboard.press('Escape');
  await expect(page.locator('ws-pill')).toContainText('and on the server');
  const secondTab = await page.context().newPage();
  await secondTab.goto(page.url());
  await secondTab.getByRole('textbox', { name: 'Page' }).click();
  await expect(page.locator('.cm-peer-caret')).toBeAttached();
  await secondTab.close();

  await page.goto(club);
  await expect(editor).not.toHaveText(/^$|Committee/);
  await isPlain('What should others call you?');
  await page.getByRole('textbox', { name: 'What should others call you?' }).fill('Bo');
  await press(page, 'Save');
  await ana.beside('People');
  await expect(button(ana, 'Bo: more')).toBeAttached();
  await page.locator('ws-pill').getByRole('button').first().click();
  await isPlain('Sync with a device nearby');
  await page.keyboard.press('Escape');
  await toSettings(page);
  await isPlain('Make a recovery code');

  await press(page, 'Documents');
  await isPlain('Your other spaces');
  await page.getByRole('link', { name: 'Committee' }).click();
  await expect(editor).toHaveText('Committee');
});
