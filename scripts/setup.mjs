/**
 * Installs what is missing, once, so that every command works on a fresh clone. Whether something
 * is missing is read from npm's own record, node_modules/.package-lock.json: file times alone would
 * reinstall after every `git checkout` and miss a folder that was deleted by hand.
 *
 * Plain Node without dependencies: nothing may be installed yet when this runs.
 */
import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { ROOT } from './run.mjs';

/** A sentence if this Node is too old, or undefined. `engines` has the same range. */
export function nodeTooOld(version = process.versions.node) {
  return Number.parseInt(version, 10) >= 26
    ? undefined
    : `Peerloom needs Node 26 or newer; this is ${version}. Get one at https://nodejs.org`;
}

/**
 * Rejects with a sentence when Node is too old or the installation fails. Does nothing when all is
 * there. `root` has the lockfile.
 */
export async function ensureInstalled(root = ROOT) {
  const tooOld = nodeTooOld();
  if (tooOld) throw new Error(tooOld);
  if (isInstalled(root)) return;
  // A folder's tools are also installed during `npm pack`, whose standard output is the file's name.
  const progress = root === ROOT ? process.stdout : process.stderr;
  progress.write('Installing packages (once; about half a minute) …\n');
  // npm omits development dependencies if NODE_ENV is production, which Vite sets in any process that builds.
  const flags = ['--include=dev', '--ignore-scripts', '--no-audit', '--no-fund'];
  let { ok, output } = await runNpm(['ci', ...flags], root);
  if (!ok && INCOMPLETE_LOCK.test(output)) {
    progress.write('The lockfile lacks builds for other systems: installing its versions without them …\n');
    ({ ok, output } = await runNpm(['install', '--no-save', ...flags], root));
  }
  if (!ok) throw new Error(`The installation failed. npm says:\n\n${problemsIn(output)}`);
}

/**
 * `npm ci` refuses a lockfile that was written where the registry did not have every system's build
 * of an optional package, even if this system's is there. `npm install --no-save` takes the same
 * locked versions and hashes for all that is in the file, and leaves the file as it is.
 */
const INCOMPLETE_LOCK = /code EUSAGE[\s\S]*Missing: \S+ from lock file/;

/** npm's errors without its warnings and its manual. */
function problemsIn(output) {
  const errors = output.split('\n').filter(line => line.startsWith('npm error'));
  return (errors.length > 0 ? errors : [output.trim()]).slice(0, 20).join('\n');
}

/**
 * Whether node_modules holds exactly what the lockfile asks for on this kind of computer.
 * @param {string} root
 */
export function isInstalled(root) {
  const wanted = packagesOf(join(root, 'package-lock.json'));
  const present = packagesOf(join(root, 'node_modules', '.package-lock.json'));
  if (wanted === undefined || present === undefined) return false;
  for (const [path, { version, integrity, optional, link }] of Object.entries(wanted)) {
    if (path === '' || link) continue;
    const got = present[path];
    if (got === undefined) {
      // Builds for other systems, and what only those need, are rightly missing.
      if (optional) continue;
      return false;
    }
    if (got.version !== version || got.integrity !== integrity) return false;
    if (!existsSync(join(root, path, 'package.json'))) return false;
  }
  // What the lockfile no longer names may be found by mistake; builds for this system only are no
  // such thing.
  return Object.entries(present).every(([path, { optional }]) => optional || path in wanted);
}

function packagesOf(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8')).packages;
  } catch {
    return undefined;
  }
}

/**
 * The script of npm or npx, to run with Node: on Windows the commands are batch files, which cannot
 * be spawned. The npm that started this process, else the one beside this Node; undefined if neither.
 */
export function npmScript(name = 'npm', node = process.execPath, named = process.env['npm_execpath'] ?? '') {
  const inNode = ['node_modules', 'npm', 'bin'];
  return [
    ...(/npm-cli\.c?js$/.test(named) ? [dirname(named)] : []),
    join(dirname(node), '..', 'lib', ...inNode),
    // Windows has no lib folder.
    join(dirname(node), ...inNode),
  ]
    .map(folder => join(folder, `${name}-cli.js`))
    .find(existsSync);
}

/** How to spawn npm or npx: `first` goes before the arguments. */
export function npmCommand(name = 'npm') {
  const script = npmScript(name);
  if (script !== undefined) return { command: process.execPath, first: [script], shell: false };
  return { command: name, first: [], shell: process.platform === 'win32' };
}

function runNpm(args, cwd) {
  const { command, first, shell } = npmCommand();
  return new Promise(resolve => {
    const child = spawn(command, [...first, ...args], {
      cwd,
      stdio: ['ignore', 'pipe', 'pipe'],
      shell,
    });
    let output = '';
    child.stdout.on('data', chunk => (output += chunk));
    child.stderr.on('data', chunk => (output += chunk));
    child.on('error', error => resolve({ ok: false, output: error.message }));
    child.on('close', code => resolve({ ok: code === 0, output }));
  });
}
