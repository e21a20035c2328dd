/**
 * Builds simple-peer from its source instead of taking its prebuilt bundle. Four fifths of that bundle
 * are Node's streams and `Buffer`, which `PeerLink` does not use. Development servers and browser tests
 * take the prebuilt one, and Node the package as it is.
 */
import { join } from 'node:path';
import { ROOT } from '../run.mjs';

const SHIMS = join(ROOT, 'scripts', 'build', 'simple-peer-shims');
const SOURCE = /\/node_modules\/simple-peer\/index\.js$/;
/** The methods that send audio and video. A link has only data channels. */
const MEDIA = /^ {2}(?:add|replace|remove)(?:Stream|Track) \([^]*?^ {2}\}$/gm;
/** Those that receive them, and the writable stream's. Other methods name them, so only their bodies go. */
const UNUSED =
  /^( {2}(?:addTransceiver|_requestMissingTransceivers|_onTrack|_write|_onFinish)) \([^]*?^ {2}\}$/gm;

/** It also supports the callback form of `getStats`, which no supported browser needs. */
const STATS = /^ {2}getStats \([^]*?^ {2}\}$/m;
const STANDARD_STATS = 'getStats (cb) { this._pc.getStats().then(all => cb(null, [...all.values()]), cb) }';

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
  // The shim of `debug` prints nothing, so the minifier may drop these calls with their texts.
  transform: {
    filter: { id: SOURCE },
    handler: code => ({
      code: code
        .replace(MEDIA, '')
        .replace(UNUSED, '$1 () {}')
        .replace(STATS, STANDARD_STATS)
        .replaceAll('this._debug(', '/* @__PURE__ */ this._debug('),
      map: null,
    }),
  },
};
