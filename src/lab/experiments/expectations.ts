/** What a story can expect of its run. */
import type { DeviceIndex } from '../../recording/experiment.ts';
import type { Expectation } from '../story.ts';
import type { Booking, Knot, KnotKind, Recording } from '../../recording/recording.ts';

interface Sought {
  readonly device: DeviceIndex;
  readonly kind: KnotKind;
  readonly about?: DeviceIndex;
  readonly fromMs?: number;
  readonly untilMs?: number;
}

export const isEver =
  ({ device, kind, about, fromMs = 0, untilMs = Infinity }: Sought) =>
  ({ knots }: Recording): boolean =>
    knots.some(
      (knot: Knot) =>
        knot.device === device &&
        knot.kind === kind &&
        (about === undefined || knot.about === about) &&
        knot.atMs >= fromMs &&
        knot.atMs <= untilMs,
    );

/** What the device's screen shows at the end. */
export const endsShowing =
  (device: DeviceIndex, state: Booking['state']) =>
  ({ bookings, endsMs }: Recording): boolean =>
    bookings.some(
      booking => booking.device === device && booking.state === state && booking.untilMs === endsMs,
    );

export const neverShows =
  (device: DeviceIndex, state: Booking['state']) =>
  ({ bookings }: Recording): boolean =>
    !bookings.some(booking => booking.device === device && booking.state === state);

/** Who was shown *confirmed* until then, in order. */
export const ownersBy =
  (ms: number) =>
  ({ bookings }: Recording): readonly DeviceIndex[] => [
    ...new Set(
      bookings.flatMap(({ device, state, fromMs }) => (state === 'confirmed' && fromMs < ms ? [device] : [])),
    ),
  ];

/** What the pages, or the last writer's copies, contain at the end. */
export function endsReading(recording: Recording, which: 'text' | 'lastWritten'): readonly string[] {
  return recording.experiment.devices.map(
    (_, device) => recording.knowledge.findLast(known => known.device === device)?.[which] ?? '',
  );
}

/** The last verdict matches. */
export const endsWith = (pattern: RegExp): Expectation => ({
  words: `the last verdict matches ${String(pattern)}`,
  isSo: ({ verdicts }) => pattern.test(verdicts.at(-1)?.words ?? ''),
});

export const confirms = (...devices: readonly DeviceIndex[]): Expectation => ({
  words: `exactly the devices [${devices.join(', ')}] are ever told "confirmed"`,
  isSo: recording =>
    ownersBy(Infinity)(recording)
      .toSorted((a, b) => a - b)
      .join() === devices.join(),
});
