/** Many test files need the built libraries. `npm test` builds them once; a file that runs alone builds its own. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { ROOT, run } from '../run.mjs';

/** Builds them for the runners that this process starts later. */
export async function shareLibraries() {
  const { ok, output } = await run(join(ROOT, 'scripts', 'build-package.mjs'), ['libraries']);
  if (ok) process.env['PEERLOOM_LIBRARIES'] = join(ROOT, 'dist-lib');
  return { name: 'libraries', state: ok ? 'passed' : 'failed', detail: output };
}

/**
 * Fills `outDir` with a copy of this run's libraries or, if there are none, by calling `build`.
 * @param {string} outDir
 * @param {(outDir: string) => Promise<void>} build
 */
export async function copyOrBuild(outDir, build) {
  const shared = process.env['PEERLOOM_LIBRARIES'];
  if (shared === undefined) await build(outDir);
  else cpSync(shared, outDir, { recursive: true });
}
