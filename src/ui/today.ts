/**
 * Today's date and the person's time zone. A page stays open across midnight and travels with its laptop, so
 * neither is a constant. Browsers report no change of zone, and suspend timers during sleep.
 */
import type { ReactiveControllerHost } from 'lit';
import { wallTime } from '../base/time-span.ts';

interface Today {
  /** `2027-01-02` */
  readonly date: string;
  /** An IANA name, such as `Europe/Berlin`. */
  readonly zone: string;
}

let known: { readonly today: Today; readonly stamp: string } | undefined;

/** The same object until the date or the zone changes. */
export function today(): Today {
  const now = new Date();
  // `Intl` is slow, and a board asks for each card.
  const stamp = [Math.floor(now.getTime() / 1000), now.getTimezoneOffset()].join();
  if (known?.stamp === stamp) return known.today;
  const zone = new Intl.DateTimeFormat().resolvedOptions().timeZone;
  const { date } = wallTime(now.getTime(), zone);
  known = {
    today: known?.today.date === date && known.today.zone === zone ? known.today : { date, zone },
    stamp,
  };
  return known.today;
}

export const viewerZone = (): string => today().zone;

/** The date that the person's calendar shows at an instant. */
export const viewerDate = (atMs: number): string => wallTime(atMs, viewerZone()).date;

/** What the person's calendar and clock show at an instant, as `2027-01-08 15:27`. */
export const localMoment = (atMs: number): string =>
  new Date(atMs - new Date(atMs).getTimezoneOffset() * 60_000).toISOString().slice(0, 16).replace('T', ' ');

/** A browser's date field reads the year 27 as `0027`. */
export const inThisCentury = (date: string): string => date.replace(/^00(?=\d\d-)/, '20');

const checkEveryMs = 10_000;

/** Calls `notify` when the date or the zone has changed. Returns a function that stops the watch. */
export function watchToday(notify: () => void): () => void {
  let last = today();
  const check = (): void => {
    if (today() === last) return;
    last = today();
    notify();
  };
  const timer = setInterval(check, checkEveryMs);
  document.addEventListener('visibilitychange', check);
  return () => {
    clearInterval(timer);
    document.removeEventListener('visibilitychange', check);
  };
}

/** Renders `host` again when the date or the zone has changed. */
export function followToday(host: ReactiveControllerHost): void {
  let stop: (() => void) | undefined;
  host.addController({
    hostConnected: () => (stop = watchToday(() => host.requestUpdate())),
    hostDisconnected: () => stop?.(),
  });
}
