/** What goes wrong at the server while y-webrtc's clients need it. */
import { once } from 'node:events';
import type { Page } from '@playwright/test';
import { WebSocket } from 'ws';
import type { AppServer } from '../../support/server.ts';

export interface Scene {
  readonly server: AppServer;
  readonly apps: readonly Page[];
}

/** `meanwhile` is what people do during the fault. Afterwards the server must be running. */
type Fault = (scene: Scene, meanwhile: () => Promise<void>) => Promise<void>;

/** A broken client: it subscribes to the open room and sends `frames` until it is thrown out. */
function brokenClient(...frames: readonly (string | Buffer)[]): Fault {
  return async ({ server }, meanwhile) => {
    const socket = new WebSocket(`ws://127.0.0.1:${server.port}/`);
    await once(socket, 'open');
    socket.on('error', () => undefined);
    socket.send('{"type":"subscribe","topics":["open room"]}');
    const send = async (): Promise<void> => {
      while (socket.readyState === socket.OPEN)
        for (const frame of frames)
          await new Promise(resolve => {
            socket.send(frame, () => setImmediate(resolve));
          });
    };
    await Promise.all([send(), meanwhile()]);
  };
}

function restart(signal: NodeJS.Signals): Fault {
  return async ({ server }, meanwhile) => {
    await server.stop(signal);
    await meanwhile();
    await server.start();
  };
}

export const faults: Readonly<Record<string, Fault>> = {
  'malformed frames': brokenClient('x', 'null', '{"type":"subscribe","topics":7}', Buffer.of(0xff, 0)),
  'server killed': restart('SIGKILL'),
  'a frame of 1 MiB': brokenClient('x'.repeat(2 ** 20)),
  'server frozen': async ({ server }, meanwhile) => {
    server.signal('SIGSTOP');
    await meanwhile();
    server.signal('SIGCONT');
  },
  'a flood': brokenClient(JSON.stringify({ type: 'publish', topic: 'open room', data: 'x'.repeat(60_000) })),
  'server drained': restart('SIGTERM'),
  'sockets closed': async ({ apps }, meanwhile) => {
    for (const app of apps)
      await app.evaluate(() => {
        yWebrtcApp.closeSocket();
      });
    await meanwhile();
  },
};
