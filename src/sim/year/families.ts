/**
 * The fourth act of a year: parents answer for several children in one browser, while organisers come and go,
 * edit, close, delete and restore. The expectations are what the guests' page has shown (GUEST6, GUEST14 to
 * GUEST16).
 */
import { assert, assertNever } from '../../base/assert.ts';
import type { DocumentId } from '../../base/ids.ts';
import { SeededRandom } from '../../base/random.ts';
import { readBookings, sheetTree } from '../../services/bookings/booking-sheet.ts';
import { addSlotNode } from '../../services/bookings/sheet-edits.ts';
import type { OpId } from '../../crdt/context.ts';
import type { GuestClient } from '../../guests/client.ts';
import { forecastOf } from '../../guests/forecast.ts';
import { stands } from '../../guests/person.ts';
import { isClosed } from '../../services/guest-links/view.ts';
import { addDocument, removeDocument, restoreDocument } from '../../workspace/model/catalogue.ts';
import { setClosed } from '../../workspace/model/date-poll.ts';
import { restoreNode, trashNode } from '../../workspace/model/edits.ts';
import { Directory } from '../../workspace/model/people.ts';
import { addAnswer, readPoll } from '../../workspace/model/poll.ts';
import { must } from '../checker.ts';
import { itemsOf, openAsGuest } from './guest.ts';
import { pollId, shiftsId } from './guests.ts';
import { Member } from './member.ts';
import { pick, storyOf, weighted, type Story } from './steps.ts';
import { eventually } from './violation.ts';
import { VirtualWorld } from './world.ts';

const weights = {
  vote: 5,
  book: 8,
  cancel: 1,
  visit: 2,
  leave: 3,
  rename: 1,
  toggleSlot: 1,
  togglePoll: 2,
  deletePoll: 1,
};
/** Two to a browser. */
const children = ['Mia', 'Tom', 'Una', 'Vic', 'Wim', 'Xia'];
/** Their first letters stay when they are renamed. */
const slots = ['Grill', 'Cakes', 'Tent', 'Bar'];

interface Step {
  readonly kind: keyof typeof weights;
  readonly who: number;
  readonly choice: number;
  readonly pauseMs: number;
}
interface FamiliesPlan {
  readonly seed: string;
  readonly steps: readonly Step[];
}

export function planFamilies(seed: string): FamiliesPlan {
  const random = new SeededRandom(seed).split('families');
  const kinds = weighted(weights);
  const rush = pick(random, [0, 7]);
  const steps = Array.from({ length: 30 }, (_, at) => ({
    // A fresh link is often answered by several before an organiser is back.
    kind: at < rush ? 'book' : pick(random, kinds),
    who: random.below(children.length),
    choice: random.below(1200),
    pauseMs: random.below(pick(random, [50, 500, 4000])),
  }));
  return { seed, steps };
}

interface Asked {
  readonly who: number;
  readonly item: string;
  /** As the guest saw it. */
  readonly label: string;
}

class Families {
  readonly counts: Record<string, number> = {};
  readonly story: string[] = [];
  readonly #world: VirtualWorld;
  readonly #ana: Member;
  readonly #members: Member[];
  readonly #browsers = [0, 1, 2].map(() => new Map<string, string>());
  readonly #fragments = new Map<DocumentId, string>();
  /** By document and child: under which of its people a browser shows them. */
  readonly #ids = new Map<string, string>();
  /** By child: the choice that was last sent to an open poll. */
  readonly #votes = new Map<string, number>();
  /** The earliest first. */
  readonly #asked: Asked[] = [];
  /** The first letters of slots that were cancelled or deleted, where the first to ask need not be the one. */
  readonly #disturbed = new Set<string | undefined>();
  #nodes: readonly OpId[] = [];

  constructor(world: VirtualWorld) {
    this.#world = world;
    this.#ana = new Member(world, 'Ana');
    this.#members = [this.#ana];
  }

  #count(name: string): void {
    this.counts[name] = (this.counts[name] ?? 0) + 1;
  }

  async run({ steps }: FamiliesPlan): Promise<void> {
    await this.#begin();
    for (const step of steps) {
      this.story.push(
        `${String(this.#world.nowMs)} ms: ${step.kind} ${String(step.who)} ${String(step.choice)}`,
      );
      await this.#step(step);
      await this.#world.sleep(step.pauseMs);
    }
    for (const member of this.#members) await member.visit();
    await eventually(this.#world, 60_000, async () => {
      this.#checkVotes();
      for (const asked of this.#asked) await this.#checkRequest(asked);
    });
  }

  async #begin(): Promise<void> {
    const ana = this.#ana;
    await ana.visit();
    const { documents, locks } = ana.runtime;
    documents
      .valuesOf(pollId)
      .transact(document => ['Zoo', 'Lake', 'Hill'].forEach(title => void addAnswer(document, title)));
    documents
      .valuesOf(shiftsId)
      .transact(document =>
        slots.forEach(title => void addSlotNode(document, { title, kind: 'slot', places: 1 })),
      );
    this.#nodes = documents.valuesOf(shiftsId).document.tree(sheetTree).children();
    ana.catalogue.transact(catalogue => {
      addDocument(catalogue, pollId, 'poll', 'Outing');
      addDocument(catalogue, shiftsId, 'bookings', 'Shifts');
    });
    for (const id of [pollId, shiftsId]) await this.#link(ana, id);
    const bo = new Member(this.#world, 'Bo', locks.shareLink());
    this.#members.push(bo);
    await bo.visit();
    await this.#world.sleep(3000);
    for (const { runtime } of this.#members) await runtime.close();
  }
  async #link({ guests }: Member, documentId: DocumentId): Promise<void> {
    const link = await guests.create(documentId);
    assert(typeof link !== 'string', 'a writer can make a link');
    this.#fragments.set(documentId, guests.fragmentOf(link));
    await guests.sync();
  }

  async #step({ kind, who, choice }: Step): Promise<void> {
    const member = this.#members[who % 2] ?? this.#ana;
    if (kind === 'vote') await this.#vote(who, choice % 3);
    else if (kind === 'book') await this.#book(who, choice);
    else if (kind === 'cancel') await this.#cancel(who);
    else if (kind === 'leave') for (const { runtime } of this.#members) await runtime.close();
    else {
      await member.visit();
      await this.#organise(member, kind, choice);
    }
  }

  /** At once, before the device has polled any mailbox. */
  async #organise(
    member: Member,
    kind: Exclude<Step['kind'], 'vote' | 'book' | 'cancel' | 'leave'>,
    choice: number,
  ): Promise<void> {
    const { documents, replica } = member.runtime;
    const by = { deviceId: replica.deviceId, name: member.name, colour: 1 };
    const sheet = documents.valuesOf(shiftsId);
    const tree = sheet.document.tree(sheetTree);
    const node = this.#nodes[choice % slots.length] as OpId;
    const title = slots[choice % slots.length] ?? '';
    switch (kind) {
      case 'visit':
        break;
      case 'rename':
        sheet.transact(() => void tree.set(node, 'title', `${title} ${String(choice)}`));
        break;
      case 'toggleSlot':
        this.#disturbed.add(title[0]);
        sheet.transact(() => {
          if (!trashNode(tree, node, by)) restoreNode(tree, node, false);
        });
        break;
      case 'togglePoll':
        documents.valuesOf(pollId).transact(
          document =>
            void setClosed(by, !Array.isArray(document.root.get('closed')), new Directory(), {
              awaitsGuests: true,
              atMs: 0,
            })(document),
        );
        break;
      case 'deletePoll':
        await member.mailbox.sync();
        member.catalogue.transact(catalogue => removeDocument(catalogue, pollId, { ...by, wallMs: 1 }));
        await member.guests.sync();
        member.catalogue.transact(catalogue => restoreDocument(catalogue, pollId));
        await this.#link(member, pollId);
        break;
      default:
        assertNever(kind);
    }
  }

  /** The parent opens the link, types the child's name, and answers the page's question if it asks one. */
  async #pageFor(who: number, documentId: DocumentId): Promise<readonly [GuestClient, string]> {
    const name = children[who] ?? '';
    const page = await openAsGuest(
      this.#world,
      this.#fragments.get(documentId) ?? '',
      this.#browsers[who >> 1],
    );
    if (page.isOtherName(name))
      page.person = page.people.find(({ id }) => id === this.#ids.get(documentId + name)) ?? page.newPerson();
    if (page.view !== undefined) this.#ids.set(documentId + name, page.person.id);
    return [page, name];
  }

  async #vote(who: number, choice: number): Promise<void> {
    const [page, name] = await this.#pageFor(who, pollId);
    if (page.view === undefined || isClosed(page.view)) return;
    await page.reply(name, { [itemsOf(page)[choice] ?? '']: 'y' });
    if (page.delivery === 'sent') this.#votes.set(name, choice);
  }

  async #book(who: number, choice: number): Promise<void> {
    const [page, name] = await this.#pageFor(who, shiftsId);
    const items = page.view?.content.kind === 'sheet' ? page.view.content.items : [];
    const slot = items[choice % items.length];
    const earlier = this.#asked.filter(({ item }) => item === slot?.id);
    if (slot === undefined || slot.free === 0 || earlier.some(one => one.who === who)) return;
    if (earlier.length > 0 && !this.#disturbed.has(slot.label[0])) {
      this.#count('queueChecks');
      must(
        page.waitingFor(slot.id).length > 0,
        'a requested place does not look free',
        () => `${name} sees ${slot.label}`,
      );
    }
    await page.book(name, slot.id);
    const request = page.requests.at(-1);
    const forecast = page.view && request && forecastOf(page.view, page.person, request);
    if (!this.#disturbed.has(slot.label[0])) {
      this.#count('forecastChecks');
      must(
        forecast === (earlier.length === 0 ? 'first' : 'contested'),
        'guests know at once where they stand',
        () => `${name} asks after ${String(earlier.length)} others, and reads ${String(forecast)}`,
      );
    }
    this.#asked.push({ who, item: slot.id, label: slot.label });
  }

  async #cancel(who: number): Promise<void> {
    const [page, name] = await this.#pageFor(who, shiftsId);
    const request = page.requests.find(stands);
    if (request === undefined) return;
    this.#disturbed.add(this.#asked.find(({ item }) => item === request.item)?.label[0]);
    await page.cancel(name, request);
  }

  #checkVotes(): void {
    for (const { runtime } of this.#members)
      for (const [name, choice] of this.#votes) {
        const { answers } = readPoll(runtime.replica.document(pollId));
        const counted = answers.flatMap(({ voters }, at) =>
          voters.flatMap(voter => (voter.name.startsWith(name) ? at : [])),
        );
        this.#count('childChecks');
        must(
          String(counted) === String(choice),
          'an answer that was sent in time counts',
          () => `${name} chose ${String(choice)}, and counts for [${String(counted)}]`,
        );
      }
  }

  async #checkRequest(asked: Asked): Promise<void> {
    const { who, item, label } = asked;
    const [page, name] = await this.#pageFor(who, shiftsId);
    const request = page.requests.find(one => one.item === item);
    const isConfirmed = request?.state === 'confirmed';
    const isFirst = this.#asked.find(one => one.item === item) === asked;
    must(
      this.#disturbed.has(label[0]) || isConfirmed === isFirst,
      'the first to ask gets the place',
      () => `${name} reads ${String(request?.state)} for ${label}`,
    );
    const { slots } = readBookings(this.#ana.runtime.replica.document(shiftsId), shiftsId);
    if (!isConfirmed || slots.some(({ title }) => title === label)) return;
    this.#count('changeChecks');
    must(
      request.was === label,
      'guests see what has changed',
      () => `${name} had ${label}, and reads ${String(request.was)}`,
    );
  }
}

export function runFamilies(plan: FamiliesPlan): Promise<Story> {
  const world = new VirtualWorld(plan.seed);
  world.diskStallMs = 40;
  const families = new Families(world);
  return storyOf(world, { seed: plan.seed, devices: 2 }, families, () => families.run(plan));
}
