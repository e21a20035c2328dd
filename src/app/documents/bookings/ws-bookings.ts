/**
 * The screen of a booking sheet: its slots, who has them, and the outcome of each of this device's booking
 * requests. It shows *confirmed* only once the Raft group has decided so. If the devices that confirm are
 * unreachable, a notice above the slots says so.
 */
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import type { DeviceId } from '../../../base/ids.ts';
import { noReply, type SheetReply } from '../../../base/sheet-reply.ts';
import { closingOf, memberReplyOf, setMemberReply } from '../../../services/bookings/sign-up.ts';
import type { Document } from '../../../crdt/document/document.ts';
import { descriptionField } from '../description.ts';
import { enteredLines } from '../for-someone.ts';
import { addForm } from './add-form.ts';
import { Agenda, titleOf } from './agenda.ts';
import { isPast, partiesOf, isOpen } from '../../../workspace/model/sheet.ts';
import { agendaStyles } from './agenda.styles.ts';
import { allowanceOf, type Allowance } from '../../../workspace/model/allowance.ts';
import { bookForItems, cancelForItems, isOnBehalf } from './book-for.ts';
import {
  bookedCount,
  decidingLine,
  decidingOf,
  footOf,
  isLeftOut,
  optionsOf,
  lastKnownVoters,
  waitingOffers,
} from './foot.ts';
import { noPlaceList, refusedGuests, type Miss } from './no-place.ts';
import { changeReplyItems } from './change-reply.ts';
import { ownerOf, peopleOf, type NamedReply } from './people-of-slot.ts';
import { takeOffItems } from './take-off.ts';
import { isFull, joinAction, waitersOf, type WaitingState } from './waiting.ts';
import { askBeforeBooking, lateNoteOn, warningsFor } from './sign-up.ts';
import { showReply } from './shown-replies.ts';
import { tileOf } from './tile.ts';
import { tileStyles } from './tile.styles.ts';
import { cancelFor } from '../../../guests/members/on-behalf.ts';
import { replyReader } from '../../../guests/members/guest-requests.ts';
import { singleAttemptOf } from '../../../services/bookings/waiting-list.ts';
import { conflictsOf } from './take-over.ts';
import { awaitedOf, noRoomStrings, type RequestStrings } from '../../../ui/booking-strings.ts';
import { conflictsIn } from '../../../services/bookings/conflicts.ts';
import { RaftGroupController } from './raft-group-controller.ts';
import {
  placesMax,
  readShownSlots,
  readBookings,
  turnAfter,
  type SheetSlot,
  type SlotKind,
  type BookingSheet,
  type BookingRequest,
} from '../../../services/bookings/booking-sheet.ts';
import {
  addPlaces,
  addRequest,
  confirmRequest,
  joinRequests,
  dismissRequest,
  markWithdrawn,
} from '../../../services/bookings/sheet-edits.ts';
import { readersSheet } from './readers-sheet.ts';
import { Selection, type Chosen } from './selection.ts';
import { deletedOf } from './deleting.ts';
import { SheetRequests, type SlotState, type OwnRequest } from './slot-state.ts';
import type { Releasable } from '../../people/person-questions.ts';
import { icons } from '../../../ui/all-icons.ts';
import type { RaftGroupSession } from '../../session/raft-group-session.ts';
import { base, hues } from '../../../ui/base.styles.ts';
import { tell } from '../../../ui/tell.ts';
import { dialogStyles } from '../../../ui/dialog.styles.ts';
import { documentStyles } from '../../../ui/document.styles.ts';
import { pendingLine } from '../../people/who-confirms.ts';
import { strings } from './strings.ts';
import { styles } from './ws-bookings.styles.ts';
import { selfOf } from '../../people/directory.ts';
import type { Directory } from '../../../workspace/model/people.ts';
import { recordAgreed } from '../../../workspace/model/agreed.ts';
import { tracesOf } from '../rename-traces.ts';
import { DocumentScreen } from '../document-screen.ts';
import type { Edit } from '../../../workspace/model/edits.ts';
import { items, sheetOf } from './items.ts';
import { menuStrings } from '../../../ui/menu-strings.ts';
import { inGroup } from '../../../ui/ws-menu.ts';
import { editItems, takeCalendars } from '../dates/dates.ts';
import { nameOfConfirmer } from './confirming-device.ts';
import { holdersOfTickets, releaseItems } from './offline-sign-up.ts';
import { placesOf } from './places.ts';
import { askSlots } from './add-slots.ts';
import { shownTitle, fullTitle } from '../dates/local-dates.ts';
import { bookAction, isSelectable, placesText, seatControls, tileStateOf } from './place-controls.ts';
import { wholeListOf } from '../../../ui/format.ts';
import { nameOf } from '../../../ui/names.ts';
import { slotDetails, slotTextFields } from './slot-details.ts';
import { today } from '../../../ui/today.ts';

const acts: Readonly<
  Record<RequestStrings['actions'][number], (document: Document, requestId: string) => void>
> = {
  confirm: confirmRequest,
  withdraw: markWithdrawn,
  'let-go': markWithdrawn,
  cancel: markWithdrawn,
  'put-away': dismissRequest,
};

const toneIcons = { safe: icons.confirmed, waiting: icons.clock, calm: icons.clock, broken: icons.warning };

/** All that a slot's tile shows. It is rendered again only if this has changed. */
interface SlotView {
  readonly slotState: SlotState;
  readonly waiting: WaitingState;
  readonly replies: readonly NamedReply[];
  readonly waitingReplies: readonly NamedReply[];
  readonly traces: readonly string[];
  readonly isRenamed: boolean;
  readonly hasHeading: boolean;
}

@customElement('ws-bookings')
export class WsBookings extends DocumentScreen {
  static override styles = [base, hues, documentStyles, dialogStyles, styles, agendaStyles, tileStyles];

  constructor() {
    super();
    takeCalendars(this, calendar => void askSlots(this, this.editing, 1, { calendar }));
  }

  protected readonly items = items;
  @state() private kind: SlotKind = 'slot';
  #sheet: BookingSheet = { slots: [], deleted: [], requests: [] };
  /** The document has changed since `#sheet` was read. */
  #stale = true;
  /** What `#sheet` and `#requests` were read with. */
  #directory: Directory | undefined;
  #ours: readonly DeviceId[] | undefined;
  #requests = new SheetRequests(this.#sheet);
  #lateNotes = new Map<BookingRequest, string | undefined>();
  #replyTo: (requestId: string) => SheetReply = () => noReply;
  #refused: readonly Miss[] = [];
  readonly #deciding = new RaftGroupController(this);
  readonly #selection = new Selection(this);
  readonly #agenda = new Agenda(this);
  readonly #options = () => optionsOf(this, this.editing, this.#sheet, this.#requests, this.isOrganising);

  private get group(): RaftGroupSession {
    return this.session.group;
  }
  protected changed(): void {
    this.#stale = true;
  }

  reveal(key: string): void {
    const slot = this.#sheet.slots.find(one => one.key === key);
    if (slot === undefined) return;
    this.#agenda.include(slot);
    this.performUpdate();
    const found = this.renderRoot.querySelector<HTMLElement>(`[data-key="${key}"]`);
    found?.scrollIntoView({ block: 'nearest' });
    found?.focus();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    super.willUpdate(changed);
    if (changed.has('documentId')) this.#selection.end();
    const { group } = this;
    const { directory } = this.viewer;
    this.#deciding.follow(group);
    // The Raft group causes an update once a second; the requests are not re-read for that.
    this.#stale ||= this.#sheet.isContested === true;
    if (!this.#stale && group.ours === this.#ours && directory === this.#directory) return;
    this.#stale = false;
    this.#ours = group.ours;
    this.#directory = directory;
    this.#sheet = sheetOf(this.session, this.documentId, directory);
    this.#requests = new SheetRequests(this.#sheet, this.#ours);
    this.#lateNotes = new Map(
      this.#sheet.requests.map(request => [
        request,
        request.isWithdrawn ? undefined : lateNoteOn(this.editing, request),
      ]),
    );
    this.#replyTo = replyReader(this.editing.values.document);
    this.#refused = refusedGuests(this.editing.values.document, this.#sheet);
  }

  #edit(edits: (document: Document) => void): void {
    this.editing.values.transact(edits);
  }
  #request(slot: SheetSlot, place: number, isHeld = false): void {
    this.#ask([{ slot, place }], isHeld);
  }
  #ask(chosen: readonly Chosen[], isHeld = false): void {
    const warnings = this.#warningsFor(chosen.map(({ slot }) => slot));
    askBeforeBooking(this.editing, warnings, reply =>
      this.editing.apply(this.#asking(chosen, isHeld, reply)),
    );
  }
  #warningsFor(chosen: readonly SheetSlot[]): string[] {
    const { document } = this.editing.values;
    const { waiting } = allowanceOf(document, this.documentId, this.#sheet, this.group, this.viewer);
    return warningsFor(
      chosen,
      this.#sheet.slots.filter(slot => this.#isMine(slot, waiting)),
    );
  }
  /** This person has it, has asked for it, or waits for it. */
  #isMine(slot: SheetSlot, waiting: Allowance['waiting']): boolean {
    return (
      this.#requests
        .for(slot)
        .some(request => this.#requests.isMine(request.name) && isOpen(request, this.group)) ||
      waiting.get(slot.resource)?.some(({ isMine }) => isMine) === true
    );
  }
  /**
   * Several places are one joint booking. Undoing a request cancels it. Undoing that asks again, and
   * someone else may have been quicker.
   */
  #asking(chosen: readonly Chosen[], isHeld: boolean, reply: SheetReply, name?: string): Edit {
    return document => {
      if (closingOf(document) !== undefined) return undefined;
      const { deviceId, name: who, colour } = selfOf(this.session);
      const isJoint = chosen.length > 1;
      const wallMs = Date.now();
      const turn = turnAfter(this.#sheet.requests, this.group, wallMs);
      const requestIds = chosen.map(({ slot, place }) => {
        const random = name ?? crypto.getRandomValues(new Uint8Array(8));
        const own = { deviceId, who, colour, random, wallMs, turn, waitsForTickets: true };
        const requestId = addRequest(document, { ...own, slot, place, isHeld: isHeld || isJoint });
        recordAgreed(document, slot.id, requestId, this.editing.title(slot.id).read());
        recordAgreed(document, undefined, requestId, this.editing.title().read());
        setMemberReply(document, requestId, reply);
        return requestId;
      });
      if (isJoint) joinRequests(document, requestIds);
      return this.#cancelling(requestIds[0] ?? '');
    };
  }
  /** With all that is booked together with it. */
  #cancelling(name: string): Edit {
    return document => {
      const { slots, deleted, requests } = readBookings(document, this.documentId);
      const request = requests.find(one => one.name === name);
      if (request === undefined || request.isWithdrawn) return undefined;
      const all = requests.filter(one => one === request || request.parts.includes(one.name));
      for (const one of all) (one.enteredBy === undefined ? markWithdrawn : cancelFor)(document, one.name);
      const chosen = all.flatMap(({ resource, place }) =>
        [...slots, ...deleted].filter(one => one.resource === resource).map(slot => ({ slot, place })),
      );
      return this.#asking(chosen, request.isHeld && !request.isWanted, memberReplyOf(document, name));
    };
  }

  /** A ticket that this device has booked ahead is issued at once, even offline. */
  #bookTicket(slot: SheetSlot): void {
    askBeforeBooking(this.editing, this.#warningsFor([slot]), reply =>
      this.group.takeTicket(slot.resource, name =>
        this.editing.apply(this.#asking([{ slot, place: 0 }], false, reply, name)),
      ),
    );
  }

  /** Releases another device's bookings. The releasing device signs that. */
  #release(slot: SheetSlot, bookings: readonly Releasable[]): void {
    const withdraw = (requestId: string, release?: Uint8Array): void =>
      this.#edit(document => markWithdrawn(document, requestId, release));
    tell(this, 'person-asked', { type: 'release', title: fullTitle(slot), bookings, withdraw });
  }

  // ── What is shown ──────────────────────────────────────────────────────────────────────────────

  #menu(slotState: SlotState, waiting: WaitingState, hasRoom: boolean): TemplateResult {
    const { slot, owners } = slotState;
    const { kind, places } = slot;
    const releasable = owners.filter(
      ({ name, isReleasable }) => isReleasable && !isOnBehalf(this.editing.values.document, name),
    );
    const entries = () => [
      // For numbered seats, any free one. Which one is shown once it is held.
      {
        label: kind === 'slot' ? strings.hold : strings.holdOne,
        disabled: !hasRoom || owners.length >= places,
        run: () => this.#request(slot, kind === 'slot' ? 1 : 0, true),
      },
      ...changeReplyItems(this.editing, slotState, waiting, this.#requests),
      ...(this.isOrganising ? bookForItems(this, this.editing, slotState, waiting) : []),
      ...cancelForItems(this.editing, slotState, waiting, this.#requests, this.isOrganising),
      ...takeOffItems(this.editing, slot, waiting),
      ...(kind === 'slot' || places >= placesMax || !this.isOrganising
        ? []
        : [
            {
              label: strings.onePlaceMore,
              run: () => this.#edit(document => addPlaces(document, slot, 1)),
            },
          ]),
      ...(releasable.length === 0
        ? []
        : [{ label: strings.release, run: () => this.#release(slot, releasable) }]),
      ...(this.isOrganising ? releaseItems(this.editing, slotState) : []),
      ...(this.isOrganising
        ? inGroup(
            menuStrings.change,
            editItems(
              this,
              {
                editing: this.editing,
                item: slot,
                items: this.#sheet.slots,
                nameLabel: strings.slot,
                warnsOfOverlap: true,
                places: placesOf(this.editing, slot, this.#requests),
                texts: slotTextFields(this.editing, slot),
              },
              () => void this.rename(slot.id),
            ),
          )
        : []),
    ];
    const items = () => entries().map(item => ({ group: menuStrings.bookings, ...item }));
    return html`<ws-menu label=${strings.more(fullTitle(slot))} .items=${items}>${icons.more}</ws-menu>`;
  }

  #own(
    slot: SheetSlot,
    { name, place, tone, words: text, more, actions, together, forecast }: OwnRequest,
  ): TemplateResult {
    const title = fullTitle(slot);
    const isSeat = slot.kind === 'seats' && place > 0;
    return html`<p class="wish ${tone}">
        <span class="words" title=${more ?? nothing}
          >${toneIcons[tone]}${isSeat ? `${strings.seat(place)}: ` : ''}${text}</span
        >
        ${together.length === 0 ? nothing : html`<span class="with">${strings.together[tone === 'broken' ? 'neither' : 'with'](wholeListOf(together))}</span>`}
        ${actions.map(action => {
          const does = acts[action];
          const label =
            together.length > 0 && does === markWithdrawn ? strings.together.cancel : strings.acts[action];
          return html`<button
            type="button"
            class="button ${action === 'confirm' ? 'primary' : 'quiet'}"
            aria-label="${label}: ${title}${isSeat ? `, ${strings.seat(place)}` : ''}"
            @click=${() => {
              if (does !== markWithdrawn) this.#edit(document => does(document, name));
              else if (
                name.startsWith(this.session.deviceId) ||
                isOnBehalf(this.editing.values.document, name)
              )
                this.editing.apply(this.#cancelling(name));
              else this.#release(slot, [{ name }]);
            }}
          >
            ${label}
          </button>`;
        })}
      </p>
      ${forecast && html`<p class="others">${strings.forecast[forecast]}</p>`}`;
  }

  /** Of requests or waiting list entries. */
  #repliesOf(people: readonly { readonly name: string; readonly who: string }[]): NamedReply[] {
    return people.flatMap(({ name, who }) => {
      const reply = showReply(this.editing.values.document, this.#replyTo(singleAttemptOf(name) ?? name));
      return reply ? { name, who, ...reply } : [];
    });
  }

  #renderSlot({
    slotState,
    waiting,
    replies,
    waitingReplies,
    traces,
    isRenamed,
    hasHeading,
  }: SlotView): TemplateResult {
    const { editing } = this;
    const { slot, owners, requests } = slotState;
    const { kind } = slot;
    const hasNoPlace = isFull(slotState, waiting);
    // Free places go to the waiting list first.
    const isAwaited = hasNoPlace && waiting.waiters.length > 0;
    const offered = { ...slotState, hasRoom: slotState.hasRoom && waiting.mayAsk && !isAwaited };
    const book = (place: number): void => this.#request(slot, place);
    const action = hasNoPlace
      ? joinAction(editing, slotState, waiting, () => this.#warningsFor([slot]))
      : bookAction(offered, () => (kind === 'tickets' ? this.#bookTicket(slot) : book(1)));
    const hasCheckbox = isSelectable(offered, this.#selection);
    const owner = kind === 'slot' ? owners[0] : undefined;
    return tileOf(slot, {
      state: tileStateOf(slotState, hasNoPlace),
      title: isRenamed ? this.renameField(slot.id, strings.slot) : titleOf(slot, hasHeading),
      places: hasCheckbox ? '' : placesText(slotState, hasNoPlace),
      control: hasCheckbox ? this.#selection.checkbox(slot) : owner && ownerOf(owner, replies),
      action: hasCheckbox || isRenamed ? undefined : action,
      menu: this.#menu(slotState, waiting, offered.hasRoom),
      details: html`${slotDetails(slot)}
        ${kind === 'seats' ? seatControls(offered, this.#selection, book) : nothing}
        ${peopleOf(slotState, replies)} ${traces.map(trace => html`<p class="trace">${trace}</p>`)}
        <div class="own" aria-live="polite">${requests.map(request => this.#own(slot, request))}</div>
        <div aria-live="polite">${waitersOf(editing, slot, waiting, waitingReplies)}</div>`,
    });
  }

  /** Without a slot: for the sheet's own title. */
  #traces(slot?: SheetSlot): readonly string[] {
    const requests = slot === undefined ? this.#sheet.requests : this.#requests.for(slot);
    const { document } = this.editing.values;
    const clashing = slot ? this.#requests.clashesWith(slot, this.group) : [];
    const over =
      slot && requests.length > slot.places
        ? this.#requests.confirmedOf(slot, this.group).size - slot.places
        : 0;
    return tracesOf(
      document,
      slot ?? { title: this.name },
      partiesOf(requests, this.group),
      'booked',
      this.viewer,
    ).concat(
      clashing.length > 0 ? strings.clash(wholeListOf(clashing.map(nameOf))) : [],
      over > 0 ? strings.overbooked(over) : [],
      slot ? this.#overlaps(slot) : [],
      slot
        ? requests.flatMap(request =>
            isOpen(request, this.group) ? (this.#lateNotes.get(request) ?? []) : [],
          )
        : [],
    );
  }
  /** The tile of a slot with one place has no list of people, so the sheet says who entered them. */
  #singleOwners(): BookingRequest[] {
    return this.#sheet.slots
      .flatMap(slot => (slot.kind === 'slot' && !isPast(slot) ? this.#requests.for(slot) : []))
      .filter(request => isOpen(request, this.group));
  }
  #overlaps(slot: SheetSlot): string[] {
    const requests = this.#requests;
    return requests.overlapping(slot).flatMap(other => {
      const names = [...requests.confirmedOf(other, this.group).values()].flatMap(
        name => requests.whoOf(name) ?? [],
      );
      return names.length > 0 || this.isOrganising
        ? strings.overlap(shownTitle(other), wholeListOf(names.map(nameOf)))
        : [];
    });
  }

  override render(): TemplateResult {
    const hasOptions = this.isOrganising || (!this.isReader && this.#sheet.slots.some(({ when }) => when));
    const isClosed = closingOf(this.editing.values.document) !== undefined;
    const menu = html`<ws-menu ?hidden=${!hasOptions} label=${strings.options} .items=${this.#options}
      >${icons.settings}</ws-menu
    >`;
    const summary = this.isReader
      ? ''
      : strings.booked(bookedCount(this.#sheet, this.#requests, this.session));
    const title = html`${this.titleField(strings.sheetName, strings.placeholder)} ${this.tools(summary, menu)}
    ${descriptionField(this.editing, this.isOrganising)}
    ${isClosed ? html`<p class="full"><strong>${strings.closing.closed.sentence}</strong> ${strings.closing.closed.detail}</p>` : nothing}
    ${this.#traces().map(trace => html`<p class="trace">${trace}</p>`)}`;
    if (this.isReader) return readersSheet(title, this.#sheet, this.group, this.#agenda);
    const { editing, group, documentId } = this;
    const { document } = editing.values;
    const { slots } = this.#sheet;
    const { view } = this.#deciding;
    const deciding = decidingOf(this.session);
    // A new epoch gives a booking its place again if that is still free (AGREE32).
    const decided = (view?.conflicts ?? []).filter(({ wish, place, owner }) => {
      const decision = group.decisionOf(wish) ?? { type: 'confirmed', place };
      return owner !== undefined || decision.type !== 'confirmed' || decision.place !== place;
    });
    const conflicts = conflictsIn(document, documentId, decided, resource => group.owners(resource));
    const awaited = awaitedOf(
      view,
      deviceId => nameOfConfirmer(this.session, deviceId),
      lastKnownVoters(this.session),
    );
    const { limit, left, over, waiting } = allowanceOf(document, documentId, this.#sheet, group, this.viewer);
    const singleOwners = this.#singleOwners();
    const takesRequests = !isClosed && !isLeftOut(this.session);
    const hasForecast = view?.decides !== true && this.session.hasAllRequests(documentId);
    const stateOf = (slot: SheetSlot): SlotState => {
      const slotState = this.#requests.stateOf(slot, group, view, awaited, held =>
        holdersOfTickets(this.session, held),
      );
      return hasForecast
        ? this.#requests.withForecasts(slotState, group, waiting.get(slot.resource)?.length ?? 0)
        : slotState;
    };
    return html`<div class="sheet">
      ${title}
      <div role="status">
        ${deciding.isUrgent ? decidingLine(deciding) : nothing}${pendingLine(this.session)}
      </div>
      ${deciding.isUrgent ? waitingOffers(this.session) : nothing}
      ${limit === 0 || isClosed ? nothing : html`<p class="promise">${strings.limit.line(limit, left)}</p>`}
      ${over.map(({ who, count }) => html`<p class="trace">${strings.limit.over(who, count)}</p>`)}
      ${group.hasRoom('') ? nothing : html`<p class="full">${noRoomStrings}</p>`}
      ${this.isOrganising ? noPlaceList(document, this.#sheet, this.#refused, group, this.viewer.directory) : nothing}
      ${this.#agenda.render(slots, {
        tools: this.isOrganising
          ? html`<button type="button" class="button" @click=${() => void askSlots(this, editing, 1)}>
              ${strings.add.dates}
            </button>`
          : undefined,
        isMine: slot => this.#isMine(slot, waiting),
        isUndecided: slot =>
          this.#requests
            .for(slot)
            .some(request => isOpen(request, group) && group.decisionOf(request.name) === undefined),
        ownersOf: slot => stateOf(slot).owners,
        tile: (slot, hasHeading) => {
          const waiters = waiting.get(slot.resource) ?? [];
          const open = this.#requests.for(slot).filter(request => isOpen(request, group));
          const people = [...(slot.kind === 'slot' ? [] : open), ...waiters];
          const slotView: SlotView = {
            slotState: stateOf(slot),
            waiting: { waiters, mayAsk: takesRequests && left > 0 && !isPast(slot) },
            replies: this.#repliesOf(open),
            waitingReplies: this.#repliesOf(waiters),
            traces: [
              ...this.#traces(slot),
              ...enteredLines(
                document,
                people.map(({ deviceId }) => deviceId),
                this.viewer.directory,
                slot.kind === 'slot' ? [] : open,
              ),
            ],
            isRenamed: this.isRenaming(slot.key),
            hasHeading,
          };
          // A click changes one of up to two thousand tiles.
          return guard([JSON.stringify([slotView, this.#selection.placesOf(slot)]), today()], () =>
            this.#renderSlot(slotView),
          );
        },
      })}
      ${enteredLines(
        document,
        singleOwners.map(({ deviceId }) => deviceId),
        this.viewer.directory,
        singleOwners,
      ).map(line => html`<p class="trace">${line}</p>`)}
      ${takesRequests ? this.#selection.bar(slots, left, chosen => this.#ask(chosen)) : nothing}
      ${this.isOrganising ? addForm(this, editing, this.kind, kind => (this.kind = kind)) : nothing}
      ${deletedOf(this.#sheet, this.#requests, group, editing)}
      ${conflictsOf(conflicts, conflicts.length === 0 ? [] : readShownSlots(document, documentId), name => this.#requests.whoOf(name))}
      ${footOf(editing, this.#sheet, this.#requests, deciding)} ${this.deletedItems()}
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-bookings': WsBookings;
  }
}
