/**
 * Comparable figures for the work that a consensus group did for its requests, each with the moment that it
 * comes from. Everything is counted from the first step on.
 */
import type { DeviceIndex } from '../recording/experiment.ts';
import type { Recording, Request } from '../recording/recording.ts';

export const figureNames = [
  'answered',
  'in doubt',
  'first confirmation',
  'answered during a partition',
  'longest wait',
  'messages',
  'bytes',
  'disk writes',
] as const;
export type FigureName = (typeof figureNames)[number];

export interface Figure {
  readonly name: FigureName;
  readonly value: number;
  /** Undefined: there is none. */
  readonly from:
    | {
        readonly atMs: number;
        readonly device: DeviceIndex;
        /** Describes what happens there. */
        readonly words: string;
      }
    | undefined;
}

/** The window over which the peak of sending or writing is found. */
const windowMs = 500;

interface Weighed {
  readonly device: DeviceIndex;
  readonly atMs: number;
  readonly weight: number;
}

/** The sum, and the half second that has most of it. */
function sumOf(name: FigureName, all: readonly Weighed[]): Figure {
  const value = all.reduce((sum, { weight }) => sum + weight, 0);
  let [first, inWindow] = [0, 0];
  let most: { readonly weight: number; readonly at: Weighed | undefined } = { weight: 0, at: undefined };
  for (const one of all) {
    inWindow += one.weight;
    for (; one.atMs - (all[first] as Weighed).atMs > windowMs; first++)
      inWindow -= (all[first] as Weighed).weight;
    if (inWindow > most.weight) most = { weight: inWindow, at: all[first] };
  }
  const { at } = most;
  return { name, value, from: at && { ...at, words: 'most of them in half a second' } };
}

export function figuresOf({
  experiment,
  messages,
  bookings,
  faults,
  beginsMs,
  endsMs,
  work,
}: Recording): readonly Figure[] {
  const fromMs = experiment.steps[0]?.atMs ?? beginsMs;
  const { requests = [], writes = [] } = work ?? {};
  const waitOf = ({ askedMs, answeredMs = endsMs }: Request): number => answeredMs - askedMs;
  const answered = requests.filter(({ answeredMs }) => answeredMs !== undefined);
  const inDoubt = requests.filter(({ answeredMs, isInDoubt }) => answeredMs === undefined || isInDoubt);
  const longest = requests.toSorted((a, b) => waitOf(b) - waitOf(a))[0];
  const last = answered.toSorted((a, b) => (b.answeredMs ?? 0) - (a.answeredMs ?? 0))[0];
  const first = bookings.find(({ state }) => state === 'confirmed');
  const apart = answered.filter(({ answeredMs = 0 }) =>
    faults.some(
      ({ groups, fromMs: since, untilMs }) =>
        groups !== undefined && since <= answeredMs && answeredMs < untilMs,
    ),
  );
  const asked = (request: Request | undefined, atMs = request?.askedMs): Figure['from'] =>
    request && { atMs: atMs ?? 0, device: request.device, words: request.words };
  const since = <T extends { readonly atMs: number }>(all: readonly T[]): readonly T[] =>
    all.filter(({ atMs }) => atMs >= fromMs);
  const sent = since(messages.map(({ from, sentMs, bytes }) => ({ device: from, atMs: sentMs, bytes })));
  return [
    { name: 'answered', value: answered.length, from: asked(last, last?.answeredMs) },
    { name: 'in doubt', value: inDoubt.length, from: asked(inDoubt[0]) },
    {
      name: 'first confirmation',
      value: (first?.fromMs ?? endsMs) - (requests[0]?.askedMs ?? endsMs),
      from: first && { atMs: first.fromMs, device: first.device, words: `gets ${first.place}` },
    },
    { name: 'answered during a partition', value: apart.length, from: asked(apart[0], apart[0]?.answeredMs) },
    { name: 'longest wait', value: longest === undefined ? 0 : waitOf(longest), from: asked(longest) },
    sumOf(
      'messages',
      sent.map(message => ({ ...message, weight: 1 })),
    ),
    sumOf(
      'bytes',
      sent.map(message => ({ ...message, weight: message.bytes })),
    ),
    sumOf(
      'disk writes',
      since(writes).map(write => ({ ...write, weight: 1 })),
    ),
  ];
}
