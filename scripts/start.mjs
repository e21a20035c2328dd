/**
 * `npm start`: from a fresh clone to a running server in one command. Looks at what was asked for
 * first, then installs and builds what is missing or out of date, then becomes the server: one
 * process, so stopping it stops everything.
 *
 * `--dev` (npm run dev) also rebuilds whenever a source file changes; reload the page to see it. It
 * is the real server with its real headers, not Vite's own, so a page that works here works when it
 * is shipped.
 */
import { readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import process from 'node:process';
import {
  localMailboxesVariable,
  probeAddress,
  readOptions,
  usage,
  version,
} from '../signaling-server/options.mjs';
import { isWithoutTools, runBuilt } from './built.mjs';
import { binOf, ROOT, run } from './run.mjs';
import { ensureInstalled, nodeTooOld } from './setup.mjs';
import { endWithNpm } from './with-npm.mjs';

const SERVER = join('signaling-server', 'main.ts');
/** What the build reads. */
const INPUTS = [
  ...[
    'src',
    'index.html',
    'lab.html',
    'guest.html',
    'playground.html',
    'device.html',
    'public',
    'locales',
    'docs/guides/groups.md',
  ],
  ...[
    'vite.config.ts',
    'lab.config.ts',
    'scripts/build',
    'scripts/messages',
    'tsconfig.json',
    'package-lock.json',
  ],
];
/** Never built: changing a test must not rebuild the app. */
const NOT_BUILT = /\.(?:test|model|testing)\.ts$|(?:README|SPEC|GLOSSARY)\.md$|^phrases$/;

async function start() {
  endWithNpm('start.mjs');
  // As the server does, but before a build that takes a minute.
  process.title = 'peerloom';
  const args = process.argv.slice(2);
  const dev = args.includes('--dev');
  const serverArgs = args.filter(arg => arg !== '--dev');
  const asked = readOptions(serverArgs, process.env);
  const refusal = nodeTooOld() ?? (asked.ok ? undefined : asked.reason);
  if (refusal) throw new Error(refusal);
  if (asked.value.help || asked.value.version) {
    process.stdout.write(`${asked.value.help ? usage : version()}\n`);
    return;
  }
  const taken = asked.value.staticDir === undefined && (await probeAddress(asked.value));
  if (taken) throw new Error(taken);

  // In a clone the `peerloom` command comes here too, and offers no mailboxes unless told to.
  if (basename(process.argv[1]) === 'start.mjs')
    process.env[localMailboxesVariable] ??= join(ROOT, '.mailboxes');
  // The server reads its own command line.
  process.argv.splice(1, Infinity, join(ROOT, SERVER), ...serverArgs);
  if (isWithoutTools() && !dev) {
    await runBuilt('peerloom');
    return;
  }
  await ensureInstalled();
  if (!isBuilt()) await build();
  await import('../signaling-server/main.ts');
  // A process of its own, since each build would keep the server's thread busy for seconds.
  if (dev && process.exitCode === undefined) void vite(['--watch'], { shown: true });
}

function isBuilt() {
  const built = newestMs(join(ROOT, 'dist', 'index.html'));
  return built > 0 && INPUTS.every(input => newestMs(join(ROOT, input)) <= built);
}

/** When the file, or the newest file or folder below it, was last changed; 0 when there is none. */
function newestMs(path) {
  const about = statSync(path, { throwIfNoEntry: false });
  if (about === undefined) return 0;
  if (!about.isDirectory()) return about.mtimeMs;
  return readdirSync(path)
    .filter(name => !NOT_BUILT.test(name))
    .reduce((newest, name) => Math.max(newest, newestMs(join(path, name))), 0);
}

async function build() {
  process.stdout.write('Building the app …\n');
  const { ok, output } = await vite([]);
  if (!ok) throw new Error(`The build failed:\n\n${output.trim()}`);
}

function vite(args, options = {}) {
  return run(binOf('vite', 'vite'), ['build', '--logLevel', 'warn', ...args], { ...options, tied: true });
}

try {
  await start();
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  process.exitCode = 1;
}
