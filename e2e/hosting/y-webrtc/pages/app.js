/**
 * An app on y-webrtc as npm has it. It has two documents, so two topics on one socket: one room with
 * a password and one without.
 */
import { WebrtcProvider } from 'y-webrtc';
import * as Y from 'yjs';

/** What was published and what arrived on the latest socket. */
let traffic = { sent: [], received: [] };
function note(list, text) {
  const { type, topic, data } = JSON.parse(text);
  if (type === 'publish') list.push({ topic, data: JSON.stringify(data).slice(0, 2000) });
}
globalThis.WebSocket = class extends WebSocket {
  #traffic = (traffic = { sent: [], received: [] });
  constructor(url) {
    super(url);
    this.addEventListener('message', ({ data }) => note(this.#traffic.received, data));
  }
  send(text) {
    super.send(text);
    note(this.#traffic.sent, text);
  }
};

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

/**
 * When announcements cross, a connection of y-webrtc may never open, on its own server too, and it
 * has no timeout. Ending one makes it announce itself again.
 */
const firstSeenMs = new WeakMap();
function endStuck(patienceMs) {
  const stuck = rooms
    .flatMap(({ provider }) => [...(provider.room?.webrtcConns.values() ?? [])])
    .filter(conn => {
      if (!firstSeenMs.has(conn)) firstSeenMs.set(conn, performance.now());
      return !conn.connected && performance.now() - firstSeenMs.get(conn) > patienceMs;
    });
  for (const conn of stuck) conn.destroy();
  return stuck.length;
}

globalThis.yWebrtcApp = {
  write: word => rooms.forEach(({ text }) => text.insert(text.length, word)),
  texts: () => rooms.map(({ text }) => text.toString()),
  traffic: () => traffic,
  endStuck,
  closeSocket: () => rooms[0].provider.signalingConns[0].ws?.close(),
};
