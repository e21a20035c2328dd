/**
 * Keeps the catalogue's copies of who owns which device, and makes an admin's own devices admins. The app starts
 * it. Programs do not, since they pair no devices.
 */
import { personKeys } from '../../replica/raft-group/person-keys.ts';
import { personRecordsMax } from '../../replica/raft-group/persons.ts';
import type { RaftGroupClient } from '../../replica/raft-group/client.ts';
import { PersonCopies } from '../persons/person-copies.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';

interface PersonsPorts {
  readonly catalogue: ConstructorParameters<typeof PersonCopies>[0];
  /** Undefined on a reader, and until the Raft group has started. */
  readonly client: () => RaftGroupClient | undefined;
  /** `copies` may answer differently now. */
  readonly changed: () => void;
}

export class PersonsService implements Service {
  readonly copies: PersonCopies;
  readonly #runtime: SpaceRuntime;
  readonly #ports: PersonsPorts;
  /** The length of the log and the state machine's index, when they were last read. */
  #readAt = '';

  constructor(runtime: SpaceRuntime, ports: PersonsPorts) {
    this.copies = new PersonCopies(ports.catalogue, runtime.spaceId);
    this.#runtime = runtime;
    this.#ports = ports;
    runtime.use(this);
  }

  tick(): void {
    const { replica, locks, mayEditByItself } = this.#runtime;
    const at = `${String(replica.delivered.length)} ${String(replica.group?.machine?.index)}`;
    if (!mayEditByItself || at === this.#readAt) return;
    this.#readAt = at;
    this.copies.copy(this.#ports.client()?.peekRange(personKeys, personRecordsMax) ?? []);
    const access = replica.gate?.access;
    const founderKey = replica.group?.view().founderKey ?? access?.accessLists[0]?.signer;
    void this.copies.read(founderKey, access?.writers, locks.storedPersons).then(isChanged => {
      if (!isChanged) return;
      this.#ports.changed();
      void this.#runtime.jobs.retry('sharing admin rights', () => this.#shareRights());
    });
  }

  async #shareRights(): Promise<void> {
    const { locks, replica } = this.#runtime;
    for (const device of this.copies.pairedWith(replica.deviceId)) {
      await locks.load();
      await locks.addAdmin(device);
    }
  }
}
