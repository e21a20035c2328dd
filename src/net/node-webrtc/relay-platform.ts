/** A mesh in Node without WebRTC: all its links go through the server's relay. */
import type { ClientRequest } from 'node:http';
import { WebSocket as NodeWebSocket } from 'ws';
import { signalingTextBytesMax } from '../signaling.ts';
import type { Platform } from '../webrtc/platform.ts';
import { sendingFirst } from '../webrtc/send-first.ts';
import { AddressDeadline } from './address-deadline.ts';

export const relayPlatform: Platform = {
  makePeer() {
    throw new Error('this thread has no WebRTC');
  },
  openSocket: (url, first) => {
    const deadline = AddressDeadline.of(new URL(url));
    const options = {
      perMessageDeflate: false,
      maxPayload: signalingTextBytesMax,
      followRedirects: false,
      autoSelectFamilyAttemptTimeout: deadline.ms,
      finishRequest: (request: ClientRequest) => request.once('socket', tcp => deadline.watch(tcp)).end(),
    };
    const socket = new NodeWebSocket(url, options);
    // Without a listener the error would be thrown. `close` reports it anyway.
    socket.on('error', () => undefined);
    return sendingFirst(socket as unknown as WebSocket, first);
  },
};
