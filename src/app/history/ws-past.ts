/**
 * Shows the page as it was, over the page as it is, with what the last period (what one person wrote in one
 * go) changed. The text can be read but not edited. Restoring it is a new edit like any other.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { EditorView } from '@codemirror/view';
import type { PageChange } from '../../workspace/changes/pages/page-changes.ts';
import { nameOf } from '../../ui/names.ts';
import { Places, putBack } from '../../workspace/changes/pages/put-back.ts';
import { markedOf } from '../editor/changes/marked-changes.ts';
import type { MarkedPassage } from '../editor/changes/passage-marks.ts';
import { ImageStore } from '../images/image-store.ts';
import type { PageHistory, PageSession } from '../session/document-session.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { pastView } from './past-view.ts';
import { periodsOf } from './periods.ts';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import type { Past } from './named-versions.ts';
import { listOf, whenOf } from '../../ui/format.ts';
import { strings } from './strings.ts';
import { styles } from './ws-past.styles.ts';

@customElement('ws-past')
export class WsPast extends LitElement {
  static override styles = [base, styles];

  @property({ attribute: false }) page: PageSession | undefined;
  /**
   * The version to show: after this many moments (batches that edited the page; at least one), or a named
   * version.
   */
  @property({ attribute: false }) past: Past = 1;
  /** The pictures of the space. */
  @property({ attribute: false }) session:
    | Pick<SpaceSession, 'valuesOf' | 'subscribeDocuments' | 'writerOf'>
    | undefined;
  @state() private refused = false;
  /** The question that is asked before others' later words are removed. */
  @state() private question: string | undefined;
  #text = '';
  #changes: readonly PageChange[] = [];
  #view: EditorView | undefined;
  #imageStore: ImageStore | undefined;

  get history(): PageHistory | undefined {
    return this.page?.history;
  }

  constructor() {
    super();
    this.addController({ hostDisconnected: () => this.#close() });
  }
  #close(): void {
    this.#view?.destroy();
    this.#view = undefined;
    this.#imageStore?.close();
    this.#imageStore = undefined;
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const { history, past } = this;
    if (history === undefined || !(changed.has('page') || changed.has('past'))) return;
    this.refused = false;
    this.question = undefined;
    this.#text = typeof past === 'object' ? (history.versionText(past.version) ?? '') : history.textAt(past);
    this.#changes = [];
    if (typeof past === 'object') return;
    const { from } = this.#period(history) ?? { from: past - 1 };
    // All of the first version is new, so nothing in it is highlighted.
    if (from > 0 || history.start > 0) this.#changes = history.pageChanges(from, past);
  }
  #marked(page: PageSession): MarkedPassage[] {
    const places = new Places(page.crdt());
    return this.#changes.flatMap(change => {
      const restore = (): void => {
        putBack(page, change);
        tell(this, 'past-left');
        const [first] = change.passages;
        tell(this, 'passage-put-back', first ? new Places(page.crdt()).placeOf(first) : 0);
      };
      return markedOf(change, {
        placeOf: ({ is }) => ({ at: is.from, added: is.from < is.to ? [is] : [] }),
        label: '',
        putBack: places.canPutBack(change) ? restore : undefined,
      });
    });
  }
  protected override updated(changed: PropertyValues<this>): void {
    const box = this.renderRoot.querySelector('.text');
    if (box === null || !(changed.has('page') || changed.has('past'))) return;
    const { scrollTop = 0 } = this.#view?.scrollDOM ?? {};
    this.#view?.destroy();
    this.#imageStore ??= this.session && new ImageStore(this.session);
    const { history, past } = this;
    const orders = history?.tableOrdersAt(typeof past === 'object' ? past.version : past);
    const marked = this.page === undefined ? [] : this.#marked(this.page);
    this.#view = pastView(this.renderRoot as ShadowRoot, this.#text, marked, this.#imageStore, orders);
    box.append(this.#view.dom);
    this.#view.scrollDOM.scrollTop = scrollTop;
  }

  #period(history: PageHistory) {
    const count = typeof this.past === 'number' ? this.past : undefined;
    return periodsOf(history.moments().slice(0, count)).at(-1);
  }

  /** Says whose words restoring would remove. Undefined if they are only the person's own. */
  #questionOf(history: PageHistory): string | undefined {
    const { past, session } = this;
    const others = history
      .pageChanges(Infinity, typeof past === 'object' ? past.version : past)
      .flatMap(({ passages }) => passages.flatMap(({ removed }) => removed))
      .flatMap(({ id, text }) => {
        const writer = session?.writerOf(id.replicaId);
        return writer?.self === false && text.trim() !== ''
          ? { name: nameOf(writer.profile.name), text }
          : [];
      });
    const words = others.reduce((sum, { text }) => sum + text.trim().split(/\s+/).length, 0);
    const names = [...new Set(others.map(({ name }) => name))];
    return words === 0 ? undefined : strings.removesLater(words, listOf(names));
  }

  #restore(history: PageHistory): void {
    const { past } = this;
    // Asked again if they have written more meanwhile.
    const asked = this.question;
    this.question = this.#questionOf(history);
    if (this.question !== undefined && this.question !== asked) return;
    const isDone = typeof past === 'object' ? history.restoreVersion(past.version) : history.restore(past);
    if (isDone) tell(this, 'past-left');
    else this.refused = true;
  }

  override render(): TemplateResult | typeof nothing {
    const { history } = this;
    const last = history && this.#period(history)?.last;
    if (history === undefined || last === undefined) return nothing;
    const bold = (text: unknown[]) => html`<b>${text}</b>`;
    return html`<section aria-label=${strings.past}>
      <header>
        <p>
          ${
            typeof this.past === 'object'
              ? strings.namedVersion(this.past.name, bold)
              : strings.version(last, whenOf(last.wallMs, Date.now()), bold)
          }
          ${this.refused ? html`<span role="alert">${strings.stillWriting}</span>` : nothing}
          ${this.question === undefined ? nothing : html`<span role="alert">${this.question}</span>`}
        </p>
        <button type="button" class="button" @click=${() => tell(this, 'past-left')}>${strings.close}</button>
        <button type="button" class="button primary" @click=${() => this.#restore(history)}>
          ${this.question === undefined ? strings.restore : strings.restoreAnyway}
        </button>
      </header>
      <div class="text"></div>
    </section>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-past': WsPast;
  }
}
