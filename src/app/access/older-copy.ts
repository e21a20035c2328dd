import type { LockState } from '../../space/access/api.ts';
import { isRestoredSince } from '../session/restored.ts';
import type { ReplicaSession } from '../session/space-session.ts';

/**
 * Whether this device was restored from a backup older than the access list that omits it. A list from before
 * the restore could not include the device; a later one has removed it.
 */
export const isOlderCopy = ({ spaceId }: ReplicaSession, { leftOut, role }: LockState): boolean =>
  leftOut !== undefined && role === 'writer' && isRestoredSince(spaceId, leftOut.wallMs);
