/** The public handle of a booking sheet, and its snapshots. */
import { resourcesMax } from '../../base/limits.ts';
import {
  slotKinds,
  confirmedOf,
  earlier,
  placesMax,
  readSlot,
  sheetTree,
  shownState,
  turnAfter,
  type SheetSlot,
  type BookingRequest,
  type BookingSheet,
} from '../../services/bookings/booking-sheet.ts';
import { addSlotNode, addRequest, markWithdrawn } from '../../services/bookings/sheet-edits.ts';
import { conflictsIn } from '../../services/bookings/conflicts.ts';
import { limitOf } from '../../services/bookings/sheet-rules.ts';
import { closingOf } from '../../services/bookings/sign-up.ts';
import { RequestIndex } from '../../services/bookings/request-index.ts';
import { resourcesAtMostIn } from '../../services/bookings/dated-slots.ts';
import type { OpId } from '../../crdt/context.ts';
import { JournalCursor } from '../../crdt/journal.ts';
import { NodeIndex } from '../../crdt/views/name-index.ts';
import { sameOr, shared } from '../../base/sharing.ts';
import { datedTitle, decodeSpan, identityOf } from '../../base/time-span.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import {
  checkKeys,
  checkOneOf,
  checkText,
  checkWhole,
  parseTime,
  pick,
  timeOf,
  WorkspaceError,
  type Time,
} from '../arguments.ts';
import { csvOf } from '../export/csv.ts';
import { bookingsAsMarkdown, sheetTables } from '../export/sheet-export.ts';
import { allowanceOf, setLimit } from '../model/allowance.ts';
import { readCatalogue } from '../model/catalogue.ts';
import type { Directory } from '../model/people.ts';
import { isLive, nodeOf } from '../model/edits.ts';
import { isPast, partiesOf, readSheet, resourcesUsed, withPresentName } from '../model/sheet.ts';
import { DocumentHandle, type Commitments } from './document.ts';
import {
  pickSlotValues,
  slotValues,
  type Declaring,
  type SlotValueKey,
  type SlotValues,
} from '../../services/bookings/slot-values.ts';
import { lackedForDecision } from '../../space/waits.ts';
import type { DeviceId } from '../../base/ids.ts';

/** The options of a new slot. */
export interface SlotOptions {
  /** `slot` has one place, `seats` are chosen by number, and `tickets` are alike. By default `tickets` if there are several places. */
  readonly kind?: 'slot' | 'seats' | 'tickets';
  /** 1 to 400. */
  readonly places?: number;
  /** It is appended to the title. */
  readonly time?: Time;
}
/** A booking or a request, as plain data. */
export interface BookingSnapshot {
  readonly id: string;
  readonly name: string;
  /** It belongs to the owner of this device. */
  readonly mine: boolean;
  /** `taken`: somebody else got the place. `refused`: see `reason`. `cancelling`: the Raft group has yet to free it. */
  readonly status:
    | 'requested'
    | 'held'
    | 'confirmed'
    | 'cancelling'
    | 'taken'
    | 'refused'
    | 'cancelled'
    | 'expired';
  /** Set if it is refused. `limit`: the limit per person. `places`: the slot no longer has that seat. */
  readonly reason?: 'limit' | 'places';
  /**
   * Its place was confirmed to two people, on two sides of a takeover. Set on both bookings, of which one is now
   * `taken`, until either is cancelled.
   */
  readonly conflict?: true;
  /** From 1. Set while it has a place. */
  readonly place?: number;
}
/** A slot with its bookings, as plain data. */
export interface SlotSnapshot {
  readonly id: string;
  readonly title: string;
  readonly kind: 'slot' | 'seats' | 'tickets';
  readonly places: number;
  readonly time?: Time;
  /** All requests, earliest first. */
  readonly bookings: readonly BookingSnapshot[];
}
/** A booking sheet's contents, as plain data. */
export interface SheetSnapshot {
  /** Bookings for each person; 0 means no limit. */
  readonly limit: number;
  /** Set while sign-up is closed. `book` and `request` then throw a `WorkspaceError` with the reason `past`. */
  readonly closed?: true;
  readonly slots: readonly SlotSnapshot[];
}

/** The options of `sheet.book`. */
export interface BookOptions {
  /** The number of a seat. By default any free place. */
  readonly place?: number;
  /** Ends the wait, and withdraws the request. */
  readonly signal?: AbortSignal;
}
/** The Raft group's decision on a booking request. */
export type BookingOutcome =
  | { readonly status: 'confirmed'; readonly id: string; readonly place: number }
  /** By a rule of the sheet that this device did not know yet: the limit per person, or fewer places. */
  | { readonly status: 'refused'; readonly id: string; readonly reason: 'limit' | 'places' }
  /** `cancelled`: the request was withdrawn, or the slot deleted, before a decision. */
  | { readonly status: 'taken' | 'cancelled'; readonly id: string };

/** A booking sheet. Methods take a slot by its id, or by its title if that is unique. */
export class SheetHandle extends DocumentHandle<SheetSnapshot> {
  readonly kind = 'bookings';
  #index: RequestIndex | undefined;
  readonly #dates = new NodeIndex((tree, id) => {
    const when = decodeSpan(tree.get(id, 'when'), cleanTitle(tree.get(id, 'title')));
    return when ? [identityOf(when)] : [];
  });
  readonly #cursor = new JournalCursor<string>();
  #last: { readonly sheet: BookingSheet; readonly directory: Directory } | undefined;
  /** By key. */
  readonly #snapshots = new Map<string, { readonly slot: SheetSlot; readonly snapshot: SlotSnapshot }>();
  #slots: readonly SlotSnapshot[] | undefined;

  /** Returns its id. */
  addSlot(title: string, options: SlotOptions = {}): string {
    checkText('title', title);
    checkKeys('options', options, ['kind', 'places', 'time', ...slotValues.map(({ key }) => key)]);
    const values = checkedValues(options);
    const { places = 1, kind = places === 1 ? 'slot' : 'tickets', time } = options;
    checkOneOf('kind', kind, slotKinds);
    checkWhole('places', places, 1, kind === 'slot' ? 1 : placesMax);
    const when = time && parseTime(time, title);
    const catalogue = readCatalogue(this.context.catalogue.document, this.context.firstPage);
    const mayBeFull = resourcesUsed(catalogue, this.context, resourcesAtMostIn) >= resourcesMax;
    if (mayBeFull && resourcesUsed(catalogue, this.context) >= resourcesMax) throw full();
    const slot = {
      ...values,
      title: when ? datedTitle(when) : title,
      kind,
      places,
      when,
    };
    return keyOf(this.transact(document => addSlotNode(document, slot)));
  }
  /** Those who booked it are notified. */
  renameSlot(slot: string, title: string): void {
    this.renameItem(sheetTree, this.#slot(slot), title);
  }
  /** Those who booked it are notified. */
  deleteSlot(slot: string): void {
    this.deleteItem(sheetTree, this.#slot(slot));
  }
  /** Bookings for each person; 0 means no limit. */
  setLimit(limit: number): void {
    checkWhole('limit', limit, 0);
    this.transact(setLimit(limit));
  }

  /**
   * Requests a place, and waits for the Raft group's decision. If the space closes first, the request stays.
   */
  async book(slot: string, options: BookOptions = {}): Promise<BookingOutcome> {
    checkKeys('options', options, ['place', 'signal']);
    const { signal, ...wanted } = options;
    signal?.throwIfAborted();
    const sheetSlot = this.#slot(slot);
    const id = await this.request(sheetSlot.key, wanted);
    const { space, steps } = this.context;
    let outcome: BookingOutcome | undefined;
    try {
      const describe = () => `book() waits for ${lackedForDecision(space.runtime.driver)}`;
      await space.until(
        describe,
        () => (outcome = this.#outcome(id, sheetSlot)) !== undefined,
        signal,
        steps,
      );
    } finally {
      if ((outcome?.status ?? 'cancelled') === 'cancelled' && !space.edits.isClosed) this.cancel(id);
    }
    return outcome as BookingOutcome;
  }
  #outcome(id: string, slot: SheetSlot): BookingOutcome | undefined {
    if (this.document.map('wishes').map(id).get('withdrawn') === true) return { status: 'cancelled', id };
    const state = this.context.decisions.decisionOf(id);
    if (state?.type === 'confirmed') return { status: 'confirmed', id, place: slot.pool ? 1 : state.place };
    if (state?.type === 'taken') return { status: 'taken', id };
    if (state?.type === 'refused') return { status: 'refused', id, reason: state.reason };
    const isPending =
      (state?.type ?? 'reserved') === 'reserved' && isLive(this.document.tree(sheetTree), slot.id);
    return isPending ? undefined : { status: 'cancelled', id };
  }

  /** Like `book`, but resolves with the request's id without waiting for a decision. It works offline. */
  async request(slot: string, options: Pick<BookOptions, 'place'> = {}): Promise<string> {
    checkKeys('options', options, ['place']);
    const sheetSlot = this.#slot(slot);
    const { kind, places, resource } = sheetSlot;
    if (options.place !== undefined) {
      if (kind !== 'seats')
        throw new TypeError(`only seats have a place to choose; "${sheetSlot.title}" is of kind ${kind}`);
      checkWhole('place', options.place, 1, places);
    }
    this.run(() => this.#checkSlot(sheetSlot));
    const whenCommitted = this.#watchTransaction();
    // A member may hold some tickets in escrow, which the Raft group would report as taken.
    const client = kind === 'tickets' ? this.context.space.group?.client : undefined;
    // A claim cannot be rolled back.
    if (client && whenCommitted) await whenCommitted();
    const ticket =
      client && (await new Promise<string | undefined>(resolve => client.claim(resource, resolve)));
    if (client !== undefined) this.#checkSlot(sheetSlot);
    const { decisions, self, wallMs } = this.context;
    const random = ticket ?? crypto.getRandomValues(new Uint8Array(8));
    const { place = kind === 'slot' ? 1 : 0 } = options;
    const turn = turnAfter(this.#updateIndex().requests.values(), decisions, wallMs);
    const requestId = this.transact(document => {
      const id = addRequest(document, {
        ...self,
        who: self.name,
        slot: sheetSlot,
        place,
        wallMs,
        turn,
        random,
        waitsForTickets: true,
      });
      this.recordTitles(sheetSlot, id);
      return id;
    });
    if (whenCommitted) await whenCommitted();
    return requestId;
  }
  /** Inside a transaction, returns a function that waits for its end, and rejects if it was rolled back. */
  #watchTransaction(): (() => Promise<void>) | undefined {
    const { transactions } = this.context.space.edits;
    if (!transactions.isOpen) return undefined;
    let isCommitted = false;
    transactions.defer(() => void (isCommitted = true));
    return async () => {
      // A transaction is synchronous.
      await Promise.resolve();
      if (!isCommitted)
        throw new WorkspaceError('not-found', 'the request was dropped, since its transaction threw');
    };
  }
  #checkSlot(slot: SheetSlot): void {
    const { decisions, replica, wallMs } = this.context;
    if (isPast(slot, wallMs)) throw new WorkspaceError('past', `"${slot.title}" is over`);
    if (closingOf(this.document)) throw new WorkspaceError('past', `sign-up for "${this.title}" is closed`);
    if (replica.group?.machine?.hasRoom((slot.pool ?? slot).resource) === false) throw full();
    if (limitOf(this.document) === 0) return;
    const viewer = { deviceId: replica.deviceId, directory: this.context.directory() };
    const { left, limit } = allowanceOf(this.document, this.documentId, this.#sheet(), decisions, viewer);
    if (left === 0)
      throw new WorkspaceError('limit', `the limit of "${this.title}" is ${String(limit)} for each person`);
  }

  /** Withdraws a request or booking that is for this device's owner or that they made, and all that was booked together with it. */
  cancel(id: string): void {
    const { replica, space } = this.context;
    const request = this.#updateIndex().requests.get(id);
    const isOwn = (device: DeviceId | undefined): boolean =>
      device !== undefined && this.context.directory().isSame(device, replica.deviceId);
    if (request === undefined || !(isOwn(request.deviceId) || isOwn(request.enteredBy)))
      throw new WorkspaceError('not-found', `this device has no booking with the id "${id}"`);
    // Also on a deleted sheet, whose places stay booked.
    space.edits.run(() =>
      this.context.valuesOf(this.documentId).transact(document => {
        for (const name of new Set([id, ...request.parts])) markWithdrawn(document, name);
      }),
    );
  }

  toMarkdown(): string {
    const sheet = this.#sheet();
    const requests = new Map(sheet.requests.map(request => [request.name, request]));
    return bookingsAsMarkdown(this.title, sheet, slot =>
      confirmedOf(this.context.decisions, slot, name => requests.get(name)),
    );
  }
  /** One row for each confirmed or held place. */
  toCSV(): string {
    return csvOf(sheetTables(this.#sheet(), this.context.decisions)[1]);
  }

  /** @internal */
  protected read(): SheetSnapshot {
    const sheet = this.#sheet();
    const directory = this.context.directory();
    const requests = Map.groupBy(sheet.requests.toSorted(earlier), ({ resource }) => resource);
    const inConflict = this.#inConflict();
    const slots = sheet.slots.map(slot =>
      this.#snapshotOf(slot, requests.get(slot.resource) ?? [], directory, inConflict),
    );
    this.#slots = sameOr(this.#slots, slots);
    return {
      limit: limitOf(this.document),
      ...(closingOf(this.document) && { closed: true }),
      slots: this.#slots,
    };
  }
  /** The ids of the requests. */
  #inConflict(): ReadonlySet<string> {
    const { decisions, replica } = this.context;
    const known = replica.group?.view().conflicts ?? [];
    const conflicts = conflictsIn(this.document, this.documentId, known, resource =>
      decisions.owners(resource),
    );
    const { requests } = conflicts.length === 0 ? {} : this.#updateIndex();
    return new Set(
      conflicts.flatMap(({ wish: requestId, owner }) =>
        owner === undefined || requests?.get(requestId)?.isWithdrawn === true ? [] : [requestId, owner],
      ),
    );
  }
  /** The Raft group's decisions have no journal, so a slot with requests is always read. */
  #snapshotOf(
    slot: SheetSlot,
    requests: readonly BookingRequest[],
    directory: Directory,
    inConflict: ReadonlySet<string>,
  ): SlotSnapshot {
    const { key, title, kind, places, when } = slot;
    const known = this.#snapshots.get(key);
    if (known?.slot === slot && requests.length + known.snapshot.bookings.length === 0) return known.snapshot;
    const { decisions, replica } = this.context;
    const bookings = requests.map((request): BookingSnapshot => {
      const state = shownState(decisions, request);
      return {
        id: request.name,
        name: request.who,
        mine: directory.isSame(request.deviceId, replica.deviceId),
        status: statusOf(state, request.isWithdrawn),
        ...(inConflict.has(request.name) && { conflict: true }),
        ...(state && 'place' in state && { place: slot.pool ? 1 : state.place }),
        ...(state?.type === 'refused' && { reason: state.reason }),
      };
    });
    const snapshot = shared<Declaring<SlotSnapshot, SlotValueKey>>(known?.snapshot, {
      id: key,
      title,
      kind,
      places,
      ...(when && { time: timeOf(when) }),
      ...pickSlotValues(slot),
      bookings,
    });
    this.#snapshots.set(key, { slot, snapshot });
    return snapshot;
  }
  /** @internal */
  protected override commitments(key: string | undefined): Commitments {
    const node = nodeOf(key);
    // Only the whole sheet says which requests count for a duplicate, or for a seat of a pool.
    const isPlain =
      node === undefined || (this.#tree.parentOf(node) === 'root' && !this.#hasDuplicates(node));
    const requests = isPlain ? [...this.#updateIndex().requests.values()] : this.#sheet().requests;
    const own = requests.filter(({ resource }) => key === undefined || resource.endsWith(`/${key}`));
    const directory = own.length === 0 ? undefined : this.context.directory();
    const named = directory ? own.map(request => withPresentName(request, directory)) : [];
    return { verb: 'booked', parties: partiesOf(named, this.context.decisions) };
  }

  #sheet(): BookingSheet {
    const { document, documentId } = this;
    const directory = this.context.directory();
    const last = this.#cursor.hasChanged(document.root.crdt) ? undefined : this.#last;
    if (last?.directory.equals(directory) === true && last.sheet.isContested !== true) return last.sheet;
    const sheet = readSheet(document, documentId, directory, this.context.decisions);
    this.#last = { sheet, directory };
    return sheet;
  }
  get #tree() {
    return this.document.tree(sheetTree).crdt;
  }
  #slot(given: string): SheetSlot {
    const reference = this.present(given);
    const nodes = this.candidates(sheetTree, reference, id => this.#isSlot(id));
    // Which of the duplicates show depends on the requests.
    if (nodes.some(id => this.#hasDuplicates(id))) return pick('slot', this.#sheet().slots, reference);
    return pick(
      'slot',
      nodes.map(id => readSlot(this.document, this.documentId, id)),
      reference,
    );
  }
  /** A child of the root, or of a pool there. */
  #isSlot(id: OpId): boolean {
    const tree = this.#tree;
    const parent = tree.parentOf(id);
    if (typeof parent !== 'object') return tree.get(id, 'isPool') !== true;
    return tree.parentOf(parent) === 'root' && tree.get(parent, 'isPool') === true;
  }
  #hasDuplicates(id: OpId): boolean {
    const { when } = readSlot(this.document, this.documentId, id);
    return when !== undefined && this.#dates.of(this.#tree).find(identityOf(when)).length > 1;
  }
  #updateIndex(): RequestIndex {
    const { document, documentId } = this;
    // A fork or a key rotation replaces the document.
    if (this.#index?.document !== document) this.#index = new RequestIndex(document, documentId);
    this.#index.update();
    return this.#index;
  }
}

function checkedValues(options: Declaring<SlotOptions, SlotValueKey>): SlotValues {
  for (const [name, text] of Object.entries(options))
    if (text !== undefined && slotValues.some(({ key }) => key === name)) checkText(name, text);
  return pickSlotValues(options);
}

const full = (): WorkspaceError =>
  new WorkspaceError(
    'full',
    `a space can decide the bookings of ${String(resourcesMax)} slots, and this one has used them all`,
  );

function statusOf(state: ReturnType<typeof shownState>, isWithdrawn: boolean): BookingSnapshot['status'] {
  if (state === undefined) return isWithdrawn ? 'cancelled' : 'requested';
  if (isWithdrawn && 'place' in state) return 'cancelling';
  return state.type === 'reserved' ? 'held' : state.type;
}
