/**
 * A space's documents keep no history of their own, since the log has it. So `versions()` of their texts is always
 * undefined, and a page need not load what answers it for `peerloom/crdt`.
 * @type {import('vite').Plugin}
 */
export const withoutTextVersions = {
  name: 'peerloom-without-text-versions',
  apply: 'build',
  enforce: 'pre',
  load: {
    filter: { id: /\/src\/crdt\/document\/text-versions\.ts$/ },
    handler: () => 'export const textVersionsOf = () => undefined;',
  },
};
