/** `npm run docs`: builds the manual's site into dist-docs/, and serves it. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { isOffSite, listedPages } from '../docs/site/contents.mjs';
import { PAGES, copyPages } from '../docs/site/pages.mjs';
import { buildDeclarations, buildReference } from './build-package.mjs';
import { ensureChromium } from './chromium.mjs';
import { serveSite } from './docs/serve.mjs';
import { ROOT, binOf, run } from './run.mjs';
import { ensureInstalled } from './setup.mjs';

const USAGE = `npm run docs -- [options]
  --build        only write dist-docs/, for any server of plain files
  --check        build, then test the site in a browser
  --base /PATH/  the path under which it is served (/)
  --port NUMBER  (4173, or the next free one)
`;

function readOptions() {
  const { values } = parseArgs({
    options: {
      help: { type: 'boolean' },
      build: { type: 'boolean' },
      check: { type: 'boolean' },
      base: { type: 'string', default: '/' },
      port: { type: 'string', default: '4173' },
    },
  });
  if (!/^\/(?:[\w.~-]+\/)*$/.test(values.base))
    throw new Error(`--base takes a path between slashes, such as /manual/; got ${values.base}`);
  if (!/^\d+$/.test(values.port) || Number(values.port) > 65535)
    throw new Error(`--port takes a number up to 65535; got ${values.port}`);
  return values;
}

async function buildSite(base) {
  process.stdout.write('Building the manual (a minute or two) …\n');
  rmSync(PAGES, { recursive: true, force: true });
  await buildDeclarations(join(PAGES, 'dist-lib'));
  await buildReference(join(PAGES, 'dist-lib'));
  copyPages(listedPages(), isOffSite);
  const vitepress = join(ROOT, 'docs/site/node_modules/vitepress/bin/vitepress.js');
  const { ok, output } = await run(vitepress, ['build', 'docs/site'], { env: { PEERLOOM_DOCS_BASE: base } });
  if (!ok) throw new Error(output);
  process.stdout.write('Built dist-docs/.\n');
}

async function checkSite(base) {
  const args = ['test', '--config', 'scripts/docs/site.config.ts'];
  const env = { PEERLOOM_CHROMIUM: ensureChromium(), PEERLOOM_DOCS_BASE: base };
  const { ok } = await run(binOf('@playwright/test', 'playwright'), args, { shown: true, env });
  if (!ok) throw new Error('The site failed its tests.');
}

async function main() {
  const { help, build, check, base, port } = readOptions();
  if (help) {
    process.stdout.write(USAGE);
    return;
  }
  await ensureInstalled();
  await buildSite(base);
  if (check) await checkSite(base);
  else if (!build) (await serveSite(base, Number(port))).printUrls();
}

try {
  await main();
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
