/**
 * A recording as a log that ShiViz reads (Beschastnikh et al., "Visualizing Distributed System Executions",
 * 2020): an event a line, as JSON, each with its vector clock.
 *
 *     {"event":"hears AppendEntries #8 of Ana","host":"Bo","clock":{"Ana":7,"Bo":4}}
 *
 * ShiViz takes the first line of a file for the regular expression that reads the others, and the second for
 * the separator between several logs, which is empty here.
 */
import type { DeviceIndex } from './experiment.ts';
import type { Recording } from './recording.ts';

export const shivizPattern = String.raw`\{"event":"(?<event>.*)","host":"(?<host>.*)","clock":(?<clock>\{.*\})\}`;

interface Event {
  readonly device: DeviceIndex;
  readonly atMs: number;
  readonly words: string;
  /** The message that arrives with it. */
  readonly heard?: object;
  /** The message that leaves with it. */
  readonly sent?: object;
}

type Exported = Pick<Recording, 'experiment' | 'messages' | 'knots' | 'bookings'>;

export function shivizLog({ experiment, messages, knots, bookings }: Exported): string {
  const hosts = experiment.devices.map(plain);
  const nameOf = (device: DeviceIndex): string => hosts[device] ?? '';
  const events: Event[] = [
    ...knots.map(({ device, atMs, words }) => ({ device, atMs, words })),
    ...bookings.map(({ device, fromMs, place, words }) => {
      return { device, atMs: fromMs, words: `is told of ${place}: ${words}` };
    }),
    ...messages.flatMap(message => {
      const { from, to, words, sentMs, arrivedMs } = message;
      const sends = { device: from, atMs: sentMs, words: `sends ${words} to ${nameOf(to)}`, sent: message };
      if (arrivedMs === undefined) return [sends];
      const receipt = {
        device: to,
        atMs: arrivedMs,
        words: `hears ${words} of ${nameOf(from)}`,
        heard: message,
      };
      return [sends, receipt];
    }),
  ];
  const clocks = hosts.map(() => new Map<string, number>());
  const carried = new Map<object, ReadonlyMap<string, number>>();
  const lines = events
    .toSorted((a, b) => a.atMs - b.atMs)
    .map(({ device, words, sent, heard }) => {
      const clock = clocks[device] ?? new Map<string, number>();
      for (const [host, count] of (heard && carried.get(heard)) ?? [])
        clock.set(host, Math.max(count, clock.get(host) ?? 0));
      clock.set(nameOf(device), (clock.get(nameOf(device)) ?? 0) + 1);
      if (sent !== undefined) carried.set(sent, new Map(clock));
      return JSON.stringify({ event: plain(words), host: nameOf(device), clock: Object.fromEntries(clock) });
    });
  return [shivizPattern, '', ...lines, ''].join('\n');
}

/** The pattern reads the text as it is in the line, where JSON would escape these characters. */
const plain = (text: string): string => text.replaceAll(/["\\\p{Cc}]/gu, '’');
