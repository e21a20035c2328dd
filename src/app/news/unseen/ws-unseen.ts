/**
 * The bar over a page or board that others have changed: it counts the changes, steps through them, and marks them
 * in the editor. They are seen once the person presses *Done*, or goes on to another document.
 */
import { LitElement, css, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { EditorView } from '@codemirror/view';
import { hasCards } from '../../../base/document-kinds.ts';
import type { DocumentId } from '../../../base/ids.ts';
import type { PageChange } from '../../../workspace/changes/pages/page-changes.ts';
import { base } from '../../../ui/base.styles.ts';
import { Following } from '../../../ui/following.ts';
import { whenOf } from '../../../ui/format.ts';
import { whenLoaded, type load } from '../../chunks.ts';
import type { ListedDocument } from '../../documents/documents-controller.ts';
import { newsOf } from '../news.ts';
import type { DocumentElement } from '../../documents/kind.ts';
import type { UnseenRanges } from './unseen-ranges.ts';
import type { PageSession } from '../../session/document-session.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import type { Authored, Fact } from '../../../workspace/changes/read-changes.ts';
import { changeSentence, factSentence, namesOf } from '../../documents/change-sentences.ts';
import { strings } from '../../documents/change-strings.ts';
import { unseenOf, type DocumentChanges, type UnseenChanges } from './unseen-changes.ts';

interface ShownPage {
  readonly view: EditorView | undefined;
  readonly page: PageSession | undefined;
  unseenAt: UnseenRanges;
  reveal(from: number, to: number): void;
  focus(): void;
}

type Change = PageChange<Authored> | Fact;
const isInText = (change: Change): change is PageChange<Authored> => 'causes' in change;

@customElement('ws-unseen')
export class WsUnseen extends LitElement {
  static override styles = [
    base,
    css`
      section {
        display: flex;
        align-items: center;
        height: 100%;
        padding-inline: 20px 12px;
        background: var(--thread-soft);
        font-size: 14px;
      }
      p {
        flex: 1;
        overflow: hidden;
        max-height: 36px;
        line-height: 18px;
      }
      b,
      button {
        font-weight: 600;
      }
      button {
        flex: none;
        min-width: 44px;
        height: 100%;
        padding: 0 8px;
        outline-offset: -2px;
        color: var(--thread);
      }
    `,
  ];

  @property({ attribute: false }) session!: SpaceSession;
  /** Undefined while no document is shown. */
  @property({ attribute: false }) document: ListedDocument | undefined;
  @property({ attribute: false }) page: () => ShownPage | null = () => null;
  @property({ attribute: false }) screen: () => DocumentElement | null = () => null;
  /** The change that *Next* has reached. */
  @state() private at: number | undefined;
  /** What the person has had on the screen. */
  #drawn: { readonly documentId: DocumentId; readonly changes: DocumentChanges } | undefined;
  #changes: readonly Change[] = [];
  #marks: Awaited<ReturnType<typeof load.unseenMarks>> | undefined;
  #marked: readonly unknown[] = [];
  readonly #unseen = new Following<UnseenChanges>(this, unseen => {
    // An editor reports its first line when it opens, and then needs its marks.
    const ended = new AbortController();
    document.addEventListener('first-line-changed', () => this.requestUpdate(), ended);
    document.addEventListener('visibilitychange', () => this.requestUpdate(), ended);
    ended.signal.onabort = unseen.subscribe(() => this.requestUpdate());
    return () => ended.abort();
  });

  protected override willUpdate(changed: PropertyValues<this>): void {
    const { session, document: shown } = this;
    this.#unseen.follow(unseenOf(session));
    if (changed.has('document') && this.#drawn?.documentId !== shown?.documentId) this.#done();
    const changes = shown && unseenOf(session).of(shown.documentId);
    const isOnBoard = ({ key }: Fact): boolean => hasCards(shown?.kind) && key !== undefined;
    this.#changes = changes === undefined ? [] : [...changes.inText, ...changes.facts.filter(isOnBoard)];
    if (document.hidden) return;
    this.#drawn = shown && changes && { documentId: shown.documentId, changes };
    // What cannot be marked is seen by looking at the document.
    if (this.#changes.length === 0) this.#done();
  }

  protected override updated(): void {
    this.toggleAttribute('shown', this.#changes.length > 0);
    this.screen()?.markUnseen?.(this.#changes.flatMap(change => (isInText(change) ? [] : change)));
    const shown = this.page();
    const inText = this.#changes.filter(isInText);
    if (shown?.page === undefined) return;
    const { view, page } = shown;
    if (this.#marks === undefined) {
      if (inText.length > 0) void this.#loadMarks();
      return;
    }
    const marked = [shown, view, ...inText];
    if (marked.length === this.#marked.length && marked.every((one, at) => one === this.#marked[at])) return;
    this.#marked = marked;
    shown.unseenAt = this.#marks.rangesOf(page, inText);
    if (view !== undefined) this.#marks.markPage(view, this.session, page, inText);
  }
  async #loadMarks(): Promise<void> {
    this.#marks = await whenLoaded('unseenMarks');
    this.requestUpdate();
  }

  #done(): void {
    const drawn = this.#drawn;
    this.#drawn = undefined;
    this.at = undefined;
    if (drawn !== undefined) newsOf(this.session).see(drawn.documentId, drawn.changes.spans);
  }

  #next(shown: ListedDocument): void {
    this.at = ((this.at ?? -1) + 1) % this.#changes.length;
    const change = this.#changes[this.at];
    // The keyboard goes on from here, and a phone's stays closed.
    const button = this.renderRoot.querySelector<HTMLElement>('.next');
    if (change === undefined) return;
    if (!isInText(change)) {
      this.screen()?.reveal?.(change.key ?? '');
      button?.focus();
      return;
    }
    const at =
      (this.#marks?.rangesOf(this.session.pageOf(shown.documentId), [change])[0] ?? change.marks[0]?.is)
        ?.from ?? 0;
    this.page()?.reveal(at, at);
    button?.focus();
  }

  #sentence(shown: ListedDocument, current: Change | undefined): unknown {
    const { session, at = 0 } = this;
    const count = this.#changes.length;
    if (current !== undefined) {
      const what = isInText(current)
        ? changeSentence(session, current)
        : `${factSentence(session, shown.documentId, current)} · ${namesOf(session, [current])}`;
      return strings.position(at + 1, count, what);
    }
    const causes = this.#changes.flatMap(change => (isInText(change) ? change.causes : change));
    const sinceMs = causes.reduce((least, { wallMs }) => Math.min(least, wallMs), Date.now());
    return strings.summary(
      count,
      namesOf(session, causes),
      whenOf(sinceMs, Date.now()),
      text => html`<b>${text}</b>`,
    );
  }

  override render(): TemplateResult | typeof nothing {
    const { document: shown } = this;
    if (shown === undefined || this.#changes.length === 0) return nothing;
    const current = this.at === undefined ? undefined : this.#changes[this.at];
    const done = (): void => {
      this.#done();
      this.page()?.focus();
    };
    const putBack = (change: PageChange): void => {
      this.#marks?.putBack(this.session.pageOf(shown.documentId), change);
      this.renderRoot.querySelector<HTMLElement>('.next')?.focus();
      this.at = undefined;
    };
    return html`<section aria-label=${strings.bar}>
      <p aria-live="polite">${this.#sentence(shown, current)}</p>
      ${
        current !== undefined &&
        isInText(current) &&
        current.passages.some(({ removed }) => removed.length > 0)
          ? html`<button type="button" @click=${() => putBack(current)}>${strings.putBack}</button>`
          : nothing
      }
      <button type="button" class="next" @click=${() => this.#next(shown)}>${strings.next}</button>
      <button type="button" @click=${done}>${strings.done}</button>
    </section>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-unseen': WsUnseen;
  }
}
