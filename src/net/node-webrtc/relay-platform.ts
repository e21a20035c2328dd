/** A mesh in Node without WebRTC: all its links go through the server's relay. */
import { WebSocket as NodeWebSocket } from 'ws';
import { signalingTextBytesMax } from '../signaling.ts';
import type { Platform } from '../webrtc/platform.ts';
import { sayingFirst } from '../webrtc/saying-first.ts';

export const relayPlatform: Platform = {
  makePeer() {
    throw new Error('this thread has no WebRTC');
  },
  openSocket: (url, first) => {
    const options = { perMessageDeflate: false, maxPayload: signalingTextBytesMax, followRedirects: false };
    const socket = new NodeWebSocket(url, options);
    // Without a listener the error would be thrown. `close` reports it anyway.
    socket.on('error', () => undefined);
    return sayingFirst(socket as unknown as WebSocket, first);
  },
};
