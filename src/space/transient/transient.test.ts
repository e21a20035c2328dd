import { sha512 } from '@noble/hashes/sha2.js';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { equalBytes } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { decodeFileMessage } from '../../services/files/messages.ts';
import type { Value } from '../../crdt/value.ts';
import { isFileMessage, type SendResult, type TransportEvent } from '../../net/transport.ts';
import { Transient } from './transient.ts';
import { decodePacket, encodePacket, encodeValue, type Packet } from './wire.ts';
import { encodeEnvelope, signedPartOf } from './envelope.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const bo = 'b0' as ReplicaId;
const cy = 'c0'.repeat(16) as ReplicaId;
const [ownSession, cySession] = ['a1'.repeat(16), 'c1'.repeat(16)];
const message = (value: Value): Uint8Array => encodePacket({ type: 'message', topic: 't', value });
const state = (value: Value): Packet => ({ type: 'states', states: new Map([['t', encodeValue(value)]]) });

/** One end of a link to Bo, and of a link whose peer has not said hello. */
function setUp() {
  const link = { linkId: 'bo', peer: bo, silent: false, resyncing: false };
  const replica = { canReach: () => true, links: [link, { ...link, linkId: 'nameless', peer: undefined }] };
  const wire = { isFull: false, sent: [] as unknown[] };
  const present: ReplicaId[] = [];
  const steps: (() => void)[] = [];
  const events: ((event: TransportEvent) => void)[] = [];
  const transient = new Transient({
    overlay: {
      self: () => ({ from: 'a0'.repeat(16) as ReplicaId, session: ownSession }),
      presentIds: () => present,
      memberOf: id =>
        present.includes(id) ? { session: cySession, deviceKey: new Uint8Array(32) } : undefined,
      sign: signed => Promise.resolve(sha512(signed)),
      verify: (_key, signed, signature) => Promise.resolve(equalBytes(sha512(signed), signature)),
    },
    driver: { isClosed: false, replica, subscribe: notify => (steps.push(notify), () => undefined) },
    mesh: {
      subscribe: notify => (events.push(notify), () => undefined),
      send: (_link, _lane, bytes): SendResult => {
        if (wire.isFull) return { ok: false, reason: 'full' };
        const decoded = decodePacket(bytes);
        wire.sent.push(decoded.ok && decoded.value);
        return { ok: true };
      },
    },
  });
  const step = (): void => steps[0]?.();
  const receive = (bytes: Uint8Array, linkId = 'bo'): void =>
    events[0]?.({ type: 'message', linkId, lane: 'data', bytes });
  const heard: Value[] = [];
  transient.listen((_topic, value) => heard.push(value));
  step();
  vi.advanceTimersByTime(100);
  wire.sent.length = 0;
  return { transient, link, replica, wire, step, receive, heard, present };
}

test('versions without transient messages ignore them, and do not pass them to the replica', () => {
  for (const bytes of [message('x'.repeat(100)), encodePacket(state(1))])
    expect([isFileMessage(bytes), decodeFileMessage(bytes).ok]).toEqual([true, false]);
});

test('the sender enforces size and rate', () => {
  const { transient } = setUp();
  const send = (value: Value) => transient.send('t', value, undefined);
  expect(() => send(new Uint8Array(15_994))).toThrow('a message may take 16000 bytes; got 16001');
  expect(() => transient.send('t'.repeat(257), 1, undefined)).toThrow('at most 256 bytes');
  expect(() => send(new Date() as never)).toThrow(TypeError);
  for (let count = 0; count < 200; count++) expect(send(new Uint8Array(15_993))).toEqual([bo]);
  expect(() => send(1)).toThrow('at most 100 messages a second');
  vi.advanceTimersByTime(10);
  expect(send(1)).toEqual([bo]);
  expect(() => send(1)).toThrow(RangeError);
});

test('the receiver drops what is too large, too fast, malformed, or from nobody', async () => {
  const { receive, heard } = setUp();
  receive(message(new Uint8Array(15_994)));
  receive(message('cut off').subarray(0, 7));
  receive(Uint8Array.of(0xef, 9));
  receive(message('before hello'), 'nameless');
  for (let count = 0; count < 1000; count++) receive(message(count));
  await vi.advanceTimersByTimeAsync(0);
  expect(heard).toEqual(Array.from({ length: 400 }, (_, count) => count));
});

test('states are coalesced at both ends, and the last one counts', () => {
  const { transient, wire, receive } = setUp();
  const watcher = vi.fn<() => void>();
  transient.watch(watcher);
  for (let ms = 0; ms < 1000; ms++) {
    transient.setState('t', ms);
    receive(encodePacket(state(ms)));
    vi.advanceTimersByTime(1);
  }
  expect(() => transient.setState('u', new Uint8Array(15_990))).toThrow('together may take 16000 bytes');
  vi.advanceTimersByTime(100);
  expect([wire.sent.length, watcher.mock.calls.length]).toEqual([21, 21]);
  expect(wire.sent.at(-1)).toEqual(state(999));
  expect(transient.statesOf('t')).toEqual(new Map([[bo, 999]]));
});

test('states are sent again after a silence or a full queue, and go with their link', () => {
  const { transient, link, replica, wire, step, receive } = setUp();
  receive(encodePacket(state('there')));
  link.silent = true;
  step();
  transient.setState('t', 1);
  expect([transient.statesOf('t').size, transient.send('t', 1, bo)]).toEqual([0, []]);
  [link.silent, wire.isFull] = [false, true];
  step();
  vi.advanceTimersByTime(200);
  wire.isFull = false;
  vi.advanceTimersByTime(200);
  expect(wire.sent).toEqual([{ ...state(1), type: 'ask' }]);
  expect(transient.statesOf('t').get(bo)).toBe('there');
  replica.links = [];
  step();
  expect(transient.statesOf('t').size).toBe(0);
});

test('a forwarded packet counts once, in order, if it is signed, for us, and its sender is present', async () => {
  const { transient, receive, heard, present, step } = setUp();
  const envelope = (sequence: number, packet: Uint8Array, other = {}): Uint8Array => {
    const bytes = encodeEnvelope(
      { from: cy, session: cySession, sequence, to: [ownSession], ...other },
      packet,
    );
    bytes.set(sha512(signedPartOf(bytes)), bytes.length - 64);
    return bytes;
  };
  receive(envelope(1, message('of a stranger')));
  await vi.dynamicImportSettled();
  present.push(cy);
  for (const bytes of [
    envelope(3, message('badly signed')).fill(0, -8),
    envelope(3, message('first')),
    envelope(3, message('first')),
    envelope(2, message('late')),
    envelope(4, message('for others'), { to: [] }),
    envelope(9, message('of another session'), { session: ownSession }),
    envelope(9, message('cut off')).subarray(0, 60),
    envelope(5, message('second')),
    envelope(6, encodePacket(state('here'))),
  ])
    receive(bytes);
  await vi.advanceTimersByTimeAsync(0);
  expect([heard, transient.statesOf('t').get(cy)]).toEqual([['first', 'second'], 'here']);
  present.pop();
  step();
  await vi.advanceTimersByTimeAsync(300);
  expect(transient.statesOf('t').size).toBe(0);
});
