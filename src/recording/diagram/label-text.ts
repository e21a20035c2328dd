/**
 * The labels for what a recording holds: times, links, faults, and a sentence for each term of Raft. What
 * only the Lab shows is plain English; what the app shows too is in picture-strings.ts.
 */
import type { EngineName } from '../engine-rules.ts';
import type { DeviceIndex, LinkState, Prose } from '../experiment.ts';
import type { Booking, Knowledge } from '../recording.ts';
import type { Happening, Timeline } from './timeline.ts';
import { numberOf } from '../../ui/format.ts';
import { strings as units } from '../../ui/format-strings.ts';
import { pictureStrings } from './picture-strings.ts';

/** Rounds as `toFixed` does, so that a label agrees with the slider's value. */
const thousandths = (value: number, digits: number): string =>
  numberOf(Number((value / 1000).toFixed(digits)), digits);

/** `12.4 s`; `12.43 s` when stepping through messages. */
export const secondsOf = (ms: number, digits = 1): string => units.seconds(thousandths(ms, digits));

export const linkText: Readonly<Record<LinkState | 'none', string>> = {
  whole: 'whole',
  slow: 'slow',
  lossy: 'lossy',
  cut: 'cut',
  held: 'held',
  none: 'not linked',
};

export const engineText: Readonly<Record<EngineName, string>> = {
  raft: 'Raft',
  'multi-paxos': 'Multi-Paxos',
  zab: 'Zab',
  tendermint: 'Tendermint',
  caspaxos: 'CASPaxos',
  pbft: 'PBFT',
};

export const bookingText: Readonly<Record<Booking['state'], string>> = {
  wished: 'requested',
  held: 'held',
  confirmed: 'confirmed',
  refused: 'refused',
  cancelled: 'cancelled',
};

/** A device's role in its consensus group, in a few words. */
export function roleText(
  known: Knowledge | undefined,
  nameOf: (device: DeviceIndex | undefined) => string,
): string {
  if (known === undefined) return 'not started';
  if (!known.isUp) return 'crashed';
  if (known.own !== undefined) return known.own.is;
  const { role, term, leader } = known;
  if (role === 'leader') return `leader, term ${String(term)}`;
  if (role === 'pre-candidate') return `pre-vote, term ${String(term)}`;
  if (role === 'candidate') return `candidate, term ${String(term)}`;
  return leader === undefined ? `no leader, term ${String(term)}` : `follows ${nameOf(leader)}`;
}

/** A sentence for each term that the panel uses. */
export const meanings = {
  term: 'An election’s number. A leader that hears of a higher one steps down.',
  'voted for': 'Each device gives one vote a term, and writes down whom it went to before it says so.',
  hears: 'Voters this device hears, itself included. Only more than half can decide.',
  log: 'What was decided, in the order in which it counts. The same numbers hold the same everywhere.',
  committed: 'So many are on the disks of more than half: nothing takes them back.',
  suspects: 'φ says how sure it is that another is gone. It grows with silence; at 8 it says so.',
  sent: 'All that has left this device since it opened. Point at a message to see its size.',
  edits:
    'How many edits of each device it has. With the same numbers two devices show the same page, unless a log was written twice. Numbers at the end are of such logs, and of strangers.',
} as const satisfies Readonly<Record<string, Prose>>;
export type Term = keyof typeof meanings;

/** The same for each kind of clock. */
export const clockMeanings = {
  'wall clock': 'What the device shows at the top of its screen. People set it, and it drifts.',
  Lamport:
    'A counter. Each event adds 1, and a receipt first takes the maximum. So an answer comes after its question, but a smaller number need not be earlier.',
  hybrid:
    'The wall clock, or the latest time received if that is later, and a counter for ties. People can read it, and an answer comes after its question. The app stamps with it.',
  vector:
    'A counter for each device. One event happened before another if no entry of its vector is higher. Otherwise, and if the reverse fails too, they are concurrent.',
} as const satisfies Readonly<Record<string, Prose>>;

export const bytesOf = (bytes: number): string =>
  bytes < 1000 ? units.bytes(bytes) : pictureStrings.kilobytes(thousandths(bytes, 1));

/** The device at which it happened. */
export function deviceOf(happening: Happening): DeviceIndex {
  switch (happening.type) {
    case 'message':
      return happening.message.to;
    case 'knot':
      return happening.knot.device;
    case 'booking':
      return happening.booking.device;
    case 'fault':
      return happening.fault.devices[0] ?? 0;
  }
}

/** An event in a sentence. */
export function textOf(happening: Happening, timeline: Timeline): string {
  switch (happening.type) {
    case 'message': {
      const { from, to, words, bytes, isLost } = happening.message;
      const message = `${timeline.nameOf(from)} → ${timeline.nameOf(to)}: ${words}, ${bytesOf(bytes)}`;
      return isLost ? pictureStrings.lost(message) : message;
    }
    case 'knot':
      return happening.knot.sentence ?? `${timeline.nameOf(happening.knot.device)} ${happening.knot.words}`;
    case 'booking': {
      const { device, place, words } = happening.booking;
      return `${timeline.nameOf(device)} is told of ${place}: ${words}`;
    }
    case 'fault':
      return happening.fault.words;
  }
}
