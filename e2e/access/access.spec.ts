/** What happens around a removal: to other tabs, to people who are typing, and to those left behind. */
import { readFile } from 'node:fs/promises';
import { askToRemove, button, come, notice, pressAndFollow } from './access-screens.ts';
import { Booker, errorsOf } from '../bookings/booking.ts';
import { neverStable } from '../bookings/group-tuning.ts';
import { linkOf, accessStateOf, lockWithout, worksUnder } from './rotation.ts';
import { Keys } from '../support/keys.ts';
import { expect, test } from '../support/test.ts';
import { allEqual, Writer } from '../support/writer.ts';

const knows = (writer: Writer, known: number) =>
  expect.poll(async () => (await writer.status()).copies).toMatchObject({ holding: known, known });

for (const isLinked of [false, true])
  test(`[LOCK19] a tab that slept through its device’s key rotation ${isLinked ? 'sends nothing on its old link' : 'makes no link under the old key'} @rest`, async ({
    browser,
    server,
  }) => {
    const ana = await come(browser, server.url, 'Ana');
    await ana.append('Before. ');
    const eli = await come(browser, await ana.shareLink(), 'Eli');
    await knows(ana, 2);
    // It gets no event from the other tab, and no note through the server.
    const context = ana.page.context();
    await context.addInitScript(() => addEventListener('storage', event => event.stopImmediatePropagation()));
    const sleeper = await Writer.open(context, server.url);
    await sleeper.connectedTo(2);
    if (!isLinked) await sleeper.switchNetwork(false);
    await ana.switchNetwork(false);
    const lockMs = await lockWithout(ana, [eli]);
    await ana.page.close();
    expect((await accessStateOf(sleeper))?.lock).toBeUndefined();

    if (isLinked) await sleeper.append('SECRET');
    else await sleeper.switchNetwork(true);
    await worksUnder(sleeper, lockMs);
    await sleeper.append(' and more.');
    // The note travels in the old room, after anything that the link has carried.
    await expect(notice(eli)).toContainText('ask Ana for a new link');
    expect(await eli.text()).toBe('Before. ');
    expect(sleeper.errors).toEqual([]);
  });

test('[LOCK10] a key rotation interrupts nobody: the draft, the caret, the scroll position and undo stay @slow', async ({
  browser,
  server,
}) => {
  const ana = await come(browser, server.url, 'Ana');
  const lines = 'The ferry leaves at nine.\n'.repeat(80);
  await ana.page.evaluate(text => globalThis.peerloom?.session.page.replace(0, 0, text), lines);
  const bo = await come(browser, await ana.shareLink(), 'Bo');
  await knows(ana, 2);
  await bo.append('Undo me');
  await allEqual([ana, bo], text => text.endsWith('Undo me'));
  await bo.page.keyboard.press('ArrowLeft');
  await bo.page.keyboard.press('Shift+F2');
  const draft = bo.page.getByRole('textbox', { name: 'Your comment' });
  await draft.pressSequentially('My objection');
  const scroller = await bo.page.locator('.cm-scroller').elementHandle();
  const scrollTop = () => scroller.evaluate(element => element.scrollTop);
  const before = await scrollTop();
  expect(before).toBeGreaterThan(0);

  await worksUnder(bo, await lockWithout(ana, []));
  await bo.page.keyboard.type(' stands');
  await expect(draft).toHaveValue('My objection stands');
  expect(await scrollTop()).toBe(before);
  await bo.page.keyboard.press('ControlOrMeta+Enter');
  await expect(bo.editor).toBeFocused();
  await bo.page.keyboard.type('!');
  await allEqual([ana, bo], text => text.endsWith('Undo m!e'));
  await ana.beside('Comments');
  await expect(ana.page.getByText('My objection stands')).toBeVisible();
  await expect(async () => {
    await bo.page.keyboard.press('ControlOrMeta+z');
    expect(await bo.text()).toBe(lines);
  }).toPass();
  expect([...ana.errors, ...bo.errors]).toEqual([]);
});

test('a writer who becomes a reader sees and exports the words that only they have @slow', async ({
  browser,
  server,
}) => {
  const ana = await come(browser, server.url, 'Ana');
  await ana.append('Club notes. ');
  const eli = await come(browser, await ana.shareLink(), 'Eli');
  await knows(ana, 2);
  await lockWithout(ana, [eli]);
  await expect(notice(eli)).toContainText('You keep your copy');
  await eli.append('My own chapter.');
  await eli.page.keyboard.press('Shift+F2');
  await eli.page.getByRole('textbox', { name: 'Your comment' }).fill('My own comment');
  await eli.page.keyboard.press('ControlOrMeta+Enter');
  await eli.kept();
  await eli.page.goto(await linkOf(ana, 'read'));

  await expect(eli.page.getByRole('region', { name: 'What only this device has' })).toContainText(
    'My own chapter.',
  );
  await expect(eli.page.getByRole('article')).not.toContainText('My own chapter.');
  expect(await eli.page.getByText('not back yet').count()).toBe(0);
  await button(eli, 'Show…').click();
  const [file] = await Promise.all([eli.page.waitForEvent('download'), button(eli, 'Export').click()]);
  expect(await readFile(await file.path(), 'utf8')).toMatch(
    /My own chapter\.[^]*My own comment[^]*Club notes\. My own/,
  );
  await eli.page.keyboard.press('Escape');
  await new Keys(eli.page).shortcut('ControlOrMeta+,');
  await button(eli, 'Back up this space').click();
  const linkFile = eli.page.waitForEvent('download', download =>
    download.suggestedFilename().endsWith('.txt'),
  );
  await button(eli, 'Save the link, too').click();
  expect(await readFile(await (await linkFile).path(), 'utf8')).toContain(
    'can read everything in the space, and change nothing',
  );
  expect(await ana.text()).toBe('Club notes. ');
});

test('[LOCK20] the founder is told of an offer, stops confirming once it is accepted, and decides @slow', async ({
  browser,
  server,
}) => {
  const ana = new Booker(
    await Writer.open(await neverStable(await browser.newContext()), server.url, 'Ana'),
    'Ana',
  );
  const link = await ana.writer.shareLink();
  await ana.makeSheet('Hall');
  for (const slot of ['Monday', 'Friday']) await ana.offer(slot);
  const [bo, cy] = [new Booker(await come(browser, link, 'Bo'), 'Bo'), await come(browser, link, 'Cy')];
  await bo.go('Hall');
  await bo.decides(1);
  for (const writer of [ana.writer, bo.writer]) await knows(writer, 3);
  await askToRemove(bo.writer, 'Ana');
  await button(bo.writer, 'Take over this space…').click();
  await pressAndFollow(bo.writer, 'Ask the others to agree');
  await expect(notice(ana.writer)).toContainText('Bo asked the others to replace you as admin');
  await ana.book('Monday');
  await expect(ana.wish('Monday')).toHaveText(/^Confirmed/);
  await bo.book('Monday');
  await expect(bo.wish('Monday')).toHaveText(/^Confirmed/);

  await pressAndFollow(cy, 'Make Bo the admin');
  await expect(notice(ana.writer)).toContainText('and Cy agreed');
  // She remembers it when nobody is there to tell her.
  await cy.page.context().close();
  await bo.writer.switchNetwork(false);
  await ana.page.reload();
  await expect(ana.deciding).toContainText('it confirms no bookings');
  await ana.book('Friday');
  await expect(ana.wish('Friday')).toHaveText(/^Requested/);
  await button(ana.writer, 'Keep a separate space').click();
  await expect(ana.wish('Friday')).toHaveText(/^Confirmed/);

  // With a new link she joins them after all, and both owners of Monday are told.
  await bo.writer.switchNetwork(true);
  await ana.page.goto(await linkOf(bo.writer, 'edit'));
  await pressAndFollow(ana.writer, 'Make Bo the admin');
  await ana.go('Hall');
  for (const { page } of [ana, bo])
    await expect(page.getByRole('region', { name: 'No longer confirmed' })).toContainText(
      'Monday: Ana had it. Bo has it now.',
    );
  expect(errorsOf([ana, bo])).toEqual([]);
});
