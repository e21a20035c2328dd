/**
 * That nobody was told a thing is theirs while somebody else was told the same, nor is told later
 * that it is not.
 */
import type { DeviceIndex } from '../../../recording/experiment.ts';
import type { Booking, Verdict } from '../../../recording/recording.ts';
import { secondsOf } from './seconds.ts';
import type { Played } from './verdicts.ts';

/** Who reads *confirmed*, without a break, whatever else the words say. */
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

/** Two who are told at one moment that the same is theirs. */
function toldTwice(owners: readonly Owner[], { experiment }: Played): Verdict | undefined {
  for (const [n, owner] of owners.entries()) {
    const other = owners
      .slice(0, n)
      .find(
        ({ device, place, untilMs }) =>
          place === owner.place && device !== owner.device && untilMs > owner.fromMs,
      );
    if (other === undefined) continue;
    const shownBy = [other, owner].map(({ device, fromMs }) => ({ device, atMs: fromMs }));
    const told = shownBy.map(
      ({ device, atMs }) => `${experiment.devices[device] ?? ''} at ${secondsOf(atMs)}`,
    );
    const words = `Two were told *confirmed*: ${told.join(', ')}.`;
    return { atMs: owner.fromMs, holds: false, words, shownBy };
  }
  return undefined;
}

/** One who is told that it is somebody else's after all. */
function takenBack(owners: readonly Owner[], { bookings, experiment }: Played): Verdict | undefined {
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
  // What was promised in vain stays so, whatever is promised later.
  const [wrong] = [toldTwice(owners, played), takenBack(owners, played)]
    .filter(verdict => verdict !== undefined)
    .toSorted((a, b) => a.atMs - b.atMs);
  return wrong === undefined ? verdicts : [...verdicts, wrong];
}
