/** The command line of `peerloom-peer`, and links to spaces. */
import { readFileSync } from 'node:fs';
import { argsOfEnvironment, helpOf, isPort, readCommandLine, type Option } from '../scripts/command-line.mjs';
import { decodeLinkFragment, type RestrictedLink, type SpaceLink } from '../src/base/space-keys.ts';
import { signalingPath } from '../src/net/signaling.ts';
import { serversOfLink } from '../src/net/webrtc/server-addresses.ts';
import { decodeKeepFragment } from '../src/services/vault/link.ts';
import { filesMaxForm, readFilesMax, readSize } from './size.ts';

/** The arguments of a copy or a vault, as they were typed. */
export interface Given {
  link: string;
  dataDir: string;
  readonly signalingUrls: string[];
  name?: string;
  bytesMax?: number | undefined;
  vitalsPort?: number;
  file?: PeerOptions['file'];
}
type Options = Readonly<Record<string, Option<Given>>>;

const link: Option<Given> = { takes: 'URL', set: (given, url) => (given.link = url) };
const data: Option<Given> = { takes: 'DIR', set: (given, folder) => (given.dataDir = folder) };
const signaling: Option<Given> = {
  takes: 'URL',
  help: `use this server instead of the link's own, such as wss://loom.example.org${signalingPath}; repeat it for more`,
  accepts: url => URL.canParse(url) && /^wss?:$/.test(new URL(url).protocol),
  needs: `an address such as wss://loom.example.org${signalingPath}`,
  set: (given, url) => given.signalingUrls.push(url),
};
const vitals: Option<Given> = {
  takes: 'PORT',
  help: 'answer /healthz and /metrics on this port of 127.0.0.1',
  accepts: isPort,
  needs: 'a port from 0 to 65535',
  set: (given, port) => (given.vitalsPort = Number(port)),
};

const copyOptions: Options = {
  link: {
    ...link,
    help: "the link of the space; copy it from Share in the app. Or set PEERLOOM_LINK, which other users of this computer can't read",
  },
  data: {
    ...data,
    help: "the folder for its key and its copy; it's created if needed. Or set PEERLOOM_DATA",
  },
  name: {
    takes: 'NAME',
    help: 'the name that people see; "Always on" by default',
    set: (given, name) => (given.name = name),
  },
  signaling,
  moved: {
    help: 'use it once, after you moved the folder here from another computer for good: the copy still helps to confirm bookings. Without it, a copied folder keeps everything but that',
  },
  'files-max': {
    takes: 'SIZE',
    help: "keep at most this much of the space's files, such as 500MB; 10GB by default",
    accepts: size => readFilesMax(size) !== undefined,
    needs: filesMaxForm,
    set: (given, size) => (given.bytesMax = readFilesMax(size)),
  },
  vitals,
  export: {
    takes: 'FILE',
    help: 'write the copy, with its attached files and its store, to an encrypted file, and stop',
    set: (given, path) => (given.file = { to: 'export', path }),
  },
  import: {
    takes: 'FILE',
    help: "add what's missing from such a file to the copy, and stop. Nothing is overwritten",
    set: (given, path) => (given.file = { to: 'import', path }),
  },
  version: { help: 'print the version' },
  help: {},
};

export const vaultOptions: Options = {
  vault: {},
  link,
  data,
  'vault-max': {
    takes: 'SIZE',
    help: 'keep at most this much, such as 500MB; 2GB by default',
    accepts: readSize,
    needs: 'a size such as 500MB or 2GB',
    set: (given, size) => (given.bytesMax = readSize(size)),
  },
  signaling,
  vitals,
  version: {},
  help: {},
};

export const usage = `peerloom-peer --link URL --data DIR [options]

Keeps a copy of a space on this computer, always on. People who are never online together get each other's
changes from it. Anyone who can read the link can read the space, so keep the link as safe as a key.

${helpOf(copyOptions)}

peerloom-peer --vault --link URL --data DIR [options]

Keeps encrypted files of a space that it can't read. Take the keep link from Settings, Advanced, Vault; it counts the first time only.

${helpOf(vaultOptions)}`;

/** The version in package.json, which lies one folder up from here, built or not. */
export function version(): string {
  const read = readFileSync(new URL('../package.json', import.meta.url), 'utf8');
  return (JSON.parse(read) as { readonly version: string }).version;
}

export interface PeerOptions {
  readonly secret: Uint8Array;
  /** Set for a link to a restricted space: one with an access list. */
  readonly locked?: RestrictedLink;
  readonly signalingUrls: readonly string[];
  readonly dataDir: string;
  readonly name: string;
  readonly moved?: true;
  readonly filesBytesMax?: number;
  readonly vitalsPort: number | undefined;
  readonly file: { readonly to: 'export' | 'import'; readonly path: string } | undefined;
}

export type ReadLink =
  | ({ readonly ok: true; readonly signalingUrls: readonly string[] } & SpaceLink)
  | { readonly ok: false; readonly reason: string };

/** A space's link, and the signaling servers at which people with that link connect. */
export function readLink(address: string): ReadLink {
  if (!URL.canParse(address))
    return { ok: false, reason: 'Use the whole link, beginning with https:// or http://.' };
  const url = new URL(address);
  if (decodeKeepFragment(url.hash.slice(1)) !== undefined)
    return {
      ok: false,
      reason: 'This is a keep link, which opens no space. Use it with peerloom-peer --vault.',
    };
  const fragment = decodeLinkFragment(url.hash.slice(1));
  if (!/^https?:$/.test(url.protocol) || !fragment.ok) {
    const why = fragment.ok ? '' : ` (${fragment.reason})`;
    return { ok: false, reason: `This isn’t a link to a space${why}. Copy it from Share.` };
  }
  return { ...fragment, signalingUrls: serversOfLink(url) };
}

export type Read<Value> =
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly reason: string }
  | { readonly ok: 'help' }
  | { readonly ok: 'version' };
export type Environment = Readonly<Record<string, string | undefined>>;

/** `unknown`: the refusal of an argument that is no option. */
export function readGiven(
  options: Options,
  args: readonly string[],
  env: Environment,
  unknown: (argument: string) => string,
): Read<Given & { readonly moved: boolean }> {
  const value: Given = { link: '', dataDir: '', signalingUrls: [] };
  const read = readCommandLine(options, [...argsOfEnvironment({ link, data }, env), ...args], value, unknown);
  if (!read.ok) return read;
  if (read.given.has('help')) return { ok: 'help' };
  if (read.given.has('version')) return { ok: 'version' };
  return { ok: true, value: { ...value, moved: read.given.has('moved') } };
}

export function readOptions(args: readonly string[], env: Environment): Read<PeerOptions> {
  const read = readGiven(copyOptions, args, env, flag => `"${flag}" is not an option. Usage:\n\n${usage}`);
  if (read.ok !== true) return read;
  const { dataDir, name = 'Always on', signalingUrls, moved, bytesMax, file, vitalsPort } = read.value;
  if (read.value.link === '' || dataDir === '')
    return { ok: false, reason: `Give a link and a folder. Usage:\n\n${usage}` };
  const space = readLink(read.value.link);
  if (!space.ok) return space;
  return {
    ok: true,
    value: {
      secret: space.secret,
      ...(space.locked && { locked: space.locked }),
      signalingUrls: signalingUrls.length > 0 ? signalingUrls : space.signalingUrls,
      dataDir,
      name,
      ...(moved ? { moved } : {}),
      ...(bytesMax === undefined ? {} : { filesBytesMax: bytesMax }),
      file,
      vitalsPort,
    },
  };
}
