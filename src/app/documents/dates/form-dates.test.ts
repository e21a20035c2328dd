import { expect, test } from 'vitest';
import { datesOf } from './form-dates.ts';

const form = {
  firstDay: '2027-03-06',
  lastDay: '',
  endDay: '',
  weekdays: [],
  from: '15:00',
  to: '17:00',
  minutes: 60,
  zone: 'UTC',
  places: 1,
};

test.each([
  ['Ito, Kay; Ito', true, ['Ito', 'Kay']],
  ['Ito, room 1\n\nKay', true, ['Ito, room 1', 'Kay']],
  ['', true, ['']],
  ['Ito, Kay', false, ['Ito, Kay']],
])('each name in %j gets the same times (several allowed: %s)', (label, hasNames, names) => {
  const dates = datesOf(
    { ...form, label },
    { repeats: false, picked: undefined, joinsDays: false, hasNames },
  );
  expect(dates).toMatchObject(
    [15, 16].flatMap(hour => names.map(name => ({ label: name, startMs: Date.UTC(2027, 2, 6, hour) }))),
  );
});

const plain = { repeats: false, picked: undefined, joinsDays: false, hasNames: true };
const festival = { ...form, label: '', endDay: '2027-03-08', from: '10:00', to: '22:00', minutes: 240 };

test('with a last day and a length, each day gets its shifts', () => {
  const startsMs = [6, 7, 8].flatMap(day => [10, 14, 18].map(hour => Date.UTC(2027, 2, day, hour)));
  const shifts = startsMs.map(startMs => ({ startMs, endMs: startMs + 4 * 3_600_000 }));
  expect(datesOf(festival, plain)).toMatchObject(shifts);
  const picked = ['2027-03-06', '2027-03-07', '2027-03-08'];
  expect(datesOf(festival, { ...plain, picked, joinsDays: true })).toMatchObject(shifts);
  expect(datesOf({ ...festival, from: '22:00', to: '06:00' }, plain)).toHaveLength(6);
});

test('without a length the days are one span, and a length without a time is refused', () => {
  expect(datesOf({ ...festival, minutes: 0 }, plain)).toMatchObject([
    { startMs: Date.UTC(2027, 2, 6, 10), endMs: Date.UTC(2027, 2, 8, 22) },
  ]);
  expect(() => datesOf({ ...festival, from: '', to: '' }, plain)).toThrow('Enter a time under From');
});

test('a daily series needs no weekdays', () => {
  const daily = { ...form, label: '', lastDay: '2027-03-08', minutes: 0, repeat: 'daily' } as const;
  expect(datesOf(daily, { ...plain, repeats: true })).toMatchObject(
    [6, 7, 8].map(day => ({ startMs: Date.UTC(2027, 2, day, 15) })),
  );
});
