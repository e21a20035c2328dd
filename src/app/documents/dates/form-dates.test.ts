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
