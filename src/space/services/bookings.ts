/** Submits the booking requests of all sheets to the Raft group, also those of devices that are offline. */
import { fromHex } from '../../base/bytes.ts';
import { catalogueIdOf, deviceIdOf, isId, type DocumentId } from '../../base/ids.ts';
import type { Asker, Sheets } from '../../services/bookings/submitter-ports.ts';
import { isAmong, RequestSubmitter } from '../../services/bookings/request-submitter.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { PersonCopies } from '../persons/person-copies.ts';
import { verifierOf } from '../persons/signatures.ts';
import { RecurringJob } from '../runtime/jobs.ts';
import type { Service } from '../runtime/service.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { RaftGroupService } from './raft-group.ts';
import { DecidedRequests } from '../../services/bookings/decided-requests.ts';
import { KnownDecisions } from '../../services/bookings/known-decisions.ts';

export class BookingService implements Service {
  /** Undefined on a reader. */
  readonly group: RaftGroupService;
  submitter: RequestSubmitter | undefined;
  #sheets: Sheets | undefined;
  /** The sheets or the Raft group have changed since the deciders were recorded. */
  #isChanged = true;
  #wasUnverified = false;
  readonly #persons: PersonCopies;
  /** `stale`: the catalogue has changed since the statements about persons were verified. */
  #personsState: 'stale' | 'reading' | 'read' = 'stale';
  #personsJob: RecurringJob | undefined;
  readonly #catalogue: ReturnType<Sheets['valuesOf']>;
  readonly #runtime: SpaceRuntime;

  constructor(runtime: SpaceRuntime, group: RaftGroupService) {
    this.#runtime = runtime;
    this.group = group;
    group.confirmers.handlesSheets = true;
    this.#catalogue = runtime.documents.valuesOf(catalogueIdOf(nobleCrypto, runtime.spaceId));
    for (const source of [group, this.#catalogue]) source.subscribe(() => (this.#isChanged = true));
    this.#persons = new PersonCopies(this.#catalogue, runtime.spaceId, verifierOf(runtime.platform));
    this.#catalogue.subscribe(() => (this.#personsState = 'stale'));
    group.subscribe(() => this.submitter?.schedule());
    runtime.documents.valuesOf(group.decisions.record.documentId).subscribe(() => this.submitter?.schedule());
    runtime.use(this).attach();
  }

  attach(): void {
    const { documents, driver, jobs, platform, replica } = this.#runtime;
    const { client, decisions, tuning } = this.group;
    if (replica.isReader || driver.isClosed) return;
    this.#personsState = 'stale';
    this.#personsJob = new RecurringJob(jobs, 'reading whose bookings are whose', async () => {
      const { gate, group } = replica;
      await this.#persons.read(
        group?.view().founderKey,
        gate?.access.writers,
        this.#runtime.locks.storedPersons,
      );
      if (this.#personsState === 'reading') this.#personsState = 'read';
      this.submitter?.schedule();
    });
    const asker: Asker = {
      deviceId: replica.deviceId,
      group: { view: () => replica.group?.view() },
      holdMs: tuning.holdMs,
      isHere: device => isAmong(replica.status().peers, device),
      wallMs: () => platform.clock.wallMs(),
      placeBefore: requestId => decisions.record.placeBefore(requestId),
      recorded: requestId => decisions.record.decisionOf(requestId),
      removed: () => {
        const hasAccessLists = replica.gate?.access.accessLists.every(({ batch }) => replica.has(batch.id));
        return hasAccessLists === true ? replica.removedDevices : [];
      },
      persons: () => this.#readPersons(),
      conflicts: () => decisions.record.conflicts(),
    };
    const sheets = (this.#sheets = sheetsOf(this.#catalogue, documents));
    // Nothing is decided from unverified history, for which only a checkpoint's signer vouches.
    this.submitter = new RequestSubmitter(
      sheets,
      asker,
      () => (replica.history?.unverified ? undefined : client),
      {
        nowMs: () => platform.clock.monotonicMs(),
        after: (ms, run) => void jobs.after(ms, run),
      },
    );
  }
  #readPersons(): ReturnType<NonNullable<Asker['persons']>> {
    if (this.#personsState === 'read' || !this.#catalogue.document.root.has('persons'))
      return device => this.#persons.devicesOf(device);
    if (this.#personsState === 'stale') {
      this.#personsState = 'reading';
      void this.#personsJob?.run();
    }
    return undefined;
  }
  /** A decision shows once it is stored. The default suits a caller that asks again by itself. */
  knownDecisions(
    decided = new DecidedRequests(
      () => this.#runtime.replica.group,
      () => undefined,
    ),
  ): KnownDecisions {
    return new KnownDecisions({
      group: () => this.#runtime.replica.group,
      decided,
      record: () => this.group.decisions.record,
      submitter: () => this.submitter,
    });
  }
  tick(): void {
    const isUnverified = this.#runtime.replica.history?.unverified !== undefined;
    if (this.#wasUnverified && !isUnverified) this.submitter?.schedule();
    this.#wasUnverified = isUnverified;
    const { group } = this.#runtime.replica;
    if (!this.#isChanged || group === undefined) return;
    this.#isChanged = false;
    if (this.#sheets?.list().length !== 0) this.#recordDeciders();
  }
  #recordDeciders(): void {
    const { group, gate, deviceId } = this.#runtime.replica;
    if (group?.epochRecord === undefined) return;
    const { role, voters, isPaused } = group.view();
    if (isPaused) return;
    const { record } = this.group.decisions;
    const { epoch, member, signer } = group.epochRecord.record;
    const devices = voters.flatMap(voter => voter.deviceId ?? []);
    if (role === 'leader') {
      const isFounder = epoch === 1 && member === voters[0]?.member;
      record.writeDeciders(devices, isFounder && String(devices) === deviceId);
    } else if (gate?.access.writers.has(signer) === false) {
      // A key rotation may have cut off the signer's entry. Then everybody would go on waiting for this
      // device.
      const recorded = record.deciders() ?? [this.#runtime.locks.state.founder];
      if (recorded.includes(deviceId))
        record.writeFollowed(devices.length > 0 ? devices : [deviceIdOf(nobleCrypto, fromHex(signer))]);
    }
  }
  detach(): void {
    this.close();
  }
  close(): void {
    this.submitter?.close();
    this.submitter = undefined;
  }
}

export function sheetsOf(
  catalogue: ReturnType<Sheets['valuesOf']>,
  documents: Pick<Sheets, 'valuesOf'>,
): Sheets {
  let sheets: ReturnType<Sheets['list']> | undefined;
  const read = (entries = catalogue.document.map('documents')) =>
    entries
      .keys()
      .filter(id => isId(id) && entries.map(id).get('kind') === 'bookings')
      .map(id => ({ documentId: id as DocumentId, isShown: entries.map(id).get('removed') !== true }));
  return {
    list: () => (sheets ??= read()),
    subscribe: notify =>
      catalogue.subscribe(() => {
        sheets = undefined;
        notify();
      }),
    valuesOf: documentId => documents.valuesOf(documentId),
  };
}

/** Joins the space's Raft group, and submits this device's booking requests to it. */
export function useBookings(runtime: SpaceRuntime, tuning?: RaftGroupService['tuning']): BookingService {
  return new BookingService(runtime, new RaftGroupService(runtime, tuning));
}
