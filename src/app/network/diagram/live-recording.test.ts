import { beforeEach, expect, test } from 'vitest';
import { readExperiment } from '../../../recording/read-experiment.ts';
import { encodeGossip } from '../../../membership/codec.ts';
import { encodeSyncMessage } from '../../../sync/messages.ts';
import { openSession, type TestSession } from '../../testing/session.ts';
import { peer, replica, status } from '../../testing/plain-status.ts';
import { experimentOf } from './experiment-of.ts';
import { LiveRecorder } from './live-recording.ts';
import { Tape, tapedMs, type Taped } from '../../session/tape.ts';

const nowMs = 100_000;
const ends = new Map([
  ['ana', replica(1)],
  ['bo', replica(2)],
]);
const heartbeat = (sequence: number) =>
  encodeGossip({
    type: 'heartbeat',
    ...{ sequence, stateHash: new Uint8Array(8), tableHash: 0, echo: 0, heldMs: 0 },
  });
const end = () => encodeSyncMessage({ type: 'end', more: false });

let session: TestSession;
beforeEach(async () => {
  session = await openSession();
  const pill = { type: 'together', holding: 3, known: 3, keeping: false, signaling: 'connected' } as const;
  session.show(status(pill, { peers: [peer(1), peer(2)] }), ['Ana', 'Bo']);
});

function read(passed: readonly Taped[]) {
  session.network.minute = { passed, traced: [], ends };
  return new LiveRecorder(session).read(nowMs);
}
const heard = (linkId: string, atMs: number): Taped => ({
  type: 'heard',
  atMs,
  linkId,
  bytes: heartbeat(atMs),
});
const sent = (linkId: string, atMs: number): Taped => ({ type: 'sent', atMs, linkId, bytes: end() });

test('the other end of a message is half a round trip away', () => {
  const { messages, experiment } = read([sent('ana', 90_000), heard('ana', 90_500), sent('bo', 99_900)]);
  expect(experiment.devices).toEqual(['You', 'Ana', 'Bo']);
  expect(messages).toMatchObject([
    { from: 0, to: 1, kind: 'text', words: 'end', sentMs: 90_000, arrivedMs: 90_006, isLost: false },
    { from: 1, to: 0, kind: 'heartbeat', sentMs: 90_494, arrivedMs: 90_500 },
    // Nobody can know yet.
    { from: 0, to: 2, sentMs: 99_900, arrivedMs: undefined, isLost: false },
  ]);
});

test('a message to a silent peer is drawn as lost, and so is one on a link that is cut here', () => {
  const { messages, faults } = read([
    heard('ana', 80_000),
    sent('ana', 81_000),
    sent('bo', 82_500),
    { type: 'switched', atMs: 83_000, linkId: 'bo', on: false },
    sent('bo', 84_000),
    { type: 'switched', atMs: 85_000, linkId: 'bo', on: true },
    heard('bo', 85_100),
  ]);
  const toBo = messages.filter(({ to }) => to === 2);
  expect(toBo.map(({ isLost }) => isLost)).toEqual([false, true]);
  expect(messages.find(({ to }) => to === 1)).toMatchObject({ isLost: true, arrivedMs: undefined });
  expect(faults).toEqual([{ words: 'Link to Bo cut', devices: [0, 2], fromMs: 83_000, untilMs: 85_000 }]);
});

test('a Lab experiment made from live traffic has the links as they were, and none of the users’ text', () => {
  const passed: Taped[] = [
    heard('ana', 50_000),
    { type: 'up', atMs: 60_000, linkId: 'bo', replicaId: replica(2) },
    { type: 'switched', atMs: 70_000, linkId: undefined, on: false },
    { type: 'switched', atMs: 80_000, linkId: undefined, on: true },
  ];
  session.network.minute = {
    passed,
    ends,
    traced: [
      { atMs: 65_000, event: { type: 'batch-delivered', replicaId: replica(2), sequence: 4 } },
      {
        atMs: 75_000,
        event: { type: 'batch-closed', replicaId: replica(0), sequence: 1, batchId: '' as never },
      },
    ],
  };
  const recording = new LiveRecorder(session).read(nowMs);
  const experiment = experimentOf(recording, ['Yoko', 'Ana', 'Bo']);
  expect(readExperiment(experiment)).toEqual({ ok: true, experiment });
  const beginsMs = nowMs - tapedMs;
  const at = (ms: number) => ms - beginsMs + 4000;
  const link = { type: 'link', from: 0, bothWays: true };
  expect(experiment.steps).toMatchObject([
    { ...link, to: 2, atMs: at(beginsMs), state: 'cut' },
    { ...link, to: 2, atMs: at(60_000), state: 'whole' },
    { type: 'write', device: 2, atMs: at(65_000) },
    { ...link, to: 1, atMs: at(70_000), state: 'cut' },
    { ...link, to: 2, atMs: at(70_000), state: 'cut' },
    { type: 'write', device: 0, atMs: at(75_000) },
    { ...link, to: 1, atMs: at(80_000), state: 'whole' },
    { ...link, to: 2, atMs: at(80_000), state: 'whole' },
  ]);
});

test('the recording drops events that are older than a minute, or would fill the memory', () => {
  const tape = new Tape();
  for (let atMs = 0; atMs <= 90_000; atMs += 1000) tape.note(heard('ana', atMs));
  expect(tape.entries()[0]?.atMs).toBe(30_000);
  const bytes = new Uint8Array(1_500_000);
  tape.note({ type: 'heard', atMs: 90_001, linkId: 'ana', bytes });
  tape.note({ type: 'heard', atMs: 90_002, linkId: 'ana', bytes });
  expect(tape.entries().map(({ atMs }) => atMs)).toEqual([90_002]);
  for (let n = 0; n < 20_000; n++) tape.note(heard('ana', 90_003));
  expect(tape.entries()).toHaveLength(8192);
});
