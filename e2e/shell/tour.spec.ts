/** "What to try" in the README, step by step, against what a plain `npm start` runs. */
import { readFileSync } from 'node:fs';
import { button, takeLink } from '../access/access-screens.ts';
import { Booker } from '../bookings/booking.ts';
import { expect, test } from '../support/test.ts';
import { allEqual, Writer } from '../support/writer.ts';

test.use({ serviceWorkers: 'allow' });

const tour = /## What to try\n([^]*?)\n!\[/.exec(readFileSync('README.md', 'utf8'))?.[1] ?? '';
const box = ({ page }: Writer, name: string) => page.getByRole('textbox', { name });
const pattern = ({ networkView }: Writer): Promise<string> =>
  networkView
    .locator('ws-weave rect')
    .evaluateAll(rects => rects.map(rect => rect.classList.contains('weft')).join());

test('each step of the README’s tour gives what it says @slow', async ({ browser, plainServer: server }) => {
  const steps = tour.split(/^\d+\. /m).slice(1);
  /** Runs the README's next step, which must have these words. */
  const step = (words: string, run: () => Promise<void>): Promise<void> => {
    expect(steps.shift()).toContain(words);
    return test.step(words, run);
  };
  const ana = await Writer.open(await browser.newContext({ permissions: ['clipboard-write'] }), server.url);
  let bo: Writer;
  const bothHave = (...parts: string[]) =>
    allEqual([ana, bo], text => parts.every(part => text.includes(part)));

  await step('Saved on this device', async () => {
    await ana.type('Party\nAt the boat house');
    await expect(ana.editor.getByText('Party')).toHaveCSS('font-size', '32px');
    await expect(ana.pill).toContainText(/Saved\s*on this device/);
  });

  await step('and on the server', async () => {
    await box(ana, 'What should others call you?').fill('Ana');
    await button(ana, 'Save').click();
    await button(ana, 'Share').click();
    await expect(ana.page.getByText('Copying turns this on')).toBeVisible();
    await button(ana, 'Copy link').click();
    bo = await Writer.open(await browser.newContext(), await takeLink(ana), 'Bo');
    await bothHave('boat house');
    await bo.append(' at six.');
    await bothHave('six.');
    await ana.append('\n');
    await bothHave('six.\n');
    await ana.connectedTo(1);
    await expect(ana.pill).toContainText('and on the server');
  });

  await step('**Review**', async () => {
    await ana.switchNetwork(false);
    await ana.append('I bring cake');
    await bo.append('We need chairs');
    await ana.page.waitForTimeout(10_000);
    await ana.switchNetwork(true);
    await allEqual([ana, bo], text => /^I bring cake$/m.test(text) && /^We need chairs$/m.test(text));
    await expect(ana.editor.locator('ins', { hasText: 'We need chairs' })).toBeVisible();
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
    await expect(ana.pill).toContainText('server copy paused');
    await expect(ana.networkView).toContainText('Lacks 1 batch');
    await expect(ana.page.locator('ws-people')).toContainText('1 change behind');
    await ana.switchLinks(['Bo'], true);
    await expect.poll(match).toBe(true);
    for (const one of [ana, bo]) await button(one, 'Close the network view').click();
  });

  await step('only one of you gets it', async () => {
    const first = new Booker(ana, 'Ana');
    const second = new Booker(bo, 'Bo');
    await first.makeSheet('Hall');
    for (const slot of ['Boat', 'Grill']) await first.offer(slot);
    await second.go('Hall');
    await expect(second.slot('Boat')).toBeVisible();
    await bo.switchNetwork(false);
    for (const one of [first, second]) await one.book('Boat');
    await bo.switchNetwork(true);
    const outcomes = () => Promise.all([first, second].map(one => one.wish('Boat').innerText()));
    await expect.poll(async () => (await outcomes()).sort().join()).toMatch(/^Confirmed.*,Taken by/);
  });

  // who-confirms.spec.ts runs the election, and lan.spec.ts the last step, from another network namespace.
  expect(steps).toEqual([
    expect.stringContaining('**Who confirms…**'),
    expect.stringContaining('`npm start -- --lan`'),
  ]);
});
