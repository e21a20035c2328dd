/** The files that are being added, with their progress, and why some could not be. */
import { LitElement, css, html, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { Following } from '../../ui/following.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { additionsOf, type Addition } from './additions.ts';
import { strings } from './strings.ts';

const shownMax = 4;

@customElement('ws-adding')
export class WsAdding extends LitElement {
  static override styles = [
    base,
    css`
      :host {
        display: block;
        color: var(--ink);
        font: 400 14px/20px var(--ui);
      }
      :host(.floating) {
        position: fixed;
        inset: auto 16px 16px auto;
        z-index: 20;
        width: min(380px, calc(100vw - 32px));
      }
      li {
        display: flex;
        align-items: center;
        gap: 8px;
        margin-top: 8px;
        padding: 8px 6px 8px 12px;
        border: 1px solid var(--line);
        border-radius: var(--radius);
        background: var(--sheet);
      }
      li > :first-child {
        flex: 1;
        min-width: 0;
        overflow-wrap: anywhere;
      }
      li:has([role='alert']) {
        background: var(--broken-soft);
      }
      progress {
        width: 100%;
        accent-color: var(--thread);
      }
    `,
  ];

  @property({ attribute: false }) session: SpaceSession | undefined;
  readonly #following = new Following<SpaceSession>(this, session => {
    const update = (): void => this.requestUpdate();
    additionsOf(session).addEventListener('change', update);
    return () => additionsOf(session).removeEventListener('change', update);
  });

  protected override willUpdate(): void {
    if (this.session !== undefined) this.#following.follow(this.session);
  }

  #progress({ name, share, startedMs = Infinity }: Addition): TemplateResult {
    const seconds = (performance.now() - startedMs) / 1000;
    const left = seconds > 1 && share > 0 ? `, ${strings.left((seconds * (1 - share)) / share)}` : '';
    return html`<div>
      <p>${strings.adding(name)}${left}</p>
      <progress aria-label=${strings.adding(name)} value=${share}></progress>
    </div>`;
  }

  override render(): TemplateResult | typeof nothing {
    const additions = this.session && additionsOf(this.session);
    if (additions === undefined || additions.all.length === 0) return nothing;
    const failed = additions.all.filter(({ failure }) => failure !== undefined).slice(-shownMax);
    const busy = additions.all.filter(({ failure }) => failure === undefined).slice(0, shownMax);
    return html`<ul>
      ${[...failed, ...busy].map(
        addition =>
          html`<li>
            ${addition.failure === undefined ? this.#progress(addition) : html`<p role="alert">${addition.failure}</p>`}
            <button type="button" class="button quiet" @click=${() => additions.dismiss(addition)}>
              ${addition.failure === undefined ? strings.cancel : strings.dismiss}
            </button>
          </li>`,
      )}
    </ul>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-adding': WsAdding;
  }
}
