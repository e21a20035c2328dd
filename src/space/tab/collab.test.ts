/**
 * Two spaces in one page, like two tabs of one browser, with one editor each, over the real
 * signaling server.
 */
import { EditorState } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { afterEach, expect, test, vi } from 'vitest';
import { collab } from '../codemirror.ts';
import { openSpace, type Presence, type Space, type SpaceText } from '../index.ts';

const signaling = [`${location.origin.replace(/^http/, 'ws')}/signal`];
const ends: (() => unknown)[] = [];
afterEach(async () => {
  for (const end of ends.splice(0).reverse()) await end();
});

async function opened(link?: string): Promise<Space> {
  const space = await openSpace({ signaling, ...(link === undefined ? {} : { link }) });
  ends.push(() => space.close());
  return space;
}
function editorOf(text: SpaceText, presence?: Presence, doc = ''): EditorView {
  const view = new EditorView({ doc, parent: document.body, extensions: [collab(text, presence)] });
  ends.push(() => view.destroy());
  return view;
}
const says = (view: EditorView, text: string) => expect.poll(() => view.state.doc.toString()).toBe(text);
const type = (view: EditorView, at: number, insert: string) =>
  view.dispatch({ changes: { from: at, insert }, userEvent: 'input.type' });

test(
  'an editor shows its text whatever it began with, and what is typed in one is in the other',
  { tags: 'rest' },
  async () => {
    const ana = await opened();
    ana.document('notes').text('body').insert(0, 'Minutes');
    const bo = await opened(ana.link);
    const anas = editorOf(ana.document('notes').text('body'), ana.presence, 'of another text');
    const bos = editorOf(bo.document('notes').text('body'), bo.presence);
    await says(anas, 'Minutes');
    await says(bos, 'Minutes');
    type(anas, 7, ' of May');
    await says(bos, 'Minutes of May');
    type(bos, 0, 'The ');
    await says(anas, 'The Minutes of May');
    expect(ana.document('notes').text('body').toString()).toBe('The Minutes of May');

    // What the program writes is shown as well, and undo reverts only the editor's own edits.
    ana.document('notes').text('body').insert(0, '# ');
    await says(anas, '# The Minutes of May');
    bo.document('notes').text('body').undo();
    await says(bos, '# Minutes of May');
    await says(anas, '# Minutes of May');
  },
);

test('carets are shared by editors that are given a presence', { tags: 'rest' }, async () => {
  const ana = await opened();
  const bo = await opened(ana.link);
  ana.presence.set({ name: 'Ana', colour: 2 });
  const anas = editorOf(ana.document('notes').text('body'), ana.presence);
  const bos = editorOf(bo.document('notes').text('body'), bo.presence);
  const apart = editorOf(bo.document('other').text('body'));
  anas.focus();
  type(anas, 0, 'Here');
  await says(bos, 'Here');
  await expect.poll(() => bos.dom.querySelector('.cm-peer-name')?.textContent).toBe('Ana');
  expect(apart.dom.querySelector('.cm-peer-name')).toBeNull();
  // Her editor has gone, and so has her caret.
  anas.destroy();
  await expect.poll(() => bos.dom.querySelector('.cm-peer-name')).toBeNull();
});

test('editing a text after its editor was destroyed is no error', async () => {
  const ana = await opened();
  const text = ana.document('notes').text('body');
  const view = editorOf(text);
  view.destroy();
  text.insert(0, 'Later');
  const change = vi.fn();
  text.subscribe(change);
  text.set('Later on');
  expect(change).toHaveBeenCalledOnce();
  const next = editorOf(text);
  await says(next, 'Later on');
  expect(next.state.facet(EditorState.lineSeparator)).toBe('\n');
});
