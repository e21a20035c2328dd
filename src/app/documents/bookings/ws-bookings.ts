/**
 * A booking sheet: what there is, whose it is, and what became of each wish of this device. It says
 * *confirmed* when the group has said so and never before. If the devices that confirm
 * are out of reach, it says so above the lines.
 */
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import type { DeviceId } from '../../../base/ids.ts';
import type { SheetReply } from '../../../base/sheet-reply.ts';
import { closingOf, memberReplyOf, setMemberReply } from '../../../services/bookings/sign-up.ts';
import type { Document } from '../../../crdt/document/document.ts';
import { descriptionField } from '../description.ts';
import { addForm } from './add-form.ts';
import { Agenda, titleOf } from './agenda.ts';
import { isPast, partiesOf, isOpen } from '../../../workspace/model/sheet.ts';
import { agendaStyles } from './agenda.styles.ts';
import { allowanceOf, type Allowance } from '../../../workspace/model/allowance.ts';
import { bookForItems, cancelForItems, isGuestWish } from './book-for.ts';
import {
  bookedCount,
  decidingLine,
  decidingOf,
  footOf,
  optionsOf,
  founderName,
  waitingOffers,
} from './foot.ts';
import { noPlaceList, refusedGuests, type Miss } from './no-place.ts';
import { holdersOf, joinButton, joinItems, waitersOf, type Standing } from './people-of-slot.ts';
import { askBeforeBooking, notesOn, warningsFor } from './sign-up.ts';
import { conflictsOf } from './take-over.ts';
import { awaitedOf, noRoomWords, type WishWords } from '../../../ui/booking-strings.ts';
import { conflictsIn } from '../../../services/bookings/conflicts.ts';
import { GroupController } from './raft-group-controller.ts';
import {
  addPlaces,
  addWish,
  confirmWish,
  joinWishes,
  placesMax,
  putAwayWish,
  readBookables,
  readBookings,
  turnAfter,
  withdrawWish,
  type Bookable,
  type BookableKind,
  type BookingSheet,
  type Wish,
} from '../../../services/bookings/booking-sheet.ts';
import { briefOf, readersSheet } from './readers-sheet.ts';
import { Selection, type Chosen } from './selection.ts';
import { deletedOf } from './deleting.ts';
import { Wishes, type Line, type OwnWish } from './slot-state.ts';
import type { Releasable } from '../../people/person-questions.ts';
import { icons } from '../../../ui/all-icons.ts';
import type { GroupSession } from '../../session/raft-group-session.ts';
import { base, hues } from '../../../ui/base.styles.ts';
import { tell } from '../../../ui/tell.ts';
import { dialogStyles } from '../../../ui/dialog.styles.ts';
import { documentStyles } from '../../../ui/document.styles.ts';
import { pendingLine } from '../../people/who-confirms.ts';
import { words } from './strings.ts';
import { styles } from './ws-bookings.styles.ts';
import { selfOf } from '../../people/directory.ts';
import type { Directory } from '../../../workspace/model/people.ts';
import { recordAgreed } from '../../../workspace/model/agreed.ts';
import { tracesOf } from '../rename-traces.ts';
import { DocumentScreen } from '../document-screen.ts';
import type { Edit } from '../../../workspace/model/edits.ts';
import { items, sheetOf } from './items.ts';
import '../../people/ws-avatar.ts';
import { menuWords } from '../../../ui/menu-strings.ts';
import { inGroup } from '../../../ui/ws-menu.ts';
import { editItems, takeCalendars } from '../dates/dates.ts';
import { nameOfConfirmer } from './confirming-device.ts';
import { holdersOfTickets, releaseItems } from './offline-sign-up.ts';
import { placesOf } from './places.ts';
import { askSlots } from './add-slots.ts';
import { shownTitle, fullTitle } from '../dates/local-dates.ts';
import { seatControls, slotControl, ticketControl } from './place-controls.ts';
import { wholeListOf } from '../../../ui/format.ts';
import { nameOf } from '../../../ui/names.ts';
import { slotDetails, slotTextFields } from './slot-details.ts';

const acts: Readonly<Record<WishWords['actions'][number], (document: Document, wish: string) => void>> = {
  confirm: confirmWish,
  withdraw: withdrawWish,
  'let-go': withdrawWish,
  cancel: withdrawWish,
  'put-away': putAwayWish,
};

@customElement('ws-bookings')
export class WsBookings extends DocumentScreen {
  static override styles = [base, hues, documentStyles, dialogStyles, styles, agendaStyles];

  constructor() {
    super();
    takeCalendars(this, calendar => void askSlots(this, this.editing, 1, { calendar }));
  }

  protected readonly items = items;
  @state() private kind: BookableKind = 'slot';
  #sheet: BookingSheet = { bookables: [], deleted: [], wishes: [] };
  /** The document has changed since `#sheet` was read. */
  #stale = true;
  /** What `#sheet` and `#wishes` were read with. */
  #directory: Directory | undefined;
  #ours: readonly DeviceId[] | undefined;
  #wishes = new Wishes(this.#sheet);
  #notes = new Map<Wish, readonly string[]>();
  #refused: readonly Miss[] = [];
  readonly #deciding = new GroupController(this);
  readonly #selection = new Selection(this);
  readonly #agenda = new Agenda(this);
  readonly #options = () => optionsOf(this, this.editing, this.#sheet, this.#wishes, this.isOrganising);

  private get group(): GroupSession {
    return this.session.group;
  }
  protected changed(): void {
    this.#stale = true;
  }

  reveal(key: string): void {
    const bookable = this.#sheet.bookables.find(one => one.key === key);
    if (bookable === undefined) return;
    this.#agenda.include(bookable);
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
    // The group causes an update once a second; no wish is read again for that.
    this.#stale ||= this.#sheet.isContested === true;
    if (!this.#stale && group.ours === this.#ours && directory === this.#directory) return;
    this.#stale = false;
    this.#ours = group.ours;
    this.#directory = directory;
    this.#sheet = sheetOf(this.session, this.documentId, directory);
    this.#wishes = new Wishes(this.#sheet, this.#ours);
    this.#notes = new Map(
      this.#sheet.wishes.map(wish => [wish, wish.isWithdrawn ? [] : notesOn(this.editing, wish)]),
    );
    this.#refused = refusedGuests(this.editing.values.document, this.#sheet);
  }

  #edit(edits: (document: Document) => void): void {
    this.editing.values.transact(edits);
  }
  #wish(bookable: Bookable, place: number, isHeld = false): void {
    this.#ask([{ bookable, place }], isHeld);
  }
  #ask(chosen: readonly Chosen[], isHeld = false): void {
    const warnings = this.#warningsFor(chosen.map(({ bookable }) => bookable));
    askBeforeBooking(this.editing, warnings, reply =>
      this.editing.apply(this.#asking(chosen, isHeld, reply)),
    );
  }
  #warningsFor(chosen: readonly Bookable[]): string[] {
    const { document } = this.editing.values;
    const { waiting } = allowanceOf(document, this.documentId, this.#sheet, this.group, this.viewer);
    return warningsFor(
      chosen,
      this.#sheet.bookables.filter(bookable => this.#isMine(bookable, waiting)),
    );
  }
  /** This person has it, has asked for it, or waits for it. */
  #isMine(bookable: Bookable, waiting: Allowance['waiting']): boolean {
    return (
      this.#wishes.for(bookable).some(wish => this.#wishes.isMine(wish.name) && isOpen(wish, this.group)) ||
      waiting.get(bookable.resource)?.some(({ isMine }) => isMine) === true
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
      const turn = turnAfter(this.#sheet.wishes, this.group, wallMs);
      const wishes = chosen.map(({ bookable, place }) => {
        const random = name ?? crypto.getRandomValues(new Uint8Array(8));
        const own = { deviceId, who, colour, random, wallMs, turn, waitsForTickets: true };
        const wish = addWish(document, { ...own, bookable, place, isHeld: isHeld || isJoint });
        recordAgreed(document, bookable.id, wish, this.editing.title(bookable.id).read());
        recordAgreed(document, undefined, wish, this.editing.title().read());
        setMemberReply(document, wish, reply);
        return wish;
      });
      if (isJoint) joinWishes(document, wishes);
      return this.#cancelling(wishes[0] ?? '');
    };
  }
  /** With all that is booked together with it. */
  #cancelling(name: string): Edit {
    return document => {
      const { bookables, deleted, wishes } = readBookings(document, this.documentId);
      const wish = wishes.find(one => one.name === name);
      if (wish === undefined || wish.isWithdrawn) return undefined;
      const all = wishes.filter(one => one === wish || wish.parts.includes(one.name));
      for (const one of all) withdrawWish(document, one.name);
      const chosen = all.flatMap(({ resource, place }) =>
        [...bookables, ...deleted]
          .filter(one => one.resource === resource)
          .map(bookable => ({ bookable, place })),
      );
      return this.#asking(chosen, wish.isHeld && !wish.isWanted, memberReplyOf(document, name));
    };
  }

  /** A ticket that this device has in hand is given out at once, also by a device alone. */
  #take(bookable: Bookable): void {
    askBeforeBooking(this.editing, this.#warningsFor([bookable]), reply =>
      this.group.take(bookable.resource, name =>
        this.editing.apply(this.#asking([{ bookable, place: 0 }], false, reply, name)),
      ),
    );
  }

  /** What another device has booked: who gives it up signs that. */
  #release(bookable: Bookable, bookings: readonly Releasable[]): void {
    const withdraw = (wish: string, release?: Uint8Array): void =>
      this.#edit(document => withdrawWish(document, wish, release));
    tell(this, 'person-asked', { type: 'release', title: fullTitle(bookable), bookings, withdraw });
  }

  // ── What is shown ──────────────────────────────────────────────────────────────────────────────

  #menu(line: Line, standing: Standing, hasRoom: boolean): TemplateResult {
    const { bookable, owners } = line;
    const { kind, places } = bookable;
    const releasable = owners.filter(({ name, isReleasable }) => isReleasable && !isGuestWish(name));
    const entries = () => [
      // Of numbered places any that is free; which, is said when it is held.
      {
        label: kind === 'slot' ? words.hold : words.holdOne,
        disabled: !hasRoom || owners.length >= places,
        run: () => this.#wish(bookable, kind === 'slot' ? 1 : 0, true),
      },
      ...joinItems(this.editing, line, standing, () => this.#warningsFor([bookable])),
      ...(this.isOrganising ? bookForItems(this, this.editing, line, standing) : []),
      ...cancelForItems(this.editing, line, standing, this.#wishes, this.isOrganising),
      ...(kind === 'slot' || places >= placesMax || !this.isOrganising
        ? []
        : [
            {
              label: words.onePlaceMore,
              run: () => this.#edit(document => addPlaces(document, bookable, 1)),
            },
          ]),
      ...(releasable.length === 0
        ? []
        : [{ label: words.release, run: () => this.#release(bookable, releasable) }]),
      ...(this.isOrganising ? releaseItems(this.editing, line) : []),
      ...(this.isOrganising
        ? inGroup(
            menuWords.change,
            editItems(
              this,
              {
                editing: this.editing,
                item: bookable,
                items: this.#sheet.bookables,
                nameLabel: words.bookable,
                warnsOfOverlap: true,
                places: placesOf(this.editing, bookable, this.#wishes),
                texts: slotTextFields(this.editing, bookable),
              },
              () => void this.rename(bookable.id),
            ),
          )
        : []),
    ];
    const items = () => entries().map(item => ({ group: menuWords.bookings, ...item }));
    return html`<ws-menu label=${words.more(fullTitle(bookable))} .items=${items}>${icons.more}</ws-menu>`;
  }

  #own(
    bookable: Bookable,
    { name, place, tone, words: said, more, actions, together, forecast }: OwnWish,
  ): TemplateResult {
    const title = fullTitle(bookable);
    const isSeat = bookable.kind === 'seats' && place > 0;
    return html`<p class="wish ${tone}">
        <span class="dot" aria-hidden="true"></span
        ><span class="words" title=${more ?? nothing}>${isSeat ? `${words.seat(place)}: ` : ''}${said}</span>
        ${together.length === 0 ? nothing : html`<span class="with">${words.together[tone === 'broken' ? 'neither' : 'with'](wholeListOf(together))}</span>`}
        ${actions.map(action => {
          const does = acts[action];
          const label =
            together.length > 0 && does === withdrawWish ? words.together.cancel : words.acts[action];
          return html`<button
            type="button"
            class="button ${action === 'confirm' ? 'primary' : 'quiet'}"
            aria-label="${label}: ${title}${isSeat ? `, ${words.seat(place)}` : ''}"
            @click=${() => {
              if (does !== withdrawWish) this.#edit(document => does(document, name));
              else if (name.startsWith(this.session.deviceId)) this.editing.apply(this.#cancelling(name));
              else this.#release(bookable, [{ name }]);
            }}
          >
            ${label}
          </button>`;
        })}
      </p>
      ${forecast && html`<p class="others">${words.forecast[forecast]}</p>`}`;
  }

  #line(line: Line, standing: Standing, isRenamed: boolean, traces: readonly string[]): TemplateResult {
    const { bookable, owners, wishes } = line;
    const { kind, places } = bookable;
    // Free places go to the waiting list first.
    const isAwaited = standing.waiters.length > 0 && owners.length + standing.waiters.length >= places;
    const book = (place: number): void => this.#wish(bookable, place);
    const offered = { ...line, hasRoom: line.hasRoom && standing.mayAsk && !isAwaited };
    return html`<li class="bookable" data-key=${bookable.key} tabindex="-1">
      <div class="line">
        ${isRenamed ? this.renameField(bookable.id, words.bookable) : titleOf(bookable)}
        ${line.hasRoom ? nothing : html`<span class="left">${words.full}</span>`}
        ${joinButton(this.editing, line, standing, () => this.#warningsFor([bookable]))}
        ${kind === 'slot' ? slotControl(offered, isAwaited, this.#selection, book) : nothing}
        ${kind === 'tickets' ? ticketControl(offered, () => this.#take(bookable)) : nothing}
        ${
          kind === 'seats'
            ? html`<span class="left">${words.free(Math.max(0, places - owners.length), places)}</span>`
            : nothing
        }
        ${this.#menu(line, standing, offered.hasRoom)}
      </div>
      ${slotDetails(bookable)} ${kind === 'seats' ? seatControls(offered, this.#selection, book) : nothing}
      ${holdersOf(line)} ${traces.map(trace => html`<p class="trace">${trace}</p>`)}
      ${line.others.map(said => html`<p class="others">${said}</p>`)}
      <div aria-live="polite">
        ${wishes.map(wish => this.#own(bookable, wish))}${waitersOf(this.editing, bookable, standing)}
      </div>
    </li>`;
  }

  /** Without a bookable: of the sheet's own title. */
  #traces(bookable?: Bookable): readonly string[] {
    const wishes = bookable === undefined ? this.#sheet.wishes : this.#wishes.for(bookable);
    const { document } = this.editing.values;
    const clashing = bookable ? this.#wishes.clashesWith(bookable, this.group) : [];
    const over =
      bookable && wishes.length > bookable.places
        ? this.#wishes.confirmedOf(bookable, this.group).size - bookable.places
        : 0;
    return tracesOf(
      document,
      bookable ?? { title: this.name },
      partiesOf(wishes, this.group),
      'booked',
      this.viewer,
    ).concat(
      clashing.length > 0 ? words.clash(wholeListOf(clashing.map(nameOf))) : [],
      over > 0 ? words.overbooked(over) : [],
      bookable ? this.#overlaps(bookable) : [],
      bookable
        ? wishes.flatMap(wish => this.#notes.get(wish)?.filter(() => isOpen(wish, this.group)) ?? [])
        : [],
    );
  }
  #overlaps(bookable: Bookable): string[] {
    const wishes = this.#wishes;
    return wishes.overlapping(bookable).flatMap(other => {
      const names = [...wishes.confirmedOf(other, this.group).values()].flatMap(
        name => wishes.whoOf(name) ?? [],
      );
      return names.length > 0 || this.isOrganising
        ? words.overlap(shownTitle(other), wholeListOf(names.map(nameOf)))
        : [];
    });
  }

  override render(): TemplateResult {
    const hasOptions =
      this.isOrganising || (!this.isReader && this.#sheet.bookables.some(({ when }) => when));
    const isClosed = closingOf(this.editing.values.document) !== undefined;
    const menu = html`<ws-menu ?hidden=${!hasOptions} label=${words.options} .items=${this.#options}
      >${icons.settings}</ws-menu
    >`;
    const summary = this.isReader ? '' : words.booked(bookedCount(this.#sheet, this.#wishes, this.session));
    const title = html`${this.titleField(words.sheetName, words.placeholder)} ${this.tools(summary, menu)}
    ${descriptionField(this.editing, this.isOrganising)}
    ${isClosed ? html`<p class="full"><strong>${words.closing.closed.sentence}</strong> ${words.closing.closed.detail}</p>` : nothing}
    ${this.#traces().map(trace => html`<p class="trace">${trace}</p>`)}`;
    if (this.isReader) return readersSheet(title, this.#sheet, this.group, this.#agenda);
    const { editing, group, documentId } = this;
    const { document } = editing.values;
    const { bookables } = this.#sheet;
    const { view } = this.#deciding;
    const deciding = decidingOf(this.session);
    const conflicts = conflictsIn(document, documentId, view?.conflicts ?? [], resource =>
      group.owners(resource),
    );
    const awaited = awaitedOf(
      view,
      deviceId => nameOfConfirmer(this.session, deviceId),
      founderName(this.session),
    );
    const { limit, left, over, waiting } = allowanceOf(document, documentId, this.#sheet, group, this.viewer);
    const hasForecast = view?.decides !== true && this.session.hasAllRequests?.(documentId) === true;
    const lineOf = (bookable: Bookable): Line => {
      const line = this.#wishes.lineOf(bookable, group, view, awaited, held =>
        holdersOfTickets(this.session, held),
      );
      return hasForecast
        ? this.#wishes.withForecasts(line, group, waiting.get(bookable.resource)?.length ?? 0)
        : line;
    };
    return html`<div class="sheet">
      ${title}
      <div role="status">
        ${deciding.isUrgent ? decidingLine(deciding) : nothing}${pendingLine(this.session)}
      </div>
      ${deciding.isUrgent ? waitingOffers(this.session) : nothing}
      ${limit === 0 || isClosed ? nothing : html`<p class="promise">${words.limit.line(limit, left)}</p>`}
      ${over.map(({ who, count }) => html`<p class="trace">${words.limit.over(who, count)}</p>`)}
      ${group.hasRoom('') ? nothing : html`<p class="full">${noRoomWords}</p>`}
      ${this.isOrganising ? noPlaceList(document, this.#sheet, this.#refused, group, this.viewer.directory) : nothing}
      ${this.#agenda.render(bookables, {
        tools: this.isOrganising
          ? html`<button type="button" class="button" @click=${() => void askSlots(this, editing, 1)}>
              ${words.add.dates}
            </button>`
          : undefined,
        isMine: bookable => this.#isMine(bookable, waiting),
        isUndecided: bookable =>
          this.#wishes.for(bookable).some(wish => isOpen(wish, group) && group.wish(wish.name) === undefined),
        brief: bookable => briefOf(bookable, lineOf(bookable).owners),
        line: bookable => {
          const [line, traces] = [lineOf(bookable), this.#traces(bookable)];
          const standing = {
            waiters: waiting.get(bookable.resource) ?? [],
            mayAsk: !isClosed && left > 0 && !isPast(bookable),
          };
          const isRenamed = this.isRenaming(bookable.key);
          // Of two thousand lines a click changes one.
          return guard(
            [JSON.stringify([line, standing, traces, this.#selection.placesOf(bookable)]), isRenamed],
            () => this.#line(line, standing, isRenamed, traces),
          );
        },
      })}
      ${isClosed ? nothing : this.#selection.bar(bookables, left, chosen => this.#ask(chosen))}
      ${this.isOrganising ? addForm(this, editing, this.kind, kind => (this.kind = kind)) : nothing}
      ${deletedOf(this.#sheet, this.#wishes, group, editing)}
      ${conflictsOf(conflicts, conflicts.length === 0 ? [] : readBookables(document, documentId), name => this.#wishes.whoOf(name))}
      ${footOf(editing, this.#sheet, this.#wishes, deciding)} ${this.deletedItems()}
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-bookings': WsBookings;
  }
}
