/**
 * The fifth act of a year: a teacher and her class book, hide their tabs, have wrong clocks, and change who confirms.
 * The expectations are what the setting and the sheets promise (VOTE11, VOTE12, BOOK4, GUEST17, GUEST19).
 */
import { assert, assertNever } from '../../base/assert.ts';
import type { DocumentId } from '../../base/ids.ts';
import { SeededRandom } from '../../base/random.ts';
import { readShownSlots } from '../../services/bookings/booking-sheet.ts';
import { addSlotNode, addRequest } from '../../services/bookings/sheet-edits.ts';
import { setOfflineSignUp } from '../../services/bookings/held-tickets.ts';
import { serveUnattended } from '../../guests/members/unattended.ts';
import { MailboxService } from '../../space/services/mailbox.ts';
import { datedTitle } from '../../base/time-span.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { must } from '../checker.ts';
import { itemsOf, openAsGuest } from './guest.ts';
import { shiftsId } from './guests.ts';
import { Member } from './member.ts';
import { pairedDevice } from './newcomers.ts';
import { pick, storyOf, weighted, type Story } from './steps.ts';
import { eventually } from './violation.ts';
import { VirtualWorld } from './world.ts';

const weights = {
  visit: 2,
  leave: 2,
  glance: 3,
  wrongClock: 3,
  book: 3,
  guestBooks: 4,
  choose: 1,
  background: 2,
};
const tripId = '7e'.repeat(16) as DocumentId;
const places = 24;
const hourMs = 3_600_000;
const clockErrorsMs = [24, -24, 365 * 24, -365 * 24].map(hours => hours * hourMs);
/** Long enough for a learner to count as stable. */
const lessonMs = 50_000;

interface Step {
  readonly kind: keyof typeof weights;
  readonly who: number;
  readonly choice: number;
  readonly pauseMs: number;
}
interface LessonsPlan {
  readonly seed: string;
  readonly hasPhone: boolean;
  readonly steps: readonly Step[];
}

export function planLessons(seed: string): LessonsPlan {
  const random = new SeededRandom(seed).split('lessons');
  const kinds = weighted(weights);
  const steps = Array.from({ length: 18 }, () => ({
    kind: pick(random, kinds),
    who: random.below(12),
    choice: random.below(12),
    pauseMs: random.below(pick(random, [50, 500, 4000])),
  }));
  return { seed, hasPhone: random.below(3) === 0, steps };
}

const idOf = ({ runtime }: Member) => runtime.replica.deviceId;

class Lessons {
  readonly counts: Record<string, number> = {};
  readonly story: string[] = [];
  readonly #world: VirtualWorld;
  readonly #ana: Member;
  readonly #members: Member[] = [];
  readonly #browser = new Map<string, string>();
  #fragment = '';
  #chosen: Member | 'majority';
  /** Those who were chosen since all last synced. */
  #mayDecide = new Set<Member>();
  readonly #requests: string[] = [];
  readonly #shifts: string[] = [];

  constructor(world: VirtualWorld) {
    this.#world = world;
    this.#ana = new Member(world, 'Ana');
    this.#chosen = this.#ana;
  }

  #count(name: string): void {
    this.counts[name] = (this.counts[name] ?? 0) + 1;
  }
  get #chosenDevices(): Member[] {
    const chosen = this.#chosen;
    return this.#members.filter(
      ({ name }) => chosen === 'majority' || name.startsWith(chosen.name.slice(0, 2)),
    );
  }

  async run({ hasPhone, steps }: LessonsPlan): Promise<void> {
    await this.#begin(hasPhone);
    for (const step of steps) {
      const member = this.#members[step.who % this.#members.length] ?? this.#ana;
      this.story.push(`${String(this.#world.nowMs)} ms: ${step.kind} ${member.name} ${String(step.choice)}`);
      await this.#step(step, member);
      await this.#world.sleep(step.pauseMs);
      this.#checkVoters();
    }
    this.story.push('then all meet');
    for (const member of this.#members) await member.visit();
    await eventually(this.#world, 2 * lessonMs, () => this.#checkSetting());
    this.story.push('then the others leave, and the trip is filled');
    const staying = this.#chosenDevices;
    const [first = this.#ana] = staying;
    for (const member of this.#members) if (!staying.includes(member)) await member.runtime.close();
    while (this.#requests.length < places) this.#book(first);
    await eventually(this.#world, 30_000, async () => {
      const open = this.#requests.filter(
        requestId => first.decisions.decisionOf(requestId)?.type !== 'confirmed',
      );
      must(open.length === 0, 'a free place is never refused', () => `${String(open.length)} got no place`);
      await this.#checkGuest('no clock cancels or hides a booking');
    });
  }

  async #begin(hasPhone: boolean): Promise<void> {
    const ana = this.#ana;
    await ana.visit();
    const { documents, locks } = ana.runtime;
    documents.valuesOf(tripId).transact(document => {
      setOfflineSignUp(document, false);
      addSlotNode(document, { title: 'Trip', kind: 'tickets', places });
    });
    for (const hours of [2, 4, 30, 32, 34, 10_000]) {
      const startMs = this.#world.system.clock.wallMs() + hours * hourMs;
      const when = { label: 'Shift', startMs, endMs: startMs + hourMs, zone: 'UTC', isAllDay: false };
      const shift = { title: datedTitle(when), kind: 'slot', places: 1, when } as const;
      documents.valuesOf(shiftsId).transact(document => void addSlotNode(document, shift));
    }
    for (const id of [tripId, shiftsId])
      ana.catalogue.transact(catalogue => addDocument(catalogue, id, 'bookings', ''));
    const link = await ana.guests.create(shiftsId);
    assert(typeof link !== 'string', 'a writer can make a link');
    this.#fragment = ana.guests.fragmentOf(link);
    const phone = hasPhone ? await pairedDevice(this.#world, ana) : undefined;
    const pupils = ['Bo', 'Cy'].map(name => new Member(this.#world, name, locks.shareLink()));
    this.#members.push(ana, ...pupils, ...(phone ? [phone] : []));
    this.#mayDecide = new Set(this.#chosenDevices);
    for (const pupil of pupils) await pupil.visit();
    await this.#world.sleep(lessonMs);
  }

  async #step({ kind, choice }: Step, member: Member): Promise<void> {
    switch (kind) {
      case 'visit':
        return member.visit();
      case 'leave':
        return member.runtime.close();
      case 'glance':
        await member.visit();
        member.setVisible(false);
        await this.#world.sleep(3000);
        member.setVisible(true);
        return;
      case 'wrongClock':
        if (choice < 8) for (const { runtime } of this.#members) await runtime.close();
        await member.runtime.close();
        member.clockOffsetMs = clockErrorsMs[choice % clockErrorsMs.length] ?? 0;
        this.#count('wrongClocks');
        return member.visit();
      case 'book':
        await member.visit();
        this.#book(member);
        return;
      case 'guestBooks':
        return this.#guestBooks();
      case 'choose':
        await this.#ana.visit();
        this.#chosen = choice % 3 === 0 ? 'majority' : member;
        this.#ana.group.confirmers.choose(this.#chosen === 'majority' ? 'majority' : idOf(member));
        for (const one of this.#chosenDevices) this.#mayDecide.add(one);
        this.#count('choices');
        return;
      case 'background':
        return this.#visitInBackground();
      default:
        assertNever(kind);
    }
  }

  #book({ name: who, runtime }: Member): void {
    const { clock, randomBytes } = runtime.platform;
    runtime.documents.valuesOf(tripId).transact(document => {
      const [slot] = readShownSlots(document, tripId);
      assert(slot !== undefined, 'all have the sheet');
      const author = { deviceId: runtime.replica.deviceId, who, colour: 1, wallMs: clock.wallMs() };
      this.#requests.push(addRequest(document, { ...author, slot, place: 0, random: randomBytes(8) }));
    });
  }
  async #guestBooks(): Promise<void> {
    const page = await openAsGuest(this.#world, this.#fragment, this.#browser);
    const item = itemsOf(page).find(id => !this.#shifts.includes(id));
    if (item !== undefined && (await page.book('Pia', item))) this.#shifts.push(item);
  }

  /** Everybody has left, and Ana opens another space. */
  async #visitInBackground(): Promise<void> {
    for (const { runtime } of this.#members) await runtime.close();
    await this.#guestBooks();
    this.#ana.isLinking = false;
    const runtime = await this.#ana.open();
    const mailbox = new MailboxService(runtime, { isUnattended: true });
    await mailbox.sync();
    await serveUnattended(runtime, mailbox);
    await runtime.close();
    this.#ana.isLinking = true;
    if (this.#mayDecide.size > 1) return;
    this.#count('backgroundChecks');
    await this.#checkGuest('any open tab confirms');
  }

  #votersOn({ runtime }: Member): Member[] {
    const voters = runtime.replica.group?.view().voters ?? [];
    return this.#members.filter(member => voters.some(({ deviceId }) => deviceId === idOf(member)));
  }
  #checkVoters(): void {
    for (const voter of this.#members.flatMap(member => (member.isOpen ? this.#votersOn(member) : [])))
      must(this.#mayDecide.has(voter), 'only the chosen person confirms', () => `${voter.name} votes`);
  }
  #checkSetting(): void {
    this.#mayDecide = new Set(this.#chosenDevices);
    this.#checkVoters();
    for (const member of this.#members) {
      const { pending } = member.group.confirmers.status();
      const { length } = this.#votersOn(member);
      must(
        pending === undefined && length === (this.#chosen === 'majority' ? 3 : 1),
        'a choice is in effect once all have met',
        () => `${member.name} sees ${String(length)} voters, and the choice waits for: ${String(pending)}`,
      );
    }
  }
  async #checkGuest(invariant: string): Promise<void> {
    const { requests } = await openAsGuest(this.#world, this.#fragment, this.#browser);
    for (const item of this.#shifts) {
      const state = requests.find(one => one.item === item)?.state;
      must(state === 'confirmed', invariant, () => `Pia reads ${String(state)}`);
    }
  }
}

export function runLessons(plan: LessonsPlan): Promise<Story> {
  const world = new VirtualWorld(plan.seed);
  world.diskStallMs = 40;
  const lessons = new Lessons(world);
  return storyOf(world, { seed: plan.seed, devices: plan.hasPhone ? 4 : 3 }, lessons, () =>
    lessons.run(plan),
  );
}
