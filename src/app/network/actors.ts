/** Names the replicas of a space. The tabs of one device share a name and a colour, so each gets a number and a shade. */
import { hueClass } from '../../base/hue-class.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { PeerStatus, SyncStatus } from '../../replica/status.ts';
import { initialsAmong, initialsOf, nameOf } from '../../ui/names.ts';
import { Naming } from '../session/naming.ts';
import type { PeopleSession } from '../session/space-session.ts';
import type { Actor } from './observation.ts';
import { strings } from './view-strings.ts';

/** How much ink each shade adds to its hue, in percent. */
export const shades = [0, 25, 50, 72, 12, 38, 61];

interface Actors {
  readonly self: Actor;
  /** Our other tabs first. A device's tabs stay together, in the order of their numbers. */
  readonly others: readonly { readonly actor: Actor; readonly peer: PeerStatus }[];
}

export function actorsOf(
  session: PeopleSession,
  status: SyncStatus,
  tabIndexes: ReadonlyMap<ReplicaId, number>,
): Actors {
  const people = session.people();
  const naming = new Naming(session, status, people);
  const selfId = people.find(({ self }) => self)?.replicaId as ReplicaId;
  const deviceOf = ({ deviceId, replicaId }: PeerStatus): string => deviceId ?? replicaId;
  const tabsByDevice = new Map<string, ReplicaId[]>([[session.deviceId, [selfId]]]);
  for (const peer of status.peers)
    tabsByDevice.set(deviceOf(peer), [...(tabsByDevice.get(deviceOf(peer)) ?? []), peer.replicaId]);
  const tabOf = (id: ReplicaId, device: string): number | undefined => {
    const tabs = tabsByDevice.get(device) ?? [];
    const tabIndex = tabIndexes.get(id);
    if (tabs.length < 2 && (tabIndex ?? 0) === 0) return undefined;
    if (tabIndex !== undefined) return 1 + tabIndex;
    // It went before anybody looked. Any number that no other tab has will do.
    const unknown = tabs.filter(one => !tabIndexes.has(one));
    return 2 + Math.max(-1, ...tabs.map(one => tabIndexes.get(one) ?? -1)) + unknown.indexOf(id);
  };
  const own = { ...session.profile(), name: nameOf(session.profile().name) };
  const others = status.peers.map(peer => {
    const { replicaId: id, deviceId, sameDevice } = peer;
    const { name = '', colour = 1 } = people.find(({ replicaId }) => replicaId === id)?.profile ?? {};
    const profile = sameDevice
      ? own
      : { name: nameOf(deviceId ? naming.label(deviceId, name) : name), colour };
    return { actor: { id, ...profile, tab: tabOf(id, deviceOf(peer)) }, peer };
  });
  others.sort(
    (a, b) =>
      Number(b.peer.sameDevice) - Number(a.peer.sameDevice) ||
      a.actor.name.localeCompare(b.actor.name) ||
      (a.actor.tab ?? 0) - (b.actor.tab ?? 0),
  );
  const self = { id: selfId, ...own, tab: tabOf(selfId, session.deviceId) };
  const initials = initialsAmong([self.name, ...others.map(({ actor }) => actor.name)]);
  const toldApart = (actor: Actor): Actor => ({ ...actor, initials: initials(actor.name) });
  return {
    self: toldApart(self),
    others: others.map(({ actor, peer }) => ({ actor: toldApart(actor), peer })),
  };
}

export const labelOf = ({ name, tab }: Actor): string =>
  tab === undefined ? name : strings.tabOf(name, tab);

/** How a view names its own replica. */
export const ownLabelOf = ({ tab }: Actor): string =>
  tab === undefined ? strings.you : strings.tabOf(strings.you, tab);

/** Two or three letters, or for a tab one and its number. */
export function initialsOfActor({ name, tab, initials = initialsOf(name) }: Actor): string {
  return tab === undefined ? initials : `${Array.from(initials)[0] ?? ''}${String(tab)}`;
}

export const shadeOf = ({ tab = 1 }: Actor): number => (tab - 1) % shades.length;

/** These classes set `--tab` to its colour (`actorStyles`). */
export const colourClassOf = (actor: Actor): string =>
  `${hueClass(actor.colour)} shade-${String(shadeOf(actor))}`;
