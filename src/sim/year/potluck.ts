/**
 * An act of a year: a potluck with two places. Guests and members wait for them and drop out, and an organiser
 * changes her mind about sharing replies (BOOK8, GUEST20, GUEST23).
 */
import { requestIdOf } from '../../services/guest-links/records.ts';
import { assert, assertNever } from '../../base/assert.ts';
import type { DeviceId } from '../../base/ids.ts';
import { SeededRandom } from '../../base/random.ts';
import { questionTagOf, type SheetReply } from '../../base/sheet-reply.ts';
import { readBookings, type SheetSlot } from '../../services/bookings/booking-sheet.ts';
import type { Document } from '../../crdt/document/document.ts';
import {
  questionOf,
  questionValues,
  sharedQuestionKey,
  sharesReplies,
  type QuestionChange,
} from '../../services/bookings/sign-up.ts';
import {
  isWaiting,
  joinWaitingList,
  readWaiters,
  singleAttemptOf,
} from '../../services/bookings/waiting-list.ts';
import type { GuestClient } from '../../guests/client.ts';
import { replyOf } from '../../guests/members/guest-requests.ts';
import { itemOf } from '../../guests/members/items.ts';
import { bookFor, cancelFor } from '../../guests/members/on-behalf.ts';
import { stands } from '../../guests/person.ts';
import type { SheetContent } from '../../services/guest-links/view.ts';
import { must } from '../checker.ts';
import { itemsOf, openAsGuest } from './guest.ts';
import { addGuestDocuments, shiftsId, targetOf } from './guests.ts';
import { Member } from './member.ts';
import { pick, storyOf, weighted, type Story } from './steps.ts';
import { eventually } from './violation.ts';
import { VirtualWorld } from './world.ts';

const weights = {
  ask: 8,
  askUntold: 2,
  bookAnyway: 2,
  dropOut: 5,
  memberWaits: 1,
  waitFor: 1,
  cancelFor: 1,
  toggleSharing: 2,
  leave: 2,
};
const stepCount = 24;
const places = 2;
const question = 'What will you bring?';
const cooks = ['Pia', 'Quin', 'Ravi', 'Sol', 'Teo', 'Una'];

const corrections = ['changeReply', 'changeReply', 'emptyReply', 'newQuestion', 'correctQuestion'] as const;

interface Step {
  readonly kind: keyof typeof weights | (typeof corrections)[number];
  readonly who: number;
  readonly pauseMs: number;
}
interface PotluckPlan {
  readonly seed: string;
  readonly showsNames: boolean;
  readonly steps: readonly Step[];
}

export function planPotluck(seed: string): PotluckPlan {
  const random = new SeededRandom(seed).split('potluck');
  const showsNames = random.below(2) === 0;
  const kinds = weighted(weights);
  const steps: Step[] = Array.from({ length: stepCount }, () => ({
    kind: pick(random, kinds),
    who: random.below(cooks.length),
    pauseMs: random.below(pick(random, [50, 2000, 6000])),
  }));
  const later = new SeededRandom(seed).split('corrections');
  for (let left = later.below(8); left > 0; left--)
    steps.splice(later.below(steps.length + 1), 0, {
      kind: pick(later, corrections),
      who: later.below(cooks.length),
      pauseMs: later.below(2000),
    });
  return { seed, showsNames, steps };
}

/** A request of a guest, with or without a key. */
interface Asked {
  readonly wish: string;
  reply: SheetReply;
  readonly waits: boolean;
  /** Undefined if a member has entered it. */
  readonly cook: number | undefined;
  isCancelled: boolean;
}

const documentOf = ({ runtime }: Member) => runtime.replica.document(shiftsId);
function tableOf(member: Member): SheetSlot {
  const slot = readBookings(documentOf(member), shiftsId).slots.at(-1);
  assert(slot !== undefined, 'every member has the sheet');
  return slot;
}
function sheetIn({ view }: GuestClient): SheetContent {
  assert(view?.content.kind === 'sheet', 'the link shows the sheet');
  return view.content;
}

/**
 * What a writer of 1.1 to 1.3 does with every stored answer: it knows booking requests, and no guest's
 * waiting list.
 */
class Potluck {
  readonly counts: Record<string, number> = {};
  readonly story: string[] = [];
  readonly #world: VirtualWorld;
  readonly #plan: PotluckPlan;
  readonly #ana: Member;
  readonly #members: Member[] = [];
  readonly #browsers = cooks.map(() => new Map<string, string>());
  #fragment = '';
  /** In the order in which they were made. */
  readonly #asked: Asked[] = [];
  /** By wording: which question it is. A correction keeps the number. */
  readonly #questions = new Map([[questionTagOf(question), 0]]);
  /** Every reply that was given, also those that were changed since. */
  readonly #replies: SheetReply[] = [];

  constructor(world: VirtualWorld, plan: PotluckPlan) {
    this.#world = world;
    this.#plan = plan;
    this.#ana = new Member(world, 'Ana');
  }

  #count(name: string): void {
    this.counts[name] = (this.counts[name] ?? 0) + 1;
  }

  async run(): Promise<void> {
    await this.#begin();
    for (const [at, step] of this.#plan.steps.entries()) {
      this.story.push(`${String(this.#world.nowMs)} ms: ${step.kind} ${String(step.who)}`);
      await this.#step(step, at);
      await this.#world.sleep(step.pauseMs);
      await this.#open();
    }
    for (const member of this.#members) await member.visit();
    await eventually(this.#world, 60_000, async () => {
      for (const member of this.#members) this.#checkList(member);
      await this.#checkPages();
    });
  }

  async #begin(): Promise<void> {
    const ana = this.#ana;
    await ana.visit();
    addGuestDocuments(ana, places);
    ana.runtime.documents.valuesOf(shiftsId).transact(({ root }) => {
      root.set('question', question);
      root.set(sharedQuestionKey, question);
    });
    const link = await ana.guests.create(shiftsId, { showsNames: this.#plan.showsNames });
    assert(typeof link !== 'string', 'a writer can make a link');
    this.#fragment = ana.guests.fragmentOf(link);
    const bo = new Member(this.#world, 'Bo', ana.runtime.locks.shareLink());
    this.#members.push(ana, bo);
    await bo.visit();
    await this.#world.sleep(6000);
  }

  /** Opens a cook's page or a stranger's, and checks the view that it gets. */
  async #open(cook?: number): Promise<GuestClient> {
    const page = await openAsGuest(
      this.#world,
      this.#fragment,
      cook === undefined ? undefined : this.#browsers[cook],
    );
    const view = JSON.stringify(page.view);
    const isSharing = sheetIn(page).sharesReplies === true;
    const leaked = [...this.#asked.map(({ reply }) => reply), ...this.#replies].find(
      reply =>
        reply.text !== '' &&
        !(reply.isShared && isSharing && this.#answers(reply, sheetIn(page).question)) &&
        view.includes(reply.text),
    );
    must(leaked === undefined, 'no view has a private reply', () => `${String(leaked?.text)} is in ${view}`);
    must(
      this.#plan.showsNames || !/Pia|Quin|Ravi|Sol|Teo|Una|Caller/.test(view),
      'guests see one document',
      () => view,
    );
    return page;
  }

  #answers(reply: SheetReply, wording = ''): boolean {
    return this.#questions.get(reply.question ?? '') === this.#questions.get(questionTagOf(wording));
  }

  async #changeReply(cook: number, text: string): Promise<void> {
    const page = await this.#open(cook);
    const request = page.requests.find(stands);
    if (request === undefined) return;
    const requestId = requestIdOf({ id: page.person.id as DeviceId }, request);
    const asked = this.#asked.find(({ wish }) => wish === requestId);
    assert(asked !== undefined, 'a page has only the requests that it has made');
    const { question: wording = '', sharesReplies: isTold } = sheetIn(page);
    this.#replies.push(asked.reply);
    asked.reply = { text, isShared: isTold === true, question: questionTagOf(wording) };
    await page.changeReply(cooks[cook] ?? '', request, asked.reply);
    this.#count('changedReplies');
  }

  /** Only Ana does this, since concurrent changes of a question have no order that the oracle could know. */
  async #changeQuestion(change: (document: Document) => QuestionChange, at: number): Promise<void> {
    await this.#ana.visit();
    const { document, transact } = targetOf(this.#ana, 'bookings', shiftsId);
    const changed = change(document);
    const same = changed.isCorrection ? this.#questions.get(questionTagOf(questionOf(document))) : undefined;
    this.#questions.set(questionTagOf(changed.question), same ?? at + 1);
    const values = Object.entries(questionValues(document, changed));
    transact(() => values.forEach(([key, value]) => document.root.set(key, value)));
  }

  async #step({ kind, who }: Step, at: number): Promise<void> {
    const text = `Dish ${String(at)}.`;
    if (kind === 'ask' || kind === 'askUntold' || kind === 'bookAnyway') return this.#ask(kind, who, text);
    if (kind === 'dropOut') return this.#dropOut(who);
    if (kind === 'changeReply' || kind === 'emptyReply')
      return this.#changeReply(who, kind === 'emptyReply' ? '' : text);
    if (kind === 'newQuestion' || kind === 'correctQuestion') {
      this.#count('changedQuestions');
      const isCorrection = kind === 'correctQuestion';
      return this.#changeQuestion(
        document => ({
          question: `Question ${String(at)}?`,
          isShared: sharesReplies(document),
          isCorrection,
        }),
        at,
      );
    }
    if (kind === 'toggleSharing')
      return this.#changeQuestion(
        document => ({
          question: questionOf(document),
          isShared: !sharesReplies(document),
          isCorrection: true,
        }),
        at,
      );
    const member = this.#members[who % 2] ?? this.#ana;
    await member.visit();
    const { deviceId } = member.runtime.replica;
    const sheet = targetOf(member, 'bookings', shiftsId);
    const { document, nowMs } = sheet;
    const random = this.#world.system.randomBytes(20);
    switch (kind) {
      case 'leave':
        for (const { runtime } of this.#members) await runtime.close();
        return;

      case 'memberWaits':
        sheet.transact(() =>
          joinWaitingList(
            document,
            tableOf(member),
            { deviceId, who: member.name, colour: 1, wallMs: nowMs },
            random,
          ),
        );
        return;
      case 'waitFor': {
        const reply = {
          text,
          isShared: sharesReplies(document),
          question: questionTagOf(questionOf(document)),
        };
        const entry = { name: `Caller ${String(at)}`, by: deviceId, random };
        const requestId = bookFor(sheet, entry, tableOf(member), 'waiting-list', reply);
        assert(requestId !== undefined, 'the sheet has room for a guest');
        this.#asked.push({ wish: requestId, reply, waits: true, cook: undefined, isCancelled: false });
        return;
      }
      case 'cancelFor': {
        const known = readWaiters(document, shiftsId).map(({ name }) => singleAttemptOf(name));
        const asked = this.#asked.find(
          ({ wish: requestId, isCancelled }) => !isCancelled && known.includes(requestId),
        );
        if (asked === undefined) return;
        sheet.transact(() => cancelFor(document, asked.wish));
        asked.isCancelled = true;
        return;
      }
      default:
        assertNever(kind);
    }
  }

  /** `askUntold`: on a page that promises privacy. `bookAnyway`: on one that still shows a free place. */
  async #ask(kind: 'ask' | 'askUntold' | 'bookAnyway', cook: number, text: string): Promise<void> {
    const page = await this.#open(cook);
    const { items, sharesReplies: isTold, question: wording = '' } = sheetIn(page);
    const reply = {
      text,
      isShared: isTold === true && kind !== 'askUntold',
      question: questionTagOf(wording),
    };
    const waits = items.at(-1)?.free === 0 && kind !== 'bookAnyway';
    const name = cooks[cook] ?? '';
    const item = itemsOf(page).at(-1) ?? '';
    await (waits ? page.wait(name, item, reply) : page.book(name, item, 0, reply));
    const request = page.requests.at(-1);
    assert(request !== undefined, 'a page shows the request that it has made');
    const requestId = requestIdOf({ id: page.person.id as DeviceId }, request);
    this.#asked.push({ wish: requestId, reply, waits, cook, isCancelled: false });
  }

  /** Whoever has a place is the more likely to give it up. */
  async #dropOut(who: number): Promise<void> {
    for (const cook of [who, ...cooks.keys()]) {
      const page = await this.#open(cook);
      const request = page.requests.find(one => (cook === who ? stands(one) : one.state === 'confirmed'));
      if (request === undefined) continue;
      await page.cancel(cooks[cook] ?? '', request);
      const requestId = requestIdOf({ id: page.person.id as DeviceId }, request);
      for (const asked of this.#asked) asked.isCancelled ||= asked.wish === requestId;
      return;
    }
  }

  #checkList(member: Member): void {
    const { decisions, name } = member;
    const document = documentOf(member);
    const entries = readWaiters(document, shiftsId);
    const waiting = entries.filter(waiter => isWaiting(document, waiter, decisions));
    const owners = [...decisions.owners(tableOf(member).resource).values()];
    must(
      owners.length === places || waiting.length === 0,
      'a free place goes to the waiting list',
      () => `${name} has ${String(owners.length)} owners, and ${String(waiting.length)} wait`,
    );
    const positionOf = (requestId: string): number =>
      waiting.findIndex(one => singleAttemptOf(one.name) === requestId);
    const standing = this.#asked.filter(({ isCancelled }) => !isCancelled);
    for (const { wish: requestId, waits, reply } of standing) {
      const state =
        decisions.decisionOf(requestId)?.type ?? (positionOf(requestId) >= 0 ? 'waiting' : 'lost');
      must(
        state === 'confirmed' || state === 'waiting' || (state === 'taken' && !waits),
        'a waiting guest keeps their turn, and then their place',
        () => `for ${name}, ${reply.text} is ${state}`,
      );
      must(
        state === 'taken' || replyOf(document, requestId) === reply.text,
        'members see each reply as it is now',
        () => `${name} has “${replyOf(document, requestId)}” for “${reply.text}”`,
      );
      if (waits && state === 'confirmed') this.#count('guestsMovedUp');
    }
    const guestOwners = owners.filter(
      owner => !this.#members.some(({ runtime }) => owner.startsWith(runtime.replica.deviceId)),
    );
    must(
      guestOwners.every(owner => standing.some(({ wish: requestId }) => requestId === owner)),
      'a guest has only the places that they ask for',
      () => `${name} has ${String(owners)}`,
    );
    // Those who were promoted from the waiting list count as before all who wait.
    const positions = standing.flatMap(({ wish: requestId, waits, cook }) =>
      waits && cook !== undefined ? positionOf(requestId) : [],
    );
    must(
      positions.every((position, at) => position >= (positions[at - 1] ?? -1)),
      'guests move up in the order in which they joined',
      () => `${name} has them at ${String(positions)}`,
    );
  }

  async #checkPages(): Promise<void> {
    const { decisions } = this.#ana;
    const document = documentOf(this.#ana);
    const waiting = readWaiters(document, shiftsId)
      .filter(waiter => isWaiting(document, waiter, decisions))
      .map(({ name }) => singleAttemptOf(name));
    for (const cook of cooks.keys()) {
      const { person, requests } = await this.#open(cook);
      for (const request of requests.filter(stands)) {
        const requestId = requestIdOf({ id: person.id as DeviceId }, request);
        const seen = [request.state, request.position ?? 0, person.replyTo(request).text].join();
        const reply = this.#asked.find(one => one.wish === requestId)?.reply.text;
        const expected = [
          decisions.decisionOf(requestId)?.type ?? 'received',
          waiting.indexOf(requestId) + 1,
          reply,
        ].join();
        must(
          seen === expected,
          'a guest sees their turn and their reply',
          () => `${seen} is not ${expected}`,
        );
      }
    }
    const shown = sheetIn(await this.#open()).items.find(({ id }) => id === itemOf(tableOf(this.#ana)).id);
    const dishes = (shown?.replies ?? []).filter(Boolean).sort();
    const shared = this.#asked
      .filter(
        ({ wish: requestId, reply }) =>
          reply.text !== '' &&
          this.#answers(reply, questionOf(document)) &&
          reply.isShared &&
          sharesReplies(document) &&
          decisions.decisionOf(requestId)?.type === 'confirmed',
      )
      .map(({ reply }) => reply.text)
      .sort();
    must(
      String(dishes) === String(shared),
      'guests see the shared replies',
      () => `${String(dishes)} for ${String(shared)}`,
    );
    if (shared.length > 0) this.#count('sharedReplyChecks');
  }
}

export function runPotluck(plan: PotluckPlan): Promise<Story> {
  const world = new VirtualWorld(plan.seed);
  world.diskStallMs = 40;
  const potluck = new Potluck(world, plan);
  return storyOf(world, { seed: plan.seed, devices: 2 }, potluck, () => potluck.run());
}
