/** Announcements for screen readers. Pure. */
import { isOtherDevice, type SyncStatus } from '../../replica/status.ts';
import type { Person } from './space-session.ts';
import { nameOf } from '../../ui/names.ts';
import { listOf } from '../../ui/format.ts';
import { t } from '../../ui/messages.ts';

/** The state whose changes are important enough to announce; undefined for everything else. */
export interface Presence {
  readonly online: boolean;
  /** The names of the reachable people, by replica. Other tabs of this device do not count. */
  readonly here: ReadonlyMap<string, string>;
}

export function presenceOf(status: SyncStatus, people: readonly Person[]): Presence {
  const here = new Map<string, string>();
  for (const peer of status.peers) {
    if (!isOtherDevice(peer) || peer.state === 'gone') continue;
    const person = people.find(one => one.replicaId === peer.replicaId);
    if (person !== undefined) here.set(peer.replicaId, nameOf(person.profile.name));
  }
  return { online: status.online, here };
}

export function announcement(before: Presence, now: Presence, isReader = false): string | undefined {
  if (before.online && !now.online)
    return isReader
      ? t('announce.youreOffline', 'You’re offline.')
      : t(
          'announce.youreOfflineKeep',
          'You’re offline. Keep writing: your changes are sent when you’re back.',
        );
  const arrived = [...now.here].filter(([replicaId]) => !before.here.has(replicaId)).map(([, name]) => name);
  const arrivals =
    arrived.length === 0
      ? undefined
      : t('announce.arrivals', '{arrived} {count, plural, one {is} other {are}} here.', {
          arrived: listOf(arrived),
          count: arrived.length,
        });
  if (!before.online && now.online)
    return arrivals === undefined
      ? t('announce.backOnline', 'Back online.')
      : t('announce.backOnlineArrivals', 'Back online. {arrivals}', { arrivals });
  return arrivals;
}
