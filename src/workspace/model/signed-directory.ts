/**
 * The directory of people (people.ts) for a replica without a UI, built from the names that devices have
 * signed, and their statements about which devices belong to one person.
 */
import type { DeviceId } from '../../base/ids.ts';
import { verifierOf } from '../../space/persons/signatures.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import type { NamesService } from '../../space/services/names.ts';
import { Directory, type Listing } from './people.ts';
import { PersonCopies } from '../../space/persons/person-copies.ts';
import type { Values } from './session.ts';

export class SignedDirectory {
  readonly #runtime: SpaceRuntime;
  readonly #names: NamesService;
  readonly #catalogue: Values;
  readonly #persons: PersonCopies;

  constructor(runtime: SpaceRuntime, names: NamesService, catalogue: Values) {
    this.#runtime = runtime;
    this.#names = names;
    this.#catalogue = catalogue;
    this.#persons = new PersonCopies(catalogue, runtime.spaceId, verifierOf(runtime.platform));
  }

  /** Verifies the statements about which devices belong to one person. */
  async verify(): Promise<void> {
    const { gate, group } = this.#runtime.replica;
    if (!this.#catalogue.document.root.has('persons')) return;
    await this.#persons.read(
      group?.view().founderKey ?? gate?.access.accessLists[0]?.signer,
      gate?.access.writers,
      this.#runtime.locks.storedPersons,
    );
  }

  /** With the persons as of the last `verify`. */
  read(): Directory {
    const { replica } = this.#runtime;
    const { names } = this.#names;
    const listings = new Map<DeviceId, Listing>();
    const others = replica.inspect(({ devices }) => devices.others);
    for (const deviceId of [replica.deviceId, ...others.map(device => device.deviceId)]) {
      const devices = this.#persons.devicesOf(deviceId);
      const name = devices.map(device => names.get(device)?.name).find(Boolean);
      listings.set(deviceId, { devices, name, colour: undefined });
    }
    return new Directory(listings);
  }
}
