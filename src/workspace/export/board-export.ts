/** A board as Markdown and as a table. */
import { literal, literalLines } from './literal.ts';
import { NestedMarkdown } from './nested-markdown.ts';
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

export function boardAsMarkdown(name: string, { columns }: Board, wording = stored): string {
  const notes = new NestedMarkdown();
  const lines = [`# ${literal(name)}`];
  for (const { title, cards } of columns) {
    lines.push('', `## ${literal(title) || wording.untitledColumn}`, '');
    for (const card of cards) {
      const about = [...card.tags, ...wording.factsOf(card)].map(literal).join(', ');
      lines.push(`- ${literal(card.title) || wording.untitled}${about === '' ? '' : ` (${about})`}`);
      const comments = Comments(card);
      for (const block of [notes.linesOf(Note(card)), comments === '' ? [] : literalLines(comments)]) {
        if (block.length > 0) lines.push('');
        // A note may have many thousand lines.
        for (const line of block) lines.push(line === '' ? '' : `  ${line}`);
      }
    }
  }
  return `${lines.concat(notes.definitions).join('\n')}\n`;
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
