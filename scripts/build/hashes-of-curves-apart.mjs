/**
 * The curves of access control need SHA-512, which shares a module with the SHA-256 that every space needs. A
 * module is in one chunk, so the curves get their own copy.
 * @type {import('vite').Plugin}
 */
export const hashesOfCurvesApart = {
  name: 'peerloom-hashes-of-curves-apart',
  apply: 'build',
  enforce: 'pre',
  resolveId: {
    filter: { id: /^@noble\/hashes\/|^\.\/(?:utils|_md|_u64)\.js$/ },
    async handler(id, importer = '') {
      const isOfCurves = id.startsWith('@')
        ? importer.includes('/@noble/curves/')
        : importer.endsWith('?curves');
      const resolved = isOfCurves ? await this.resolve(id, importer.replace('?curves', '')) : null;
      return resolved && `${resolved.id}?curves`;
    },
  },
};
