import ICAL from 'ical.js';
import { expect, test } from 'vitest';
import { calendarOf } from './calendar.ts';

test.for([
  [false, '2038-04-02T22:00:00Z'],
  [true, '2038-04-03'],
] as const)('another parser reads an event, and its title stays text (all day: %s)', ([isAllDay, start]) => {
  const startMs = Date.UTC(2038, 3, 2, 22);
  const title = `Grill; a\\b, ${'🔥ü'.repeat(40)}\nEND:VEVENT`;
  const text = calendarOf(
    'a',
    title,
    { startMs, endMs: startMs + 86_400_000, zone: 'Europe/Berlin', isAllDay },
    0,
  );
  const event = new ICAL.Event(ICAL.Component.fromString(text).getFirstSubcomponent('vevent')!);
  expect([event.summary, String(event.startDate), event.duration.toSeconds()]).toEqual([
    title.replace('\n', ' '),
    start,
    86_400,
  ]);
  expect(text.split('\r\n').filter(line => Buffer.byteLength(line) > 75)).toEqual([]);
});
