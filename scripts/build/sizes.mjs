/**
 * Finds the files of a build that a user waits for, by following references between the built files.
 * It reads the output instead of asking the bundler, because Workers and the Lab are separate builds.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

/** A quoted script or style sheet, with the call before it if it is loaded on demand (`chunk-retry.ts`). */
const REFERENCE = /([iI]mport\(|URL\()?["'`](?:\.\/)?(?:assets\/)?([\w.-]+\.(?:js|css))["'`]/g;

/** Vite's list of what it requests together with lazy chunks. */
const PRELOADS = /^const __vite__mapDeps=.*$/m;

function kindOf(from, call, name) {
  if (call === 'URL(') return 'worker';
  // A script names a style sheet only to load it with a lazy chunk.
  return call !== undefined || (from.endsWith('.js') && name.endsWith('.css')) ? 'lazy' : 'static';
}

/**
 * @param {string} folder the build
 * @returns {Record<'firstPage' | 'offlineCopy' | 'catalogues' | 'largestFeature' | 'lab', string[]>} paths in `folder`
 */
export function downloadsOf(folder) {
  const read = file => readFileSync(join(folder, file), 'utf8');
  const assets = new Set(readdirSync(join(folder, 'assets')));
  const cachedBy = worker => {
    const files = Array.from(read(worker).matchAll(/\burl:"([^"]+)"/g), ([, url]) => url);
    if (files.length === 0) throw new Error(`${worker} lists no files to cache.`);
    return [...new Set([worker, ...files])];
  };
  // A device has at most one of them.
  const catalogues = cachedBy('sw.js').filter(file => file.startsWith('assets/catalogue-app-'));
  const offlineCopy = cachedBy('sw.js').filter(file => !catalogues.includes(file));
  const code = offlineCopy.filter(file => /^index\.html$|^assets\/.*\.(?:js|css)$/.test(file));
  const edgesOf = file =>
    [...read(file).replace(PRELOADS, '').matchAll(REFERENCE)]
      .filter(([, , name]) => assets.has(name))
      .map(([, call, name]) => ({ to: `assets/${name}`, kind: kindOf(file, call, name) }));
  const edges = new Map(code.map(file => [file, edgesOf(file)]));
  const reachable = (root, kinds, loaded = []) => {
    const files = new Set([root]);
    for (const file of files)
      for (const { to, kind } of edges.get(file))
        if (kinds.includes(kind) && !loaded.includes(to)) files.add(to);
    return [...files];
  };

  // The page preloads all that opening waits for (`preloadsWhenCached` in vite.config.ts).
  const firstPage = reachable('index.html', ['static']);
  for (const chunk of ['editor', 'document-engine'])
    if (!firstPage.some(file => file.startsWith(`assets/${chunk}-`)))
      throw new Error(`index.html does not lead to the ${chunk} chunk, so its budget would leave it out.`);

  const sizes = new Map(code.map(file => [file, gzipSync(read(file)).length]));
  const sizeOf = files => files.reduce((sum, file) => sum + sizes.get(file), 0);
  const [largestFeature] = code
    .filter(file => !firstPage.includes(file))
    .map(file => reachable(file, ['static', 'worker'], firstPage))
    .sort((a, b) => sizeOf(b) - sizeOf(a));
  return { firstPage, offlineCopy, catalogues, largestFeature, lab: cachedBy('lab-sw.js') };
}

/** The guests' page with all that it loads, at once or later. */
export function guestPageOf(folder) {
  const assets = new Set(readdirSync(join(folder, 'assets')));
  const files = new Set(['guest.html']);
  for (const file of files)
    for (const [, , name] of readFileSync(join(folder, file), 'utf8').matchAll(REFERENCE))
      if (assets.has(name)) files.add(`assets/${name}`);
  return [...files];
}
