/**
 * The Share dialog: one document for guests or the whole space for members, and one button that copies the
 * link. Opening it creates nothing. A guest link and the mailbox are created when the link is copied or sent.
 */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import type { GuestLinkKind } from '../../base/document-kinds.ts';
import { icons } from '../../ui/all-icons.ts';
import { showModal } from '../../ui/back.ts';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { formStyles } from '../../ui/form.styles.ts';
import { load, preload, whenLoaded } from '../chunks.ts';
import type { DocumentsView, ListedDocument } from '../documents/documents-controller.ts';
import { canHaveGuests } from '../documents/guest-links.ts';
import type { GuestLinkPanel, PanelHost } from '../guests/guest-link-panel.ts';
import { frameStrings } from '../session/frame-strings.ts';
import { findPublicRoot, forOthers, isLocalOnly } from '../session/public-root.ts';
import type { SessionView } from '../session/session-controller.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { copyText } from './copy-text.ts';
import { strings } from './strings.ts';
import { styles } from './ws-share.styles.ts';

const copiedMs = 2500;

type Audience = 'guests' | 'members';

@customElement('ws-share')
export class WsShare extends LitElement {
  static override styles = [base, dialogStyles, formStyles, styles];

  /** The link of the whole space. Empty: there is none of the chosen kind. */
  @property() invitation = '';
  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ attribute: false }) view: SessionView | undefined;
  @property({ attribute: false }) documents: DocumentsView | undefined;
  /** The link leads to the document that is shown. */
  @state() private leads = true;
  /** Counts the openings: each begins with the link that this device joined by. */
  @state() private opened = 0;
  /** What the link of the whole space gives, in a word and in full. */
  @state() private access: 'edit' | 'read' = 'edit';
  @state() private meaning: readonly unknown[] = [];
  /** Undefined until the person chooses. */
  @state() private chosen: Audience | undefined;
  /** Bound without `live`: `toggle` comes a task after the press, and a render in between must not undo it. */
  @state() private showsOptions = false;
  @state() private panel: GuestLinkPanel | 'failed' | undefined;
  @state() private copied: 'not-yet' | 'copied' | 'refused' = 'not-yet';
  @query('dialog') private dialog!: HTMLDialogElement;
  @query('.link') private input!: HTMLInputElement | null;
  /** The document whose guest link was asked for from its menu or its bar. */
  #askedFor: ListedDocument | undefined;
  #panelLoading: Promise<GuestLinkPanel | undefined> | undefined;
  #opening = new AbortController();
  #timer: number | undefined;

  async show(invitation: string, forGuests?: ListedDocument): Promise<void> {
    const isReader = this.session?.isReader === true;
    this.#opening.abort();
    this.#opening = new AbortController();
    this.#askedFor = forGuests;
    this.#panelLoading = undefined;
    this.panel = undefined;
    this.chosen = forGuests && 'guests';
    this.invitation = invitation;
    this.copied = 'not-yet';
    this.opened++;
    this.leads = true;
    // Someone who asks for a link that exists has come to manage it, and with two concurrent access lists
    // only a new link helps.
    const hasLink = this.session?.guestLinks().some(link => link.documentId === forGuests?.documentId);
    this.showsOptions = hasLink === true || this.session?.lockState()?.lock?.isSeveral === true;
    this.access = isReader ? 'read' : 'edit';
    this.meaning = isReader ? [] : strings.meaning;
    // Most people want only the link; if the rest does not load, they still have that.
    preload('shareHelp', 'accessScreens');
    void this.session?.loadMailbox().then(() => this.requestUpdate());
    void findPublicRoot().then(() => this.requestUpdate());
    await this.updateComplete;
    showModal(this.dialog);
    this.renderRoot.querySelector<HTMLElement>('.copy')?.focus();
  }

  get #shown(): ListedDocument | undefined {
    const { current, absence, atHome, atSettings } = this.documents ?? {};
    return absence !== undefined || atHome === true || atSettings === true ? undefined : current;
  }
  /** The document that the invitation can lead to. Undefined where a newcomer would land anyway. */
  get #landing(): ListedDocument | undefined {
    return this.#shown?.documentId === this.documents?.documents[0]?.documentId ? undefined : this.#shown;
  }
  /** The document that can have a guest link on this server. */
  get #forGuests(): ListedDocument | undefined {
    const { session } = this;
    const shown = this.#shown;
    if (this.#askedFor !== undefined || session === undefined || shown === undefined) return this.#askedFor;
    // Until the server has answered, a poll or sheet must not offer the whole space in its place.
    const isOffered = session.mailbox?.status.isOffered ?? shown.kind !== 'page';
    return isOffered && canHaveGuests(session, shown) ? shown : undefined;
  }
  /** Whoever shares a poll or a sheet usually wants answers, not members. */
  get #audience(): Audience {
    const document = this.#forGuests;
    if (document === undefined) return 'members';
    return this.chosen ?? (document.kind === 'page' ? 'members' : 'guests');
  }
  get #guestPanel(): GuestLinkPanel | undefined {
    return this.panel === 'failed' ? undefined : this.panel;
  }
  /** Empty while the chosen link does not exist. */
  get #href(): string {
    if (this.#audience === 'guests') return this.#guestPanel?.href ?? '';
    if (this.invitation === '') return '';
    const link = forOthers(this.invitation);
    return this.leads && this.#landing ? `${link}/${this.#landing.documentId}` : link;
  }

  protected override willUpdate(): void {
    if (this.opened > 0 && !this.#opening.signal.aborted && this.#audience === 'guests')
      void this.#loadPanel();
  }

  readonly #panelHost: PanelHost = {
    update: () => this.requestUpdate(),
    refocus: () => {
      this.dialog.focus();
      this.requestUpdate();
    },
    close: () => this.dialog.close(),
    copy: text => void this.#copy(text),
  };

  #loadPanel(): Promise<GuestLinkPanel | undefined> {
    const { session } = this;
    const document = this.#forGuests;
    const { signal } = this.#opening;
    const open = async (): Promise<GuestLinkPanel | undefined> => {
      if (session === undefined || document === undefined) return undefined;
      try {
        const [chunk] = await Promise.all([load.guests(), findPublicRoot()]);
        const panel = await chunk.GuestLinkPanel.open(this.#panelHost, session, document, signal);
        if (!signal.aborted) this.panel = panel;
        return panel;
      } catch (error) {
        console.error(error);
        if (!signal.aborted) this.panel = 'failed';
        return undefined;
      }
    };
    this.#panelLoading ??= open();
    return this.#panelLoading;
  }

  readonly #linkTaken = (): void => {
    // That closes the past, also for what was deleted while this dialog was open.
    if (this.#audience === 'members' && this.access === 'read')
      void this.session?.locks().then(access => access.link('read'));
    if (this.#audience !== 'members') return;
    const { session } = this;
    if (session?.mailbox?.status.isOffered === undefined)
      void whenLoaded('mailbox')
        .then(() => session?.loadMailbox())
        .then(() => session?.mailbox?.takeDefault());
    else this.renderRoot.querySelector('ws-delivery')?.takeDefault();
  };
  /** The chosen link. A guest link is made now if there is none. */
  #takeLink(): string | Promise<string> {
    this.#linkTaken();
    if (this.#audience === 'members' || this.#href !== '') return this.#href;
    return this.#loadPanel().then(panel => panel?.ensureLink() ?? '');
  }

  async #copy(text: string | Promise<string>): Promise<void> {
    const isCopied = await copyText(text);
    // The panel says why there is no link.
    if ((await text) === '') return;
    this.copied = isCopied ? 'copied' : 'refused';
    window.clearTimeout(this.#timer);
    if (isCopied) this.#timer = window.setTimeout(() => (this.copied = 'not-yet'), copiedMs);
    await this.updateComplete;
    if (!isCopied) this.input?.focus();
  }

  /** On a phone the system knows the people one writes to. */
  get #canSend(): boolean {
    return 'share' in navigator && matchMedia('(pointer: coarse)').matches;
  }
  #send(): void {
    this.#linkTaken();
    // Rejected if the person thinks better of it.
    navigator.share({ url: this.#href }).catch(() => undefined);
  }

  /** Selects the whole link from its end to its beginning, so that the beginning is in view. */
  #select(input: HTMLInputElement): void {
    input.setSelectionRange(0, input.value.length, 'backward');
    input.scrollLeft = 0;
  }

  #choose(audience: Audience): void {
    this.chosen = audience;
    this.copied = 'not-yet';
  }

  /** A click beside the dialog, on its backdrop, closes it. */
  #clicked(event: MouseEvent): void {
    const { left, right, top, bottom } = this.dialog.getBoundingClientRect();
    const { clientX: x, clientY: y, detail } = event;
    const beside = x < left || x > right || y < top || y > bottom;
    if (event.target === this.dialog && detail > 0 && beside) this.dialog.close();
  }

  override render(): TemplateResult {
    // oxlint-disable-next-line lit-a11y/click-events-have-key-events -- Escape closes a dialog already
    return html`<dialog
      aria-labelledby="title"
      tabindex="-1"
      @close=${() => this.dialog.open || this.#opening.abort()}
      @copy=${this.#linkTaken}
      @click=${(event: MouseEvent) => this.#clicked(event)}
    >
      ${this.opened === 0 ? nothing : this.#body()}
    </dialog>`;
  }

  #body(): TemplateResult {
    const { session, view } = this;
    const document = this.#forGuests;
    const isForGuests = this.#audience === 'guests';
    return html`<div class="head">
        <h2 id="title">${strings.title}</h2>
        <button type="button" class="close" @click=${() => this.dialog.close()}>
          ${icons.close}<span class="sr-only">${strings.close}</span>
        </button>
      </div>
      <fieldset>
        <legend class="sr-only">${strings.what}</legend>
        ${document && this.#guestsCard(document)} ${this.#membersCard(document !== undefined)}
      </fieldset>
      <ws-lock-progress .session=${session} .view=${view}></ws-lock-progress>
      <details
        class="options"
        .open=${this.showsOptions}
        @toggle=${({ target }: Event) => (this.showsOptions = (target as HTMLDetailsElement).open)}
      >
        <summary>${icons.settings}<span>${strings.options}</span>${icons.down}</summary>
        ${isForGuests ? this.#guestPanel?.options() : this.#memberOptions()}
      </details>
      ${this.#footer()}`;
  }

  #choice(audience: Audience, tiles: readonly unknown[], title: string, about: string, isRadio = true) {
    return html`<label>
      <span class="tiles ${audience}" aria-hidden="true">${tiles.map(tile => html`<i>${tile}</i>`)}</span>
      <span class="says"><b dir="auto">${title}</b> <span id=${audience}>${about}</span></span>
      <input
        type="radio"
        name="audience"
        aria-label=${title}
        aria-describedby=${audience}
        ?hidden=${!isRadio}
        .checked=${live(audience === this.#audience)}
        @change=${() => this.#choose(audience)}
      />
    </label>`;
  }

  #guestsCard(document: ListedDocument): TemplateResult {
    const kind = document.kind as GuestLinkKind;
    const title = document.documentId === this.#shown?.documentId ? strings.document[kind] : document.shown;
    const isChosen = this.#audience === 'guests';
    const summary =
      this.panel === 'failed' ? html`<p role="alert">${frameStrings.unloaded}</p>` : this.panel?.summary();
    return html`<div class="card ${isChosen ? 'chosen' : ''}">
      ${this.#choice('guests', [icons[kind], nothing, nothing, nothing], title, strings.forGuests)}
      ${isChosen ? summary : nothing}
    </div>`;
  }

  #membersCard(isChoice: boolean): TemplateResult {
    const { session, view, invitation } = this;
    const isChosen = this.#audience === 'members';
    const tiles = [icons.poll, icons.page, icons.board, icons.bookings];
    const about = isChosen ? strings.gives[this.access] : strings.forMembers;
    return html`<div class="card ${isChosen && isChoice ? 'chosen' : ''}">
      ${this.#choice('members', tiles, strings.space, about, isChoice)}
      <ws-access
        .session=${session}
        .view=${view}
        .opened=${this.opened}
        .isChosen=${isChosen}
        @access-pressed=${() => this.#choose('members')}
        @link-chosen=${({ detail }: HTMLElementEventMap['link-chosen']) => {
          if (detail.link !== this.invitation) this.copied = 'not-yet';
          this.invitation = detail.link;
          this.access = detail.kind;
          this.meaning = detail.meaning;
        }}
      ></ws-access>
      ${
        isChosen && invitation !== ''
          ? html`<ws-delivery
              .mailbox=${session?.mailbox}
              .view=${view}
              .occasion=${`${String(this.opened)} ${this.#href}`}
            ></ws-delivery>`
          : nothing
      }
    </div>`;
  }

  #memberOptions(): TemplateResult {
    const { session, view } = this;
    const landing = this.#landing;
    const href = this.#href;
    const leads =
      landing &&
      html`<label class="tick"
        ><input
          type="checkbox"
          .checked=${this.leads}
          @change=${() => (this.leads = !this.leads)}
        />${strings.leadsTo(landing.shown)}</label
      >`;
    return html`${
        href === ''
          ? nothing
          : html`${leads}
              <p>${this.meaning}</p>
              ${this.#otherDevices(href)}`
      }
      <ws-trouble .session=${session}></ws-trouble>
      <ws-links .session=${session} .view=${view}></ws-links>`;
  }

  #otherDevices(href: string): TemplateResult {
    if (isLocalOnly(href))
      return html`<details>
        <summary>${strings.otherDevices}</summary>
        <p>${strings.localOnly}</p>
      </details>`;
    // Nobody reports a scan, so showing the code counts as sharing the link.
    return html`<details @toggle=${this.#linkTaken}>
      <summary>${strings.showQr}</summary>
      <div class="camera">
        <ws-qr .text=${href} label=${strings.qr}></ws-qr>
        <p>${strings.scan}</p>
      </div>
    </details>`;
  }

  #footer(): TemplateResult {
    const { copied } = this;
    const href = this.#href;
    const isForGuests = this.#audience === 'guests';
    const canCopy = isForGuests ? this.panel !== 'failed' && this.panel?.isPossible !== false : href !== '';
    const field = html`<input
      class="link"
      readonly
      aria-label=${isForGuests ? strings.guestLink : strings.link}
      spellcheck="false"
      .value=${href}
      @focus=${(event: Event) => this.#select(event.currentTarget as HTMLInputElement)}
    />`;
    const send = html`<button type="button" class="button" @click=${() => this.#send()}>
      ${icons.share}${strings.send}
    </button>`;
    const label = isForGuests ? strings.copyGuestLink : strings.copyLink;
    return html`<div class="choices">
      ${copied === 'refused' ? html`<p class="note">${strings.refusedHelp}</p>` : nothing}
      ${href === '' ? nothing : field} ${href !== '' && this.#canSend ? send : nothing}
      <button
        type="button"
        class="button primary copy"
        aria-disabled=${canCopy ? nothing : 'true'}
        @click=${() => canCopy && void this.#copy(this.#takeLink())}
      >
        ${copied === 'copied' ? html`${icons.check}${strings.copied}` : html`${icons.copy}${label}`}
      </button>
      <p class="sr-only" role="status">
        ${copied === 'copied' ? strings.linkCopied : copied === 'refused' ? strings.refused : ''}
      </p>
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-share': WsShare;
  }
}
