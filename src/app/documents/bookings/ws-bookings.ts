/**
 * A booking sheet: what there is, whose it is, and what became of each wish of this device. It says
 * *confirmed* when the group has said so and never before, and it says whose devices confirm, since
 * with few devices that is what everything hangs on.
 */
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import type { DeviceId } from '../../../base/ids.ts';
import type { Document } from '../../../crdt/document/document.ts';
import type { GroupView } from '../../../replica/group/view.ts';
import { addForm } from './add-form.ts';
import { awaySinceMs, takeOverFrom, conflictsOf, quietSinceMs } from './take-over.ts';
import {
  decidingWords,
  listed,
  nextWords,
  noRoomWords,
  wouldCopyHelp,
  type WishWords,
} from '../../../bookings/booking-words.ts';
import { conflictsIn } from '../../../bookings/conflicts.ts';
import { bundled } from '../../../ui/bundles.ts';
import { GroupController } from './group-controller.ts';
import {
  addPlaces,
  addWish,
  confirmWish,
  joinWishes,
  placesMax,
  putAwayWish,
  readBookings,
  withdrawWish,
  type Bookable,
  type BookableKind,
  type BookingSheet,
} from '../../../bookings/booking-sheet.ts';
import { throughMailbox } from './through-mailbox.ts';
import { readersSheet } from './readers-sheet.ts';
import { Selection, type Chosen } from './selection.ts';
import { deletedOf } from './deleting.ts';
import { Wishes, type Line, type OwnWish } from './line.ts';
import type { Releasable } from '../../people/person-questions.ts';
import { icons } from '../../../ui/all-icons.ts';
import type { GroupSession } from '../../session/space-session.ts';
import { base, hues } from '../../../ui/base.styles.ts';
import { tell } from '../../../ui/tell.ts';
import { dialogStyles } from '../../../ui/dialog.styles.ts';
import { documentStyles } from '../../../ui/document.styles.ts';
import { words } from './words.ts';
import { styles } from './ws-bookings.styles.ts';
import { selfOf, type Directory } from '../../people/directory.ts';
import { needsLink } from '../../session/devices.ts';
import { nameOfDevice } from '../../people/device-name.ts';
import { recordAgreed, tracesOf } from '../agreed.ts';
import { DocumentScreen } from '../document-screen.ts';
import type { Edit } from '../edits.ts';
import { items, partiesOf, sheetOf } from './items.ts';
import '../../people/ws-avatar.ts';
import '../../../ui/ws-menu.ts';

const acts: Readonly<Record<WishWords['actions'][number], (document: Document, wish: string) => void>> = {
  confirm: confirmWish,
  withdraw: withdrawWish,
  'let-go': withdrawWish,
  cancel: withdrawWish,
  'put-away': putAwayWish,
};

@customElement('ws-bookings')
export class WsBookings extends DocumentScreen {
  static override styles = [base, hues, documentStyles, dialogStyles, styles];

  protected readonly items = items;
  @state() private kind: BookableKind = 'slot';
  #sheet: BookingSheet = { bookables: [], deleted: [], wishes: [] };
  /** The document has changed since `#sheet` was read. */
  #stale = true;
  /** What `#sheet` and `#wishes` were read with. */
  #directory: Directory | undefined;
  #ours: readonly DeviceId[] | undefined;
  #wishes = new Wishes(this.#sheet);
  readonly #deciding = new GroupController(this);
  readonly #selection = new Selection(this);

  private get group(): GroupSession {
    return this.session.group;
  }
  protected changed(): void {
    this.#stale = true;
  }

  reveal(key: string): void {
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
    if (!this.#stale && group.ours === this.#ours && directory === this.#directory) return;
    this.#stale = false;
    this.#ours = group.ours;
    this.#directory = directory;
    this.#sheet = sheetOf(this.session, this.documentId, directory);
    this.#wishes = new Wishes(this.#sheet, this.#ours);
  }

  #edit(edits: (document: Document) => void): void {
    this.editing.values.transact(edits);
  }
  #wish(bookable: Bookable, place: number, isHeld = false, name?: string): void {
    this.editing.apply(this.#asking([{ bookable, place }], isHeld, name));
  }
  /**
   * Several places are one joint booking. Undoing a request cancels it. Undoing that asks again, and
   * someone else may have been quicker.
   */
  #asking(chosen: readonly Chosen[], isHeld = false, name?: string): Edit {
    return document => {
      const { deviceId, name: who, colour } = selfOf(this.session);
      const isJoint = chosen.length > 1;
      const wishes = chosen.map(({ bookable, place }) => {
        const random = name ?? crypto.getRandomValues(new Uint8Array(8));
        const own = { deviceId, who, colour, random, wallMs: Date.now() };
        const wish = addWish(document, { ...own, bookable, place, isHeld: isHeld || isJoint });
        recordAgreed(document, bookable.id, wish, this.editing.title(bookable.id).read());
        recordAgreed(document, undefined, wish, this.editing.title().read());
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
      return this.#asking(chosen, wish.isHeld && !wish.isWanted);
    };
  }

  /** A ticket that this device has in hand is given out at once, also by a device alone. */
  #take(bookable: Bookable): void {
    this.group.take(bookable.resource, name => this.#wish(bookable, 0, false, name));
  }

  /** What another device has booked: who gives it up signs that. */
  #release({ title }: Bookable, bookings: readonly Releasable[]): void {
    const withdraw = (wish: string, release?: Uint8Array): void =>
      this.#edit(document => withdrawWish(document, wish, release));
    tell(this, 'person-asked', { type: 'release', title, bookings, withdraw });
  }

  // ── What is shown ──────────────────────────────────────────────────────────────────────────────

  #menu({ bookable, owners, hasRoom }: Line): TemplateResult {
    const { kind, places } = bookable;
    const releasable = owners.filter(({ isReleasable }) => isReleasable);
    const entries = [
      // Of numbered places any that is free; which, is said when it is held.
      {
        label: kind === 'slot' ? words.hold : words.holdOne,
        disabled: !hasRoom || owners.length >= places,
        run: () => this.#wish(bookable, kind === 'slot' ? 1 : 0, true),
      },
      { label: words.rename, run: () => void this.rename(bookable.id) },
      ...(kind === 'slot' || places >= placesMax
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
      {
        label: words.delete,
        removes: true,
        run: () => void this.editing.delete(bookable.id),
      },
    ];
    return html`<ws-menu label=${words.more(bookable.title)} .items=${entries}>${icons.more}</ws-menu>`;
  }

  #slot({ bookable, owners: [owner], asked, hasRoom }: Line): TemplateResult | typeof nothing {
    const chosen = this.#selection.placesOf(bookable);
    const isFree = owner === undefined && asked.length === 0 && hasRoom;
    if (chosen !== undefined && (isFree || chosen.length > 0)) return this.#selection.checkbox(bookable);
    if (owner !== undefined) {
      const { who = words.someone, colour, isMine, isHeld } = owner;
      return html`<span class="owner"
        ><ws-avatar name=${who} colour=${colour}></ws-avatar
        >${isMine ? (isHeld ? words.heldForYou : words.yours) : isHeld ? words.holds(who) : who}</span
      >`;
    }
    // The line below says what became of it.
    if (asked.length > 0) return nothing;
    return html`<button
      type="button"
      class="button primary"
      aria-label=${words.bookOne(bookable.title)}
      ?disabled=${!hasRoom}
      @click=${() => this.#wish(bookable, 1)}
    >
      ${words.book}
    </button>`;
  }

  #seats({ bookable, owners, asked, hasRoom }: Line): TemplateResult {
    const ownerAt = new Map(owners.map(owner => [owner.place, owner]));
    const wished = new Set(asked);
    const chosen = this.#selection.placesOf(bookable);
    return html`<div class="seats" role="group" aria-label=${words.seats(bookable.title)}>
      ${Array.from({ length: bookable.places }, (_, n) => {
        const place = n + 1;
        const by = ownerAt.get(place);
        const now = by === undefined ? (wished.has(place) ? 'asked' : 'free') : by.isMine ? 'mine' : 'gone';
        const stands = chosen?.includes(place) === true ? 'chosen' : now;
        const isEnabled = stands === 'chosen' || (stands === 'free' && hasRoom);
        const said = stands === 'gone' ? words.seatIs.gone(by?.who ?? words.someone) : words.seatIs[stands];
        return html`<button
          type="button"
          class="seat ${stands}"
          aria-label="${words.seat(place)}, ${said}"
          title=${stands === 'gone' ? (by?.who ?? nothing) : nothing}
          aria-disabled=${isEnabled ? 'false' : 'true'}
          @click=${() => {
            if (isEnabled && chosen === undefined) this.#wish(bookable, place);
            else if (isEnabled) this.#selection.toggle(bookable, place);
          }}
        >
          ${place}
        </button>`;
      })}
    </div>`;
  }

  #tickets({ bookable, owners, kept, hasRoom }: Line): TemplateResult {
    const left = Math.max(0, bookable.places - owners.length - kept);
    return html`<span class="left">${words.left(left, bookable.places, kept)}</span>
      <button
        type="button"
        class="button primary"
        aria-label=${words.takeOne(bookable.title)}
        ?disabled=${left === 0 || !hasRoom}
        @click=${() => this.#take(bookable)}
      >
        ${words.take}
      </button>`;
  }

  #own(
    bookable: Bookable,
    { name, place, tone, words: said, more, actions, together }: OwnWish,
  ): TemplateResult {
    const { title, kind } = bookable;
    const isSeat = kind === 'seats' && place > 0;
    return html`<p class="wish ${tone}">
      <span class="dot" aria-hidden="true"></span
      ><span class="words" title=${more ?? nothing}>${isSeat ? `${words.seat(place)}: ` : ''}${said}</span>
      ${together.length === 0 ? nothing : html`<span class="with">${words.together[tone === 'broken' ? 'neither' : 'with'](listed(together))}</span>`}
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
    </p>`;
  }

  #line(line: Line, isRenamed: boolean, traces: readonly string[]): TemplateResult {
    const { bookable, owners, wishes } = line;
    const { kind, title, places } = bookable;
    return html`<li class="bookable" data-key=${bookable.key} tabindex="-1">
      <div class="line">
        ${isRenamed ? this.renameField(bookable.id, words.bookable) : html`<span class="title">${title || words.untitled}</span>`}
        ${line.hasRoom ? nothing : html`<span class="left">${words.full}</span>`}
        ${kind === 'slot' ? this.#slot(line) : nothing} ${kind === 'tickets' ? this.#tickets(line) : nothing}
        ${
          kind === 'seats'
            ? html`<span class="left">${words.free(Math.max(0, places - owners.length), places)}</span>`
            : nothing
        }
        ${this.#menu(line)}
      </div>
      ${kind === 'seats' ? this.#seats(line) : nothing}
      ${traces.map(trace => html`<p class="trace">${trace}</p>`)}
      ${line.others.map(said => html`<p class="others">${said}</p>`)}
      <div aria-live="polite">${wishes.map(wish => this.#own(bookable, wish))}</div>
    </li>`;
  }

  /** Without a bookable: of the sheet's own title. */
  #traces(bookable?: Bookable): readonly string[] {
    const wishes = bookable === undefined ? this.#sheet.wishes : this.#wishes.for(bookable);
    const { document } = this.editing.values;
    return tracesOf(
      document,
      bookable ?? { title: this.name },
      partiesOf(wishes, this.group),
      words.verb,
      this.viewer,
    );
  }

  override render(): TemplateResult {
    const title = html`${this.titleField(words.sheetName, words.placeholder)}
    ${this.#traces().map(trace => html`<p class="trace">${trace}</p>`)}`;
    if (this.isReader) return readersSheet(title, this.#sheet, this.group);
    const nameOf = (deviceId: DeviceId): string | undefined => nameOfDevice(this.session, deviceId);
    const { view } = this.#deciding;
    const { tone, sentence, detail } =
      this.group.isRestored && view?.state === 'none'
        ? { tone: 'calm', ...words.restored }
        : decidingWords(view, nameOf, deviceId => needsLink(this.session, deviceId));
    const conflicts = conflictsIn(
      this.editing.values.document,
      this.documentId,
      view?.conflicts ?? [],
      resource => this.group.owners(resource),
    );
    const next = nextWords(view, nameOf);
    return html`<div class="sheet">
      ${title}
      <p class="promise deciding ${tone}" role="status"><strong>${sentence}</strong> ${detail}</p>
      ${throughMailbox(this.session, view)} ${this.namePrompt(words.bookAs, this.#sheet.bookables.length > 0)}
      ${this.group.hasRoom('') ? nothing : html`<p class="full">${noRoomWords}</p>`}
      <div class="bookables">
        ${bundled(this.#sheet.bookables, 58, bookable => {
          const line = this.#wishes.lineOf(bookable, this.group, view, next);
          const [isRenamed, traces] = [this.isRenaming(bookable.key), this.#traces(bookable)];
          // Of two thousand lines a click changes one.
          return guard([JSON.stringify([line, traces, this.#selection.placesOf(bookable)]), isRenamed], () =>
            this.#line(line, isRenamed, traces),
          );
        })}
      </div>
      ${this.#selection.bar(this.#sheet.bookables, chosen => this.editing.apply(this.#asking(chosen)))}
      ${addForm(this.editing, this.kind, kind => (this.kind = kind))}
      ${deletedOf(this.#sheet, this.#wishes, this.group, this.editing)}
      ${conflictsOf(conflicts, this.#sheet.bookables, name => this.#wishes.whoOf(name))} ${this.#foot(view)}
      ${this.deletedItems()}
    </div>`;
  }

  #foot(view: GroupView | undefined): TemplateResult {
    const { group } = this;
    const booked = this.#sheet.bookables.reduce(
      (sum, bookable) => sum + this.#wishes.confirmedOf(bookable, group).size,
      0,
    );
    const sinceMs =
      view === undefined || view.reachable >= view.majority
        ? undefined
        : quietSinceMs(
            // Who never met them knows how long a wish has been waiting.
            awaySinceMs(view, deviceId => this.session.met().get(deviceId)?.metMs) ??
              this.#wishes.waitingSinceMs(group),
            group.quietDays(),
          );
    const [before, after] = words.alwaysOn;
    const takeOver = takeOverFrom(group, view, sinceMs, () => this.requestUpdate());
    return html`<div class="foot">
      <span>${words.booked(booked)}</span>
      ${wouldCopyHelp(view) ? html`<p>${before}<code>peerloom --keep LINK</code>${after}</p>` : nothing}
      ${
        takeOver === nothing && booked === 0
          ? nothing
          : html`<details>
              <summary>${words.lost}</summary>
              ${booked === 0 ? nothing : html`<p>${words.howToRelease}</p>`} ${takeOver}
            </details>`
      }
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-bookings': WsBookings;
  }
}
