/** Opens one `Y.Doc` from a space or, with `?y-indexeddb`, from that, and times it. */
import { IndexeddbPersistence } from 'y-indexeddb';
import { applyUpdate, Doc } from 'yjs';
import { openSpace } from '../../../src/space/index.ts';
import { PeerloomProvider } from '../../../src/space/yjs.ts';

async function fromSpace(doc) {
  const space = await openSpace({ link: localStorage.link });
  const provider = new PeerloomProvider('room', doc, { space });
  localStorage.link = space.link;
  // For bench/age/fill.ts.
  globalThis.peerloom = { session: { runtime: space.runtime, shareLink: () => space.link } };
  return { stored: () => (provider.flush(), space.token()), close: () => space.close() };
}

async function fromIndexedDb(doc) {
  const persistence = await new IndexeddbPersistence('room', doc).whenSynced;
  return { stored: () => persistence.set('written', 1), close: () => persistence.destroy() };
}

const [doc, startMs] = [new Doc(), performance.now()];
(location.search === '?y-indexeddb' ? fromIndexedDb : fromSpace)(doc).then(({ stored, close }) => {
  const text = doc.getText().toJSON();
  const apply = base64 => (applyUpdate(doc, Uint8Array.fromBase64(base64)), stored());
  globalThis.opened = { text, ms: performance.now() - startMs, apply, close };
});
