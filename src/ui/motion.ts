/**
 * Cards glide from where they were to where they are (FLIP: first, last, invert, play), so that
 * people see what moved where. They never glide under
 * reduced motion. Nor do they on a board so full that it would cost a frame to measure them.
 */
import type { ReactiveController, ReactiveControllerHost } from 'lit';

const cardsMax = 200;
const glideMs = 160;

export class CardMotion implements ReactiveController {
  readonly #host: ReactiveControllerHost & { readonly renderRoot: HTMLElement | DocumentFragment };
  readonly #quiet = matchMedia('(prefers-reduced-motion: reduce)');
  #rects = new Map<string, DOMRect>();

  constructor(host: ReactiveControllerHost & { readonly renderRoot: HTMLElement | DocumentFragment }) {
    this.#host = host;
    host.addController(this);
  }

  hostUpdate(): void {
    // The root is created in the first update.
    this.#rects =
      (this.#host as { renderRoot?: ParentNode }).renderRoot === undefined
        ? new Map<string, DOMRect>()
        : this.#measure();
  }

  /** Call it after an update: plays the motion from the positions that were measured before it. */
  play(): void {
    const before = this.#rects;
    if (before.size === 0) return;
    for (const card of this.#cards()) {
      const was = before.get(card.dataset.key ?? '');
      if (was === undefined) continue;
      const now = card.getBoundingClientRect();
      const [dx, dy] = [was.left - now.left, was.top - now.top];
      if (Math.abs(dx) + Math.abs(dy) < 2) continue;
      card.animate([{ transform: `translate(${String(dx)}px, ${String(dy)}px)` }, { transform: 'none' }], {
        duration: glideMs,
        easing: 'ease-out',
      });
    }
  }

  #cards(): HTMLElement[] {
    if (this.#quiet.matches) return [];
    const cards = this.#host.renderRoot.querySelectorAll<HTMLElement>('.card');
    return cards.length > cardsMax ? [] : [...cards];
  }
  #measure(): Map<string, DOMRect> {
    return new Map(this.#cards().map(card => [card.dataset.key ?? '', card.getBoundingClientRect()]));
  }
}
