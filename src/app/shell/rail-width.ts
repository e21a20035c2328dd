/** The sidebar's edge, which is dragged or moved by arrow keys. Its width is this device's choice. */
import { html, type LitElement, type TemplateResult } from 'lit';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import { strings } from './strings.ts';

const key = 'peerloom-sidebar-width';
const [minPx, usualPx, maxPx] = [200, 264, 480];
const stepPx = 16;

export class RailWidth {
  readonly #host: LitElement;
  #widthPx = usualPx;

  constructor(host: LitElement) {
    this.#host = host;
    host.addController({ hostConnected: () => this.#set(Number(storedPreference(key)) || usualPx) });
  }

  #set(widthPx: number): void {
    this.#widthPx = Math.round(Math.max(minPx, Math.min(maxPx, widthPx)));
    // The top bar aligns with it too.
    const frame = (this.#host.getRootNode() as Partial<ShadowRoot>).host as HTMLElement | undefined;
    frame?.style.setProperty('--rail-width', `${String(this.#widthPx)}px`);
    this.#host.requestUpdate();
  }
  #choose(widthPx: number): void {
    this.#set(widthPx);
    keepChoice(key, String(this.#widthPx));
  }

  render(): TemplateResult {
    return html`<div
      class="edge"
      role="separator"
      tabindex="0"
      aria-orientation="vertical"
      aria-label=${strings.rail.width}
      aria-valuemin=${minPx}
      aria-valuemax=${maxPx}
      aria-valuenow=${this.#widthPx}
      @pointerdown=${(event: PointerEvent) => {
        event.preventDefault();
        (event.currentTarget as Element).setPointerCapture(event.pointerId);
      }}
      @pointermove=${({ currentTarget, pointerId, clientX }: PointerEvent) => {
        if ((currentTarget as Element).hasPointerCapture(pointerId))
          this.#choose(clientX - this.#host.getBoundingClientRect().left);
      }}
      @keydown=${({ key: pressed }: KeyboardEvent) => {
        if (pressed === 'ArrowLeft') this.#choose(this.#widthPx - stepPx);
        if (pressed === 'ArrowRight') this.#choose(this.#widthPx + stepPx);
      }}
    ></div>`;
  }
}
