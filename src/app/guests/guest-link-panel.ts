/**
 * The part of the Share dialog that creates and revokes a document's guest link, and removes guests' answers.
 */
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { DeviceId } from '../../base/ids.ts';
import { isNumberedName } from '../../base/stored-names.ts';
import { guestLimits } from '../../services/guest-links/limits.ts';
import { invitationOf, readGuestLinks, type GuestLink } from '../../services/guest-links/links.ts';
import { isWithdrawn, readGuests, type Guest } from '../../services/guest-links/records.ts';
import type { GuestService, LinkRefusal } from '../../guests/members/service.ts';
import { ask } from '../../ui/ask.ts';
import { whenOf } from '../../ui/format.ts';
import { pageLanguage } from '../../ui/language.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import { hasRequests, stringsFor } from '../documents/guest-strings.ts';
import '../news/ws-notify-switch.ts';
import { hasCode } from '../people/has-code.ts';
import { appRoot } from '../session/app-root.ts';
import { frameStrings } from '../session/frame-strings.ts';
import { forOthers, isLocalOnly } from '../session/public-root.ts';
import { settingsHref } from '../session/route.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { limitNotes } from './limit-notes.ts';
import { copyPage, isOutdated } from './page-copy.ts';
import { sharedNamesNote } from './shared-names.ts';
import { statusText, strings } from './strings.ts';

/** What the panel needs of the dialog that draws it. */
export interface PanelHost {
  update(): void;
  /** Call it when the button that had the focus goes away. */
  refocus(): void;
  close(): void;
  copy(text: string): void;
}

const button = (label: string, run: () => unknown): TemplateResult =>
  html`<button type="button" class="button" @click=${run}>${label}</button>`;

const tick = (label: unknown, isOn: boolean, toggle: () => unknown): TemplateResult =>
  html`<label class="tick"
    ><input type="checkbox" .checked=${live(isOn)} @change=${toggle} />${label}</label
  >`;

/** It lasts for one opening of the dialog, and stores nothing until `ensureLink` is called. */
export class GuestLinkPanel {
  readonly #host: PanelHost;
  readonly #session: SpaceSession;
  readonly #service: GuestService;
  readonly #document: ListedDocument;
  #offersCode = false;
  #showsNames = false;
  /** Undefined until it is edited. */
  #editedLine: string | undefined;
  #selected: readonly DeviceId[] = [];
  #problem = '';
  #publishing: Promise<void> | undefined;

  /** It follows the service until `signal` aborts. */
  static async open(
    host: PanelHost,
    session: SpaceSession,
    document: ListedDocument,
    signal: AbortSignal,
  ): Promise<GuestLinkPanel | undefined> {
    const [service, isCovered] = await Promise.all([session.guests(), hasCode(session.runtime)]);
    if (signal.aborted) return undefined;
    const panel = new GuestLinkPanel(host, session, service, document);
    const isAlone = session.status().devices.length === 0;
    const isFirstLink = readGuestLinks(session.catalogue.document).length === 0;
    panel.#offersCode = !isCovered && (isAlone || isFirstLink);
    signal.addEventListener(
      'abort',
      service.subscribe(() => host.update()),
    );
    return panel;
  }

  private constructor(
    host: PanelHost,
    session: SpaceSession,
    service: GuestService,
    document: ListedDocument,
  ) {
    this.#host = host;
    this.#session = session;
    this.#service = service;
    this.#document = document;
  }

  readonly #isOwn = ({ documentId }: GuestLink): boolean => documentId === this.#document.documentId;
  /** Two members may each have made one concurrently. */
  get #links(): GuestLink[] {
    return this.#service.links.filter(this.#isOwn);
  }
  get #guests(): Guest[] {
    const { document } = this.#session.valuesOf(this.#document.documentId);
    return readGuests(document).filter(({ isRemoved }) => !isRemoved);
  }
  #hrefOf(link: GuestLink): string {
    return `${forOthers(appRoot)}guest.html#${this.#service.fragmentOf(link)}`;
  }

  /** Who invites (GUEST24). Empty for a page, and for a member who has not given a name. */
  get #line(): string {
    const { name } = this.#session.profile();
    const isUnsigned = this.#document.kind === 'page' || isNumberedName(name);
    return this.#editedLine ?? (isUnsigned ? '' : strings.invitation.line(name));
  }

  /** Empty while there is no link. */
  get href(): string {
    const [link] = this.#links;
    return link === undefined ? '' : this.#hrefOf(link);
  }
  get isPossible(): boolean {
    return this.href !== '' || this.#session.mailbox?.status.isOffered !== false;
  }

  /** Makes the link if there is none. Resolves to `href`, which stays empty after a refusal. */
  async ensureLink(): Promise<string> {
    if (this.href === '') await this.#publish();
    return this.href;
  }

  /** Makes a link or, with `link`, publishes its page again. */
  #publish(link?: GuestLink): Promise<void> {
    this.#publishing ??= this.#write(link)
      .then(outcome => (typeof outcome === 'string' ? statusText(outcome, this.#document) : ''))
      .catch((error: unknown) => {
        console.error(error);
        return frameStrings.unloaded;
      })
      .then(problem => {
        this.#problem = problem;
        this.#publishing = undefined;
        this.#host.update();
      });
    return this.#publishing;
  }
  async #write(link: GuestLink | undefined): Promise<GuestLink | LinkRefusal | undefined> {
    const document = this.#document;
    const page = document.kind === 'page' ? await copyPage(this.#session, document) : undefined;
    if (link && page) return this.#service.updatePage(link, page);
    return this.#service.create(document.documentId, {
      showsNames: this.#showsNames,
      invitation: invitationOf(this.#line, this.#session.profile().name),
      language: pageLanguage().language,
      page,
    });
  }
  async #end(link: GuestLink): Promise<void> {
    if (!(await ask(strings.endQuestion))) return;
    this.#service.end(link);
    this.#host.refocus();
  }
  async #remove(): Promise<void> {
    if (!(await ask(strings.removeQuestion(this.#selected.length)))) return;
    this.#service.removeAnswers(this.#document.documentId, this.#selected);
    this.#selected = [];
    this.#host.refocus();
  }
  #select(guests: readonly DeviceId[]): void {
    this.#selected = guests;
    this.#host.update();
  }

  /** What is shown without opening Options. */
  summary(): TemplateResult {
    const session = this.#session;
    const links = this.#links;
    const stored = readGuestLinks(session.catalogue.document).filter(
      link => this.#isOwn(link) && link.secret,
    );
    return html`${links[0] === undefined ? this.#offer() : this.#status(links[0])}
      <p role="status">${stored.length > links.length ? strings.ending : ''}</p>
      <p role="alert">${this.#problem}</p>`;
  }

  #offer(): TemplateResult {
    if (!this.isPossible) return html`<p><b>${statusText('not-offered', this.#document)}</b></p>`;
    const invitation = html`<div class="fields">
      <label
        >${strings.invitation.field}<input
          dir="auto"
          autocomplete="off"
          maxlength=${guestLimits.invitationLength}
          .value=${live(this.#line)}
          @input=${({ target }: Event) => (this.#editedLine = (target as HTMLInputElement).value)}
      /></label>
    </div>`;
    return html`${this.#document.kind === 'page' ? nothing : invitation}
    ${this.#session.mailbox?.status.isOn === true ? nothing : html`<p>${strings.mailbox}</p>`}`;
  }

  #status(link: GuestLink): TemplateResult {
    const hasChanges = isOutdated(this.#session, link);
    const update = async (): Promise<void> => {
      await this.#publish(link);
      this.#host.refocus();
    };
    return html`<p role="status">
        <b>${hasChanges ? strings.outdated : statusText(this.#service.statusOf(link), this.#document)}</b>
        ${limitNotes(this.#session, this.#service, link)}
      </p>
      ${hasChanges ? html`<p>${button(strings.update, update)}</p>` : nothing}`;
  }

  options(): TemplateResult {
    const { about, limits } = stringsFor(this.#document);
    const links = this.#links;
    const guests = this.#guests;
    const isLinked = links.length > 0;
    return html`${isLinked || this.#document.kind === 'page' ? nothing : this.#namesChoice(guests.length > 0)}
      <p>${about} ${limits}</p>
      ${links.map((link, at) => this.#linkOptions(link, at === 0))}
      ${hasRequests(this.#document) && isLinked ? html`<ws-notify-switch for-push></ws-notify-switch>` : nothing}
      ${this.#offersCode && isLinked ? this.#codeOffer() : nothing}
      ${guests.length === 0 ? nothing : this.#answers(guests)}`;
  }

  #namesChoice(hasGuests: boolean): TemplateResult {
    const toggle = (): void => {
      this.#showsNames = !this.#showsNames;
      this.#host.update();
    };
    return html`${tick(strings.showNames, this.#showsNames, toggle)}
    ${this.#showsNames && hasGuests ? html`<p>${strings.earlierNames}</p>` : nothing}`;
  }

  /** The dialog itself shows the first link. */
  #linkOptions(link: GuestLink, isFirst: boolean): TemplateResult {
    const document = this.#document;
    const href = this.#hrefOf(link);
    const further = html`<div class="fields">
        <label>${strings.link}<input readonly .value=${href} /></label>
      </div>
      ${this.#status(link)}`;
    return html`${isFirst ? nothing : further}
      <p>
        ${document.kind === 'page' ? nothing : strings.names(link.showsNames)}
        ${(this.#service.expires ? strings.expires : strings.keptUntilFull)(this.#service.keptDays)}
      </p>
      ${isLocalOnly(href) ? html`<p>${strings.localOnly}</p>` : nothing}
      <div class="actions">
        ${button(strings.copyReminder, () => this.#host.copy(strings.reminder(document, href)))}
        ${button(strings.end, () => this.#end(link))}
      </div>`;
  }

  #codeOffer(): TemplateResult {
    const { title, about, yes } = strings.recovery;
    const open = (): void => {
      this.#host.close();
      location.hash = settingsHref;
    };
    return html`<h3>${title}</h3>
      <p>${about}</p>
      <div class="actions">${button(yes, open)}</div>`;
  }

  #answers(guests: readonly Guest[]): TemplateResult {
    const selected = this.#selected;
    const hasAll = guests.every(({ id }) => selected.includes(id));
    const withdrawn = guests.filter(isWithdrawn).map(({ id }) => id);
    const line = ({ id, name, receivedMs }: Guest): TemplateResult =>
      tick(
        html`<bdi>${name}</bdi>
          <small
            >${whenOf(receivedMs, Date.now())} ${withdrawn.includes(id) ? strings.withdrawn : nothing}</small
          >`,
        selected.includes(id),
        () =>
          this.#select(selected.includes(id) ? selected.filter(other => other !== id) : [...selected, id]),
      );
    return html`<h3>${strings.answered(guests.length - withdrawn.length)}</h3>
      <p>${sharedNamesNote(this.#session, this.#document.documentId)}</p>
      ${tick(strings.all, hasAll, () => this.#select(hasAll ? [] : guests.map(({ id }) => id)))}
      <ul class="guests">
        ${guests.map(guest => html`<li>${line(guest)}</li>`)}
      </ul>
      <div class="actions">
        <button
          type="button"
          class="button"
          ?disabled=${selected.length === 0}
          @click=${() => this.#remove()}
        >
          ${strings.remove}
        </button>
      </div>`;
  }
}
