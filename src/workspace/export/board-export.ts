/** A board as Markdown and as a table. */
import { literal, literalLines } from './literal.ts';
import { NestedMarkdown } from './nested-markdown.ts';
import { tableOfMarkdown, type Cell as TableCell, type Table } from './tables.ts';
import { ownCellsOf, valueIn, type Card, type WholeBoard } from '../model/board.ts';
import { isBuiltIn, storedNameOf, titleFieldId, type Field } from '../model/board-fields.ts';
import { cellAs, isFile, isPicture, textOfCell, type Cell } from '../model/cells.ts';
import { cardFields, columnsOf, describe } from '../model/fields.ts';

const { Note, Comments, Tags, People, ...stateFields } = cardFields;

/** Paper is in the app's language. Exports use `stored`. */
interface Wording {
  readonly untitled: string;
  readonly untitledColumn: string;
  /** A card's people and state. */
  readonly factsOf: (card: Card) => string[];
  readonly nameOf: (field: Field) => string;
  readonly textOf: (field: Field, cell: Cell) => string;
}
const stored: Wording = {
  untitled: 'Untitled',
  untitledColumn: 'Untitled column',
  factsOf: card => [
    ...card.people.map(({ name }) => name),
    ...describe(stateFields, card).map(text => text.toLowerCase().replace(/: yes$|:/, '')),
  ],
  nameOf: storedNameOf,
  textOf: (_, { value }) => textOfCell(value),
};

const cardsOf = ({ columns }: WholeBoard): Card[] => columns.flatMap(({ cards }) => cards);

/** Its one column means nothing, and is left out. */
const isPlainTable = ({ isTable, columns }: WholeBoard): boolean => isTable && columns.length <= 1;

/** Without the built-in ones that nobody has used or asked for. */
const usedFields = (fields: readonly Field[], cards: readonly Card[]): Field[] =>
  fields.filter(
    field =>
      field.id === titleFieldId ||
      field.nodes.length > 0 ||
      cards.some(card => valueIn(card, field) !== undefined),
  );

function markdownOfCell(field: Field, cell: Cell | undefined, wording: Wording): string {
  if (cell === undefined) return '';
  const { value } = cell;
  const text = literal(wording.textOf(field, cell).replace(/\s*\n\s*/g, ' '));
  return isFile(value) ? `${isPicture(value) ? '!' : ''}[${text}](${value.address})` : text;
}

export function boardAsMarkdown(name: string, board: WholeBoard, wording = stored): string {
  const notes = new NestedMarkdown();
  const lines = [`# ${literal(name)}`];
  const addCard = (card: Card, fields: readonly Field[]): void => {
    const cells = ownCellsOf(card, fields).map(
      ([field, cell]) => `${literal(wording.nameOf(field))}: ${markdownOfCell(field, cell, wording)}`,
    );
    const about = [...[...card.tags, ...wording.factsOf(card)].map(literal), ...cells].join(', ');
    lines.push(`- ${literal(card.title) || wording.untitled}${about === '' ? '' : ` (${about})`}`);
    const comments = Comments(card);
    for (const block of [notes.linesOf(Note(card)), comments === '' ? [] : literalLines(comments)]) {
      if (block.length > 0) lines.push('');
      // A note may have many thousand lines.
      for (const line of block) lines.push(line === '' ? '' : `  ${line}`);
    }
  };
  if (isPlainTable(board)) {
    const cards = cardsOf(board);
    const fields = usedFields(board.fields, cards);
    const head = fields.map(field => literal(wording.nameOf(field)));
    const rows = cards.map(card =>
      fields.map(field => markdownOfCell(field, cellAs(field.type, valueIn(card, field)), wording)),
    );
    lines.push('', tableOfMarkdown([head, ...rows]).join('\n'));
    // What no cell can hold follows as a list.
    const others = cards.filter(card => [Note, Comments, Tags, People].some(read => read(card) !== ''));
    if (others.length > 0) lines.push('');
    for (const card of others) addCard(card, []);
  } else
    for (const { title, cards } of board.columns) {
      lines.push('', `## ${literal(title) || wording.untitledColumn}`, '');
      for (const card of cards) addCard(card, board.fields);
    }
  return `${lines.concat(notes.definitions).join('\n')}\n`;
}

/** A value that does not fit its field is text. */
export function tableCellOf(type: Field['type'], cell: Cell | undefined): TableCell {
  if (cell === undefined) return '';
  const { value, fits } = cell;
  if (!fits || typeof value === 'object') return textOfCell(value);
  return type === 'date' ? { wallDate: textOfCell(value) } : value;
}

export function boardTables(board: WholeBoard): readonly [cards: Table] {
  const cards = cardsOf(board);
  const [title, ...fields] = usedFields(board.fields, cards);
  const typed = (some: readonly Field[]) => ({
    head: some.map(storedNameOf),
    cells: (card: Card) =>
      some.map(field => tableCellOf(field.type, cellAs(field.type, valueIn(card, field)))),
  });
  const comments = columnsOf<Card>({ Comments }, cards);
  const isPlain = isPlainTable(board);
  // On a board, the columns of every export come first.
  const parts = isPlain
    ? [typed(fields), columnsOf<Card>({ Note, Tags, People }, cards), comments]
    : [
        columnsOf<Card>({ Note, Tags, People }, cards, ['Note', 'Tags', 'People']),
        typed(fields.filter(isBuiltIn)),
        comments,
        typed(fields.filter(field => !isBuiltIn(field))),
      ];
  const ifBoard = (text: string): string[] => (isPlain ? [] : [text]);
  const titleName = (title?.name ?? '') || (isPlain ? 'Title' : 'Card');
  const rows = board.columns.flatMap(column =>
    column.cards.map(card => [
      ...ifBoard(column.title),
      card.title,
      ...parts.flatMap(({ cells }): TableCell[] => cells(card)),
    ]),
  );
  return [
    { name: 'Cards', head: [...ifBoard('Column'), titleName, ...parts.flatMap(({ head }) => head)], rows },
  ];
}
