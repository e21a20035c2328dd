/** Files that somebody drops, pastes or chooses: first that the summary is accessible. */
import { expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { newDocumentId } from '../../base/ids.ts';
import { readBookings } from '../../services/bookings/booking-sheet.ts';
import { addDocument, readCatalogue } from '../../workspace/model/catalogue.ts';
import { readBoard } from '../../workspace/model/board.ts';
import { readPoll } from '../../workspace/model/poll.ts';
import { workbookOf } from '../documents/spreadsheets.ts';
import { showSpace } from '../shell.ts';
import { faultsInTheme } from '../testing/axe.ts';
import { eventually } from '../testing/eventually.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { screenForEach } from '../testing/screen.ts';
import { documentHref } from '../session/route.ts';
import { encodedIn } from './encoded.testing.ts';
import { previewCells } from '../documents/ws-paste-preview.ts';
import { cardReader } from '../documents/table-reader.ts';

const root = screenForEach();

async function open(given?: TestSession): Promise<TestSession> {
  const session = given ?? (await openSession('# Plan'));
  showSpace(root(), session);
  await expect.element(page.getByRole('link', { name: 'Plan' })).toBeVisible();
  return session;
}
function drop(target: Element, ...files: readonly File[]): void {
  const dataTransfer = new DataTransfer();
  for (const file of files) dataTransfer.items.add(file);
  const how = { dataTransfer, bubbles: true, cancelable: true, composed: true };
  target.dispatchEvent(new DragEvent('dragover', how));
  expect(target.dispatchEvent(new DragEvent('drop', how))).toBe(false);
}
const list = () => page.getByRole('navigation', { name: 'Documents' }).element();
const titles = ({ catalogue, firstPage }: TestSession) =>
  readCatalogue(catalogue.document, firstPage).documents.map(({ title }) => title);

test.each(['light', 'dark'])(
  'the summary is accessible, wide and on a phone, %s',
  { tags: 'slow' },
  async scheme => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    await open();
    drop(list(), new File(['One [[two]]'], 'one.md'), new File(['Two'], 'two.md'), new File(['x'], 'a.odt'));
    await expect.element(page.getByText('2 documents added.')).toBeVisible();
    await expect.element(page.getByText('Save it as a web page (HTML) and add that')).toBeVisible();
    expect(await faultsInTheme(scheme)).toEqual([]);
    await page.viewport(390, 780);
    expect(await faultsInTheme(scheme)).toEqual([]);
  },
);

test(
  'a single file that imports cleanly opens, and everything can be deleted again',
  { tags: 'slow' },
  async () => {
    const session = await open();
    drop(list(), new File(['Dig'], 'Garden.md'));
    await expect.element(page.getByText('“Garden” is here.')).toBeVisible();
    expect(location.hash).not.toBe('');
    drop(list(), new File(['1'], 'one.md'), new File(['2'], 'two.md'));
    await page.getByRole('button', { name: 'Delete these 2' }).click();
    await expect.element(page.getByText('2 documents deleted.')).toBeVisible();
    expect(titles(session)).toEqual(['', 'Garden']);
  },
);

test('the user chooses the encoding of a text', { tags: 'slow' }, async () => {
  await open();
  drop(list(), new File([encodedIn('windows-1251', 'Посадить яблони до мая')], 'сад.txt'));
  await page.getByRole('button', { name: 'Посадить яблони до мая' }).click();
  await expect.element(page.getByText('“сад” is here.')).toBeVisible();
});

test('a copied list becomes cards and answers, and one line stays a line', async () => {
  const session = await open();
  const [boardId, pollId] = [1, 2].map(n => newDocumentId(new Uint8Array(16).fill(n)));
  if (boardId === undefined || pollId === undefined) throw new Error('two ids');
  session.catalogue.transact(document => {
    addDocument(document, boardId, 'board', 'Who brings what');
    addDocument(document, pollId, 'poll', 'Which pier?');
  });
  const paste = (field: Element, text: string): boolean => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', text);
    return field.dispatchEvent(
      new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true, composed: true }),
    );
  };
  session.valuesOf(boardId).transact(document => {
    document.tree('board').create({ parent: 'root', index: 0 }, { title: 'To do' });
  });
  location.hash = documentHref(session.spaceId, boardId);
  const card = page.getByRole('textbox', { name: 'Add a card to To do' });
  await expect.element(card).toBeVisible();
  expect(paste(card.element(), 'Milk, eggs')).toBe(true);
  expect(paste(card.element(), 'Ana\r\nBo\r\nCai\r\n')).toBe(false);
  const cards = () =>
    readBoard(session.valuesOf(boardId).document).columns[0]?.cards.map(({ title }) => title);
  await eventually(() => expect(cards()).toEqual(['Ana', 'Bo', 'Cai']));
  location.hash = documentHref(session.spaceId, pollId);
  const answer = page.getByRole('textbox', { name: 'Add an answer' });
  await expect.element(answer).toBeVisible();
  expect(paste(answer.element(), '- North\n- South')).toBe(false);
  const answers = () => readPoll(session.valuesOf(pollId).document).answers.map(({ title }) => title);
  await eventually(() => expect(answers()).toEqual(['North', 'South']));
  paste(answer.element(), 'East\tfar\nWest\tnear');
  await page.getByRole('checkbox', { name: 'Add row 1' }).click();
  await page.getByRole('button', { name: 'Add 1 row' }).click();
  await eventually(() => expect(answers()).toEqual(['North', 'South', 'West']));
  await userEvent.keyboard('{Escape}');
});

test.each(['light', 'dark'])(
  'a table that needs a guess is shown first, and can be corrected, %s',
  { tags: 'slow' },
  async scheme => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    await page.viewport(1100, 720);
    const session = await open();
    const csv = 'Boat 2027\nNr;Part;Shop;Price\n;;;EUR\n1;Rope;Pier;12,50\n2;Paint;Yard;30\nTotal;;;42,50';
    drop(list(), new File([csv], 'parts.csv'));
    await expect.element(page.getByRole('button', { name: 'Add 2 rows' })).toBeVisible();
    await expect.element(page.getByRole('combobox', { name: 'Header row' })).toHaveValue('1');
    await expect.element(page.getByRole('combobox', { name: 'Meaning of Part' })).toHaveValue('title');
    expect(await faultsInTheme(scheme)).toEqual([]);
    await page.viewport(390, 780);
    await page.getByRole('combobox', { name: 'Meaning of Shop' }).selectOptions('group');
    await page.getByRole('checkbox', { name: 'Add row 5' }).click();
    await page.getByRole('button', { name: 'Add 1 row' }).click();
    await expect
      .element(page.getByText('Rows left out: “EUR”, “Total 42,50”, “2 Paint Yard 30”.'))
      .toBeVisible();
    const board = readCatalogue(session.catalogue.document, session.firstPage).documents.at(-1)!;
    expect(board.title).toBe('Boat 2027');
    expect(readBoard(session.valuesOf(board.documentId).document).columns).toMatchObject([
      { title: 'Pier', cards: [{ title: 'Rope', note: 'Nr: 1\nPrice: 12,50' }] },
    ]);
  },
);

test('stopping at the preview adds nothing', { tags: 'rest' }, async () => {
  const session = await open();
  drop(list(), new File(['Ana,Harbour\nBo,Station'], 'a.csv'));
  await expect.element(page.getByRole('button', { name: 'Add 2 rows' })).toBeVisible();
  await page.getByRole('button', { name: 'Stop' }).click();
  await expect.element(page.getByText('Stopped. 1 document was not added.')).toBeVisible();
  expect(titles(session)).toEqual(['']);
});

test('a spreadsheet can stay a table, and its cells stay text', { tags: 'rest' }, async () => {
  const session = await open();
  drop(list(), new File(['Date,Home,Away\n3.4.,Ana | Bo,*Stars*\n10.4.,Owls,"Two\nlines"'], 'Fixtures.csv'));
  await page.getByRole('button', { name: 'Make a page with a table' }).click();
  await expect
    .poll(() => [...document.querySelectorAll('ws-page :is(th, td)')].map(cell => cell.textContent))
    .toEqual(['Date', 'Home', 'Away', '3.4.', 'Ana | Bo', '*Stars*', '10.4.', 'Owls', 'Two lines']);
  expect(titles(session)).toEqual(['', 'Fixtures']);
});

test('an unanswered preview ends when the person goes elsewhere', { tags: 'rest' }, async () => {
  await open();
  drop(list(), new File(['Ana,Harbour\nBo,Station'], 'a.csv'));
  await expect.element(page.getByRole('button', { name: 'Add 2 rows' })).toBeVisible();
  const rows = [['Ana', 'Harbour']];
  const [first, second] = [1, 2].map(() =>
    previewCells(document.body, { rows, reader: cardReader(), guess: cardReader().guess(rows) }),
  );
  expect(await first).toBeUndefined();
  location.hash = '#/settings';
  expect(await second).toBeUndefined();
  await expect.element(page.getByRole('group', { name: 'Preview' })).not.toBeInTheDocument();
});

test.each(['bookings', 'poll'] as const)(
  'a calendar file dropped on %s offers its dates',
  { tags: 'rest' },
  async kind => {
    const session = await open();
    session.catalogue.transact(document =>
      addDocument(document, newDocumentId(new Uint8Array(16)), kind, 'Hall'),
    );
    await page.getByRole('link', { name: 'Hall' }).click();
    const name = page.getByRole('textbox', { name: /^Name of the (poll|booking)/ });
    await expect.element(name).toBeVisible();
    const day = new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 10).replaceAll('-', '');
    const event = `BEGIN:VEVENT\nUID:1\nDTSTART:${day}T100000Z\nSUMMARY:Rehearsal\nEND:VEVENT`;
    drop(name.element(), new File([`BEGIN:VCALENDAR\nVERSION:2.0\n${event}\nEND:VCALENDAR`], 'choir.ics'));
    await expect.element(page.getByRole('dialog')).toMatchTextContent('Rehearsal');
    await userEvent.keyboard('{Escape}');
  },
);

test.each(['bookings', 'poll'] as const)(
  'a workbook dropped on %s, and cells pasted there, keep their dates and no other column',
  { tags: 'rest' },
  async kind => {
    const session = await open();
    const id = newDocumentId(new Uint8Array(16));
    session.catalogue.transact(document => addDocument(document, id, kind, 'Fair'));
    await page.getByRole('link', { name: 'Fair' }).click();
    const field = page.getByRole('textbox', { name: /^Add (an answer|what can)/ });
    await expect.element(field).toBeVisible();
    const { document: values } = session.valuesOf(id);
    const items = () => (kind === 'poll' ? readPoll(values).answers : readBookings(values, id).slots);
    const head = ['Shift', 'Date', 'Start', 'End', 'Places', 'Phone'];
    const rows = [['Cake', '3/4/2038', '14:00', '16:00', 3, '07700 900111']];
    drop(
      field.element(),
      new File(
        [
          await workbookOf([
            { name: 'Cover', head: ['Fair'], rows: [] },
            { name: 'Shifts', head, rows },
          ]),
        ],
        'shifts.xlsx',
      ),
    );
    await page.getByRole('button', { name: 'Skip this table' }).click();
    const add = page.getByRole('button', { name: 'Add 1 row' });
    await expect.element(add).toHaveAttribute('aria-disabled', 'true');
    await page.getByRole('combobox', { name: 'What does 3/4/2038 mean?' }).selectOptions('day-first');
    await expect
      .element(page.getByRole('group', { name: 'Result' }))
      .toMatchTextContent(/Sat 3 Apr 2038.*left out:.*“Phone”/);
    expect(await faultsInTheme('light')).toEqual([]);
    await add.click();
    const cake = {
      when: { label: 'Cake', startMs: new Date(2038, 3, 3, 14).getTime() },
      ...(kind === 'bookings' && { places: 3 }),
    };
    await eventually(() => expect(items()).toMatchObject([cake]));

    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', 'Shift\tDate\tTime\nCake\t3.4.2038\t2-4pm\nTea\t4.4.2038\t2-4pm');
    field.element().dispatchEvent(new ClipboardEvent('paste', { clipboardData, cancelable: true }));
    await expect.element(page.getByText(/Already there, and not added again: “Cake/)).toBeVisible();
    expect(items()).toMatchObject([cake, { when: { label: 'Tea' } }]);
  },
);
