/** Checks that no place is confirmed to two users at once, and that no confirmation is revoked later. */
import type { DeviceIndex } from '../../../recording/experiment.ts';
import type { Booking, Verdict } from '../../../recording/recording.ts';
import { secondsOf } from './seconds.ts';
import type { Played } from './verdicts.ts';

/** A user who is shown *confirmed* without a break, whatever else the text says. */
interface Owner {
  readonly device: DeviceIndex;
  readonly place: string;
  readonly fromMs: number;
  untilMs: number;
}

function ownersOf(bookings: readonly Booking[]): readonly Owner[] {
  const owners: Owner[] = [];
  for (const { device, place, state, fromMs, untilMs } of bookings) {
    if (state !== 'confirmed') continue;
    const same = owners.find(
      owner => owner.device === device && owner.place === place && owner.untilMs === fromMs,
    );
    if (same === undefined) owners.push({ device, place, fromMs, untilMs });
    else same.untilMs = untilMs;
  }
  return owners.toSorted((a, b) => a.fromMs - b.fromMs);
}

/** Two users who are shown the same place as theirs at one moment. */
function confirmedTwice(owners: readonly Owner[], { experiment }: Played): Verdict | undefined {
  for (const [n, owner] of owners.entries()) {
    const other = owners
      .slice(0, n)
      .find(
        ({ device, place, untilMs }) =>
          place === owner.place && device !== owner.device && untilMs > owner.fromMs,
      );
    if (other === undefined) continue;
    const shownBy = [other, owner].map(({ device, fromMs }) => ({ device, atMs: fromMs }));
    const confirmations = shownBy.map(
      ({ device, atMs }) => `${experiment.devices[device] ?? ''} at ${secondsOf(atMs)}`,
    );
    const words = `Two were told *confirmed*: ${confirmations.join(', ')}.`;
    return { atMs: owner.fromMs, holds: false, words, shownBy };
  }
  return undefined;
}

/** A user who is shown that the place is somebody else's after all. */
function revoked(owners: readonly Owner[], { bookings, experiment }: Played): Verdict | undefined {
  for (const { device, place, fromMs, untilMs } of owners) {
    const after = bookings.find(
      booking =>
        booking.device === device &&
        booking.place === place &&
        booking.fromMs === untilMs &&
        booking.state === 'refused',
    );
    if (after === undefined) continue;
    const name = experiment.devices[device] ?? '';
    const words = `${name} was told *confirmed* at ${secondsOf(fromMs)}, and at ${secondsOf(untilMs)} that it is taken.`;
    return { atMs: untilMs, holds: false, words, shownBy: [{ device, atMs: fromMs }] };
  }
  return undefined;
}

export function judgeBookings(played: Played): readonly Verdict[] {
  const owners = ownersOf(played.bookings);
  const [first] = owners;
  const verdicts: Verdict[] = [
    { atMs: played.beginsMs, holds: true, words: 'No booking is confirmed yet.', shownBy: [] },
  ];
  if (first !== undefined) {
    const shownBy = [{ device: first.device, atMs: first.fromMs }];
    verdicts.push({ atMs: first.fromMs, holds: true, words: 'One owner at every moment.', shownBy });
  }
  // A broken confirmation stays a violation, whatever is confirmed later.
  const [wrong] = [confirmedTwice(owners, played), revoked(owners, played)]
    .filter(verdict => verdict !== undefined)
    .toSorted((a, b) => a.atMs - b.atMs);
  return wrong === undefined ? verdicts : [...verdicts, wrong];
}
