import { expect, test } from 'vitest';
import { device, peer } from '../testing/plain-status.ts';
import type { DeviceView } from './devices.ts';
import { clockText, deviceLine, peerLine } from './device-strings.ts';
import { behindText, copiesText, protectedText } from '../status/copy-strings.ts';
import { onDevices } from '../../ui/pill-strings.ts';

test('how many devices have everything is one sentence, of the numbers that the status indicator shows', () => {
  const words = (holding: number, known: number, coming = 0, missing = 0) =>
    copiesText({ holding, known, coming }, missing);
  expect(words(1, 1)).toBe('Only on this device so far.');
  expect(words(2, 2)).toBe('Both devices have everything.');
  expect(words(3, 3)).toBe('All three devices have everything.');
  expect(words(2, 4)).toBe('Two of four devices have everything.');
  expect(words(1, 2)).toBe('One of two devices has everything.');
  expect(words(0, 2)).toBe('Neither device has everything yet.');
  expect(words(0, 2, 2)).toBe('Saving the latest changes…');
  expect(words(2, 2, 0, 3)).toBe('3 changes you saw here before are missing.');
});

test('each device that lacks something is named, and nothing is claimed of one that has not said', () => {
  expect(
    behindText([
      { name: 'Mika', lacks: 1 },
      { name: 'Eli', lacks: undefined },
    ]),
  ).toBe('Mika is 1 change behind. Eli hasn’t been online since you opened this tab.');
  const six = ['A', 'B', 'C', 'D', 'E', 'F'].map(name => ({ name, lacks: 2 }));
  expect(behindText(six)).toMatch(/^A is 2 changes behind\. .* 2 more are behind\.$/);
});

test('only a full copy counts as protected from eviction', () => {
  expect(protectedText([{ isProtected: true, lacks: 3 }])).toBe('');
  expect(protectedText([{ isProtected: true, lacks: 0 }])).toBe(
    'One other copy is protected from being cleared.',
  );
});

const ana: DeviceView = {
  key: device(1),
  profile: { name: 'Ana', colour: 2 },
  tabs: [],
  best: undefined,
  away: false,
  isProtected: false,
  lacks: undefined,
  metMs: undefined,
  isOurs: false,
  isAnother: false,
  canTakeOut: false,
  needsLink: false,
};

test('a device that is not there is remembered by when it was seen', () => {
  const now = new Date(2026, 10, 26, 20, 0).getTime();
  const at = (day: number, hour: number) => new Date(2026, 10, day, hour, 40).getTime();
  expect(deviceLine(ana, now)).toBe('Not seen yet');
  expect(deviceLine({ ...ana, metMs: at(24, 9), lacks: 1 }, now)).toBe(
    'Last seen Tuesday 09:40 · 1 change behind',
  );
});

test('a device in several tabs says so', () => {
  const tabs = [peer(1), peer(2)];
  expect(deviceLine({ ...ana, tabs, best: tabs[0], lacks: 0 }, 0)).toBe('Here · in 2 tabs');
});

test("a peer's line says whether they are here, and what they lack if not", () => {
  expect(peerLine(peer(1))).toBe('Here');
  expect(peerLine(peer(1), true)).toBe('Away');
  expect(peerLine(peer(1, { state: 'silent', silentMs: 6100 }), true)).toBe('Reconnecting…');
  expect(peerLine(peer(1, { state: 'gone', silentMs: 41_000, behind: 5 }))).toBe(
    'Offline · 5 changes behind',
  );
  expect(peerLine(peer(1, { sameDevice: true }))).toBe('Another tab of this device');
  expect(peerLine(peer(1, { forked: true }))).toBe('Here · its browser profile was copied, nothing is lost');
  expect(peerLine(peer(1, { linkOn: false, state: 'gone', behind: 1 }))).toBe('Link off · 1 change behind');
});

test('a wrong clock is described in words', () => {
  expect(clockText({ aheadMs: 2 * 3_600_000, isOurs: true })).toBe(
    'This device’s clock is 2 h fast. Set it right, then reload.',
  );
  expect(clockText({ aheadMs: -25 * 8766 * 3_600_000, isOurs: false })).toBe(
    'This device’s clock is 25 years behind another device’s. Check which one is right.',
  );
});

test('how many devices have a change is said in words', () => {
  expect(onDevices({ holding: 3, known: 5 })).toBe('on 3 of 5 devices');
  expect(onDevices({ holding: 1, known: 1 })).toBe('on 1 of 1 device');
});
