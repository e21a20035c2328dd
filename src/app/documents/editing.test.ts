/** Fields, drafts, undo, deleted items and agreed titles, on the screens of boards and polls. */
import { beforeEach, describe, expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { newDocumentId, type DocumentId } from '../../base/ids.ts';
import { documentHref } from '../session/route.ts';
import { showSpace } from '../shell.ts';
import { accessibilityFaults } from '../testing/axe.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { device } from '../testing/plain-status.ts';
import { expectFocus } from '../testing/focus.ts';
import { screenForEach } from '../testing/screen.ts';
import { addCard, addColumn, assign, readBoard } from '../../workspace/model/board.ts';
import { addDocument, readCatalogue, renameDocument } from '../../workspace/model/catalogue.ts';
import { beginPoll, readPoll, setSeveral, vote } from '../../workspace/model/poll.ts';
import { readReview } from '../../workspace/model/review.ts';
import { Directory } from '../../workspace/model/people.ts';

const [boardId, pollId, otherPollId] = [1, 2, 3].map(n => newDocumentId(new Uint8Array(16).fill(n))) as [
  DocumentId,
  DocumentId,
  DocumentId,
];
const bo = { deviceId: device(7), name: 'Bo', colour: 3 };
const root = screenForEach();
let session: TestSession;

beforeEach(async () => {
  session = await openSession('# Plan');
  session.catalogue.transact(catalogue => {
    addDocument(catalogue, boardId, 'board', 'Jobs');
    addDocument(catalogue, pollId, 'poll', 'Which harbour?');
    addDocument(catalogue, otherPollId, 'poll', 'Which day?');
  });
  session.valuesOf(boardId).transact(board => {
    const column = addColumn(board, 'To do');
    for (const title of ['cloth', 'lanterns']) addCard(board, column, title);
    addColumn(board, 'Done');
  });
  session.valuesOf(pollId).transact(poll => beginPoll(poll, 'votes', ['North', 'South']));
});

function open(documentId: DocumentId): void {
  history.replaceState(null, '', `${location.pathname}${documentHref(session.spaceId, documentId)}`);
  showSpace(root(), session);
}
/** As a reload does. */
function reopen(documentId: DocumentId): void {
  const shown = root().querySelector('ws-space')!;
  const fresh = document.createElement('ws-space');
  history.replaceState(null, '', `${location.pathname}${documentHref(session.spaceId, documentId)}`);
  fresh.session = session;
  shown.replaceWith(fresh);
}
const textbox = (name: string) => page.getByRole('textbox', { name, exact: true });
const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
const titleOf = (id: DocumentId) =>
  readCatalogue(session.catalogue.document, session.firstPage).documents.find(one => one.documentId === id)
    ?.title;
const columns = () =>
  readBoard(session.valuesOf(boardId).document).columns.map(({ title, cards }) =>
    [title, ...cards.map(card => card.title)].join(' '),
  );
const poll = () => readPoll(session.valuesOf(pollId).document);
const votes = (voter: typeof bo, at: number) =>
  session.valuesOf(pollId).transact(vote(voter, poll().answers[at]!.key));
const review = () => readReview(session.catalogue.document);
async function choose(menu: string, item: string | RegExp): Promise<void> {
  await button(menu).click();
  await page.getByRole('menuitem', { name: item }).click();
}
async function typeAtEnd(name: string, text: string): Promise<void> {
  await textbox(name).click();
  await userEvent.keyboard(`{End}${text}`);
}
const undo = () => userEvent.keyboard('{ControlOrMeta>}z{/ControlOrMeta}');
const redo = () => userEvent.keyboard('{ControlOrMeta>}{Shift>}z{/Shift}{/ControlOrMeta}');

test(
  'the question, the Undo notice and the list of deleted items are accessible',
  { tags: 'slow' },
  async () => {
    votes(bo, 0);
    open(pollId);
    await choose('North: more', 'Delete');
    await expect.element(page.getByRole('dialog', { name: 'Delete North?' })).toBeVisible();
    expect(await accessibilityFaults()).toEqual([]);
    await button('Delete it').click();
    await page.getByText('Deleted (1)').click();
    await expect.element(page.getByText('Yes: Bo')).toBeVisible();
    expect(await accessibilityFaults()).toEqual([]);
  },
);

describe('a field', () => {
  test(
    'saves at each keystroke, keeps its text under the caret, and sends what it overwrites to Review',
    { tags: 'rest' },
    async () => {
      open(pollId);
      await typeAtEnd('Name of the poll', ' Or ');
      expect(titleOf(pollId)).toBe('Which harbour? Or');
      session.catalogue.transact(catalogue => renameDocument(catalogue, pollId, 'Which pier?'));
      await expect.element(page.getByRole('link', { name: 'Which pier?' })).toBeVisible();
      await userEvent.keyboard('bay');
      await expect.element(textbox('Name of the poll')).toHaveValue('Which harbour? Or bay');
      await button('Review').click();
      await expect.element(button('Restore Which pier?')).toBeVisible();
      expect(await accessibilityFaults()).toEqual([]);
      await button('Restore Which pier?').click();
      await expect.poll(() => [titleOf(pollId), review()]).toEqual(['Which pier?', []]);
    },
  );

  test('belongs to one document, and its draft waits there', { tags: 'rest' }, async () => {
    open(pollId);
    await typeAtEnd('Add an answer', 'East');
    location.hash = documentHref(session.spaceId, otherPollId);
    await expect.element(textbox('Name of the poll')).toHaveValue('Which day?');
    await expect.element(textbox('Add an answer')).toHaveValue('');
    reopen(pollId);
    await expect.element(textbox('Add an answer')).toHaveValue('East');
    await typeAtEnd('Add an answer', '{Enter}');
    expect(poll().answers.map(({ title }) => title)).toEqual(['North', 'South', 'East']);
    await expect.element(textbox('Add an answer')).toHaveValue('');
  });

  test('wraps a long title on a phone', async () => {
    await page.viewport(390, 780);
    open(pollId);
    await textbox('Name of the poll').fill('Shall we raise the yearly fee to pay for a second boat?');
    const { scrollWidth, clientWidth, scrollHeight, clientHeight } = textbox('Name of the poll').element();
    expect([scrollWidth - clientWidth, scrollHeight - clientHeight < 4, clientHeight > 60]).toEqual([
      0,
      true,
      true,
    ]);
  });

  test('for renaming restores the title on Escape', { tags: 'rest' }, async () => {
    open(pollId);
    await choose('North: more', 'Rename');
    await expectFocus(textbox('Answer'));
    await userEvent.keyboard('Nord');
    expect(poll().answers[0]?.title).toBe('Nord');
    await userEvent.keyboard('{Escape}');
    await expect.element(button(/^North, 0/)).toBeVisible();
  });
});

describe('undo', () => {
  test(
    'takes back adding, renaming, moving and deleting one by one, and redo repeats them',
    { tags: 'slow' },
    async () => {
      open(boardId);
      const states = [columns()];
      await typeAtEnd('Add a card to Done', 'rope{Enter}');
      states.push(columns());
      await button('cloth').click();
      await typeAtEnd('Title', 'es{Enter}');
      states.push(columns());
      await choose('Done: more', 'Move left');
      states.push(columns());
      await choose('To do: more', /^Delete/);
      states.push(columns());
      expect(new Set(states.map(String)).size).toBe(5);
      for (const state of states.toReversed().slice(1)) {
        await undo();
        expect(columns()).toEqual(state);
      }
      for (const state of states.slice(1)) {
        await redo();
        expect(columns()).toEqual(state);
      }
    },
  );

  test('leaves alone what someone else has changed since', { tags: 'rest' }, async () => {
    open(pollId);
    await typeAtEnd('Name of the poll', '!{Enter}');
    session.catalogue.transact(catalogue => renameDocument(catalogue, pollId, 'Which pier?'));
    await undo();
    expect(titleOf(pollId)).toBe('Which pier?');
  });

  test(
    'a deleted card comes back by the notice, or from the list even if its column is gone',
    { tags: 'slow' },
    async () => {
      open(boardId);
      await button('cloth').click();
      await button('Delete card').click();
      await button('Undo').click();
      expect(columns()).toEqual(['To do cloth lanterns', 'Done']);
      await button('cloth').click();
      await button('Delete card').click();
      await typeAtEnd('Add a card to To do', 'unsent');
      await choose('To do: more', /^Delete/);
      await page.getByText('Deleted (2)').click();
      await expect.element(page.getByText('Your unsent card: unsent')).toBeVisible();
      await button('Restore cloth').click();
      await button('Restore To do').click();
      expect(columns()).toEqual(['To do lanterns', 'Done cloth']);
    },
  );
});

describe('a poll answer that others voted for', () => {
  test(
    'is renamed only after a confirmation, which survives a reload; voters are told, and a record stays',
    { tags: 'rest' },
    async () => {
      votes(bo, 0);
      open(pollId);
      await choose('North: more', 'Rename');
      await expectFocus(textbox('Answer'));
      await userEvent.keyboard('West{Enter}');
      await expect.element(page.getByText('Bo has voted for it.')).toBeVisible();
      await button('Keep the name').click();
      await choose('North: more', 'Rename');
      await expectFocus(textbox('Answer'));
      await userEvent.keyboard('East');
      expect([poll().answers[0]?.title, review()]).toEqual(['North', []]);
      reopen(pollId);
      await expect.element(textbox('Answer')).toHaveValue('East');
      await userEvent.keyboard('{Enter}');
      await button('Rename it').click();
      await expect
        .element(page.getByText('This was “North” when Bo voted for it. Yoko renamed it.'))
        .toBeVisible();
      expect(review()).toMatchObject([
        {
          type: 'notice',
          to: bo.deviceId,
          text: 'renamed “North”, which you voted for. It is now “East”.',
          code: ['renamed', 'voted for', 'North', 'East'],
        },
      ]);
    },
  );

  test(
    'renaming the poll’s question needs a confirmation too, also in the list of documents',
    { tags: 'rest' },
    async () => {
      votes(bo, 0);
      open(pollId);
      await choose('Which harbour?: more', 'Rename');
      await textbox('Name of the document').fill('Who pays?');
      await userEvent.keyboard('{Enter}');
      await button('Rename it').click();
      await expect.element(page.getByText('This was “Which harbour?” when Bo voted for it.')).toBeVisible();
    },
  );

  test(
    'a change of the rules needs a confirmation, and says whose vote waits without blaming them',
    { tags: 'rest' },
    async () => {
      session.valuesOf(pollId).transact(document => setSeveral(document, true));
      votes(bo, 0);
      votes(bo, 1);
      open(pollId);
      await choose('Poll options', 'Allow one choice only');
      await button('Change them').click();
      await expect
        .element(page.getByText('Bo chose North and South, and this poll now takes one choice.'))
        .toBeVisible();
      await expect.element(page.getByText('Yoko allowed one choice only after voting began.')).toBeVisible();
      expect(review()).toMatchObject([{ type: 'notice', to: bo.deviceId }]);
      await undo();
      await expect.element(button('South, 1 vote: Bo')).toBeVisible();
    },
  );
});

describe('a closed poll', () => {
  const chosen = () =>
    page
      .getByText('Chosen', { exact: true })
      .elements()
      .map(mark => mark.closest('li')?.querySelector('.title')?.textContent);

  test('marks its winner, and none while it is open or tied', async () => {
    votes(bo, 0);
    votes({ ...bo, deviceId: device(8), name: 'Cy' }, 1);
    open(pollId);
    await choose('Poll options', 'Close poll');
    await expect.element(button('Choose as the result').last()).toBeVisible();
    expect(chosen()).toEqual([]);
    await button('Choose as the result').last().click();
    await expect.poll(chosen).toEqual(['South']);
    await expect.element(button(/^South, 1 vote/)).toHaveAccessibleDescription('Chosen');
    await choose('Poll options', 'Reopen poll');
    await expect.poll(chosen).toEqual([]);
  });
});

describe('people', () => {
  test('two devices of one person have one vote, which either can change', { tags: 'rest' }, async () => {
    (await session.group.loadPersons()).ours = [device(0), device(1)];
    votes({ deviceId: device(1), name: 'Old name', colour: 1 }, 0);
    open(pollId);
    await expect.element(button('North, 1 vote: Yoko')).toHaveAttribute('aria-pressed', 'true');
    await button(/^South, /).click();
    await expect.element(button('North, 0 votes')).toBeVisible();
    await expect.element(button('South, 1 vote: Yoko')).toBeVisible();
  });

  test('a name that is given later shows on earlier votes and cards', { tags: 'rest' }, async () => {
    session.setProfile({ name: 'Amber Brook', colour: 1 });
    const [card] = readBoard(session.valuesOf(boardId).document).columns[0]!.cards;
    const guest = { deviceId: device(0), ...session.profile() };
    session.valuesOf(boardId).transact(assign(card!.id, guest, true, new Directory()));
    await page.viewport(390, 780);
    open(pollId);
    await button(/^North, /).click();
    session.setProfile({ name: 'Benedikt', colour: 1 });
    await expect.element(button('North, 1 vote: Benedikt')).toBeVisible();
    location.hash = documentHref(session.spaceId, boardId);
    await expect.element(button('cloth, Benedikt')).toBeVisible();
  });
});
