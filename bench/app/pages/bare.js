/** The least that a local-first editor can be: Peerloom's CodeMirror and fonts on Yjs and y-indexeddb. */
import { history, historyKeymap } from '@codemirror/commands';
import { EditorView, keymap } from '@codemirror/view';
import { yCollab } from 'y-codemirror.next';
import { IndexeddbPersistence } from 'y-indexeddb';
import * as Y from 'yjs';
import { editorExtensions } from '../../../src/app/editor/setup.ts';
import '../../../src/ui/fonts.css';
import '../../../src/ui/tokens.css';

const doc = new Y.Doc();
const text = doc.getText('page');
await new IndexeddbPersistence('bare', doc).whenSynced;

new EditorView({
  parent: document.querySelector('#editor'),
  doc: text.toString(),
  extensions: [
    editorExtensions(),
    history(),
    keymap.of(historyKeymap),
    yCollab(text, null, { undoManager: false }),
  ],
}).focus();

/** One transaction; each change refers to the text after the ones before it. */
globalThis.bareEdit = changes =>
  doc.transact(() => {
    for (const { from, to, insert } of changes) {
      if (to > from) text.delete(from, to - from);
      if (insert !== '') text.insert(from, insert);
    }
  });
