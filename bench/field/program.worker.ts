/** One program of either library. A worker thread has no WebRTC, so Peerloom's links go through the server. */
import { randomBytes } from 'node:crypto';
import { createRequire, syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { parentPort, workerData } from 'node:worker_threads';
import { WebSocket } from 'ws';
import { Doc } from 'yjs';
import type * as Library from '../../src/space/node.ts';

export interface Opening {
  /** The built checkout. Undefined for Yjs. */
  readonly checkout: string | undefined;
  readonly server: string;
  readonly folder: string;
  readonly link: string | undefined;
  readonly mailbox: boolean;
}

interface Shared {
  readonly link: string;
  items(list: string): unknown[];
  length(list: string): number;
  /** Each item is a change of its own. */
  push(list: string, item: string | Uint8Array): Promise<unknown>;
  readonly space?: Library.Space;
}

async function openPeerloom({ checkout = '', server, folder, link, mailbox }: Opening): Promise<Shared> {
  const entry = createRequire(join(checkout, 'package.json')).resolve('peerloom/space');
  const { openSpace } = (await import(pathToFileURL(entry).href)) as typeof Library;
  const space = await openSpace({ folder, link, mailbox, signaling: [`${server}/signal`] });
  const listOf = (name: string) => space.document(name).list('items');
  return {
    space,
    link: space.link,
    items: name => [...listOf(name).toJSON()],
    length: name => listOf(name).length,
    push: (name, item) => {
      listOf(name).push(item);
      return space.token();
    },
  };
}

async function openYjs({ server }: Opening): Promise<Shared> {
  // By a variable, since a clone that never ran a benchmark has no such package to check the types against.
  const library = 'y-websocket';
  const { WebsocketProvider } = (await import(library)) as {
    WebsocketProvider: new (url: string, room: string, doc: Doc, options: object) => unknown;
  };
  const doc = new Doc();
  new WebsocketProvider(server, 'field', doc, { disableBc: true, WebSocketPolyfill: WebSocket });
  return {
    link: '',
    items: name => doc.getArray(name).toArray(),
    length: name => doc.getArray(name).length,
    push: (name, item) => {
      doc.getArray(name).push([item]);
      return Promise.resolve();
    },
  };
}

/** The line is a proxy on loopback, so a stub reports the machine's address. */
let address: string | undefined = '192.0.2.1';
const card = { family: 'IPv4', internal: false, netmask: '', mac: '', cidr: null } as const;
os.networkInterfaces = () => ({ line: address === undefined ? [] : [{ ...card, address }] });
syncBuiltinESMExports();

const opening = workerData as Opening;
const shared = await (opening.checkout === undefined ? openYjs : openPeerloom)(opening);

/** Resolves with the time of day. */
async function when(holds: () => boolean): Promise<number> {
  while (!holds()) await wait(10);
  return Date.now();
}

const commands = {
  link: () => shared.link,
  setAddress: (next: string | undefined) => void (address = next),
  say: (word: string) => shared.push('words', word),
  hears: (word: string) => when(() => shared.items('words').includes(word)),
  async addNotes(count: number, bytes: number) {
    for (let added = 0; added < count; added++)
      await shared.push('notes', new Uint8Array(randomBytes(bytes)));
  },
  hasNotes: (count: number) => when(() => shared.length('notes') === count),
  addFile: (bytes: number) =>
    shared.space?.files.add(new Blob([randomBytes(bytes)]), { name: 'photo' }).then(() => 0),
  async hasFile() {
    await when(() => shared.space?.files.list().length === 1);
    await shared.space?.files.list()[0]?.blob();
  },
  /** The mailbox has everything. */
  delivered: () => shared.space?.whenDelivered({ mailbox: true }),
  close: () => shared.space?.close(),
};
export type Commands = typeof commands;

parentPort?.on('message', ({ id, name, args }: { id: number; name: keyof Commands; args: unknown[] }) => {
  const result = (commands[name] as (...args: unknown[]) => unknown)(...args);
  void Promise.resolve(result).then(value => parentPort?.postMessage({ id, value }));
});
