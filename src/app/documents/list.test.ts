import { describe, expect, test } from 'vitest';
import { readText, noteOf, plainItem, rowsOfFile, type List } from './list.ts';
import { cutsOfBoard, fitItems, wholeNoteOf } from './list-limits.ts';
import { listOfRows } from './table-list.ts';

const listOfTable = (text: string) => listOfRows(rowsOfFile(text));
const titles = ({ items }: List) => items.map(({ title }) => title);
function listOfText(text: string): List {
  const read = readText(text);
  return 'rows' in read ? listOfRows(read) : read;
}

describe('a table', () => {
  const wanted = ['Brot', 'Käse', 'Milch'];
  test.each([
    ['commas', 'Name,Preis\nBrot,3.50\nKäse,12\nMilch,1.20\n'],
    ['semicolons, and decimal commas', 'Name;Preis\nBrot;3,50\nKäse;12,00\nMilch;1,20\n'],
    ['decimal commas in every row, and no names', 'Brot;3,50\nKäse;12,00\nMilch;1,20'],
    ['tabs', 'Name\tPreis\nBrot\t3,50\nKäse\t12\nMilch\t1,20'],
    ['bars', 'Name|Preis\nBrot|3,50\nKäse|12\nMilch|1,20'],
    ['a line for Excel', 'sep=;\nName;Preis\nBrot;3,50\nKäse;12,00\nMilch;1,20'],
    ['the line ends of Windows', 'Name;Preis\r\nBrot;3,50\r\nKäse;12,00\r\nMilch;1,20\r\n'],
    ['empty rows, and empty columns', '\n;Name;Preis\n\n;Brot;3,50\n;;\n;Käse;12,00\n;Milch;1,20\n;;\n'],
    ['the marks for code around it', '```csv\nName,Preis\nBrot,3.50\nKäse,12\nMilch,1.20\n```\n'],
    ['a row of groups above the names', 'Ware;;Lager\nName;Preis;Menge\nBrot;3,50;1\nKäse;12;2\nMilch;1;3'],
    ['a title without separators', 'Einkauf\nStand: Mai\nName;Preis\nBrot;3,50\nKäse;12\nMilch;1'],
    ['units and a total', 'Ware;Preis\n-;EUR\nBrot;3,50\nKäse;12\nMilch;1\nSumme;16,50'],
    ['its header twice', 'Name;Preis\nBrot;3\nName;Preis\nKäse;12\nMilch;1'],
    ['ids first', 'Nr;Ware\n1;Brot\n2;Käse\n3;Milch'],
    ['ids and a type first, and no header', 'A-1,food,Brot\nA-2,food,Käse\nA-3,food,Milch'],
    ['short rows first, and no header', 'Brot\nKäse,Markt\nMilch,Hof'],
    ['years as names', 'Name,2025,2026\nBrot,1,2\nKäse,3,4\nMilch,5,6'],
    [
      'the rows of Todoist',
      'TYPE,CONTENT\nmeta,view_style=list\nsection,Markt\ntask,Brot\nnote,frisch\ntask,Käse\ntask,Milch',
    ],
    ['quotes', '"Name","Preis"\n"Brot","3,50"\n"Käse","12"\n"Milch","1,20"'],
  ])('with %s', (_name, text) => {
    expect(titles(listOfTable(text))).toEqual(wanted);
  });

  test('a title above it is no item', () => {
    const list = listOfTable('Einkauf 2026;;\n;;\nName;Preis;Laden\nBrot;3,50;Markt\nKäse;4,00;Markt');
    expect(list.title).toBe('Einkauf 2026');
    expect(titles(list)).toEqual(['Brot', 'Käse']);
  });

  test('line ends and separators in quotes belong to their cell', () => {
    const list = listOfTable('Task,Notes\n"Book, then pay","First line\nsecond line"\nPack,');
    expect(titles(list)).toEqual(['Book, then pay', 'Pack']);
    expect(list.items.map(noteOf)).toEqual(['First line\nsecond line', '']);
  });

  test('columns with other programs’ names for our fields fill those fields', () => {
    const [card] = listOfTable(
      'Card Name,List Name,Labels,Members,Due\nPaint the boat,Doing,"sea, summer",Ana,2026-05-01',
    ).items;
    expect(card).toEqual({
      title: 'Paint the boat',
      group: 'Doing',
      tags: ['sea', 'summer'],
      people: ['Ana'],
      rest: [['Due', '2026-05-01']],
      card: { values: { due: '2026-05-01' }, covered: [0] },
      places: undefined,
    });
  });

  test.each([
    ['Due date', ['2038-04-03'], { due: '2038-04-03' }, ''],
    ['Fällig am', ['3.4.2038'], { due: '2038-04-03' }, ''],
    ['Deadline', ['April 3, 2038'], { due: '2038-04-03' }, ''],
    ['期限', ['2038年4月3日'], { due: '2038-04-03' }, ''],
    ['Due', ['03/Apr/38 9:30 AM'], { due: '2038-04-03' }, 'Due: 03/Apr/38 9:30 AM'],
    ['Due', ['3/4/2038', '13/4/2038'], { due: '2038-04-03' }, ''],
    ['Due', ['3/4/2038', '4/13/2038'], { due: '2038-03-04' }, ''],
    ['Due', ['3/4/2038'], undefined, 'Due: 3/4/2038'],
    ['Due', ['3 Apr 10:30'], undefined, 'Due: 3 Apr 10:30'],
    ['Due', ['2038-02-30'], undefined, 'Due: 2038-02-30'],
    ['Due', ['April 3, 2038 → May 1, 2038'], undefined, 'Due: April 3, 2038 → May 1, 2038'],
    ['Done', ['TRUE'], { isDone: true }, ''],
    ['Done', ['no'], {}, ''],
    ['Done', ['half'], undefined, 'Done: half'],
    ['Completed At', ['2038-04-03'], { isDone: true }, 'Completed At: 2038-04-03'],
    ['Archived', ['yes'], { isArchived: true }, ''],
  ])('the column %s with %j gives a card %j, and loses nothing', (name, cells, values, note) => {
    const { items, remarks } = listOfTable(
      [`Task,${name}`, ...cells.map(cell => `Paint,"${cell}"`)].join('\n'),
    );
    expect([items[0]!.card?.values, noteOf(items[0]!)]).toEqual([values, note]);
    expect(items[0]!.rest).toEqual([[name, cells[0]]]);
    expect(remarks).toHaveLength(values === undefined ? 1 : 0);
  });

  test('the apostrophe with which our CSV export escapes formulas is removed on import', () => {
    expect(titles(listOfTable("Card,Note\n'=1+1,\n'-5 °C,\n'tis,"))).toEqual(['=1+1', '-5 °C', "'tis"]);
  });

  test('whole numbers are read however they are written, and names alone are no item', () => {
    const { items } = listOfTable('Slot;Seats\nKayak;4,0\nSUP;２');
    expect(items.flatMap(({ cells = {} }) => Object.values(cells))).toEqual([4, 2]);
    expect(listOfTable('Title,Status,Notes\n').items).toEqual([]);
  });

  test('no cell is lost on a card', () => {
    const [item] = listOfTable('Item,Status,Quantity,Owner,Tags,Shop\nRope,Doing,3,Ana,sea,Pier').items;
    expect(Object.values(item!.cells!)).toEqual([3, 'Pier']);
    expect(item).toMatchObject({ title: 'Rope', group: 'Doing', tags: ['sea'], people: ['Ana'] });
  });

  test('a first row that may be an item is not taken for a header', () => {
    expect(titles(listOfTable('Ana,Harbour\nBo,Station'))).toEqual(['Ana', 'Bo']);
  });
});

describe('copied text', () => {
  test.each([
    ['lines', 'Ana\nBo\nCai', ['Ana', 'Bo', 'Cai']],
    ['points', '• Ana\n• Bo\n\n• Cai', ['Ana', 'Bo', 'Cai']],
    ['numbers and boxes', '1. Ana\n2) Bo\n- [ ] Cai\n- [x] Dee', ['Ana', 'Bo', 'Cai', 'Dee']],
    ['one row of a spreadsheet', 'Ana\tBo\tCai', ['Ana', 'Bo', 'Cai']],
    ['one column of a spreadsheet', 'Ana\r\nBo\r\nCai\r\n', ['Ana', 'Bo', 'Cai']],
    ['cells', 'Ana\t3\nBo\t4', ['Ana', 'Bo']],
    ['lines with commas', 'Fri, 12 March\nSat, 13 March', ['Fri, 12 March', 'Sat, 13 March']],
    ['a table with names', 'Name;Seats\nKayak;4\nCanoe;2', ['Kayak', 'Canoe']],
    ['days', '4. März\n11. März\n18. 3. 2027', ['4. März', '11. März', '18. 3. 2027']],
    ['days that count', '1. Mai\n2. Mai 9:00', ['1. Mai', '2. Mai 9:00']],
    ['ordinals', '1. Stock\n2. Stock', ['1. Stock', '2. Stock']],
    ['signs', '- 5 °C\n+ 3 °C', ['- 5 °C', '+ 3 °C']],
    ['the bullets of Word', '•\tAna\n•\tBo', ['Ana', 'Bo']],
    ['indented lines', '- Ana\n\t- Bo', ['Ana', 'Bo']],
    ['a date before the words', '2027-05-01\tRow\n2027-05-02\tSail', ['Row', 'Sail']],
    ['times and dashes', '9:20 – 10:00\n10:20 – 11:00', ['9:20 – 10:00', '10:20 – 11:00']],
  ])('%s', (_name, text, wanted) => {
    expect(titles(listOfText(text))).toEqual(wanted);
  });
});

test.each(['"Gull" needs paint', '"Gull needs paint'])('the stray quote of %s swallows no row', cell => {
  const list = listOfTable(`Task,Owner\n${cell},Bo\n"Count, then ""pack""",Cai\nCall,Dee`);
  expect(titles(list)).toEqual([cell, 'Count, then "pack"', 'Call']);
  expect(list.remarks).toEqual([expect.stringContaining(cell)]);
});

test('whatever a limit cuts off is reported', () => {
  const long = 'a'.repeat(201);
  const slots = Object.entries({ Concert: 500, Closed: 0, [long]: 2 });
  const { items, cuts } = fitItems(
    'bookings',
    slots.map(([title, places]) => ({ ...plainItem(title), places })),
  );
  expect(items.map(({ title }) => title)).toEqual(['Concert', long]);
  expect(cuts).toEqual([
    'Cut to 400 places: “Concert, 500”.',
    'Left out, with 0 places: “Closed”.',
    `Names cut to 200 characters: “${'a'.repeat(40)}…”.`,
  ]);
  const card = { title: long, note: 'b'.repeat(20_000), tags: [], people: [] };
  expect(wholeNoteOf(card)).toContain(long);
  expect(cutsOfBoard([{ title: '', cards: [card] }]).join()).toMatch(/^Titles cut.*Notes cut to 20,000/);
});
