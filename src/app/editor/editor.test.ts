import { EditorView } from '@codemirror/view';
import { afterEach, expect, test, vi } from 'vitest';
import { userEvent } from 'vitest/browser';
import '../../ui/tokens.css';
import { PlainPage } from '../testing/plain-page.ts';
import { PlainValues } from '../testing/plain-values.ts';
import { replica } from '../testing/plain-status.ts';
import { openEditor, type PageEditor } from './editor.ts';
import { safeHref } from '../../workspace/export/safe-href.ts';
import { caretMenu } from './caret-menu.ts';
import { slashMenu } from './slash-menu.ts';
import { eventually } from '../testing/eventually.ts';

const ana = { name: 'Ana', colour: 2 };
let close = (): void => undefined;
afterEach(() => close());

function open(text = ''): {
  page: PlainPage;
  editor: PageEditor;
  view: EditorView;
  root: HTMLElement;
  titles: string[];
} {
  const page = new PlainPage(text);
  const host = document.createElement('div');
  document.body.append(host);
  host.style.height = '300px';
  const titles: string[] = [];
  const editor = openEditor({
    parent: host,
    page,
    values: new PlainValues(),
    onComment: () => undefined,
    onTitle: title => titles.push(title),
    extensions: [caretMenu, slashMenu],
  });
  const view = EditorView.findFromDOM(host.querySelector<HTMLElement>('.cm-editor')!)!;
  close = () => {
    editor.close();
    host.remove();
  };
  return { page, editor, view, root: host, titles };
}

test('typed text and the caret position reach the shared document', { tags: 'rest' }, async () => {
  const { page, editor, titles } = open();
  editor.focus();
  await userEvent.keyboard('# Hi');
  expect(page.text()).toBe('# Hi');
  expect(page.selection).toEqual({ anchor: 4, head: 4 });
  expect(titles.at(-1)).toBe('Hi');
  document.querySelector<HTMLElement>(':focus')?.blur();
  await eventually(() => expect(page.selection).toBeUndefined());
});

test('no CSS rule of the editor combines :focus with a descendant selector', () => {
  open('text');
  const rules = document.adoptedStyleSheets.flatMap(({ cssRules }) => [...cssRules]);
  const selectors = rules.flatMap(rule => (rule instanceof CSSStyleRule ? [rule.selectorText] : []));
  expect(selectors.filter(selector => selector.includes(':focus'))).not.toEqual([]);
  expect(selectors.filter(selector => /:focus[\w-]* /.test(selector))).toEqual([]);
});

test('a typed letter is in the shared document by the end of its input event', async () => {
  const { page, editor } = open();
  const seen: string[] = [];
  const look = (): number => seen.push(page.text());
  document.addEventListener('input', look);
  editor.focus();
  await userEvent.keyboard('ab');
  document.removeEventListener('input', look);
  expect(seen).toEqual(['a', 'ab']);
});

test('a remote edit moves neither caret nor viewport, and is not echoed back', async () => {
  const lines = Array.from({ length: 200 }, (_, i) => `line ${String(i)}`).join('\n');
  const { page, editor, view } = open(lines);
  editor.focus();
  const at = lines.indexOf('line 150');
  view.dispatch({ selection: { anchor: at }, effects: EditorView.scrollIntoView(at, { y: 'start' }) });
  await new Promise(requestAnimationFrame);
  const seen = (): number => view.coordsAtPos(view.state.selection.main.head)!.top;
  const before = seen();
  page.receive([{ from: 0, to: 0, insert: 'one\ntwo\nthree\n' }], ana);
  page.receive([{ from: at + 14, to: at + 14, insert: 'here ' }], ana);
  await new Promise(requestAnimationFrame);
  expect(view.state.doc.toString()).toBe(page.text());
  expect(view.state.selection.main.head).toBe(at + 14);
  expect(Math.abs(seen() - before)).toBeLessThan(2);
  expect(page.edits).toEqual([]);
});

test('undo and redo affect only one’s own edits', { tags: 'rest' }, async () => {
  const { page, editor } = open();
  editor.focus();
  await userEvent.keyboard('mine');
  page.receive([{ from: 0, to: 0, insert: 'theirs ' }], ana);
  await userEvent.keyboard('{Control>}z{/Control}');
  expect(page.text()).toBe('theirs ');
  await userEvent.keyboard('{Control>}y{/Control}');
  expect(page.text()).toBe('theirs mine');
});

test('carriage returns never make the editor diverge from the shared document', () => {
  const { page, view } = open('a\r\nb');
  expect(view.state.doc.length).toBe(page.text().length);
  page.receive([{ from: 1, to: 1, insert: '\r' }]);
  expect(view.state.doc.toString()).toBe('a\r\r\nb');
  const pasted = new DataTransfer();
  pasted.setData('text/plain', 'x\r\ny\rz\ud800');
  view.contentDOM.dispatchEvent(
    new ClipboardEvent('paste', { clipboardData: pasted, bubbles: true, cancelable: true }),
  );
  expect(page.text()).toBe('x\ny\nz\ufffda\r\r\nb');
  expect(view.state.doc.toString()).toBe(page.text());
});

test('fresh text of others is underlined in their colour, and no longer after ten seconds', () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  try {
    // Anyone who was typing before has stopped by the time the marks end.
    dispatchEvent(new KeyboardEvent('keydown', { key: 'Shift' }));
    const { page, root } = open('a b');
    page.receive([{ from: 1, to: 1, insert: ' new' }], ana);
    expect(root.querySelector('.cm-fresh.hue-2')?.textContent).toBe(' new');
    vi.advanceTimersByTime(9900);
    expect(root.querySelector('.cm-fresh')).not.toBeNull();
    vi.advanceTimersByTime(300);
    expect(root.querySelector('.cm-fresh')).toBeNull();
  } finally {
    vi.useRealTimers();
  }
});

test('another’s caret and selection are drawn in their place, with a name', async () => {
  const { page, root, view } = open('one two three');
  page.setCursors([{ replicaId: replica(1), profile: ana, anchor: 4, head: 7 }]);
  await eventually(() => expect(root.querySelector('.cm-peer-caret')).not.toBeNull());
  expect(root.querySelector('.cm-peer-name')?.textContent).toBe('Ana');
  expect(root.querySelector('.cm-peer-selection.hue-2')).not.toBeNull();
  const caret = root.querySelector('.cm-peer-caret')!.getBoundingClientRect();
  expect(Math.abs(caret.left + 1 - view.coordsAtPos(7)!.left)).toBeLessThan(2);
});

test(
  'a box ticks by click and by Mod-Enter, and each tick is an edit of one character',
  { tags: 'rest' },
  async () => {
    const { page, editor, view, root } = open('- [ ] radios\n- [x] boat');
    const boxes = (): HTMLInputElement[] => [...root.querySelectorAll<HTMLInputElement>('.md-box')];
    expect(boxes().map(box => box.checked)).toEqual([false, true]);
    await userEvent.click(boxes()[0]!);
    expect(page.text()).toBe('- [x] radios\n- [x] boat');
    expect(page.edits).toEqual([[{ from: 3, to: 4, insert: 'x' }]]);
    editor.focus();
    view.dispatch({ selection: { anchor: view.state.doc.length } });
    await userEvent.keyboard('{ControlOrMeta>}{Enter}{/ControlOrMeta}');
    expect(page.text()).toBe('- [x] radios\n- [ ] boat');
    page.receive([{ from: 3, to: 4, insert: ' ' }]);
    expect(boxes().map(box => box.checked)).toEqual([false, false]);
  },
);

test(
  'a slash at the beginning of a line offers blocks, filters them, and leaves any other slash alone',
  { tags: 'rest' },
  async () => {
    const { page, editor, root } = open();
    const options = (): string[] =>
      [...root.querySelectorAll('[role=option]')].map(option => option.textContent);
    editor.focus();
    await userEvent.keyboard('/');
    await eventually(() => expect(options().length).toBeGreaterThan(8));
    await userEvent.keyboard('che');
    await eventually(() => expect(options()).toEqual(['Checklist']));
    await userEvent.keyboard('{Enter}radios');
    expect(page.text()).toBe('- [ ] radios');
    await userEvent.keyboard('{Enter}{Enter}/{ArrowDown}{Enter}Supper');
    expect(page.text()).toBe('- [ ] radios\n\n## Supper');
    await userEvent.keyboard('{Enter}/{Escape}and 1/2 or/and');
    expect(page.text()).toBe('- [ ] radios\n\n## Supper\n/and 1/2 or/and');
    expect(options()).toEqual([]);
  },
);

test('a link opens only allowed URLs', () => {
  expect(safeHref('https://example.org/a')).toBe('https://example.org/a');
  expect(safeHref('www.example.org')).toBe('https://www.example.org/');
  expect(safeHref('mailto:ana@example.org')).toBe('mailto:ana@example.org');
  for (const hostile of [
    'javascript:alert(1)',
    ' javascript:alert(1)',
    'data:text/html,x',
    'file:///etc',
    'blob:x',
    'x',
  ])
    expect(safeHref(hostile)).toBeUndefined();
});

test(
  'the caret blinks, stays while people type, and no animation makes the page draw',
  { tags: 'rest' },
  async () => {
    const { view, root } = open('Words');
    view.focus();
    const layer = root.querySelector<HTMLElement>('.cm-cursorLayer')!;
    await eventually(() => expect(layer.style.visibility).toBe('hidden'));
    expect(root.querySelector('.cm-editor')!.getAnimations({ subtree: true })).toEqual([]);
    view.dispatch({ changes: { from: 0, insert: 'a' } });
    expect(layer.style.visibility).toBe('');
    view.contentDOM.blur();
    await eventually(() => expect(view.hasFocus).toBe(false));
    expect(layer.style.visibility).toBe('');
  },
);
