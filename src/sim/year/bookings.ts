/** The club's booking sheet, and what "Confirmed" must mean. */
import type { DocumentId } from '../../base/ids.ts';
import { readShownSlots, readRequests } from '../../services/bookings/booking-sheet.ts';
import { addSlotNode, addRequest, markWithdrawn } from '../../services/bookings/sheet-edits.ts';
import { conflictsIn } from '../../services/bookings/conflicts.ts';
import { covers, type ReadonlyVectorClock } from '../../clocks/vector-clock.ts';
import type { SignedEpochRecord } from '../../replica/raft-group/epoch-record.ts';
import { addDocument } from '../../workspace/model/catalogue.ts';
import { must } from '../checker.ts';
import type { Member } from './member.ts';
import type { VirtualWorld } from './world.ts';

const sheetId = '5e'.repeat(16) as DocumentId;
/** The last is kept for `throughMailbox`. */
const seats = 400;
const visitMs = 20_000;
const roundsMax = 4;

const sheetOf = ({ runtime }: Member) => runtime.documents.valuesOf(sheetId);
const slotOf = (member: Member) => readShownSlots(sheetOf(member).document, sheetId)[0];

interface Booking {
  readonly member: Member;
  readonly wish: string;
  readonly place: number;
  wasConfirmed: boolean;
}

/**
 * The signer of an access list that removes the Raft group's voters replaces them. If it is lost first, a
 * person has to take over (AGREE28).
 */
function waitsForLostSigner({ runtime: { locks, replica }, group }: Member, all: readonly Member[]): boolean {
  return (
    group.decisions.record.areDecidersRemoved(replica.removedDevices) === true &&
    !all.some(({ runtime }) => runtime.replica.deviceId === locks.state.lock?.deviceId)
  );
}

export class Bookings {
  readonly #world: VirtualWorld;
  readonly #count: (name: string) => void;
  readonly #all: Booking[] = [];
  /** The places of which a booking was cancelled. */
  readonly #cancelled = new Set<number>();
  /**
   * Epochs (lives of the Raft group) that have confirmed something, each with the clock of its leader then.
   */
  readonly #epochs = new Map<SignedEpochRecord, ReadonlyVectorClock>();
  readonly #lostVoters = new Set<Member>();
  /** Then three devices may have come to vote. */
  #wasMailboxOff = false;
  #leaderlessChecks = 0;

  constructor(world: VirtualWorld, count: (name: string) => void) {
    this.#world = world;
    this.#count = count;
  }

  static hasSheet(member: Member): boolean {
    return slotOf(member) !== undefined;
  }
  async addSheet(founder: Member): Promise<void> {
    founder.catalogue.transact(document => addDocument(document, sheetId, 'bookings', 'Concert'));
    sheetOf(founder).transact(document =>
      addSlotNode(document, { title: 'Hall', kind: 'seats', places: seats }),
    );
    await this.#world.sleep(3000);
  }

  /** One of the first two seats that look free. */
  async book(member: Member, choice: number): Promise<void> {
    await member.visit();
    const owners = member.decisions.owners(slotOf(member)?.resource ?? '');
    let place = 1 + (choice % 2);
    while (owners.has(place)) place += 2;
    this.#request(member, place);
  }
  #request(member: Member, place: number): void {
    const [slot, { clock, randomBytes }] = [slotOf(member), this.#world.system];
    const author = { deviceId: member.runtime.replica.deviceId, who: member.name, colour: 1 };
    if (slot !== undefined)
      sheetOf(member).transact(document => {
        const requestId = addRequest(document, {
          ...author,
          slot,
          place,
          wallMs: clock.wallMs(),
          random: randomBytes(8),
        });
        this.#all.push({ member, wish: requestId, place, wasConfirmed: false });
      });
  }
  async cancel(member: Member): Promise<void> {
    const booking = this.#all.find(one => one.member === member && !this.#cancelled.has(one.place));
    if (booking === undefined) return;
    await member.visit();
    this.#cancelled.add(booking.place);
    sheetOf(member).transact(document => markWithdrawn(document, booking.wish));
  }
  /** False for an editor. The earlier leader is often still at work. */
  takeOver(member: Member): boolean {
    return Bookings.hasSheet(member) && member.takeover.recover() === undefined;
  }
  lost(member: Member): void {
    if (member.runtime.replica.group?.view().voters.some(({ isSelf }) => isSelf) === true)
      this.#lostVoters.add(member);
  }

  /** For a story in which nobody cancels or takes over. */
  neverTwice(shown: readonly Member[]): void {
    for (const booking of this.#all) {
      if (
        booking.wasConfirmed ||
        !shown.some(({ decisions }) => decisions.decisionOf(booking.wish)?.type === 'confirmed')
      )
        continue;
      const rival = this.#all.find(({ place, wasConfirmed }) => wasConfirmed && place === booking.place);
      must(
        rival === undefined,
        'no seat is confirmed twice',
        () => `${booking.member.name} and ${String(rival?.member.name)} have seat ${String(booking.place)}`,
      );
      booking.wasConfirmed = true;
      this.#count('seatChecks');
    }
  }
  answered(shown: readonly Member[]): void {
    for (const { member, wish: requestId } of this.#all)
      must(
        !shown.includes(member) || member.decisions.decisionOf(requestId) !== undefined,
        'a frozen tab blocks nothing',
        () => `${member.name} waits for a decision`,
      );
  }

  afterStep(all: readonly Member[]): void {
    for (const booking of this.#all) {
      const { member, wish: requestId } = booking;
      if (
        booking.wasConfirmed ||
        !member.isOpen ||
        member.decisions.decisionOf(requestId)?.type !== 'confirmed'
      )
        continue;
      booking.wasConfirmed = true;
      const { clock, group, isBatching } = member.runtime.replica;
      const isDecidedHere = group?.view().role === 'leader' && group.machine?.wish(requestId) !== undefined;
      if (group?.epochRecord !== undefined && isDecidedHere && !isBatching && !member.disk.isFull)
        this.#epochs.set(group.epochRecord, new Map(clock));
    }
    for (const { isOpen, mailbox, name, runtime } of all) {
      const { clock, group } = runtime.replica;
      if (!isOpen || group?.epochRecord === undefined) continue;
      const { decides, epoch } = group.view();
      this.#wasMailboxOff ||= mailbox.status.wasEverOn && !mailbox.status.isOn;
      for (const [{ accessHash, record }, news] of this.#epochs) {
        if (accessHash !== group.epochRecord.accessHash || record.epoch <= epoch || !covers(clock, news))
          continue;
        this.#count('fenceChecks');
        must(
          !decides,
          'a decider stops at a later epoch',
          () => `${name} has fetched epoch ${String(record.epoch)}, and decides`,
        );
      }
    }
  }

  /**
   * No devices connect directly. A request must get its answer, unless it takes a person to give up a lost
   * device.
   */
  async throughMailbox(founder: Member, all: readonly Member[]): Promise<void> {
    await founder.visit();
    await founder.mailbox.sync();
    founder.mailbox.setOn(true);
    this.#request(founder, seats);
    const isAnswered = (): boolean =>
      founder.decisions.decisionOf(this.#all.at(-1)?.wish ?? '') !== undefined;
    const others = all.filter(member => member !== founder);
    for (let round = 0; ; round++) {
      for (let ms = 0; ms < visitMs && !isAnswered(); ms += 2000) await this.#world.sleep(2000);
      if (isAnswered()) return;
      if (round === roundsMax && waitsForLostSigner(founder, all) && this.takeOver(founder)) continue;
      must(
        round < roundsMax,
        'bookings go through the mailbox',
        () => `${founder.name} has no answer, and all have visited`,
      );
      await founder.runtime.close();
      for (const member of others) {
        await member.visit();
        await this.#world.sleep(visitMs);
        await member.runtime.close();
      }
      await founder.visit();
      await founder.mailbox.sync();
      founder.mailbox.setOn(true);
      await this.#world.sleep(2000);
      if (round > 0 && this.#needsPerson(founder, all)) this.takeOver(founder);
    }
  }
  #needsPerson(founder: Member, all: readonly Member[]): boolean {
    const needsMeeting = all.some(
      ({ runtime }) =>
        (runtime.replica.group?.view().protection?.type ?? 'alone') !== 'alone' ||
        runtime.replica.group?.view().isChanging,
    );
    return (
      (this.#wasMailboxOff && needsMeeting) || [...this.#lostVoters].some(lost => founder.mayWrite(lost))
    );
  }

  convergence(staying: readonly Member[]): void {
    const [first] = staying;
    // Two epochs are reconciled by a leader. If that is lost, it takes a person.
    const isLeaderless =
      this.#lostVoters.size > 0 && !staying.some(({ runtime }) => runtime.replica.group?.view().decides);
    if (isLeaderless && ++this.#leaderlessChecks === 5) staying.some(member => this.takeOver(member));
    const resource = (first && slotOf(first)?.resource) ?? '';
    const ownersOn = (member: Member | undefined): string =>
      String([...(member?.decisions.owners(resource) ?? [])].sort(([a], [b]) => a - b));
    for (const member of staying)
      must(
        ownersOn(member) === ownersOn(first),
        'all see the same bookings',
        () => `${member.name} and ${String(first?.name)} differ`,
      );
    // A full disk may have lost a request.
    const stored = new Set(first && readRequests(sheetOf(first).document, sheetId).map(({ name }) => name));
    for (const { member, wish: requestId, place, wasConfirmed } of this.#all) {
      const owner = member.decisions.owners(resource).get(place);
      if (
        !wasConfirmed ||
        owner === requestId ||
        !staying.includes(member) ||
        this.#cancelled.has(place) ||
        !stored.has(requestId)
      )
        continue;
      this.#count('conflictChecks');
      const rival = staying.filter(one =>
        this.#all.some(other => other.wish === owner && other.member === one),
      );
      for (const one of [member, ...rival]) {
        const known = one.runtime.replica.group?.view().conflicts ?? [];
        const shown = conflictsIn(sheetOf(one).document, sheetId, known, name => one.decisions.owners(name));
        must(
          shown.some(conflict => conflict.wish === requestId),
          'confirmed once, or both see the conflict',
          () =>
            `${member.name} has lost seat ${String(place)} to ${String(owner)}, and ${one.name} sees nothing`,
        );
      }
    }
  }
}
