/**
 * An app on y-webrtc as npm has it. It has two documents, so two topics on one socket: one room with
 * a password and one without.
 */
import { WebrtcProvider } from 'y-webrtc';
import * as Y from 'yjs';

const signaling = [new URLSearchParams(location.search).get('signaling')];
const rooms = [null, 'a password'].map(password => {
  const doc = new Y.Doc();
  const provider = new WebrtcProvider(password === null ? 'open room' : 'locked room', doc, {
    signaling,
    password,
    // No STUN: every peer is on this machine.
    peerOpts: { config: { iceServers: [] } },
  });
  return { text: doc.getText(), provider };
});

globalThis.yWebrtcApp = {
  write: word => rooms.forEach(({ text }) => text.insert(text.length, word)),
  texts: () => rooms.map(({ text }) => text.toString()),
  closeSocket: () => rooms[0].provider.signalingConns[0].ws?.close(),
};
