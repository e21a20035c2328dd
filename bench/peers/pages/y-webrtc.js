import { IndexeddbPersistence } from 'y-indexeddb';
import { WebrtcProvider } from 'y-webrtc';
import { Doc } from 'yjs';

export async function join(signaling, number, show) {
  const doc = new Doc();
  await new IndexeddbPersistence('room', doc).whenSynced;
  globalThis.provider = new WebrtcProvider('room', doc, {
    signaling: [signaling],
    peerOpts: { config: { iceServers: [] } },
  });
  const peers = doc.getMap('peers');
  peers.observe(() => show(peers.size));
  peers.set(number, true);
}
