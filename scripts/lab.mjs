/**
 * `npm run lab`: writes the whole Lab into the folder `dist-lab`, to be taken along and served by any
 * server of plain files.
 */
import process from 'node:process';
import { ensureInstalled } from './setup.mjs';

try {
  await ensureInstalled();
  await import('./lab/folder.ts');
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
