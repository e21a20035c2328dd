/**
 * Resolves `fast-check` to the seeded wrapper beside this file, so that no test can forget its seed.
 * A setup file would load fast-check for each browser test file, and most have no property.
 */
import { join } from 'node:path';
import { normalizePath, type Plugin } from 'vite';
import { commitSeed, runsFactor } from '../commit.mjs';

const WRAPPER = normalizePath(join(import.meta.dirname, 'fast-check.ts'));

export const seededProperties: Plugin = {
  name: 'peerloom-seeded-properties',
  enforce: 'pre',
  config: () => ({ test: { provide: { properties: { seed: commitSeed(), runsFactor: runsFactor() } } } }),
  resolveId: (source, importer) => (source === 'fast-check' && importer !== WRAPPER ? WRAPPER : undefined),
};
