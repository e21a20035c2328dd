/** The command line of `peerloom-peer --vault`. No refusal repeats a value: it may be a space's link. */
import { decodeLinkFragment } from '../src/base/space-keys.ts';
import { signalingPath } from '../src/net/signaling.ts';
import { decodeKeepFragment, type KeepLink } from '../src/services/vault/link.ts';
import { splitFlags } from './options.ts';
import { readSize } from './size.ts';

const bytesMaxDefault = 2e9;

export interface VaultOptions {
  /** A vault's link (a "keep link"). A folder that has run before needs none. */
  readonly link: string | undefined;
  readonly dataDir: string;
  readonly bytesMax: number;
  /** Empty: those that the link names. */
  readonly signalingUrls: readonly string[];
  readonly vitalsPort: number | undefined;
}

export type ReadVaultOptions =
  | { readonly ok: true; readonly value: VaultOptions }
  | { readonly ok: false; readonly reason: string }
  | { readonly ok: 'help' }
  | { readonly ok: 'version' };

/** Undefined if `link` is not a whole keep link. */
export function readKeepLink(link: string): KeepLink | undefined {
  const url = URL.canParse(link) ? new URL(link) : undefined;
  return url !== undefined && /^https?:$/.test(url.protocol)
    ? decodeKeepFragment(url.hash.slice(1))
    : undefined;
}

export function readVaultOptions(
  args: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): ReadVaultOptions {
  const refuse = (reason: string): ReadVaultOptions => ({ ok: false, reason });
  const given = {
    '--link': env.PEERLOOM_LINK ?? '',
    '--data': env.PEERLOOM_DATA ?? '',
    '--vault-max': '',
    '--vitals': '',
  };
  const signalingUrls: string[] = [];
  const left = splitFlags(args).filter(arg => arg !== '--vault');
  for (let flag = left.shift(); flag !== undefined; flag = left.shift()) {
    if (flag === '--help' || flag === '-h') return { ok: 'help' };
    if (flag === '--version') return { ok: 'version' };
    if (flag !== '--signaling' && !Object.hasOwn(given, flag)) {
      const what = /^--[a-z-]{1,20}$/.test(flag) ? flag : 'One of the arguments';
      return refuse(
        `${what} is not an option of a vault. It takes ${Object.keys(given).join(', ')} and --signaling.`,
      );
    }
    const value = left.shift();
    if (value === undefined || value.startsWith('--')) return refuse(`${flag} needs a value.`);
    if (flag === '--signaling') signalingUrls.push(value);
    else given[flag as keyof typeof given] = value;
  }
  const { '--link': link, '--data': dataDir, '--vault-max': size, '--vitals': vitals } = given;
  if (link !== '' && readKeepLink(link) === undefined) return refuse(whyNoKeepLink(link));
  if (dataDir === '') return refuse('Give the vault a folder with --data.');
  const bytesMax = size === '' ? bytesMaxDefault : readSize(size);
  if (bytesMax === undefined) return refuse('--vault-max needs a size such as 500MB or 2GB.');
  if (signalingUrls.some(url => !URL.canParse(url) || !/^wss?:$/.test(new URL(url).protocol)))
    return refuse(`--signaling needs an address such as wss://loom.example.org${signalingPath}.`);
  if (vitals !== '' && (!/^[0-9]{1,5}$/.test(vitals) || Number(vitals) > 65535))
    return refuse('--vitals needs a port from 0 to 65535.');
  const vitalsPort = vitals === '' ? undefined : Number(vitals);
  return {
    ok: true,
    value: { link: link === '' ? undefined : link, dataDir, bytesMax, signalingUrls, vitalsPort },
  };
}

function whyNoKeepLink(link: string): string {
  return decodeLinkFragment(link.slice(link.indexOf('#') + 1)).ok
    ? 'This is the link of a space: anyone who has it can read the space, and a vault must not. Nothing was stored. Ask for the keep link from Settings, Advanced, Vault.'
    : 'This isn’t a whole keep link. Copy it from Settings, Advanced, Vault.';
}
