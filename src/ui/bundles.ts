/**
 * Splits a list of thousands of lines into short lists. The browser draws only the visible ones
 * (`content-visibility`). If each line could be skipped separately, the browser would watch each one, and
 * check each for the pointer: 20 ms per frame with five thousand cards.
 *
 * The lines themselves say where a short list ends. So when one line comes, goes or moves, no other line
 * moves to another list.
 */
import { html } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { OpId } from '../crdt/context.ts';

interface Line {
  readonly id: OpId;
  readonly key: string;
}
export interface Bundle<T> {
  readonly key: string;
  readonly lines: readonly T[];
}

/** Up to this many lines are one list. */
const wholeMax = 50;
/** One line in 32 begins another bundle, evenly spread (Fibonacci hashing). */
const begins = ({ id }: Line): boolean => Math.imul(id.counter, 0x9e3779b1) >>> 27 === 0;

export function bundlesOf<T extends Line>(lines: readonly T[]): readonly Bundle<T>[] {
  if (lines.length <= wholeMax) return [{ key: '', lines }];
  const bundles: { readonly key: string; readonly lines: T[] }[] = [{ key: '', lines: [] }];
  for (const line of lines) {
    if (begins(line)) bundles.push({ key: line.key, lines: [] });
    bundles.at(-1)?.lines.push(line);
  }
  return bundles;
}

/**
 * `draw`: makes the `li` of a line. `height`: the height of a line that is not drawn yet, with the
 * gap, in pixels.
 */
export function bundled<T extends Line>(
  lines: readonly T[],
  height: number,
  draw: (line: T) => unknown,
): unknown {
  // The element with the focus has an outline, even at the edge.
  const styleOf = (count: number): string =>
    `content-visibility: auto; contain-intrinsic-height: auto ${String(height * count)}px; overflow-clip-margin: 12px`;
  return repeat(
    bundlesOf(lines),
    bundle => bundle.key,
    bundle =>
      html`<ul .style=${styleOf(bundle.lines.length)}>
        ${repeat(bundle.lines, line => line.key, draw)}
      </ul>`,
  );
}
