/** "What's new": a row in the sidebar while there is something, and the list that it opens. */
import { LitElement, html, nothing, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { icons } from '../../ui/all-icons.ts';
import { showModal } from '../../ui/back.ts';
import { base } from '../../ui/base.styles.ts';
import { dialogStyles } from '../../ui/dialog.styles.ts';
import { Following } from '../../ui/following.ts';
import { formStyles } from '../../ui/form.styles.ts';
import { nameOf } from '../../ui/names.ts';
import { tell } from '../../ui/tell.ts';
import { whenOf } from '../../ui/format.ts';
import type { DocumentsView, ListedDocument } from '../documents/documents-controller.ts';
import { nameOfDevice } from '../people/device-name.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { located, type NewsEntry } from './findings.ts';
import { guestSentence, messageFor } from './guest-bookings.ts';
import { newsOf, type News } from './news.ts';
import { notify } from './notifications.ts';
import './ws-notify-switch.ts';
import { changedIn, changedList, changedStyles } from './unseen/changed-list.ts';
import { unseenOf } from './unseen/unseen-changes.ts';
import './unseen/ws-unseen.ts';
import { strings } from './strings.ts';
import { styles } from './ws-news.styles.ts';
import { showComingUp } from './ws-coming-up.ts';
import { frameStrings } from '../session/frame-strings.ts';
import { documentHref } from '../session/route.ts';
import { isWithdrawn, readGuests } from '../../services/guest-links/records.ts';
import { examples } from '../documents/examples.ts';
import { readReview } from '../../workspace/model/review.ts';
import { shownNotice } from '../documents/notices.ts';
import { withLocalDates } from '../../ui/wall-dates.ts';
import { followToday } from '../../ui/today.ts';

export { newsOf };

const urgent: readonly NewsEntry['type'][] = ['mention', 'confirmed', 'moved-up', 'refused', 'notice'];

@customElement('ws-news')
export class WsNews extends LitElement {
  static override styles = [base, dialogStyles, formStyles, styles, changedStyles];

  @property({ attribute: false }) session!: SpaceSession;
  @property({ attribute: false }) view!: DocumentsView;
  @state() private isOpen = false;
  /** The id of the entry whose message is on the clipboard. */
  @state() private copied: string | undefined;
  @query('dialog') private dialog!: HTMLDialogElement;
  readonly #following = new Following<News>(this, news => {
    const ended = new AbortController();
    document.body.addEventListener(
      'card-opened',
      ({ detail }) => news.readIn(this.view.current.documentId, detail),
      ended,
    );
    if ('serviceWorker' in navigator)
      navigator.serviceWorker.addEventListener(
        'message',
        ({ data }: MessageEvent<{ notified?: string } | null>) => {
          const entry = news.entries.find(({ id }) => id === data?.notified);
          if (entry) this.#goTo(located(this.session, entry));
        },
        ended,
      );
    const unsubscribe = news.subscribe(fresh => {
      this.requestUpdate();
      for (const entry of fresh.filter(({ type }) => urgent.includes(type)))
        notify(
          this.#sentence(entry),
          {
            body: this.#textOf(entry),
            tag: entry.id,
            data: documentHref(this.session.spaceId, entry.documentId),
          },
          () => this.#goTo(located(this.session, entry)),
        );
    });
    const unfollow = unseenOf(this.session).subscribe(() => this.requestUpdate());
    return () => {
      ended.abort();
      unfollow();
      unsubscribe();
    };
  });

  get #news(): News {
    return newsOf(this.session);
  }

  constructor() {
    super();
    followToday(this);
  }

  protected override willUpdate(): void {
    const { current, atHome, atSettings } = this.view;
    this.#following.follow(this.#news);
    this.#news.show(atHome || atSettings ? undefined : current.documentId);
  }

  #sentence({ type, by }: NewsEntry): string {
    return strings.sentence(type, nameOf((by && nameOfDevice(this.session, by)) ?? ''));
  }
  #documentOf({ documentId }: NewsEntry): ListedDocument | undefined {
    return this.view.documents.find(one => one.documentId === documentId);
  }

  #textOf({ id, type, text, documentId, wallMs, request }: NewsEntry): string {
    if (type === 'notice')
      return shownNotice(
        readReview(this.session.catalogue.document).find(({ key }) => key === id) ?? { text },
      );
    if (type === 'confirmed' || type === 'moved-up' || type === 'refused') return withLocalDates(text);
    if (type !== 'guests' || request) return text;
    const guests = readGuests(this.session.valuesOf(documentId).document);
    return examples(
      guests
        .filter(one => !one.isRemoved && one.receivedMs >= wallMs)
        .map(one => (isWithdrawn(one) ? strings.withdrew(one.name) : one.name)),
    );
  }

  #goTo(entry: NewsEntry): void {
    const document = this.#documentOf(entry);
    this.#news.dismiss(({ id }) => id === entry.id);
    if (document !== undefined) this.#leave(document, entry.key, entry.at);
  }
  #leave(document: ListedDocument, key = '', at = 0): void {
    const from =
      document.kind === 'page' ? Math.min(at, this.session.pageOf(document.documentId).text().length) : 0;
    this.dialog.close();
    tell(this, 'place-chosen', { document, key, from, to: from, opens: true });
  }

  #showComingUp(): void {
    showComingUp(this.session, this.view.documents).then(
      chosen => chosen && this.#leave(chosen.document, chosen.key),
      () => tell(this, 'remark-made', frameStrings.unloaded),
    );
  }

  async #open(): Promise<void> {
    this.isOpen = true;
    this.copied = undefined;
    await this.updateComplete;
    showModal(this.dialog);
  }

  override render(): TemplateResult {
    const entries = this.#news.entries
      .map(entry => located(this.session, entry))
      .filter(entry => this.#documentOf(entry) !== undefined)
      .toReversed();
    const changed = changedIn(this.session, this.view);
    const unmentioned = changed.filter(({ documentId }) => this.#news.countIn(documentId) === 0);
    const count = entries.length + unmentioned.length;
    // On a phone the sidebar is hidden, so its button shows a dot (ws-topbar.styles.ts).
    document.documentElement.style.setProperty('--news', count > 0 ? "''" : null);
    return html`<button
        type="button"
        class="open"
        ?hidden=${count === 0 && !this.isOpen}
        @click=${() => void this.#open()}
      >
        ${icons.bell}${strings.title} <span>${count || nothing}</span>
      </button>
      <button
        type="button"
        class="open plain"
        ?hidden=${this.view.documents.every(({ kind }) => kind === 'page')}
        @click=${() => this.#showComingUp()}
      >
        ${icons.bookings}${strings.comingUp}
      </button>
      <dialog aria-label=${strings.title} @close=${() => (this.isOpen = this.dialog.open)}>
        ${this.isOpen ? this.#list(entries, changed) : nothing}
      </dialog>`;
  }

  #message(entry: NewsEntry): TemplateResult | typeof nothing {
    const message = messageFor(this.session, entry, this.#documentOf(entry)?.shown ?? '');
    if (message === undefined) return nothing;
    // If the browser refuses, the message is on the screen to select.
    const copy = (): void =>
      void navigator.clipboard.writeText(message).then(
        () => (this.copied = entry.id),
        () => (this.copied = undefined),
      );
    return html`<div class="message">
      <p dir="auto">${message}</p>
      <button type="button" class="button" aria-live="polite" @click=${copy}>
        ${this.copied === entry.id ? strings.copied : strings.copyMessage}
      </button>
    </div>`;
  }

  #list(entries: readonly NewsEntry[], changed: readonly ListedDocument[]): TemplateResult {
    const allSeen = (): void => {
      this.#news.dismissAll();
      this.dialog.close();
    };
    return html`<div class="head">
        <h2>${strings.title}</h2>
        <button type="button" class="close" aria-label=${strings.close} @click=${() => this.dialog.close()}>
          ${icons.close}
        </button>
      </div>
      ${entries.length + changed.length === 0 ? html`<p>${strings.nothing}</p>` : nothing}
      ${entries.length === 0 ? nothing : html`<h3>${strings.forYou}</h3>`}
      <ul>
        ${entries.map(
          entry =>
            html`<li>
              <button type="button" @click=${() => this.#goTo(entry)}>
                <strong
                  >${(entry.request && guestSentence(this.session, entry)) ?? this.#sentence(entry)}</strong
                >
                <span dir="auto">${this.#textOf(entry)}</span>
                <small>${this.#documentOf(entry)?.shown} · ${whenOf(entry.wallMs, Date.now())}</small>
              </button>
              ${this.#message(entry)}
            </li>`,
        )}
      </ul>
      ${changed.length === 0 ? nothing : html`<h3>${strings.changed}</h3>`}
      ${changedList(this.session, changed, document => this.#leave(document))}
      <ws-notify-switch></ws-notify-switch>
      <div class="choices">
        <button type="button" class="button" @click=${allSeen}>${strings.allSeen}</button>
      </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-news': WsNews;
  }
}
