/** Remembers where each entry of the browser's history was left, so that Back and Forward return there. */
import type { ScrollPlace } from '../editor/editor.ts';

const visitOf = (): number | undefined => (history.state as { visit?: number } | null)?.visit;

export class Places {
  readonly #places = new Map<number | undefined, ScrollPlace | undefined>();
  /** The entry whose document is on the screen. */
  #visit = visitOf();

  /** Call it on `popstate`, while the old document is still shown. */
  move(left: ScrollPlace | undefined): { readonly place: ScrollPlace | undefined } | undefined {
    const visit = visitOf();
    // An overlay's extra entry (ui/back.ts).
    if (visit !== undefined && visit === this.#visit) return undefined;
    this.#places.set(this.#visit, left);
    this.#visit = visit ?? Math.random();
    this.mark();
    return { place: visit === undefined ? undefined : this.#places.get(visit) };
  }

  /** Numbers the current entry, if it is new or its state was replaced. */
  mark(): void {
    this.#visit ??= Math.random();
    if (visitOf() === undefined)
      history.replaceState({ ...(history.state as object), visit: this.#visit }, '');
  }
}
