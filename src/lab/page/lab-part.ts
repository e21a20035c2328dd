/**
 * Chooses by name who is partitioned from the rest: the keyboard and touch equivalent of drawing a line over
 * the map.
 */
import { LitElement, css, html, type TemplateResult } from 'lit';
import { customElement, property, query, state } from 'lit/decorators.js';
import { base } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import type { DeviceIndex } from '../../recording/experiment.ts';

@customElement('lab-part')
export class LabPart extends LitElement {
  static override styles = [
    base,
    css`
      [popover] {
        position: fixed;
        inset: auto;
        width: 236px;
        margin: 0;
        padding: 12px 14px 14px;
        border: 1px solid var(--line);
        border-radius: var(--radius-2);
        background: var(--sheet);
        color: var(--ink);
        font: 400 14px/20px var(--ui);
      }
      fieldset {
        margin: 0 0 10px;
        padding: 0;
        border: 0;
      }
      legend {
        margin-bottom: 4px;
        padding: 0;
        font-weight: 600;
      }
      label {
        display: flex;
        align-items: center;
        gap: 9px;
        min-height: 30px;
      }
      input {
        width: 16px;
        height: 16px;
        accent-color: var(--thread);
      }
      .button:disabled {
        background: var(--line-soft);
        color: var(--ink-3);
        cursor: default;
      }
      @media (pointer: coarse) {
        label {
          min-height: 44px;
        }
      }
    `,
  ];

  @property({ attribute: false }) devices: readonly string[] = [];
  @state() private chosen: ReadonlySet<DeviceIndex> = new Set();
  @query('.trigger') private trigger!: HTMLElement;
  @query('[popover]') private panel!: HTMLElement;

  #toggle(): void {
    this.panel.togglePopover();
    if (!this.panel.matches(':popover-open')) return;
    this.chosen = new Set();
    const { right, bottom } = this.trigger.getBoundingClientRect();
    this.panel.style.left = `${String(Math.max(8, right - 236))}px`;
    this.panel.style.top = `${String(bottom + 6)}px`;
    this.panel.querySelector('input')?.focus();
  }
  #choose(device: DeviceIndex, isChosen: boolean): void {
    const chosen = new Set(this.chosen);
    if (isChosen) chosen.add(device);
    else chosen.delete(device);
    this.chosen = chosen;
  }
  #part(): void {
    const everybody = this.devices.map((_, device) => device);
    const isOff = (device: DeviceIndex): boolean => this.chosen.has(device);
    this.panel.hidePopover();
    this.trigger.focus();
    tell(this, 'step-taken', {
      type: 'part',
      groups: [everybody.filter(isOff), everybody.filter(device => !isOff(device))],
    });
  }

  override render(): TemplateResult {
    const { chosen, devices } = this;
    return html`<button
        type="button"
        class="button trigger"
        part="button"
        aria-haspopup="dialog"
        @click=${() => this.#toggle()}
      >
        Partition
      </button>
      <div popover role="dialog" aria-label="Partition">
        <fieldset>
          <legend>Cut off from the rest</legend>
          ${devices.map(
            (name, device) =>
              html`<label
                ><input
                  type="checkbox"
                  .checked=${chosen.has(device)}
                  @change=${(event: Event) => this.#choose(device, (event.currentTarget as HTMLInputElement).checked)}
                />${name}</label
              >`,
          )}
        </fieldset>
        <button
          type="button"
          class="button primary"
          ?disabled=${chosen.size === 0 || chosen.size === devices.length}
          @click=${() => this.#part()}
        >
          Cut
        </button>
      </div>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'lab-part': LabPart;
  }
}
