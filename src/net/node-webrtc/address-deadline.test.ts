/**
 * A name with two addresses, on real sockets. The kernel drops a SYN while a listener's backlog is full, and the
 * client sends it again after a second. That is a slow address; one whose backlog stays full is dead.
 */
import dns from 'node:dns';
import { EventEmitter, once } from 'node:events';
import { get } from 'node:http';
import { connect, getDefaultAutoSelectFamilyAttemptTimeout, type Socket } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { AddressDeadline } from './address-deadline.ts';
import { nodeFetch } from './node-fetch.ts';
import { relayPlatform } from './relay-platform.ts';

const listener = `
  const { parentPort, workerData: { host, port, gate } } = require('node:worker_threads');
  const server = require('node:http').createServer(async (request, response) => {
    if (request.url === '/moved') return response.writeHead(302, { location: '/' }).end();
    if (request.url === '/empty') return response.writeHead(204).end();
    if (request.url === '/endless') return response.write('part');
    response.writeHead(201, { 'x-method': request.method, 'x-ttl': request.headers.ttl ?? '' });
    request.pipe(response);
  });
  new (require('ws').WebSocketServer)({ server });
  server.listen({ host, port, backlog: 1 }, () => parentPort.postMessage(server.address().port));
  parentPort.on('message', () => {
    parentPort.postMessage('blocked');
    Atomics.wait(gate, 0, 1);
  });
`;

const cleanUps: (() => unknown)[] = [];
beforeEach(context => {
  context.skip(process.platform !== 'linux', 'it relies on Linux’s backlog and its many loopback addresses');
});
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0)) await cleanUp();
  vi.restoreAllMocks();
});

async function listen(host: string, wantedPort = 0) {
  const gate = new Int32Array(new SharedArrayBuffer(4));
  const worker = new Worker(listener, { eval: true, workerData: { host, port: wantedPort, gate } });
  const [port] = (await once(worker, 'message')) as [number];
  const fillers: Socket[] = [];
  const unblock = () => {
    Atomics.store(gate, 0, 0);
    Atomics.notify(gate, 0);
    for (const filler of fillers.splice(0)) filler.destroy();
  };
  const block = async () => {
    // An answer shows that the backlog is empty again.
    await once(get({ host, port, path: '/empty', agent: false }), 'response');
    Atomics.store(gate, 0, 1);
    worker.postMessage('block');
    await once(worker, 'message');
    // Linux queues one more than the backlog.
    while (fillers.length < 2) {
      const filler = connect(port, host).on('error', () => undefined);
      fillers.push(filler);
      await once(filler, 'connect');
    }
  };
  const close = async () => {
    unblock();
    await worker.terminate();
  };
  cleanUps.push(close);
  return { port, block, unblock, close };
}

/** Emits `answered` once a lookup is over, and the first address is being tried. */
function resolveTo(...addresses: string[]) {
  const lookups = new EventEmitter();
  const found = addresses.map(address => ({ address, family: 4 }));
  const lookup = (_name: string, _options: unknown, done: (error: null, all: typeof found) => void) =>
    setImmediate(() => {
      done(null, found);
      lookups.emit('answered');
    });
  vi.spyOn(dns, 'lookup').mockImplementation(lookup as never);
  return lookups;
}

let names = 0;
const newUrl = (port: number) => new URL(`http://server-${++names}.localhost:${port}/`);

const clients = {
  socket: (url: URL) =>
    new Promise<boolean>(resolve => {
      const socket = relayPlatform.openSocket(url.href.replace('http', 'ws'), 'hello');
      socket.addEventListener('close', () => resolve(false));
      socket.addEventListener('open', () => {
        resolve(true);
        socket.close();
      });
    }),
  request: (url: URL) =>
    nodeFetch(url, { redirect: 'error', headers: { connection: 'close' } }).then(
      response => response.text().then(() => true),
      () => false,
    ),
};

const defaultMs = getDefaultAutoSelectFamilyAttemptTimeout();

describe.each(Object.entries(clients))('a %s', (_, reaches) => {
  test('[NET172] reaches a slow first address after a few attempts, and then at once', async () => {
    const slow = await listen('127.0.0.1');
    const lookups = resolveTo('127.0.0.1', '127.0.0.2');
    const url = newUrl(slow.port);
    const attempt = async () => {
      await slow.block();
      const outcome = reaches(url);
      await once(lookups, 'answered');
      await wait(defaultMs + 100);
      slow.unblock();
      return outcome;
    };
    expect(await attempt()).toBe(false);
    await expect.poll(() => AddressDeadline.of(url).ms).toBe(2 * defaultMs);
    let failures = 1;
    while (!(await attempt())) expect(++failures).toBeLessThan(6);
    expect(await attempt()).toBe(true);
    expect(getDefaultAutoSelectFamilyAttemptTimeout()).toBe(defaultMs);
  });
});

test('[NET172] a dead first address gets no more time, also after an outage of the server', async () => {
  // A busy machine would add its own delays to the measured round trip.
  vi.spyOn(performance, 'now').mockReturnValue(0);
  const dead = await listen('127.0.0.1');
  await dead.block();
  const live = await listen('127.0.0.2', dead.port);
  resolveTo('127.0.0.1', '127.0.0.2');
  const url = newUrl(dead.port);
  for (const reaches of Object.values(clients)) expect(await reaches(url)).toBe(true);
  await live.close();
  for (const reaches of Object.values(clients)) expect(await reaches(url)).toBe(false);
  expect(AddressDeadline.of(url).ms).toBe(defaultMs);
});

test('on a slow line a request behaves as with the global fetch', async () => {
  const { port } = await listen('127.0.0.1');
  const url = new URL(`http://127.0.0.1:${port}/`);
  vi.spyOn(AddressDeadline.of(url), 'ms', 'get').mockReturnValue(5000);
  const globalFetch = vi.spyOn(globalThis, 'fetch');
  const body = Uint8Array.from({ length: 300_000 }, (_, index) => index % 251);
  const echo = await nodeFetch(url, { method: 'POST', headers: { ttl: '3' }, body, redirect: 'error' });
  expect([echo.status, echo.headers.get('x-method'), echo.headers.get('x-ttl')]).toEqual([201, 'POST', '3']);
  expect(new Uint8Array(await echo.arrayBuffer())).toEqual(body);
  expect((await nodeFetch(new URL('empty', url), { redirect: 'error' })).status).toBe(204);
  expect((await nodeFetch(new URL('moved', url), { redirect: 'manual' })).status).toBe(302);
  await expect(nodeFetch(new URL('moved', url), { redirect: 'error' })).rejects.toThrow('fetch failed');
  const stop = new AbortController();
  const endless = await nodeFetch(new URL('endless', url), { redirect: 'error', signal: stop.signal });
  stop.abort();
  await expect(endless.text()).rejects.toThrow();
  expect(globalFetch).not.toHaveBeenCalled();
});
