/** A board as Markdown and as a table. */
import { literal, literalLines } from './literal.ts';
import type { Table } from './tables.ts';
import type { Board } from '../model/board.ts';

export function boardAsMarkdown(name: string, { columns }: Board): string {
  const lines = [`# ${literal(name)}`];
  for (const { title, cards } of columns) {
    lines.push('', `## ${literal(title) || 'Untitled column'}`, '');
    for (const card of cards) {
      const people = card.people.map(person => literal(person.name));
      const state = [
        ...(card.due === undefined ? [] : [`due ${card.due}`]),
        ...(card.isArchived ? ['archived'] : []),
      ];
      const about = [...card.tags.map(literal), ...people, ...state].join(', ');
      lines.push(`- ${literal(card.title) || 'Untitled'}${about === '' ? '' : ` (${about})`}`);
      if (card.note.trim() === '') continue;
      lines.push('');
      // A note may have many thousand lines.
      for (const line of literalLines(card.note)) lines.push(line === '' ? '' : `  ${line}`);
    }
  }
  return `${lines.join('\n')}\n`;
}

export function boardTables({ columns }: Board): readonly [cards: Table] {
  const rows = columns.flatMap(column =>
    column.cards.map(({ title, note, tags, people }) => [
      column.title,
      title,
      note,
      tags.join(', '),
      people.map(({ name }) => name).join(', '),
    ]),
  );
  return [{ name: 'Cards', head: ['Column', 'Card', 'Note', 'Tags', 'People'], rows }];
}
