/**
 * Builds simple-peer from its source instead of taking its prebuilt bundle. Four fifths of that bundle
 * are Node's streams and `Buffer`, which `PeerLink` does not use. Shims replace them and its other
 * dependencies, in builds and in browser tests. Node takes the package as it is.
 */
import { join } from 'node:path';
import { ROOT } from '../run.mjs';

const SHIMS = join(ROOT, 'scripts', 'build', 'simple-peer-shims');
const SOURCE = /\/node_modules\/simple-peer\/index\.js$/;

/** @type {import('vite').Plugin} */
export const slimSimplePeer = {
  name: 'peerloom-slim-simple-peer',
  apply: 'build',
  enforce: 'pre',
  resolveId: {
    filter: {
      id: /^(?:simple-peer\/simplepeer\.min\.js|readable-stream|buffer|debug|randombytes|err-code|queue-microtask|get-browser-rtc)$/,
    },
    handler(id, importer = '') {
      if (id.startsWith('simple-peer/')) return this.resolve('simple-peer/index.js', importer);
      return SOURCE.test(importer) ? join(SHIMS, `${id}.cjs`) : null;
    },
  },
};
