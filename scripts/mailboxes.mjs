/** `peerloom mailboxes` in a clone, from its sources. */
import { isWithoutTools, runBuilt } from './built.mjs';
import { ensureInstalled } from './setup.mjs';
import { runTypeScript } from './typescript.mjs';

if (isWithoutTools()) await runBuilt('mailboxes');
else {
  await ensureInstalled();
  await runTypeScript('signaling-server/mailboxes/main.ts');
}
