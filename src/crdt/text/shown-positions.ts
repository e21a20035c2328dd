/**
 * Where the characters with certain ids stand. It covers only those that are shown, and nothing
 * that was written between them.
 */
import { assert } from '../../base/assert.ts';
import { shownOf } from './deleted-text.ts';
import type { IdRange } from './messages.ts';
import type { Text } from './text.ts';

export interface ShownPosition {
  readonly from: number;
  readonly to: number;
}

/** In the order of `ranges`. Restored characters are found where they came back. */
export function shownPositions(text: Text, ranges: readonly IdRange[]): readonly ShownPosition[] {
  return ranges
    .flatMap(range => shownOf(text.tree, text.extras?.restores, range))
    .map(({ target, length }) => {
      const from = text.indexOf({ id: target, assoc: 1 });
      assert(from !== undefined, 'shown text is there');
      return { from, to: from + length };
    });
}
