/**
 * A joiner gets its first text from the mailbox or from a peer, whichever is faster. Until then that text has
 * priority on the network and the main thread: this decides when the page is drawn, and when the rest of the
 * app may load (docs/adr/0019-after-the-first-frame.md).
 */
import { endsWithin, within } from '../../space/until.ts';
import { webSystem } from '../../space/web/system.ts';
import { afterFrame } from '../../ui/after-frame.ts';
import { load } from '../chunks.ts';
import { nobodyAfterMs } from '../sharing/joiner-timeouts.ts';
import type { LocalSession } from './local-session.ts';

/** Drawing takes the thread longer than all the messages that bring up a link, so an empty page waits this long. */
const drawnWithinMs = 700;
/** With a link the text is two round trips away, and drawing the page twice would take longer. */
const linkedDrawnWithinMs = 600;
/** The first edit needs a link too. A peer that cannot be reached keeps the rest of the app waiting only this long. */
const syncedWithinMs = 1500;

export interface FirstText {
  /** Resolves when the page should be drawn. */
  readonly drawable: Promise<unknown>;
  /** Resolves when the text is on the screen and the first link is in sync, or when neither will be soon. */
  readonly settled: Promise<unknown>;
}

/** `reached`: as `TabNetwork.reached`. */
export function awaitFirstText(session: LocalSession, reached: Promise<boolean>): FirstText {
  const links = () => [...session.replica.links];
  const isInSync = (): boolean =>
    links().some(({ resyncing, clock }) => !resyncing && clock.ahead + clock.behind === 0);
  const synced = reached.then(
    isLinked => isLinked && within(webSystem, nobodyAfterMs, session.driver, isInSync),
  );
  const fetched = session.loadMailbox().then(() => firstFetch(session));
  // If both sources have answered without a change, the space is empty or nobody is there.
  const arrived = Promise.race([nextChange(session), Promise.all([synced, fetched])]);
  const drawable = endsWithin(webSystem, drawnWithinMs, arrived).then(
    hasArrived => hasArrived || links().length === 0 || endsWithin(webSystem, linkedDrawnWithinMs, arrived),
  );
  const shown = Promise.allSettled([arrived, load.editor()]).then(() => new Promise<void>(afterFrame));
  const settled = shown.then(() => endsWithin(webSystem, syncedWithinMs, synced));
  return { drawable, settled: endsWithin(webSystem, nobodyAfterMs, settled) };
}

/** Resolves when the mailbox has answered or failed for the first time. */
function firstFetch(session: LocalSession): Promise<void> {
  return new Promise(resolve => {
    const check = (): void => {
      if (session.mailbox?.status.isFirstFetchDone === false) return;
      unsubscribe();
      resolve();
    };
    const unsubscribe = session.subscribe(check);
    check();
  });
}

export function nextChange(session: LocalSession): Promise<void> {
  return new Promise(resolve => {
    const unsubscribe = session.subscribeDocuments(() => {
      unsubscribe();
      resolve();
    });
  });
}
