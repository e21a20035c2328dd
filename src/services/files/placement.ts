/**
 * Which devices should hold a file: a pure function of the list in the log and of who is reachable.
 *
 * A file's homes are the first N devices by rendezvous hashing (Thaler and Ravishankar 1998). While
 * a home that lacks the file is away, the next reachable device stands in for it: hinted handoff
 * (DeCandia et al. 2007, section 4.6).
 */
import type { DeviceId } from '../../base/ids.ts';
import type { FileId } from '../../storage/file-store.ts';
import { copiesWanted } from './policy.ts';

/** How many devices store each file, and when it counts as safe. */
export interface FilePolicy {
  /** How many copies to keep. */
  readonly copies: 2 | 3 | 'all';
  /** When a file counts as safe: asynchronous, quorum or synchronous replication. */
  readonly safe: 'device' | 'two' | 'all';
}

/**
 * A device's claim about one file. `held` is a promise to store it. The others pass its role as a home to the
 * next device. Claims show and place copies; they never justify deleting one.
 */
export type Claim = 'held' | 'declined' | 'full';

export interface ListedFile {
  readonly id: FileId;
  readonly size: number;
  /** Identifies the deletion; undefined unless the file is deleted. */
  readonly deletedMs: number | undefined;
  readonly claims: ReadonlyMap<DeviceId, Claim>;
}

export interface ListedDevice {
  /** When it last ran, in days since 1970. */
  readonly seenDay: number;
  readonly isAlwaysOn: boolean;
}

/** Holds only devices that may write, and their claims. */
export interface FileList {
  readonly policy: FilePolicy;
  readonly files: ReadonlyMap<FileId, ListedFile>;
  readonly devices: ReadonlyMap<DeviceId, ListedDevice>;
}

/** Both ids are hashes already, so mixing 32 bits of each is enough (MurmurHash3's finalizer). */
function weight(id: FileId, device: DeviceId): number {
  let mixed = parseInt(id.slice(0, 8), 16) ^ parseInt(device.slice(0, 8), 16);
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return (mixed ^ (mixed >>> 16)) >>> 0;
}

/** The file's preference list, always-on copies first. It is also the order of its chain. */
export function ranked(list: FileList, id: FileId, devices: readonly DeviceId[]): DeviceId[] {
  const score = (device: DeviceId): number =>
    weight(id, device) + (list.devices.get(device)?.isAlwaysOn === true ? 2 ** 32 : 0);
  return devices.toSorted((a, b) => score(b) - score(a) || (a < b ? -1 : 1));
}

export interface Placement {
  readonly homes: readonly DeviceId[];
  /** Each stand-in, with the home that it stands in for. */
  readonly standIns: ReadonlyMap<DeviceId, DeviceId>;
  /** Homes and stand-ins, in the order in which they pass pieces on. */
  readonly chain: readonly DeviceId[];
}

export function placementOf(
  list: FileList,
  { id, claims }: ListedFile,
  active: readonly DeviceId[],
  isReachable: (device: DeviceId) => boolean,
): Placement {
  const holds = (device: DeviceId): boolean => claims.get(device) === 'held';
  const willing = ranked(list, id, active).filter(device => holds(device) || !claims.has(device));
  const wanted = copiesWanted(list.policy, active.length);
  const homes = willing.filter((device, at) => at < wanted || list.devices.get(device)?.isAlwaysOn === true);
  const others = willing.filter(device => !homes.includes(device) && isReachable(device));
  // A device that has the file anyway stands in at no cost.
  const spare = [...others.filter(holds), ...others.filter(device => !holds(device))];
  const standIns = new Map<DeviceId, DeviceId>();
  for (const home of homes) {
    const standIn = holds(home) || isReachable(home) ? undefined : spare.shift();
    if (standIn !== undefined) standIns.set(standIn, home);
  }
  return { homes, standIns, chain: willing.filter(one => homes.includes(one) || standIns.has(one)) };
}
