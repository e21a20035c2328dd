/** UI strings for a board and its cards. */
import { t } from '../../../ui/messages.ts';
import { nameOf } from '../../../ui/names.ts';

export const strings = {
  boardName: t('board.boardName', 'Name of the board'),
  placeholder: t('board.placeholder', 'Untitled board'),
  tableName: t('board.tableName', 'Name of the table'),
  tablePlaceholder: t('board.tablePlaceholder', 'Untitled table'),
  layout: t('board.layout', 'Show as'),
  layouts: { table: t('board.layouts.table', 'Table'), board: t('board.layouts.board', 'Board') },
  untitled: t('board.untitled', 'Untitled'),
  untitledColumn: t('board.untitledColumn', 'Untitled column'),
  columnName: t('board.columnName', 'Name of the column'),
  cards: (count: number) =>
    t('board.cards', '{count, plural, one {{count} card} other {{count} cards}}', { count }),
  more: (title: string): string => t('board.more', '{title}: more', { title }),
  moveLeft: t('board.moveLeft', 'Move left'),
  moveRight: t('board.moveRight', 'Move right'),
  deleteColumn: (cards: number) =>
    t(
      'board.deleteColumn',
      '{cards, plural, =0 {Delete column} one {Delete with {cards} card} other {Delete with {cards} cards}}',
      { cards },
    ),
  addCardTo: (column: string): string => t('board.addCardTo', 'Add a card to {column}', { column }),
  addCard: t('board.addCard', 'Add a card'),
  addColumn: t('board.addColumn', 'Add a column'),
  keys: t('board.keys', 'Press Enter to open it, Space to pick it up, then arrow keys to move it.'),
  card: t('board.card', 'card'),
  draft: (text: string): string => t('board.draft', 'Your unsent card: {text}', { text }),
  movedBy: (name: string): string => t('board.movedBy', '{name} moved this', { name: nameOf(name) }),

  due: (day: string, isOver: boolean) =>
    t('board.due', '{isOver, select, true {Was due {day}} other {Due {day}}}', { isOver, day }),
  met: (day: string): string => t('board.met', 'Done · {day}', { day }),
  comments: (count: number): string =>
    t('board.comments', '{count, plural, one {{count} comment} other {{count} comments}}', { count }),
  archived: (count: number): string => t('board.archived', 'Archived ({count})', { count }),
  movedTo: (board: string) =>
    board === ''
      ? t('board.movedAway', 'Moved to another board')
      : t('board.movedTo', 'Moved to “{board}”', { board }),
  filter: {
    label: t('board.filter.label', 'Filter cards'),
    short: t('board.filter.short', 'Filter'),
    person: (name: string): string => t('board.filter.person', 'Person: {name}', { name: nameOf(name) }),
    tag: (tag: string): string => t('board.filter.tag', 'Tag: {tag}', { tag }),
    remove: (filter: string): string => t('board.filter.remove', 'Remove filter {filter}', { filter }),
  },

  carrying: {
    pickedUp: (title: string): string =>
      t(
        'board.carrying.pickedUp',
        'Picked up {title}. Arrow keys move it, Space drops it, Escape puts it back.',
        { title },
      ),
    dropped: (title: string, column: string, place: string): string =>
      t('board.carrying.dropped', 'Dropped {title} in {column}, {place}.', { title, column, place }),
    at: (column: string, place: string): string =>
      t('board.carrying.at', '{column}, {place}.', { column, place }),
    putBack: t('board.carrying.putBack', 'Put back.'),
    place: (place: number, of: number): string => t('board.carrying.place', '{place} of {of}', { place, of }),
  },

  opened: {
    label: t('board.opened.label', 'Card'),
    close: t('board.opened.close', 'Close'),
    gone: t('board.opened.gone', 'Someone deleted this card.'),
    restore: t('board.opened.restore', 'Restore it'),
    title: t('board.opened.title', 'Title'),
    column: t('board.opened.column', 'Column'),
    note: t('board.opened.note', 'Note'),
    tags: t('board.opened.tags', 'Tags'),
    attach: t('board.opened.attach', 'Attach a file…'),
    tagsLike: t('board.opened.tagsLike', 'house, food'),
    people: t('board.opened.people', 'People'),
    me: t('board.opened.me', 'Me'),
    assign: (name: string | undefined) =>
      name === undefined
        ? t('board.opened.assignToMe', 'Assign to me')
        : t('board.opened.assign', 'Assign to {name}', { name: nameOf(name) }),
    delete: t('board.opened.delete', 'Delete card'),
    moved: t('board.opened.moved', 'Someone moved this card to another board.'),
    archive: t('board.opened.archive', 'Archive'),
    unarchive: t('board.opened.unarchive', 'Put back on the board'),
    move: t('board.opened.move', 'Move to…'),
    board: t('board.opened.board', 'Board'),
    moveQuestion: {
      title: t('board.opened.moveQuestion.title', 'Move to another board'),
      text: t(
        'board.opened.moveQuestion.text',
        'The card keeps its note, tags, people, fields and comments.',
      ),
      no: t('board.opened.moveQuestion.no', 'Cancel'),
      yes: t('board.opened.moveQuestion.yes', 'Move'),
    },
  },
  dueToday: t('board.dueToday', 'Due today'),
  paper: {
    due: (day: string) => t('board.paper.due', 'due {day}', { day }),
    done: () => t('board.paper.done', 'done'),
    archived: () => t('board.paper.archived', 'archived'),
  },
} as const;
