/** The server's side of y-websocket, for one document: it syncs each socket, and passes updates and awareness on. */
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createDecoder, readVarUint } from 'lib0/decoding';
import { createEncoder, length, toUint8Array, writeVarUint, type Encoder } from 'lib0/encoding';
import { WebSocketServer, type WebSocket } from 'ws';
import { readSyncMessage, writeSyncStep1, writeUpdate } from 'y-protocols/sync';
import { Doc } from 'yjs';

const syncMessage = 0;

function sendSync(socket: WebSocket, write: (encoder: Encoder) => unknown): void {
  const encoder = createEncoder();
  writeVarUint(encoder, syncMessage);
  write(encoder);
  if (length(encoder) > 1) socket.send(toUint8Array(encoder));
}

export async function startYjsServer() {
  const doc = new Doc();
  const server = new WebSocketServer({ host: '127.0.0.1', port: 0 });
  doc.on('update', (update: Uint8Array, from: unknown) => {
    for (const socket of server.clients)
      if (socket !== from) sendSync(socket, encoder => writeUpdate(encoder, update));
  });
  server.on('connection', socket => {
    socket.on('error', () => socket.terminate());
    socket.on('message', (data: Buffer) => {
      const decoder = createDecoder(data);
      if (readVarUint(decoder) === syncMessage)
        sendSync(socket, encoder => readSyncMessage(decoder, encoder, doc, socket));
      // A client takes its own awareness, coming back, as a sign of life.
      else for (const other of server.clients) other.send(data);
    });
    sendSync(socket, encoder => writeSyncStep1(encoder, doc));
  });
  await once(server, 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    close(): void {
      for (const socket of server.clients) socket.terminate();
      server.close();
    },
  };
}
