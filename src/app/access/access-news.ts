/**
 * The one-time notice about a key rotation. An access list names only who stays, so who was removed is
 * derived from the log and from the devices this browser knew. The result is stored until the next rotation.
 */
import { isId, type DeviceId } from '../../base/ids.ts';
import type { LockInForce, LockState } from '../../space/access/api.ts';
import type { PeopleSession, ReplicaSession } from '../session/space-session.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';

/** Pinned: stored by field name. */
export interface AccessNews {
  /** Which access list this is about. The name is stored. */
  readonly lock: string;
  /** Known devices that it does not list. */
  readonly out: readonly DeviceId[];
  /** Those of them that had access until this rotation. */
  readonly went: readonly DeviceId[];
  readonly isRead: boolean;
}

const keyOf = ({ spaceId }: ReplicaSession): string => `peerloom-lock-${spaceId}`;
const idOf = ({ deviceId, wallMs }: LockInForce): string => `${deviceId} ${String(wallMs)}`;

/** `before`: the previous result, used if the browser has no storage. */
export function newsOf(
  session: PeopleSession,
  { lock, links, role, removed }: LockState,
  before: AccessNews | undefined,
): AccessNews | undefined {
  if (lock === undefined) return undefined;
  const kept = before?.lock === idOf(lock) ? before : keptNews(session);
  if (kept?.lock === idOf(lock)) {
    // The log of a device that was offline can reveal more removed devices.
    const more = removed.filter(deviceId => !kept.out.includes(deviceId));
    if (more.length === 0) return kept;
    return keepNews(session, { ...kept, out: [...kept.out, ...more], went: [...kept.went, ...more] });
  }
  const { devices, peers } = session.status();
  const known = new Set([...session.met().keys(), ...devices.map(({ deviceId }) => deviceId)]);
  for (const { deviceId } of [...lock.devices, ...peers]) if (deviceId !== undefined) known.delete(deviceId);
  const out = [...new Set([...known, ...removed])];
  // Devices that joined after the rotation get no notice.
  const cameAfter = role !== 'writer' || links.some(({ entered }) => entered.includes(session.deviceId));
  const went = out.filter(deviceId => kept?.out.includes(deviceId) !== true);
  return keepNews(session, { lock: idOf(lock), out, went, isRead: cameAfter });
}

export function keepNews(session: ReplicaSession, news: AccessNews): AccessNews {
  keepChoice(keyOf(session), JSON.stringify(news));
  return news;
}

function keptNews(session: ReplicaSession): AccessNews | undefined {
  const ids = (value: unknown): DeviceId[] =>
    Array.isArray(value) ? value.filter((one): one is DeviceId => typeof one === 'string' && isId(one)) : [];
  try {
    const { lock, out, went, isRead } = JSON.parse(storedPreference(keyOf(session)) ?? '') as Record<
      string,
      unknown
    >;
    if (typeof lock !== 'string') return undefined;
    return { lock, out: ids(out), went: ids(went), isRead: isRead === true };
  } catch {
    return undefined;
  }
}
