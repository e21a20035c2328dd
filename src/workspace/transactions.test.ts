/** Edits of the workspace inside `document.transact`, in virtual time. */
import { expect, test } from 'vitest';
import { withPrograms, type Program } from '../sim/year/programs.ts';
import type { PageHandle } from './handles/page.ts';
import type { Workspace } from './workspace.ts';

const mistake = new Error('a mistake');

function failing({ space }: Program, edits: () => void): void {
  const run = (): void =>
    space.document('own').transact(() => {
      edits();
      throw mistake;
    });
  expect(run).toThrow(mistake);
}

function contentsOf(workspace: Workspace) {
  return workspace.list().map(entry => {
    const handle = entry.kind === 'unknown' ? undefined : workspace.open(entry.kind, entry.id);
    return { entry, snapshot: handle?.toJSON(), markdown: handle?.toMarkdown() };
  });
}

/** Returns every synchronous call that edits. Each changes what `contentsOf` shows, if they run in this order. */
async function everyEdit({ workspace }: Program): Promise<(() => unknown)[]> {
  const page = workspace.create('page', '');
  const deleted = workspace.create('page', 'Deleted');
  deleted.delete();
  const board = workspace.create('board', 'Jobs', { columns: ['To do', 'Done', 'Old'] });
  board.addCard('To do', { title: 'Paint', note: 'An imported note' });
  board.addCard('To do', { title: 'Sand' });
  const poll = workspace.create('poll', 'Where?');
  const tally = workspace.create('poll', 'How many?');
  tally.setRules({ by: 'tally' });
  for (const answer of ['Here', 'There']) for (const one of [poll, tally]) one.addAnswer(answer);
  const sheet = workspace.create('bookings', 'Court');
  for (const slot of ['Nine', 'Ten', 'Noon']) sheet.addSlot(slot);
  const { id: booking } = await sheet.book('Nine');
  return [
    () => workspace.create('board', 'New', { folder: ['Club'] }).addCard('Doing', { title: 'First' }),
    () => page.text.set('# Log'),
    () => page.text.insert(2, 'A '),
    () => page.rename('Diary'),
    () => page.delete(),
    () => deleted.restore(),
    () => board.addColumn('Later'),
    () => board.renameColumn('Done', 'Finished'),
    () => board.moveColumn('Old', 0),
    () => board.deleteColumn('Old'),
    () => board.addCard('To do', { title: 'Row', tags: ['fun'], people: ['Bo'] }),
    () => board.updateCard('Paint', { tags: ['wet'], people: ['Cy'], due: '2098-01-02' }),
    () => board.updateCard('Paint', { note: 'Two coats' }),
    () => board.moveCard('Sand', 'To do', 0),
    () => board.addComment('Paint', 'Blue?'),
    () => board.deleteCard('Sand'),
    () => poll.addAnswer('Nowhere'),
    () => poll.vote('Here'),
    () => poll.renameAnswer('Here', 'Home'),
    () => poll.deleteAnswer('There'),
    () => poll.setRules({ closed: true }),
    () => tally.count('Here'),
    () => sheet.addSlot('Eleven'),
    () => sheet.renameSlot('Ten', 'Ten sharp'),
    () => sheet.deleteSlot('Noon'),
    () => sheet.setLimit(2),
    () => sheet.rename('Courts'),
    () => sheet.cancel(booking),
  ];
}

test('a transaction that throws leaves no edit of the workspace behind', { tags: 'rest' }, () =>
  withPrograms(100, async (open, world) => {
    const ana = await open('Ana');
    const edits = await everyEdit(ana);
    const bo = await open('Bo');
    await world.sleep(20_000);
    const before = contentsOf(ana.workspace);
    const clock = new Map(ana.space.runtime.replica.clock);
    for (const some of [...edits.map(edit => [edit]).toSpliced(2, 1), edits]) {
      failing(ana, () => {
        for (const edit of some) {
          const shown = contentsOf(ana.workspace);
          edit();
          expect(contentsOf(ana.workspace), String(edit)).not.toEqual(shown);
        }
      });
      expect(contentsOf(ana.workspace), String(some)).toEqual(before);
    }
    await world.sleep(2000);
    expect(ana.space.runtime.replica.clock).toEqual(clock);

    let drafted: unknown;
    ana.space.document('own').transact(() => {
      for (const edit of edits) edit();
      drafted = contentsOf(ana.workspace);
    });
    expect(contentsOf(ana.workspace)).toEqual(drafted);
    await world.sleep(2000);
    for (const { workspace } of [ana, bo])
      expect(workspace.open('bookings', 'Courts').toJSON().slots[0]?.bookings[0]?.status).toBe('cancelled');
    const markdownOf = ({ workspace }: Program) => contentsOf(workspace).map(({ markdown }) => markdown);
    expect(markdownOf(bo)).toEqual(markdownOf(ana));
  }),
);

test('an inner transaction drops only its own edits, and subscribers hear of the rest once', () =>
  withPrograms(100, async open => {
    const ana = await open('Ana');
    const board = ana.workspace.create('board', 'Jobs');
    const seen: string[][] = [];
    board.subscribe(({ columns }) => seen.push(columns[0]?.cards.map(one => one.title + one.note) ?? []));
    failing(ana, () => board.addCard('To do', { title: 'None' }));
    ana.space.document('own').transact(() => {
      board.addCard('To do', { title: 'A' });
      board.updateCard('A', { note: '1' });
      failing(ana, () => board.updateCard('A', { title: 'B', note: '2' }));
      board.addCard('To do', { title: 'C' });
    });
    expect(seen).toEqual([['A1', 'C']]);
  }));

test('a document whose creation was rolled back takes no edit', () =>
  withPrograms(100, async open => {
    const ana = await open('Ana');
    let page: PageHandle | undefined;
    failing(ana, () => (page = ana.workspace.create('page', 'Notes')));
    expect(() => page?.rename('Log')).toThrow('does not exist');
    expect(() => page?.restore()).toThrow('does not exist');
    expect(ana.workspace.list()).toHaveLength(1);
  }));

test('the first page is one text to a transaction, whichever handle edits it', () =>
  withPrograms(100, async open => {
    const { space, workspace } = await open('Ana');
    const { text } = workspace.open('page', workspace.list()[0]?.id ?? '');
    space.document('own').transact(() => {
      space.page.set('ac');
      text.insert(1, 'b');
    });
    expect(space.page.toString()).toBe('abc');
  }));

test.each([1, 5])('a request for one of %i places stands or falls with its transaction', places =>
  withPrograms(100, async open => {
    const ana = await open('Ana');
    const sheet = ana.workspace.create('bookings', 'Trip', { offlineSignUp: true });
    sheet.addSlot('Bus', { places });
    const calls: Promise<unknown>[] = [];
    failing(ana, () => calls.push(sheet.request('Bus'), sheet.book('Bus')));
    const dropped = { status: 'rejected', reason: { name: 'WorkspaceError', reason: 'not-found' } };
    expect(await Promise.allSettled(calls.splice(0))).toMatchObject([dropped, dropped]);
    expect(sheet.toJSON().slots[0]?.bookings).toEqual([]);
    ana.space.document('own').transact(() => void calls.push(sheet.book('Bus')));
    expect(await Promise.all(calls)).toMatchObject([{ status: 'confirmed' }]);
  }),
);
