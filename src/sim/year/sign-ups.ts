/**
 * The sixth act of a year: guests reply to a sheet's question, while two organisers close and reopen sign-up, act for
 * people who phone, remove some, and erase the history (BOOK6, GUEST20, GUEST21).
 */
import { assert, assertNever } from '../../base/assert.ts';
import type { DeviceId } from '../../base/ids.ts';
import { SeededRandom } from '../../base/random.ts';
import { deviceOf, readBookings } from '../../services/bookings/booking-sheet.ts';
import { closingKey, closingOf, closingValue } from '../../services/bookings/sign-up.ts';
import { isLate, replyOf } from '../../guests/members/guest-requests.ts';
import { itemOf } from '../../guests/members/items.ts';
import { answerFor, bookFor } from '../../guests/members/on-behalf.ts';
import { requestIdOf, readGuest } from '../../services/guest-links/records.ts';
import { stands } from '../../guests/person.ts';
import { readPoll } from '../../workspace/model/poll.ts';
import { must } from '../checker.ts';
import { diskOf } from './erasures.ts';
import { itemsOf, openAsGuest } from './guest.ts';
import { addGuestDocuments, pollId, shiftsId, targetOf } from './guests.ts';
import { Member } from './member.ts';
import { pick, storyOf, weighted, type Story } from './steps.ts';
import { eventually } from './violation.ts';
import { VirtualWorld } from './world.ts';

const weights = { book: 6, cancel: 2, bookFor: 2, answerFor: 1, toggleSignUp: 3, leave: 2, offline: 1 };
const stepCount = 20;
const parents = ['Pia', 'Quin', 'Ravi'];

interface Step {
  readonly kind: keyof typeof weights;
  readonly who: number;
  readonly pauseMs: number;
}
interface SignUpsPlan {
  readonly seed: string;
  readonly steps: readonly Step[];
}

export function planSignUps(seed: string): SignUpsPlan {
  const random = new SeededRandom(seed).split('sign-ups');
  const steps = Array.from({ length: stepCount }, () => ({
    kind: pick(random, weighted(weights)),
    who: random.below(6),
    pauseMs: random.below(pick(random, [50, 500, 4000])),
  }));
  return { seed, steps };
}

class SignUps {
  readonly counts: Record<string, number> = {};
  readonly story: string[] = [];
  readonly #world: VirtualWorld;
  readonly #ana: Member;
  readonly #members: Member[] = [];
  readonly #browsers = parents.map(() => new Map<string, string>());
  #fragment = '';
  /** By booking request: the reply of each booking that stands. */
  readonly #replies = new Map<string, string>();
  readonly #cancelled: string[] = [];
  readonly #voters: string[] = [];

  constructor(world: VirtualWorld) {
    this.#world = world;
    this.#ana = new Member(world, 'Ana');
  }

  #count(name: string): void {
    this.counts[name] = (this.counts[name] ?? 0) + 1;
  }

  async run({ steps }: SignUpsPlan): Promise<void> {
    await this.#begin();
    for (const [at, step] of steps.entries()) {
      this.story.push(`${String(this.#world.nowMs)} ms: ${step.kind} ${String(step.who)}`);
      await this.#step(step, `Caller ${String(at)}`, `Dish ${String(at)}: Käse 🧀 and bread`);
      await this.#world.sleep(step.pauseMs);
    }
    for (const member of this.#members) {
      await member.visit();
      member.runtime.setOnline(true);
    }
    await eventually(this.#world, 60_000, () => this.#check());
    await this.#eraseAll();
  }

  async #begin(): Promise<void> {
    const ana = this.#ana;
    await ana.visit();
    addGuestDocuments(ana, stepCount);
    ana.runtime.documents
      .valuesOf(shiftsId)
      .transact(({ root }) => root.set('question', 'What will you bring?'));
    const link = await ana.guests.create(shiftsId, { showsNames: true });
    assert(typeof link !== 'string', 'a writer can make a link');
    this.#fragment = ana.guests.fragmentOf(link);
    const bo = new Member(this.#world, 'Bo', ana.runtime.locks.shareLink());
    this.#members.push(ana, bo);
    await bo.visit();
    await this.#world.sleep(3000);
  }

  async #step({ kind, who }: Step, name: string, reply: string): Promise<void> {
    if (kind === 'book' || kind === 'cancel') return this.#asParent(kind, who % parents.length, reply);
    const member = this.#members[who % 2] ?? this.#ana;
    await member.visit();
    const entry = { name, by: member.runtime.replica.deviceId, random: this.#world.system.randomBytes(20) };
    const sheet = targetOf(member, 'bookings', shiftsId);
    const { document, nowMs } = sheet;
    switch (kind) {
      case 'leave':
        for (const { runtime } of this.#members) await runtime.close();
        return;
      case 'offline':
        member.runtime.setOnline(false);
        return;
      case 'toggleSignUp':
        sheet.transact(() =>
          document.root.set(closingKey, closingOf(document) ? null : closingValue(document, nowMs)),
        );
        return;
      case 'bookFor': {
        const slot = readBookings(document, shiftsId).slots.at(-1);
        this.#replies.set(
          (slot && bookFor(sheet, entry, slot, 0, { text: reply, isShared: false })) ?? name,
          reply,
        );
        this.#count('bookingsForOthers');
        return;
      }
      case 'answerFor': {
        const poll = targetOf(member, 'poll', pollId);
        for (const answer of readPoll(poll.document).answers)
          answerFor(poll, entry, { [itemOf(answer).id]: 'y' });
        this.#voters.push(`${name} (guest)`);
        return;
      }
      default:
        assertNever(kind);
    }
  }

  async #asParent(kind: 'book' | 'cancel', who: number, reply: string): Promise<void> {
    const page = await openAsGuest(this.#world, this.#fragment, this.#browsers[who]);
    const name = parents[who] ?? '';
    const guest = { id: page.person.id as DeviceId };
    if (page.isSignUpClosed) this.#count('closedChecks');
    if (kind === 'book') {
      const isSent = await page.book(name, itemsOf(page).at(-1) ?? '', 0, { text: reply, isShared: false });
      must(
        isSent !== page.isSignUpClosed,
        'closing stops new requests',
        () => `${name} has sent: ${String(isSent)}`,
      );
      const request = page.requests.at(-1);
      if (isSent && request) this.#replies.set(requestIdOf(guest, request), reply);
      return;
    }
    const request = page.requests.find(stands);
    if (request === undefined) return;
    await page.cancel(name, request);
    this.#replies.delete(requestIdOf(guest, request));
    this.#cancelled.push(requestIdOf(guest, request));
  }

  async #check(): Promise<void> {
    for (const { decisions, name, runtime } of this.#members) {
      const sheet = runtime.replica.document(shiftsId);
      for (const [requestId, reply] of this.#replies) {
        const seen = [decisions.decisionOf(requestId)?.type, replyOf(sheet, requestId)].join();
        must(seen === `confirmed,${reply}`, 'a booking keeps its reply', () => `${name} reads ${seen}`);
        const isEntered = readGuest(sheet, deviceOf(requestId) as DeviceId)?.enteredBy !== undefined;
        must(
          !isEntered || !isLate(sheet, closingOf(sheet), requestId),
          'an organiser is never late',
          () => reply,
        );
      }
      for (const requestId of this.#cancelled)
        must(
          decisions.decisionOf(requestId)?.type !== 'confirmed',
          'guests can always cancel',
          () => `${name} has ${requestId}`,
        );
      const votes = readPoll(runtime.replica.document(pollId)).answers.flatMap(({ voters }) =>
        voters.map(voter => voter.name),
      );
      must(
        String(votes.sort()) === String(this.#voters.toSorted()),
        'an answer for someone counts once',
        () => String(votes),
      );
    }
    const page = await openAsGuest(this.#world, this.#fragment);
    const isClosed = closingOf(this.#ana.runtime.replica.document(shiftsId)) !== undefined;
    must(
      page.isSignUpClosed === isClosed,
      'guests see whether sign-up is closed',
      () => `closed: ${String(isClosed)}`,
    );
    this.#search(JSON.stringify(page.view), this.#traces(), 'replies are in no view');
  }

  /** The replies as text, and as stored answers encode them. */
  #traces(): string[] {
    const sheet = this.#ana.runtime.replica.document(shiftsId);
    return ['Dish ', ...this.#guests().flatMap(id => Object.keys(readGuest(sheet, id)?.replies ?? {}))];
  }
  #guests(): DeviceId[] {
    return [...new Set([...this.#replies.keys()].flatMap(requestId => deviceOf(requestId) ?? []))];
  }
  #search(contents: string, traces: readonly string[], invariant: string): void {
    const found = traces.find(trace => contents.includes(trace));
    must(found === undefined, invariant, () => `found ${String(found)}`);
  }

  async #eraseAll(): Promise<void> {
    const { guests, runtime } = this.#ana;
    const traces = [...this.#traces(), 'Caller '];
    this.story.push('then Ana removes the guests, and erases the history');
    for (const id of [shiftsId, pollId])
      guests.removeAnswers(id, runtime.replica.document(id).map('guests').keys() as DeviceId[]);
    assert((await runtime.locks.eraseHistory('Ana')).ok, 'the founder can erase');
    await eventually(this.#world, 60_000, async () => {
      for (const member of this.#members)
        this.#search(await diskOf(member), traces, 'replies are erased with their guest');
    });
  }
}

export function runSignUps(plan: SignUpsPlan): Promise<Story> {
  const world = new VirtualWorld(plan.seed);
  world.diskStallMs = 40;
  const signUps = new SignUps(world);
  return storyOf(world, { seed: plan.seed, devices: 2 }, signUps, () => signUps.run(plan));
}
