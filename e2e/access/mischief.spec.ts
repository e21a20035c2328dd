/** A pupil makes mischief with the app's own buttons, and the teacher puts it right. */
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { askToRemove, button, come, notice, person, pressAndFollow } from './access-screens.ts';
import { axeSource, faultsOf } from '../support/axe.ts';
import { Booker } from '../bookings/booking.ts';
import { serveRelease } from '../released/upgrade.ts';
import { expect, test } from '../support/test.ts';
import { allEqual, Writer } from '../support/writer.ts';

const rail = ({ page }: Writer) => page.getByRole('navigation', { name: 'Documents' });
const go = (writer: Writer, name: string) => rail(writer).getByRole('link', { name }).click();
const item = ({ page }: Writer, name: string) => page.getByRole('menuitem', { name });

async function choose(writer: Writer, menu: string, name: string): Promise<void> {
  await button(writer, menu).first().click();
  await item(writer, name).first().click();
}
async function enter({ page }: Writer, name: string, text: string): Promise<void> {
  await page.getByRole('textbox', { name }).fill(text);
  await page.keyboard.press('Enter');
}
async function addPage(writer: Writer, text: string): Promise<void> {
  await choose(writer, 'New document', 'Page');
  await writer.shows('');
  await writer.append(text);
}
/** Until `witness` has the name in its log. */
async function rename(writer: Writer, name: string, witness: Writer): Promise<void> {
  await writer.rename(name);
  const deviceId = await writer.page.evaluate(() => peerloom!.session.deviceId);
  await expect
    .poll(() => witness.page.evaluate(id => peerloom!.session.named().names.get(id)?.name, deviceId))
    .toBe(name);
}

async function look(page: Page, name: string): Promise<void> {
  await page.evaluate(axeSource);
  expect(await faultsOf(page, name)).toEqual([]);
  const folder = process.env.PEERLOOM_SHOTS;
  if (folder === undefined) return;
  const wide = page.viewportSize()!;
  for (const [colorScheme, size] of [
    ['dark', { width: 390, height: 720 }],
    ['light', wide],
  ] as const) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize(size);
    await page.screenshot({ path: join(folder, `${name}-${colorScheme}.png`), animations: 'disabled' });
  }
}

test('a teacher identifies a vandal, removes her and restores everything in ten presses @rest', async ({
  browser,
  server,
}) => {
  const teacher = await come(browser, server.url, 'Ms Lind');
  await teacher.type('Class 7b\nRead chapter two.');
  const link = await teacher.shareLink();
  await addPage(teacher, 'Essays');
  const essays = teacher.page.url();
  await choose(teacher, 'New document', 'Board');
  await enter(teacher, 'Name of the board', 'Jobs');
  for (const title of ['Plants', 'Chalk', 'Bins']) await enter(teacher, 'Add a card to To do', title);
  const organiser = new Booker(teacher, 'Ms Lind');
  await organiser.makeSheet('Talks');
  await organiser.offer('Monday');
  const kim = await come(browser, link, 'Kim');
  const bo = new Booker(await come(browser, link, 'Bo'), 'Bo');
  await bo.go('Talks');
  await bo.book('Monday');
  await expect(bo.wish('Monday')).toHaveText(/^Confirmed/);
  await bo.go('Class 7b');

  for (const name of ['Kim', 'Ms Lind']) await rename(kim, name, teacher);
  await kim.append('');
  await kim.page.keyboard.press('Shift+Home');
  await kim.type('No homework!');
  await bo.writer.shows('Class 7b\nNo homework!');
  await bo.writer.append('\nBo was');
  await go(kim, 'Jobs');
  for (const title of ['Plants', 'Chalk']) {
    await kim.page.getByRole('main').getByText(title, { exact: true }).click();
    await button(kim, 'Delete card').click();
  }
  await go(kim, 'Talks');
  await button(kim, 'Edit').click();
  await choose(kim, 'Monday: more', 'Delete');
  await kim.page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await expect(teacher.page.getByText(/Ms Lind \(\w{4}, earlier Kim\) deleted/)).toBeVisible();
  for (const title of ['Essays', 'Talks']) await choose(kim, `${title}: more`, 'Delete');
  await rail(kim).getByText('Deleted').click();
  await expect(button(kim, 'Empty the trash…')).toBeHidden();
  await rename(kim, 'Noor', teacher);
  await bo.writer.append(' here');

  await teacher.page.goto(essays);
  await expect(teacher.page.getByRole('main')).toContainText('Noor (earlier Kim, Ms Lind) deleted it today.');
  await teacher.beside('People');
  // Opening People was the first.
  let presses = 1;
  const press = (target: Locator) => target.click().then(() => presses++);
  const dialog = teacher.page.getByRole('dialog');
  await expect(person(teacher, 'Noor')).toContainText('Earlier called Kim, Ms Lind');
  await press(button(teacher, 'Noor: more'));
  await press(item(teacher, 'Show their changes…'));
  await expect(dialog.getByRole('listitem')).toContainText([
    'Deleted “Talks”',
    'Deleted “Essays”',
    'Changed “Talks”',
    'Changed “Jobs”',
    'Changed “Class 7b”',
  ]);
  await look(teacher.page, 'changes');
  await press(dialog.getByRole('button', { name: 'Close' }));
  await teacher.beside('People');
  await press(button(teacher, 'Noor: more'));
  await press(item(teacher, 'Remove…'));
  await press(dialog.getByRole('checkbox', { name: 'Undo their changes since…' }));
  await press(button(teacher, 'Remove Noor'));
  await expect(teacher.page.getByText('“Monday” comes back.')).toBeVisible();
  await look(teacher.page, 'undo');
  await bo.writer.append(' all day.');
  await press(button(teacher, 'Undo these changes'));
  await expect(dialog).toContainText('Their changes are undone.');
  await press(dialog.getByRole('button', { name: 'Close' }));
  expect(presses).toBeLessThanOrEqual(10);

  await bo.writer.shows('Class 7b\nRead chapter two.\nBo was here all day.');
  await bo.go('Essays');
  await bo.go('Jobs');
  await expect(bo.page.getByRole('main')).toContainText(/Plants.*Chalk.*Bins/s);
  await bo.go('Talks');
  await expect(bo.wish('Monday')).toHaveText(/^Confirmed/);
  await teacher.beside('People');
  await choose(teacher, 'Changes by former members', 'Noor');
  await button(teacher, 'Undo their changes since…').click();
  await expect(dialog).toContainText('Nothing is left to undo');
  expect([...teacher.errors, ...bo.writer.errors]).toEqual([]);
});

test('[WHO17] undoing a vandal restores a wiped page if the teacher opts in, and keeps the question written on it since @rest', async ({
  browser,
  server,
}) => {
  const teacher = await come(browser, server.url, 'Ms Lind');
  await teacher.type('Trip\nPay 120\nBring maps');
  const kim = await come(browser, await teacher.shareLink(), 'Kim');
  await kim.shows('Trip\nPay 120\nBring maps');
  await kim.editor.press('ControlOrMeta+a');
  await kim.editor.press('Backspace');
  await teacher.shows('');
  await teacher.append('who deleted this?');
  await kim.shows('who deleted this?');

  const dialog = teacher.page.getByRole('dialog');
  await teacher.beside('People');
  await choose(teacher, 'Kim: more', 'Show their changes…');
  await button(teacher, 'Undo their changes since…').click();
  const putBack = dialog.getByRole('checkbox', { name: /^Put the wiped passages back/ });
  await expect(putBack).not.toBeChecked();
  await expect(dialog).toContainText(/Before: “Trip/);
  await look(teacher.page, 'wiped');
  await putBack.check();
  await expect(dialog).toContainText(/This text comes back.*Trip/);
  await putBack.uncheck();
  await expect(dialog).not.toContainText('This text comes back');
  await putBack.check();
  await expect(dialog).toContainText('This text comes back');
  await look(teacher.page, 'wiped-put-back');
  await button(teacher, 'Undo these changes').click();
  await kim.shows('Trip\nPay 120\nBring maps\nwho deleted this?');
});

test('[WHO12] [WHO13] [WHO14] two pupils’ changes are undone after the teacher has edited on top of them, and she reverts that undo @rest', async ({
  browser,
  server,
}) => {
  const teacher = await come(browser, server.url, 'Ms Lind');
  await teacher.type('Trip\nPay 120\nBring maps');
  const link = await teacher.shareLink();
  const kim = await come(browser, link, 'Kim');
  const noor = await come(browser, link, 'Noor');
  const typeOverFare = async (writer: Writer, fare: string): Promise<void> => {
    await writer.append('');
    for (const key of ['ArrowUp', 'End', 'Shift+ArrowLeft', 'Shift+ArrowLeft', 'Shift+ArrowLeft'])
      await writer.page.keyboard.press(key);
    await writer.page.keyboard.insertText(fare);
  };
  await kim.shows('Trip\nPay 120\nBring maps');
  await typeOverFare(kim, '999');
  await kim.append(' and junk');
  await noor.shows('Trip\nPay 999\nBring maps and junk');
  await noor.append(' and mud');
  await noor.page.keyboard.press('Shift+Home');
  await noor.page.keyboard.press('Shift+F2');
  await noor.page.getByRole('textbox', { name: 'Your comment' }).fill('Boring');
  await noor.page.keyboard.press('Control+Enter');
  await teacher.shows('Trip\nPay 999\nBring maps and junk and mud');
  await typeOverFare(teacher, '135');
  await teacher.beside('Comments');
  await expect(teacher.page.getByText('Boring')).toBeVisible();

  const dialog = teacher.page.getByRole('dialog');
  await teacher.beside('People');
  await choose(teacher, 'Kim: more', 'Show their changes…');
  await button(teacher, 'Undo their changes since…').click();
  await expect(dialog).toContainText('Before: “120”');
  await expect(dialog.getByRole('link', { name: 'Trip' })).toBeVisible();
  await dialog.getByText('Undo other people too').click();
  await dialog.getByRole('checkbox', { name: 'Noor' }).check();
  await expect(dialog).toContainText('This comment is deleted for good: “Boring”');
  await look(teacher.page, 'undo-two');
  await dialog.getByRole('checkbox', { name: 'Keep their comments' }).check();
  await expect(dialog).toContainText('This comment stays: “Boring”');
  await button(teacher, 'Undo these changes').click();
  await kim.shows('Trip\nPay 135\nBring maps');

  await teacher.page.reload();
  await teacher.shows('Trip\nPay 135\nBring maps');
  await teacher.beside('People');
  await button(teacher, 'Take back an undo').click();
  await item(teacher, 'Kim and Noor').click();
  await expect(dialog).toContainText('This text comes back');
  await look(teacher.page, 'take-back');
  await button(teacher, 'Take the undo back').click();
  await kim.shows('Trip\nPay 135\nBring maps and junk and mud');
  await dialog.getByRole('button', { name: 'Close' }).click();
  await expect(button(teacher, 'Take back an undo')).toBeHidden();
  await teacher.beside('Comments');
  await expect(teacher.page.getByText('Boring')).toBeVisible();
  expect([...teacher.errors, ...kim.errors]).toEqual([]);
});

test('[WHO10] [WHO11] a takeover under the teacher’s name shows who asks, and she reunites the class @slow', async ({
  browser,
  server,
}) => {
  const teacher = await come(browser, server.url, 'Ms Lind');
  await teacher.type('Class.');
  const link = await teacher.shareLink();
  const kim = await come(browser, link, 'Kim');
  const bo = await come(browser, link, 'Bo');
  const cy = await come(browser, link, 'Cy');
  for (const [pupil, name] of [
    [bo, 'Bo'],
    [cy, 'Cy'],
  ] as const)
    await rename(pupil, name, kim);
  for (const name of ['Kim', 'Ms Lind']) await rename(kim, name, bo);
  await askToRemove(kim, 'Ms Lind');
  await button(kim, 'Take over this space…').click();
  await pressAndFollow(kim, 'Ask the others to agree');
  await expect(notice(bo)).toContainText(/earlier Kim\) wants to take over.*last active today/);
  await expect(button(bo, 'Keep access as it is')).toHaveClass(/primary/);
  await look(bo.page, 'takeover');
  await expect(notice(teacher)).toContainText('earlier Kim) asked the others to replace you as admin');
  await pressAndFollow(bo, await notice(bo).getByRole('button', { name: /^Make/ }).innerText());
  await bo.append(' Bo.');
  await expect(notice(teacher)).toContainText('and Bo agreed');
  await look(teacher.page, 'taken-over');

  await notice(teacher)
    .getByRole('button', { name: /^Remove/ })
    .click();
  await pressAndFollow(
    teacher,
    await teacher.page
      .getByRole('dialog')
      .getByRole('button', { name: /^Remove/ })
      .innerText(),
  );
  await bo.page.goto(await teacher.shareLink());
  await expect(notice(bo)).toContainText('the device that started the space');
  await pressAndFollow(bo, 'Make Ms Lind the admin');
  await cy.append(' Cy.');
  await allEqual([teacher, bo, cy], text => text.includes('Bo.') && text.includes('Cy.'));
  await expect(notice(teacher)).not.toContainText('took over');
});

test('[WHO9] what version 1.2.0 has emptied from the trash can be restored @slow', async ({ browser }) => {
  const host = await serveRelease('faf9f73f');
  try {
    const kim = await Writer.open(await browser.newContext({ serviceWorkers: 'block' }), host.url, 'Kim');
    await kim.type('Class');
    await addPage(kim, 'Essays');
    await choose(kim, 'Essays: more', 'Delete');
    await rail(kim).getByText('Deleted').click();
    await button(kim, 'Empty the trash…').click();
    await button(kim, 'Empty the trash').click();
    await kim.kept();
    host.upgrade();
    await kim.page.reload();
    await rail(kim).getByText('Emptied from the trash').click();
    await rail(kim)
      .getByRole('button', { name: /Restore.*Essays/ })
      .click();
    await expect(rail(kim).getByRole('link', { name: 'Essays' })).toBeVisible();
  } finally {
    await host.close();
  }
});
