/**
 * Who owns each device, and what that person is called now. Votes, assignments and bookings store
 * a device id and look the name up here, so a later name shows everywhere. The name stored beside
 * the id is for devices whose name is not known here.
 */
import { isId, type DeviceId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Value } from '../../crdt/value.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import { isEqual } from '../../base/sharing.ts';
import { cleanTitle } from '../../base/values.ts';

/** A reference to a person, by one of their devices. */
export interface PersonRef extends Profile {
  readonly deviceId: DeviceId;
}

export interface Listing {
  /** All of the person's devices, ascending. */
  readonly devices: readonly DeviceId[];
  readonly name: string | undefined;
  /** Shown in place of `name`, which someone else may have too. */
  readonly label?: string | undefined;
  readonly colour: number | undefined;
}

export class Directory {
  readonly #listings: ReadonlyMap<DeviceId, Listing>;
  readonly #signerOf: ((write: OpId) => string) | undefined;

  /** An empty directory treats every device as a person of its own. */
  constructor(listings: ReadonlyMap<DeviceId, Listing> = new Map(), signerOf?: (write: OpId) => string) {
    this.#signerOf = signerOf;
    this.#listings = listings;
  }

  devicesOf(deviceId: DeviceId): readonly DeviceId[] {
    return this.#listings.get(deviceId)?.devices ?? [deviceId];
  }
  /** The same id for all devices of one person. */
  personOf(deviceId: DeviceId): DeviceId {
    return this.devicesOf(deviceId)[0] ?? deviceId;
  }
  isSame(a: DeviceId, b: DeviceId): boolean {
    return this.personOf(a) === this.personOf(b);
  }

  /** `stored` with the person's present name and colour, as far as they are known. */
  resolve<T extends PersonRef>(stored: T): T {
    const {
      name = stored.name,
      label = name,
      colour = stored.colour,
    } = this.#listings.get(stored.deviceId) ?? {};
    return { ...stored, name: label, colour };
  }

  /** Who signed `write`. Only a directory without a log goes by the person that was stored with it. */
  authorOf(write: OpId | undefined, stored: Value | undefined): string {
    return (write && this.#signerOf?.(write)) ?? personIn(stored, this).name;
  }

  /** Each person with a known name, once. */
  everyone(): readonly PersonRef[] {
    return [...this.#listings].flatMap(([deviceId, { name, colour = 1 }]) =>
      name === undefined || this.personOf(deviceId) !== deviceId ? [] : [{ deviceId, name, colour }],
    );
  }

  equals(other: Directory): boolean {
    return this === other || isEqual([...this.#listings], [...other.#listings]);
  }
}

/** Older versions and imports name a person without a device. */
export interface StoredPerson extends Profile {
  readonly deviceId?: DeviceId;
}

/** Reads `[name, colour, deviceId]`. */
export function decodePerson(value: Value | undefined): StoredPerson {
  const [name, colour, deviceId] = Array.isArray(value) ? (value as readonly Value[]) : [];
  return {
    name: cleanTitle(name),
    colour: typeof colour === 'number' && colour >= 1 && colour <= 12 ? Math.floor(colour) : 1,
    ...(typeof deviceId === 'string' && isId(deviceId) ? { deviceId: deviceId as DeviceId } : {}),
  };
}
export const encodePerson = ({ name, colour, deviceId }: StoredPerson): Value =>
  deviceId === undefined ? [name, colour] : [name, colour, deviceId];

/** The present profile of a person who was stored with `encodePerson`. */
export function personIn(value: Value | undefined, directory: Directory): StoredPerson {
  const { deviceId, ...profile } = decodePerson(value);
  return deviceId === undefined ? profile : directory.resolve({ ...profile, deviceId });
}
