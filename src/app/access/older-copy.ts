import type { LockState } from '../../space/access/api.ts';
import { isRestoredSince } from '../session/restored.ts';
import type { SpaceSession } from '../session/space-session.ts';

/**
 * Whether this device was restored from a copy that predates the lock which leaves it out. A lock from before
 * the restore could not list the device. A later one has removed it.
 */
export const isOlderCopy = ({ spaceId }: SpaceSession, { leftOut, role }: LockState): boolean =>
  leftOut !== undefined && role === 'writer' && isRestoredSince(spaceId, leftOut.wallMs);
