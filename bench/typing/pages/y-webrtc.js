/**
 * The page that Peerloom is compared with: Yjs, y-webrtc and y-codemirror.next, put together as their READMEs
 * do it, on Peerloom's own list of editor extensions.
 *
 * JavaScript, and outside of every tsconfig: its libraries stand in bench/node_modules, which a clone that never
 * ran a benchmark does not have.
 */
import { history, historyKeymap } from '@codemirror/commands';
import { EditorState } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { yCollab } from 'y-codemirror.next';
import { IndexeddbPersistence } from 'y-indexeddb';
import { WebrtcProvider } from 'y-webrtc';
import * as Y from 'yjs';
import { editorExtensions } from '../../../src/app/editor/setup.ts';
import '../../../src/ui/fonts.css';
import '../../../src/ui/tokens.css';

const query = new URLSearchParams(location.search);
const peers = Number(query.get('peers'));

const doc = new Y.Doc();
const text = doc.getText('page');
if (query.has('stores')) await new IndexeddbPersistence(query.get('room'), doc).whenSynced;
const provider = new WebrtcProvider(query.get('room'), doc, {
  signaling: [query.get('signaling')],
  // Its default is 20 to 34, so that the mesh is full up to 20 peers; so it is here, for more of them too.
  maxConns: Math.max(20, peers),
  // No STUN: every peer is on this machine.
  peerOpts: { config: { iceServers: [] } },
});
provider.awareness.setLocalStateField('user', {
  name: `Peer ${query.get('number')}`,
  color: '#30bced',
  colorLight: '#30bced33',
});

new EditorView({
  parent: document.querySelector('#editor'),
  state: EditorState.create({
    doc: text.toString(),
    // CodeMirror's undo, the cheapest there is: a second one would only cost y-webrtc time.
    extensions: [
      editorExtensions(),
      history(),
      keymap.of(historyKeymap),
      yCollab(text, provider.awareness, { undoManager: false }),
    ],
  }),
});

globalThis.yWebrtc = {
  setOnline: isOnline => (isOnline ? provider.connect() : provider.disconnect()),
  /** Peers with an open channel that have answered the first exchange. */
  connected: () => [...(provider.room?.webrtcConns.values() ?? [])].filter(conn => conn.connected).length,
  /**
   * Writes under the shortest number there is. y-webrtc says all it has in one message: under a random one of five bytes a long
   * document is more than Chromium's data channels take at once, and no newcomer ever gets it.
   */
  writeShort: () => {
    doc.clientID = 1;
  },
  /** One transaction; each change refers to the text after the ones before it. */
  edit: changes =>
    doc.transact(() => {
      for (const { from, to, insert } of changes) {
        if (to > from) text.delete(from, to - from);
        if (insert !== '') text.insert(from, insert);
      }
    }),
};
