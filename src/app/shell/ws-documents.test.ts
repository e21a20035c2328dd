/**
 * The rail, boards and polls: first that they are accessible, then the keyboard, then what they do.
 */
import { beforeEach, describe, expect, test, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { addCard, beginBoard, readBoard } from '../../workspace/model/board.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { beginPoll, readPoll, vote } from '../../workspace/model/poll.ts';
import { newDocumentId, type DocumentId } from '../../base/ids.ts';
import { documentHref } from '../session/route.ts';
import { showSpace } from '../shell.ts';
import { faultsInTheme } from '../testing/axe.ts';
import { expectFocus } from '../testing/focus.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { device } from '../testing/plain-status.ts';
import { screenForEach } from '../testing/screen.ts';

const idOf = (n: number): DocumentId => newDocumentId(new Uint8Array(16).fill(n));
const [boardId, pollId] = [idOf(1), idOf(2)];

const root = screenForEach();
let session: TestSession;

beforeEach(async () => {
  session = await openSession('# Plan for Saturday');
  session.catalogue.transact(catalogue => {
    addDocument(catalogue, boardId, 'board', 'Who brings what');
    addDocument(catalogue, pollId, 'poll', 'Which harbour?');
  });
  session.valuesOf(boardId).transact(board => {
    beginBoard(board, ['To do', 'On it', 'Done']);
    const [column] = readBoard(board).columns;
    for (const title of ['cloth', 'lanterns', 'charts']) if (column) addCard(board, column.id, title);
  });
  session.valuesOf(pollId).transact(poll => {
    beginPoll(poll, 'votes', ['North', 'South']);
    const [north] = readPoll(poll).answers;
    if (north) vote({ deviceId: device(7), name: 'Bo', colour: 3 }, north.key)(poll);
  });
});

function open(documentId?: DocumentId): void {
  if (documentId !== undefined)
    history.replaceState(null, '', `${location.pathname}${documentHref(session.spaceId, documentId)}`);
  showSpace(root(), session);
}
const columns = (): readonly string[] =>
  readBoard(session.valuesOf(boardId).document).columns.map(({ title, cards }) =>
    `${title}: ${cards.map(card => card.title).join(' ')}`.trimEnd(),
  );

describe.each(['light', 'dark'])('accessibility, %s', scheme => {
  test.each([
    ['a board', boardId, 'Name of the board'],
    ['a poll', pollId, 'Name of the poll'],
  ])('of %s, wide and on a phone, without sideways scroll', { tags: 'slow' }, async (_name, id, field) => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    open(id);
    await expect.element(page.getByRole('textbox', { name: field })).toBeVisible();
    expect(await faultsInTheme(scheme)).toEqual([]);
    await page.viewport(390, 780);
    expect(await faultsInTheme(scheme)).toEqual([]);
    expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(390);
    await page.getByRole('button', { name: 'Documents' }).click();
    await expect.element(page.getByRole('link', { name: 'Plan for Saturday' })).toBeVisible();
    expect(await faultsInTheme(scheme)).toEqual([]);
  });

  test('of home', { tags: 'rest' }, async () => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    history.replaceState(null, '', `${location.pathname}#/home`);
    open();
    await expect.element(page.getByRole('heading', { name: 'Spaces', level: 2 })).toBeVisible();
    expect(await faultsInTheme(scheme)).toEqual([]);
    await page.viewport(390, 780);
    expect(await faultsInTheme(scheme)).toEqual([]);
    expect(document.documentElement.scrollWidth).toBeLessThanOrEqual(390);
  });

  test('of a card that is open, and of a menu', { tags: 'slow' }, async () => {
    document.documentElement.style.setProperty('color-scheme', scheme);
    open(boardId);
    await page.getByRole('button', { name: 'cloth' }).click();
    await expect.element(page.getByRole('dialog', { name: 'Card' })).toBeVisible();
    expect(await faultsInTheme(scheme)).toEqual([]);
    await userEvent.keyboard('{Escape}');
    await page.getByRole('button', { name: 'New document' }).click();
    await expect.element(page.getByRole('menuitem', { name: 'Board' })).toBeVisible();
    expect(await faultsInTheme(scheme)).toEqual([]);
  });
});

describe('keyboard', () => {
  test(
    'Space picks a card up, arrows move it, Space drops it, Escape puts it back; each is said aloud',
    { tags: 'rest' },
    async () => {
      open(boardId);
      const card = page.getByRole('button', { name: 'cloth' });
      await expect.element(card).toBeVisible();
      (card.element() as HTMLElement).focus();
      await userEvent.keyboard(' {ArrowDown}{ArrowRight}{ArrowRight} ');
      expect(columns()).toEqual(['To do: lanterns charts', 'On it:', 'Done: cloth']);
      await expect.element(page.getByText('Dropped cloth in Done, 1 of 1.')).toBeInTheDocument();
      await userEvent.keyboard(' {ArrowLeft}{Escape}');
      expect(columns()).toEqual(['To do: lanterns charts', 'On it:', 'Done: cloth']);
      await userEvent.keyboard('{Enter}');
      await expectFocus(page.getByRole('textbox', { name: 'Title', exact: true }));
    },
  );

  test(
    'a menu opens at its first item, goes round by arrows, and gives the focus back',
    { tags: 'rest' },
    async () => {
      open(boardId);
      const button = page.getByRole('button', { name: 'New document' });
      await expect.element(button).toBeVisible();
      (button.element() as HTMLElement).focus();
      await userEvent.keyboard('{Enter}');
      await expectFocus(page.getByRole('menuitem', { name: 'Page' }));
      await userEvent.keyboard('{ArrowUp}');
      await expectFocus(page.getByRole('menuitem', { name: 'Import…' }));
      await userEvent.keyboard('{Escape}');
      await expectFocus(button);
    },
  );
});

describe('behaviour', () => {
  test(
    'words typed into a name are not lost when others change something meanwhile',
    { tags: 'rest' },
    async () => {
      open(pollId);
      const name = page.getByRole('textbox', { name: 'Name of the poll' });
      await expect.element(name).toBeVisible();
      await name.fill('Which pier');
      session.valuesOf(pollId).transact(document => document.root.set('several', true));
      await expect.element(page.getByText('Choose as many as you like.')).toBeVisible();
      await expect.element(name).toHaveValue('Which pier');
      await userEvent.keyboard('{Enter}');
      await page.getByRole('button', { name: 'Rename it' }).click();
      await expect.element(page.getByRole('link', { name: 'Which pier' })).toBeVisible();
    },
  );

  test(
    'a document of an unknown kind is listed, kept, and labelled as unknown',
    { tags: 'rest' },
    async () => {
      session.catalogue.transact(catalogue => {
        const entry = catalogue.map('documents').map(idOf(9));
        entry.set('kind', 'hologram');
        entry.set('title', 'From next year');
      });
      open(idOf(9));
      await expect.element(page.getByRole('heading', { name: 'Made by a newer version' })).toBeVisible();
      await expect.element(page.getByRole('link', { name: 'From next year' })).toBeVisible();
    },
  );

  test(
    'dragging a card among a thousand looks at few, and the card lands where it is dropped',
    { tags: 'rest' },
    async () => {
      session.valuesOf(boardId).transact(board => {
        const [, column] = readBoard(board).columns;
        for (let n = 1; n <= 1000; n++) if (column) addCard(board, column.id, `no. ${String(n)}`);
      });
      open(boardId);
      const card = page.getByRole('button', { name: 'cloth' });
      const to = page.getByRole('button', { name: 'no. 5', exact: true });
      await expect.element(to).toBeVisible();
      const drag = (type: string, on: Element, clientY = 0): boolean =>
        on.dispatchEvent(new DragEvent(type, { clientY, bubbles: true, composed: true, cancelable: true }));
      const { top } = to.element().getBoundingClientRect();
      drag('dragstart', card.element());
      const measured = vi.spyOn(Element.prototype, 'getBoundingClientRect');
      drag('dragover', to.element(), top + 2);
      expect(measured.mock.calls.length).toBeLessThan(20);
      measured.mockRestore();
      drag('drop', to.element(), top + 2);
      expect(columns()[1]).toMatch(/^On it: no. 1 no. 2 no. 3 no. 4 cloth no. 5 no. 6 /);
    },
  );

  test('what is written on cards is text, whatever it looks like', async () => {
    session.valuesOf(boardId).transact(board => {
      const [column] = readBoard(board).columns;
      if (column) addCard(board, column.id, '<img src=x onerror="globalThis.ran = true">');
    });
    open(boardId);
    await expect.element(page.getByText('<img src=x')).toBeVisible();
    expect('ran' in globalThis).toBe(false);
  });

  test(
    'titles stand at one place, and the columns of a board below its title',
    { tags: 'rest' },
    async () => {
      const leftOf = (element: Element): number => Math.round(element.getBoundingClientRect().left);
      const [boardName, pollName] = ['board', 'poll'].map(kind =>
        page.getByRole('textbox', { name: `Name of the ${kind}` }),
      );
      open(pollId);
      for (const width of [1280, 390]) {
        await page.viewport(width, 780);
        location.hash = documentHref(session.spaceId, pollId);
        await expect.element(pollName!).toBeVisible();
        const left = leftOf(pollName!.element());
        location.hash = documentHref(session.spaceId, boardId);
        await expect.element(boardName!).toBeVisible();
        expect(leftOf(boardName!.element())).toBe(left);
        expect(leftOf(page.getByRole('region', { name: 'To do' }).element())).toBe(left);
      }
    },
  );

  test('a device remembers which document was open', { tags: 'rest' }, async () => {
    open(pollId);
    await expect.element(page.getByRole('textbox', { name: 'Name of the poll' })).toBeVisible();
    expect(session.positions.at(-1)).toEqual({
      lastDocument: pollId,
      name: 'Plan for Saturday',
      documents: 3,
      recent: [
        { documentId: pollId, title: 'Which harbour?', kind: 'poll', openedMs: expect.any(Number) as number },
      ],
    });
  });
});
