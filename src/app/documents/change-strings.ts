/** UI strings for what has changed since a person last saw a document. */
import { t, rich, type Tag } from '../../ui/messages.ts';

export const strings = {
  bar: t('unseen.bar', 'Changes since you looked'),
  summary: (count: number, names: string, day: string, b: Tag): unknown[] =>
    rich(
      'unseen.summary',
      '<b>{count, plural, one {# change} other {# changes}}</b> by {names} since {day}',
      { b, count, names, day },
    ),
  position: (number: number, count: number, what: string): string =>
    t('unseen.position', '{number} of {count}: {what}', { number, count, what }),
  changed: t('unseen.changed', 'changed since you looked'),
  next: t('unseen.next', 'Next'),
  done: t('unseen.done', 'Done'),
  putBack: t('unseen.putBack', 'Put back'),
  restore: t('unseen.restore', 'Restore'),
  deletedThis: (names: string, day: string): string =>
    t('unseen.deletedThis', '{names} deleted this {day}', { names, day }),
  wroteThis: (names: string, day: string): string =>
    t('unseen.wroteThis', '{names} wrote this {day}', { names, day }),
  movedThis: (names: string, day: string): string =>
    t('unseen.movedThis', '{names} moved this here {day}', { names, day }),
  movedHere: t('unseen.movedHere', 'Moved here'),
  picture: t('unseen.picture', 'Picture'),
  divider: t('unseen.divider', 'Divider'),
  hiddenText: t('unseen.hiddenText', 'Hidden text'),
  did: (kind: string, names: string, text: string): string =>
    t(
      'unseen.did',
      '{kind, select, moved {{names} moved “{text}”} ticked {{names} ticked “{text}”} unticked {{names} unticked “{text}”} bold {{names} made “{text}” bold} notBold {{names} removed the bold from “{text}”} italic {{names} made “{text}” italic} notItalic {{names} removed the italics from “{text}”} struck {{names} struck through “{text}”} linked {{names} made “{text}” a link} unlinked {{names} removed the link from “{text}”} relinked {{names} changed where “{text}” leads} heading {{names} made “{text}” a heading} item {{names} made “{text}” a list item} task {{names} made “{text}” a task} quote {{names} made “{text}” a quote} indented {{names} changed the indent of “{text}”} addedRow {{names} added the row “{text}”} deletedRow {{names} deleted the row “{text}”} movedRow {{names} moved the row “{text}”} addedColumn {{names} added the column “{text}”} deletedColumn {{names} deleted the column “{text}”} movedColumn {{names} moved the column “{text}”} addedPicture {{names} added a picture} deletedPicture {{names} deleted a picture} addedDivider {{names} added a divider} deletedDivider {{names} deleted a divider} hidden {{names} changed hidden text} other {{names} changed the style of “{text}”}}',
      { kind, names, text },
    ),
  wrote: (names: string, added: string): string =>
    t('unseen.wrote', '{names} wrote “{added}”', { names, added }),
  deleted: (names: string, removed: string): string =>
    t('unseen.deleted', '{names} deleted “{removed}”', { names, removed }),
  replaced: (names: string, removed: string, added: string): string =>
    t('unseen.replaced', '{names} replaced “{removed}” with “{added}”', { names, removed, added }),
  count: (count: number): string =>
    t('unseen.count', '{count, plural, one {# change} other {# changes}}', { count }),
  words: (count: number): string =>
    t('unseen.words', '{count, plural, one {# word} other {# words}}', { count }),
  createdBy: (names: string): string => t('unseen.createdBy', 'Created by {names}', { names }),
  deletedBy: (names: string): string => t('unseen.deletedBy', 'Deleted by {names}', { names }),
  history: t('unseen.history', 'History'),
  noHistory: t('unseen.noHistory', 'Nothing is recorded.'),
  unreadable: t('unseen.unreadable', 'The history cannot be shown.'),
  ofDocument: {
    renamed: t('unseen.renamed', 'Renamed'),
    moved: t('unseen.moved', 'Moved in the list of documents'),
    restored: t('unseen.restored', 'Restored'),
    changed: t('unseen.settings', 'Its details changed'),
  },
  ofPerson: (type: 'text' | 'answered' | 'booked' | 'cancelled' | 'discussed', name: string): string =>
    t(
      'unseen.ofPerson',
      '{type, select, text {{name} edited it} answered {{name} answered} booked {{name} asked for a place} cancelled {{name} cancelled a booking} other {{name} commented}}',
      { type, name },
    ),
  ofItem: (type: string, title: string): string =>
    t(
      'unseen.ofItem',
      '{type, select, added {“{title}” was added} deleted {“{title}” was deleted} moved {“{title}” was moved} title {Renamed to “{title}”} tags {“{title}” has other tags} people {“{title}” is assigned differently} comment {“{title}” has a comment} note {The note of “{title}” changed} counted {“{title}” was counted} done {“{title}” is done} archived {“{title}” was archived} other {“{title}” changed}}',
      { type, title },
    ),
  ofField: (type: string, field: string): string =>
    t(
      'unseen.ofField',
      '{type, select, added {The field “{field}” was added} deleted {The field “{field}” was deleted} other {The field “{field}” changed}}',
      { type, field },
    ),
  cell: (title: string, field: string, value: string): string =>
    t('unseen.cell', '“{title}”: {field} is now {value}', { title, field, value }),
  emptied: (title: string, field: string): string =>
    t('unseen.emptied', '“{title}”: {field} is now empty', { title, field }),
  assigned: (title: string, names: string): string =>
    t('unseen.assigned', '“{title}” is now assigned to {names}', { title, names }),
  unassigned: (title: string): string =>
    t('unseen.unassigned', '“{title}” is now assigned to nobody', { title }),
  renamedFrom: (what: 'card' | 'column', former: string, title: string): string =>
    t(
      'unseen.renamedFrom',
      '{what, select, column {The column “{former}” was renamed to “{title}”} other {The card “{former}” was renamed to “{title}”}}',
      { what, former, title },
    ),
  renamedOnBoard: (what: 'card' | 'column', title: string): string =>
    t(
      'unseen.renamedOnBoard',
      '{what, select, column {A column was renamed to “{title}”} other {A card was renamed to “{title}”}}',
      { what, title },
    ),
  movedTo: (title: string, column: string): string =>
    t('unseen.movedTo', '“{title}” was moved, and is in {column}', { title, column }),
  due: (title: string, day: string): string => t('unseen.due', '“{title}” is now due {day}', { title, day }),
} as const;
