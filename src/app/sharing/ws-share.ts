/** The invitation: the link, one sentence on what it means to have it, and a code for a camera. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { preload } from '../chunks.ts';
import { icons } from '../../ui/all-icons.ts';
import { isDrawnName } from '../people/first-profile.ts';
import { nameField } from '../people/name-field.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { SessionView } from '../session/session-controller.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { base } from '../../ui/base.styles.ts';
import { formStyles } from '../../ui/form.styles.ts';
import type { DocumentsView, ListedDocument } from '../documents/documents-controller.ts';
import { words } from './words.ts';
import { styles } from './ws-share.styles.ts';
import { showModal } from '../../ui/back.ts';
import { canHaveGuests, guestLinkWords, openGuestLink } from '../documents/guest-links.ts';
import { findPublicRoot, forOthers, isLocalOnly } from '../session/public-root.ts';

const copiedMs = 2500;

@customElement('ws-share')
export class WsShare extends LitElement {
  static override styles = [base, dialogStyles, formStyles, styles];

  @property() invitation = '';
  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ attribute: false }) view: SessionView | undefined;
  @property({ attribute: false }) documents: DocumentsView | undefined;
  /** The link leads to the document that is shown. */
  @state() private leads = true;
  /** Counts the openings: each begins with the link that this device came by. */
  @state() private opened = 0;
  /** What the link gives. */
  @state() private meaning: readonly unknown[] = [];
  /** Nobody has chosen our name yet, so the dialog asks for it. */
  @state() private isUnnamed = false;
  @state() private copied: 'not-yet' | 'copied' | 'refused' = 'not-yet';
  @query('dialog') private dialog!: HTMLDialogElement;
  @query('.link') private input!: HTMLInputElement | null;
  #timer: number | undefined;

  async show(invitation: string): Promise<void> {
    this.invitation = invitation;
    this.copied = 'not-yet';
    this.opened++;
    this.leads = true;
    this.meaning = this.session?.isReader === true ? [] : words.meaning;
    this.isUnnamed = this.view !== undefined && isDrawnName(this.view.profile.name);
    // Most people want only the link; if the rest does not load, they still have that.
    preload('withoutServer', 'locks');
    void this.session?.loadMailbox?.().then(() => this.requestUpdate());
    void findPublicRoot().then(() => this.requestUpdate());
    await this.updateComplete;
    showModal(this.dialog);
    (this.renderRoot.querySelector<HTMLElement>('.for-guests .primary') ?? this.input)?.focus();
  }

  /** Undefined where a guest would land anyway. */
  get #document(): ListedDocument | undefined {
    const { current, documents, absence, atHome, atSettings } = this.documents ?? {};
    const isFirst = current?.documentId === documents?.[0]?.documentId;
    return isFirst || absence !== undefined || atHome === true || atSettings === true ? undefined : current;
  }
  get #href(): string {
    const link = forOthers(this.invitation);
    return this.leads && this.#document ? `${link}/${this.#document.documentId}` : link;
  }

  /** Selects the whole link from its end to its beginning, so that the beginning is in view. */
  #select(input: HTMLInputElement): void {
    input.setSelectionRange(0, input.value.length, 'backward');
    input.scrollLeft = 0;
  }

  readonly #linkTaken = (): void => {
    if (this.session?.mailbox !== undefined) this.renderRoot.querySelector('ws-delivery')?.takeDefault();
  };

  async #copy(): Promise<void> {
    this.#linkTaken();
    try {
      await navigator.clipboard.writeText(this.#href);
      this.copied = 'copied';
    } catch {
      this.copied = 'refused';
      this.input?.focus();
    }
    window.clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => (this.copied = 'not-yet'), copiedMs);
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
      @close=${this.#linkTaken}
      @copy=${this.#linkTaken}
      @click=${(event: MouseEvent) => this.#clicked(event)}
    >
      ${this.opened === 0 ? nothing : this.#body()}
    </dialog>`;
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

  #body(): TemplateResult {
    const { session, view } = this;
    return html`<div class="head">
        <h2 id="title">${words.title}</h2>
        <button type="button" class="close" @click=${() => this.dialog.close()}>
          ${icons.close}<span class="sr-only">${words.close}</span>
        </button>
      </div>
      ${
        this.#leadsToGuests
          ? html`${this.#guestLink()}
              <h3>${words.inviteMembers}</h3>`
          : nothing
      }
      <ws-access
        .session=${session}
        .view=${view}
        .opened=${this.opened}
        @link-chosen=${({ detail }: HTMLElementEventMap['link-chosen']) => {
          if (detail.link !== this.invitation) this.copied = 'not-yet';
          this.invitation = detail.link;
          this.meaning = detail.meaning;
        }}
      ></ws-access>
      ${this.invitation === '' ? nothing : this.#link()}
      ${
        this.isUnnamed && view !== undefined
          ? html`<label class="called"
              ><span>${words.yourName}</span>${nameField(this.session, 'text')}</label
            >`
          : nothing
      }
      ${this.#leadsToGuests ? nothing : this.#guestLink()}
      <ws-lock-progress .session=${session} .view=${view}></ws-lock-progress>
      <ws-paste .texts=${session?.pasted} .spaceId=${session?.spaceId ?? ''}></ws-paste>
      <ws-links .session=${session} .view=${view}></ws-links>`;
  }

  /** The document that is shown, if it can have a guest link on this server. */
  get #forGuests(): ListedDocument | undefined {
    const { session } = this;
    const { current, absence, atHome, atSettings } = this.documents ?? {};
    if (!session || !current || absence !== undefined || atHome === true || atSettings === true)
      return undefined;
    return session.mailbox?.status.isOffered === true && canHaveGuests(session, current)
      ? current
      : undefined;
  }
  /** Whoever shares a poll or a sheet usually wants answers, not members. */
  get #leadsToGuests(): boolean {
    return (this.#forGuests?.kind ?? 'page') !== 'page';
  }

  #guestLink(): TemplateResult | typeof nothing {
    const { session } = this;
    const current = this.#forGuests;
    if (!session || !current) return nothing;
    const open = (): void => {
      this.dialog.close();
      openGuestLink(this, session, current);
    };
    return html`<p class="for-guests">
      ${guestLinkWords.only(current.shown)}
      <button type="button" class="button ${this.#leadsToGuests ? 'primary' : ''}" @click=${open}>
        ${guestLinkWords.open}
      </button>
    </p>`;
  }

  #link(): TemplateResult {
    const [copied, invitation, document] = [this.copied, this.#href, this.#document];

    return html`<div class="row">
        <input
          class="link"
          readonly
          aria-label=${words.link}
          spellcheck="false"
          .value=${invitation}
          @focus=${(event: Event) => this.#select(event.currentTarget as HTMLInputElement)}
        />
        <button
          type="button"
          class="button ${this.#canSend || this.#leadsToGuests ? '' : 'primary'} copy"
          @click=${() => void this.#copy()}
        >
          ${copied === 'copied' ? html`${icons.check}${words.copied}` : html`${icons.copy}${words.copy}`}
        </button>
        ${
          this.#canSend
            ? html`<button
                type="button"
                class="button ${this.#leadsToGuests ? '' : 'primary'}"
                @click=${() => this.#send()}
              >
                ${icons.share}${words.send}
              </button>`
            : nothing
        }
      </div>
      <p class="sr-only" role="status">
        ${copied === 'copied' ? words.linkCopied : copied === 'refused' ? words.refused : ''}
      </p>
      ${copied === 'refused' ? html`<p class="note">${words.refusedHelp}</p>` : nothing}
      ${
        document &&
        html`<label class="tick"
          ><input
            type="checkbox"
            .checked=${this.leads}
            @change=${() => (this.leads = !this.leads)}
          />${words.leadsTo(document.shown)}</label
        >`
      }
      <p>${this.meaning}</p>
      <ws-delivery
        .mailbox=${this.session?.mailbox}
        .view=${this.view}
        .occasion=${`${String(this.opened)} ${invitation}`}
      ></ws-delivery>
      ${
        isLocalOnly(invitation)
          ? html`<details>
              <summary>${words.otherDevices}</summary>
              <p>${words.localOnly}</p>
            </details>`
          : html`<div class="camera">
              <ws-qr .text=${invitation} label=${words.qr}></ws-qr>
              <p>${words.scan}</p>
            </div>`
      }`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-share': WsShare;
  }
}
