/** Fits imported items to the limits of boards, polls and booking sheets, and reports what was cut. */
import { placesMax } from '../../services/bookings/booking-sheet.ts';
import { titleLengthMax } from '../../base/values.ts';
import type { ListKind } from '../../base/document-kinds.ts';
import { assertNever } from '../../base/assert.ts';
import { cardCommentLengthMax } from '../../workspace/model/card-comments.ts';
import { examples } from './examples.ts';
import type { BoardContent, Content, IncomingCard } from './incoming.ts';
import { noteOf, type ListItem } from './list.ts';
import { noteLengthMax } from '../../workspace/model/notes.ts';
import { numberOf } from '../../ui/format.ts';
import { withLocalDates } from '../../ui/wall-dates.ts';
import { listStrings } from './list-strings.ts';
import { literalText } from '../../workspace/text/stored-text.ts';
import { cellLengthMax } from '../../workspace/model/cells.ts';

const sentence = (cut: keyof typeof listStrings.cut, max: number, texts: readonly string[]): string[] =>
  texts.length === 0 ? [] : [listStrings.cut[cut](numberOf(max), examples(texts.map(withLocalDates)))];
const tooLong = (texts: readonly string[]): string[] =>
  [...new Set(texts)].filter(text => text.length > titleLengthMax);

const titleOf = ({ title }: ListItem): string => title;

export const cardOf = (item: ListItem): IncomingCard => ({
  title: item.title,
  note: item.isMarkdown === true ? noteOf(item) : literalText(noteOf(item)),
  tags: item.tags,
  people: item.people,
  ...item.card?.values,
  ...(item.cells && { cells: item.cells }),
});

/** A title that is too long also stands whole at the start of the note. */
export const wholeNoteOf = ({ title, note }: IncomingCard): string =>
  title.length > titleLengthMax ? `${literalText(title)}\n\n${note}`.trimEnd() : note;

/** `noteMax`: only cards from a list have their notes cut. */
export function cutsOfBoard(columns: BoardContent['columns'], noteMax = noteLengthMax): string[] {
  const cards = columns.flatMap(column => column.cards);
  const titles = (test: (card: IncomingCard) => boolean): string[] =>
    cards.filter(test).map(({ title }) => title);
  return [
    ...sentence(
      'titles',
      titleLengthMax,
      titles(({ title }) => title.length > titleLengthMax),
    ),
    ...sentence(
      'notes',
      noteMax,
      titles(card => wholeNoteOf(card).length > noteMax),
    ),
    ...sentence(
      'comments',
      cardCommentLengthMax,
      titles(({ comments = [] }) => comments.some(({ text }) => text.length > cardCommentLengthMax)),
    ),
    ...sentence(
      'cells',
      cellLengthMax,
      titles(({ cells = {} }) =>
        Object.values(cells).some(value => typeof value === 'string' && value.length > cellLengthMax),
      ),
    ),
    ...sentence(
      'tags',
      titleLengthMax,
      tooLong([...columns.map(({ title }) => title), ...cards.flatMap(({ tags }) => tags)]),
    ),
  ];
}

/** The items that a document of this kind can hold, and sentences about what it cuts. */
export function fitItems(
  kind: ListKind,
  all: readonly ListItem[],
): { items: readonly ListItem[]; cuts: string[] } {
  switch (kind) {
    case 'board':
      return {
        items: all,
        cuts: cutsOfBoard(all.map(item => ({ title: item.group, cards: [cardOf(item)] }))),
      };
    case 'poll':
      return { items: all, cuts: sentence('answers', titleLengthMax, tooLong(all.map(titleOf))) };
    case 'bookings':
      return fitSlots(all);
    default:
      return assertNever(kind);
  }
}

function fitSlots(all: readonly ListItem[]): ReturnType<typeof fitItems> {
  const items = all.filter(({ places }) => places !== 0);
  const cuts = [
    ...sentence(
      'places',
      placesMax,
      items
        .filter(({ places = 1 }) => places > placesMax)
        .map(({ title, places }) => `${title}, ${String(places)}`),
    ),
    ...sentence('noPlaces', 0, all.filter(({ places }) => places === 0).map(titleOf)),
    ...sentence('names', titleLengthMax, tooLong(items.map(titleOf))),
  ];
  return { items, cuts };
}

/** The same for a file's content. `into`: the kind of the document that takes a list, unless it is new. */
export function fitContent(content: Content, into: ListKind = 'board'): ReturnType<typeof fitItems> {
  if (content.kind === 'list') return fitItems(into, content.items);
  return { items: [], cuts: content.kind === 'board' ? cutsOfBoard(content.columns, Infinity) : [] };
}
