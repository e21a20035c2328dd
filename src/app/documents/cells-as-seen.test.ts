import { expect, test } from 'vitest';
import { viewerDate } from '../../ui/today.ts';
import { titleOfPage } from '../../workspace/model/titles.ts';
import { shownText } from '../../workspace/text/shown-text.ts';
import { cellReader } from './cell-values.ts';
import { cardOf } from './list-limits.ts';
import { rowsOfFile } from './list.ts';
import { cardsOfHtml } from './html/pasted-cards.ts';
import { listOfRows } from './table-list.ts';

const cardsOf = (csv: string) => listOfRows(rowsOfFile(csv)).items.map(cardOf);

test.for(['2*4*96 inch', '>10 people', String.raw`\\nas\_old\*`, '# 1'])(
  'the cell %s shows as written',
  cell => {
    expect(shownText(cardsOf(`Title,Note\nPlank,${cell}`)[0]!.note).text).toBe(cell);
  },
);

test('every column of labels gives tags', () => {
  expect(cardsOf('Summary,Labels,Labels\nJetty,wood,urgent')[0]!.tags).toEqual(['wood', 'urgent']);
});

test.for([
  ['2038-06-14T22:00:00-0500', '2038-06-15T03:00Z'],
  ['2038-06-14 01:00 +05:30', '2038-06-13T19:30Z'],
  ['June 14, 2038 11:30 PM (GMT-2)', '2038-06-15T01:30Z'],
] as const)('%s is due on the day that the person’s calendar shows then', ([cell, instant]) => {
  expect(cellReader('date', [cell])(cell)?.value).toBe(viewerDate(Date.parse(instant)));
});

test('a pasted checklist keeps its ticks, further lines and links', async () => {
  const { items } = await cardsOfHtml(
    '<ul><li><input type="checkbox" checked> Nets<br>the green ones</li><li><input type="checkbox"> Ask <a href="https://example.org/">Bo</a></li></ul>',
  );
  expect(items.map(cardOf)).toMatchObject([
    { title: 'Nets', isDone: true, note: 'the green ones' },
    { title: 'Ask Bo', note: '[Bo](https://example.org/)' },
  ]);
});

test('a page is named by its heading, however long its properties are', () => {
  const text = `---\nabout: ${'rope '.repeat(200)}\n---\n# Ropes`;
  expect(titleOfPage({ start: length => text.slice(0, length) })).toBe('Ropes');
});
