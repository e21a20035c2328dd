import { expect, test } from 'vitest';
import { nobodyAfterMs } from './joiner-timeouts.ts';
import { joiningSteps, waitingStrings } from './joining-strings.ts';
import { onlyHere, peer, status } from '../testing/plain-status.ts';

const saying = (now: ReturnType<typeof status>, have = 0, waitedMs = 0) =>
  joiningSteps(now, () => 'Ana', have, waitedMs).map(({ state, title }) => `${state}: ${title}`);

test('the steps of joining come in order, and each shows its progress', () => {
  expect(saying(status(onlyHere, { signaling: 'connecting' }))).toEqual([
    'now: Connecting to the server',
    'waiting: Find someone who has the space',
    'waiting: Connected securely',
    'waiting: Receive what’s there',
    'waiting: Up to date',
  ]);
  expect(saying(status(onlyHere))[1]).toBe('now: Looking for someone who has the space');
  const reading = status(onlyHere, { peers: [peer(1, { ahead: 159 })] });
  expect(saying(reading, 55).slice(1)).toEqual([
    'done: Reached Ana',
    'done: Connected securely',
    'now: Receiving: 55 changes here, 159 to come',
    'waiting: Up to date',
  ]);
  expect(saying(status(onlyHere, { peers: [peer(1)] }), 214).slice(3)).toEqual([
    'done: Received 214 changes',
    'done: Up to date',
  ]);
});

test('a stalled step of joining gives the reason and advice', () => {
  const failed = (now: ReturnType<typeof status>, waitedMs = 0) =>
    joiningSteps(now, () => undefined, 0, waitedMs).find(({ state }) => state === 'failed');
  expect(failed(status({ type: 'offline', changes: 0 }))?.help).toContain('back online');
  expect(failed(status(onlyHere, { signaling: 'unreachable' }))?.help).toContain('Sync with a device nearby');
  expect(failed(status(onlyHere), nobodyAfterMs)?.help).toContain('to open it');
  expect(failed(status(onlyHere), nobodyAfterMs - 1)).toBeUndefined();
});

test('people who wait for a space read what holds it up, and never that people are missing if it is the network', () => {
  const waiting = (now: ReturnType<typeof status>, networkSwitch = true) => {
    const { title, help, way } = waitingStrings(now, networkSwitch);
    return [title, help.includes('online right now'), way];
  };
  expect(waiting(status(onlyHere))).toEqual(['Waiting for the space you were invited to', true, undefined]);
  expect(waiting(status(onlyHere, { signaling: 'unreachable' }))).toEqual([
    'The server can’t be reached',
    false,
    'nearby',
  ]);
  const offline = status({ type: 'offline', changes: 0 });
  expect(waiting(offline)).toEqual(['You’re offline', false, 'nearby']);
  expect(waiting(offline, false)).toEqual(['The network is off in this tab', false, 'network']);
});
