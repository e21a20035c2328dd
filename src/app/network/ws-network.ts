/**
 * The network view: shows this tab's links and replicas, and lets people cut links. Its panes are files in
 * `panes/`.
 *
 * The state of a link is `SyncStatus`, the same value that the status pill and the People panel show. A
 * separate chunk.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import type { SpaceSession } from '../session/space-session.ts';
import { icons } from '../../ui/all-icons.ts';
import { base, hues } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import type { SessionView } from '../session/session-controller.ts';
import { NetworkController } from './network-controller.ts';
import type { Pane, Watched } from './panes/pane.ts';
import * as all from './panes/panes.ts';
import { tableStyles } from './tables.styles.ts';
import { styles } from './ws-network.styles.ts';
import { wholeListOf } from '../../ui/format.ts';
import { strings } from './view-strings.ts';

const panes: readonly Pane[] = Object.values<Pane>(all).sort((a, b) => a.order - b.order);

/** In percent of the window. */
const [heightMin, heightMax] = [20, 80];

@customElement('ws-network')
export class WsNetwork extends LitElement {
  static override styles = [base, hues, tableStyles, styles, ...panes.map(pane => pane.styles)];

  @property({ attribute: false }) view: SessionView | undefined;
  @property({ attribute: false }) session: SpaceSession | undefined;
  @query('.close') private closeButton!: HTMLElement | null;
  @state() private heightPercent = 38;
  readonly #network = new NetworkController(this);

  /** For when it opens over the page. */
  focusFirst(): void {
    this.closeButton?.focus();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('session') && this.session !== undefined) this.#network.follow(this.session);
    // The status pill shows this view, and must not be ahead of the panes.
    else if (changed.has('view')) this.#network.read();
  }

  #resize(pixels: number): void {
    this.heightPercent = Math.round(Math.min(heightMax, Math.max(heightMin, (100 * pixels) / innerHeight)));
    this.style.setProperty('--dock-height', `${String(this.heightPercent)}vh`);
  }
  /** The upper edge, which is dragged, or moved with the arrow keys. */
  #grip(): TemplateResult {
    return html`<div
      class="grip"
      role="separator"
      tabindex="0"
      aria-label=${strings.heightNetworkView}
      aria-valuemin=${heightMin}
      aria-valuemax=${heightMax}
      aria-valuenow=${this.heightPercent}
      @pointerdown=${({ target, pointerId }: PointerEvent) => (target as Element).setPointerCapture(pointerId)}
      @pointermove=${({ target, pointerId, clientY }: PointerEvent) => {
        if ((target as Element).hasPointerCapture(pointerId)) this.#resize(innerHeight - clientY);
      }}
      @keydown=${({ key }: KeyboardEvent) => {
        if (key === 'ArrowUp' || key === 'ArrowDown')
          this.#resize(this.offsetHeight + (key === 'ArrowUp' ? 48 : -48));
      }}
    ></div>`;
  }

  #column(column: Pane['column'], watched: Watched): TemplateResult {
    const own = panes.filter(pane => pane.column === column);
    const contents = own.map(
      ({ title, note, draw }) =>
        html`<h2>${title} <em>${note(watched)}</em></h2>
          ${draw(watched)}`,
    );
    // The map and the events are as large as their columns. The others may be longer, and the keyboard can
    // scroll them.
    return column === 1 || column === 2
      ? html`<div
          class="column"
          tabindex="0"
          role="group"
          aria-label=${wholeListOf(own.map(({ title }) => title))}
        >
          ${contents}
        </div>`
      : html`<div class="column">${contents}</div>`;
  }

  override render(): TemplateResult | typeof nothing {
    const { view, session } = this;
    const { sample } = this.#network;
    if (view === undefined || session === undefined || sample === undefined) return nothing;
    const watched: Watched = {
      ...sample,
      session,
      shownPeers: view.status.peers,
      read: () => this.#network.read(),
    };
    return html`<section aria-label=${strings.networkView}>
      <button type="button" class="close" @click=${() => tell(this, 'network-view-closed')}>
        ${icons.close}<span class="sr-only">${strings.closeNetworkView}</span>
      </button>
      ${this.#column(0, watched)} ${this.#column(1, watched)} ${this.#column(2, watched)}
      ${this.#column(3, watched)} ${this.#grip()}
    </section>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-network': WsNetwork;
  }
}
