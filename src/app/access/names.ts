/**
 * Display names for the devices of an access list. The list holds only keys; names come from the log and from
 * past connections.
 */
import type { DeviceId } from '../../base/ids.ts';
import { kindIn } from '../../space/access/device-kind.ts';
import type { LockSigner } from '../../space/access/api.ts';
import { deviceLabel } from '../people/device-name.ts';
import { Naming } from '../session/naming.ts';
import type { PeopleSession } from '../session/space-session.ts';
import { strings } from './strings.ts';
import { nameOf } from '../../ui/names.ts';
import { englishName } from '../../base/stored-names.ts';

/** Undefined if neither source has a name for it. */
export function storedName(session: PeopleSession, deviceId: DeviceId | undefined): string | undefined {
  const name = deviceId && new Naming(session).chosenName(deviceId)?.trim();
  if (name !== undefined && name !== '') return englishName(name);
  const { lock, offer } = session.lockState() ?? {};
  const signed = [lock, offer].find(one => one?.deviceId === deviceId)?.name.trim();
  return signed === '' ? undefined : signed;
}

/** `storedName` for display. */
export function knownName(session: PeopleSession, deviceId: DeviceId | undefined): string | undefined {
  const name = storedName(session, deviceId);
  return name && nameOf(name);
}

/** The signer of an access list that may not be an admin's. The name in the list proves nothing. */
export const signerOf = (session: PeopleSession, { deviceId, name }: LockSigner): string =>
  nameOf(new Naming(session).label(deviceId, englishName(name), 'takeover'));

/** For a sentence: the names, then "you", then how many have none. */
export function namesOf(session: PeopleSession, devices: readonly DeviceId[]): readonly string[] {
  const others = devices.filter(deviceId => deviceId !== session.deviceId);
  const names = others.flatMap(deviceId => knownName(session, deviceId) ?? []);
  const unmet = others.length - names.length;
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return [
    ...[...counts].map(([name, count]) => strings.named(name, count)),
    ...(others.length < devices.length ? [strings.you] : []),
    ...(unmet > 0 ? [strings.unmetAmong(unmet)] : []),
  ];
}

/** The same for removed devices. Where a device of that name stays, the removed one is named by its label. */
export function namesOfRemoved(
  session: PeopleSession,
  removed: readonly DeviceId[],
  staying: readonly DeviceId[],
): readonly string[] {
  const stayingNames = staying.flatMap(deviceId => knownName(session, deviceId) ?? []);
  const statements = session.access.loaded?.statements;
  const labels = new Map<DeviceId, string>();
  for (const deviceId of removed) {
    const name = knownName(session, deviceId);
    if (name !== undefined && stayingNames.includes(name))
      labels.set(
        deviceId,
        strings.deviceOf(name, deviceLabel(statements && kindIn(statements, deviceId), deviceId)),
      );
  }
  return [
    ...labels.values(),
    ...namesOf(
      session,
      removed.filter(deviceId => !labels.has(deviceId)),
    ),
  ];
}
