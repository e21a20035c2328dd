/** Times and rates that callers of a `FileNode` need too, before its code is loaded. */
import { dayMs } from './policy.ts';

/** How often `FileNode.tick` must be called. */
export const tickEveryMs = 250;
/** Half of what a relay lets through, so that edits on the same link never wait for its limit. */
export const relayedBytesPerS = 128 * 1024;
/** How long a deleted file can be restored. */
export const deletedKeptMs = 30 * dayMs;
