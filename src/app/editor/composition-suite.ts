/**
 * A test suite for input method composition, simulated as Chromium does it, while others write on the same
 * page. CodeMirror follows a composition in two ways and checks once, while loading, whether it runs on
 * Android. So there is a test file for each way.
 */
import type { Extension } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import { afterEach, expect, test, vi } from 'vitest';
import { cdp } from 'vitest/browser';
import { PlainPage } from '../testing/plain-page.ts';
import { PlainValues } from '../testing/plain-values.ts';
import { replica } from '../testing/plain-status.ts';
import type { openEditor } from './editor.ts';
import { press } from '../testing/random-user/keyboard.ts';
import { eventually } from '../testing/eventually.ts';

const ana = { name: 'Ana', colour: 2 };
const bo = { name: 'Bo', colour: 5 };

export const devtools = () =>
  cdp() as { send(method: string, parameters: Readonly<Record<string, unknown>>): Promise<unknown> };

/** What the keyboard has made of the word so far, step by step. */
async function compose(...steps: readonly string[]): Promise<void> {
  for (const text of steps) {
    const { length } = text;
    await devtools().send('Input.imeSetComposition', { text, selectionStart: length, selectionEnd: length });
  }
}
const commit = (text: string): Promise<unknown> => devtools().send('Input.insertText', { text });

/** Text after the word, so that the word is not at the end of the page. */
const more = `\n${'and more '.repeat(30)}`;

export function compositionSuite(open: typeof openEditor, preview: Extension): void {
  let close = (): void => undefined;
  afterEach(() => {
    vi.useRealTimers();
    close();
  });

  /** The caret is at `|`. */
  function write(
    marked: string,
    extensions: Extension = [],
  ): { page: PlainPage; view: EditorView; shown: () => string } {
    const page = new PlainPage(marked.replace('|', ''));
    const host = document.createElement('div');
    document.body.append(host);
    const editor = open({
      parent: host,
      page,
      values: new PlainValues(),
      onComment: () => undefined,
      onTitle: () => undefined,
      preview: extensions,
    });
    close = () => {
      editor.close();
      host.remove();
    };
    const { view } = editor;
    view.focus();
    view.dispatch({ selection: { anchor: marked.indexOf('|') } });
    return { page, view, shown: () => view.state.doc.toString() };
  }
  const both = (page: PlainPage, shown: () => string, text: string): Promise<void> =>
    eventually(() => expect([page.text(), shown()]).toEqual([text, text]));

  test.each([
    ['before it', 5, 5, 'X', 'one\ntXwo three 日本語\nfour'],
    ['right at its beginning', 14, 14, 'X', 'one\ntwo three X日本語\nfour'],
    ['right at its end', 17, 17, 'X', 'one\ntwo three 日本語X\nfour'],
    ['over it', 10, 17, 'X', 'one\ntwo thX日本語\nfour'],
    ['a line break before it', 7, 8, '\n', 'one\ntwo\nthree 日本語\nfour'],
    ['its line to the one above', 3, 4, ' ', 'one two three 日本語\nfour'],
    ['the page away', 0, 22, '', '日本語'],
  ])('a word that is composed stays whole while somebody writes %s', async (_, from, to, insert, after) => {
    const { page, view, shown } = write('one\ntwo three |\nfour');
    await compose('n', 'に', 'にh', 'にほ', 'にほn');
    page.receive([{ from, to, insert }], ana);
    expect(shown()).toBe('one\ntwo three にほn\nfour');
    await compose('にほん', 'にほんg', 'にほんご', '日本語');
    expect(view.state.doc.line(2).text).toBe('two three 日本語');
    await commit('日本語');
    await both(page, shown, after);
  });

  test.each([
    ['directly before it', '', 1, 1, ' X ', 'a X **yz**'],
    ['behind the space before it', 'b ', 7, 7, 'X', 'a**b** X**yz**'],
    ['over the pair that it continues', 'b ', 1, 6, 'X', 'aX **yz**'],
  ])('a composed word alone is bold when somebody writes %s', async (_, keys, from, to, insert, after) => {
    const { page, shown } = write('a|', preview);
    await press('Mod-b');
    for (const key of keys) await commit(key);
    await compose('y', 'yz');
    page.receive([{ from, to, insert }], ana);
    await commit('yz');
    await both(page, shown, after);
  });

  /** `‸` marks the selection, and `^` is Ctrl+B. */
  async function written(marked: string, parts: readonly string[], isComposed: boolean): Promise<string> {
    const { page, view } = write('|', preview);
    const anchor = marked.indexOf('‸');
    view.dispatch({
      changes: { from: 0, insert: marked.replaceAll('‸', '') },
      selection: { anchor, head: Math.max(anchor, marked.lastIndexOf('‸') - 1) },
    });
    for (const part of parts)
      if (part === '^') await press('Mod-b');
      else if (isComposed && part !== ' ') {
        await compose(...Array.from(part, (_, n) => part.slice(0, n + 1)));
        await commit(part);
      } else for (const key of part) await commit(key);
    close();
    return page.text();
  }

  const table = '| A |\n| - |\n';
  const cases = [
    ['a\n‸\nb\n\n- [ ] c‸\n', ['xyz'], 'a\nxyz\n'],
    ['- [ ] a\n‸\nb', ['few', ' ', 'more'], '- [ ] a\nfew more\nb'],
    ['- a\n\n‸\n\n- b', ['few'], '- a\n\nfew\n\n- b'],
    ['> a\n‸\nb', ['few'], '> a\nfew\nb'],
    ['Bring **very ‸warm** coats‸ today', ['few'], 'Bring **very** few today'],
    ['a ‸b [c‸d](www.e.org)', ['xy'], 'a xy[d](www.e.org)'],
    ['a **‸b‸** c', ['xy'], 'a **xy** c'],
    ['a **b‸c**\n\n# d‸e', ['xy'], 'a **b**xye'],
    ['a ‸', ['^', 'bc', ' ', 'de', '^', ' ', 'fg'], 'a **bc de** fg'],
    ['‸', ['^', '明日', 'です。', '^', 'はい'], '**明日です**。はい'],
    ['‸は', ['^', '雨。', '今日'], '**雨。今日**は'],
    ['_a_‸', ['bc'], '*a*bc'],
    ['- [ ] ‸', ['ab', ' ', 'cd'], '- [ ] ab cd'],
    ['‸', ['Chef', '*', 'in'], 'Chef\\*in'],
    ['a\n‸\n- b‸c\n- d', ['xyz'], 'a\nxyzc\n- d'],
    ['a\n‸```\nbc‸d\n```', ['xyz'], 'a\nxyzd\n'],
    ['a‸b\n```js\nlet c‸d\n```', ['xyz'], 'axyzd\n'],
    ['a\n‸d\n```\nb\n```', ['xyz'], 'a\nxyzd\n```\nb\n```'],
    ['a\n```‸\nbc‸d\n```', ['xyz'], 'a\n```xyzd\n```'],
    ['```js\nlet ‸\n```', ['xyz'], '```js\nlet xyz\n```'],
    ['```js\nle‸t c\n```\nd‸e', ['xyz'], '\nlexyze'],
    [`${table}‸`, ['ab'], `${table}\nab`],
    [`${table}| ‸ |`, ['^', 'ab', ' ', 'cd'], `${table}| **ab cd** |`],
    [`${table}| **a ‸b** c‸ d |`, ['xy'], `${table}| **a** xy d |`],
    [`${table}| ‸ |`, ['^', '雨。', '^', 'はい'], `${table}| **雨**。はい |`],
  ] as const;
  for (const [n, [marked, parts, result]] of cases.entries())
    test(
      `keys and composition both write ${JSON.stringify(result)}`,
      { tags: n < 2 ? [] : ['rest'] },
      async () => {
        expect([await written(marked, parts, false), await written(marked, parts, true)]).toEqual([
          result,
          result,
        ]);
      },
    );

  test('what is written on other lines meanwhile is shown at once', async () => {
    const { page, shown } = write(`one\ntwo |\nthree${more}`);
    await compose('H', 'He');
    page.receive([{ from: 5, to: 5, insert: 'X' }], ana);
    page.receive([{ from: 3, to: 3, insert: ' and\na half' }], ana);
    page.receive([{ from: page.text().length, to: page.text().length, insert: '\nfour' }], bo);
    expect(shown()).toBe(`one and\na half\ntwo He\nthree${more}\nfour`);
    await compose('Hel', 'Hello');
    await commit('Hello ');
    await both(page, shown, `one and\na half\ntXwo Hello \nthree${more}\nfour`);
  });

  test.each([
    ['it loses the focus', (view: EditorView) => view.contentDOM.blur(), 'tXwo Hel\n'],
    ['the word is given up', () => void compose(''), 'tXwo \n'],
    [
      'the caret goes to another line',
      (view: EditorView) => view.dispatch({ selection: { anchor: 8 } }),
      'tXwo Hel\n',
    ],
  ])('the editor shows what waited when %s', async (_, end, after) => {
    const { page, view, shown } = write(`two |\n${more}`);
    await compose('H', 'He', 'Hel');
    page.receive([{ from: 1, to: 1, insert: 'X' }], ana);
    expect(shown()).toBe(`two Hel\n${more}`);
    end(view);
    await both(page, shown, `${after}${more}`);
  });

  test('no words of others wait for an unfinished word, and the person who goes on with it finds it whole', async () => {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
    const { page, shown } = write('two |');
    await compose('H', 'He', 'Hel');
    page.receive([{ from: 1, to: 1, insert: 'X' }], ana);
    vi.advanceTimersByTime(1500);
    expect(shown()).toBe('two Hel');
    vi.advanceTimersByTime(10_000);
    expect(shown()).toBe('tXwo Hel');
    vi.useRealTimers();
    page.receive([{ from: 1, to: 1, insert: 'Y' }], ana);
    expect(shown()).toBe('tYXwo Hel');
    // The keyboard was told that the word is finished.
    await compose('l', 'lo');
    await commit('lo ');
    await both(page, shown, 'tYXwo Hello ');
  });

  test('a word at the end of the page stays whole while somebody writes far above it', async () => {
    const { page, shown } = write('one\n\ntwo |');
    await compose('H', 'He');
    page.receive([{ from: 0, to: 0, insert: 'X' }], ana);
    await compose('Hel', 'Hell', 'Hello');
    page.receive([{ from: 0, to: 1, insert: '' }], ana);
    await commit('Hello you ');
    await both(page, shown, 'one\n\ntwo Hello you ');
  });

  test('a word that is composed stays whole while marks in its line come and go', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
    dispatchEvent(new KeyboardEvent('keydown', { key: 'Shift' }));
    const { page, view, shown } = write('one two |');
    page.receive([{ from: 4, to: 4, insert: 'and ' }], ana);
    expect(view.contentDOM.querySelector('.cm-fresh')).not.toBeNull();
    await compose('H', 'He');
    vi.advanceTimersByTime(11_000);
    vi.useRealTimers();
    expect(view.contentDOM.querySelector('.cm-fresh')).toBeNull();
    await compose('Hel', 'Hello');
    await commit('Hello ');
    await both(page, shown, 'one and two Hello ');
  });

  test('meanwhile every place is right on both sides: our selection, others’ carets, an undo', async () => {
    const { page, view, shown } = write('two |');
    await compose('H');
    page.receive([{ from: 0, to: 3, insert: 'three' }], ana);
    page.setCursors([{ replicaId: replica(1), profile: ana, anchor: 7, head: 7 }]);
    await compose('He');
    expect(page.text()).toBe('three He');
    expect(page.selection).toEqual({ anchor: 8, head: 8 });
    const caret = () => document.querySelector('.cm-peer-caret')!.getBoundingClientRect().left + 1;
    await eventually(() => expect(Math.abs(caret() - view.coordsAtPos(5)!.left)).toBeLessThan(2));
    view.contentDOM.dispatchEvent(
      new InputEvent('beforeinput', { inputType: 'historyUndo', bubbles: true, cancelable: true }),
    );
    await both(page, shown, 'three ');
  });
}
