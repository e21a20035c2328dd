/** Journeys with other members: merging, access and a lecture. */
import { expect } from '@playwright/test';
import type { Journey, Tour } from './tour.ts';
import { addFakeCamera } from '../../network/nearby.ts';

async function personMenu(tour: Tour, name: string): Promise<void> {
  await tour.beside('People');
  await tour.page.getByRole('button', { name: new RegExp(`^${tour.own(name)}.*:`) }).click();
}

export const together: Journey = async tour => {
  const { page } = tour;
  const pill = page.locator('ws-pill').getByRole('button').first();
  await page.keyboard.insertText(tour.own('Kosten 120'));
  await tour.press('Share');
  const link = await tour.find('textbox', 'Invitation link').inputValue();
  await tour.find('textbox', 'Invitation link').press('ControlOrMeta+c');
  await tour.unfold(tour.dialog);
  await tour.look('share');
  await tour.press('Can read', 'radio');
  await tour.lookAndLeave('share-reading');
  const bo = await tour.member(link, 'Bo');
  await bo.connectedTo(1);
  await bo.shows(tour.own('Kosten 120'));
  await addFakeCamera(page.context());
  await page.reload();
  await bo.connectedTo(1);
  await pill.click();
  await tour.press('Sync with a device nearby');
  await tour.look('nearby', tour.find('img', 'Your code, as a QR code'));
  await tour.press('Scan their code');
  await tour.look('nearby-scan');
  await tour.press('Paste their code');
  await tour.find('textbox', 'Their code').fill(tour.own('Falsch'));
  await tour.press('Use this code');
  await tour.lookAndLeave('nearby-refused', page.locator('ws-nearby .problem'));
  await pill.click();
  await tour.look('status', tour.dialog);
  await tour.press('Network', 'switch');
  await tour.lookAndLeave('offline');
  for (const [n, writer] of [page, bo.page].entries()) {
    await writer.locator('.cm-content').press('ControlOrMeta+End');
    await writer.keyboard.press('Shift+ArrowLeft');
    await writer.keyboard.type(String(n + 5));
  }
  await bo.connectedTo(0);
  await pill.click();
  await tour.press('Network', 'switch');
  await tour.key('Escape');
  await tour.look('merged', page.locator('.cm-conflict').first());
  await tour.press('Review');
  await tour.look('review', tour.find('button', 'Back to the page'));
  await tour.press('Back to the page');
  await pill.click();
  await tour.press('Network view');
  const view = tour.find('region', 'Network view');
  await tour.look('network', tour.inside('ws-mesh'));
  for (const [n, tab] of (await view.getByRole('tab').all()).entries()) {
    await tab.click();
    await tour.look(`network-${String(n)}`);
  }
  await tour.press('Close the network view');
  await tour.menu('person', () => personMenu(tour, 'Bo'));
};

export const access: Journey = async ana => {
  await ana.rename('Ana');
  await ana.write('Verein.');
  const link = await ana.shareLink();
  const eli = await ana.another(link);
  await eli.look('joined', eli.find('button', 'Got it'));
  await eli.rename('Eli');
  await eli.write(' Hallo.');
  await ana.written('Hallo.').waitFor();
  await personMenu(eli, 'Ana');
  await eli.press('Remove…', 'menuitem');
  await eli.look('not-admin', eli.find('button', 'Take over this space…'));
  await eli.press('Take over this space…');
  await eli.lookAndLeave('take-over', eli.find('button', 'Ask the others to agree'));

  await personMenu(ana, 'Eli');
  await ana.press('Remove…', 'menuitem');
  await ana.look('remove', ana.text('Always stays'));
  await ana.press('Remove *');
  await ana.look('has-removed', ana.text('You removed *.'));
  await eli.page.reload();
  await eli.look('removed', eli.text('This device is no longer in the space.'));
  await eli.write(' Nur hier.');
  const late = await ana.another(link);
  await late.look('old-link', late.inside('ws-old-link'));
  await late.page.close();

  await eli.page.goto(await ana.page.evaluate(async () => (await peerloom!.session.locks()).link('read')!));
  await eli.press('Show…');
  await eli.lookAndLeave('unshared', eli.dialog);
  await eli.press('You can read');
  await eli.look('reader');
};

export const takeover: Journey = async ana => {
  await ana.rename('Ana');
  await ana.write('Verein.');
  const link = await ana.shareLink();
  const bo = await ana.another(link);
  await bo.written('Verein.').waitFor();
  await bo.rename('Bo');
  await bo.write(' Hallo.');
  await ana.written('Hallo.').waitFor();
  await bo.page.locator('.cm-line').hover({ position: { x: 12, y: 12 } });
  await bo.look('author', bo.inside('ws-author'));
  await bo.press('Share');
  await bo.text('Options').click();
  await bo.text('Manage links').click();
  await bo.press('Make a new link…');
  await bo.press('Take over this space…');
  await bo.look('who-stays', bo.text('Always stays'));
  await bo.page.getByRole('checkbox', { name: new RegExp(`^${ana.own('Ana')}`) }).check();
  await bo.press('Ask the others to agree');
  await ana.look('takeover', ana.inside('ws-locks'));
  await bo.look('takeover-progress', bo.inside('ws-lock-progress'));
};

export const deletedMeanwhile: Journey = async ana => {
  await ana.write('Verein.');
  const bo = await ana.another(await ana.shareLink());
  await bo.written('Verein.').waitFor();
  await bo.command('Network on or off');
  await bo.write(' Hallo.');
  await ana.add('Poll', 'Name of the poll', 'Ausflug');
  await ana.page.goBack();
  await ana.find('textbox', 'Page').waitFor();
  await ana.command('Delete this document');
  await ana.look('deleted');
  await bo.command('Network on or off');
  await bo.look('deleted-meanwhile', bo.find('button', 'Review'));
  await bo.press('Review');
  await bo.look('review-list', bo.inside('ws-review-list'));
};

export const returning: Journey = async bo => {
  const { page, own } = bo;
  const rule = own('Immer zu zweit ans Wasser.');
  await bo.write('# Messstelle\n\nDer Logger speichert 30 Tage.\n\n');
  await page.keyboard.insertText(`${rule}\n\n${own('Aufbau im März.')}`);
  const ana = await bo.member(await bo.shareLink(), 'Ana');
  await expect(ana.editor).toContainText(rule);
  await bo.add('Board', 'Name of the board', 'Aufgaben');
  await bo.enter('Add a card to *', 'Kuchen');
  await ana.page.evaluate(rule => {
    const { page } = globalThis.peerloom!.session;
    const at = page.text().indexOf(rule);
    page.replace(at, at + rule.length + 2, '');
    page.replace(page.text().indexOf('30'), page.text().indexOf('30') + 2, '90');
  }, rule);
  await page.getByRole('button', { name: own('Kuchen'), exact: true }).click();
  await bo.dialog.locator('ws-card-history summary').click();
  await bo.lookAndLeave('card-history', bo.dialog.locator('ws-card-history li').first());
  await bo.rail();
  await page
    .locator('ws-news')
    .getByRole('button', { name: bo.part('What’s new') })
    .click();
  await bo.look('whats-new', bo.dialog.locator('ins'));
  await bo.dialog.getByRole('button', { name: new RegExp(own('Messstelle')) }).click();
  await bo.look('unseen', page.locator('.cm-content del').first());
  await bo.press('Next');
  await bo.look('unseen-next');
};

export const lecture: Journey = async tour => {
  await tour.write('Vorlesung');
  const student = await tour.another(await tour.shareLink());
  await tour.command('Show or hide the network view');
  await tour.press('Hold a lecture here');
  await student.find('spinbutton', 'I sit in row').fill('2');
  await student.look('lecture-question');
  await student.press('Yes, in this lecture');
  await tour.look('wall', tour.find('region', 'Row *'));
  await tour.press('Part the room');
  await tour.look('wall-parted', tour.text('Nothing passes here'));
  await student.look('lecture-parted', student.text('You hear only those from row * on.'));
  await tour.press('Close the wall');
  await tour.look('lecturer', tour.find('button', 'Show the wall'));
};
