/** "What to try" in the README, step by step, against what a plain `npm start` runs. */
import { readFileSync } from 'node:fs';
import { askToRemove, button, notice, pressAndFollow, takeLink, turnOnReading } from './access-screens.ts';
import { boxOf, bring } from './attached.ts';
import { Booker } from './booking.ts';
import { expect, test } from './test.ts';
import { allEqual, Writer } from './writer.ts';

test.use({ serviceWorkers: 'allow' });

const tour = /## What to try\n([^]*?)\n!\[/.exec(readFileSync('README.md', 'utf8'))?.[1] ?? '';
const box = ({ page }: Writer, name: string) => page.getByRole('textbox', { name });
const pattern = ({ networkView }: Writer): Promise<string> =>
  networkView
    .locator('ws-weave rect')
    .evaluateAll(rects => rects.map(rect => rect.classList.contains('weft')).join());

test('each step of the README’s tour gives what it says', async ({ browser, plainServer: server }) => {
  const steps = tour.split(/^\d+\. /m).slice(1);
  /** Runs the README's next step, which must have these words. */
  const step = (words: string, run: () => Promise<void>): Promise<void> => {
    expect(steps.shift()).toContain(words);
    return test.step(words, run);
  };
  let ana = await Writer.open(await browser.newContext({ permissions: ['clipboard-write'] }), server.url);
  let bo: Writer;
  const bothHave = (...parts: string[]) =>
    allEqual([ana, bo], text => parts.every(part => text.includes(part)));

  await step('Saved on this device', async () => {
    await ana.type('Party\nAt the boat house');
    await expect(ana.editor.getByText('Party')).toHaveCSS('font-size', '32px');
    await expect(ana.pill).toContainText(/Saved\s*on this device/);
  });

  await step('and in the mailbox', async () => {
    await button(ana, 'Share').click();
    await box(ana, 'What should others call you?').fill('Ana');
    await expect(button(ana, 'Yes')).toBeVisible();
    await button(ana, 'Copy').click();
    bo = await Writer.open(await browser.newContext(), await takeLink(ana), 'Bo');
    await bothHave('boat house');
    await bo.append(' at six.');
    await bothHave('six.');
    await ana.append('\n');
    await bothHave('six.\n');
    await ana.connectedTo(1);
    await expect(ana.pill).toContainText('and in the mailbox');
  });

  await step('**Review**', async () => {
    await ana.switchNetwork(false);
    await ana.append('I bring cake');
    await bo.append('We need chairs');
    await ana.page.waitForTimeout(10_000);
    await ana.switchNetwork(true);
    await allEqual([ana, bo], text => /^I bring cake$/m.test(text) && /^We need chairs$/m.test(text));
    await button(ana, 'Review').click();
    await expect(ana.page.getByRole('region', { name: 'What was merged' })).toContainText('We need chairs');
    await button(ana, 'Back to the page').click();
  });

  await step('**Network view**', async () => {
    const match = async (): Promise<boolean> => (await pattern(ana)) === (await pattern(bo));
    for (const one of [ana, bo]) await one.openNetworkView();
    await ana.switchLinks(['Bo'], false);
    await ana.append('\nLanterns');
    await ana.connectedTo(0);
    // Long enough for the mailbox to carry the word around the cut, if it did.
    await ana.page.waitForTimeout(10_000);
    expect(await match()).toBe(false);
    await ana.switchLinks(['Bo'], true);
    await expect.poll(match).toBe(true);
    for (const one of [ana, bo]) await button(one, 'Close the network view').click();
  });

  await step('Shift+F2', async () => {
    await ana.editor.press('ControlOrMeta+End');
    await ana.editor.press('Shift+Home');
    await ana.editor.press('Shift+F2');
    await box(ana, 'Your comment').fill('How many?');
    await ana.page.keyboard.press('ControlOrMeta+Enter');
    await bo.editor.press('ControlOrMeta+Home');
    await bo.type('Big ');
    await bothHave('Big Party');
    for (const { page } of [ana, bo]) await expect(page.locator('.cm-comment')).toHaveText('Lanterns');
    await ana.beside('History');
    const versions = ana.page.getByRole('tabpanel').getByRole('listitem');
    await expect(versions.first()).toContainText('Bo');
    await versions.nth(1).getByRole('button').click();
    await button(ana, 'Restore this version').click();
    await allEqual([ana, bo], text => text.startsWith('Party'));
  });

  await step('only one of you gets it', async () => {
    const first = new Booker(ana, 'Ana');
    const second = new Booker(bo, 'Bo');
    await first.makeSheet('Hall');
    for (const slot of ['Boat', 'Grill']) await first.offer(slot);
    await second.go('Hall');
    await expect(second.bookable('Boat')).toBeVisible();
    await bo.switchNetwork(false);
    for (const one of [first, second]) await one.book('Boat');
    await bo.switchNetwork(true);
    const outcomes = () => Promise.all([first, second].map(one => one.wish('Boat').innerText()));
    await expect.poll(async () => (await outcomes()).sort().join()).toMatch(/^Confirmed.*,Taken by/);
  });

  await step('**Guest link…**', async () => {
    await button(ana, 'Hall: more').click();
    await ana.page.getByRole('menuitem', { name: 'Guest link…' }).click();
    await button(ana, 'Make a guest link').click();
    await expect(ana.page.getByRole('dialog')).toContainText('Guests see the latest version');
    const guest = await browser.newPage({ serviceWorkers: 'block' });
    await guest.goto(await box(ana, 'Guest link').inputValue());
    await ana.page.keyboard.press('Escape');
    await guest.getByLabel('Your name').fill('Pia');
    await guest.getByRole('button', { name: /: Grill/ }).click();
    // Both the organiser's tab and the guest's page poll.
    await expect(guest.getByRole('main')).toContainText('Confirmed.', { timeout: 120_000 });
    await expect(guest.locator('body')).not.toContainText('Party');
    await guest.close();
  });

  await step('**Files**', async () => {
    await bring(ana.page.locator('ws-topbar'), 'drop', 'Recipes.md', '# Recipes\n\nSoup');
    await expect(bo.page.getByRole('link', { name: 'Recipes' })).toBeVisible();
    for (const one of [ana, bo]) await new Booker(one, '').go('Party');
    await expect(ana.editor).toContainText('boat house');
    await bring(ana.editor, 'drop', 'Map.pdf', '%PDF-1.4', 'application/pdf');
    await ana.page.getByRole('button', { name: /^Files/ }).click();
    await expect(boxOf(ana, 'Map.pdf')).toContainText('Bo');
    await ana.page.keyboard.press('Escape');
  });

  await step('Trouble connecting?', async () => {
    for (const one of [ana, bo]) await one.installed();
    await server.stop('SIGINT');
    for (const { page } of [ana, bo]) await page.close();
    ana = await Writer.open(ana.page.context(), server.url);
    bo = await Writer.open(bo.page.context(), server.url);
    await ana.append('\nNo server');
    for (const one of [ana, bo]) {
      await button(one, 'Share').click();
      await one.page.getByText('Trouble connecting?').click();
    }
    await button(ana, 'Create a code').click();
    await box(bo, 'Code you were sent').fill(await box(ana, 'Code to send').inputValue());
    await button(bo, 'Reply with a code').click();
    await box(ana, 'Code they replied with').fill(await box(bo, 'Code to reply with').inputValue());
    await button(ana, 'Connect').click();
    await bothHave('boat house', 'No server');
    for (const { page } of [ana, bo]) await page.keyboard.press('Escape');
  });

  await step('*Remove…*', async () => {
    await server.start();
    const reader = await Writer.open(
      await browser.newContext({ serviceWorkers: 'block' }),
      await turnOnReading(ana),
    );
    await expect(reader.page.getByRole('article')).toContainText('No server');
    await expect(reader.editor).toHaveCount(0);
    await askToRemove(ana, 'Bo');
    await pressAndFollow(ana, 'Remove Bo');
    await expect(notice(bo)).toContainText('This device is no longer in the space');
  });
  expect(steps).toEqual([]);
});
