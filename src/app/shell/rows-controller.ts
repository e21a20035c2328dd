/**
 * Draws only the visible part of a long list. To make two thousand rows takes half a second, and to
 * go through them at every change takes a frame or two.
 *
 * All rows have the same height, and each gives its number in `aria-posinset`. The first and the
 * last row are always drawn, and so are the rows that the caller asks for. So people who use the
 * keyboard or a screen reader find where the list begins and ends, and both neighbours of the row
 * that they are on. A row's margin stands for the rows that are left out before it.
 */
import type { ReactiveController, ReactiveControllerHost } from 'lit';

/**
 * Rows come and go in blocks of this many, and this many are ready on either side of the visible
 * ones.
 */
const blockRows = 16;
/** Drawn until it is known which rows are visible. */
const firstRows = 3 * blockRows;

export class RowsController implements ReactiveController {
  readonly #host: ReactiveControllerHost;
  readonly #list: () => HTMLElement | null;
  readonly #scroller: () => HTMLElement | null;
  #followed: HTMLElement | null = null;
  readonly #observer = new ResizeObserver(() => this.#refresh());
  #end = new AbortController();
  #height = 0;
  #from = 0;
  #to = firstRows;

  /** `list`: the element whose children are the rows. */
  constructor(
    host: ReactiveControllerHost,
    list: () => HTMLElement | null,
    scroller: () => HTMLElement | null,
  ) {
    this.#host = host;
    this.#list = list;
    this.#scroller = scroller;
    host.addController(this);
  }

  /** Which of `count` rows to draw, in order. They include those in `kept` and their neighbours. */
  drawn(count: number, kept: readonly number[] = []): readonly number[] {
    const rows = new Set([0, count - 1, ...kept.flatMap(row => [row - 1, row, row + 1])]);
    for (let row = this.#from; row < Math.min(this.#to, count); row++) rows.add(row);
    return [...rows].filter(row => row >= 0 && row < count).sort((a, b) => a - b);
  }

  /** The first row whose middle lies below a point of the window; `count` if there is none. */
  at(clientY: number, count: number): number {
    const top = this.#list()?.getBoundingClientRect().top ?? 0;
    return Math.max(0, Math.min(count, Math.round((clientY - top) / (this.#height || 1))));
  }

  hostConnected(): void {
    this.#host.requestUpdate();
  }
  hostUpdated(): void {
    this.#follow(this.#list());
    let last = 0;
    for (const row of this.#followed?.children ?? []) {
      const position = Number(row.getAttribute('aria-posinset'));
      const leftOut = position - last - 1;
      if (leftOut > 0 && this.#height === 0) this.#measure();
      const margin = leftOut > 0 ? `${String(leftOut * this.#height)}px` : '';
      if (row instanceof HTMLElement && row.style.marginTop !== margin) row.style.marginTop = margin;
      last = position;
    }
  }
  hostDisconnected(): void {
    this.#follow(null);
  }

  #follow(list: HTMLElement | null): void {
    if (list === this.#followed) return;
    this.#followed = list;
    this.#end.abort();
    this.#observer.disconnect();
    const scroller = this.#scroller();
    if (list === null || scroller === null) return;
    this.#end = new AbortController();
    scroller.addEventListener('scroll', () => this.#refresh(), { passive: true, signal: this.#end.signal });
    this.#observer.observe(scroller);
    // The list may be hidden now.
    this.#observer.observe(list);
  }

  #refresh(): void {
    this.#measure();
    const [list, scroller] = [this.#followed, this.#scroller()];
    if (list === null || scroller === null || this.#height === 0) return;
    const { top } = list.getBoundingClientRect();
    const sight = scroller.getBoundingClientRect();
    const blockAt = (y: number): number => Math.floor((y - top) / this.#height / blockRows);
    const from = Math.max(0, blockAt(sight.top) - 1) * blockRows;
    const to = Math.max(0, blockAt(sight.bottom) + 2) * blockRows;
    if (from === this.#from && to === this.#to) return;
    [this.#from, this.#to] = [from, to];
    this.#host.requestUpdate();
  }
  #measure(): void {
    this.#height = this.#followed?.firstElementChild?.getBoundingClientRect().height ?? 0;
  }
}
