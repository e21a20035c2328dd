/**
 * Turns the setting for who confirms bookings into the Raft leader's rule for voters, and reports whether it
 * is in effect.
 */
import { catalogueIdOf, type DeviceId } from '../../base/ids.ts';
import {
  choiceIn,
  hasFollowed,
  markFollowed,
  setChoice,
  type ConfirmerChoice,
  type Confirmers,
} from '../../services/bookings/who-confirms.ts';
import type { DecisionRecord } from '../../replica/raft-group/decision-record.ts';
import type { Shown } from '../../replica/replica-driver.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { ValuesSession } from '../document-sessions.ts';
import { mailboxEntryOf } from '../mailbox/entry.ts';
import { PersonCopies } from '../persons/person-copies.ts';
import { verifierOf } from '../persons/signatures.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';

export class ConfirmerService implements Service {
  /** Then a mailbox makes one person the default (VOTE11). */
  handlesSheets = false;
  readonly #runtime: SpaceRuntime;
  readonly #record: DecisionRecord;
  readonly #catalogue: ValuesSession;
  readonly #persons: PersonCopies;
  #isStale = true;

  constructor(runtime: SpaceRuntime, record: DecisionRecord) {
    const { documents, platform, spaceId } = runtime;
    this.#runtime = runtime;
    this.#record = record;
    this.#catalogue = documents.valuesOf(catalogueIdOf(nobleCrypto, spaceId));
    this.#persons = new PersonCopies(this.#catalogue, spaceId, verifierOf(platform));
    this.#catalogue.subscribe(() => (this.#isStale = true));
    runtime.use(this);
  }

  choose(choice: ConfirmerChoice): void {
    this.#catalogue.transact(catalogue => setChoice(catalogue, choice));
  }
  /** Called after a takeover. Otherwise deciding would return to the person who was replaced. */
  replaceChosenPerson(): void {
    if ((choiceIn(this.#catalogue.document) ?? 'majority') !== 'majority')
      this.choose(this.#runtime.replica.deviceId);
  }

  status(isAlwaysOn: (device: DeviceId) => boolean = () => false): Confirmers {
    const { locks, replica } = this.#runtime;
    const view = replica.group?.view();
    const known = view?.voters.flatMap(({ deviceId }) => deviceId ?? []) ?? [];
    const recorded = view?.decides === true ? undefined : this.#record.deciders();
    const voters = recorded ?? (known.length > 0 ? known : [locks.state.founder ?? []].flat());
    const choice = this.#choice;
    if (choice === undefined)
      return { choice: this.#isOnePerson ? voters[0] : 'majority', voters, pending: undefined };
    const leader = view?.decides === true ? view.leader?.deviceId : undefined;
    if (!(leader ? [leader] : voters).some(device => hasFollowed(this.#catalogue.document, device)))
      return { choice, voters, pending: 'leader' };
    const isMet =
      choice === 'majority' ? voters.length > 1 : voters.every(one => this.#devicesOf(choice).includes(one));
    const isInEffect = view?.isChanging !== true && (isMet || voters.every(isAlwaysOn));
    return { choice, voters, pending: isInEffect ? undefined : 'meeting' };
  }

  onEffect({ type }: Shown): void {
    this.#isStale ||= type === 'group';
  }
  tick(): void {
    const { jobs, locks, replica } = this.#runtime;
    const { deviceId, gate, group } = replica;
    if (!this.#isStale || group === undefined) return;
    this.#isStale = false;
    const { document } = this.#catalogue;
    const own = this.#devicesOf(deviceId);
    const choice = this.#choice ?? (this.#isOnePerson ? deviceId : 'majority');
    group.setSoleVoter(choice === 'majority' ? undefined : { chosen: this.#devicesOf(choice), own });
    const isLeading = this.#choice !== undefined && group.member?.status().role === 'leader';
    if (isLeading && !hasFollowed(document, deviceId))
      replica.automatically(() => this.#catalogue.transact(catalogue => markFollowed(catalogue, deviceId)));
    if (choice !== 'majority' && document.root.has('persons'))
      void jobs.attempt('reading whose devices are whose', async () => {
        if (await this.#persons.read(group.view().founderKey, gate?.access.writers, locks.storedPersons))
          this.#isStale = true;
      });
  }

  /** Undefined also if the chosen person was removed. Then whoever decides now continues. */
  get #choice(): ConfirmerChoice | undefined {
    const choice = choiceIn(this.#catalogue.document);
    return choice === 'majority' || (choice && this.#devicesOf(choice).length > 0) ? choice : undefined;
  }
  /** The rule while `#choice` is undefined. */
  get #isOnePerson(): boolean {
    const { document } = this.#catalogue;
    return (
      choiceIn(document) !== undefined || (this.handlesSheets && typeof mailboxEntryOf(document) === 'string')
    );
  }
  #devicesOf(device: DeviceId): readonly DeviceId[] {
    const { removedDevices } = this.#runtime.replica;
    return this.#persons.devicesOf(device).filter(one => !removedDevices.includes(one));
  }
}
