/**
 * CodeMirror stops parsing after 20 ms by the clock. On a busy device that can be before the first block, and the
 * tree then ends above the caret: a table would vanish under someone's keys. It looks at the clock between calls of
 * `advance`, so each call does as much as an ordinary edit needs.
 */
import type { PartialParse } from '@lezer/common';

/** A run of blocks that is reused from the last tree counts with the block after it. */
const blocksAtOnce = 48;

export const steadyParse = (parse: PartialParse): PartialParse => ({
  advance() {
    for (let blocks = 1; ; blocks++) {
      const tree = parse.advance();
      if (tree !== null || blocks === blocksAtOnce) return tree;
    }
  },
  get parsedPos() {
    return parse.parsedPos;
  },
  get stoppedAt() {
    return parse.stoppedAt;
  },
  stopAt: position => parse.stopAt(position),
});
