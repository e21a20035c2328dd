/** Decides which rows of a long list are drawn. All have one height, so nothing is measured. */
import type { ReactiveControllerHost } from 'lit';
import type { Row } from './rows.ts';

/** Drawn above and below the visible rows, so that a short scroll draws nothing. */
const spareRows = 4;

/** The bars and the title above the rows take at least this much of the window. */
const chromePx = 140;

/** A drawn row, or the blank that stands for those in between. */
export type Piece =
  | { readonly key: string; readonly row: Row; readonly index: number }
  | { readonly key: string; readonly row?: undefined; readonly heightPx: number };

export class RowWindow {
  readonly #host: ReactiveControllerHost;
  readonly #rowPx: number;
  #first = 0;

  constructor(host: ReactiveControllerHost, rowPx: number) {
    this.#host = host;
    this.#rowPx = rowPx;
    const resized = (): void => host.requestUpdate();
    host.addController({
      hostConnected: () => addEventListener('resize', resized),
      hostDisconnected: () => removeEventListener('resize', resized),
    });
  }

  /** For the `scroll` events of the element that has the rows. */
  readonly scrolled = ({ currentTarget }: Event): void => {
    const first = Math.floor((currentTarget as HTMLElement).scrollTop / this.#rowPx);
    if (Math.abs(first - this.#first) < spareRows / 2) return;
    this.#first = first;
    this.#host.requestUpdate();
  };

  /** `pinned`: the index of a row that is drawn wherever it is, since it has the cursor. */
  piecesOf(rows: readonly Row[], pinned = -1): Piece[] {
    const visible = Math.ceil((innerHeight - chromePx) / this.#rowPx);
    const from = Math.max(0, Math.min(this.#first, rows.length - visible) - spareRows);
    const to = Math.min(rows.length, from + visible + 2 * spareRows);
    const indexes = Array.from({ length: to - from }, (_, at) => from + at);
    if (pinned >= 0 && pinned < from) indexes.unshift(pinned);
    else if (pinned >= to && pinned < rows.length) indexes.push(pinned);
    const pieces: Piece[] = [];
    let [next, gaps] = [0, 0];
    for (const index of [...indexes, rows.length]) {
      if (index > next) pieces.push({ key: `gap ${String(gaps++)}`, heightPx: (index - next) * this.#rowPx });
      const row = rows[index];
      if (row !== undefined) pieces.push({ key: row.key, row, index });
      next = index + 1;
    }
    return pieces;
  }
}
