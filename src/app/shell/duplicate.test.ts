import { expect, onTestFinished, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import type { DocumentId } from '../../base/ids.ts';
import { datedTitle } from '../../base/time-span.ts';
import { readBookings } from '../../services/bookings/booking-sheet.ts';
import { addSlotNode } from '../../services/bookings/sheet-edits.ts';
import { slotEdits } from '../../services/bookings/dated-slots.ts';
import { addCard, addColumn, fillCard, readBoard } from '../../workspace/model/board.ts';
import { addAnswer, readPoll } from '../../workspace/model/poll.ts';
import { unticked } from '../../workspace/text/unticked.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { duplicate } from './duplicate.ts';
import { addComment } from '../../workspace/model/card-comments.ts';
import { readCatalogue } from '../../workspace/model/catalogue.ts';
import { titleOfPage } from '../../workspace/model/titles.ts';

const documentId = 'e'.repeat(32) as DocumentId;
const at = (start: string) => ({
  startMs: Date.parse(start),
  endMs: Date.parse(start) + 3.6e6,
  zone: 'Europe/Berlin',
  isAllDay: false,
  label: 'Grill',
});
/** Both at 18:00 in winter. A fortnight later the second is in summer time. */
const spans = [at('2027-03-06T18:00+01:00'), at('2027-03-20T18:00+01:00')];
const moved = ['Grill, Sat 20 Mar 2027, 18:00–19:00 (Berlin)', 'Grill, Sat 3 Apr 2027, 18:00–19:00 (Berlin)'];

/** Duplicates the document to begin a fortnight later. */
async function copyOf(session: TestSession, kind: ListedDocument['kind']) {
  const { hash } = location;
  onTestFinished(() => history.replaceState(null, '', hash || location.pathname + location.search));
  const done = duplicate(session, { documentId, kind, title: 'Fair', shown: 'Fair' } as ListedDocument, []);
  await expect.element(page.getByLabelText('First day')).toHaveValue('2027-03-06');
  await userEvent.fill(page.getByLabelText('First day'), '2027-03-20');
  await userEvent.click(page.getByRole('button', { name: 'Duplicate' }));
  await done;
  const id = /[\da-f]{32}$/.exec(location.hash)![0] as DocumentId;
  return { id, document: session.valuesOf(id).document };
}

test('a poll’s copy moves all dates to the new first day, at the same time on the clock', async () => {
  const session = await openSession();
  session
    .valuesOf(documentId)
    .transact(document => spans.forEach(when => addAnswer(document, datedTitle(when), when)));
  const { document } = await copyOf(session, 'poll');
  expect(readPoll(document).answers.map(({ title }) => title)).toEqual(moved);
});

test(
  'a booking sheet’s copy moves all dates to the new first day, with single and pooled slots',
  { tags: 'rest' },
  async () => {
    const session = await openSession();
    const values = session.valuesOf(documentId);
    values.transact(
      document =>
        void addSlotNode(document, { title: datedTitle(spans[0]!), kind: 'slot', places: 1, when: spans[0] }),
    );
    for (const edit of slotEdits([spans[1]!], 1, true)) values.transact(edit);
    const { id, document } = await copyOf(session, 'bookings');
    expect(readBookings(document, id).slots.map(({ title }) => title)).toEqual(moved);
  },
);

test('a board’s copy moves its due days, and nothing in it is done', { tags: 'rest' }, async () => {
  const session = await openSession();
  session.valuesOf(documentId).transact(document => {
    const card = addCard(document, addColumn(document, 'To do'), 'Hall')!;
    fillCard(document, card, { due: '2027-03-06', isDone: true, note: '- [x] key', tags: [], people: [] });
  });
  const [card] = readBoard((await copyOf(session, 'board')).document).columns[0]!.cards;
  expect([card?.due, card?.isDone, card?.note]).toEqual(['2027-03-20', undefined, '- [ ] key']);
});

test('only tasks lose their tick', () => {
  expect(unticked('- [x] a\n  1. [X] b [x]\n\n```\n- [x] code\n```')).toBe(
    '- [ ] a\n  1. [ ] b [x]\n\n```\n- [x] code\n```',
  );
});

test('a board’s copy has the comments of its cards', { tags: 'rest' }, async () => {
  const session = await openSession();
  const values = session.valuesOf(documentId);
  values.transact(document => {
    const card = addCard(document, addColumn(document, 'To do'), 'Hall')!;
    fillCard(document, card, { due: '2027-03-06', isDone: false, note: '', tags: [], people: [] });
  });
  const firstCard = (document: typeof values.document) => readBoard(document).columns[0]!.cards[0]!;
  const comment = { by: session.profile(), wallMs: 1, text: 'Ask for the key' };
  values.transact(document => void addComment(firstCard(document).id, comment)(document));
  expect(firstCard((await copyOf(session, 'board')).document).commentCount).toBe(1);
});

test.each([
  ['| a | b |\n|---|---|\n| 1 | 2 |\n', '| a | b |\n|---|---|\n| 1 | 2 |\n', '| a | b | (copy)'],
  ['---\ntags: x\n---\nPlan\n', '---\ntags: x\n---\nPlan\n', 'Plan (copy)'],
  ['Plan\n\nSoon', 'Plan (copy)\n\nSoon', ''],
])('the copy of the page %j is marked without breaking its first line', async (text, copied, title) => {
  const session = await openSession();
  const { hash } = location;
  onTestFinished(() => history.replaceState(null, '', hash || location.pathname + location.search));
  session.pageOf(documentId).edit([{ from: 0, to: 0, insert: text }]);
  const shown = titleOfPage(session.pageOf(documentId));
  await duplicate(session, { documentId, kind: 'page', title: '', shown } as ListedDocument, []);
  const id = /[\da-f]{32}$/.exec(location.hash)![0] as DocumentId;
  expect(session.pageOf(id).text()).toBe(copied);
  const { documents } = readCatalogue(session.catalogue.document, session.firstPage);
  expect(documents.find(one => one.documentId === id)?.title).toBe(title);
});
