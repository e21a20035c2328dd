/**
 * Submits wishes, of this device and of others: who wished may be asleep when the deciding one is
 * met. More than one who submits does no harm, since a wish is decided once by its name. It looks
 * at all booking sheets whenever one of them or the group has changed, and what is not decided yet
 * is asked for, again and again, for as long as it is wished.
 *
 * Of those who wish the same place the earliest is asked for first, and the next once that is
 * decided. So nothing is asked while nobody leads: it would wait in the order in which it came.
 *
 * What an earlier epoch confirmed and this one does not know comes before all of them, and is asked
 * for with the place that it had.
 *
 * What the group answers to others' wishes goes back to them through the sheet, too: older versions
 * do not read the decider's record.
 */
import { isGuestId, type DeviceId, type DocumentId } from '../base/ids.ts';
import type { Document } from '../crdt/document/document.ts';
import type { GroupClient, WishState } from '../replica/group/client.ts';
import type { SyncStatus } from '../replica/status.ts';
import { releaseKeyOf } from '../replica/group/person-keys.ts';
import { answerIn, readAnswer, writeAnswer, type Answer } from './answers.ts';
import { confirmWish, earlier, readBookables, readWishes, withdrawWish, type Wish } from './booking-sheet.ts';
import { noteConflicts, unnoted } from './conflicts.ts';
import { PlacesAlike } from './places-alike.ts';
import { ReturningPlaces } from './returning-places.ts';
import { jointBookings, nextStep } from './together.ts';
import { moveUp } from './waiting-list.ts';
import type { GroupView } from '../replica/group/view.ts';
import { DateClaims } from './date-claims.ts';
import { bookWithinPlaces } from './fewer-places.ts';

interface Values {
  readonly document: Document;
  transact(edits: (document: Document) => void): void;
  subscribe(notify: () => void): () => void;
}

/** The booking sheets of a space. */
export interface Sheets {
  /** `isShown`: it was not removed. */
  list(): readonly { readonly documentId: DocumentId; readonly isShown: boolean }[];
  /** There may be another one, or one less. */
  subscribe(notify: () => void): () => void;
  valuesOf(documentId: DocumentId): Values;
}

/** Time as it passes for the device that asks. */
export interface Timers {
  nowMs(): number;
  after(ms: number, run: () => void): void;
}

/** For whom it submits. */
export interface Asker {
  readonly deviceId: DeviceId;
  readonly group: { view(): GroupView | undefined };
  readonly holdMs: number;
  /** Whether this device is here, and hears from the group itself. */
  isHere(device: DeviceId): boolean;
  /** The place that an earlier epoch confirmed for a wish, by the decider's record. */
  placeBefore?(wish: string): number | undefined;
  /** The conflicts that the decider's record shows. */
  conflicts?(): GroupView['conflicts'];
  /** The devices that a lock has removed, once all that they wrote before it is here. */
  removed?(): readonly DeviceId[];
  /** Milliseconds since 1970. Nobody moves up from the waiting list of a slot that is over. */
  wallMs?(): number;
}

export const isAmong = (peers: SyncStatus['peers'], device: DeviceId): boolean =>
  peers.some(({ deviceId, state }) => deviceId === device && state !== 'gone');

/** What was not answered, or refused, is asked for again no sooner. */
const againMs = 2000;
/** What others wish they ask for themselves. So long after it was seen here, anybody does. */
const othersAfterMs = 5000;
/** A newcomer gets thousands of documents one by one. Sheets are looked for so much later. */
const sheetsSoonMs = 100;

interface Sheet {
  readonly values: Values;
  /** The earliest first, without those about which nothing is to be done; undefined: to be read. */
  wishes: readonly Wish[] | undefined;
  /** The joint bookings that have not ended. Read with `wishes`. */
  joint: readonly (readonly Wish[])[];
  /** Read with `wishes`. */
  readonly claims: DateClaims;
  readonly end: () => void;
}

export class WishDesk {
  readonly #sheets: Sheets;
  readonly #asker: Asker;
  readonly #client: () => GroupClient | undefined;
  readonly #timers: Timers;
  readonly #following = new Map<DocumentId, Sheet>();
  readonly #alike = new PlacesAlike();
  readonly #returning: ReturningPlaces;
  /** When what others want was first seen here. */
  readonly #seenMs = new Map<string, number>();
  #epoch = '';
  /** By wish, until when it is left alone: for as long as it is being asked for. */
  readonly #busy = new Map<string, number>();
  readonly #unsubscribe: () => void;
  #isLooking = false;

  constructor(sheets: Sheets, asker: Asker, client: () => GroupClient | undefined, timers: Timers) {
    this.#sheets = sheets;
    this.#asker = asker;
    this.#client = client;
    this.#timers = timers;
    this.#returning = new ReturningPlaces(
      device => device === asker.deviceId || asker.isHere(device),
      () => timers.nowMs(),
      ms => timers.after(ms, () => this.look()),
    );
    this.#unsubscribe = sheets.subscribe(() => this.look(sheetsSoonMs));
    this.look();
  }

  /** The group has decided something, or can again. */
  look(soonMs = 0): void {
    if (this.#isLooking) return;
    this.#isLooking = true;
    // Behind whatever changed, all of it at once.
    this.#timers.after(soonMs, () => {
      this.#isLooking = false;
      this.#look();
    });
  }
  #look(): void {
    const client = this.#client();
    const view = this.#asker.group.view();
    const epoch = [view?.epoch, view?.founderKey, view?.lockedCharterId].join();
    const isNew = epoch !== this.#epoch;
    this.#epoch = epoch;
    const sheets = this.#sheets.list();
    for (const { documentId } of sheets) {
      const sheet = this.#following.get(documentId) ?? this.#follow(documentId);
      // What was decided may be undone where another device took over.
      if (isNew) sheet.wishes = undefined;
      if (client !== undefined && view?.state === 'member')
        this.#submit(client, documentId, sheet, view.leader?.isReachable === true);
      if (client !== undefined && view?.decides === true)
        for (const step of moveUp(sheet.values.document, documentId, client, this.#asker.wallMs?.() ?? 0))
          sheet.values.transact(step);
      const conflicts = unnoted(sheet.values.document, [
        ...(view?.conflicts ?? []),
        ...(this.#asker.conflicts?.() ?? []),
      ]);
      if (conflicts.length > 0) sheet.values.transact(document => noteConflicts(document, conflicts));
    }
    const shown = new Set(sheets.flatMap(({ documentId, isShown }) => (isShown ? [documentId] : [])));
    const holders = new Map([...this.#following.values()].flatMap(({ claims }) => claims.holders()));
    if (client !== undefined) this.#alike.look(client, this.#timers.nowMs(), id => shown.has(id), holders);
    if (client !== undefined && view?.decides === true)
      this.#alike.freeTicketsOf(client, this.#asker.removed?.() ?? []);
  }
  #follow(documentId: DocumentId): Sheet {
    const values = this.#sheets.valuesOf(documentId);
    const end = values.subscribe(() => {
      sheet.wishes = undefined;
      this.#alike.read(documentId, values.document);
      this.look();
    });
    this.#alike.read(documentId, values.document);
    const claims = new DateClaims(values.document, documentId, ms =>
      this.#timers.after(ms, () => this.look()),
    );
    const sheet: Sheet = { values, wishes: undefined, joint: [], claims, end };
    this.#following.set(documentId, sheet);
    return sheet;
  }

  #submit(client: GroupClient, documentId: DocumentId, sheet: Sheet, isLed: boolean): void {
    const { document } = sheet.values;
    const nowMs = this.#timers.nowMs();
    let places: ReadonlyMap<string, number> | undefined;
    /** Most wishes are decided long since, and then nobody asks. */
    const placesOf = (resource: string): number => {
      places ??= new Map(readBookables(document, documentId).map(one => [one.resource, one.places]));
      return places.get(resource) ?? -1;
    };
    /** Places for which an earlier wish is to be decided first. */
    const before = new Set<string>();
    const wishes = sheet.wishes ?? readWishes(document, documentId).toSorted(earlier);
    if (sheet.wishes === undefined) {
      sheet.joint = jointBookings(wishes);
      sheet.claims.read();
    }
    const isBookable = ({ place, resource }: Wish): boolean =>
      place <= placesOf(resource) && client.hasRoom(resource);
    const { notYet, marks } = this.#coordinate(client, sheet, isBookable, nowMs);
    const placeBefore = ({ name, isWithdrawn }: Wish): number | undefined => {
      const had = isWithdrawn ? undefined : this.#asker.placeBefore?.(name);
      return had === undefined || client.wish(name) !== undefined ? undefined : had;
    };
    /** Resources of which an earlier epoch's bookings are still to be taken over. */
    const inherited = new Set(
      wishes.flatMap(wish => (placeBefore(wish) !== undefined && isBookable(wish) ? wish.resource : [])),
    );
    /** Places that are being given up. A request for one of them would be refused a moment too early. */
    const leaving = new Set(
      wishes.flatMap(({ name, resource, isWithdrawn }) => {
        const state = isWithdrawn ? client.wish(name) : undefined;
        return state?.type === 'confirmed' ? `${resource} ${String(state.place)}` : [];
      }),
    );
    if (isLed) sheet.claims.settle(client, nowMs, this.#asker.wallMs?.() ?? 0, inherited);
    const isOpen = (stored: Wish): boolean => {
      const [had, state] = [placeBefore(stored), client.wish(stored.name)];
      const wish = had === undefined && state === undefined ? sheet.claims.route(stored) : stored;
      if (wish === undefined) return true;
      const { name, resource, place } = wish;
      if (!isToDo(wish, state) && traceOf(client, wish) === undefined) return false;
      const isOthers = wish.deviceId !== this.#asker.deviceId;
      // A hold is for someone who is there.
      if (isOthers && wish.isHeld && !wish.isWanted && !wish.isWithdrawn) return false;
      const isWished = state === undefined;
      // Of what was deleted nothing more is asked, nor where it would be refused for good.
      if (isWished && (wish.isWithdrawn || !isBookable(wish))) return true;
      if (notYet.has(name)) return true;
      if (isWished && leaving.has(`${resource} ${String(had ?? place)}`)) return true;
      const busyMs = this.#busy.get(name) ?? 0;
      if (busyMs > nowMs && busyMs < Infinity) return true;
      const wanted = `${resource} ${String(place)}`;
      const isFirst = !isWished || had !== undefined || !(before.has(wanted) || inherited.has(resource));
      if (isWished) before.add(wanted);
      // A guest cannot ask for itself.
      const mayAskItself = isOthers && had === undefined && !isGuestId(wish.deviceId);
      if (mayAskItself && this.#isLeftToThem(wish, nowMs)) return true;
      if (!isLed || !isFirst || busyMs > nowMs) return true;
      const places = Math.max(had ?? 0, placesOf(resource));
      const wantsAny = isWished && (had ?? place) === 0;
      if (wantsAny && this.#returning.isAwaited(client, document, resource, places)) return true;
      this.#ask(client, sheet.values, { ...wish, place: had ?? place }, places);
      return true;
    };
    sheet.wishes = wishes.filter(isOpen);
    if (isLed) marks.push(...sheet.claims.corrections(client));
    if (marks.length > 0) sheet.values.transact(edited => marks.forEach(mark => mark(edited)));
  }
  /** Moves each joint booking on: returns the parts not to be asked for now, and the changes to the sheet. */
  #coordinate(client: GroupClient, sheet: Sheet, isBookable: (wish: Wish) => boolean, nowMs: number) {
    const notYet = new Set<string>();
    const marks: ((document: Document) => void)[] = [];
    sheet.joint = sheet.joint.filter(parts => {
      const step = nextStep(parts, name => client.wish(name), isBookable);
      if (step.type === 'hold') for (const { name } of parts) if (name !== step.next.name) notYet.add(name);
      if (!('parts' in step)) return step.type !== 'ended';
      const isOwn = parts.every(({ deviceId }) => deviceId === this.#asker.deviceId);
      // Only its author commits to it. Anybody frees the places of one that has failed.
      const mayMark =
        isOwn || (step.type === 'withdraw' && !this.#isLeftToThem(step.parts[0] as Wish, nowMs));
      for (const { name } of step.parts) {
        notYet.add(name);
        if (mayMark)
          marks.push(document => (step.type === 'want' ? confirmWish : withdrawWish)(document, name));
      }
      return true;
    });
    return { notYet, marks };
  }
  #isLeftToThem({ name, isWanted, isWithdrawn }: Wish, nowMs: number): boolean {
    const wanted = [name, isWanted, isWithdrawn].join();
    const seenMs = this.#seenMs.get(wanted);
    if (seenMs !== undefined) return nowMs - seenMs < othersAfterMs;
    this.#seenMs.set(wanted, nowMs);
    this.#timers.after(othersAfterMs, () => this.look());
    return true;
  }

  #ask(client: GroupClient, sheet: Values, wish: Wish, places: number): void {
    const { name, resource, place } = wish;
    const answered = ({ ok }: { readonly ok: boolean }): void => {
      if (!ok) {
        this.#again(name);
        return;
      }
      this.#busy.delete(name);
      const isHere = wish.deviceId === this.#asker.deviceId || this.#asker.isHere(wish.deviceId);
      if (!isHere) this.#passOn(sheet, name, client.wish(name));
    };
    this.#busy.set(name, Infinity);
    // First who gave it up, so that it is known whenever that is done.
    const trace = traceOf(client, wish);
    if (trace !== undefined) client.put(releaseKeyOf(name), trace, answered);
    if (wish.isWithdrawn) client.cancel(name, answered);
    else if (client.wish(name) !== undefined) client.confirm(name, answered);
    else {
      const ttlMs = wish.isHeld && !wish.isWanted ? this.#asker.holdMs : undefined;
      bookWithinPlaces(client, name, { resource, places, place, ttlMs }, answer => {
        if (answer.ok && answer.value.type === 'refused') this.#again(name);
        else answered(answer);
      });
    }
  }
  #passOn(sheet: Values, name: string, state: WishState | undefined): void {
    const view = this.#asker.group.view();
    const answer = answerIn(state);
    if (view === undefined || answer === undefined) return;
    if (readAnswer(sheet.document, name, view)?.type === answer.type) return;
    sheet.transact(document => writeAnswer(document, name, answer, view));
  }
  /** What the group has answered, as others have brought it; its own word is `GroupClient.wish`. */
  answer(name: string): Answer | undefined {
    const view = this.#asker.group.view();
    if (view === undefined) return undefined;
    for (const { values } of this.#following.values()) {
      const answer = readAnswer(values.document, name, view);
      if (answer !== undefined) return answer;
    }
    return undefined;
  }
  /** The wishes of all sheets. */
  wishes(): readonly Wish[] {
    return this.#sheets
      .list()
      .flatMap(({ documentId }) => readWishes(this.#sheets.valuesOf(documentId).document, documentId));
  }
  /** Whether this device or one that is here waits for a decision; with `byAnybody`, also one that is away. */
  isAwaited(stateOf: (wish: string) => WishState | undefined, byAnybody = false): boolean {
    return this.wishes().some(wish => {
      const state = stateOf(wish.name);
      const isHere = wish.deviceId === this.#asker.deviceId || this.#asker.isHere(wish.deviceId);
      return (byAnybody || isHere) && isToDo(wish, state) && !(wish.isWithdrawn && state === undefined);
    });
  }
  #again(name: string): void {
    this.#busy.set(name, this.#timers.nowMs() + againMs);
    this.#timers.after(againMs, () => this.look());
  }

  close(): void {
    this.#unsubscribe();
    for (const { end } of this.#following.values()) end();
  }
}

/** Who gave it up in its author's place, where the group has not kept that yet. */
function traceOf(client: GroupClient, { name, release }: Wish): Uint8Array | undefined {
  if (release === undefined || client.wish(name) === undefined) return undefined;
  return client.peek(releaseKeyOf(name)) === undefined ? release : undefined;
}
/** Until the sheet says something else. */
function isToDo({ isWithdrawn, isHeld, isWanted }: Wish, state: WishState | undefined): boolean {
  // What was asked for before it was taken back may be confirmed all the same, a moment from now;
  // then it is given up.
  if (state === undefined) return true;
  if (isWithdrawn) return state.type === 'confirmed' || state.type === 'reserved';
  // What is wanted after it has expired stays so: it may be another's by now.
  return state.type === 'reserved' && (isWanted || !isHeld);
}
