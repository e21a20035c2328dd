/** A board as Markdown and as a table. */
import { shownText } from '../text/shown-text.ts';
import { literal, literalLines } from './literal.ts';
import type { Table } from './tables.ts';
import type { Board, Card } from '../model/board.ts';
import { cardFields, columnsOf, describe } from '../model/fields.ts';

const { Note, Comments, Tags: _tags, People: _people, ...stateFields } = cardFields;

/** Paper is in the app's language. Exports use `stored`. */
interface Wording {
  readonly untitled: string;
  readonly untitledColumn: string;
  /** A card's people and state. */
  readonly factsOf: (card: Card) => string[];
}
const stored: Wording = {
  untitled: 'Untitled',
  untitledColumn: 'Untitled column',
  factsOf: card => [
    ...card.people.map(({ name }) => name),
    ...describe(stateFields, card).map(text => text.toLowerCase().replace(/: yes$|:/, '')),
  ],
};

/** With the notes as people see them. */
export const boardAsPaper = (name: string, board: Board, wording = stored): string =>
  boardAsMarkdown(name, board, text => shownText(text, { hasMarkers: true, labels: 'all' }).text, wording);

export function boardAsMarkdown(
  name: string,
  { columns }: Board,
  shown = (text: string) => text,
  wording = stored,
): string {
  const lines = [`# ${literal(name)}`];
  for (const { title, cards } of columns) {
    lines.push('', `## ${literal(title) || wording.untitledColumn}`, '');
    for (const card of cards) {
      const about = [...card.tags, ...wording.factsOf(card)].map(literal).join(', ');
      lines.push(`- ${literal(card.title) || wording.untitled}${about === '' ? '' : ` (${about})`}`);
      const text = [shown(Note(card)), Comments(card)].filter(Boolean).join('\n\n');
      if (text.trim() === '') continue;
      lines.push('');
      // A note may have many thousand lines.
      for (const line of literalLines(text)) lines.push(line === '' ? '' : `  ${line}`);
    }
  }
  return `${lines.join('\n')}\n`;
}

export function boardTables({ columns }: Board): readonly [cards: Table] {
  const { head, cells } = columnsOf<Card>(
    cardFields,
    columns.flatMap(({ cards }) => cards),
    ['Note', 'Tags', 'People'],
  );
  const rows = columns.flatMap(({ title, cards }) => cards.map(card => [title, card.title, ...cells(card)]));
  return [{ name: 'Cards', head: ['Column', 'Card', ...head], rows }];
}
