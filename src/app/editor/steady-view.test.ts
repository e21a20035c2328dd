import { StateField, type Extension } from '@codemirror/state';
import { Decoration, EditorView, ViewPlugin, WidgetType, type ViewUpdate } from '@codemirror/view';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { userEvent } from 'vitest/browser';
import '../../ui/tokens.css';
import { PlainPage } from '../testing/plain-page.ts';
import { PlainValues } from '../testing/plain-values.ts';
import { openEditor } from './editor.ts';
import { language } from './markdown.ts';
import { eventually } from '../testing/eventually.ts';

let close = (): void => undefined;
beforeEach(() => vi.spyOn(console, 'error').mockImplementation(() => undefined));
afterEach(() => {
  close();
  vi.restoreAllMocks();
});

let alive = 0;
/** Something that a plugin began and must end. */
const beside = ViewPlugin.define(() => {
  alive++;
  return {
    destroy: () => {
      alive--;
    },
  };
});

function open(text: string, preview: Extension) {
  alive = 0;
  const page = new PlainPage(text);
  const parent = document.createElement('div');
  parent.style.height = '300px';
  document.body.append(parent);
  const onPlain = vi.fn();
  const onTitle = vi.fn();
  const editor = openEditor({
    parent,
    page,
    values: new PlainValues(),
    onComment: () => undefined,
    onTitle,
    preview: [preview, beside],
    onPlain,
  });
  close = () => {
    editor.close();
    parent.remove();
  };
  return { page, parent, editor, onPlain, onTitle };
}

function fail(): never {
  throw new Error('planted');
}
const failIf = (when: boolean): void => {
  if (when) fail();
};
class Broken extends WidgetType {
  override toDOM(): HTMLElement {
    return fail();
  }
}
/** A plugin's decorations, from the moment when the text has an `x`. */
const fromX = (decorate: (view: EditorView) => Decoration, to: number): Extension =>
  EditorView.decorations.of(view =>
    view.state.doc.toString().includes('x') ? Decoration.set(decorate(view).range(0, to)) : Decoration.none,
  );

const plants: Readonly<Record<string, Extension>> = {
  'a field of the state, at once': StateField.define({ create: fail, update: value => value }),
  'a field of the state, at an edit': StateField.define({
    create: () => null,
    update: (_value, { docChanged }) => {
      failIf(docChanged);
      return null;
    },
  }),
  'what stands in for text, at once': EditorView.decorations.of(
    Decoration.set(Decoration.replace({ widget: new Broken() }).range(0, 2)),
  ),
  'what stands in for text, at an edit': fromX(() => Decoration.replace({ widget: new Broken() }), 2),
  'a decoration over a line break, at once': EditorView.decorations.of(() =>
    Decoration.set(Decoration.replace({}).range(0, 6)),
  ),
  'a decoration over a line break, at an edit': fromX(() => Decoration.replace({}), 6),
  'whatever makes decorations': fromX(fail, 1),
};

describe('if the preview throws, people can write on the page without it', () => {
  for (const [what, planted] of Object.entries(plants))
    test(what, async () => {
      const { page, parent, editor, onPlain } = open('one\ntwo\nthree', planted);
      editor.focus();
      editor.view.dispatch({ selection: { anchor: 5 } });
      await userEvent.keyboard('xy');
      page.receive([{ from: 0, to: 0, insert: 'Ana: ' }], { name: 'Ana', colour: 2 });
      await userEvent.keyboard('z');
      expect(page.text()).toBe('Ana: one\ntxyzwo\nthree');
      expect(editor.view.state.doc.toString()).toBe(page.text());
      expect(parent.querySelectorAll('.cm-editor')).toHaveLength(1);
      expect([...parent.querySelectorAll('.cm-line')].map(line => line.textContent)).toEqual(
        page.text().split('\n'),
      );
      expect(editor.view.hasFocus).toBe(true);
      expect(page.selection).toEqual({ anchor: 13, head: 13 });
      expect(onPlain).toHaveBeenCalledOnce();
      expect(console.error).toHaveBeenCalledOnce();
      expect(alive).toBe(0);
    });

  test('when it throws on a remote edit, which is applied once', async () => {
    const { page, editor, onPlain, onTitle } = open('one\ntwo', fromX(fail, 1));
    page.receive([{ from: 0, to: 0, insert: 'x' }]);
    page.receive([{ from: 1, to: 1, insert: 'y' }]);
    await eventually(() => expect(onPlain).toHaveBeenCalledOnce());
    expect(onTitle).toHaveBeenLastCalledWith('xyone');
    page.receive([{ from: 2, to: 2, insert: 'z' }]);
    expect(editor.view.state.doc.toString()).toBe('xyzone\ntwo');
    expect(page.edits).toEqual([]);
  });

  test('when it throws in a frame, as the user scrolls to what cannot be drawn and stays there', async () => {
    const far = EditorView.decorations.of(view => {
      failIf(view.viewport.from > 2000);
      return Decoration.none;
    });
    const { parent, editor, onPlain } = open('a line of it\n'.repeat(1000), far);
    // CodeMirror ignores scrolling until the browser has told it that it is in sight.
    await new Promise(resolve => new IntersectionObserver(resolve).observe(editor.view.dom));
    const { scrollHeight } = editor.view.scrollDOM;
    editor.view.scrollDOM.scrollTop = scrollHeight / 2;
    await eventually(() => expect(onPlain).toHaveBeenCalledOnce());
    await eventually(() => expect(editor.view.viewport.from).toBeGreaterThan(2000));
    expect(parent.querySelectorAll('.cm-line').length).toBeGreaterThan(5);
  });
});

test('if Markdown itself cannot be read, the page shows plain words, and people can write on it', async () => {
  vi.spyOn(language.parser, 'startParse').mockImplementation(fail);
  const { page, parent, editor, onPlain } = open('# one', []);
  editor.focus();
  await userEvent.keyboard('x');
  expect(page.text()).toBe('# xone');
  expect(parent.querySelector('.cm-line')?.textContent).toBe('# xone');
  expect(onPlain).toHaveBeenCalledOnce();
});

test('a call at the wrong time throws to its caller', () => {
  const errors: unknown[] = [];
  const early = ViewPlugin.define(view => ({
    update({ docChanged }: ViewUpdate) {
      if (!docChanged) return;
      try {
        view.dispatch({ selection: { anchor: 0 } });
      } catch (error) {
        errors.push(error);
      }
    },
  }));
  const { page, editor, onPlain } = open('one', early);
  const stale = editor.view.state.update({ changes: { from: 0, insert: 'a' } });
  editor.view.dispatch({ changes: { from: 3, insert: '!' } });
  expect(errors).toHaveLength(1);
  expect(() => editor.view.update([stale])).toThrow('previous state');
  expect(page.text()).toBe('one!');
  expect(onPlain).not.toHaveBeenCalled();
});
