/** Whole meshes and the server's rooms in virtual time, with one end behind a slow line. `bench -- lines` has real WebRTC. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { defaultLimits } from '../../../signaling-server/limits/limits.mjs';
import { Rooms, type Occupant } from '../../../signaling-server/rooms.ts';
import { decodeClientMessage, encodeServerMessage, type ServerMessage } from '../signaling.ts';
import { openEnd, type MeetingPlace, type MeshEnd } from '../webrtc/mesh-end.testing.ts';
import { newSpace } from '../webrtc/space.testing.ts';
import { relayPlatform } from './relay-platform.ts';

interface Line {
  roundTripMs: number;
}

/** WebCrypto works in real time, so the clock stands still until it has answered. */
const computing: Promise<unknown>[] = [];
const ends: MeshEnd[] = [];

beforeEach(() => {
  vi.useFakeTimers();
  const subtle = crypto.subtle as unknown as Record<string, (...args: unknown[]) => Promise<unknown>>;
  for (const name of Object.keys(Object.getPrototypeOf(subtle) as object)) {
    const real = subtle[name]!.bind(subtle);
    vi.spyOn(subtle, name).mockImplementation((...args) => {
      const result = real(...args);
      computing.push(result);
      return result;
    });
  }
});
afterEach(() => {
  for (const { transport } of ends.splice(0)) transport.close();
  vi.restoreAllMocks();
  vi.useRealTimers();
});

async function pass(ms: number): Promise<void> {
  for (let passedMs = 0; passedMs < ms; passedMs += 500) {
    for (const { transport } of ends) transport.tick();
    await vi.advanceTimersByTimeAsync(500);
    while (computing.length > 0) {
      await Promise.allSettled(computing.splice(0));
      await vi.advanceTimersByTimeAsync(0);
    }
  }
}

function placeBehind(line: Line, rooms: Rooms): MeetingPlace {
  const carry = (arrive: () => void): void => void setTimeout(arrive, line.roundTripMs / 2);
  const openSocket = (_url: string, first: string): WebSocket => {
    let seat: Occupant | undefined;
    const send = (message: ServerMessage) =>
      carry(() => socket.onmessage?.({ data: encodeServerMessage(message) }));
    const serve = (text: string): void => {
      const decoded = decodeClientMessage(text);
      if (!decoded.ok) throw new Error(decoded.reason);
      const message = decoded.value;
      if (message.type === 'join') {
        const joined = rooms.join(message.topic, message.peer, { send, refuse: () => undefined });
        if (joined.ok) seat = joined.occupant;
      } else if (message.type === 'ping') send({ type: 'pong' });
      else if (message.type !== 'mailbox') rooms.relay(seat!, message.to, message.body, message.type);
    };
    // TCP, TLS and the upgrade.
    const opening = setTimeout(() => socket.onopen(), 3 * line.roundTripMs);
    const socket = {
      onmessage: null as ((event: { data: string }) => void) | null,
      onopen: () => socket.send(first),
      send: (text: string) => carry(() => serve(text)),
      close: () => {
        clearTimeout(opening);
        carry(() => seat && rooms.leave(seat));
      },
    };
    return socket as unknown as WebSocket;
  };
  return {
    platform: { ...relayPlatform, openSocket },
    // Round trips are remembered by address.
    signalingUrls: [`ws://${crypto.randomUUID()}.test/signal`],
    mayRelay: true,
  };
}

/** Returns the comings and goings of the link. */
async function meet(line: Line, slowSide: 'dials' | 'answers'): Promise<string[]> {
  const rooms = new Rooms(2);
  const space = newSpace();
  const slow = { ...placeBehind(line, rooms), self: (slowSide === 'dials' ? 'f' : '1').repeat(32) };
  // Not 0: fake timers without a delay can overtake each other.
  const fast = { ...placeBehind({ roundTripMs: 20 }, rooms), self: '8'.repeat(32) };
  ends.push(await openEnd(slow, space, 1), await openEnd(fast, space, 2));
  const events: string[] = [];
  ends[0]!.transport.subscribe(({ type }) => type.startsWith('link-') && events.push(type));
  for (const end of ends) end.setOnline(true);
  return events;
}

test.each([
  [2000, 'dials', 30_000],
  [5000, 'dials', 70_000],
  [5000, 'answers', 70_000],
] as const)(
  '[NET170] an end with round trips of %i ms that %s has a link within %i ms, which stays',
  async (roundTripMs, side, withinMs) => {
    const events = await meet({ roundTripMs }, side);
    await pass(withinMs);
    expect(events).toEqual(['link-up']);
    await pass(300_000);
    expect(events).toEqual(['link-up']);
  },
);

test('[NET176] an end that returns has a link and its first message five round trips after it opened its socket', async () => {
  const events = await meet({ roundTripMs: 5000 }, 'dials');
  const [slow, fast] = ends.map(({ transport }) => transport);
  fast!.subscribe(({ type }) => type === 'link-up' && fast!.send(slow!.self, 'data', Uint8Array.of(0)));
  slow!.subscribe(({ type }) => type === 'message' && events.push(type));
  // Three for the socket, one to join and get the offer, and one for the proofs. The test's clock adds a step to each.
  await pass(5 * 5000 + 2500);
  expect(events).toEqual(['link-up', 'message']);
});

test('[NET170] a link comes back after a fast line has turned slow', async () => {
  const line = { roundTripMs: 20 };
  const events = await meet(line, 'answers');
  await pass(10_000);
  line.roundTripMs = 5000;
  await pass(300_000);
  expect(events).toEqual(['link-up', 'link-down', 'link-up']);
});

test('[NET171] the server allows each step of connecting three round trips of 5 s', () => {
  const { joinMs, headersMs, requestMs } = defaultLimits;
  expect(Math.min(joinMs, headersMs, requestMs)).toBeGreaterThanOrEqual(15_000);
});
