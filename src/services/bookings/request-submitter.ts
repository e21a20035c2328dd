/**
 * Submits the booking requests of all sheets to the Raft group, including other devices' requests: an author
 * may be offline when the group's leader is reached. The group decides each id once, so any number of devices
 * can submit the same request. Undecided ones are left to the leader (decider-duty.ts).
 * Each sheet has a `SheetSubmitter`, and SPEC.md has the rules.
 */
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import type { RaftGroupClient, WishState } from '../../replica/raft-group/client.ts';
import type { SyncStatus } from '../../replica/status.ts';
import { hasAnswer, readAnswer, type Answer } from './answers.ts';
import { bookedAs, readRequests, type BookingRequest } from './booking-sheet.ts';
import { noteConflicts, unnoted } from './conflicts.ts';
import { DeciderDuty } from './decider-duty.ts';
import { unrecordedKeys } from './kept-resources.ts';
import type { Asker, Sheets, Timers } from './submitter-ports.ts';
import { PlacesAlike } from './places-alike.ts';
import { noteSeen } from './seen-confirmations.ts';
import { needsDecision, SheetSubmitter } from './sheet-submitter.ts';

export const isAmong = (peers: SyncStatus['peers'], device: DeviceId): boolean =>
  peers.some(({ deviceId, state }) => deviceId === device && state !== 'gone');

const awaitsDecision = (request: BookingRequest, state: WishState | undefined): boolean =>
  needsDecision(request, state) && !(request.isWithdrawn && state === undefined);

/** Debounces the list of sheets: a newcomer gets thousands of documents one by one. */
const listDelayMs = 100;

export class RequestSubmitter {
  readonly #sheets: Sheets;
  readonly #asker: Asker;
  readonly #client: () => RaftGroupClient | undefined;
  readonly #timers: Timers;
  readonly #submitters = new Map<DocumentId, SheetSubmitter>();
  readonly #alike = new PlacesAlike();
  readonly #duty: DeciderDuty;
  readonly #unsubscribe: () => void;
  #epoch = '';
  #isScheduled = false;

  constructor(sheets: Sheets, asker: Asker, client: () => RaftGroupClient | undefined, timers: Timers) {
    this.#sheets = sheets;
    this.#asker = asker;
    this.#client = client;
    this.#timers = timers;
    this.#duty = new DeciderDuty(timers, () => this.schedule());
    this.#unsubscribe = sheets.subscribe(() => this.schedule(listDelayMs));
    this.schedule();
  }

  /** Schedules one pass over all sheets. Call it when the Raft group has changed. */
  schedule(delayMs = 0): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#timers.after(delayMs, () => {
      this.#isScheduled = false;
      this.#pass();
    });
  }
  #pass(): void {
    const client = this.#client();
    const view = this.#asker.group.view();
    const epoch = [view?.epoch, view?.founderKey, view?.restrictedEpochId, view?.state].join();
    // After a takeover, which restarts the Raft group, requests that were decided may be open again.
    if (epoch !== this.#epoch) for (const { index } of this.#submitters.values()) index.reset();
    this.#epoch = epoch;
    const sheets = this.#sheets.list();
    const hasDecider =
      client && view?.state === 'member' && sheets.length > 0 && this.#asker.persons !== undefined;
    const duty = hasDecider ? this.#duty.update(client, view) : 'stand-in';
    for (const { documentId } of sheets) {
      const submitter = this.#submitterOf(documentId);
      const { values } = submitter;
      const renamed = client === undefined ? [] : unrecordedKeys(values.document, documentId, client);
      for (const [key, former] of renamed) values.transact(document => bookedAs(document).set(key, former));
      // Before anything is submitted, so that a later request does not take a freed place from the list (BOOK8).
      if (client !== undefined && view?.decides === true) submitter.moveUp(client, duty);
      if (submitter.update()) this.#alike.read(documentId, values.document);
      if (client !== undefined && view?.state === 'member')
        submitter.submit(
          client,
          view.leader?.isReachable === true,
          duty,
          hasDecider ? this.#duty : undefined,
        );
      const { recorded } = this.#asker;
      // A leader records its decisions in its own log, which no key rotation cuts off while it stays.
      const isExposed = recorded !== undefined && view?.role !== 'leader';
      const seen = isExposed
        ? submitter.seen.drainDue(name => recorded(name) ?? client?.decisionOf(name))
        : [];
      if (seen.length > 0) values.transact(document => noteSeen(document, seen));
      const conflicts = unnoted(values.document, [
        ...(client === undefined ? [] : submitter.seen.conflicts(client)),
        ...(view?.conflicts ?? []),
        ...(this.#asker.conflicts?.() ?? []),
      ]);
      if (conflicts.length > 0) values.transact(document => noteConflicts(document, conflicts));
    }
    if (client === undefined) return;
    const shown = new Set(sheets.flatMap(({ documentId, isShown }) => (isShown ? [documentId] : [])));
    const holders = new Map([...this.#submitters.values()].flatMap(({ claims }) => claims.holders()));
    this.#alike.update(client, this.#timers.nowMs(), id => shown.has(id), holders);
    if (view?.decides === true) this.#alike.freeTicketsOf(client, this.#asker.removed?.() ?? []);
  }
  #submitterOf(documentId: DocumentId): SheetSubmitter {
    const known = this.#submitters.get(documentId);
    // A fork replaces the document.
    if (known !== undefined && known.index.document === known.values.document) return known;
    known?.close();
    const values = this.#sheets.valuesOf(documentId);
    const submitter = new SheetSubmitter(documentId, values, this.#asker, this.#timers, () =>
      this.schedule(),
    );
    this.#submitters.set(documentId, submitter);
    return submitter;
  }

  /**
   * The Raft group's answer as a version up to 1.5 has written it into a sheet. `RaftGroupClient` has the group's
   * own.
   */
  answer(name: string): Answer | undefined {
    for (const { values } of this.#submitters.values()) {
      // A view is costly to derive, and most requests have no answer here.
      const view = hasAnswer(values.document, name) ? this.#asker.group.view() : undefined;
      const answer = view && readAnswer(values.document, name, view);
      if (answer !== undefined) return answer;
    }
    return undefined;
  }
  /** The requests of all sheets. */
  requests(): readonly BookingRequest[] {
    return this.#sheets
      .list()
      .flatMap(({ documentId }) => readRequests(this.#sheets.valuesOf(documentId).document, documentId));
  }
  /** Whether any request waits for a decision. */
  isAwaited(stateOf: (requestId: string) => WishState | undefined): boolean {
    return this.requests().some(request => awaitsDecision(request, stateOf(request.name)));
  }
  /** Whether a request waits that this device can get decided as things are. One for a deleted slot does not count. */
  hasWork(stateOf: (requestId: string) => WishState | undefined): boolean {
    const client = this.#client();
    return this.#sheets.list().some(({ documentId }) => {
      const submitter = this.#submitters.get(documentId);
      return readRequests(this.#sheets.valuesOf(documentId).document, documentId).some(
        request =>
          awaitsDecision(request, stateOf(request.name)) &&
          !(client && submitter?.isBlocked(client, request)),
      );
    });
  }

  close(): void {
    this.#unsubscribe();
    for (const submitter of this.#submitters.values()) submitter.close();
  }
}
