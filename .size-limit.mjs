/**
 * Size budgets, in gzip. Each counts everything that a user waits for (docs/testing.md). They catch
 * accidents, such as a lazy chunk that is imported statically, and are no reason to make code less clear.
 */
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { normalizePath } from 'vite';
import { bundleLibraries } from './scripts/build-package.mjs';
import { consumerBundle } from './scripts/build/consumer-bundle.mjs';
import { downloadsOf, guestPageOf } from './scripts/build/sizes.mjs';
import { copyOrBuild } from './scripts/test/libraries.mjs';

const { firstPage, offlineCopy, catalogues, largestFeature, lab } = downloadsOf('dist');

const project = mkdtempSync(join(tmpdir(), 'peerloom-sizes-'));
process.on('exit', () => rmSync(project, { recursive: true, force: true }));
const installed = join(project, 'node_modules', 'peerloom');
await copyOrBuild(join(installed, 'dist-lib'), bundleLibraries);
cpSync('package.json', join(installed, 'package.json'));

const budget = (name, paths, kB) => ({ name, path: paths.map(normalizePath), gzip: true, limit: `${kB} kB` });
const ofApp = (name, files, kB) =>
  budget(
    name,
    files.map(file => `dist/${file}`),
    kB,
  );

/** A page that uses one export. A side effect at the top level of a module adds all that it refers to. */
async function ofExport(library, name, kB) {
  const code = `import { ${name} } from 'peerloom/${library}'; globalThis.used = ${name};`;
  return budget(`${name} of peerloom/${library}`, await consumerBundle(join(project, name), code), kB);
}

export default [
  ofApp('first editable page', firstPage, 378),
  ofApp('offline copy', offlineCopy, 2151),
  ofApp(`largest lazy feature (${largestFeature[0]})`, largestFeature, 306),
  ...catalogues.map(file => ofApp(file, [file], 51)),
  ofApp('Lab', lab, 1470),
  ofApp('guest page', guestPageOf('dist'), 80),
  await ofExport('space', 'openSpace', 225),
  await ofExport('crdt', 'GCounter', 5),
  await ofExport('consensus', 'FencedResource', 5),
  await ofExport('replication', 'quorumPresets', 5),
  await ofExport('gossip', 'PhiAccrual', 5),
  await ofExport('consistency', 'HistoryRecorder', 5),
];
