/** Makes a lock from a screen: what has to be said before it, and what goes on after the reload. */
import type { DeviceId } from '../../base/ids.ts';
import type { LockRefusal, Locks } from '../../space/locks/locks.ts';
import { lockNote } from '../documents/catalogue.ts';
import type { SpaceSession } from '../space-session.ts';

export type LinkKind = 'edit' | 'read';

export interface Wanted {
  readonly stay: readonly DeviceId[];
  readonly keepsLink: boolean;
  /** Share opens on this link after the reload. */
  readonly shares: LinkKind | undefined;
}

/** A peer that is slow must not hold up a removal. */
const noteMs = 3000;
const sharesKey = ({ spaceId }: SpaceSession): string => `peerloom-shares-${spaceId}`;

/** Undefined: it is made, and the space is about to open again. */
export async function makeLock(
  session: SpaceSession,
  locks: Locks,
  { stay, keepsLink, shares }: Wanted,
): Promise<LockRefusal | undefined> {
  if (locks.state.lock === undefined) await tellOlderTabs(session);
  // Before the lock, since the page may be gone as soon as that is made.
  keepShares(session, shares);
  let refusal: LockRefusal | undefined = 'not-kept';
  try {
    const made = await locks.lock({ stay, keepsLink, name: session.profile().name });
    refusal = made.ok ? undefined : made.reason;
  } catch (error) {
    console.error(error);
  }
  if (refusal !== undefined) keepShares(session, undefined);
  return refusal;
}

/**
 * Versions without locks stay in the old room and would only see the others leave. They list an
 * entry of an unknown kind, as made by a newer version. It has to reach them before the links end.
 */
function tellOlderTabs(session: SpaceSession): Promise<void> {
  session.catalogue.transact(document => {
    const entry = document.map('documents').map(lockNote);
    entry.set('kind', 'lock');
    entry.set('title', 'Reload: this space has a new lock');
  });
  const hasArrived = (): boolean => {
    const { keeping, peers } = session.status();
    return (
      keeping.type !== 'keeping' && peers.every(({ state, behind }) => state !== 'connected' || behind === 0)
    );
  };
  return new Promise(resolve => {
    const end = (): void => {
      clearTimeout(timer);
      unsubscribe();
      resolve();
    };
    const timer = setTimeout(end, noteMs);
    const unsubscribe = session.subscribe(() => {
      if (hasArrived()) end();
    });
    if (hasArrived()) end();
  });
}

function keepShares(session: SpaceSession, kind: LinkKind | undefined): void {
  try {
    if (kind === undefined) sessionStorage.removeItem(sharesKey(session));
    else sessionStorage.setItem(sharesKey(session), kind);
  } catch {
    // The person opens Share again.
  }
}

/** The link that this tab was about to share when it made the lock. */
export function keptShares(session: SpaceSession): LinkKind | undefined {
  try {
    return (['edit', 'read'] as const).find(kind => kind === sessionStorage.getItem(sharesKey(session)));
  } catch {
    return undefined;
  }
}
export function forgetShares(session: SpaceSession): void {
  keepShares(session, undefined);
}
