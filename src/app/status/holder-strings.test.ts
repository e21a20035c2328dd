import { expect, test } from 'vitest';
import type { DeviceId } from '../../base/ids.ts';
import { dayOf, whenOf } from '../../ui/format.ts';
import { holderLine, serverLine } from './holder-strings.ts';
import type { Holder } from './holders.ts';

const nowMs = Date.UTC(2027, 4, 12, 12);
const [earlierMs, lastWeekMs] = [nowMs - 600_000, nowMs - 7 * 86_400_000];
const bo: Holder = {
  key: 'b'.repeat(32) as DeviceId,
  profile: { name: 'Bo', colour: 1 },
  isOurs: false,
  isOnline: false,
  holding: undefined,
  heardMs: undefined,
};
const some = { type: 'some', untilMs: earlierMs } as const;

test.each<[Partial<Holder>, string]>([
  [{ holding: { type: 'all' } }, 'Has all your changes'],
  [{ holding: some }, `Had your changes up to ${whenOf(earlierMs, nowMs)}`],
  [{ holding: { type: 'some', untilMs: undefined } }, 'Has some of your changes'],
  [{ holding: some, isOnline: true }, 'Getting your latest changes…'],
  [{ isOnline: true }, 'Online now'],
  [{ heardMs: lastWeekMs }, `No word since ${dayOf(lastWeekMs, nowMs)}`],
  [{}, 'No word yet'],
])('a person with %j reads "%s"', (known, line) => {
  expect(holderLine({ ...bo, ...known }, nowMs)).toBe(line);
});

test('the server has changes up to a time', () => {
  expect(serverLine(some, nowMs)).toBe(`Has your changes up to ${whenOf(earlierMs, nowMs)}`);
});
