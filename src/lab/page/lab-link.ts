/** The menu of a link: slow, lossy or cut, in both directions or one. It opens where the link was clicked. */
import { LitElement, css, html, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import type { DeviceIndex, LinkState } from '../../recording/experiment.ts';
import type { Timeline } from '../../recording/diagram/timeline.ts';
import { linkText } from '../../recording/diagram/label-text.ts';

type Way = 'both' | 'there' | 'back';
const states: readonly LinkState[] = ['whole', 'slow', 'lossy', 'cut', 'held'];
/** Distance to the edge of the window. */
const edgePx = 8;

@customElement('lab-link')
export class LabLink extends LitElement {
  static override styles = [
    base,
    css`
      [popover] {
        position: fixed;
        inset: auto;
        width: 264px;
        margin: 0;
        padding: 12px 14px 14px;
        border: 1px solid var(--line);
        border-radius: var(--radius-2);
        background: var(--sheet);
        color: var(--ink);
        font: 400 14px/20px var(--ui);
      }
      [popover]:focus {
        outline: none;
      }
      h2 {
        margin-bottom: 8px;
        font: 600 14px/20px var(--ui);
      }
      fieldset {
        display: grid;
        grid-auto-columns: 1fr;
        grid-auto-flow: column;
        margin: 0 0 8px;
        padding: 0;
        border: 1px solid var(--line);
        border-radius: var(--radius);
        overflow: hidden;
      }
      button {
        min-height: 30px;
        padding: 0 4px;
        color: var(--ink-2);
        font-size: 13px;
      }
      button + button {
        border-left: 1px solid var(--line);
      }
      button[aria-pressed='true'] {
        background: var(--thread-soft);
        color: var(--ink);
        font-weight: 600;
      }
      button:focus-visible {
        outline-offset: -2px;
      }
      @media (pointer: coarse) {
        button {
          min-height: 44px;
        }
      }
    `,
  ];

  @property({ attribute: false }) timeline!: Timeline;
  @property({ type: Number }) ms = 0;
  @state() private ends: readonly [DeviceIndex, DeviceIndex] = [0, 1];
  @state() private way: Way = 'both';
  @query('[popover]') private panel!: HTMLElement;

  async show(from: DeviceIndex, to: DeviceIndex, x: number, y: number): Promise<void> {
    this.ends = [from, to];
    const [there, back] = this.#stands();
    this.way = there === back ? 'both' : there === 'whole' ? 'back' : 'there';
    await this.updateComplete;
    this.panel.showPopover();
    const { offsetWidth: width, offsetHeight: height } = this.panel;
    const within = (at: number, room: number): number => Math.max(edgePx, Math.min(at, room - edgePx));
    this.panel.style.left = `${String(within(x - width / 2, innerWidth - width))}px`;
    this.panel.style.top = `${String(within(y + 14, innerHeight - height))}px`;
    this.panel.querySelector<HTMLElement>('[aria-pressed="true"]')?.focus();
  }

  #stands(): readonly [string, string] {
    const [a, b] = this.ends;
    return [this.timeline.link(a, b, this.ms), this.timeline.link(b, a, this.ms)];
  }
  #set(state: LinkState): void {
    const [a, b] = this.ends;
    const [from, to] = this.way === 'back' ? [b, a] : [a, b];
    this.panel.hidePopover();
    tell(this, 'step-taken', { type: 'link', from, to, state, bothWays: this.way === 'both' });
  }

  override render(): TemplateResult {
    const [a, b] = this.ends.map(device => this.timeline.nameOf(device));
    const [there, back] = this.#stands();
    const stands = this.way === 'back' ? back : there;
    const ways: readonly (readonly [Way, string])[] = [
      ['both', 'Both ways'],
      ['there', `${a ?? ''} → ${b ?? ''}`],
      ['back', `${b ?? ''} → ${a ?? ''}`],
    ];
    return html`<div popover tabindex="-1" role="dialog" aria-label="Link between ${a} and ${b}">
      <h2>${a} and ${b}</h2>
      <fieldset aria-label="Direction">
        ${ways.map(
          ([way, label]) =>
            html`<button
              type="button"
              aria-pressed=${this.way === way ? 'true' : 'false'}
              @click=${() => (this.way = way)}
            >
              ${label}
            </button>`,
        )}
      </fieldset>
      <fieldset aria-label="What it does">
        ${states.map(
          one =>
            html`<button
              type="button"
              aria-pressed=${stands === one ? 'true' : 'false'}
              @click=${() => this.#set(one)}
            >
              ${linkText[one]}
            </button>`,
        )}
      </fieldset>
    </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-link': LabLink;
  }
}
