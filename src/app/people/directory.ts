/** The directory of the app's session, and a controller that follows it. */
import type { ReactiveControllerHost } from 'lit';
import type { DeviceId } from '../../base/ids.ts';
import { Following } from '../../ui/following.ts';
import { Naming } from '../session/naming.ts';
import { isAlwaysOn } from '../session/devices.ts';
import type { PeopleSession, SpaceSession } from '../session/space-session.ts';
import { isDrawnName } from './first-profile.ts';
import { type PersonRef, type Listing, Directory } from '../../workspace/model/people.ts';

export function directoryOf(session: PeopleSession): Directory {
  const { peers, devices: inLog } = session.status();
  const colours = new Map([...session.met()].map(([deviceId, { profile }]) => [deviceId, profile.colour]));
  for (const { deviceId, replicaId } of peers)
    if (deviceId !== undefined) colours.set(deviceId, session.writerOf(replicaId).profile.colour);
  colours.set(session.deviceId, session.profile().colour);
  const listings = new Map<DeviceId, Listing>();
  const naming = new Naming(session);
  for (const deviceId of [session.deviceId, ...colours.keys(), ...inLog.map(device => device.deviceId)]) {
    if (listings.has(deviceId)) continue;
    const devices = session.devicesOfPerson(deviceId);
    const named = devices.flatMap(device => {
      const name = naming.chosenName(device);
      return name === undefined || name === '' ? [] : [{ name, colour: colours.get(device) }];
    });
    const profile = named.find(({ name }) => !isDrawnName(name)) ?? named[0];
    const label = profile && naming.label(deviceId, profile.name);
    for (const device of devices)
      listings.set(device, { devices, name: profile?.name, label, colour: profile?.colour });
  }
  return new Directory(listings, write => new Naming(session).authorOf(write));
}

/** The people who can edit, once each. Always-on copies, removed devices and visitors are none. */
export function membersOf(
  session: PeopleSession & Pick<SpaceSession, 'visitors'>,
  directory: Directory,
): PersonRef[] {
  const status = session.status();
  const writers = new Set(status.devices.map(({ deviceId }) => deviceId)).add(session.deviceId);
  for (const device of session.lockState()?.removed ?? []) writers.delete(device);
  for (const device of session.visitors?.among(status) ?? []) writers.delete(device);
  const isPerson = (device: DeviceId): boolean => writers.has(device) && !isAlwaysOn(session, device);
  return directory.everyone().filter(({ deviceId }) => directory.devicesOf(deviceId).some(isPerson));
}

export const selfOf = (session: PeopleSession): PersonRef => ({
  deviceId: session.deviceId,
  ...session.profile(),
});

/** Updates its host when a name, or the owner of a device, changes. */
export class DirectoryController {
  /** The same object until something changes. */
  directory = new Directory();
  readonly #following: Following<PeopleSession>;

  constructor(host: ReactiveControllerHost) {
    this.#following = new Following(host, session => {
      const read = (): void => {
        const directory = directoryOf(session);
        if (directory.equals(this.directory)) return;
        this.directory = directory;
        host.requestUpdate();
      };
      read();
      return session.subscribe(read);
    });
  }

  follow(session: PeopleSession): void {
    this.#following.follow(session);
  }
}
