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
  voterCountIn,
  type ConfirmerChoice,
  type Confirmers,
  type VoterCount,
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
import type { VoterRule } from '../../replica/raft-group/config.ts';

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

  choose(choice: ConfirmerChoice, count?: VoterCount): void {
    this.#catalogue.transact(catalogue => setChoice(catalogue, choice, count));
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
    const count = voterCountIn(this.#catalogue.document) ?? 3;
    if (choice === undefined)
      return { choice: this.#isOnePerson ? voters[0] : 'majority', count, voters, pending: undefined };
    const leader = view?.decides === true ? view.leader?.deviceId : undefined;
    if (!(leader ? [leader] : voters).some(device => hasFollowed(this.#catalogue.document, device)))
      return { choice, count, voters, pending: 'leader' };
    const isMet =
      choice === 'majority'
        ? voters.length === count
        : voters.every(one => this.#devicesOf(choice).includes(one));
    const isInEffect = view?.isChanging !== true && (isMet || voters.every(isAlwaysOn));
    return { choice, count, voters, pending: isInEffect ? undefined : 'meeting' };
  }

  /** This device still counts itself as a voter, but the decision record shows that the others have replaced it. */
  get isLeftBehind(): boolean {
    const { deviceId, group } = this.#runtime.replica;
    const view = group?.view();
    if (view?.voters.some(({ isSelf }) => isSelf) !== true) return false;
    // A voter that follows a leader may get the record a moment before the change.
    const followsOthers = view.decides && view.leader?.isSelf === false;
    return !followsOthers && this.#record.hasReplaced(deviceId);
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
    const rule = this.#rule;
    group.setVoterRule(rule);
    const isLeading = this.#choice !== undefined && group.member?.status().role === 'leader';
    if (isLeading && !hasFollowed(document, deviceId))
      replica.automatically(() => this.#catalogue.transact(catalogue => markFollowed(catalogue, deviceId)));
    if (rule?.type === 'person' && document.root.has('persons'))
      void jobs.attempt('reading whose devices are whose', async () => {
        if (await this.#persons.read(group.view().founderKey, gate?.access.writers, locks.storedPersons))
          this.#isStale = true;
      });
  }

  get #rule(): VoterRule {
    const { deviceId } = this.#runtime.replica;
    const choice = this.#choice ?? (this.#isOnePerson ? deviceId : undefined);
    if (choice === undefined) return undefined;
    if (choice !== 'majority')
      return { type: 'person', chosen: this.#devicesOf(choice), own: this.#devicesOf(deviceId) };
    const count = voterCountIn(this.#catalogue.document);
    return { type: 'majority', voters: count ?? 3, waitsForSilent: count !== undefined };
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
