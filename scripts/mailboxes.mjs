/** `peerloom mailboxes` in a clone, from its sources. */
import { isWithoutTools, runBuilt } from './built.mjs';
import { ensureInstalled } from './setup.mjs';

if (isWithoutTools()) await runBuilt('mailboxes');
else {
  await ensureInstalled();
  await import('../signaling-server/mailboxes/main.ts');
}
