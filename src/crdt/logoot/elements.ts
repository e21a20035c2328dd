/** Elements sorted by position, in chunks: inserting into one long array would move all the rest. */
import { lastWhere } from '../../base/search.ts';
import type { Value } from '../value.ts';
import { comparePositions, type Position } from './position.ts';

export interface Element {
  readonly position: Position;
  readonly value: Value;
}

const chunkMax = 1024;

export class Elements {
  length = 0;
  /** None is empty. */
  readonly #chunks: Element[][] = [];

  *[Symbol.iterator](): Iterator<Element> {
    for (const chunk of this.#chunks) yield* chunk;
  }
  at(index: number): Element | undefined {
    let left = index;
    for (const chunk of this.#chunks) {
      if (left < chunk.length) return chunk[left];
      left -= chunk.length;
    }
    return undefined;
  }
  /** Returns its index. */
  add(element: Element): number {
    if (this.length++ === 0) {
      this.#chunks.push([element]);
      return 0;
    }
    const { chunk, number, offset, index } = this.#locate(element.position);
    chunk.splice(offset, 0, element);
    if (chunk.length > chunkMax) this.#chunks.splice(number + 1, 0, chunk.splice(chunkMax / 2));
    return index;
  }
  /** Returns the index that it had, or undefined if it is not here. */
  remove(position: Position): number | undefined {
    if (this.length === 0) return undefined;
    const { chunk, number, offset, index } = this.#locate(position);
    const found = chunk[offset];
    if (found === undefined || comparePositions(found.position, position) !== 0) return undefined;
    chunk.splice(offset, 1);
    if (chunk.length === 0) this.#chunks.splice(number, 1);
    this.length--;
    return index;
  }

  /** Where `position` is, or belongs. */
  #locate(position: Position) {
    const chunks = this.#chunks;
    const isBefore = (element?: Element): boolean => comparePositions(element?.position ?? [], position) < 0;
    const number = 1 + lastWhere(chunks.length - 1, at => isBefore(chunks[at]?.at(-1)));
    const chunk = chunks[number] as Element[];
    const offset = 1 + lastWhere(chunk.length, at => isBefore(chunk[at]));
    let index = offset;
    for (let at = 0; at < number; at++) index += chunks[at]?.length ?? 0;
    return { chunk, number, offset, index };
  }
}
