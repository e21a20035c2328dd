// Tiptap's collaboration extensions on `peerloom/yjs`. Without `?signaling=`, the page is offline.
import { Editor } from '@tiptap/core';
import { Collaboration } from '@tiptap/extension-collaboration';
import { CollaborationCaret } from '@tiptap/extension-collaboration-caret';
import { Document } from '@tiptap/extension-document';
import { Paragraph } from '@tiptap/extension-paragraph';
import { Text } from '@tiptap/extension-text';
import { openSpace } from 'peerloom/space';
import { PeerloomProvider } from 'peerloom/yjs';
import { Doc } from 'yjs';

const query = new URLSearchParams(location.search);
const space = await openSpace({ link: location.hash || undefined, signaling: query.getAll('signaling') });
location.hash = new URL(space.link, location.href).hash;
const doc = new Doc();
const provider = new PeerloomProvider('notes', doc, { space });

globalThis.space = space;
globalThis.editor = new Editor({
  element: document.querySelector('main'),
  extensions: [
    Document,
    Paragraph,
    Text,
    Collaboration.configure({ document: doc }),
    CollaborationCaret.configure({ provider, user: { name: query.get('name'), color: '#aa3366' } }),
  ],
});
provider.on('synced', ({ synced }) => {
  document.querySelector('output').textContent = synced ? 'Synced' : 'Not synced';
});
