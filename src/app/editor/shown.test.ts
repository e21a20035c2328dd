/** The editor's tools, on pages whose source differs from what they show. */
import { afterEach, expect, test } from 'vitest';
import { page as screen } from 'vitest/browser';
import '../../ui/tokens.css';
import { accessibilityFaults } from '../testing/axe.ts';
import { PlainPage } from '../testing/plain-page.ts';
import { PlainValues } from '../testing/plain-values.ts';
import { press, type } from '../testing/random-user/keyboard.ts';
import { copy, drag, drawnIn, find, pasteText } from '../testing/random-user/probe.ts';
import { openEditor, type PageEditor } from './editor.ts';
import { openFind } from './find.ts';
import { matchesIn, replacing } from './matches.ts';
import { focusCaret } from './preview/cell-editor.ts';
import { preview } from './preview/preview.ts';

let editor: PageEditor;
afterEach(() => editor.close());

function open(text: string, selected = '') {
  const page = new PlainPage(text);
  const ignore = (): void => undefined;
  editor = openEditor({
    parent: document.body,
    page,
    values: new PlainValues(),
    onComment: ignore,
    onTitle: ignore,
    preview,
  });
  const { view } = editor;
  const anchor = text.indexOf(selected);
  view.dispatch({ selection: { anchor, head: anchor + selected.length } });
  focusCaret(view);
  return { page, view };
}

const table = (cell: string): string => `| A |\n| --- |\n| ${cell} |`;

test.each([
  ['17\\. April', '17. april', '18. May', '18\\. May'],
  ['the **blue** shirts', 'blue shirts', 'caps', 'the **caps**'],
  ['the **blue** shirts', 'the blue', 'no', 'no shirts'],
  [`- [x] 8-9\n\n${table('9-12')}`, '-', '|', `- [x] 8\\|9\n\n${table('9\\|12')}`],
  ['[a](www.a.org) `a`', 'a', '*b*', '[\\*b\\*](www.a.org) `*b*`'],
  ['1. 1 egg', '1', '2', '1. 2 egg'],
  ['Fuß und Fuss', 'fus', 'Ba', 'Fuß und Bas'],
  ['on 17. April', 'on ', '', '17\\. April'],
])('in %j, replacing %j by %j is one step of undo', async (text, old, replacement, result) => {
  const { page, view } = open(text);
  view.dispatch(replacing(view.state, matchesIn(view.state, { text: old, matchesCase: false }), replacement));
  expect(page.text()).toBe(result);
  await press('Mod-z');
  expect(page.text()).toBe(text);
});

test('a long page keeps its markup whole when all is replaced', { tags: 'slow' }, () => {
  const filler = `${'word '.repeat(200)}\n\n`;
  const { page, view } = open(`a **x** ${filler}`.repeat(150));
  view.dispatch(replacing(view.state, matchesIn(view.state, { text: 'x', matchesCase: false }), ''));
  expect(page.text() === `a  ${filler}`.repeat(150)).toBe(true);
});

test('Find stops in a drawn cell, which opens without syntax', async () => {
  const { view } = open(`Top\n\n${table('**Ana** B')}`);
  openFind(view);
  expect(await find(view, 'Ana B')).toEqual({ status: '1', tables: [[['A'], ['Ana B']]] });
  expect(document.activeElement).toMatchObject({ value: 'Ana B', selectionStart: 0, selectionEnd: 5 });
});

test.each(['Boat\\*2027\\*x', table('Boat\\*2027\\*x')])('copying in %j gives the shown text', async text => {
  open(text, 'Boat\\*2027\\*x');
  expect((await copy(false))['text/plain']).toBe('Boat*2027*x');
  expect(editor.markdown()).toBe('Boat\\*2027\\*x');
});

test.each([
  ['text', '3\\. \\*a\\*'],
  ['plain', '3\\. \\*a\\*'],
  ['word processor', '3\\. \\*a\\*'],
] as const)('a paste of the kind %j is stored as %j', async (source, result) => {
  const { page } = open('');
  await pasteText('3. *a*', source);
  expect(page.text()).toBe(result);
});

test('dragged words keep their style', async () => {
  const { page, view } = open('a **bc** d e', 'c** d');
  expect(await drag(view, 0)).toBe('c d');
  expect(page.text()).toBe('**c** da **b** e');
});

const minutes = `# Minutes\n\n[Rules](www.a.org).\n\n- [ ] Buy **rope**\n  - long\n\n---\n\n${table('b')}\n\n\`\`\`\nc\n\`\`\`\n\nEnd`;

test('screen readers get headings, lists, links and named boxes', async () => {
  const { view } = open(minutes);
  for (const [role, name] of [
    ['heading', 'Minutes'],
    ['link', 'Rules'],
    ['checkbox', 'Buy rope'],
  ] as const)
    expect(screen.getByRole(role, { name }).elements()).toHaveLength(1);
  expect(
    screen
      .getByRole('list')
      .getByRole('listitem')
      .elements()
      .map(item => item.ariaLevel),
  ).toEqual(['1', '2']);
  expect(await accessibilityFaults(view.dom)).toEqual([]);
});

test('a page with CRLF is drawn like any other, and its table can be edited', async () => {
  const [unix, windows] = ['\n', '\r\n'].map(end => {
    const { contentDOM } = open(minutes.replaceAll('\n', end)).view;
    const look = [drawnIn(contentDOM), contentDOM.offsetHeight];
    editor.close();
    return look;
  });
  expect(windows).toEqual(unix);
  const { view } = open(minutes.replaceAll('\n', '\r\n'), 'b');
  await type('x\ny');
  await press('Alt-ArrowUp');
  expect(drawnIn(view.contentDOM).tables).toEqual([[['A'], ['y'], ['x']]]);
});
