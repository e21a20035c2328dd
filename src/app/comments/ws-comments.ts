/**
 * The comments beside a page: threads in the order of their text, each with its replies. A separate chunk.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { shorten } from '../../base/shorten.ts';
import type { Document } from '../../crdt/document/document.ts';
import { keepFocus } from '../../ui/keep-focus.ts';
import { shownExcerpt } from '../../workspace/text/shown-text.ts';
import { ValuesController } from '../documents/values-controller.ts';
import { namingStrings } from '../session/naming-strings.ts';
import { isErasedLog } from '../session/naming.ts';
import {
  beginThread,
  commentLengthMax,
  deleteComment,
  editComment,
  readThreads,
  reply,
  setResolved,
  type Comment,
  type CommentThread,
  type NewComment,
} from './comments.ts';
import { icons } from '../../ui/all-icons.ts';
import type { PageSession, ValuesSession } from '../session/document-session.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { nameOf } from '../../ui/names.ts';
import { panelStyles } from '../../ui/panel.styles.ts';
import { whenOf } from '../../ui/format.ts';
import { keyNames } from '../../ui/keys.ts';
import { commentText } from '../links/comment-text.ts';
import { beginEditing, editForm, isEdited } from '../people/comment-edit-form.ts';
import { editStrings } from '../people/comment-edit-strings.ts';
import { strings } from './strings.ts';
import { styles } from './ws-comments.styles.ts';
import { contextOf, positionOfThread } from './thread-position.ts';
import type { DocumentId } from '../../base/ids.ts';
import { draftOf, storeDraft } from '../../ui/drafts.ts';
import { draftField, submitDraft } from '../../ui/field.ts';
import { commentDraftId, type Draft } from './comment-drafts.ts';
import '../people/ws-avatar.ts';
import '../people/ws-mentions.ts';
import { DirectoryController } from '../people/directory.ts';
import { ask } from '../../ui/ask.ts';
import { isInputMethodKey } from '../../ui/input-method.ts';

interface Placed extends CommentThread {
  /** Undefined if nothing of its text is left. */
  readonly at: number | undefined;
}

/** Typing moves the positions of threads. We read them only this often, so that keystrokes cost nothing. */
const readEveryMs = 1000;
/** A quote only has to be recognised, not read in full. */
const quoteShown = 90;

const positionsOf = (threads: readonly Placed[]): string =>
  threads.map(({ id, at }) => `${id} ${String(at)}`).join('\n');

/** @public Used through `load.comments`, which knip cannot follow. */
export const askToMoveDraft = (): Promise<boolean> => ask(strings.moveDraft);

@customElement('ws-comments')
export class WsComments extends LitElement {
  static override styles = [base, panelStyles, styles];

  @property({ attribute: false }) documentId: DocumentId | undefined;
  @property({ attribute: false }) page: PageSession | undefined;
  @property({ attribute: false }) values: ValuesSession | undefined;
  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ attribute: false }) draft: Draft | undefined;
  /** The thread that is open. */
  @property({ attribute: false }) thread: string | undefined;
  @state() private resolvedShown = false;
  readonly #controller = new ValuesController(this);
  readonly #people = new DirectoryController(this);
  #timer: number | undefined;
  /** The threads' positions at the last render. */
  #positions = '';
  /** The open thread, if it was already resolved when it was opened. */
  #amongResolved: string | undefined;

  constructor() {
    super();
    keepFocus(this);
    this.addController({
      hostConnected: () => {
        this.#timer = window.setInterval(() => {
          if (!document.hidden && positionsOf(this.#threads()) !== this.#positions) this.requestUpdate();
        }, readEveryMs);
      },
      hostDisconnected: () => window.clearInterval(this.#timer),
    });
  }

  /** Focuses the field to write in: the draft, or the reply to the open thread. */
  async focusWriting(): Promise<void> {
    await this.updateComplete;
    const box = this.renderRoot.querySelector<HTMLTextAreaElement>(
      this.draft === undefined ? '[aria-current=true] textarea' : '.draft textarea',
    );
    box?.focus();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (this.values !== undefined) this.#controller.follow(this.values);
    if (!changed.has('thread')) return;
    this.#amongResolved = this.#threads().find(
      ({ id, resolved }) => id === this.thread && resolved && !this.#hasDraft(id),
    )?.id;
    if (this.#amongResolved !== undefined) this.resolvedShown = true;
  }
  protected override updated(changed: PropertyValues<this>): void {
    if (!changed.has('thread') || this.thread === undefined) return;
    const current = this.renderRoot.querySelector('[aria-current=true]');
    // The search also leads to resolved threads.
    if (current?.closest('details')?.open === false)
      current.closest('details')?.toggleAttribute('open', true);
    current?.scrollIntoView({ block: 'nearest' });
  }

  #threads(): readonly Placed[] {
    const { page, values } = this;
    if (page === undefined || values === undefined) return [];
    const placed = readThreads(values.document, id => this.#hasDraft(id)).map((thread): Placed => {
      return { ...thread, at: positionOfThread(page, thread)?.from };
    });
    const first = ({ comments }: Placed): number => comments[0]?.wallMs ?? 0;
    return placed.sort((a, b) => (a.at ?? Infinity) - (b.at ?? Infinity) || first(a) - first(b));
  }

  #hasDraft(thread: string): boolean {
    return draftOf(commentDraftId(this.documentId, thread)) !== '';
  }
  get #isReader(): boolean {
    return this.session?.isReader === true;
  }
  #transact(edits: (document: Document) => void): void {
    this.values?.transact(edits);
  }
  #read(thread: string | undefined): void {
    if (thread !== this.thread) tell(this, 'thread-chosen', thread ?? null);
  }
  #newComment(text: string): NewComment {
    const { name, colour }: Profile = this.session?.profile() ?? { name: '', colour: 1 };
    return { name, colour, wallMs: Date.now(), text };
  }

  #begin(text: string): void {
    const { draft } = this;
    if (draft === undefined) return;
    const id = Array.from(crypto.getRandomValues(new Uint8Array(16)), byte =>
      byte.toString(16).padStart(2, '0'),
    ).join('');
    const context = this.page && contextOf(this.page, draft);
    this.#transact(document => beginThread(document, id, { ...draft, context }, this.#newComment(text)));
    tell(this, 'draft-ended');
    this.#read(id);
  }

  /** The field for a reply to `thread`, or for a new comment. Escape keeps its text, Cancel drops it. */
  #box(thread: string | undefined, send: (text: string) => void, close: () => void): TemplateResult {
    const id = commentDraftId(this.documentId, thread);
    const [label, action] =
      thread === undefined ? [strings.yours, strings.comment] : [strings.reply, strings.send];
    const submit = (form: HTMLFormElement): void => submitDraft(form.querySelector('textarea'), send);
    const cancel = (): void => {
      storeDraft(id, '');
      this.requestUpdate();
      close();
    };
    return html`<form
      @submit=${(event: SubmitEvent) => {
        event.preventDefault();
        submit(event.currentTarget as HTMLFormElement);
      }}
      @keydown=${(event: KeyboardEvent) => {
        if (isInputMethodKey(event)) return;
        if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
          event.preventDefault();
          submit(event.currentTarget as HTMLFormElement);
        }
        if (event.key === 'Escape') {
          event.preventDefault();
          event.stopPropagation();
          close();
        }
      }}
    >
      ${draftField(id, {
        label,
        placeholder: thread === undefined ? label : strings.replyHere,
        lengthMax: commentLengthMax,
        isMultiline: true,
      })}
      <ws-mentions .session=${this.session}></ws-mentions>
      <div class="actions">
        <button type="submit" class="button primary">${action}</button>
        <button type="button" class="button quiet" @click=${cancel}>${strings.cancel}</button>
      </div>
    </form>`;
  }

  #comment(thread: CommentThread, comment: Comment, nowMs: number): TemplateResult {
    const known = this.session?.writerOf(comment.author);
    const writer = known?.profile ?? comment.profile;
    const { name, colour } = comment.isCopied ? comment.profile : writer;
    const own = known?.self === true ? strings.you : nameOf(name);
    const signer = comment.isCopied ? namingStrings.copied(nameOf(name), nameOf(writer.name)) : own;
    const who =
      this.session !== undefined && isErasedLog(this.session.replica, comment.author)
        ? namingStrings.unverified(signer)
        : signer;
    const key = `${commentDraftId(this.documentId, thread.id)}/${comment.key}`;
    const save = (text: string): void => {
      if (text !== comment.text) this.#transact(document => editComment(document, thread.id, comment, text));
    };
    return html`<li class="comment">
      <ws-avatar name=${name} colour=${colour}></ws-avatar>
      <p class="who"><b>${who}</b> <span class="when">${whenOf(comment.wallMs, nowMs)}</span></p>
      ${
        known?.self === true && !this.#isReader
          ? html`<span class="own"
              ><button
                type="button"
                class="away"
                ?hidden=${comment.isCopied}
                title=${editStrings.edit}
                aria-label=${editStrings.editYours}
                @click=${() => void beginEditing(this, key, comment.text)}
              >
                ${icons.rename}</button
              ><button
                type="button"
                class="away"
                title=${strings.delete}
                aria-label=${strings.deleteYours}
                @click=${() => this.#transact(document => deleteComment(document, thread.id, comment.id))}
              >
                ${icons.close}
              </button></span
            >`
          : nothing
      }
      ${isEdited(this, key) ? editForm(this, this.session, key, save) : html`<p class="words">${this.session ? commentText(comment.text, this.session, this.#people.directory) : comment.text}</p>`}
    </li>`;
  }

  /** A quote is a piece of Markdown, and may have half of a pair. The page has the other half. */
  #shownQuote(quote: string, from = 0): string {
    const text = this.page?.text() ?? '';
    return text.startsWith(quote, from)
      ? shownExcerpt(text, { from, to: from + quote.length })
      : shownExcerpt(quote);
  }

  #thread(thread: Placed, nowMs: number): TemplateResult {
    const { id, comments, resolved, at } = thread;
    const quote = this.#shownQuote(thread.quote, at);
    const isRead = id === this.thread;
    const text = shorten(quote, quoteShown);
    const turn = resolved ? strings.reopen : strings.resolve;
    return html`<li class="thread ${resolved ? 'resolved' : ''}" aria-current=${isRead ? 'true' : 'false'}>
      <div class="top">
        <button type="button" class="quote" @click=${() => this.#read(isRead ? undefined : id)}>
          ${strings.on(html`<q>${text}</q>`, label => html`<span class="sr-only">${label}</span>`)}${at === undefined ? html` <em>${strings.textGone}</em>` : nothing}
        </button>
        <button
          type="button"
          class="resolve"
          ?hidden=${this.#isReader}
          title=${turn}
          aria-label=${turn}
          @click=${() => this.#transact(document => setResolved(document, id, !resolved))}
        >
          ${icons.check}
        </button>
      </div>
      <ul>
        ${repeat(
          comments,
          ({ key }) => key,
          comment => this.#comment(thread, comment, nowMs),
        )}
      </ul>
      ${
        (isRead || this.#hasDraft(id)) && !this.#isReader
          ? this.#box(
              id,
              text => this.#transact(document => reply(document, id, this.#newComment(text))),
              () => this.#read(undefined),
            )
          : html`<button
              type="button"
              class="answer"
              ?hidden=${this.#isReader}
              @click=${() => void this.#answer(id)}
            >
              ${strings.replyHere}
            </button>`
      }
    </li>`;
  }

  async #answer(id: string): Promise<void> {
    this.#read(id);
    // The parent will set the same value in a moment.
    this.thread = id;
    await this.focusWriting();
  }

  override render(): TemplateResult {
    if (this.session !== undefined) this.#people.follow(this.session);
    const threads = this.#threads();
    this.#positions = positionsOf(threads);
    // A thread stays where it is while a reply is being written, even if someone resolves it.
    const open = threads.filter(
      ({ id, resolved }) => !resolved || (this.#hasDraft(id) && id !== this.#amongResolved),
    );
    const resolved = threads.filter(thread => !open.includes(thread));
    const nowMs = Date.now();
    const [keys = []] = keyNames('Shift+F2');
    const list = (shown: readonly Placed[]): TemplateResult =>
      html`<ol>
        ${repeat(
          shown,
          ({ id }) => id,
          thread => this.#thread(thread, nowMs),
        )}
      </ol>`;
    return html`${
      this.draft === undefined
        ? nothing
        : html`<div class="draft">
            <p class="quote">
              <q
                >${shorten(this.#shownQuote(this.draft.quote, this.page?.positionOf(this.draft.anchor)?.from), quoteShown)}</q
              >
            </p>
            ${this.#box(
              undefined,
              text => this.#begin(text),
              () => tell(this, 'draft-ended'),
            )}
          </div>`
    }
    ${
      open.length === 0 && this.draft === undefined
        ? html`<p class="empty">
            ${resolved.length === 0 ? strings.none : strings.allResolved}
            ${this.#isReader ? nothing : strings.howTo(html`${keys.map(key => html`<kbd>${key}</kbd> `)}`)}
          </p>`
        : list(open)
    }
    ${
      resolved.length === 0
        ? nothing
        : html`<details
            .open=${this.resolvedShown}
            @toggle=${(event: Event) => (this.resolvedShown = (event.currentTarget as HTMLDetailsElement).open)}
          >
            <summary>${strings.resolved(resolved.length)}</summary>
            ${list(resolved)}
          </details>`
    }`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-comments': WsComments;
  }
}
