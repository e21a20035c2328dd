/**
 * Programs that some tests need besides Chromium. A test whose program is missing is skipped with
 * that reason. `node scripts/programs.mjs` installs them all, as root on Debian; .ci/run does that.
 */
import { existsSync, readdirSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { installWithApt } from './apt.mjs';
import { ROOT } from './run.mjs';
import { ensureInstalled } from './setup.mjs';

/** Next.js and Vue have a lockfile of their own. */
export const FRAMEWORKS = join(ROOT, 'e2e', 'library', 'frameworks');

/** Debian keeps PostgreSQL's programs outside the PATH, in a folder for each version. */
const POSTGRES = '/usr/lib/postgresql';
const postgresVersions = () => (existsSync(POSTGRES) ? readdirSync(POSTGRES) : []);

/** The commands of each Debian package, and of the frameworks. */
const PROGRAMS = {
  'chromium-headless-shell': ['/usr/bin/chromium-headless-shell'],
  'firefox-esr': [
    'firefox-esr',
    '/Applications/Firefox.app/Contents/MacOS/firefox',
    join(process.env.PROGRAMFILES ?? '', 'Mozilla Firefox', 'firefox.exe'),
  ],
  iproute2: ['ip'],
  nftables: ['nft'],
  coturn: ['turnserver'],
  nginx: ['nginx'],
  systemd: ['systemd-analyze'],
  caddy: ['caddy'],
  'nats-server': ['nats-server'],
  postgresql: [...postgresVersions().map(version => join(POSTGRES, version, 'bin', 'initdb')), 'initdb'],
  python3: ['python3'],
  openssl: ['openssl'],
  'webkit2gtk-driver': ['WebKitWebDriver'],
  xvfb: ['Xvfb'],
  frameworks: [join(FRAMEWORKS, 'node_modules', '.bin', 'next')],
};

/** @typedef {keyof typeof PROGRAMS} Program */

function find(name) {
  // Only root has /usr/sbin in its PATH.
  const folders = [...(process.env.PATH ?? '').split(delimiter), join('/usr', 'sbin')];
  const paths = PROGRAMS[name].flatMap(command => folders.map(folder => resolve(folder, command)));
  return paths.flatMap(path => [path, `${path}.exe`]).find(existsSync);
}

/**
 * Why a test that needs these programs must be skipped; undefined if all are installed.
 * @param {...Program} names
 */
export function whyMissing(...names) {
  const missing = names.filter(name => find(name) === undefined);
  return missing.length === 0 ? undefined : `not installed: ${missing.join(', ')}`;
}

/**
 * The program's path. Throws if it is not installed.
 * @param {Program} name
 * @returns {string}
 */
export function pathOf(name) {
  const path = find(name);
  if (path === undefined) throw new Error(whyMissing(name));
  return path;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  await ensureInstalled(FRAMEWORKS);
  const missing = Object.keys(PROGRAMS).filter(name => find(name) === undefined);
  const problem = missing.length === 0 ? undefined : installWithApt(...missing);
  if (problem !== undefined) {
    process.stderr.write(`${problem}\n`);
    process.exitCode = 1;
  }
}
