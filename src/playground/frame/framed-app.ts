/** Reads and drives the app of one frame, through the session that its screens use. */
import { Observer } from '../../app/network/observer.ts';
import type { LocalSession } from '../../app/runtime/local-session.ts';
import type { LinkConditions } from '../../space/runtime/peer-conditions.ts';
import { isSwitchedOff } from '../../app/runtime/network-switch.ts';
import { documentHref } from '../../app/session/route.ts';
import { toHex } from '../../base/bytes.ts';
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import { readBookings, shownState, type BookingSheet } from '../../services/bookings/booking-sheet.ts';
import { addRequest, markWithdrawn } from '../../services/bookings/sheet-edits.ts';
import { changeTags, readBoard } from '../../workspace/model/board.ts';
import { readCatalogue, type CatalogueEntry } from '../../workspace/model/catalogue.ts';
import { count, readPoll } from '../../workspace/model/poll.ts';
import type { Booking, Reading, RunningApp, SampleDocument } from '../device.ts';
import { sampleNames } from '../sample-names.ts';
import { sampleIds } from './sample-space.ts';

type Documents = Pick<Reading, 'content' | 'sample'> & { readonly sheets: readonly BookingSheet[] };

export class FramedApp implements RunningApp {
  readonly invitation: string;
  readonly spaceId: string;
  readonly #session: LocalSession;
  readonly #faults = new Map<ReplicaId, LinkConditions>();
  readonly #observer: Observer;
  readonly #stopObserving: () => void;
  readonly #cutPower: () => void;
  readonly #ids: Readonly<Record<SampleDocument, DocumentId>>;
  #edits = { page: 0, board: 0, poll: 0, sheet: 0 };
  /** Undefined after a change. */
  #documents: Documents | undefined;

  constructor(session: LocalSession, cutPower: () => void, changed: () => void) {
    this.invitation = new URL(session.shareLink()).hash;
    this.spaceId = session.spaceId;
    this.#session = session;
    this.#cutPower = cutPower;
    this.#ids = { ...sampleIds, page: session.firstPage };
    this.#observer = new Observer(session);
    this.#stopObserving = this.#observer.watch(changed);
    session.runtime.documents.subscribe((documentId, { local }) => {
      this.#documents = undefined;
      const name = (Object.keys(this.#ids) as SampleDocument[]).find(one => this.#ids[one] === documentId);
      if (local && name !== undefined) this.#edits = { ...this.#edits, [name]: this.#edits[name] + 1 };
    });
  }

  read(): Reading {
    const { group, network, replica } = this.#session;
    const { observation, reading } = this.#observer.sample;
    const connected = replica.status().peers.filter(({ state }) => state === 'connected');
    const links = connected.flatMap(({ replicaId }) => reading.links.get(replicaId) ?? []);
    const routes = links.map(({ relayed }) => relayed);
    const direct = routes.filter(route => route === undefined).length;
    this.#documents ??= this.#readDocuments();
    const { content, sample, sheets } = this.#documents;
    return {
      observation,
      isOnline: !isSwitchedOff(this.#session.spaceId),
      hasServer: network.servers().length > 0,
      hasLinkFaults: network.faultyLinks.length > 0,
      links: { direct, relayed: routes.length - direct },
      fingerprint: toHex(replica.fingerprint()),
      content,
      sample,
      edits: this.#edits,
      bookings: sheets.flatMap(sheet => this.#bookingsOf(sheet)),
      epoch: group.view()?.epoch ?? 0,
      hasQuorum: group.view()?.decides === true,
    };
  }

  #readDocuments(): Documents {
    const { catalogue, firstPage, page } = this.#session;
    const { documents } = readCatalogue(catalogue.document, firstPage);
    const sheets = documents.flatMap(({ kind, documentId }) =>
      kind === 'bookings' ? this.#sheet(documentId) : [],
    );
    const sample = {
      text: page.text(),
      hasTag: this.#card()?.tags.includes(sampleNames.tag) === true,
      count: this.#counter()?.count ?? 0,
    };
    return {
      content: JSON.stringify(documents.map(entry => [entry, this.#contentOf(entry)])),
      sample,
      sheets,
    };
  }
  #contentOf({ kind, documentId }: CatalogueEntry): unknown {
    if (kind === 'page') return this.#session.pageOf(documentId).text();
    if (kind === 'bookings') return this.#sheet(documentId);
    const { document } = this.#session.valuesOf(documentId);
    return kind === 'board' ? readBoard(document) : readPoll(document);
  }
  #bookingsOf({ slots, requests }: BookingSheet): Booking[] {
    return requests.map(request => {
      const { name: requestId, who, resource, isWithdrawn } = request;
      const slot = slots.find(one => one.resource === resource)?.title ?? '';
      const decision = shownState(this.#session.group, request);
      const booking = { requestId, who, slot, place: undefined };
      if (isWithdrawn) return { ...booking, state: 'withdrawn' };
      if (decision?.type === 'confirmed')
        return { ...booking, state: 'confirmed', place: `${resource}/${String(decision.place)}` };
      return { ...booking, state: decision === undefined ? 'waiting' : 'other' };
    });
  }
  #sheet(documentId = sampleIds.sheet): BookingSheet {
    return readBookings(this.#session.valuesOf(documentId).document, documentId);
  }
  #card() {
    const { columns } = readBoard(this.#session.valuesOf(sampleIds.board).document);
    return columns.flatMap(({ cards }) => cards).find(({ title }) => title === sampleNames.card);
  }
  #counter() {
    const { answers } = readPoll(this.#session.valuesOf(sampleIds.poll).document);
    return answers.find(({ title }) => title === sampleNames.counter);
  }

  show(name: SampleDocument): void {
    // Firefox would resolve a bare fragment against the playground's own address.
    location.replace(new URL(documentHref(this.#session.spaceId, this.#ids[name]), location.href));
  }
  appendLine(text: string): void {
    const { page } = this.#session;
    page.insertUntracked(page.text().length, `\n- ${text}`);
  }
  setTag(isTagged: boolean): void {
    const card = this.#card();
    if (card === undefined) return;
    const tags = [sampleNames.tag];
    const edit = isTagged ? changeTags(card.id, [], tags) : changeTags(card.id, tags, []);
    this.#session.valuesOf(sampleIds.board).transact(edit);
  }
  count(amount: 1 | -1): void {
    const answer = this.#counter();
    if (answer !== undefined) this.#session.valuesOf(sampleIds.poll).transact(count(answer.key, amount));
  }
  book(title: string): void {
    const session = this.#session;
    const slot = this.#sheet().slots.find(one => one.title === title);
    if (slot === undefined) return;
    const { name: who, colour } = session.profile();
    const random = crypto.getRandomValues(new Uint8Array(8));
    const request = { deviceId: session.deviceId, who, colour, slot, place: 1, random, wallMs: Date.now() };
    session.valuesOf(sampleIds.sheet).transact(document => void addRequest(document, request));
  }
  cancelBookings(): void {
    const session = this.#session;
    const own = this.#sheet().requests.filter(
      ({ deviceId, isWithdrawn }) => deviceId === session.deviceId && !isWithdrawn,
    );
    for (const { name } of own)
      session.valuesOf(sampleIds.sheet).transact(document => markWithdrawn(document, name));
  }

  setNetwork(isOn: boolean): void {
    this.#session.setNetwork(isOn);
  }
  repairNetwork(): void {
    const session = this.#session;
    for (const peer of session.network.faultyLinks) {
      session.network.setDelay(peer, 0);
      session.setLink(peer, true);
    }
    if (isSwitchedOff(session.spaceId)) session.setNetwork(true);
  }
  open(invitation: string): void {
    history.replaceState(null, '', invitation);
    location.reload();
  }
  setConditions(peer: ReplicaId, conditions: LinkConditions): void {
    const { mesh } = this.#session.runtime.platform.network;
    this.#faults.set(peer, conditions);
    mesh.conditions.faultsOf = one => one && this.#faults.get(one);
    mesh.conditions.changed();
  }
  /** The connections stay open and silent. To close them would tell the peers. */
  crash(): void {
    this.#stopObserving();
    this.#cutPower();
    this.#session.runtime.setOnline(false);
  }
}
