/** For tests: packs the package and installs the tarball without a network. Its app is a page of one line. */
import { execFile } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { promisify } from 'node:util';
import manifest from '../../package.json' with { type: 'json' };
import { buildLibraries, writeCommands } from '../build-package.mjs';
import { ROOT } from '../run.mjs';
import { npmCommand } from '../setup.mjs';
import { copyOrBuild } from '../test/libraries.mjs';

const { files, version } = manifest;
const runFile = promisify(execFile);
const npmCall = npmCommand();
export const npm = (args: readonly string[], cwd: string) =>
  runFile(npmCall.command, [...npmCall.first, ...args, '--ignore-scripts'], {
    cwd,
    shell: npmCall.shell,
    env: { ...process.env, npm_config_omit: '' },
  });

/** Builds in `folder`, and installs into the new project `home`, without the native packages. */
export async function installPackage(folder: string, home: string): Promise<void> {
  const packed = join(folder, 'packed');
  await copyOrBuild(join(packed, 'dist-lib'), () => buildLibraries(packed));
  writeCommands(packed);
  mkdirSync(join(packed, 'dist'));
  writeFileSync(join(packed, 'dist', 'index.html'), '<!doctype html><title>Peerloom</title>\n');
  const alone = files.filter(name => !/^!|\/$|\.md$/.test(name));
  for (const name of [
    ...alone,
    'package.json',
    'signaling-server/peerloom.mjs',
    'headless/peerloom-peer.mjs',
  ]) {
    mkdirSync(dirname(join(packed, name)), { recursive: true });
    cpSync(join(ROOT, name), join(packed, name));
  }
  await npm(['pack', '--pack-destination', folder], packed);
  mkdirSync(home);
  writeFileSync(join(home, 'package.json'), '{ "type": "module" }\n');
  await npm(['install', '--offline', '--omit=optional', join(folder, `peerloom-${version}.tgz`)], home);
}
