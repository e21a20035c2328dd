import { expect, test } from 'vitest';
import { recording } from '../lab/page/recording.testing.ts';
import { shivizLog } from './shiviz.ts';

/** As ShiViz takes a file apart: the first line reads the others, the second divides several logs. */
function readAsShiviz(file: string) {
  const [pattern = '', delimiter, ...log] = file.split('\n');
  expect(delimiter).toBe('');
  return [...log.join('\n').matchAll(new RegExp(pattern, 'gm'))].map(({ groups = {} }) => ({
    host: groups.host ?? '',
    event: groups.event ?? '',
    clock: JSON.parse(groups.clock ?? '') as Record<string, number>,
  }));
}

test('ShiViz reads every event, and each host counts its own from one on', () => {
  const events = readAsShiviz(shivizLog(recording));
  const { messages, knots, bookings, experiment } = recording;
  const arrived = messages.filter(({ arrivedMs }) => arrivedMs !== undefined);
  expect(events).toHaveLength(messages.length + arrived.length + knots.length + bookings.length);
  for (const name of experiment.devices) {
    const own = events.filter(({ host }) => host === name).map(({ clock }) => clock[name]);
    expect(own).toEqual(own.map((_, at) => at + 1));
  }
});

test('the receiver of a message knows what its sender knew, and nobody knows what was lost', () => {
  const events = readAsShiviz(shivizLog(recording));
  const asked = events.findIndex(({ event }) => event === 'sends asks for a vote to Dov');
  const heard = events.findIndex(({ event }) => event === 'hears asks for a vote of Cleo');
  expect(events[asked]?.host).toBe('Cleo');
  const [before, after] = [events[asked]?.clock ?? {}, events[heard]?.clock ?? {}];
  for (const [host, count] of Object.entries(before)) expect(after[host]).toBeGreaterThanOrEqual(count);
  // Ana and Bo are apart from then on.
  expect(events.filter(({ host, event }) => host === 'Ana' && event.includes('vote'))).toEqual([]);
});

test('a name that JSON escapes is still one host', () => {
  const devices = ['A "quoted" \\ name', ...recording.experiment.devices.slice(1)];
  const events = readAsShiviz(shivizLog({ ...recording, experiment: { ...recording.experiment, devices } }));
  for (const { host, clock } of events) expect(clock).toHaveProperty([host]);
});
