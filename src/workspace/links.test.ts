/** The labels of links follow what a program renames, in virtual time. */
import { expect, test, vi } from 'vitest';
import { withPrograms } from '../sim/year/programs.ts';
import { Note } from './model/notes.ts';

const link = (label: string, id: string, part = ''): string => `[${label}](peerloom:${id}${part})`;

test('a label that was the title follows a renaming, in pages and notes, also if another member wrote it', () =>
  withPrograms(100, async (open, world) => {
    const { workspace } = await open('Ana');
    const plan = workspace.create('page', '');
    plan.text.set('# Draft');
    plan.rename('Plan');
    const bo = await open('Bo');
    const text = (label: string): string => `${link(label, plan.id)} ${link('it', plan.id)}`;
    bo.workspace.create('page', 'Index').text.set(text('Plan'));
    await world.sleep(5000);
    plan.rename('A*');
    const index = workspace.open('page', 'Index');
    expect(index.text.toString()).toBe(text('A\\*'));

    index.text.set('');
    const board = workspace.create('board', 'Jobs');
    board.addCard('To do', { title: 'Read', note: text('A\\*') });
    plan.rename('');
    expect(board.toJSON().columns[0]?.cards[0]?.note).toBe(text('Draft'));
  }));

test('a link to a card follows too, and one that names it by its title gets its key', () =>
  withPrograms(100, async open => {
    const { space, workspace } = await open('Ana');
    const board = workspace.create('board', 'Jobs');
    const card = board.addCard('To do', { title: 'Paint' });
    space.page.set(link('Paint', board.id, '#paint'));
    for (const title of ['Sand', 'Varnish']) {
      board.updateCard(card, { title });
      expect(space.page.toString()).toBe(link(title, board.id, `#${card}`));
    }
  }));

test('labels follow at the end of a transaction, unless it throws', () =>
  withPrograms(100, async open => {
    const { space, workspace } = await open('Ana');
    const poll = workspace.create('poll', 'When?');
    space.page.set(link('When?', poll.id));
    const rename = (after: () => void): void =>
      space.document('own').transact(() => {
        poll.rename('Which day?');
        after();
      });
    expect(() => rename(() => space.page.delete(0, 999))).toThrow(RangeError);
    expect(space.page.toString()).toBe(link('When?', poll.id));
    rename(() => space.page.insert(space.page.length, '.'));
    expect(space.page.toString()).toBe(`${link('Which day?', poll.id)}.`);
  }));

test('renaming what nothing links to reads no note', () =>
  withPrograms(100, async open => {
    const board = (await open('Ana')).workspace.create('board', 'Jobs');
    const card = board.addCard('To do', { title: 'Paint', note: 'Two coats' });
    const read = vi.spyOn(Note.prototype, 'read');
    board.rename('Chores');
    board.updateCard(card, { title: 'Sand' });
    const { length } = read.mock.calls;
    read.mockRestore();
    expect(length).toBe(0);
  }));
