/**
 * `npm run bench -- merging`: how often a page is damaged after people have edited it apart, beside Yjs with
 * ProseMirror. The stories and the judge are in src/app/testing/merging. See bench/README.md.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import type { Page } from 'playwright';
import { build, preview, type InlineConfig } from 'vite';
import type { Verdict } from '../../src/app/testing/merging/run-story.ts';
import type { StoryKind } from '../../src/app/testing/merging/stories.ts';
import { errorMessage } from '../../src/base/errors.ts';
import { allowedForms } from '../../vite.config.ts';
import { launchBrowser } from '../browser.ts';
import { conclude, limitOf, ROOT, rowOf, wholeOption, type Row, type Target } from '../report.ts';
import { freePort } from '../../scripts/test/free-port.ts';

const kinds: Record<StoryKind, { subject: string; stories: number; percentMax: number }> = {
  meetings: { subject: 'offline meetings', stories: 400, percentMax: 1 },
  moves: { subject: 'offline collisions with a move', stories: 200, percentMax: 5 },
  collisions: { subject: 'other offline collisions', stories: 400, percentMax: 1 },
};
const libraries = { peerloom: 'peerloom', prosemirror: 'Yjs with ProseMirror' };
type Engine = keyof typeof libraries;
/** The page is loaded anew after so many, since closed editors leave garbage. */
const storiesPerPage = 100;

const { values } = parseArgs({
  options: {
    json: { type: 'boolean', default: false },
    from: { type: 'string', default: '1' },
    stories: { type: 'string' },
    only: { type: 'string', default: Object.keys(kinds).join() },
    engines: { type: 'string', default: Object.keys(libraries).join() },
  },
});

function choices<Name extends string>(option: 'only' | 'engines', all: Record<Name, unknown>): Name[] {
  const names = values[option].split(',');
  if (names.every(name => Object.hasOwn(all, name))) return names as Name[];
  throw new Error(`--${option} takes some of ${Object.keys(all).join(', ')}; got "${values[option]}".`);
}
const from = wholeOption('from', values.from);
const stories = values.stories === undefined ? undefined : wholeOption('stories', values.stories);
const wantedKinds = choices('only', kinds);
const engines = choices('engines', libraries);

interface InPage {
  runSeed(engine: Engine, kind: StoryKind, seed: number): Promise<Verdict & { readonly story: string }>;
}

/**
 * Prints each damaged story. Whatever the rate, Peerloom's result is wrong after a lost word, diverging copies, or
 * a damaged meeting that Review does not list.
 */
async function measure(page: Page, url: string, engine: Engine, kind: StoryKind): Promise<Row> {
  const count = stories ?? kinds[kind].stories;
  const subject = {
    subject: `${count} ${kinds[kind].subject}`,
    measure: 'damaged',
    library: libraries[engine],
  };
  let damaged = 0;
  let listed = 0;
  let reviewed = 0;
  let failed: string | undefined;
  for (let seed = from; seed < from + count; seed++) {
    if ((seed - from) % storiesPerPage === 0) await page.goto(url);
    const verdict = await page
      .evaluate(args => (globalThis as unknown as InPage).runSeed(...args), [engine, kind, seed] as const)
      .catch((error: unknown) => ({
        story: '',
        page: '',
        damage: [`error: ${errorMessage(error)}`],
        hasReview: false,
        isListed: false,
      }));
    if (verdict.hasReview) reviewed++;
    if (verdict.damage.length === 0) continue;
    damaged++;
    if (verdict.isListed) listed++;
    const unlisted = engine === 'peerloom' && !verdict.isListed ? ' (not in Review)' : '';
    process.stderr.write(
      `${engine} ${kind} ${seed}${unlisted}: ${verdict.damage.join('; ')}\n  ${verdict.story}\n  ${verdict.page}\n`,
    );
    const bug = verdict.damage.find(one =>
      (engine === 'peerloom' ? /^(?:error|lost|diverged)/ : /^error/).test(one),
    );
    if (bug !== undefined) failed ??= `seed ${seed}: ${bug}`;
    if (unlisted !== '' && kind === 'meetings') failed ??= `seed ${seed}: its damage is not in Review`;
  }
  process.stderr.write(`${engine} ${kind}: ${damaged} of ${count} damaged\n`);
  if (engine === 'peerloom')
    process.stderr.write(
      `  Review lists ${listed} of those ${damaged}, and has an entry after ${reviewed} of all ${count}\n`,
    );
  return rowOf({ ...subject, unit: 'percent' }, [(100 * damaged) / count], failed);
}

const port = await freePort();
const outDir = join(ROOT, 'bench', 'node_modules', '.cache', `merging-${port}`);
const config: InlineConfig = {
  configFile: false,
  logLevel: 'error',
  root: join(ROOT, 'bench', 'merging', 'pages'),
  // Two copies of Yjs do not mix.
  resolve: { alias: { ...allowedForms, yjs: join(ROOT, 'node_modules', 'yjs') } },
  worker: { format: 'es' },
  build: {
    target: 'es2022',
    minify: false,
    outDir,
  },
  preview: { host: '127.0.0.1', port, strictPort: true },
};
await build(config);
const site = await preview(config);
const browser = await launchBrowser();
const rows: Row[] = [];
const targets: Target[] = [];
try {
  const page = await browser.newPage({ viewport: { width: 900, height: 3000 } });
  for (const kind of wantedKinds)
    for (const engine of engines) {
      const row = await measure(page, `http://127.0.0.1:${port}/`, engine, kind);
      const target = engine === 'peerloom' ? limitOf(row, kinds[kind].percentMax) : undefined;
      rows.push(row);
      if (target !== undefined) targets.push(target);
    }
} finally {
  await browser.close();
  await site.close();
  rmSync(outDir, { recursive: true });
}
conclude({ suite: 'merging', rows, targets }, values.json);
