/** Journeys through each kind of document, its guests' page, and importing. */
import { sound } from '../../documents/attached.ts';
import type { Journey, Tour } from './tour.ts';
import { refuseFilePieces } from '../../support/full-disk.ts';

export const writing: Journey = async tour => {
  const { page } = tour;
  await tour.look('start', tour.find('region', 'Getting started'));
  await page.keyboard.insertText(tour.own('# Sommerfest\n\nUm **neun** am Steg.\n\n- [ ] Zelte\n\n'));
  await tour.key('/');
  await tour.look('insert', page.getByRole('listbox'));
  await page.getByRole('option').getByText(tour.label('Table')).click();
  await tour.look('table', page.getByRole('table'));
  await page.getByText(tour.own('neun')).dblclick();
  await tour.look('selection', tour.find('toolbar', 'Selected text'));
  await tour.key('ControlOrMeta+k');
  await tour.lookAndLeave('link', tour.find('textbox', 'Address of the link'));
  await tour.key('ControlOrMeta+f');
  await tour.press('Replace');
  await tour.lookAndLeave('find');
  await page.getByText(tour.own('neun')).click();
  await tour.key('ControlOrMeta+End');
  await page.keyboard.insertText(tour.own('\n\n## Essen\n\n## Musik\n\n## Abbau\n'));
  await tour.key('ControlOrMeta+Home');
  await tour.look('contents', tour.inside('ws-contents'));
  await tour.press('Read');
  await tour.look('reading', page.getByRole('article'));
  await tour.press('Write');
  await page.getByText(tour.own('neun')).click();
  await tour.key('ControlOrMeta+k');
  await tour.lookAndLeave('commands', tour.dialog);
  for (const command of ['Keyboard shortcuts', 'Export…', 'Files']) {
    await tour.command(command);
    await tour.lookAndLeave(command, tour.dialog);
  }
  await page.getByText(tour.own('neun')).click();
  await tour.key('Shift+F2');
  await tour.find('textbox', 'Your comment').pressSequentially('@');
  await tour.look('mention', tour.inside('ws-mentions'));
  await tour.find('textbox', 'Your comment').fill(tour.own('Welcher Steg?'));
  await tour.look('new-comment');
  await tour.key('ControlOrMeta+Enter');
  await tour.look('comments');
  await tour.beside('History');
  await tour.press('Name this version');
  await tour.look('history');
  await tour.enter('Name of this version', 'Entwurf');
  await page.getByRole('button', { name: new RegExp(`^${tour.own('Entwurf')}`) }).click();
  await tour.look('version', tour.find('button', 'Close this version'));
  await tour.command('Search all documents');
  await page.getByRole('searchbox').fill(tour.own('Steg'));
  await tour.look('search', page.getByRole('search').getByRole('link').first());
};

async function guestLink(tour: Tour): Promise<string> {
  await tour.press('Share');
  await tour.look('guest-link', tour.find('button', 'Copy guest link'));
  await tour.press('Copy guest link');
  const link = await tour.find('textbox', 'Guest link').inputValue();
  await tour.lookAndLeave('guest-link-made');
  return link;
}

export const planning: Journey = async tour => {
  const { page } = tour;
  await tour.add('Board', 'Name of the board', 'Aufgaben');
  await tour.enter('Add a card to *', 'Kuchen');
  await tour.look('board', page.getByText(tour.own('Kuchen')).first());
  await page.getByRole('button', { name: tour.own('Kuchen'), exact: true }).click();
  await tour.lookAndLeave('card', tour.dialog);
  await tour.add('Poll', 'Name of the poll', 'Ausflug');
  await tour.enter('Add an answer', 'Zoo');
  await tour.press('Dates…');
  await tour.lookAndLeave('poll-dates', tour.inside('ws-month'));
  await tour.menu('poll-options', () => tour.press('Poll options'));
  const guest = await tour.another(await guestLink(tour));
  await guest.find('textbox', 'Your name').fill(tour.own('Pia'));
  await guest.page.getByLabel(tour.own('Zoo')).check();
  await guest.press('Send');
  await tour.look('poll', page.getByRole('button', { name: tour.own('Pia') }).first());
  await guest.look('guest-poll', guest.text('Received'));
  await tour.menu('document-menu', async () => {
    await tour.rail();
    await page
      .getByRole('navigation')
      .getByRole('button', { name: new RegExp(`^${tour.own('Ausflug')}\\s?:`) })
      .click();
  });
};

export const records: Journey = async tour => {
  const { page } = tour;
  const size = page.viewportSize() ?? { width: 0, height: 0 };
  await tour.add('Table', 'Name of the table', 'Vögel');
  // A phone has a list in place of the grid.
  await page.setViewportSize({ width: 1366, height: 660 });
  for (const [name, type] of [
    ['Zahl', 'number'],
    ['Ort', 'choice'],
    ['Tag', 'date'],
    ['Wer', 'person'],
    ['Bild', 'file'],
  ] as const) {
    await tour.press('Add a field…');
    await tour.find('textbox', 'Name').fill(tour.own(name));
    await tour.dialog.getByRole('combobox').selectOption(type);
    await tour.look(`new-field-${type}`);
    await tour.press('Add');
  }
  await page.setViewportSize(size);
  await tour.press('Add a row');
  await page.keyboard.insertText(tour.own('Star'));
  await page.getByRole('textbox', { name: tour.own('Zahl'), exact: true }).fill(tour.own('viel'));
  await tour.key('Tab');
  await tour.look('new-row');
  await tour.press('Add');
  await tour.menu('filter', () => tour.press('Filter'));
  if (size.width < 700) await tour.menu('table-options', () => tour.press('Table options'));
  await page.setViewportSize({ width: 1366, height: 660 });
  await tour.menu('heading', () => page.getByRole('button', { name: tour.own('Zahl'), exact: true }).click());
};

export const datePoll: Journey = async tour => {
  const { page } = tour;
  await tour.add('Poll', 'Name of the poll', 'Jahreshauptversammlung');
  await tour.press('Dates…');
  for (const day of ['9', '16', '23']) await tour.dialog.getByText(day, { exact: true }).click();
  await tour.look('three-dates');
  await tour.dialog.locator('.primary').click();
  await page.locator('.reply').filter({ visible: true }).first().click();
  await page.locator('.result').first().click();
  await tour.find('textbox', 'Comment').fill(tour.own('Nur abends'));
  await tour.press('Send');
  await tour.find('textbox', 'Name of the poll').scrollIntoViewIfNeeded();
  await tour.look('date-poll', tour.inside('ws-name-prompt'));
  await tour.menu('date-menu', () => page.locator('.dates ws-menu').first().getByRole('button').click());
};

export const booking: Journey = async tour => {
  const { page } = tour;
  await tour.add('Bookings', 'Name of the booking sheet', 'Elternabend');
  await tour.press('Dates…');
  await tour.dialog.locator('[type=date]').first().fill('2038-03-16');
  await tour.dialog.locator('[type=time]').first().fill('16:00');
  await tour.dialog.locator('[type=time]').last().fill('17:00');
  await page.getByLabel(tour.label('Length of each (minutes)')).fill('20');
  await tour.look('dates');
  await tour.dialog.locator('.primary').click();
  await page
    .locator('.bookable')
    .first()
    .getByRole('button', { name: tour.label('Book *') })
    .click();
  await tour.look('sheet', page.getByText(tour.label('Confirmed')));
  const guest = await tour.another(await guestLink(tour));
  await guest.page.getByRole('button', { name: /16:40.*17:00/ }).click();
  await guest.find('textbox', 'Your name').fill(tour.own('Pia'));
  await guest.look('guest-request');
  await guest.press('Request this place');
  await guest.look('guest-sheet', guest.page.locator('.booking .safe'));
  await guest.page.locator('.booking').click();
  await guest.look('guest-booking', guest.find('button', 'Add to calendar'));
  await tour.menu('slot-menu', () => page.locator('.bookable ws-menu').last().getByRole('button').click());
  await tour.menu('sheet-options', () => tour.press('Sheet options'));
  await tour.press('Week');
  await tour.look('week');
  await tour.rail();
  await tour.look('rail');
  for (const list of ['What’s new', 'Coming up']) {
    await tour.rail();
    await page
      .locator('ws-news')
      .getByRole('button', { name: tour.part(list) })
      .click();
    await tour.lookAndLeave(list, tour.dialog);
  }
};

export const importing: Journey = async tour => {
  const { page, own } = tour;
  const panel = page.locator('ws-intake');
  const bring = (files: Record<string, string | Buffer>) =>
    page.getByLabel(tour.label('Files to add')).setInputFiles(
      Object.entries(files).map(([name, content]) => ({
        name,
        mimeType: '',
        buffer: Buffer.from(content),
      })),
    );
  await tour.write('Verein');
  const card = {
    name: own('Zelte'),
    idList: 'gone',
    start: '2038-03-01',
    dueComplete: true,
    checklists: [{}],
  };
  await bring({
    '1.md': `${own('# Protokoll')}\n\n[[404]]`,
    '2.json': JSON.stringify({ name: own('Aufgaben'), desc: '1', lists: [], cards: [card] }),
    '3.zip': 'PK\x03\x04',
    '4.pdf': '%PDF-1.4',
  });
  const board = panel.getByRole('link', { name: own('Aufgaben') });
  await board.waitFor();
  await tour.unfold(panel);
  await tour.look('imported');
  await board.click();
  await panel.getByRole('button', { name: tour.label('Close') }).click();
  await page.getByRole('button', { name: own('Zelte') }).click();
  await tour.lookAndLeave('imported-card', tour.inside('ws-note'));

  const addFile = async (name: string): Promise<void> => {
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), tour.press('Add files…')]);
    // The same content would need no room.
    const { buffer, ...file } = sound(name);
    await chooser.setFiles({ ...file, buffer: Buffer.concat([buffer, Buffer.from(name)]) });
  };
  await tour.command('Files');
  await addFile('5.wav');
  await tour.look('files', tour.dialog.getByText('5.wav').first());
  await tour.press('*: more');
  await tour.lookAndLeave('file-menu', page.getByRole('menu'));
  await refuseFilePieces(page);
  await addFile('6.wav');
  await tour.lookAndLeave('no-room', page.locator('ws-adding').getByRole('alert').first());

  await tour.add('Bookings', 'Name of the booking sheet', 'Boote');
  await tour.find('textbox', 'Add what can be booked').evaluate((field, cells) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', cells);
    field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, cancelable: true }));
  }, own('Kanu\t3/4/2038\t10:00\nJolle\t5/4/2038\t11:00'));
  await tour.look('pasted-table', tour.inside('ws-paste-preview'));
};
