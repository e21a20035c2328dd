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

export const usage = `${command} [options]

Serves the Peerloom app, and helps browsers find each other.
To test a node of a distributed systems course instead, see peerloom check --help.
To list, block, back up or move mailboxes, see peerloom mailboxes --help.

  --lan                   try it with phones on this network: makes a certificate, and offers small mailboxes
  --port PORT             use another port than 8080 (or set PORT=9000)
  --host ADDRESS          listen on this address only; 127.0.0.1 means this computer alone.
                          With --lan, the address that phones use
  --tls CERT KEY          serve https with these two PEM files, and load them again when they are renewed
  --mailboxes DIR         offer mailboxes, in this folder: encrypted changes wait there for people who aren't
                          online together. You can't read them. Each space switches its own on, in Share
  --mailboxes postgres://USER:PASSWORD@HOST/DATABASE
                          keep them in PostgreSQL instead, so that the server needs no disk
  --no-mailboxes          offer no mailboxes. Without options, a clone offers small ones to this computer only
  --push mailto:ADDRESS   experimental: notify members whose tabs are closed, through their browsers' push
                          services, which get this address. It needs mailboxes
  --notice URL            link to your legal notice from the guests' page and from Settings
  --contact URL           the same for a page or a mailto: address at which people can report a link
  --keep LINK             keep a copy of this space here, so that people get changes while nobody else is
                          online; repeat it for more spaces. Anyone who can read the link can read the space
  --data DIR              the folder for these copies and for --lan; .peerloom in your home folder by default
  --files-max SIZE        keep at most this much of each space's attached files; 10GB by default
  --origin ORIGIN         let pages of this origin use the server, such as https://loom.example.org;
                          repeat it for more. By default only pages of the server's own host may
  --trusted-hops N        there are N proxies of yours in front, which append to X-Forwarded-For
  --no-stun               don't answer STUN requests on the UDP port of the same number
  --no-relay              don't pass on encrypted changes between browsers that can't connect directly
  --stun URL              tell browsers about another STUN server, stun:HOST:PORT; repeat it for more
  --turn URL SECRETFILE   tell browsers about a TURN server, turn:HOST:PORT?transport=udp. The file holds the
                          secret that both servers share; repeat it for more
  --also ADDRESS          tell browsers about another Peerloom server, such as wss://loom.example.net or
                          wss://example.net/loom. Start that one with --origin for this one; up to three
  --static DIR            write the app into this folder, for any host of plain files, and stop. Its pages use
                          the servers of --also; start those with --origin for that host
  --nats URL              share rooms with other processes behind the same host name, through the NATS server
                          at nats://HOST:PORT; repeat it for more servers of one NATS cluster
  --old-assets DIR        during a rolling upgrade, also serve the earlier version's dist/assets, which is DIR
  --no-y-webrtc           don't serve as a signaling server for y-webrtc apps
  --limit NAME=NUMBER     change a limit, such as sockets=10000; repeat it for more
  --version               print the version

You can set each option in the environment instead: PEERLOOM_KEEP=LINK, PEERLOOM_TRUSTED_HOPS=1,
PEERLOOM_NO_STUN=1, PEERLOOM_TLS='CERT KEY'. Separate several values with spaces. Other users of this computer
can read a command line, but not its environment.`;

/**
 * What a variable in the environment can hold: a value that may contain spaces, a flag, or that
 * many words each time the option is given.
 */
const inEnvironment = {
  host: 'value',
  data: 'value',
  'files-max': 'value',
  static: 'value',
  mailboxes: 'value',
  'trusted-hops': 'value',
  push: 'value',
  notice: 'value',
  contact: 'value',
  'old-assets': 'value',
  lan: 'flag',
  'no-stun': 'flag',
  'no-y-webrtc': 'flag',
  'no-relay': 'flag',
  'no-mailboxes': 'flag',
  tls: 2,
  turn: 2,
  keep: 1,
  origin: 1,
  stun: 1,
  also: 1,
  nats: 1,
  limit: 1,
};

/** How scripts/start.mjs names the folder of a plain `npm start`'s mailboxes to the server. */
export const localMailboxesVariable = 'PEERLOOM_LOCAL_MAILBOXES';
const localMailboxLimits = { mailboxMegabytes: 32, mailboxFileMegabytes: 5, mailboxMegabytesInAll: 128 };
/** Every other option is a host's, or decides about mailboxes itself. */
const plainOptions = ['--port', '--limit'];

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

/** Turns the environment into arguments, as if they came from the command line. */
function argsOf(env) {
  return Object.entries(inEnvironment).flatMap(([name, form]) => {
    const text = (env[`PEERLOOM_${name.toUpperCase().replaceAll('-', '_')}`] ?? '').trim();
    if (text === '') return [];
    if (form === 'value') return [`--${name}`, text];
    if (form === 'flag') return text === '0' ? [] : [`--${name}`];
    const words = text.split(/\s+/);
    return words.flatMap((word, at) => (at % form === 0 ? [`--${name}`, word] : [word]));
  });
}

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

  const left = [...argsOf(env), ...args.flatMap(arg => /^(--[a-z-]+)=(.*)$/s.exec(arg)?.slice(1) ?? [arg])];
  let isPlain = true;
  let refusesMailboxes = false;
  for (let flag = left.shift(); flag !== undefined; flag = left.shift()) {
    isPlain &&= plainOptions.includes(flag);
    if (flag === '--port') {
      const port = left.shift() ?? '';
      if (!isPort(port)) return refuse('--port needs a number from 0 to 65535.');
      value.port = Number(port);
    } else if (flag === '--keep') {
      const link = left.shift() ?? '';
      if (!/^https?:\/\/[^#]+#./.test(link))
        return refuse('--keep needs the whole link of a space, as Share shows it.');
      if (!value.keep.includes(link)) value.keep.push(link);
    } else if (flag === '--data') {
      const dataDir = left.shift() ?? '';
      if (dataDir === '' || dataDir.startsWith('--')) return refuse('--data needs a folder.');
      value.dataDir = dataDir;
    } else if (flag === '--files-max') {
      value.filesMax = left.shift() ?? '';
    } else if (flag === '--mailboxes') {
      const location = left.shift() ?? '';
      const problem = locationProblem(location);
      if (problem !== undefined) return refuse(`--mailboxes ${problem}`);
      value.mailboxLocation = location;
    } else if (flag === '--no-mailboxes') {
      delete value.mailboxLocation;
      refusesMailboxes = true;
    } else if (flag === '--static') {
      const folder = left.shift() ?? '';
      if (folder === '' || folder.startsWith('--')) return refuse('--static needs a folder.');
      value.staticDir = folder;
    } else if (flag === '--host') {
      const host = left.shift();
      if (host === undefined || !HOST.test(host))
        return refuse('--host needs an address or a name, such as 127.0.0.1.');
      value.host = host;
    } else if (flag === '--tls') {
      const [certFile, keyFile] = [left.shift(), left.shift()];
      if (
        certFile === undefined ||
        keyFile === undefined ||
        certFile.startsWith('--') ||
        keyFile.startsWith('--')
      )
        return refuse('--tls needs two files: the certificate and its key, both PEM.');
      const pair = readKeyPair(certFile, keyFile);
      if (!pair.ok) return pair;
      value.tls = pair.value;
      value.tlsFiles = [certFile, keyFile];
    } else if (flag === '--push') {
      value.pushContact = left.shift() ?? '';
      if (!/^mailto:[^\s@]+@[^\s@]+$/.test(value.pushContact))
        return refuse('--push needs your address, such as mailto:ana@example.org.');
    } else if (flag === '--notice' || flag === '--contact') {
      const url = left.shift() ?? '';
      const isContact = flag === '--contact';
      if (!URL.canParse(url) || !(isContact ? /^(?:https?:\/\/|mailto:.+@)./ : /^https?:\/\/./).test(url))
        return refuse(
          `${flag} needs an address such as ${isContact ? 'mailto:abuse@example.org or ' : ''}https://example.org/legal.`,
        );
      value.links = { ...value.links, [flag.slice(2)]: new URL(url).href };
    } else if (flag === '--old-assets') {
      value.oldAssetsDir = left.shift() ?? '';
      if (!isFolder(value.oldAssetsDir))
        return refuse(
          `--old-assets needs the folder dist/assets of an earlier version, not "${value.oldAssetsDir}".`,
        );
    } else if (flag === '--lan') {
      value.lan = true;
    } else if (flag === '--origin') {
      const origin = left.shift() ?? '';
      if (!URL.canParse(origin) || new URL(origin).origin !== origin)
        return refuse('--origin needs an origin as browsers send it, such as https://loom.example.org.');
      value.origins.push(origin);
    } else if (flag === '--trusted-hops') {
      const hops = left.shift() ?? '';
      if (!/^[0-9]$/.test(hops)) return refuse('--trusted-hops needs a number from 0 to 9.');
      value.trustedHops = Number(hops);
    } else if (flag === '--no-stun') {
      value.withoutStun = true;
    } else if (flag === '--no-y-webrtc') {
      value.withoutYWebrtc = true;
    } else if (flag === '--no-relay') {
      value.withoutRelay = true;
    } else if (flag === '--stun') {
      const url = left.shift() ?? '';
      if (!STUN.test(url)) return refuse('--stun needs stun:HOST:PORT.');
      value.stun.push(url);
    } else if (flag === '--turn') {
      const [url = '', file = ''] = [left.shift(), left.shift()];
      if (!TURN.test(url)) return refuse('--turn needs turn:HOST:PORT?transport=udp or such, and a file.');
      const secret = readSecret(file);
      if (secret === undefined) return refuse(`--turn: ${file || 'no file'} holds no secret of one line.`);
      value.turn.push({ url, secret });
    } else if (flag === '--also') {
      const address = left.shift() ?? '';
      if (!ALSO.test(address) || !URL.canParse(address) || address.endsWith('/signal'))
        return refuse('--also needs an address such as wss://loom.example.net.');
      if (value.also.push(address) > alsoMax) return refuse(`You can use --also ${alsoMax} times at most.`);
    } else if (flag === '--nats') {
      const url = left.shift() ?? '';
      if (!isNatsUrl(url))
        return refuse('--nats needs nats://HOST:PORT, or tls://USER:PASSWORD@HOST:PORT or such.');
      (value.nats ??= []).push(url);
    } else if (flag === '--limit') {
      const [name = '', number = ''] = (left.shift() ?? '').split('=', 2);
      if (!Object.hasOwn(defaultLimits, name) || !/^[1-9][0-9]{0,8}$/.test(number))
        return refuse(`--limit needs NAME=NUMBER; the names are ${Object.keys(defaultLimits).join(', ')}.`);
      value.limits[name] = Number(number);
    } else if (flag === '--help' || flag === '-h') {
      value.help = true;
    } else if (flag === '--version') {
      value.version = true;
    } else {
      return refuse(`"${flag}" is not an option. Usage:\n\n${usage}`);
    }
  }
  if (value.staticDir !== undefined && value.also.length === 0)
    return refuse('--static needs a server at which its pages meet: --also wss://loom.example.net.');
  if (isPlain && env[localMailboxesVariable]) {
    value.mailboxLocation = env[localMailboxesVariable];
    value.areMailboxesLocal = true;
    value.limits = { ...localMailboxLimits, ...value.limits };
  }
  if (value.lan && value.mailboxLocation === undefined && !refusesMailboxes) {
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

/**
 * Why this is no mailbox store, as a sentence without its subject. It never repeats a password.
 * @param {string} location
 * @returns {string | undefined}
 */
export function locationProblem(location) {
  if (location === '' || location.startsWith('--')) return 'needs a folder.';
  if (isDatabaseUrl(location))
    return URL.canParse(location) && !location.includes('#')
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
  const { protocol, host, pathname } = new URL(location);
  return `${protocol}//${host}${pathname}`;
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
const isPort = text => /^[0-9]{1,5}$/.test(text) && Number(text) <= 65535;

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
