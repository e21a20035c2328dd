import { ROOT } from '../run.mjs';

/**
 * Serves dist-docs/ as plain files, to this computer only.
 * @param {string} base
 * @param {number} port
 */
export async function serveSite(base, port) {
  const { preview } = await import('vite');
  return preview({
    root: ROOT,
    configFile: false,
    appType: 'mpa',
    base,
    build: { outDir: 'dist-docs' },
    preview: { port },
  });
}
