/** The dialog that makes and ends a document's guest link, and removes guests' answers. */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, query, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import type { DeviceId } from '../../base/ids.ts';
import { isNumberedName } from '../../base/stored-names.ts';
import { guestLimits } from '../../guests/limits.ts';
import { pageLanguage } from '../../ui/language.ts';
import { invitationOf, readGuestLinks, type GuestLink } from '../../guests/members/links.ts';
import { isWithdrawn, readGuests, type Guest } from '../../guests/members/records.ts';
import type { GuestService, LinkRefusal } from '../../guests/members/service.ts';
import { icons } from '../../ui/all-icons.ts';
import { ask } from '../../ui/ask.ts';
import { showModal } from '../../ui/back.ts';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { Following } from '../../ui/following.ts';
import { formStyles } from '../../ui/form.styles.ts';
import { whenOf } from '../../ui/format.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import '../news/ws-notify-switch.ts';
import { hasCode } from '../people/has-code.ts';
import { appRoot } from '../session/app-root.ts';
import { frameWords } from '../session/frame-words.ts';
import { settingsHref } from '../session/route.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { copyPage, isOutdated } from './page-copy.ts';
import { limitNotes } from './limit-notes.ts';
import { statusWords, words } from './words.ts';
import { hasRequests, wordsFor } from '../documents/guest-words.ts';
import { findPublicRoot, forOthers, isLocalOnly } from '../session/public-root.ts';
import { sharedNamesNote } from './shared-names.ts';

const button = (label: string, run: () => unknown, look = ''): TemplateResult =>
  html`<button type="button" class="button ${look}" @click=${run}>${label}</button>`;

const tick = (label: unknown, isOn: boolean, toggle: () => unknown): TemplateResult =>
  html`<label class="tick"
    ><input type="checkbox" .checked=${live(isOn)} @change=${toggle} />${label}</label
  >`;

@customElement('ws-guest-link')
class WsGuestLink extends LitElement {
  static override styles = [
    base,
    dialogStyles,
    formStyles,
    css`
      dialog {
        overflow-wrap: anywhere;
      }
      h2 {
        font-size: 18px;
      }
      h3 {
        margin-top: 20px;
        padding-top: 16px;
        border-top: 1px solid var(--line);
        font-size: 15px;
      }
      p {
        margin: 8px 0;
      }
      ul {
        max-height: 240px;
        overflow-y: auto;
      }
      small {
        color: var(--ink-2);
        font-size: 14px;
      }
      .choices {
        justify-content: flex-start;
      }
      [role='alert'] {
        color: var(--broken);
      }
    `,
  ];

  session!: SpaceSession;
  service!: GuestService;
  document!: ListedDocument;
  offersCode = false;
  @state() private showsNames = false;
  /** Undefined until it is edited. */
  @state() private editedLine: string | undefined;
  @state() private selected: readonly DeviceId[] = [];
  @state() private remark = '';
  @state() private problem = '';
  @query('dialog') private dialog!: HTMLDialogElement;
  #isBusy = false;
  readonly #following = new Following<GuestService>(this, service =>
    service.subscribe(() => this.requestUpdate()),
  );

  protected override firstUpdated(): void {
    this.#following.follow(this.service);
    showModal(this.dialog);
  }

  /** Who invites (GUEST24). Empty for a page, and for a member who has not given a name. */
  get #line(): string {
    const { name } = this.session.profile();
    const isUnsigned = this.document.kind === 'page' || isNumberedName(name);
    return this.editedLine ?? (isUnsigned ? '' : words.invitation.line(name));
  }

  /** Makes a link or, with `link`, publishes its page again. */
  async #publish(link?: GuestLink): Promise<void> {
    const { session, service, document, showsNames } = this;
    if (this.#isBusy) return;
    this.#isBusy = true;
    const invitation = invitationOf(this.#line, session.profile().name);
    const { language } = pageLanguage();
    try {
      const page = document.kind === 'page' ? await copyPage(session, document) : undefined;
      const outcome: GuestLink | LinkRefusal | undefined =
        link && page
          ? await service.updatePage(link, page)
          : await service.create(document.documentId, { showsNames, invitation, language, page });
      this.problem = typeof outcome === 'string' ? statusWords(outcome, document) : '';
    } catch (error) {
      console.error(error);
      this.problem = frameWords.unloaded;
    }
    this.#isBusy = false;
    this.#changed();
  }
  async #end(link: GuestLink): Promise<void> {
    if (!(await ask(words.endQuestion))) return;
    this.service.end(link);
    this.#changed();
  }
  async #remove(): Promise<void> {
    if (!(await ask(words.removeQuestion(this.selected.length)))) return;
    this.service.removeAnswers(this.document.documentId, this.selected);
    this.selected = [];
    this.#changed();
  }
  /** The button that had the focus goes away. */
  #changed(): void {
    this.remark = '';
    this.dialog.focus();
    this.requestUpdate();
  }
  async #copy(text: string): Promise<void> {
    this.remark = await navigator.clipboard.writeText(text).then(
      () => words.copied,
      () => words.notCopied,
    );
  }

  override render(): TemplateResult {
    const { session, service, document } = this;
    const { about, limits } = wordsFor(document);
    const isOwn = ({ documentId }: GuestLink): boolean => documentId === document.documentId;
    // Two members may each have made one while apart.
    const links = service.links.filter(isOwn);
    const isEnding =
      readGuestLinks(session.catalogue.document).filter(link => isOwn(link) && link.secret).length >
      links.length;
    const guests = readGuests(session.valuesOf(document.documentId).document).filter(
      ({ isRemoved }) => !isRemoved,
    );
    return html`<dialog aria-labelledby="title" tabindex="-1" @close=${() => this.remove()}>
      <div class="head">
        <h2 id="title">${words.title(document.shown)}</h2>
        <button type="button" class="close" aria-label=${words.close} @click=${() => this.dialog.close()}>
          ${icons.close}
        </button>
      </div>
      <p>${about}</p>
      <p><small>${limits}</small></p>
      ${links.length === 0 ? this.#offer(guests.length > 0) : links.map(link => this.#link(link))}
      ${hasRequests(document) && links.length > 0 ? html`<ws-notify-switch for-push></ws-notify-switch>` : nothing}
      <p role="status">${isEnding ? words.ending : this.remark}</p>
      <p role="alert">${this.problem}</p>
      ${this.offersCode && links.length > 0 ? this.#codeOffer() : nothing}
      ${guests.length === 0 ? nothing : this.#answers(guests)}
    </dialog>`;
  }

  #codeOffer(): TemplateResult {
    const { title, about, yes } = words.recovery;
    const open = (): void => {
      this.dialog.close();
      location.hash = settingsHref;
    };
    return html`<h3>${title}</h3>
      <p>${about}</p>
      <p>${button(yes, open)}</p>`;
  }

  #offer(hasGuests: boolean): TemplateResult {
    const { isOn, isOffered } = this.session.mailbox?.status ?? {};
    if (isOffered === false) return html`<p><b>${statusWords('not-offered', this.document)}</b></p>`;
    const options = html`<div class="fields">
        <label
          >${words.invitation.field}<input
            dir="auto"
            autocomplete="off"
            maxlength=${guestLimits.invitationLength}
            .value=${live(this.#line)}
            @input=${({ target }: Event) => (this.editedLine = (target as HTMLInputElement).value)}
        /></label>
      </div>
      ${tick(words.showNames, this.showsNames, () => (this.showsNames = !this.showsNames))}`;
    return html`${this.document.kind === 'page' ? nothing : options}
      ${this.showsNames && hasGuests ? html`<p>${words.earlierNames}</p>` : nothing}
      ${isOn === true ? nothing : html`<p><small>${words.mailbox}</small></p>`}
      <div class="choices">${button(words.create, () => this.#publish(), 'primary')}</div>`;
  }

  #link(link: GuestLink): TemplateResult {
    const { session, service, document } = this;
    const href = `${forOthers(appRoot)}guest.html#${service.fragmentOf(link)}`;
    const hasChanges = isOutdated(session, link);
    return html`<div class="fields">
        <label
          >${words.link}<input
            readonly
            .value=${href}
            @focus=${({ currentTarget }: Event) => (currentTarget as HTMLInputElement).select()}
        /></label>
      </div>
      <p role="status">
        <b>${hasChanges ? words.outdated : statusWords(service.statusOf(link), document)}</b>
        ${limitNotes(this.session, service, link)}
        ${document.kind === 'page' ? nothing : words.names(link.showsNames)}
      </p>
      <p><small>${words.expires(service.keptDays)}</small></p>
      ${isLocalOnly(href) ? html`<p><small>${words.localOnly}</small></p>` : nothing}
      <div class="choices">
        ${hasChanges ? button(words.update, () => this.#publish(link), 'primary') : nothing}
        ${button(words.copy, () => this.#copy(href), hasChanges ? '' : 'primary')}
        ${button(words.copyReminder, () => this.#copy(words.reminder(document, href)))}
        ${button(words.end, () => this.#end(link))}
      </div>`;
  }

  #answers(guests: readonly Guest[]): TemplateResult {
    const { selected } = this;
    const hasAll = guests.every(({ id }) => selected.includes(id));
    const withdrawn = guests.filter(isWithdrawn).map(({ id }) => id);
    const line = ({ id, name, receivedMs }: Guest): TemplateResult =>
      tick(
        html`<bdi>${name}</bdi>
          <small
            >${whenOf(receivedMs, Date.now())} ${withdrawn.includes(id) ? words.withdrawn : nothing}</small
          >`,
        selected.includes(id),
        () =>
          (this.selected = selected.includes(id)
            ? selected.filter(other => other !== id)
            : [...selected, id]),
      );
    return html`<h3>${words.answered(guests.length - withdrawn.length)}</h3>
      <p>${sharedNamesNote(this.session, this.document.documentId)}</p>
      ${tick(words.all, hasAll, () => (this.selected = hasAll ? [] : guests.map(({ id }) => id)))}
      <ul>
        ${guests.map(guest => html`<li>${line(guest)}</li>`)}
      </ul>
      <div class="choices">
        <button
          type="button"
          class="button"
          ?disabled=${selected.length === 0}
          @click=${() => this.#remove()}
        >
          ${words.remove}
        </button>
      </div>`;
  }
}

export async function showGuestLink(session: SpaceSession, listed: ListedDocument): Promise<void> {
  const { runtime } = session;
  const [service, isCovered] = await Promise.all([
    session.guests?.(),
    runtime && hasCode(runtime),
    findPublicRoot(),
  ]);
  const isAlone = session.status().devices.length === 0;
  const offersCode =
    isCovered === false && (isAlone || readGuestLinks(session.catalogue.document).length === 0);
  if (service)
    document.body.append(
      Object.assign(new WsGuestLink(), { session, service, document: listed, offersCode }),
    );
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-guest-link': WsGuestLink;
  }
}
