/** Places labels on a picture so that none overprints another: one that has no room is left out. */
export interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

const areApart = (a: Box, b: Box): boolean =>
  a.right <= b.left || b.right <= a.left || a.bottom <= b.top || b.bottom <= a.top;

export class Labels {
  readonly #taken: Box[];

  /** `taken`: what no label may cover. */
  constructor(taken: readonly Box[] = []) {
    this.#taken = [...taken];
  }
  reserve(box: Box): void {
    this.#taken.push(box);
  }
  /** Takes the room if it is free. */
  claim(box: Box): boolean {
    if (!this.#taken.every(other => areApart(box, other))) return false;
    this.#taken.push(box);
    return true;
  }
}
