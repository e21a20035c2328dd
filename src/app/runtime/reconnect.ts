/**
 * Follows a lock without reloading the page. A replica never changes its key, so another one is
 * opened from the disk and takes its place behind the same session.
 *
 * People keep typing into the old replica while the disk is read. So the swap is optimistic: it
 * happens in one turn, and only if nothing was written since the read began.
 */
import type { SpaceKeys } from '../../base/space-keys.ts';
import { countAhead } from '../../clocks/vector-clock.ts';
import type { LinkIdentity } from '../../net/webrtc/proven-link.ts';
import { reopenOwnReplica, type TabConfig } from '../../space/tab/own-replica.ts';
import { IndexedDbStore } from '../../storage/indexeddb/indexeddb-store.ts';
import type { ProfileStore } from '../../storage/indexeddb/profile-store.ts';
import { load } from '../chunks.ts';
import type { LocalSession } from './local-session.ts';
import type { Meeting } from './meeting.ts';

const pollMs = 20;
/** Others' batches are stored within 500 ms. If they are not, the others still have them. */
const othersStoredWithinMs = 2000;
/** After a read that an edit has spoilt, it waits for a pause as long as that read, up to this. */
const pauseMaxMs = 1000;

export interface ReconnectContext {
  readonly session: LocalSession;
  readonly meeting: Meeting;
  readonly profiles: ProfileStore;
  readonly config: Omit<TabConfig, 'keys' | 'gate'>;
  readonly identityOf: (keys: SpaceKeys) => LinkIdentity;
}

/** The session's links must have ended. If this rejects, the page has to reload. */
export async function reconnect(context: ReconnectContext): Promise<void> {
  const { session, meeting, profiles, config, identityOf } = context;
  const { replica: old, spaceId } = session;
  const { keysOf, gateOf } = await load.spaceLocks();
  const store = await IndexedDbStore.open(spaceId);
  const beganMs = performance.now();
  /** The number of commits, if the disk has everything. */
  const version = (): number | undefined => {
    const lags = countAhead(old.clock, old.durableClock) > 0;
    if (lags && performance.now() - beganMs < othersStoredWithinMs) return undefined;
    return old.isBatching || old.status().keeping.type !== 'kept' ? undefined : meeting.courier.commits;
  };
  const isOpen = (): boolean => !session.isClosed;
  try {
    for (let pauseMs = 0; isOpen();) {
      const before = version();
      await new Promise(resolve => setTimeout(resolve, before === undefined ? pollMs : pauseMs));
      if (before === undefined || before !== version()) continue;
      const readMs = performance.now();
      const stored = await store.load();
      const held = await profiles.space(spaceId);
      pauseMs = Math.min(pauseMaxMs, performance.now() - readMs);
      if (before !== version() || !isOpen()) continue;
      if (held === undefined) throw new Error('the device no longer has this space');
      const [keys, gate] = [keysOf(held), gateOf(held, config.device.deviceKey)];
      const replica = reopenOwnReplica({ ...config, keys, gate }, stored, old.incarnation);
      // A reader has other screens. That follows only from a link that the person has just opened.
      if (replica.isReader !== old.isReader || replica.replicaId !== old.replicaId) {
        location.reload();
        return;
      }
      meeting.rekey(keys, identityOf(keys));
      session.rekey(replica, keys, held, { agreement: stored.agreement, damaged: stored.damaged });
      return;
    }
  } finally {
    store.close();
  }
}
