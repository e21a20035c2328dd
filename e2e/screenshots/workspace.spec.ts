/** Pictures of what is around the documents: search, palette, shortcuts, settings, home. */
import { atRest } from '../../src/app/testing/at-rest.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

const notes = `# Ferry notes

The ferry leaves at **9:20** from the *north pier*. See [the harbour office](https://example.org/harbour) for storms.

## Tides

| Day | High water | Who knows |
| --- | ---: | --- |
| Friday | 11:42 | Mika |
| Saturday | 12:31 | **Ana** |

## Before we go

- [x] Book the boat for four
- [ ] Charge both radios
- [ ] Ask at the smokehouse before ten

> The first to arrive holds the long table.

\`\`\`
VHF 16, then 12
\`\`\`
`;

for (const [name, look] of [
  ['light', { colorScheme: 'light', viewport: { width: 1280, height: 800 } }],
  ['dark', { colorScheme: 'dark', viewport: { width: 1280, height: 800 } }],
  ['phone', { colorScheme: 'light', viewport: { width: 390, height: 780 }, hasTouch: true }],
] as const) {
  test(`around the documents, ${name}`, async ({ browser, server }) => {
    const context = await browser.newContext({ deviceScaleFactor: 2, ...look });
    const yoko = await Writer.open(context, server.url);
    const { page } = yoko;
    const shot = async (screen: string): Promise<void> => {
      await page.evaluate(atRest);
      await page.screenshot({ path: `screenshots/${screen}-${name}.png` });
    };
    const command = async (words: string): Promise<void> => {
      await page.keyboard.press('ControlOrMeta+k');
      await expect(page.getByRole('combobox', { name: 'Command or document' })).toBeFocused();
      await page.keyboard.type(words);
      if (words !== '') await page.keyboard.press('Enter');
    };
    await page.evaluate(() => globalThis.peerloom?.session.setProfile({ name: 'Yoko', colour: 1 }));
    await page.keyboard.insertText(notes);
    await page.keyboard.press('ControlOrMeta+Home');
    await expect(page.getByText('VHF 16')).toBeVisible();
    await shot('markdown');
    await page.waitForTimeout(500);
    await command('sprint');
    await expect(page.getByRole('textbox', { name: 'Name of the board' })).toHaveValue('Sprint');
    await command('date poll');
    await expect(page.getByRole('textbox', { name: 'Name of the poll' })).toHaveValue('When can you meet?');
    await command('');
    await shot('palette');
    await page.keyboard.press('Escape');
    await command('keyboard');
    await expect(page.getByRole('dialog', { name: 'Keyboard shortcuts' })).toBeVisible();
    await shot('shortcuts');
    await page.keyboard.press('Escape');
    await command('export');
    await expect(page.getByRole('dialog', { name: 'Export' })).toBeVisible();
    await shot('export');
    await page.keyboard.press('Escape');
    await page.keyboard.press('ControlOrMeta+Shift+f');
    await page.keyboard.type('the');
    await expect(page.getByRole('search').getByRole('link').first()).toBeVisible();
    await shot('search');
    await page.keyboard.press('Escape');
    await command('settings');
    await expect(page.getByRole('heading', { name: 'Settings', level: 2 })).toBeVisible();
    await shot('settings');
    await page.getByText('Advanced').click();
    await page.getByRole('region', { name: 'Connection doctor' }).scrollIntoViewIfNeeded();
    await shot('doctor');
    await page.getByRole('heading', { name: 'About · Known limits' }).evaluate(one => one.scrollIntoView());
    await shot('about');
    await command('spaces');
    await expect(page.getByRole('heading', { name: 'Spaces', level: 2 })).toBeVisible();
    await shot('home');
  });
}

for (const [name, look] of [
  ['light', { colorScheme: 'light', viewport: { width: 1280, height: 800 } }],
  ['dark', { colorScheme: 'dark', viewport: { width: 1280, height: 800 } }],
  ['phone', { colorScheme: 'light', viewport: { width: 390, height: 780 }, hasTouch: true }],
] as const) {
  test(`a comment and a merge, ${name}`, async ({ browser, server }) => {
    const yoko = await Writer.open(
      await browser.newContext({ deviceScaleFactor: 2, ...look }),
      server.url,
      'Yoko',
    );
    const { page } = yoko;
    const shot = async (screen: string): Promise<void> => {
      await page.evaluate(atRest);
      await page.screenshot({ path: `screenshots/${screen}-${name}.png` });
    };
    await page.keyboard.insertText(notes);
    const ana = await Writer.open(await browser.newContext(), await yoko.shareLink(), 'Ana');
    await ana.shows(notes);
    await yoko.connectedTo(1);
    await yoko.editor.focus();
    await page.keyboard.press('ControlOrMeta+Home');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Shift+F2');
    await page.getByRole('textbox', { name: 'Your comment' }).fill('Is that the summer timetable?');
    await page.keyboard.press('ControlOrMeta+Enter');
    await expect(page.getByText('Is that the summer timetable?')).toBeVisible();
    await shot('comments');
    if (name === 'phone') await page.getByRole('button', { name: 'Close', exact: true }).first().click();
    await yoko.switchNetwork(false);
    await yoko.append('\n\nBring the long table.');
    await ana.append('\n\nAna brings the lanterns.');
    await ana.connectedTo(0);
    // An offline period counts only if it is longer than a hiccup.
    await page.waitForTimeout(4500);
    await yoko.switchNetwork(true);
    await page.getByRole('button', { name: 'Review' }).click();
    await expect(page.getByRole('region', { name: 'What was merged' })).toBeVisible();
    await shot('merge');
  });
}
