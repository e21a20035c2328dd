/**
 * Every test is in exactly one tier. In both runners the tags `rest` and `slow` name it, a test with
 * both is slow, and one with neither is in `npm test` (docs/testing.md).
 */

/** The arguments that select each tier. */
export const TIERS = {
  core: { vitest: ['--tagsFilter=!rest && !slow'], playwright: ['--grep-invert=@rest|@slow'] },
  rest: { vitest: ['--tagsFilter=rest && !slow'], playwright: ['--grep=@rest', '--grep-invert=@slow'] },
  slow: { vitest: ['--tagsFilter=slow'], playwright: ['--grep=@slow'] },
  ci: { vitest: ['--tagsFilter=!slow'], playwright: ['--grep-invert=@slow'] },
  all: { vitest: [], playwright: [] },
};

/**
 * @param {keyof typeof TIERS} selection a tier, `ci` for the first two, or `all`
 * @param {readonly string[]} tags of a test, without Playwright's `@`
 */
export function selects(selection, tags) {
  const tier = ['slow', 'rest'].find(tag => tags.includes(tag)) ?? 'core';
  return selection === tier || selection === 'all' || (selection === 'ci' && tier !== 'slow');
}
