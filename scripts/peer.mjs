/**
 * `peerloom-peer` in a clone: installs what is missing and runs the always-on replica from its
 * sources, in this process.
 */
import process from 'node:process';
import { isWithoutTools, runBuilt } from './built.mjs';
import { ensureInstalled } from './setup.mjs';

try {
  if (isWithoutTools()) await runBuilt('peerloom-peer');
  else {
    await ensureInstalled();
    await import('../headless/main.ts');
  }
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}
