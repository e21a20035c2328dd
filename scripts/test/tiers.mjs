/**
 * Every test is in exactly one tier, which follows from its tags (docs/testing.md).
 * @typedef {'core' | 'rest' | 'slow'} Tier
 */

/** `filter` selects a tier's tests in Vitest. */
export const TIERS = {
  core: { command: 'npm test', filter: '!rest && !slow' },
  rest: { command: 'npm run test:rest', filter: 'rest && !slow' },
  slow: { command: 'npm run test:slow', filter: 'slow' },
};

/**
 * Most of Vitest's tests are cheap, so the expensive ones are tagged.
 * @param {readonly string[]} tags
 * @returns {Tier}
 */
export function tierInVitest(tags) {
  if (tags.includes('slow')) return 'slow';
  return tags.includes('rest') ? 'rest' : 'core';
}

/**
 * Every end-to-end test is expensive, so those of `npm test` are tagged.
 * @param {readonly string[]} tags without their `@`
 * @returns {Tier}
 */
export function tierInPlaywright(tags) {
  if (tags.includes('slow')) return 'slow';
  return tags.includes('core') ? 'core' : 'rest';
}

/**
 * Reads `I/N`, or `commit/N`, where `seed` chooses the index.
 * @param {string} text
 * @param {number} seed
 */
export function parseShard(text, seed) {
  const [, first, second] = /^(\d+|commit)\/(\d+)$/.exec(text) ?? [];
  const count = Number(second);
  const index = first === 'commit' ? (seed % count) + 1 : Number(first);
  if (!(index >= 1 && index <= count))
    throw new Error(`--shard takes I/N with 1 ≤ I ≤ N, such as 2/4, or commit/N; got "${text}".`);
  return { index, count };
}

/**
 * Every `count`th test by name. Tests of one file tend to cost the same, so this gives more even
 * shards than whole files or consecutive tests do.
 * @template {{ name: string }} Test
 * @param {readonly Test[]} tests
 */
export function shardOf(tests, { index, count } = { index: 1, count: 1 }) {
  return tests
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en'))
    .filter((_, at) => at % count === index - 1);
}
