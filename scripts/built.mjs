/**
 * A clone in which only what runs is installed (`npm ci --omit=dev`) has nothing to build with, and
 * nothing that reads TypeScript. Its commands run what was built in it before, as those of the
 * package do.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from './run.mjs';

/**
 * Whether the user who installed left the tools out. Nothing installed at all does not count: then everything
 * is fetched.
 */
export function isWithoutTools(root = ROOT) {
  const modules = join(root, 'node_modules');
  return existsSync(join(modules, '.package-lock.json')) && !existsSync(join(modules, 'vite'));
}

/**
 * Runs a built command in this process; rejects with a sentence when there is none.
 * @param {'peerloom' | 'peerloom-peer' | 'check' | 'mailboxes'} command
 */
export async function runBuilt(command) {
  const file = join(ROOT, 'dist-node', `${command}.js`);
  if (!existsSync(file))
    throw new Error(
      [
        'Nothing is built here, and the packages that build are left out (npm ci --omit=dev). Either',
        '  npm ci                    installs them, and the next start builds, or',
        '  npm run build:package     builds where they are installed; bring its dist folders here.',
      ].join('\n'),
    );
  await import(pathToFileURL(file).href);
}
