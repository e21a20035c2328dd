/** One person's keys in a real editor. `‸` marks the caret, or both ends of the selection. */
import { Compartment, StateEffect } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { cdp } from 'vitest/browser';
import { eventually } from '../../testing/eventually.ts';
import { PlainPage } from '../../testing/plain-page.ts';
import { PlainValues } from '../../testing/plain-values.ts';
import { press, type, useClipboard } from '../../testing/random-user/keyboard.ts';
import { openEditor, type PageEditor } from '../editor.ts';
import { listDepthMax } from '../../../workspace/text/syntax/parser.ts';
import { setLineStyle } from '../line-styles.ts';
import { linkTo } from '../link-edits.ts';
import { focusCaret } from '../preview/cell-editor.ts';
import { preview } from '../preview/preview.ts';
import { insertTable } from '../table-edits.ts';
import { textAids } from '../../page/writing-aids.ts';
import { htmlOfExport } from '../../testing/random-user/exported.ts';
import { setCursors } from '../../../space/codemirror/remote-cursors.ts';
import { replica } from '../../testing/plain-status.ts';

let editor: PageEditor;
afterEach(() => editor.close());

function open(marked: string): PlainPage {
  const page = new PlainPage(marked.replaceAll('‸', ''));
  const ignore = (): void => undefined;
  editor = openEditor({
    parent: document.body,
    page,
    values: new PlainValues(),
    onComment: ignore,
    onTitle: ignore,
    preview,
  });
  const anchor = marked.indexOf('‸');
  editor.view.dispatch({ selection: { anchor, head: Math.max(anchor, marked.lastIndexOf('‸') - 1) } });
  focusCaret(editor.view);
  return page;
}

/** `keys`: text, with named keys in braces. */
async function afterKeys(marked: string, keys: string): Promise<string> {
  const page = open(marked);
  const clipboard = new DataTransfer();
  for (const [part, name] of keys.matchAll(/\{(.+?)\}|[^{]+/g))
    if (name === 'cut' || name === 'paste') await useClipboard(name, clipboard);
    else await (name ? press(name) : type(part));
  return page.text();
}

test.each([
  ['\\\\nas\\club\\_old', '\\\\\\\\nas\\\\club\\\\_old'],
  ['Thanks\n--\nAna', 'Thanks\n\\--\nAna'],
  ['Thanks\n---\nAna', 'Thanks\n\n---\nAna'],
  ['Ana <a@b.org> &copy;', 'Ana \\<a@b.org> \\&copy;'],
  ['2*3*4', '2\\*3\\*4'],
  ['2**3 or 4**5', '2\\*\\*3 or 4\\*\\*5'],
  ['(a)*(b)*(c)', '(a)\\*(b)\\*(c)'],
  ['Spieler*innen und Trainer*innen', 'Spieler\\*innen und Trainer\\*innen'],
  ['**Chef*in** *Chef*in*', '**Chef\\*in** *Chef\\*in*'],
  ['3. April\n\n17. April\n\n1. Mai', '3\\. April\n\n17\\. April\n\n1. Mai'],
  ['1. Mai\n\n1. Juni', '1. Mai\n\n1\\. Juni'],
  ['- 1. Mai', '- 1\\. Mai'],
  ['[Ana]: agreed', '\\[Ana]: agreed'],
])('typed text shows as typed: %j', async (keys, text) => {
  expect(await afterKeys('‸', keys)).toBe(text);
});

test.each([
  '**a b** *c* _d_ ~~e~~',
  '***a*** **b**s **c *d* e**',
  '这是**粗体**字',
  '`2*3*4` `*a* b`',
  '[a](http://b.example/c*d*e)',
  '[a][b]\n\n[b]: http://c.example',
  '## A\n\n---\n\n17.5 m\n\n- [ ] b',
  '```js\n2*3\n5. a\n```\nb',
  'a_b_c 5 * 3 -1 #2',
])('typed Markdown is stored unchanged: %j', async keys => {
  expect(await afterKeys('‸', keys)).toBe(keys);
});

const table = (row: string): string => `| A | B |\n| - | - |\n| ${row} |`;

test.each([
  ['‸', '{Mod-b}Agenda\n\nFirst', '**Agenda**\n\n**First**'],
  ['‸', '{Mod-b}a b{Mod-i} c{Mod-i}{Mod-b} d', '**a b _c_** d'],
  ['‸', '{Mod-b}2*3', '**2\\*3**'],
  ['‸', '{Mod-i}a{Backspace}', ''],
  [
    '‸**ab** [c](www.d.org) e',
    '{ArrowRight}1{ArrowRight}{ArrowRight}{ArrowRight}2{ArrowRight}3',
    '**a1b** [c2](www.d.org) 3e',
  ],
  ['2\\*3‸', '{ArrowLeft}{ArrowLeft}0{ArrowRight}1', '20\\*13'],
  ['[a‸](www.d.org)', '{ArrowRight}b', '[a](www.d.org)b'],
  ['**‸a‸** b', '{cut}{End} {paste}', ' b **a**'],
  ['‸a\r\nb', '{End}c{ArrowRight}d', 'ac\r\ndb'],
  ['a\r\n‸b', '{Backspace}', 'ab'],
  ['a‸\r\nb', '{Delete}', 'ab'],
  [table('a | b‸'), '{Tab}{Mod-b}Total', `${table('a | b')}\n| **Total** |  |`],
  [table('a‸ | b'), ' **c** d', table('a **c** d | b')],
  [table('a‸ | **b**'), '{Tab}{Mod-a}cd', table('a | **cd**')],
  ['a‸', '{Mod-b}\nb', 'a\n**b**'],
  ['- ‸', '{Mod-b}a \nb{Mod-b}\nc', '- **a** \n- **b**\n- c'],
  ['‸', '{Mod-b}a\n- b', '**a**\n- b'],
  ['**a‸b**', '\nc', '**a**\n**cb**'],
  ['- [a‸b](c)', '\n', '- [a](c)\n- [b](c)'],
  ['**ab**‸', '{Backspace}', '**a**'],
  ['**a b‸**', '{Backspace}c', '**a c**'],
  ['[ab](c)‸', '{Backspace}', '[a](c)'],
  ['[a](bc‸)', '{Backspace}d', '[a](bd)'],
  ['a ![b](c)‸', '{Backspace}', 'a '],
  ['‸`ab`', '{Delete}', '`b`'],
  ['_a_‸', 'b', '*a*b'],
  ['**a**‸\n**b**', '{Delete}', '**ab**'],
  ['**a‸**‸', '{Backspace}', 'a'],
  ['‸a [b‸c](d)', '12', '12[c](d)'],
  ['**a‸b** c‸ d', '{cut}{End} {paste}', '**a** d **b** c'],
  ['2\\*‸3', '{Backspace}', '23'],
  ['Intro‸\n## Money', '{Delete}', 'IntroMoney'],
  ['a‸\n- [ ] b', '{Delete}', 'ab'],
  ['‸\n## Money', '{Delete}', '## Money'],
  ['- on ‸17. April', '\n', '- on \n- 17\\. April'],
  ['- [x] ‸Pay', '\n', '- [ ] \n- [x] Pay'],
  ['a\n\n---‸', 'b', 'a\n\n---\nb'],
  ['‸a\n```\nb‸c\n```', '{Backspace}', 'c\n'],
  ['‸1. a', '23', '1. 23a'],
  [table('a‸ | b'), ' {Mod-b}x: y, z', table('a **x: y, z** | b')],
  ['‸', '{Mod-b}a, b - c.  (d) e', '**a, b - c.  (d) e**'],
  ['‸d', '{Mod-b}a, b', '**a, b**d'],
  ['‸ b', '*a*', '*a* b'],
  ['‸b', '**a** ', '**a** b'],
  ['a\n‸\nb‸c', '{Mod-Enter}', 'a\n\nbc\n'],
  ['un*believ*able‸', ' x\n', 'un*believ*able x\n'],
  ['**a\nb** c‸', '\n', '**a\nb** c\n'],
  [table('a‸ | b'), ' 2*3*4', table('a 2\\*3\\*4 | b')],
  [table('a‸ | b'), ' {Mod-b}x y z', table('a **x y z** | b')],
  [`‸x\n\n${table('a | ')}‸`, '{Mod-b}', '**x**\n\n| **A** | **B** |\n| - | - |\n| **a** |  |'],
])('markup stays whole in %j after %j', async (marked, keys, text) => {
  expect(await afterKeys(marked, keys)).toBe(text);
});

test.each([
  ['‸5. a\n‸6. b', '{Backspace}', '5. b'],
  ['Agenda\n‸1. a\n‸2. b', '{Backspace}', 'Agenda\n1. b'],
  ['1. ‸a\n2. b', '{Backspace}', 'a\n\n1. b'],
  ['1. a‸\n2. b', '{cut}', '1. b'],
  ['1. ‸a\n2. ‸b\n3. c', 'x', '1. xb\n3. c'],
  ['‸1‸. a\n2. b', '4', '4. a\n2. b'],
  ['1. a‸\n2. b', '\n\nc', '1. a\n\nc\n\n2. b'],
  ['1. a\n\n2. b‸', '{Alt-ArrowUp}', '1. b\n\n1. a'],
  ['> 1. a‸\n> 2. b', '{Alt-ArrowDown}', '> 1. b\n> 1. a'],
  ['- a\n  - b‸', '{Alt-ArrowUp}', '- a\n  - b'],
  ['1. a\n   1. b‸\n   2. c', '{Shift-Tab}', '1. a\n2. b\n   1. c'],
  ['9. a‸\n   - b', '\nc', '9. a\n10. c\n    - b'],
  ['1. a\n‸2. b\n‸\nc\n\n', '{cut}{Mod-End}{paste}', '1. a\n\nc\n\n1. b\n'],
  ['‸1. a\n‸2. b', '{cut}{Mod-End}{paste}', '1. b\n1. a'],
  ['- a‸b‸c', '\n', '- a\n- c'],
  ['- a\n  - b‸', '{Shift-Enter}c\nd', '- a\n  - b\n    c\n  - d'],
  ['> a‸', '{Shift-Enter}b', '> a\n> b'],
])('a list keeps its start and its depths in %j after %j', async (marked, keys, text) => {
  expect(await afterKeys(marked, keys)).toBe(text);
});

test.each(['‸a', 'a\n\n‸', '- ‸a', '> ‸a', '1. a\n\n‸b'])(
  'spaces that are typed in %j make no code',
  async marked => {
    expect(htmlOfExport(await afterKeys(marked, `${' '.repeat(9)}x`))).toMatch(/^(?![^]*<code)[^]*\sx/);
  },
);

test('a cell keeps a last space when someone else writes behind it', async () => {
  const page = open(table('a | Ana‸'));
  await type(' ');
  const at = page.text().length - 2;
  page.receive([{ from: at, to: at, insert: ' ten' }], { name: 'Bo', colour: 1 });
  await type('buys it');
  expect(page.text()).toBe(table('a | Ana buys it ten'));
});

test.each([
  ['&', 'Digit7', { ctrlKey: true, shiftKey: true }, '1. a'],
  ['/', 'Digit7', { ctrlKey: true, shiftKey: true }, '1. a'],
  ['*', 'Digit8', { ctrlKey: true, shiftKey: true }, 'a'],
  ['(', 'Digit9', { ctrlKey: true, shiftKey: true }, '- [ ] a'],
  ['2', 'Digit2', { ctrlKey: true, altKey: true }, '## a'],
  ['²', 'Digit2', { ctrlKey: true, altKey: true }, '- a'],
  ['%', 'Digit5', { altKey: true, shiftKey: true }, '- ~~a~~'],
])('the key %s at %s with %j makes an item %j', (key, code, held, text) => {
  const page = open('- ‸a‸');
  editor.extend(textAids(undefined));
  editor.view.contentDOM.dispatchEvent(new KeyboardEvent('keydown', { key, code, ...held }));
  expect(page.text()).toBe(text);
});

test.each([
  ['‸a‸', true],
  [table('‸a‸ | b'), true],
  ['a‸', false],
])('Ctrl+K in %j asks for a link: %s', async (marked, asks) => {
  open(marked);
  editor.extend(textAids(undefined));
  await press('Mod-k');
  expect(editor.view.dom.querySelector('[aria-label="Address of the link"]') !== null).toBe(asks);
});

test('a link over a table goes cell by cell', () => {
  const page = open(`‸x\n\n${table('a | b')}‸`);
  linkTo(editor.view, 'u');
  expect(page.text()).toBe('[x](u)\n\n| [A](u) | [B](u) |\n| - | - |\n| [a](u) | [b](u) |');
});

test('keys work after someone else has replaced the text around the selection', async () => {
  const page = open('a b‸c‸d e');
  page.receive([{ from: 2, to: 5, insert: 'xy' }], { name: 'Bo', colour: 1 });
  await press('Shift-Enter');
  expect(page.text()).toBe('a xy\ne');
});

test('leaving the editor finishes a shortcut', async () => {
  const page = open('‸');
  await type('*a*');
  editor.view.contentDOM.blur();
  await Promise.resolve();
  editor.focus();
  await type('b');
  expect(page.text()).toBe('*a*b');
});

test('pasted Markdown is stored unchanged', async () => {
  const page = open('‸');
  const markdown = '1. *a* [b][f]\n2. **d\n   e**\n\n[f]: g\n\nH\n---\n\n    - i';
  const clipboard = new DataTransfer();
  clipboard.setData('text/plain', markdown);
  await useClipboard('paste', clipboard);
  expect(page.text()).toBe(markdown);
});

test('a word from an input method gets its style when the composition ends', async () => {
  const page = open('a ‸');
  await press('Mod-b');
  for (const text of ['に', 'にほ'])
    await cdp().send('Input.imeSetComposition', {
      text,
      selectionStart: text.length,
      selectionEnd: text.length,
    });
  await cdp().send('Input.insertText', { text: '日本' });
  await eventually(() => expect(page.text()).toBe('a **日本**'));
});

test('keys in a hidden prefix go behind it, and stay in order', async () => {
  expect(await afterKeys('# ‸ **a**', '231')).toBe('#  231**a**');
  editor.close();
  expect(await afterKeys('- [‸ ] a', '231')).toBe('- [ ] 231a');
});

test('a cell stays open on a device that is too busy to parse in time', async () => {
  let nowMs = Date.now();
  const clock = vi.spyOn(Date, 'now').mockImplementation(() => (nowMs += 50));
  onTestFinished(() => clock.mockRestore());
  const page = open('A\n\nB\n\nC\n\n| D |\n| - |\n| e‸ |');
  await type('fg');
  expect(editor.view.contentDOM.querySelector('textarea')?.value).toBe('efg');
  expect(page.text()).toContain('| efg |');
});

test('a table that is inserted in code goes below it', () => {
  const page = open('```\na‸\n```');
  editor.view.dispatch(insertTable(editor.view.state));
  expect(page.text()).toMatch(/^```\na\n```\n\n\|/);
});

test('bold words that are pasted beside bold words in a cell stay bold', async () => {
  expect(await afterKeys('| A |\n| - |\n| **b**‸ |', '{Mod-a}{cut}{paste}{paste}')).toContain('| **bb** |');
});

test('a cell keeps the keys, and a last space, when an update draws its table anew', async () => {
  const page = open('A\n\n| B |\n| - |\n| c‸ |\n\nD');
  const { view } = editor;
  const redraw = new Compartment();
  await type(' ');
  const blurred = vi.fn();
  view.contentDOM.querySelector('textarea')!.addEventListener('blur', blurred);
  const tint = Decoration.set(Decoration.mark({ class: 'tint' }).range(0, view.state.doc.length));
  view.dispatch({ effects: StateEffect.appendConfig.of(redraw.of(EditorView.decorations.of(tint))) });
  await type('e ');
  view.dispatch({ effects: redraw.reconfigure([]) });
  await type('f');
  expect(blurred).toHaveBeenCalled();
  expect(page.text()).toContain('| c e f |');
});

test('Enter and Alt+↑ leave a line alone in which someone else has their caret', async () => {
  const page = open('- a\n- ‸');
  const cursor = { replicaId: replica(1), profile: { name: 'Bo', colour: 1 }, anchor: 6, head: 6 };
  editor.view.dispatch({ effects: setCursors.of([cursor]) });
  await press('Alt-ArrowUp');
  expect(page.edits.at(-1)?.map(({ insert }) => insert)).toEqual(['', '\n- a']);
  await type('\nb');
  expect(page.text()).toBe('- \n- b\n- a');
});

test.each([
  ['- Food‸', '{Shift-Enter}for all\nTent', '- Food\n  for all\n- Tent'],
  [
    '1. A\n   - [x] Food‸',
    '{Shift-Enter}b{Shift-Enter}c\nTent',
    '1. A\n   - [x] Food\n     b\n     c\n   - [ ] Tent',
  ],
])('Enter in a further line of an item begins the next item: %j', async (marked, keys, text) => {
  expect(await afterKeys(marked, keys)).toBe(text);
});

test.each([
  ['- ‸Food\n  - Rye\n    - Dark\n- Tent‸', 'numbered', '1. Food\n   1. Rye\n      1. Dark\n1. Tent'],
  ['- ‸Food‸\n  - Rye\n- Tent', 'numbered', '1. Food\n   - Rye\n- Tent'],
  ['1. ‸Food\n   1. Rye\n2. Tent‸', 'checklist', '- [ ] Food\n  - [ ] Rye\n- [ ] Tent'],
  ['- [ ] ‸Food\n  - [x] Rye\n    more\n- [ ] Tent‸', 'numbered', '1. Food\n   1. Rye\n      more\n1. Tent'],
] as const)('another kind of list keeps the levels of %j', (marked, style, text) => {
  const page = open(marked);
  editor.view.dispatch(setLineStyle(editor.view.state, style));
  expect(page.text()).toBe(text);
});

test.each([
  ['- Food\n- ‸', 'Tent\nMap', '- Food\n- Tent\n- Map'],
  ['1. A\n   - [x] ‸\n2. B', 'Tent\r\n\r\nMap\r\n', '1. A\n   - [x] Tent\n   - [ ] Map\n2. B'],
  ['1. Food ‸', 'and tea\nTent\n17. April', '1. Food and tea\n2. Tent\n3. 17\\. April'],
  ['> - ‸old‸', 'Tent\nMap', '> - Tent\n> - Map'],
  ['Food ‸', 'Tent\nMap', 'Food Tent\nMap'],
])('plain lines that are pasted into an item become items: %j', async (marked, pasted, text) => {
  const page = open(marked);
  const clipboard = new DataTransfer();
  clipboard.setData('text/plain', pasted);
  await useClipboard('paste', clipboard);
  expect(page.text()).toBe(text);
});

test('each level of a list is drawn further in, and Tab stops at the deepest', async () => {
  const text = await afterKeys('- a‸', '\n{Tab}a'.repeat(listDepthMax));
  const indents = [...editor.view.contentDOM.querySelectorAll('.md-li')].map(
    line => line.querySelector('.md-dot')!.getBoundingClientRect().left,
  );
  expect(new Set(text.split('\n')).size).toBe(listDepthMax);
  expect(new Set(indents).size).toBe(listDepthMax);
  expect(indents).toEqual(indents.toSorted((a, b) => a - b));
});

test.each([
  ['- {Mod-z}', '\\- '],
  ['1. {Mod-z}Mai', '1\\. Mai'],
  ['* a{Mod-z}{Mod-z}b', '\\* b'],
  ['- {Mod-z}{Mod-Shift-z}a', '- a'],
  ['- {Mod-z}{Mod-z}', ''],
])('undoing an automatic list gives the typed text back: %j', async (keys, text) => {
  expect(await afterKeys('‸', keys)).toBe(text);
});

test.each([
  ['‸', '> a', '> a'],
  ['‸a', '>> ', '>> a'],
  ['>a‸', 'b', '>ab'],
  ['## Room #1‸', '{Backspace}', '## Room \\#'],
  ['## Room #‸ 1', '\n', '## Room \\#\n 1'],
  ['## Room‸ ##', 's', '## Rooms ##'],
])('a quote needs its space, and a heading keeps its last sign: %j %j', async (marked, keys, text) => {
  expect(await afterKeys(marked, keys)).toBe(text);
});

test.each([
  ['‸**b**', '**a** ', '**a b**'],
  ['# ‸**b** c', '**a c**', '# **a cb** c'],
  ['‸*b*', '*a* ', '*a b*'],
  ['‸~~b~~', '~~a~~ ', '~~a b~~'],
  ['‸**b**', '_a_ ', '_a_ **b**'],
])('a shortcut works directly before styled words: %j %j', async (marked, keys, text) => {
  expect(await afterKeys(marked, keys)).toBe(text);
});
