/**
 * The server's options, on its command line and in its environment. It is plain JavaScript because
 * scripts/start.mjs reads it before anything is installed: a mistyped port should not cost a build first.
 */
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:net';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { createSecureContext } from 'node:tls';
import { argsOfEnvironment, helpOf, isPort, OptionError, readCommandLine } from '../scripts/command-line.mjs';
import { defaultLimits } from './limits/limits.mjs';

/**
 * @typedef {object} ServerOptions
 * @property {number} port
 * @property {string} [host]
 * @property {{ readonly cert: string; readonly key: string }} [tls] PEM texts, read from the files that were named.
 * @property {readonly [cert: string, key: string]} [tlsFiles]
 * @property {string} [pushContact] A `mailto:` address.
 * @property {true} [lan]
 * @property {readonly string[]} origins
 * @property {number} trustedHops
 * @property {boolean} withoutStun
 * @property {true} [withoutYWebrtc]
 * @property {boolean} withoutRelay
 * @property {readonly string[]} stun
 * @property {readonly { readonly url: string; readonly secret: string }[]} turn With secrets, read from the files that were named.
 * @property {readonly string[]} also Other signaling servers, `wss://HOST[:PORT][/PATH]`.
 * @property {readonly string[]} [nats] Servers of one NATS cluster, with credentials if it asks for any.
 * @property {import('./http/page-settings.ts').HostLinks} [links]
 * @property {string} [oldAssetsDir]
 * @property {string} [staticDir] Write the app into this folder, and serve nothing.
 * @property {string} [mailboxLocation] Keep mailboxes in this folder, or at this `postgres://` address.
 * @property {true} [areMailboxesLocal] They serve only this computer.
 * @property {Partial<import('./limits/limits.mjs').ServerLimits>} limits
 * @property {readonly string[]} keep Links of spaces to keep a copy of.
 * @property {string} dataDir
 * @property {string} [filesMax] A size such as `500MB`, which the always-on copy checks.
 * @property {true} [help]
 * @property {true} [version]
 */

/** In a package this file is part of the built command, and has no name of its own. */
const isPackage = !import.meta.url.endsWith('/options.mjs');
/** How the server is started here, with options after the command and settings before it. */
export const command = isPackage ? 'peerloom' : 'npm start --';
const plainCommand = isPackage ? 'peerloom' : 'npm start';

/** How scripts/start.mjs names the folder of a plain `npm start`'s mailboxes to the server. */
export const localMailboxesVariable = 'PEERLOOM_LOCAL_MAILBOXES';
const localMailboxLimits = { mailboxMegabytes: 32, mailboxFileMegabytes: 5, mailboxMegabytesInAll: 128 };
/** Every other option is a host's, or decides about mailboxes itself. */
const plainOptions = [
  'port',
  'limit',
  'no-stun',
  'stun',
  'turn',
  'no-relay',
  'no-y-webrtc',
  'notice',
  'contact',
];
const LOOPBACK = /^(?:localhost|::1|127(?:\.[0-9]{1,3}){3})$/i;

const DEFAULT_PORT = 8080;

/** A name or an address, as `listen` accepts it: no scheme, no port, no brackets. */
const HOST = /^[a-z0-9][a-z0-9.-]*$|^[0-9a-f:.]*:[0-9a-f:.%a-z0-9]*$/i;

/** Each one costs every page another socket. */
const alsoMax = 3;
/** An origin for WebSockets, and a path. It goes into a header and a page, so the check is strict. */
const ALSO =
  /^wss?:\/\/(?:[a-z0-9](?:[a-z0-9.-]{0,252})|\[[0-9a-f:.]{2,45}\])(?::[0-9]{1,5})?(?:\/[\w~-][\w.~-]{0,63}){0,8}$/;

/** What peers accept (src/net/ice.ts), as far as mistakes in typing go. */
const STUN = /^stun:(?:[a-z0-9.-]+|\[[0-9a-f:.]+\])(?::[0-9]{1,5})?$/i;
const TURN = /^turns?:(?:[a-z0-9.-]+|\[[0-9a-f:.]+\])(?::[0-9]{1,5})?(?:\?transport=(?:udp|tcp))?$/i;

const isWebAddress = url => URL.canParse(url) && /^https?:\/\/./.test(url);
const setLink = (value, name, url) => (value.links = { ...value.links, [name]: new URL(url).href });

/** @type {Readonly<Record<string, import('../scripts/command-line.mjs').Option<any>>>} */
const options = {
  lan: {
    help: 'try it with phones on this network: makes a certificate, and offers small mailboxes',
    set: value => (value.lan = true),
  },
  port: {
    takes: 'PORT',
    help: 'use another port than 8080 (or set PORT=9000)',
    accepts: isPort,
    needs: 'a number from 0 to 65535',
    set: (value, port) => (value.port = Number(port)),
  },
  host: {
    takes: 'ADDRESS',
    help: 'listen on this address only; 127.0.0.1 means this computer alone. With --lan, the address that phones use',
    accepts: host => HOST.test(host),
    needs: 'an address or a name, such as 127.0.0.1',
    set: (value, host) => (value.host = host),
  },
  tls: {
    takes: 'CERT KEY',
    help: 'serve https with these two PEM files, and load them again when they are renewed',
    needs: 'two files: the certificate and its key, both PEM',
    set(value, certFile, keyFile) {
      const pair = readKeyPair(certFile, keyFile);
      if (!pair.ok) throw new OptionError(pair.reason);
      value.tls = pair.value;
      value.tlsFiles = [certFile, keyFile];
    },
  },
  mailboxes: {
    takes: 'DIR',
    help: "offer mailboxes, in this folder: encrypted changes wait there for people who aren't online together. You can't read them. Each space switches its own on, in Share. With postgres://USER:PASSWORD@HOST/DATABASE they are kept in PostgreSQL instead, so that the server needs no disk",
    needs: 'a folder',
    set(value, location) {
      const problem = locationProblem(location);
      if (problem !== undefined) throw new OptionError(`--mailboxes ${problem}`);
      value.mailboxLocation = location;
    },
  },
  'no-mailboxes': {
    help: 'offer no mailboxes. By default a clone offers small ones to this computer only',
    set: value => delete value.mailboxLocation,
  },
  push: {
    takes: 'mailto:ADDRESS',
    help: "experimental: notify members whose tabs are closed, through their browsers' push services, which get this address. It needs mailboxes",
    accepts: contact => /^mailto:[^\s@]+@[^\s@]+$/.test(contact),
    needs: 'your address, such as mailto:ana@example.org',
    set: (value, contact) => (value.pushContact = contact),
  },
  notice: {
    takes: 'URL',
    help: "link to your legal notice from the guests' page and from Settings",
    accepts: isWebAddress,
    needs: 'an address such as https://example.org/legal',
    set: (value, url) => setLink(value, 'notice', url),
  },
  contact: {
    takes: 'URL',
    help: 'the same for a page or a mailto: address at which people can report a link',
    accepts: url => isWebAddress(url) || (URL.canParse(url) && /^mailto:.+@./.test(url)),
    needs: 'an address such as mailto:abuse@example.org or https://example.org/legal',
    set: (value, url) => setLink(value, 'contact', url),
  },
  keep: {
    takes: 'LINK',
    repeats: true,
    help: 'keep a copy of this space here, so that people get changes while nobody else is online; repeat it for more spaces. Anyone who can read the link can read the space',
    accepts: link => /^https?:\/\/[^#]+#./.test(link),
    needs: 'the whole link of a space, as Share shows it',
    set: (value, link) => value.keep.includes(link) || value.keep.push(link),
  },
  data: {
    takes: 'DIR',
    help: 'the folder for these copies and for --lan; .peerloom in your home folder by default',
    needs: 'a folder',
    set: (value, folder) => (value.dataDir = folder),
  },
  'files-max': {
    takes: 'SIZE',
    help: "keep at most this much of each space's attached files; 10GB by default",
    needs: 'a size such as 500MB or 2GB, or 0',
    set: (value, size) => (value.filesMax = size),
  },
  origin: {
    takes: 'ORIGIN',
    repeats: true,
    help: "let pages of this origin use the server, such as https://loom.example.org; repeat it for more. By default only pages of the server's own host may",
    accepts: origin => URL.canParse(origin) && new URL(origin).origin === origin,
    needs: 'an origin as browsers send it, such as https://loom.example.org',
    set: (value, origin) => value.origins.push(origin),
  },
  'trusted-hops': {
    takes: 'N',
    help: 'there are N proxies of yours in front, which append to X-Forwarded-For',
    accepts: hops => /^[0-9]$/.test(hops),
    needs: 'a number from 0 to 9',
    set: (value, hops) => (value.trustedHops = Number(hops)),
  },
  'no-stun': {
    help: "don't answer STUN requests on the UDP port of the same number",
    set: value => (value.withoutStun = true),
  },
  'no-relay': {
    help: "don't pass on encrypted changes between browsers that can't connect directly",
    set: value => (value.withoutRelay = true),
  },
  stun: {
    takes: 'URL',
    repeats: true,
    help: 'tell browsers about another STUN server, stun:HOST:PORT; repeat it for more',
    accepts: url => STUN.test(url),
    needs: 'stun:HOST:PORT',
    set: (value, url) => value.stun.push(url),
  },
  turn: {
    takes: 'URL SECRETFILE',
    help: 'tell browsers about a TURN server, turn:HOST:PORT?transport=udp. The file holds the secret that both servers share; repeat it for more',
    accepts: url => TURN.test(url),
    needs: 'turn:HOST:PORT?transport=udp or such, and a file',
    set(value, url, file) {
      const secret = readSecret(file);
      if (secret === undefined)
        throw new OptionError(`--turn: ${file || 'no file'} holds no secret of one line.`);
      value.turn.push({ url, secret });
    },
  },
  also: {
    takes: 'ADDRESS',
    repeats: true,
    help: 'tell browsers about another Peerloom server, such as wss://loom.example.net or wss://example.net/loom. Start that one with --origin for this one; up to three',
    accepts: address => ALSO.test(address) && URL.canParse(address) && !address.endsWith('/signal'),
    needs: 'an address such as wss://loom.example.net',
    set(value, address) {
      if (value.also.push(address) > alsoMax)
        throw new OptionError(`You can use --also ${alsoMax} times at most.`);
    },
  },
  static: {
    takes: 'DIR',
    help: 'write the app into this folder, for any host of plain files, and stop. Its pages use the servers of --also; start those with --origin for that host',
    needs: 'a folder',
    set: (value, folder) => (value.staticDir = folder),
  },
  nats: {
    takes: 'URL',
    repeats: true,
    help: 'share rooms with other processes behind the same host name, through the NATS server at nats://HOST:PORT; repeat it for more servers of one NATS cluster',
    accepts: isNatsUrl,
    needs: 'nats://HOST:PORT, or tls://USER:PASSWORD@HOST:PORT or such',
    set: (value, url) => (value.nats = [...(value.nats ?? []), url]),
  },
  'old-assets': {
    takes: 'DIR',
    help: "during a rolling upgrade, also serve the earlier version's dist/assets, which is DIR",
    needs: 'the folder dist/assets of an earlier version',
    set(value, folder) {
      if (!isFolder(folder))
        throw new OptionError(
          `--old-assets needs the folder dist/assets of an earlier version, not "${folder}".`,
        );
      value.oldAssetsDir = folder;
    },
  },
  'no-y-webrtc': {
    help: "don't serve as a signaling server for y-webrtc apps",
    set: value => (value.withoutYWebrtc = true),
  },
  limit: {
    takes: 'NAME=NUMBER',
    repeats: true,
    help: 'change a limit, such as sockets=10000; repeat it for more',
    accepts: limit => Object.hasOwn(defaultLimits, /^(\w+)=[1-9][0-9]{0,8}$/.exec(limit)?.[1] ?? ''),
    needs: `NAME=NUMBER; the names are ${Object.keys(defaultLimits).join(', ')}`,
    set(value, limit) {
      const [name, number] = limit.split('=');
      value.limits[name] = Number(number);
    },
  },
  version: { help: 'print the version', set: value => (value.version = true) },
  help: { set: value => (value.help = true) },
};
/** The port's variable is PORT, as hosts set it. */
const inEnvironment = Object.fromEntries(
  Object.entries(options).filter(([name]) => !['port', 'version', 'help'].includes(name)),
);

export const usage = `${command} [options]

Serves the Peerloom app, and helps browsers find each other.
To test a node of a distributed systems course instead, see peerloom check --help.
To list, block, back up or move mailboxes, see peerloom mailboxes --help.

${helpOf(options)}

You can set each option in the environment instead: PEERLOOM_KEEP=LINK, PEERLOOM_TRUSTED_HOPS=1,
PEERLOOM_NO_STUN=1, PEERLOOM_TLS='CERT KEY'. Separate several values with spaces. Other users of this computer
can read a command line, but not its environment.`;

/**
 * Reads both. The command line comes last, and so wins.
 * @param {readonly string[]} args
 * @param {Readonly<Record<string, string | undefined>>} env
 * @returns {{ ok: true, value: Readonly<ServerOptions> } | { ok: false, reason: string }}
 */
export function readOptions(args, env) {
  const portText = env['PORT'] ?? '';
  if (portText !== '' && !isPort(portText))
    return refuse(`PORT must be a number from 0 to 65535, not "${portText}".`);
  const value = {
    port: portText === '' ? DEFAULT_PORT : Number(portText),
    origins: [],
    trustedHops: 0,
    withoutStun: false,
    withoutRelay: false,
    stun: [],
    turn: [],
    also: [],
    limits: {},
    keep: [],
    dataDir: join(homedir(), '.peerloom'),
  };

  const all = [...argsOfEnvironment(inEnvironment, env), ...args];
  const read = readCommandLine(options, all, value, flag => `"${flag}" is not an option. Usage:\n\n${usage}`);
  if (!read.ok) return read;
  const isPlain = [...read.given].every(name =>
    name === 'host' ? LOOPBACK.test(value.host) : plainOptions.includes(name),
  );
  if (value.staticDir !== undefined && value.also.length === 0)
    return refuse('--static needs a server at which its pages meet: --also wss://loom.example.net.');
  if (isPlain && env[localMailboxesVariable]) {
    value.mailboxLocation = env[localMailboxesVariable];
    value.areMailboxesLocal = true;
    value.limits = { ...localMailboxLimits, ...value.limits };
  }
  if (value.lan && value.mailboxLocation === undefined && !read.given.has('no-mailboxes')) {
    // In a clone they are those of a plain start, so that its guest links stay.
    value.mailboxLocation = env[localMailboxesVariable] || join(value.dataDir, 'mailboxes');
    value.limits = { ...localMailboxLimits, ...value.limits };
  }
  if (value.pushContact !== undefined && value.mailboxLocation === undefined)
    return refuse('--push needs --mailboxes DIR.');
  return { ok: true, value };
}

/** @param {string} location */
export const isDatabaseUrl = location => /^postgres(?:ql)?:\/\//i.test(location);

/** As in `pg`, a user may be followed by no host: `postgres://USER@/DATABASE?host=SOCKET`. */
const withHost = location => (URL.canParse(location) ? location : location.replace('@/', `@${noHost}/`));
const noHost = '___none___';

/**
 * Why this is no mailbox store, as a sentence without its subject. It never repeats a password.
 * @param {string} location
 * @returns {string | undefined}
 */
export function locationProblem(location) {
  if (location === '' || location.startsWith('--')) return 'needs a folder.';
  if (isDatabaseUrl(location))
    return URL.canParse(withHost(location)) && !location.includes('#')
      ? undefined
      : 'needs an address such as postgres://USER:PASSWORD@HOST:5432/DATABASE. Percent-encode signs in the password, such as # as %23.';
  // Otherwise a mistyped address would become a folder, on a disk that may not last.
  return /^postgres(?:ql)?:|:\/\//i.test(location)
    ? 'needs a folder, or an address that begins with postgres://.'
    : undefined;
}

/**
 * For messages: an address without its user, password and parameters.
 * @param {string} location
 */
export function shownLocation(location) {
  if (!isDatabaseUrl(location)) return location;
  const { protocol, host, pathname, search, username } = new URL(withHost(location));
  // After a "/" or "?" in a password that was not encoded, its parts pass for the port and the database.
  if (pathname.includes('@') || (username === '' && /^[^=]*@/.test(search))) return `${protocol}//…`;
  return `${protocol}//${host === noHost ? '' : host}${pathname}`;
}

function isNatsUrl(text) {
  try {
    const { protocol, hostname, pathname, search, hash, username, password } = new URL(text);
    // Throws if a % escapes nothing.
    decodeURIComponent(`${username}:${password}`);
    return (
      /^(nats|tls):$/.test(protocol) &&
      /^[\w.:[\]-]+$/.test(hostname) &&
      /^\/?$/.test(pathname + search + hash)
    );
  } catch {
    return false;
  }
}

const refuse = reason => ({ ok: false, reason });
const isFolder = path => existsSync(path) && statSync(path).isDirectory();

/**
 * The version in package.json, which lies one folder up from here, built or not.
 * @returns {string}
 */
export function version() {
  return JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8')).version;
}

/** Not given on the command line, where every user of the machine could read it. */
function readSecret(file) {
  try {
    const secret = readFileSync(file, 'utf8').trim();
    return secret === '' || secret.includes('\n') ? undefined : secret;
  } catch {
    return undefined;
  }
}

/**
 * @param {string} certFile
 * @param {string} keyFile
 * @returns {{ ok: true, value: { cert: string, key: string } } | { ok: false, reason: string }}
 */
export function readKeyPair(certFile, keyFile) {
  const cert = readPem(certFile, /-----BEGIN (?:TRUSTED )?CERTIFICATE-----/);
  if (cert === undefined) return refuse(`--tls: ${certFile} is not a readable PEM certificate.`);
  const key = readPem(keyFile, /-----BEGIN (?:[A-Z]+ )?PRIVATE KEY-----/);
  if (key === undefined) return refuse(`--tls: ${keyFile} is not a readable PEM key without a passphrase.`);
  const unfit = whyUnfit({ cert, key });
  if (unfit) return refuse(`--tls: ${certFile} and ${keyFile} do not work together: ${unfit}.`);
  return { ok: true, value: { cert, key } };
}

function readPem(file, mark) {
  try {
    const text = readFileSync(file, 'utf8');
    return mark.test(text) ? text : undefined;
  } catch {
    return undefined;
  }
}

/**
 * What TLS itself finds wrong with the pair, such as a key of another certificate or one with a
 * passphrase.
 */
function whyUnfit(tls) {
  try {
    createSecureContext(tls);
    // OpenSSL accepts a key of another algorithm, and then fails every handshake.
    return new X509Certificate(tls.cert).checkPrivateKey(createPrivateKey(tls.key))
      ? undefined
      : 'the key is of another certificate';
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

/**
 * Why `listen` failed, as a sentence for the person who typed the command.
 * @param {unknown} error
 * @param {{ port: number, host?: string }} options
 */
export function listenFailure(error, { port, host }) {
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  switch (code) {
    case 'EADDRINUSE':
      return `Port ${port} is taken by another program. Try another port: PORT=${port < 65535 ? port + 1 : 8080} ${plainCommand}`;
    case 'EACCES':
      return `You’re not allowed to use port ${port}. Try one above 1023: PORT=8080 ${plainCommand}`;
    case 'EADDRNOTAVAIL':
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
      return `This computer has no address "${host ?? ''}" to listen on.`;
    default:
      return `Could not listen on port ${port}: ${error instanceof Error ? error.message : String(error)}`;
  }
}

/**
 * Tries the address once and releases it. Resolves with a sentence if it is not available.
 * @param {{ port: number, host?: string }} options
 * @returns {Promise<string | undefined>}
 */
export function probeAddress(options) {
  return new Promise(resolve => {
    const probe = createServer();
    probe.once('error', error => resolve(listenFailure(error, options)));
    probe.listen({ port: options.port, host: options.host }, () => probe.close(() => resolve(undefined)));
  });
}
