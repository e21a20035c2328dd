/** `peerloom check` in a clone, from its sources. The command's Worker starts here too. */
import { isMainThread } from 'node:worker_threads';
import { isWithoutTools, runBuilt } from './built.mjs';
import { ensureInstalled } from './setup.mjs';

if (!isMainThread) await import('../src/toolkit/coursework/virtual/worker.ts');
else if (isWithoutTools()) await runBuilt('check');
else {
  await ensureInstalled();
  await import('../src/toolkit/coursework/main.ts');
}
