/**
 * Groups a space's peers by device: the tabs of one browser share one disk, and get one row. A device's row
 * shows the state of its best-connected tab or, if it is offline, when it was last seen. Pure.
 */
import type { DeviceId, ReplicaId } from '../../base/ids.ts';
import type { PeerState, PeerStatus, SyncStatus } from '../../replica/status.ts';
import type { Met, Person, SpaceSession } from './space-session.ts';
import type { PersonSession } from './raft-group-session.ts';
import type { Profile } from '../../replica/peers/profile.ts';

export interface DeviceView {
  readonly key: string;
  readonly profile: Profile;
  /** Its tabs that have been seen since this tab opened. */
  readonly tabs: readonly PeerStatus[];
  /** The best-connected of those. */
  readonly best: PeerStatus | undefined;
  readonly away: boolean;
  /** One of those tabs has reported that its disk is protected from eviction. */
  readonly isProtected: boolean;
  /** How many of our changes it lacks, as in `DeviceStatus`. */
  readonly lacks: number | undefined;
  readonly metMs: number | undefined;
  /** When it signed the last acknowledgement that has reached this device. */
  readonly syncedMs?: number | undefined;
  /** An always-on copy that must be restarted with a new invitation: see `needsLink`. */
  readonly needsLink: boolean;
  readonly isOurs: boolean;
  /** The device belongs to the same person as the one before it, or ours: lists show a person once. */
  readonly isAnother: boolean;
  /** This device may declare that it no longer belongs to its owner. */
  readonly canTakeOut: boolean;
}

export interface DevicesView {
  /** Other tabs of this device. */
  readonly ownTabs: readonly PeerStatus[];
  /**
   * Ours first, then those that are online, then the rest by when they were last seen. One person's devices
   * stay together.
   */
  readonly others: readonly DeviceView[];
}

const order: Readonly<Record<PeerState, number>> = { connected: 0, through: 1, silent: 2, gone: 3 };
const stranger: Profile = { name: '', colour: 1 };

export function devicesOf(
  { peers, devices }: Pick<SyncStatus, 'peers' | 'devices'>,
  people: readonly Person[],
  met: ReadonlyMap<DeviceId, Met>,
  persons?: PersonSession,
  logged?: {
    nameOf(deviceId: DeviceId): string | undefined;
    needsLink(deviceId: DeviceId): boolean;
    syncedMs?(deviceId: DeviceId): number | undefined;
  },
): DevicesView {
  const personOf = (replicaId: ReplicaId) => people.find(person => person.replicaId === replicaId);
  const lacks = new Map(devices.map(device => [device.deviceId, device.lacks]));
  const groups = new Map<string, PeerStatus[]>();
  for (const peer of peers) {
    if (peer.sameDevice) continue;
    const key = peer.deviceId ?? peer.replicaId;
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [peer]);
    else group.push(peer);
  }
  for (const { deviceId } of devices) if (!groups.has(deviceId)) groups.set(deviceId, []);
  const others = [...groups].map(([key, group]): DeviceView => {
    const tabs = group.sort((a, b) => order[a.state] - order[b.state] || a.silentMs - b.silentMs);
    const [best] = tabs;
    const known = met.get(key as DeviceId);
    const name = logged?.nameOf(key as DeviceId);
    const here = tabs.filter(({ state }) => state === 'connected' || state === 'through');
    return {
      key,
      profile: (best && personOf(best.replicaId)?.profile) ?? {
        ...(known?.profile ?? stranger),
        ...(name !== undefined && { name }),
      },
      needsLink: logged?.needsLink(key as DeviceId) === true,
      tabs,
      best,
      away: here.length > 0 && here.every(({ replicaId }) => personOf(replicaId)?.away === true),
      isProtected: tabs.some(({ replicaId }) => personOf(replicaId)?.isProtected === true),
      lacks: lacks.get(key as DeviceId) ?? best?.behind,
      metMs: known?.metMs,
      syncedMs: logged?.syncedMs?.(key as DeviceId),
      isOurs: persons?.ours.includes(key as DeviceId) === true,
      isAnother: false,
      canTakeOut: persons?.canTakeOut(key as DeviceId) === true,
    };
  });
  const rank = (device: DeviceView): number => (device.best === undefined ? 2 : isGone(device) ? 1 : 0);
  others.sort((a, b) => rank(a) - rank(b) || (rank(a) < 2 ? compare(a.key, b.key) : metOf(b) - metOf(a)));
  return {
    ownTabs: peers.filter(peer => peer.sameDevice && peer.state !== 'gone'),
    others: persons === undefined ? others : byPerson(others, persons),
  };
}

function byPerson(devices: readonly DeviceView[], { ours, of }: PersonSession): readonly DeviceView[] {
  const persons = new Map<readonly DeviceId[], DeviceView[]>([[ours, []]]);
  for (const device of devices) {
    const person = of(device.key as DeviceId);
    const before = persons.get(person);
    if (before === undefined) persons.set(person, [device]);
    else before.push({ ...device, isAnother: true });
  }
  return [...persons.values()].flat();
}

/**
 * The name of an offline device: the one in the log, or the one from its last connection, whichever is newer.
 * Presence carries a new name before the log does, and the log carries one without a connection. The two
 * times come from different clocks. If they mislead, the next connection corrects the name.
 */
export function latestName(
  session: Pick<SpaceSession, 'met' | 'named'>,
  deviceId: DeviceId,
): string | undefined {
  const met = session.met().get(deviceId);
  const logged = session.named().names.get(deviceId);
  if (met === undefined || met.profile.name === '') return logged?.name;
  return logged !== undefined && logged.wallMs > met.metMs ? logged.name : met.profile.name;
}

/** None of its tabs is reachable. */
export function isGone({ best }: DeviceView): boolean {
  return best === undefined || best.state === 'gone';
}

/** It was online a moment ago, but has been silent for long enough to be suspected. */
export function isDoubted({ best }: DeviceView): boolean {
  return best?.state === 'silent';
}

const metOf = ({ metMs }: DeviceView): number => metMs ?? 0;
const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/**
 * Whether it is an always-on copy: a member that runs unattended on a server. Those of releases that wrote no
 * name into the log are known by their default name.
 */
export function isAlwaysOn(session: Pick<SpaceSession, 'met' | 'named'>, deviceId: DeviceId): boolean {
  const named = session.named().names.get(deviceId);
  return named?.isAlwaysOn ?? session.met().get(deviceId)?.profile.name === 'Always on';
}

/**
 * Whether an always-on copy is on the new access list (`lock`), but cannot switch to its key by itself. A
 * list that each member has to accept (an offer, made at `offeredMs`) needs a user, and the copy has none. So
 * somebody must restart it with a new invitation link. `hasLock`: the device is known to have the new key.
 */
export function needsLink(
  session: Pick<SpaceSession, 'met' | 'named' | 'lockState'>,
  deviceId: DeviceId,
): boolean {
  const { offeredMs, devices } = session.lockState()?.lock ?? {};
  if (offeredMs === undefined || devices?.find(one => one.deviceId === deviceId)?.hasLock !== false)
    return false;
  return isAlwaysOn(session, deviceId) && (session.named().rekeyedMs.get(deviceId) ?? 0) < offeredMs;
}
