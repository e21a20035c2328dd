/**
 * Front matter (../../model/front-matter.ts) as a block of the page, so that it is neither a rule nor a
 * heading there.
 */
import { TreeFragment, type Input, type PartialParse } from '@lezer/common';
import type { MarkdownConfig, MarkdownParser } from '@lezer/markdown';
import { frontMatterEnd } from '../../model/front-matter.ts';

/** Longer than any that a program writes. Only so much is scanned with each keystroke. */
const unitsMax = 64 * 1024;

const endIn = (input: Input): number =>
  /^(?:---|\+\+\+)/.test(input.read(0, Math.min(input.length, 3)))
    ? frontMatterEnd(input.read(0, Math.min(input.length, unitsMax)))
    : 0;

/** By the parse that is under way: a block's parser sees no further than the next line. */
const ends = new WeakMap<object, number>();

export const frontMatter: MarkdownConfig = {
  defineNodes: [{ name: 'FrontMatter', block: true }],
  parseBlock: [
    {
      name: 'FrontMatter',
      before: 'LinkReference',
      parse: context => {
        const end = context.lineStart === 0 ? (ends.get(context) ?? 0) : 0;
        if (end === 0) return false;
        while (context.lineStart < end && context.nextLine());
        context.addElement(context.elt('FrontMatter', 0, end));
        return true;
      },
    },
  ],
};

/** Has `parser` look for it at the start of each text. */
export function findFrontMatter(parser: MarkdownParser): void {
  const createParse = parser.createParse.bind(parser);
  parser.createParse = (input: Input, fragments, ranges): PartialParse => {
    const end = ranges[0]?.from === 0 ? endIn(input) : 0;
    // A rule that stood there becomes part of it once the last dash is typed, far below.
    const fresh =
      end === 0
        ? fragments
        : TreeFragment.applyChanges(fragments, [{ fromA: 0, toA: end, fromB: 0, toB: end }]);
    const parse = createParse(input, fresh, ranges);
    if (end > 0) ends.set(parse, end);
    return parse;
  };
}
