/**
 * Editor commands on two real replicas that are apart. When they meet, both repair at once.
 */
import { ensureSyntaxTree } from '@codemirror/language';
import { EditorState, type TransactionSpec } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import * as fc from 'fast-check';
import { micromark } from 'micromark';
import { gfmTable, gfmTableHtml } from 'micromark-extension-gfm-table';
import { gfmTaskListItem, gfmTaskListItemHtml } from 'micromark-extension-gfm-task-list-item';
import { expect, test } from 'vitest';
import type { DocumentId } from '../../../base/ids.ts';
import { sequentialChanges } from '../../../space/codemirror/text-changes.ts';
import { readReview } from '../../model/review.ts';
import { emphasize } from '../../../app/editor/emphasis.ts';
import { lineMarks, setLineStyle, type LineStyle } from '../../../app/editor/line-styles.ts';
import { linkTo } from '../../../app/editor/link-edits.ts';
import { language } from '../../../app/editor/markdown.ts';
import { writeStructure } from '../../../app/editor/table-binding.ts';
import { cellIn, tableIn, textsIn } from '../../../app/editor/table-cells.ts';
import * as tables from '../../../app/editor/table-edits.ts';
import { taskKeys } from '../../../app/editor/tasks.ts';
import type { PageSession } from '../../../app/session/document-session.ts';
import { joinDisplaced } from '../tables/displaced-text.ts';
import { revertEdit } from '../tables/undo.ts';
import { twoDevices } from '../../../app/testing/two-devices.ts';
import { openConflicts } from '../../../space/pages/conflicts.ts';
import { resolveConflict } from '../conflicts.ts';
import { enter } from '../../../app/editor/block-keys.ts';

interface Action {
  readonly name: string;
  readonly run: (page: PageSession) => void;
}

/** Selects `words` and runs a command. */
const on = (words: string, name: string, command: (view: EditorView) => unknown): Action => ({
  name: `${name} at ${words}`,
  run(page) {
    const anchor = page.text().indexOf(words);
    const opened = EditorState.create({
      doc: page.text(),
      selection: { anchor, head: anchor + words.length },
      extensions: language,
    });
    ensureSyntaxTree(opened, opened.doc.length, Infinity);
    const { state } = opened.update();
    const dispatch = (spec: TransactionSpec): void => {
      const transaction = state.update(spec);
      const { changes, newDoc } = transaction;
      if (!writeStructure(page, transaction)) page.edit(sequentialChanges(changes, state.doc, newDoc), true);
    };
    command({ state, dispatch } as EditorView);
  },
});
const tick = (words: string) => on(words, 'tick', taskKeys[0]!.run);
const style = (words: string, name: LineStyle) =>
  on(words, name, view => view.dispatch(setLineStyle(view.state, name)));
const bold = (words: string) => on(words, 'bold', emphasize('bold'));
const link = (words: string, host: string) =>
  on(words, `link ${host}`, view => linkTo(view, `https://${host}.example`));
const retype = (words: string, text: string) =>
  on(words, `type "${text}"`, view => view.dispatch(view.state.replaceSelection(text)));
/** Changes only the letters that differ, as a cell does. */
const correct = (words: string, text: string): Action => ({
  name: `correct ${words} to "${text}"`,
  run: page => page.replace(page.text().indexOf(words), page.text().indexOf(words) + words.length, text),
});
const inTable = (words: string, name: string, edit: tables.TableEdit, typed?: string) =>
  on(words, name, view => {
    const { state } = view;
    const text = state.doc.toString();
    const cell = cellIn(
      state.doc,
      tableIn(state.doc, { from: text.indexOf('|'), to: text.lastIndexOf('|') + 1 }),
      state.selection.main.from,
    );
    const spec = edit(state, cell);
    if (spec === undefined) return;
    const first = state.update(spec);
    view.dispatch({
      annotations: spec.annotations ?? [],
      changes: first.changes.compose(
        first.state.changes({ from: first.newSelection.main.head, insert: typed ?? '' }),
      ),
    });
  });

type Case = readonly [text: string, ana: Action, bo: Action, boAfterFirstRepair?: Action];

/** Each case gets a page of its own. */
function merge(cases: readonly Case[]) {
  const { ana, bo, meet } = twoDevices();
  const ids = cases.map((_, at) => (at + 1).toString(16).padStart(32, '0') as DocumentId);
  const textsOf = (session = ana) => ids.map(id => session.pageOf(id).text());
  cases.forEach(([text], at) => ana.pageOf(ids[at]!).replace(0, 0, text));
  meet();
  cases.forEach(([, first, second], at) => {
    first.run(ana.pageOf(ids[at]!));
    second.run(bo.pageOf(ids[at]!));
  });
  const written = [textsOf(ana), textsOf(bo)];
  const settle = (): string[] => {
    // The second meeting removes what both devices inserted at the first. A third must change nothing.
    meet();
    cases.forEach(([, , , later], at) => later?.run(bo.pageOf(ids[at]!)));
    meet();
    const texts = textsOf();
    meet();
    expect([textsOf(ana), textsOf(bo)]).toEqual([texts, texts]);
    expect(openConflicts(bo)).toEqual(openConflicts(ana));
    return texts;
  };
  return { ana, bo, ids, written, settle, texts: settle() };
}

const prose =
  '# Plan\n\nOrder seven new nets for 120 euros\n\nAsk **the whole club** about [boats](https://old.example)\n\n- [ ] Paint hull\n- [x] Mend sails\n\nEnd';
/** A value begins with the letter of its heading, followed by the number of its row. */
const table =
  'Costs\n\n| A | B | C |\n| --- | --- | --- |\n| a100 | b100 | c100 |\n| a200 | b200 | c200 |\n| a300 | b300 | c300 |';

const deleteLine = (words: string) =>
  on(words, 'delete line', view => {
    const { from, to } = view.state.doc.lineAt(view.state.selection.main.from);
    view.dispatch({ changes: { from, to: to + 1 } });
  });

const proseActions = (words: string): Action[] => [
  ...(Object.keys(lineMarks) as LineStyle[]).map(name => style(words, name)),
  tick(words),
  deleteLine(words),
  on(words, 'new line', view => {
    const { state } = view.state.update({
      selection: { anchor: view.state.doc.lineAt(view.state.selection.main.from).to },
    });
    const dispatch = (spec: TransactionSpec): void => {
      const first = state.update(spec);
      view.dispatch({
        changes: first.changes.compose(first.state.update(first.state.replaceSelection('Next')).changes),
      });
    };
    if (!enter({ state, dispatch } as EditorView)) dispatch(state.replaceSelection('\n'));
  }),
  bold(words),
  on(words, 'italic', emphasize('italic')),
  on(words, 'table', view => view.dispatch(tables.insertTable(view.state))),
  ...['one', 'two'].map(host => link(words, host)),
  ...['150', 'some more'].map(text => retype(words, text)),
  ...[`${words.slice(0, -1)}5`, `9${words.slice(1)}`].map(text => correct(words, text)),
];
const tableActions = (value: string, side: number): Action[] => [
  ...([0, 1] as const).flatMap(at => [
    inTable(value, `add row ${String(at)}`, tables.addRow(at), `${value[0]!}${String(7 + side)}00`),
    inTable(value, `add column ${String(at)}`, tables.addColumn(at), 'XY'[side]),
  ]),
  ...([-1, 1] as const).flatMap(by => [
    inTable(value, `move row ${String(by)}`, tables.moveRow(by)),
    inTable(value, `move column ${String(by)}`, tables.moveColumn(by)),
  ]),
  inTable(value, 'delete row', tables.deleteRow),
  inTable(value, 'delete column', tables.deleteColumn),
  inTable(value, 'delete table', tables.deleteTable),
  inTable(value, 'write below', tables.leaveTable(true), `Agreed `),
  inTable(
    value,
    'paste',
    tables.fillCells([[`${value}1`], [`${value[0]!}${String(Number(value[1]) + 1)}11`]]),
  ),
  bold(value),
  ...['50', '08'].map(end => correct(value, value.slice(0, 2) + end)),
  correct(value, ''),
];

function pairs(text: string, places: readonly string[], actions: typeof tableActions): Case[] {
  const actionsOf = (side: number) => places.flatMap(place => actions(place, side));
  const seconds = actionsOf(1);
  return actionsOf(0).flatMap(first => seconds.map((second): Case => [text, first, second]));
}
const pairsByPlace = [
  pairs(prose, ['Order', 'Order seven', 'seven new'], proseActions),
  pairs(prose, ['120', 'euros'], proseActions),
  pairs(prose, ['the', 'whole', 'the whole club', 'boats'], proseActions),
  pairs(prose, ['Paint', 'Paint hull', 'Mend'], proseActions),
  pairs(table, ['a100', 'b100', 'b200', 'c300'], tableActions),
  pairs(table, ['b300', 'c300'], tableActions),
];
const anyPair = fc.oneof(...pairsByPlace.map(all => fc.nat(all.length - 1).map(at => all[at]!)));

/** What a reader sees, by another parser than the editor's. */
const shownText = (text: string): string =>
  micromark(text, {
    extensions: [gfmTable(), gfmTaskListItem()],
    htmlExtensions: [gfmTableHtml(), gfmTaskListItemHtml()],
  }).replace(/<[^>]*>/g, '');
const wordsIn = (text: string): string[] => shownText(text).match(/\w+/g) ?? [];

function faultsOf(text: string, versions: readonly string[], base: string, offered: string): string[] {
  const faults: string[] = [
    ...(shownText(text).match(/[*_#|[\]()-]+|&gt;|\d\. /g) ?? []),
    ...(text.match(/\*{4}|^(?:(?:[-#]+|1\.) ){2}/gm) ?? []),
  ];
  const [now, old, sides] = [wordsIn(text), wordsIn(base), versions.map(wordsIn)];
  faults.push(...now.filter(word => !sides.flat().includes(word)).map(word => `invented ${word}`));
  const wanted = sides.flat().filter(word => !old.includes(word) || sides.every(side => side.includes(word)));
  faults.push(
    ...wanted.filter(word => !now.includes(word) && !offered.includes(word)).map(word => `lost ${word}`),
  );
  for (const lines of text.match(/(?:^\|.*\n?)+/gm) ?? []) {
    const [head = [], ...rows] = lines.trim().replaceAll('*', '').split('\n').map(textsIn);
    if (rows.some(row => row.length !== head.length)) faults.push('ragged');
    const values = rows.slice(1).flat().filter(Boolean);
    if (values.some((value, at) => values.indexOf(value) < at && value[1] !== '4')) faults.push('doubled');
    for (const row of rows.slice(1)) {
      if (row.some((value, at) => value !== '' && !value.startsWith(head[at]?.toLowerCase() ?? '?')))
        faults.push('wrong column');
      if (new Set(row.filter(Boolean).map(value => value[1])).size > 1) faults.push('wrong row');
    }
  }
  return faults;
}

function expectSoundMerges(wanted: readonly Case[]): void {
  const all = [...wanted];
  const failures: string[] = [];
  while (all.length > 0) {
    const cases = all.splice(0, 50);
    const { ana, ids, written, texts } = merge(cases);
    const [conflicts, notices] = [openConflicts(ana), joinDisplaced(ana, readReview(ana.catalogue.document))];
    for (const [at, [base, first, second]] of cases.entries()) {
      const marked = conflicts.filter(({ documentId }) => documentId === ids[at]);
      const offered = [
        ...marked.flatMap(({ versions }) => versions),
        ...notices.filter(({ target }) => target.documentId === ids[at]),
      ];
      // Whichever side is picked at the marked positions, the page must be sound.
      const faults = [0, 1].flatMap(side => {
        const picked = marked.reduceRight(
          (text, { from, to, versions }) => text.slice(0, from) + versions[side]!.text + text.slice(to),
          texts[at]!,
        );
        return faultsOf(
          picked,
          written.map(one => one[at]!),
          base,
          offered.map(({ text }) => text).join(),
        );
      });
      const lines = texts[at]!.split('\n').filter(line => !base.split('\n').includes(line));
      if (faults.length > 0)
        failures.push(`${first.name} + ${second.name}: ${[...new Set(faults)].join()} in ${lines.join('⏎')}`);
    }
  }
  expect(failures.slice(0, 40), `${String(failures.length)} pairs failed`).toEqual([]);
}

test(
  'after any two commands at once no syntax shows, tables are rectangular, and no value is invented or lost unmarked',
  { tags: 'slow' },
  async () => {
    expectSoundMerges(await fc.sample(fc.noBias(anyPair), { numRuns: 300 }));
  },
);

test.for([...pairsByPlace.keys()])(
  'every pair of concurrent commands at position %i merges without visible syntax, ragged tables or lost values',
  { tags: 'slow' },
  place => {
    expectSoundMerges(pairsByPlace[place]!);
  },
);

const pasted = inTable('a100', 'paste', tables.fillCells([['a111'], ['a211']]));
const writtenBelow = inTable('c300', 'write below', tables.leaveTable(true), 'Agreed ');

const onceBroken: readonly Case[] = [
  [table, correct('a100', 'a150'), correct('b100', 'b108')],
  [prose, retype('120', 'some more'), correct('120', '125')],
  [prose, deleteLine('Paint'), retype('Paint', '150')],
  [prose, deleteLine('Paint'), correct('Paint', 'Pain5')],
  [prose, deleteLine('120'), correct('120', '125')],
  [prose, deleteLine('Order'), style('Order', 'checklist')],
  [prose, style('Order', 'heading'), style('Order', 'quote')],
  [prose, retype('Order', '150'), style('Order', 'numbered')],
  [table, correct('b200', 'b208'), inTable('a200', 'delete row', tables.deleteRow)],
  [table, correct('b200', 'b250'), inTable('b100', 'delete column', tables.deleteColumn)],
  [table, pasted, inTable('a100', 'delete column', tables.deleteColumn)],
  [table, pasted, inTable('a100', 'move column', tables.moveColumn(1))],
  [table, writtenBelow, inTable('c300', 'add row', tables.addRow(1), 'c800')],
  [table, writtenBelow, inTable('b200', 'move row', tables.moveRow(1))],
];
for (const [text, first, second] of onceBroken)
  test(`${first.name} merges with ${second.name}, whoever does which`, () => {
    expectSoundMerges([
      [text, first, second],
      [text, second, first],
    ]);
  });

test('the same change by two people is there once, and is no conflict', { tags: 'rest' }, () => {
  const cases = [
    ...[
      tick('Paint'),
      tick('Mend'),
      style('Order', 'subheading'),
      style('Order', 'quote'),
      bold('seven'),
      bold('whole'),
      link('nets', 'one'),
      correct('120', '150'),
      retype('seven', '🙂'),
    ].map((action): Case => [prose, action, action]),
    ...[tables.moveRow(1), tables.moveColumn(1)].map((edit): Case => [
      table,
      inTable('a100', '', edit),
      inTable('a100', '', edit),
    ]),
  ];
  const { ana, texts, written } = merge(cases);
  expect([texts, openConflicts(ana)]).toEqual([written[0], []]);
});

test('each version of a replaced value is whole, whichever letters its author changed', () => {
  const { ana, bo } = merge([
    [prose, correct('120', '220'), correct('120', '125')],
    [prose, retype('120', '150'), correct('120', '180')],
    [prose, correct('120', '12'), correct('120', '20')],
    ['At 18:30 sharp', correct('18', '19'), correct('30', '45')],
    ['| A |\n| - |\n|  |', correct('|  |', '| ✓ |'), correct('|  |', '| ✗ |')],
    ['会议在周三举行', correct('三', '四'), correct('三', '五')],
    [prose, retype('seven', 'eight'), retype('new', 'old')],
  ]);
  const found = openConflicts(ana).map(({ versions }) =>
    [ana, bo].map(({ deviceId }) => versions.find(({ author }) => author === deviceId)?.text).join(' '),
  );
  expect(found).toEqual(['220 125', '150 180', '12 20', '19:30 18:45', '✓ ✗', '四 五']);
});

test('different picks at once are a conflict again, and equal picks settle it', () => {
  const { ana, bo, settle } = merge([['Pay 120 now', correct('120', '150'), correct('120', '180')]]);
  const pick = (...texts: string[]) =>
    [ana, bo].forEach((session, at) => resolveConflict(session, openConflicts(session)[0]!.key, texts[at]));
  pick('150', '180');
  settle();
  expect(openConflicts(ana).flatMap(({ versions }) => versions.map(({ text }) => text).sort())).toEqual([
    '150',
    '180',
  ]);
  pick('180', '180');
  expect([settle(), openConflicts(ana)]).toEqual([['Pay 180 now'], []]);
});

test('undo after a repair takes back the person’s own edit, and leaves the structure whole', () => {
  const { ana, bo, ids, settle, written } = merge([
    [prose, tick('Paint'), tick('Paint')],
    [prose, tick('Paint'), tick('Paint')],
    [table, inTable('a100', '', tables.addColumn(1), 'X'), inTable('c100', '', tables.addRow(1), 'c700')],
  ]);
  [ana, bo, ana].forEach((session, at) =>
    session.pageOf(ids[at]!).transact(edit => revertEdit(edit, 'undo')),
  );
  expect(settle()).toEqual([prose, prose, written[1]![2]]);
});

test('code, and a table whose Markdown someone takes apart, are left as they merged', () => {
  const edit = correct('c300', 'c350');
  const { texts, written } = merge([
    [table, retype('| A | B | C |', '| D | E | F |'), edit],
    [table, correct('A | B', 'A B'), edit],
    [table, retype('| a100 | b100 | c100 |\n', ''), edit],
    [table, retype('| A | B | C |\n| --- | --- | --- |\n', ''), edit],
    ['```\nls\n```', correct('ls', '# ls'), correct('ls', '# ls')],
  ]);
  expect(texts).toEqual([
    ...written[0]!.slice(0, 4).map(text => text.replace('c300', 'c350')),
    '```\n# # ls\n```',
  ]);
});

test('typing on between two rounds of repair is kept', () => {
  const { texts } = merge([
    [
      table,
      inTable('a100', '', tables.addColumn(1), 'X'),
      inTable('c100', '', tables.addRow(1), 'c700'),
      correct('c700', 'c7001'),
    ],
    [prose, bold('Order'), style('Order', 'quote'), correct('euros', 'euros now')],
  ]);
  expect(texts[0]).toContain('\n|  |  |  | c7001 |\n');
  expect(texts[1]).toContain('\n> **Order** seven new nets for 120 euros now\n');
});
