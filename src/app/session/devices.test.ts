import { expect, test } from 'vitest';
import { devicesOf, latestName } from './devices.ts';
import type { Person } from './space-session.ts';
import { device, peer, replica } from '../testing/plain-status.ts';

const person = (n: number, name: string, away = false): Person => ({
  replicaId: replica(n),
  profile: { name, colour: n },
  self: false,
  away,
});

test('two tabs of one browser are one line, which shows the state of the best-connected tab', () => {
  const gone = peer(1, { deviceId: device(7), state: 'gone', silentMs: 90_000 });
  const here = peer(2, { deviceId: device(7) });
  const { others } = devicesOf(
    {
      peers: [gone, here],
      devices: [{ deviceId: device(7), replicaIds: [replica(1), replica(2)], lacks: 4, isCatchingUp: false }],
    },
    [person(1, 'Old name'), person(2, 'Ana')],
    new Map(),
  );
  expect(others).toHaveLength(1);
  expect(others[0]).toMatchObject({ best: here, profile: { name: 'Ana' }, lacks: 4, away: false });
});

test('a device is away when all of its connected tabs are', () => {
  const tabs = [1, 2].map(n => peer(n, { deviceId: device(7) }));
  const away = (...aways: boolean[]) =>
    devicesOf(
      { peers: tabs, devices: [] },
      aways.map((one, n) => person(n + 1, 'Ana', one)),
      new Map(),
    ).others[0]?.away;
  expect(away(true, false)).toBe(false);
  expect(away(true, true)).toBe(true);
});

test('our own other tabs are ours, and a device that is not there keeps its name and when it was met', () => {
  const { ownTabs, others } = devicesOf(
    {
      peers: [peer(1, { sameDevice: true, deviceId: device(0) }), peer(2)],
      devices: [2, 3, 4].map(n => ({
        deviceId: device(n),
        replicaIds: [replica(n)],
        lacks: undefined,
        isCatchingUp: false,
      })),
    },
    [person(2, 'Bo')],
    new Map([[device(4), { profile: { name: 'Mika', colour: 4 }, metMs: 5000 }]]),
  );
  expect(ownTabs.map(({ replicaId }) => replicaId)).toEqual([replica(1)]);
  expect(others.map(({ profile: { name }, metMs }) => [name, metMs])).toEqual([
    ['Bo', undefined],
    ['Mika', 5000],
    ['', undefined],
  ]);
});

test('devices of one person stand together, ours first, and only the first has the name', () => {
  const persons = {
    ours: [device(0), device(3)],
    of: (one: unknown) => people.find(person => person.includes(one as never)) ?? [one],
    canTakeOut: (one: unknown) => one === device(3),
  };
  const people = [persons.ours, [device(1), device(4)]];
  const peers = [1, 2, 3, 4].map(n => peer(n));
  const { others } = devicesOf({ peers, devices: [] }, [], new Map(), persons as never);
  expect(others.map(({ key, isAnother, isOurs }) => [key, isAnother, isOurs])).toEqual([
    [device(3), true, true],
    [device(1), false, false],
    [device(4), true, false],
    [device(2), false, false],
  ]);
  expect(others.map(({ canTakeOut }) => canTakeOut)).toEqual([true, false, false, false]);
});

test.each([
  ['the meeting, if the log had only an older one', 'Bo', 999, 'Bo'],
  ['the log, if that changed after the meeting', 'Bo', 1001, 'Logged'],
  ['the log, if the meeting gave none', '', 999, 'Logged'],
  ['the log, if it was never met', undefined, 999, 'Logged'],
  ['the meeting, if the log has none', 'Bo', undefined, 'Bo'],
])('an absent device has its name from %s', (_, name, wallMs, expected) => {
  const met = new Map();
  const names = new Map();
  if (name !== undefined) met.set(device(1), { profile: { name, colour: 1 }, metMs: 1000 });
  if (wallMs !== undefined) names.set(device(1), { name: 'Logged', isAlwaysOn: false, wallMs });
  const session = { met: () => met, named: () => ({ names, allNames: new Map(), rekeyedMs: new Map() }) };
  expect(latestName(session, device(1))).toBe(expected);
});
