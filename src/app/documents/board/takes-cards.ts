import type { Editing } from '../editing.ts';
import { takesLists } from '../takes-lists.ts';

/** Adds a pasted list to a board, as one undo step. `column`: the key of the column for cards that name none. */
export const takesCards = (editing: Editing, column?: string) =>
  takesLists(
    'board',
    (items, { addCards }, _remarks, form) =>
      editing.addAll(() => addCards(editing.values, items, { column, form })),
    editing.values,
  );
