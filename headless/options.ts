/** The command line of `peerloom-peer`, and links to spaces. */
import { readFileSync } from 'node:fs';
import { decodeLinkFragment, type RestrictedLink, type SpaceLink } from '../src/base/space-keys.ts';
import { signalingPath } from '../src/net/signaling.ts';
import { serversOfLink } from '../src/net/webrtc/server-addresses.ts';
import { decodeKeepFragment } from '../src/services/vault/link.ts';
import { filesMaxHint, readFilesMax } from './size.ts';

export const usage = `peerloom-peer --link URL --data DIR [options]

Keeps a copy of a space on this computer, always on. People who are never online together get each other's
changes from it. Anyone who can read the link can read the space, so keep the link as safe as a key.

  --link URL        the link of the space; copy it from Share in the app. Or set PEERLOOM_LINK, which other users
                    of this computer can't read
  --data DIR        the folder for its key and its copy; it's created if needed. Or set PEERLOOM_DATA
  --name NAME       the name that people see; "Always on" by default
  --signaling URL   use this server instead of the link's own, such as wss://loom.example.org/signal; repeat it for
                    more
  --moved           use it once, after you moved the folder here from another computer for good: the copy still
                    helps to confirm bookings. Without it, a copied folder keeps everything but that
  --files-max SIZE  keep at most this much of the space's files, such as 500MB; 10GB by default
  --vitals PORT     answer /healthz and /metrics on this port of 127.0.0.1
  --export FILE     write the copy to a file, sealed with the space's key, and stop. Attached files are not in it
  --import FILE     add what's missing from such a file to the copy, and stop. Nothing is overwritten
  --version         print the version

peerloom-peer --vault --link URL --data DIR [options]

Keeps encrypted files of a space that it can't read. Take the keep link from Settings, Advanced, Vault; it counts the first time only.

  --vault-max SIZE  keep at most this much, such as 500MB; 2GB by default
  --signaling URL, --vitals PORT   as above`;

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
export function readLink(link: string): ReadLink {
  if (!URL.canParse(link))
    return { ok: false, reason: 'Use the whole link, beginning with https:// or http://.' };
  const url = new URL(link);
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

export type ReadOptions =
  | { readonly ok: true; readonly value: PeerOptions }
  | { readonly ok: false; readonly reason: string }
  | { readonly ok: 'help' }
  | { readonly ok: 'version' };

/** `--name=value` becomes `--name`, `value`. */
export const splitFlags = (args: readonly string[]): string[] =>
  args.flatMap(arg => /^(--[a-z-]+)=(.*)$/s.exec(arg)?.slice(1) ?? [arg]);

const flagsWithValue = /^--(?:link|data|name|vitals|export|import|signaling|files-max)$/;

export function readOptions(
  args: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): ReadOptions {
  const refuse = (reason: string): ReadOptions => ({ ok: false, reason });
  const signalingUrls: string[] = [];
  let [link, dataDir, name, vitals] = [env.PEERLOOM_LINK ?? '', env.PEERLOOM_DATA ?? '', 'Always on', ''];
  let file: PeerOptions['file'];
  let moved = false;
  let filesBytesMax: number | undefined;
  const left = splitFlags(args);
  for (let flag = left.shift(); flag !== undefined; flag = left.shift()) {
    if (flag === '--help' || flag === '-h') return { ok: 'help' };
    if (flag === '--version') return { ok: 'version' };
    if (flag === '--moved') {
      moved = true;
      continue;
    }
    if (!flagsWithValue.test(flag)) return refuse(`"${flag}" is not an option. Usage:\n\n${usage}`);
    const value = left.shift();
    if (value === undefined || value.startsWith('--')) return refuse(`${flag} needs a value.`);
    if (flag === '--link') link = value;
    else if (flag === '--data') dataDir = value;
    else if (flag === '--name') name = value;
    else if (flag === '--vitals') vitals = value;
    else if (flag === '--export' || flag === '--import')
      file = { to: flag === '--export' ? 'export' : 'import', path: value };
    else if (flag === '--signaling') signalingUrls.push(value);
    else {
      filesBytesMax = readFilesMax(value);
      if (filesBytesMax === undefined) return refuse(filesMaxHint);
    }
  }
  if (link === '' || dataDir === '') return refuse(`Give a link and a folder. Usage:\n\n${usage}`);
  const space = readLink(link);
  if (!space.ok) return space;
  for (const url of signalingUrls) {
    if (!URL.canParse(url) || !/^wss?:$/.test(new URL(url).protocol))
      return refuse(`--signaling needs an address such as wss://loom.example.org${signalingPath}.`);
  }
  if (vitals !== '' && (!/^[0-9]{1,5}$/.test(vitals) || Number(vitals) > 65535))
    return refuse('--vitals needs a port from 0 to 65535.');
  return {
    ok: true,
    value: {
      secret: space.secret,
      ...(space.locked && { locked: space.locked }),
      signalingUrls: signalingUrls.length > 0 ? signalingUrls : space.signalingUrls,
      dataDir,
      name,
      ...(moved ? { moved } : {}),
      ...(filesBytesMax === undefined ? {} : { filesBytesMax }),
      file,
      vitalsPort: vitals === '' ? undefined : Number(vitals),
    },
  };
}
