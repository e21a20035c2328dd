import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import { encodeServerMessage, type ServerMessage } from '../signaling.ts';
import type { SignalingState } from '../transport.ts';
import { sendingFirst } from './send-first.ts';
import { SignalingClient } from './signaling-client.ts';

/** The other end of a socket, controlled by the test: a real one would need real time. */
class ServerEnd {
  static readonly all: ServerEnd[] = [];
  onopen: (() => void) | null = null;
  onmessage: ((event: { data: string }) => void) | null = null;
  onclose: (() => void) | null = null;
  readonly heard: string[] = [];
  constructor() {
    ServerEnd.all.push(this);
  }
  send(text: string): void {
    this.heard.push(text);
  }
  isClosed = false;
  close(): void {
    this.isClosed = true;
  }
  say(message: ServerMessage): void {
    this.onmessage?.({ data: encodeServerMessage(message) });
  }
}

const states: SignalingState[] = [];
const messages: string[] = [];
let client: SignalingClient;

beforeEach(() => {
  vi.useFakeTimers();
  const at = { url: 'ws://x/signal', topic: 'aa'.repeat(32), peer: 'b0'.repeat(16) };
  const openSocket = (_url: string, first: string) =>
    sendingFirst(new ServerEnd() as unknown as WebSocket, first);
  client = new SignalingClient(
    { ...at, random: new SeededRandom(1), openSocket },
    {
      state: state => states.push(state),
      message: ({ type }) => messages.push(type),
      refused: reason => messages.push(reason),
      joining: () => undefined,
      silent: () => undefined,
    },
  );
  client.setOnline(true);
});
afterEach(() => {
  client.close();
  vi.useRealTimers();
  for (const list of [ServerEnd.all, states, messages]) list.length = 0;
});

function welcomed(): ServerEnd {
  const end = ServerEnd.all.at(-1);
  if (end === undefined) throw new Error('nobody called');
  end.onopen?.();
  end.say({ type: 'welcome', peers: [] });
  end.say({ type: 'pong' });
  return end;
}

test('[NET90] a server that shuts down is called again exactly when it asked for that', () => {
  const end = welcomed();
  end.say({ type: 'refused', reason: 'shutting-down', retryAfterMs: 23_456 });
  end.onclose?.();
  vi.advanceTimersByTime(23_455);
  expect(ServerEnd.all).toHaveLength(1);
  vi.advanceTimersByTime(1);
  expect(ServerEnd.all).toHaveLength(2);
  expect(states).toEqual(['connecting', 'connected', 'unreachable', 'unreachable']);
  // The server's request counts once; later attempts are spaced as usual.
  ServerEnd.all[1]?.onclose?.();
  vi.advanceTimersByTime(5_000);
  expect(ServerEnd.all.length).toBeGreaterThan(2);
});

test('[NET90] going back online does not wait out a server’s retry delay', () => {
  const end = welcomed();
  end.say({ type: 'refused', reason: 'shutting-down', retryAfterMs: 60_000 });
  end.onclose?.();
  client.setOnline(false);
  client.setOnline(true);
  expect(ServerEnd.all).toHaveLength(2);
});

test('[NET90] a retry delay from a refusal that did not close the socket does not apply later', () => {
  const end = welcomed();
  end.say({ type: 'refused', reason: 'too-fast', retryAfterMs: 60_000 });
  end.say({ type: 'pong' });
  end.onclose?.();
  vi.advanceTimersByTime(500);
  expect(ServerEnd.all).toHaveLength(2);
});

test('[NET90] a socket that is lost without a word is tried again with jittered backoff', () => {
  welcomed().onclose?.();
  vi.advanceTimersByTime(124);
  expect(ServerEnd.all).toHaveLength(1);
  vi.advanceTimersByTime(126);
  expect(ServerEnd.all).toHaveLength(2);
});

test('[NET90] of two clients of one name the one that was replaced does not take the place back at once', () => {
  const end = welcomed();
  end.say({ type: 'refused', reason: 'replaced' });
  end.onclose?.();
  vi.advanceTimersByTime(29_999);
  expect(ServerEnd.all).toHaveLength(1);
  vi.advanceTimersByTime(30_001);
  expect(ServerEnd.all.length).toBeGreaterThan(1);
});

test('[NET91] a socket that is suspected is asked at once, and replaced when it does not answer within two seconds', () => {
  const end = welcomed();
  client.probe();
  expect(end.heard.at(-1)).toBe('{"type":"ping"}');
  end.say({ type: 'pong' });
  vi.advanceTimersByTime(5_000);
  expect(ServerEnd.all).toHaveLength(1);
  client.probe();
  vi.advanceTimersByTime(2_000 + 500);
  expect(ServerEnd.all).toHaveLength(2);
  expect(states.at(-1)).toBe('unreachable');
});

test('[NET91] outages between which a quiet socket has worked do not lengthen its deadline', () => {
  for (let outage = 0; outage < 6; outage++) {
    const end = welcomed();
    end.heard.length = 0;
    vi.advanceTimersByTime(1500);
    if (end.heard.length > 0) end.say({ type: 'pong' });
    vi.advanceTimersByTime(1500);
    client.probe(1500);
    vi.advanceTimersByTime(3500);
    expect(end.isClosed).toBe(true);
  }
});

/** The times between calls during five minutes. */
function pausesMs(onCall: (end: ServerEnd) => unknown): number[] {
  welcomed().onclose?.();
  const calledAt: number[] = [];
  for (let ms = 0; ms < 300_000; ms += 50) {
    const before = ServerEnd.all.length;
    vi.advanceTimersByTime(50);
    for (const end of ServerEnd.all.slice(before)) {
      calledAt.push(ms);
      onCall(end);
    }
  }
  return calledAt.slice(1).map((ms, i) => ms - (calledAt[i] ?? 0));
}

test('[NET92] a server that refuses connections is called every three seconds', () => {
  const pauses = pausesMs(end => end.onclose?.());
  expect(Math.max(...pauses)).toBeLessThanOrEqual(3_050);
  expect(pauses.length).toBeGreaterThan(90);
});

test('[NET92] beside a stuck attempt, another begins at least every 2.5 s, and at first about every second', () => {
  const pauses = pausesMs(() =>
    expect(ServerEnd.all.filter(({ isClosed }) => !isClosed).length).toBeLessThanOrEqual(2),
  );
  expect(Math.max(...pauses.slice(0, 8))).toBeLessThanOrEqual(1300);
  expect(Math.max(...pauses)).toBeLessThanOrEqual(2550);
});

test('[NET170] the patient attempt gets twice as long each time, up to the cap', () => {
  welcomed().onclose?.();
  vi.advanceTimersToNextTimer();
  for (const deadlineMs of [4000, 8000, 16_000, 32_000, 40_000, 40_000]) {
    const patient = ServerEnd.all.at(-1)!;
    vi.advanceTimersByTime(deadlineMs - 1);
    expect(patient.isClosed).toBe(false);
    vi.advanceTimersByTime(1);
    expect(patient.isClosed).toBe(true);
    vi.advanceTimersToNextTimer();
  }
});

test.each([0, 1])('[NET92] of two attempts, only the one that opens first joins (%i)', first => {
  vi.advanceTimersByTime(1000);
  const [winner, loser] = first === 0 ? ServerEnd.all : ServerEnd.all.toReversed();
  winner!.onopen?.();
  loser!.onopen?.();
  expect([winner!.heard.length, loser!.heard.length, loser!.isClosed]).toEqual([1, 0, true]);
  winner!.say({ type: 'welcome', peers: [] });
  vi.advanceTimersByTime(10_000);
  expect([states.at(-1), ServerEnd.all.length]).toEqual(['connected', 2]);
});

test('[MAIL31] a question to the mailbox follows the join at once, and ends with its socket', async () => {
  const [end] = ServerEnd.all;
  expect(await client.askMailbox(Uint8Array.of(1))).toBeUndefined();
  end!.onopen?.();
  const answers = [client.askMailbox(Uint8Array.of(1)), client.askMailbox(Uint8Array.of(2))];
  expect(end!.heard.map(text => JSON.parse(text).type)).toEqual(['join', 'mailbox', 'mailbox']);
  end!.say({ type: 'mailbox', body: 'Aw' });
  end!.onclose?.();
  expect(await Promise.all(answers)).toEqual([Uint8Array.of(3), undefined]);
});

test('[NET45] a routine ping, as is overdue after sleep, gives a suspected socket no more time', () => {
  welcomed();
  vi.advanceTimersByTime(14_900);
  client.probe(1000);
  vi.advanceTimersByTime(1000 + 500);
  expect(ServerEnd.all).toHaveLength(2);
});
