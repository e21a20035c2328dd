/**
 * Shows the page as it was, over the page as it is, with what the last period (what one person wrote in one
 * go) changed. The text can be read but not edited. Restoring it is a new edit like any other.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { EditorView } from '@codemirror/view';
import { hueClass } from '../../base/hue-class.ts';
import { ImageStore } from '../images/image-store.ts';
import type { PageHistory } from '../session/document-session.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { pastView } from './past-view.ts';
import { piecesOf, periodsOf, type PastPiece } from './periods.ts';
import { base, hues } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import type { Past } from './named-versions.ts';
import { whenOf } from '../../ui/format.ts';
import { strings } from './strings.ts';
import { styles } from './ws-past.styles.ts';

@customElement('ws-past')
export class WsPast extends LitElement {
  static override styles = [base, hues, styles];

  @property({ attribute: false }) history: PageHistory | undefined;
  /**
   * The version to show: after this many moments (batches that edited the page; at least one), or a named
   * version.
   */
  @property({ attribute: false }) past: Past = 1;
  /** The pictures of the space. */
  @property({ attribute: false }) session: Pick<SpaceSession, 'valuesOf' | 'subscribeDocuments'> | undefined;
  @state() private refused = false;
  #pieces: readonly PastPiece[] = [];
  #view: EditorView | undefined;
  #imageStore: ImageStore | undefined;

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
    if (history === undefined || !(changed.has('history') || changed.has('past'))) return;
    this.refused = false;
    if (typeof past === 'object') {
      this.#pieces = [{ type: 'kept', text: history.versionText(past.version) ?? '' }];
      return;
    }
    const { from } = this.#period(history) ?? { from: past - 1 };
    // All of the first version is new, so nothing in it is highlighted.
    this.#pieces =
      from === 0 && history.start === 0
        ? [{ type: 'kept', text: history.textAt(past) }]
        : piecesOf(history.textAt(from), history.textAt(past), history.changes(from, past));
  }
  protected override updated(changed: PropertyValues<this>): void {
    const box = this.renderRoot.querySelector('.text');
    if (box === null || !(changed.has('history') || changed.has('past'))) return;
    const { scrollTop = 0 } = this.#view?.scrollDOM ?? {};
    this.#view?.destroy();
    this.#imageStore ??= this.session && new ImageStore(this.session);
    const { history, past } = this;
    const orders = history?.tableOrdersAt(typeof past === 'object' ? past.version : past);
    this.#view = pastView(this.renderRoot as ShadowRoot, this.#pieces, this.#imageStore, orders);
    box.append(this.#view.dom);
    this.#view.scrollDOM.scrollTop = scrollTop;
  }

  #period(history: PageHistory) {
    const count = typeof this.past === 'number' ? this.past : undefined;
    return periodsOf(history.moments().slice(0, count)).at(-1);
  }

  #restore(history: PageHistory): void {
    const { past } = this;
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
        </p>
        <button type="button" class="button" @click=${() => tell(this, 'past-left')}>${strings.close}</button>
        <button type="button" class="button primary" @click=${() => this.#restore(history)}>
          ${strings.restore}
        </button>
      </header>
      <div class="text ${hueClass(last.profile.colour)}"></div>
    </section>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-past': WsPast;
  }
}
