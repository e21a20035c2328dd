/**
 * `npm run package`: packs what is committed and installs it as people do, each time in an empty
 * folder: from the file, from a git address, and by the lines of the Dockerfile. Then two browsers
 * write a page on each. It also follows the developers' guide. It takes many minutes, and the network.
 *
 *     --node PROGRAM    install and run with this Node too, from the file; may be repeated
 *     --only WORD       only what has this word in its name: file, git, docker, guide
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, relative, sep } from 'node:path';
import process from 'node:process';
import { ensureChromium } from './chromium.mjs';
import { buildWithoutDocker } from './package/dockerfile.mjs';
import { ROOT, binOf, inSeconds, run } from './run.mjs';
import { ensureInstalled } from './setup.mjs';

const PACKAGES_MAX = 20;
/** Of Peerloom itself. The native packages' sizes depend on the platform, and are not ours to change. */
const MEGABYTES_MAX = 30;

const say = line => process.stdout.write(`${line}\n`);

/** Runs a program in a folder, found beside `node` first. Rejects with what it said. */
async function does(folder, node, command, ...args) {
  const path = [dirname(node), process.env['PATH']].join(delimiter);
  const child = spawn(command, args, {
    cwd: folder,
    env: { ...process.env, PATH: path },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let said = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', text => (said += text));
  const [code] = await once(child, 'close');
  if (code !== 0) throw new Error(`${[command, ...args].join(' ')} ended with ${code}:\n${said}`);
  return said;
}

/** How many packages lie in a folder of modules and below, and the bytes of Peerloom's own files. */
function sizeOf(modules) {
  const size = { packages: 0, bytes: 0 };
  for (const entry of readdirSync(modules, { recursive: true, withFileTypes: true })) {
    const [owner, ...folders] = relative(modules, entry.parentPath).split(sep);
    const isOwn = owner === 'peerloom' && !folders.includes('node_modules');
    if (isOwn && entry.isFile()) size.bytes += statSync(join(entry.parentPath, entry.name)).size;
    const isPackage = /(?:^|\/)node_modules\/(?:@[^/]+\/)?[^/]+$/.test(
      entry.parentPath.replaceAll('\\', '/'),
    );
    if (isPackage && entry.name === 'package.json') size.packages += 1;
  }
  return size;
}

function checkSize(modules) {
  const { packages, bytes } = sizeOf(modules);
  const megabytes = bytes / 1e6;
  say(`${packages} packages, of which Peerloom has ${megabytes.toFixed(1)} MB`);
  if (packages > PACKAGES_MAX || megabytes > MEGABYTES_MAX)
    throw new Error(
      `At most ${PACKAGES_MAX} packages may be installed, and Peerloom may have ${MEGABYTES_MAX} MB.`,
    );
}

/** Only a real build of the package writes the API reference. */
function checkReference(modules) {
  for (const page of ['reference.md', 'reference/peerloom.space.md'])
    if (!existsSync(join(modules, 'peerloom', 'dist-lib', page)))
      throw new Error(`The package lacks dist-lib/${page}.`);
}

/** What people do with it, by the command that starts it. */
async function play(command, env = {}) {
  const args = ['test', '--config', 'scripts/package/package.config.ts'];
  const played = await run(binOf('@playwright/test', 'playwright'), args, {
    shown: true,
    env: { ...env, PEERLOOM_COMMAND: JSON.stringify(command) },
  });
  if (!played.ok) throw new Error('It does not do what it is for.');
}

/** Every way, by its name. */
function waysOf({ clone, folder, nodes }) {
  /** Packed once, when it is first asked for. */
  let packing;
  const pack = async () => {
    await does(clone, process.execPath, 'npm', 'pack', '--pack-destination', folder);
    const name = readdirSync(folder).find(entry => entry.endsWith('.tgz')) ?? '';
    say(`${name}, ${(statSync(join(folder, name)).size / 1e6).toFixed(1)} MB`);
    return join(folder, name);
  };
  const emptyFolder = name => {
    mkdirSync(join(folder, name));
    return join(folder, name);
  };
  const fromFile = (node, at) => [
    `from the file, with ${node}`,
    async () => {
      const file = await (packing ??= pack());
      const here = emptyFolder(`file-${at}`);
      await does(here, node, 'npm', 'install', '-g', '--prefix', here, file);
      checkSize(join(here, 'lib', 'node_modules'));
      checkReference(join(here, 'lib', 'node_modules'));
      say(`peerloom ${(await does(here, node, join(here, 'bin', 'peerloom'), '--version')).trim()}`);
      await play([node, join(here, 'bin', 'peerloom')]);
    },
  ];
  const fromGit = async () => {
    const here = emptyFolder('git');
    await does(here, process.execPath, 'npm', 'install', `git+file://${clone}`);
    checkSize(join(here, 'node_modules'));
    checkReference(join(here, 'node_modules'));
    await play([join(here, 'node_modules', '.bin', 'peerloom')]);
  };
  const asInDocker = async () => {
    const { workdir, env, cmd, healthcheck } = await buildWithoutDocker(clone, emptyFolder('docker'));
    const command = cmd.map(word => (word.endsWith('.mjs') ? join(workdir, word) : word));
    await play(command, { ...env, PEERLOOM_HEALTHCHECK: JSON.stringify(healthcheck) });
  };
  const byTheGuide = async () => {
    const env = { PEERLOOM_TARBALL: await (packing ??= pack()) };
    const { ok } = await run(binOf('@playwright/test', 'playwright'), ['test', 'developers-guide'], {
      shown: true,
      env,
    });
    if (!ok) throw new Error('The guide does not give what it says.');
  };
  return [
    ...nodes.map(fromFile),
    ['from the tarball, as the guide for developers says', byTheGuide],
    ['from a git address', fromGit],
    ['by the lines of the Dockerfile, as docker does', asInDocker],
  ];
}

async function main() {
  const nodes = [];
  let only = '';
  const left = process.argv.slice(2);
  for (let flag = left.shift(); flag !== undefined; flag = left.shift()) {
    const value = left.shift();
    if (value === undefined || !['--node', '--only'].includes(flag))
      throw new Error('npm run package -- [--node PROGRAM]… [--only file|git|docker|guide]');
    if (flag === '--node') nodes.push(value);
    else only = value;
  }
  await ensureInstalled();
  process.env['PEERLOOM_CHROMIUM'] = ensureChromium();
  const folder = mkdtempSync(join(tmpdir(), 'peerloom-package-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));
  const clone = join(folder, 'clone');
  await does(folder, process.execPath, 'git', 'clone', '--quiet', '--depth', '1', `file://${ROOT}`, clone);
  let failed = 0;
  for (const [way, go] of waysOf({ clone, folder, nodes: [process.execPath, ...nodes] })) {
    if (!way.includes(only)) continue;
    say(`\nInstalled ${way}`);
    const started = performance.now();
    const problem = await go().catch(error => error.message);
    if (problem !== undefined) failed += 1;
    const took = inSeconds((performance.now() - started) / 1000);
    say(`${problem === undefined ? 'works' : `failed: ${problem}`} (${took})`);
  }
  process.exitCode = failed > 0 ? 1 : 0;
}

try {
  await main();
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
