import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { EarlySockets } from './early-sockets.ts';

/** The other end of a socket, controlled by the test. */
class ServerEnd {
  static readonly OPEN = 1;
  static readonly all: ServerEnd[] = [];
  onopen: (() => void) | null = null;
  onmessage: ((event: { data: string }) => void) | null = null;
  readyState = 0;
  readonly heard: string[] = [];
  constructor() {
    ServerEnd.all.push(this);
  }
  open(): void {
    this.readyState = 1;
    this.onopen?.();
  }
  send(text: string): void {
    this.heard.push(text);
  }
  close(): void {
    this.readyState = 3;
  }
}

const url = 'ws://x/signal';
let early: EarlySockets;
beforeEach(() => {
  vi.stubGlobal('WebSocket', ServerEnd);
  early = new EarlySockets();
  early.open([url]);
});
afterEach(() => {
  vi.unstubAllGlobals();
  ServerEnd.all.length = 0;
});

test.each(['before', 'after'])(
  'the first message is sent once, when requested %s the socket is open',
  async when => {
    const [end] = ServerEnd.all;
    if (when === 'after') end?.open();
    early.sendFirst('join');
    if (when === 'before') end?.open();
    expect(early.take(url, 'join')).toBe(end);
    await Promise.resolve();
    expect(end?.heard).toEqual(['join']);
  },
);

test('early messages reach the listener in order, and before later ones', async () => {
  const [end] = ServerEnd.all;
  early.sendFirst('join');
  end?.open();
  for (const data of ['welcome', 'signal']) end?.onmessage?.({ data });
  const socket = early.take(url, 'join');
  const heard: unknown[] = [];
  socket.onmessage = ({ data }) => heard.push(data);
  await Promise.resolve();
  end?.onmessage?.({ data: 'left' });
  expect(heard).toEqual(['welcome', 'signal', 'left']);
});

test('a socket that is lost, or floods, is not handed out', () => {
  const [end] = ServerEnd.all;
  early.sendFirst('join');
  end?.open();
  for (let at = 0; at < 300; at++) end?.onmessage?.({ data: 'joined' });
  expect(early.take(url, 'join')).not.toBe(end);
  ServerEnd.all[1]?.open();
  expect(ServerEnd.all[1]?.heard).toEqual(['join']);
  expect(early.take(url, 'join')).toBe(ServerEnd.all[2]);
});
