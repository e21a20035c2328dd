/** What a board and its cards say. */
import { countOf } from '../../../ui/quantities.ts';

const cardsOf = (count: number): string => countOf(count, 'card');

export const words = {
  boardName: 'Name of the board',
  placeholder: 'Untitled board',
  untitled: 'Untitled',
  untitledColumn: 'Untitled column',
  columnName: 'Name of the column',
  cards: cardsOf,
  more: (title: string): string => `${title}: more`,
  moveLeft: 'Move left',
  moveRight: 'Move right',
  deleteColumn: (cards: number): string => (cards === 0 ? 'Delete column' : `Delete with ${cardsOf(cards)}`),
  addCardTo: (column: string): string => `Add a card to ${column}`,
  addCard: 'Add a card',
  addColumn: 'Add a column',
  keys: 'Press Enter to open it, Space to pick it up, then arrow keys to move it.',
  card: 'card',
  workAs: 'Your name on cards',
  draft: (text: string): string => `Your unsent card: ${text}`,
  movedBy: (name: string): string => `${name} moved this`,

  due: (day: string, isOver: boolean): string => `${isOver ? 'Was due' : 'Due'} ${day}`,
  met: (day: string): string => `Done · ${day}`,
  comments: (count: number): string => countOf(count, 'comment'),
  archived: (count: number): string => `Archived (${String(count)})`,
  movedTo: (board: string): string => `Moved to ${board === '' ? 'another board' : `“${board}”`}`,
  filter: {
    label: 'Filter cards',
    short: 'Filter',
    person: (name: string): string => `Person: ${name}`,
    tag: (tag: string): string => `Tag: ${tag}`,
    remove: (filter: string): string => `Remove filter ${filter}`,
  },

  carrying: {
    pickedUp: (title: string): string =>
      `Picked up ${title}. Arrow keys move it, Space drops it, Escape puts it back.`,
    dropped: (title: string, column: string, place: string): string =>
      `Dropped ${title} in ${column}, ${place}.`,
    at: (column: string, place: string): string => `${column}, ${place}.`,
    putBack: 'Put back.',
    place: (place: number, of: number): string => `${String(place)} of ${String(of)}`,
  },

  opened: {
    label: 'Card',
    close: 'Close',
    gone: 'Someone deleted this card.',
    restore: 'Restore it',
    title: 'Title',
    column: 'Column',
    note: 'Note',
    tags: 'Tags',
    attach: 'Attach a file…',
    tagsLike: 'house, food',
    people: 'People',
    me: 'Me',
    assign: (name: string | undefined): string => `Assign to ${name ?? 'me'}`,
    delete: 'Delete card',
    moved: 'Someone moved this card to another board.',
    due: 'Due',
    done: 'Done',
    comments: 'Comments',
    comment: 'Comment',
    commentLike: 'Write a comment; @name tells someone',
    send: 'Send',
    remove: 'Remove',
    removeComment: (start: string): string => `Remove comment: ${start}`,
    archive: 'Archive',
    unarchive: 'Put back on the board',
    move: 'Move to…',
    board: 'Board',
    moveQuestion: {
      title: 'Move to another board',
      text: 'The card keeps its note, tags, people, due date and comments.',
      no: 'Cancel',
      yes: 'Move',
    },
  },
} as const;
