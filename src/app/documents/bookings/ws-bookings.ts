/**
 * A booking sheet: what there is, whose it is, and what became of each wish of this device. It says
 * *confirmed* when the group has said so and never before, and it says whose devices confirm, since
 * with few devices that is what everything hangs on.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import type { DeviceId, DocumentId } from '../../../base/ids.ts';
import type { Document } from '../../../crdt/document/document.ts';
import type { GroupView } from '../../../replica/group/view.ts';
import { addForm } from './add-form.ts';
import { awaySinceMs, takeOverFrom, conflictsOf, quietSinceMs } from './take-over.ts';
import {
  decidingWords,
  nextWords,
  noRoomWords,
  wouldCopyHelp,
  type WishWords,
} from '../../../bookings/booking-words.ts';
import { conflictsIn } from '../../../bookings/conflicts.ts';
import { bundled } from '../../../ui/bundles.ts';
import { GroupController } from './group-controller.ts';
import { keepFocus } from '../../../ui/keep-focus.ts';
import type { DocumentElement } from '../kind.ts';
import { titleField } from '../title-field.ts';
import { ValuesController } from '../values-controller.ts';
import {
  addBookable,
  addPlaces,
  addWish,
  confirmWish,
  deleteBookable,
  placesMax,
  putAwayWish,
  readBookings,
  renameBookable,
  withdrawWish,
  type Bookable,
  type BookableKind,
  type BookingSheet,
} from '../../../bookings/booking-sheet.ts';
import { readersSheet } from './readers-sheet.ts';
import { deletedOf, deletingDialog, questionOf } from './deleting.ts';
import { Wishes, type Line, type OwnWish } from './line.ts';
import { isDrawnName } from '../../people/first-profile.ts';
import { nameField } from '../../people/name-field.ts';
import type { Releasable } from '../../people/person-questions.ts';
import type { Voter } from '../poll/poll.ts';
import { titleLengthMax } from '../../../ui/values.ts';
import { icons } from '../../../ui/all-icons.ts';
import type { GroupSession, ValuesSession } from '../../session/space-session.ts';
import { base, hues } from '../../../ui/base.styles.ts';
import { tell } from '../../../ui/tell.ts';
import { dialogStyles } from '../../../ui/dialog.styles.ts';
import { documentStyles } from '../../../ui/document.styles.ts';
import { words } from './words.ts';
import { styles } from './ws-bookings.styles.ts';
import { showModal } from '../../../ui/back.ts';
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
export class WsBookings extends LitElement implements DocumentElement {
  static override styles = [base, hues, documentStyles, dialogStyles, styles];

  @property({ attribute: false }) values: ValuesSession | undefined;
  @property({ attribute: false }) documentId: DocumentId | undefined;
  @property({ attribute: false }) group: GroupSession | undefined;
  /** Who wishes in this tab. */
  @property({ attribute: false }) me: Voter | undefined;
  @property({ attribute: false }) needsLink: ((deviceId: DeviceId) => boolean) | undefined;
  @property({ attribute: false }) nameOfDevice: (deviceId: DeviceId) => string | undefined = () => undefined;
  /** When another device was met last. */
  @property({ attribute: false }) metMs: (deviceId: DeviceId) => number | undefined = () => undefined;
  @property() name = '';
  @property({ attribute: false }) isReader = false;
  @state() private renaming: string | undefined;
  /** The question whether it is meant. */
  @state() private deleting: TemplateResult | undefined;
  @state() private kind: BookableKind = 'slot';
  @query('.name') private nameInput!: HTMLInputElement | null;
  #sheet: BookingSheet = { bookables: [], deleted: [], wishes: [] };
  /** The document says something else than `#sheet`. */
  #stale = true;
  #asksName = false;
  /** Whose wishes are ours in `#wishes`. */
  #ours: readonly DeviceId[] | undefined;
  #wishes = new Wishes(this.#sheet);
  readonly #following = new ValuesController(this, () => (this.#stale = true));
  readonly #deciding = new GroupController(this);

  constructor() {
    super();
    keepFocus(this);
  }

  reveal(key: string): void {
    const found = this.renderRoot.querySelector<HTMLElement>(`[data-key="${key}"]`);
    found?.scrollIntoView({ block: 'nearest' });
    found?.focus();
  }
  override focus(): void {
    this.nameInput?.focus();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const { values, documentId, group } = this;
    if (changed.has('group') && group !== undefined) this.#deciding.follow(group);
    if (changed.has('values') && values !== undefined) this.#following.follow(values);
    if (changed.has('documentId') || group?.ours !== this.#ours) this.#stale = true;
    // Once a second someone looks who is there; no wish is read again for that.
    if (!this.#stale || values === undefined || documentId === undefined) return;
    this.#stale = false;
    this.#ours = group?.ours;
    this.#sheet = readBookings(values.document, documentId);
    this.#wishes = new Wishes(this.#sheet, this.#ours);
  }

  #edit(edits: (document: Document) => void): void {
    this.values?.transact(edits);
  }
  #wish(bookable: Bookable, place: number, isHeld = false, name?: string): void {
    const { me } = this;
    if (me === undefined) return;
    const random = name ?? crypto.getRandomValues(new Uint8Array(8));
    const { deviceId, name: who, colour } = me;
    const wish = { deviceId, who, colour, bookable, place, isHeld, random, wallMs: Date.now() };
    this.#edit(document => void addWish(document, wish));
  }

  /** A ticket that this device has in hand is given out at once, also by a device alone. */
  #take(bookable: Bookable): void {
    const { group } = this;
    if (group === undefined) this.#wish(bookable, 0);
    else group.take(bookable.resource, name => this.#wish(bookable, 0, false, name));
  }

  /** What another device has booked: who gives it up signs that. */
  #release({ title }: Bookable, bookings: readonly Releasable[]): void {
    const withdraw = (wish: string, release?: Uint8Array): void =>
      this.#edit(document => withdrawWish(document, wish, release));
    tell(this, 'person-asked', { type: 'release', title, bookings, withdraw });
  }

  async #delete(bookable: Bookable): Promise<void> {
    const question = questionOf(bookable, this.#wishes, this.group);
    const run = (): void =>
      this.#edit(document => deleteBookable(document, bookable.id, this.me?.name ?? ''));
    if (question === undefined) {
      run();
      return;
    }
    const answer = (yes: boolean): void => {
      this.deleting = undefined;
      if (yes) run();
    };
    this.deleting = deletingDialog(bookable.title || words.untitled, question, answer);
    await this.updateComplete;
    showModal(this.renderRoot.querySelector<HTMLDialogElement>('.deleting'));
  }

  async #rename(key: string): Promise<void> {
    this.renaming = key;
    await this.updateComplete;
    this.renderRoot.querySelector<HTMLInputElement>('.rename')?.select();
  }

  // ── What is shown ──────────────────────────────────────────────────────────────────────────────

  #menu({ bookable, owners, hasRoom }: Line): TemplateResult {
    const { kind, places } = bookable;
    const releasable = owners.filter(({ isReleasable }) => isReleasable);
    const items = [
      // Of numbered places any that is free; which, is said when it is held.
      {
        label: kind === 'slot' ? words.hold : words.holdOne,
        disabled: !hasRoom || owners.length >= places,
        run: () => this.#wish(bookable, kind === 'slot' ? 1 : 0, true),
      },
      { label: words.rename, run: () => void this.#rename(bookable.key) },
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
        run: () => void this.#delete(bookable),
      },
    ];
    return html`<ws-menu label=${words.more(bookable.title)} .items=${items}>${icons.more}</ws-menu>`;
  }

  #renameField(bookable: Bookable): TemplateResult {
    const done = (event: Event, keep: boolean): void => {
      if (this.renaming !== bookable.key) return;
      this.renaming = undefined;
      const { value } = event.currentTarget as HTMLInputElement;
      if (keep && value.trim() !== '') this.#edit(document => renameBookable(document, bookable.id, value));
    };
    return html`<input
      class="rename"
      aria-label=${words.bookable}
      maxlength=${titleLengthMax}
      .value=${bookable.title}
      @blur=${(event: Event) => done(event, true)}
      @keydown=${(event: KeyboardEvent) => {
        if (!event.isComposing && (event.key === 'Enter' || event.key === 'Escape'))
          done(event, event.key === 'Enter');
      }}
    />`;
  }

  #slot({ bookable, owners: [owner], asked, hasRoom }: Line): TemplateResult | typeof nothing {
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
    return html`<div class="seats" role="group" aria-label=${words.seats(bookable.title)}>
      ${Array.from({ length: bookable.places }, (_, n) => {
        const place = n + 1;
        const by = ownerAt.get(place);
        const stands =
          by === undefined ? (wished.has(place) ? 'asked' : 'free') : by.isMine ? 'mine' : 'gone';
        const said = stands === 'gone' ? words.seatIs.gone(by?.who ?? words.someone) : words.seatIs[stands];
        return html`<button
          type="button"
          class="seat ${stands}"
          aria-label="${words.seat(place)}, ${said}"
          title=${stands === 'gone' ? (by?.who ?? nothing) : nothing}
          aria-disabled=${stands === 'free' && hasRoom ? 'false' : 'true'}
          @click=${() => {
            if (stands === 'free' && hasRoom) this.#wish(bookable, place);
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

  #own(bookable: Bookable, { name, place, tone, words: said, more, actions }: OwnWish): TemplateResult {
    const { title, kind } = bookable;
    const isSeat = kind === 'seats' && place > 0;
    return html`<p class="wish ${tone}">
      <span class="dot" aria-hidden="true"></span
      ><span class="words" title=${more ?? nothing}>${isSeat ? `${words.seat(place)}: ` : ''}${said}</span>
      ${actions.map(action => {
        const [label, does] = [words.acts[action], acts[action]];
        return html`<button
          type="button"
          class="button ${action === 'confirm' ? 'primary' : 'quiet'}"
          aria-label="${label}: ${title}${isSeat ? `, ${words.seat(place)}` : ''}"
          @click=${() => {
            if (does === withdrawWish && !name.startsWith(this.me?.deviceId ?? ''))
              this.#release(bookable, [{ name }]);
            else this.#edit(document => does(document, name));
          }}
        >
          ${label}
        </button>`;
      })}
    </p>`;
  }

  #line(line: Line, isRenamed: boolean): TemplateResult {
    const { bookable, owners, wishes } = line;
    const { kind, title, places } = bookable;
    return html`<li class="bookable" data-key=${bookable.key} tabindex="-1">
      <div class="line">
        ${isRenamed ? this.#renameField(bookable) : html`<span class="title">${title || words.untitled}</span>`}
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
      ${line.others.map(said => html`<p class="others">${said}</p>`)}
      <div aria-live="polite">${wishes.map(wish => this.#own(bookable, wish))}</div>
    </li>`;
  }

  override render(): TemplateResult | typeof nothing {
    if (this.values === undefined || this.documentId === undefined) return nothing;
    if (this.isReader)
      return readersSheet(titleField(this, words.sheetName, words.placeholder), this.#sheet, this.group);
    const { view } = this.#deciding;
    const { tone, sentence, detail } =
      this.group?.isRestored === true && view?.state === 'none'
        ? { tone: 'calm', ...words.restored }
        : decidingWords(view, this.nameOfDevice, this.needsLink);
    const conflicts = conflictsIn(this.values.document, this.documentId, view?.conflicts ?? [], resource =>
      this.group?.owners(resource),
    );
    const next = nextWords(view, this.nameOfDevice);
    return html`<div class="sheet">
      ${titleField(this, words.sheetName, words.placeholder)}
      <p class="promise deciding ${tone}" role="status"><strong>${sentence}</strong> ${detail}</p>
      ${this.#ownName()}
      ${this.group?.hasRoom('') === false ? html`<p class="full">${noRoomWords}</p>` : nothing}
      <div class="bookables">
        ${bundled(this.#sheet.bookables, 58, bookable => {
          const line = this.#wishes.lineOf(bookable, this.group, view, next);
          const isRenamed = this.renaming === bookable.key;
          // Of two thousand lines a click changes one.
          return guard([JSON.stringify(line), isRenamed], () => this.#line(line, isRenamed));
        })}
      </div>
      ${addForm(
        this.kind,
        kind => (this.kind = kind),
        bookable => this.#edit(document => void addBookable(document, bookable)),
      )}
      ${this.deleting ?? nothing}
      ${deletedOf(this.#sheet, this.#wishes, this.group, edits => this.#edit(edits))}
      ${conflictsOf(conflicts, this.#sheet.bookables, name => this.#wishes.whoOf(name))} ${this.#foot(view)}
    </div>`;
  }

  /** A booking keeps the name under which it was made. On a phone nothing else asks for one. */
  #ownName(): TemplateResult | typeof nothing {
    const { me } = this;
    if (me === undefined || this.#sheet.bookables.length === 0) return nothing;
    // It stays once it is filled in: the lines would move under the finger that presses Book.
    this.#asksName ||= isDrawnName(me.name);
    if (!this.#asksName) return nothing;
    const field = nameField({ name: me.name, colour: me.colour }, 'text');
    return html`<label class="own-name">${words.bookAs}${field}</label>`;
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
            awaySinceMs(view, this.metMs) ?? this.#wishes.waitingSinceMs(group),
            group?.quietDays(),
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
