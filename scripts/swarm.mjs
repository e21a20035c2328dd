/** `npm run swarm -- [options]`: builds the app, and runs e2e/swarm/main.ts (docs/swarm.md). */
import { join } from 'node:path';
import process from 'node:process';
import { ensureChromium } from './chromium.mjs';
import { run } from './run.mjs';
import { ensureInstalled } from './setup.mjs';

/** As in main.ts: 1 is for a violation. */
const notMade = 2;

try {
  await ensureInstalled();
  ensureChromium();
  const { code } = await run(join('e2e', 'swarm', 'main.ts'), process.argv.slice(2), { shown: true });
  process.exitCode = code ?? notMade;
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = notMade;
}
