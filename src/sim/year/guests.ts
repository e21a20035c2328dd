/** Parents answer the club's date poll and take its shifts by guest links, between the steps of the members. */
import { isGuestId, type DocumentId } from '../../base/ids.ts';
import { SeededRandom } from '../../base/random.ts';
import { readBookings } from '../../services/bookings/booking-sheet.ts';
import { slotEdits } from '../../services/bookings/dated-slots.ts';
import type { GuestClient } from '../../guests/client.ts';
import { stands } from '../../guests/person.ts';
import type { Answerable } from '../../guests/members/intake.ts';
import { readGuestLinks, type GuestLink } from '../../services/guest-links/links.ts';
import { readGuests } from '../../services/guest-links/records.ts';
import { datedTitle, type Dated } from '../../base/time-span.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { addAnswer, readPoll, setSeveral } from '../../workspace/model/poll.ts';
import { isPast } from '../../workspace/model/sheet.ts';
import { must } from '../checker.ts';
import { diskOf } from './erasures.ts';
import { itemsOf, openAsGuest } from './guest.ts';
import type { Member } from './member.ts';
import { pick } from './steps.ts';
import type { VirtualWorld } from './world.ts';
import type { YearPlan } from './plan.ts';

export const pollId = '90'.repeat(16) as DocumentId;
export const shiftsId = '91'.repeat(16) as DocumentId;

/** One is over after half a year. */
const dates = [6, 30, 31].map((month): Dated => ({
  startMs: Date.UTC(2030, month, 1, 9),
  endMs: Date.UTC(2030, month, 1, 11),
  zone: 'UTC',
  isAllDay: false,
  label: '',
}));

/** The last shift has `places`, and the others one. */
export function addGuestDocuments({ catalogue, runtime }: Member, places = 2): void {
  runtime.documents.valuesOf(pollId).transact(document => {
    setSeveral(document, true);
    for (const when of dates) addAnswer(document, datedTitle(when), when);
  });
  for (const edit of [...slotEdits(dates.slice(0, 2), 1, true), ...slotEdits(dates.slice(2), places, false)])
    runtime.documents.valuesOf(shiftsId).transact(edit);
  catalogue.transact(document => {
    addDocument(document, pollId, 'poll', 'Party');
    addDocument(document, shiftsId, 'bookings', 'Shifts');
  });
}

export function targetOf(
  { runtime, decisions }: Member,
  kind: Answerable['kind'],
  documentId: DocumentId,
): Answerable {
  const values = runtime.documents.valuesOf(documentId);
  const transact = (edit: () => unknown): void => values.transact(() => void edit());
  return {
    kind,
    documentId,
    document: values.document,
    transact,
    decisions,
    nowMs: runtime.platform.clock.wallMs(),
  };
}

interface SentLink extends GuestLink {
  readonly fragment: string;
}
interface Parent {
  readonly name: string;
  readonly storage: Map<string, string>;
  /** By revision: the dates to which it said yes. */
  readonly votes: Map<number, Set<string>>;
}

const yesOf = (client: GuestClient): boolean[] =>
  itemsOf(client).map(id => client.answer.replies[id] === 'y');

export class Guests {
  readonly #world: VirtualWorld;
  readonly #count: (name: string) => void;
  readonly #story: string[];
  /** Its own stream, so that the members' plan is the same with and without guests. */
  readonly #random: SeededRandom;
  readonly #isOn: boolean;
  readonly #links: SentLink[] = [];
  /** By link: the admin who knew of it, and then erased history. */
  readonly #erasedBy = new Map<string, Member>();
  readonly #parents: Parent[] = ['Pia', 'Quin', 'Ravi', 'Sol'].map(name => ({
    name,
    storage: new Map(),
    votes: new Map(),
  }));

  constructor(
    world: VirtualWorld,
    { seed, hasGuests = false }: YearPlan,
    count: (name: string) => void,
    story: string[],
  ) {
    this.#world = world;
    this.#count = count;
    this.#story = story;
    this.#random = new SeededRandom(seed).split('guests');
    this.#isOn = hasGuests;
  }

  async begin(founder: Member): Promise<void> {
    if (this.#isOn) addGuestDocuments(founder);
    await this.invite(founder);
  }
  /** Makes the links that are missing. */
  async invite(member: Member): Promise<void> {
    for (const documentId of this.#isOn ? [pollId, shiftsId] : []) await this.#link(member, documentId);
  }

  async afterStep(members: readonly Member[]): Promise<void> {
    if (!this.#isOn) return;
    const documentId = pick(this.#random, [pollId, shiftsId]);
    const member = members.findLast(
      ({ isOpen, disk, mailbox }) => isOpen && !disk.isFull && mailbox.status.isOn,
    );
    const choice = this.#random.below(24);
    if (choice >= 12) await this.#answer(pick(this.#random, this.#parents), documentId);
    else if (member !== undefined) await this.#organise(member, documentId, choice);
  }

  /** Runs `erase`, and notes the links that it must reach. */
  async whileErasing(admin: Member, erase: () => Promise<void>): Promise<void> {
    const generation = (): number => admin.runtime.replica.gate?.generation ?? 0;
    const links = readGuestLinks(admin.catalogue.document);
    const before = generation();
    await erase();
    if (generation() > before) for (const { id } of links) this.#erasedBy.set(id, admin);
  }

  async #link({ guests, name }: Member, documentId: DocumentId): Promise<void> {
    if (guests.links.some(link => link.documentId === documentId)) return;
    const made = await guests.create(documentId);
    if (typeof made === 'string') return;
    this.#story.push(`${name} makes guest link ${made.id.slice(0, 4)}`);
    this.#links.push({ ...made, fragment: guests.fragmentOf(made) });
    await guests.sync();
    for (const parent of this.#parents.slice(this.#random.below(3))) await this.#answer(parent, documentId);
  }

  async #organise(member: Member, documentId: DocumentId, choice: number): Promise<void> {
    const { guests, name, runtime } = member;
    const link = guests.links.find(one => one.documentId === documentId);
    if (choice > 8) {
      await this.#link(member, documentId);
    } else if (link !== undefined && choice === 0) {
      this.#story.push(`${name} ends guest link ${link.id.slice(0, 4)}`);
      guests.end(link);
    } else if (link !== undefined && choice === 1) {
      this.#story.push(`${name} removes a guest’s answer`);
      guests.removeAnswers(
        documentId,
        readGuests(runtime.replica.document(documentId))
          .slice(-1)
          .map(({ id }) => id),
      );
    }
  }

  async #answer({ name, storage, votes }: Parent, documentId: DocumentId): Promise<void> {
    const link = this.#links.findLast(one => one.documentId === documentId);
    const client = link && (await openAsGuest(this.#world, link.fragment, storage));
    if (client?.state !== 'open') return;
    must(
      !/Pia|Quin|Ravi|Sol|Ana|Concert|<\d/.test(JSON.stringify(client.view)),
      'guests see one document',
      () => JSON.stringify(client.view),
    );
    this.#story.push(`${name} answers as a guest`);
    this.#count('guestAnswers');
    const standing = client.requests.find(stands);
    if (documentId === pollId) {
      await client.reply(
        name,
        Object.fromEntries(itemsOf(client).map(id => [id, pick(this.#random, ['y', 'm', 'n'] as const)])),
      );
      // A revision that was lost with its link is used again.
      const { revision } = client.answer;
      votes.set(revision, new Set(votes.get(revision)).add(String(yesOf(client))));
    } else if (standing && this.#random.below(2) === 0) await client.cancel(name, standing);
    else await client.book(name, pick(this.#random, itemsOf(client)));
  }

  /** Call it once everybody has synced. */
  async check(founder: Member, staying: readonly Member[]): Promise<void> {
    const known = readGuestLinks(founder.catalogue.document);
    for (const member of this.#isOn ? staying : []) this.#checkVotes(member);
    for (const link of this.#links.filter(({ id }) => known.some(one => one.id === id))) {
      const isLive = founder.guests.links.some(({ id }) => id === link.id);
      if (!isLive) await this.#checkEnded(link, founder);
      // The only device with its publishing key may be lost, or the mailbox off.
      else if (!staying.every(({ guests }) => ['no-key', 'mailbox-off'].includes(guests.statusOf(link))))
        for (const parent of this.#parents) await this.#checkStates(link, parent, founder);
    }
  }

  #checkVotes({ runtime, name: member }: Member): void {
    const document = runtime.replica.document(pollId);
    const { answers } = readPoll(document);
    for (const { name, votes } of this.#parents) {
      const counts = answers.map(({ voters }) => voters.filter(voter => voter.name.startsWith(name)).length);
      const stored = readGuests(document).find(guest => guest.name === name);
      const isRight = stored
        ? votes.get(stored.revision)?.has(String(counts.map(Boolean))) === true
        : !counts.some(Boolean);
      must(
        isRight && counts.every(count => count < 2),
        'a guest counts once',
        () => `${member} counts ${name} ${String(counts)} times`,
      );
    }
  }

  async #checkEnded({ id, fragment, secret }: SentLink, founder: Member): Promise<void> {
    const { state } = await openAsGuest(this.#world, fragment);
    must(
      state === 'ended' || state === 'missing',
      'an ended guest link shows nothing',
      () => `${id.slice(0, 4)} is ${state}`,
    );
    const entry = readGuestLinks(founder.catalogue.document).find(one => one.id === id);
    must(
      entry?.secret === undefined,
      'an ended guest link shows nothing',
      () => `${id.slice(0, 4)} keeps its secret`,
    );
    this.#count('endedLinkChecks');
    if (this.#erasedBy.get(id) !== founder) return;
    const isGone = !(await diskOf(founder)).includes(new TextDecoder('latin1').decode(secret));
    must(
      isGone,
      'what is erased is gone',
      () => `${founder.name} has the secret of guest link ${id.slice(0, 4)}`,
    );
    this.#count('erasedLinkChecks');
  }

  async #checkStates(
    { id, fragment, documentId }: SentLink,
    { name, storage }: Parent,
    { runtime, decisions }: Member,
  ): Promise<void> {
    const { state, delivery, requests } = await openAsGuest(this.#world, fragment, storage);
    const isReceived = state === 'open' && delivery !== 'sent' && delivery !== 'unsent';
    must(
      isReceived,
      'a guest’s answer arrives',
      () => `for ${name}, ${id.slice(0, 4)} is ${state} and ${delivery}`,
    );
    this.#count('guestChecks');
    if (documentId !== shiftsId) return;
    const { requests: bookingRequests, slots } = readBookings(runtime.replica.document(shiftsId), shiftsId);
    const own = bookingRequests.filter(
      request => isGuestId(request.deviceId) && request.who.startsWith(name) && !request.isWithdrawn,
    );
    const decided = own.map(request => decisions.decisionOf(request.name)?.type);
    // No page shows or cancels a booking that is over. If an answer lacks one, it stays booked (GUEST17).
    const kept = readGuests(runtime.replica.document(shiftsId)).flatMap(guest => guest.kept ?? []);
    const over = slots.filter(slot => isPast(slot, this.#world.system.clock.wallMs()));
    const keptOver = own.filter(
      request =>
        kept.includes(request.name) &&
        decisions.decisionOf(request.name)?.type === 'confirmed' &&
        over.some(({ resource }) => resource === request.resource),
    );
    const shown = (wanted: string): number => requests.filter(request => request.state === wanted).length;
    for (const outcome of ['confirmed', 'taken']) {
      const hidden = outcome === 'confirmed' ? keptOver.length : 0;
      const untold = decided.filter(type => type === outcome).length - hidden - shown(outcome);
      must(
        untold >= 0 && untold <= shown('conflict'),
        'guests are told what the group decided',
        () => `${name} sees ${JSON.stringify(requests)}, of ${String(decided)}`,
      );
    }
  }
}
