/**
 * A small recording by hand, for tests of what shows one: five devices, of which Ana and Bo are cut
 * off after eight seconds; Cleo is elected, and both sides book ten o'clock.
 */
import type { DeviceIndex, Experiment } from '../../recording/experiment.ts';
import type { Booking, Knowledge, LinkChange, Message, Recording } from '../../recording/recording.ts';

export const experiment: Experiment = {
  version: 1,
  seed: 'model',
  devices: ['Ana', 'Bo', 'Cleo', 'Dov', 'Eli'],
  rules: { voters: [0, 1, 2, 3, 4] },
  text: 'The boat leaves at noon.',
  places: ['10:00', '11:00'],
  forMs: 20_000,
  steps: [
    {
      type: 'part',
      atMs: 8000,
      groups: [
        [0, 1],
        [2, 3, 4],
      ],
    },
    { type: 'book', atMs: 9200, device: 0, place: '10:00' },
    { type: 'book', atMs: 11_000, device: 2, place: '10:00' },
  ],
};

const splitMs = 8000;
const healMs = 17_000;
const all: readonly DeviceIndex[] = [0, 1, 2, 3, 4];
const isApart = (a: DeviceIndex, b: DeviceIndex, ms: number): boolean =>
  ms >= splitMs && ms < healMs && a < 2 !== b < 2;

function said(
  from: DeviceIndex,
  to: DeviceIndex,
  sentMs: number,
  words: string,
  kind: Message['kind'],
): Message {
  const isLost = isApart(from, to, sentMs);
  return {
    ...{ from, to, kind, words, sentMs, isLost },
    bytes: 60,
    arrivedMs: isLost ? undefined : sentMs + 30 + 5 * ((from + to) % 3),
  };
}

const leaderAt = (ms: number): DeviceIndex => (ms < 9800 ? 1 : 2);
const messages: Message[] = [];
for (let ms = 3000; ms < 20_000; ms += 250)
  for (const to of all) {
    const from = leaderAt(ms);
    if (to !== from) messages.push(said(from, to, ms + 3 * to, 'heartbeat', 'heartbeat'));
  }
for (const to of all.filter(device => device !== 2))
  messages.push(said(2, to, 9500, 'asks for a vote', 'vote'));
for (const from of [3, 4]) messages.push(said(from, 2, 9540, 'vote granted', 'vote'));
for (const to of all.filter(device => device !== 2)) messages.push(said(2, to, 11_010, 'append 8', 'log'));
messages.sort((a, b) => a.sentMs - b.sentMs);

const knows = (device: DeviceIndex, atMs: number, more: Partial<Knowledge> = {}): Knowledge => ({
  ...{
    device,
    atMs,
    isUp: true,
    role: device === 1 ? 'leader' : 'follower',
    leader: 1,
    term: 2,
    votedFor: 1,
  },
  firstIndex: 1,
  entries: [1, 1, 1, 2, 2, 2].map(term => ({ term, words: 'booked' })),
  committed: 6,
  reachable: 5,
  voters: all,
  phi: all.map(other => (other === device ? undefined : 0.2)),
  clock: [2, 1, 1, 0, 0],
  status: 'Saved · on 5 of 5 devices',
  text: experiment.text,
  lastWritten: undefined,
  ...more,
});

const apart = { reachable: 2, status: 'Saved · 2 of 5 devices reachable' };
const elected = {
  ...{ leader: 2, term: 3, votedFor: 2, reachable: 3 },
  phi: [9.1, 8.7, 0.2, 0.2, 0.2],
  status: 'Saved · 3 of 5 devices reachable',
};

const links: LinkChange[] = all.flatMap(from =>
  all
    .filter(to => to !== from)
    .flatMap((to): LinkChange[] => [
      { from, to, atMs: 0, state: 'whole' },
      ...(isApart(from, to, splitMs)
        ? ([
            { from, to, atMs: splitMs, state: 'cut' },
            { from, to, atMs: healMs, state: 'whole' },
          ] as const)
        : []),
    ]),
);

const booked = (device: DeviceIndex, fromMs: number, untilMs: number, state: Booking['state']): Booking => ({
  ...{ device, place: '10:00', state, fromMs, untilMs },
  words: state === 'wished' ? 'Requested. Waiting for Dov’s device' : 'Confirmed',
});

export const recording: Recording = {
  experiment,
  beginsMs: 3000,
  endsMs: 20_000,
  messages,
  knots: [
    { device: 2, atMs: 9500, kind: 'asks-for-votes', words: 'asks for votes in term 3' },
    { device: 2, atMs: 9800, kind: 'leads', words: 'leads in term 3' },
  ],
  bookings: [
    booked(0, 9200, 20_000, 'wished'),
    booked(2, 11_000, 11_060, 'wished'),
    booked(2, 11_060, 20_000, 'confirmed'),
  ],
  faults: [
    {
      words: 'Ana, Bo | Cleo, Dov, Eli',
      devices: all,
      fromMs: splitMs,
      untilMs: healMs,
      groups: [
        [0, 1],
        [2, 3, 4],
      ],
    },
  ],
  links,
  knowledge: [
    ...all.map(device => knows(device, 0)),
    ...[0, 1].map(device => knows(device, 8900, apart)),
    ...[2, 3, 4].map(device =>
      knows(device, 9800, { ...elected, role: device === 2 ? 'leader' : 'follower' }),
    ),
  ],
  verdicts: [
    { atMs: 0, holds: true, words: 'Nobody has booked yet.', shownBy: [] },
    {
      atMs: 11_060,
      holds: true,
      words: 'One owner at every moment: 10:00 is Cleo’s.',
      shownBy: [{ device: 2, atMs: 11_060 }],
    },
  ],
  hash: '0123456789abcdef',
};
