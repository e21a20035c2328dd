/** Makes a lock from a screen, and remembers what goes on after the reload. */
import type { DeviceId } from '../../base/ids.ts';
import type { LockRefusal, Locks } from '../../space/locks/locks.ts';
import type { SpaceSession } from '../session/space-session.ts';

export type LinkKind = 'edit' | 'read';

export interface Wanted {
  readonly stay: readonly DeviceId[];
  readonly keepsLink: boolean;
  /** Share opens on this link after the reload. */
  readonly shares: LinkKind | undefined;
}

const sharesKey = ({ spaceId }: SpaceSession): string => `peerloom-shares-${spaceId}`;

/** Undefined: it is made, and the space is about to open again. */
export async function makeLock(
  session: SpaceSession,
  locks: Locks,
  { stay, keepsLink, shares }: Wanted,
): Promise<LockRefusal | undefined> {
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
