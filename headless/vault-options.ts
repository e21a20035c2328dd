/** The command line of `peerloom-peer --vault`. No refusal repeats a value: it may be a space's link. */
import { decodeLinkFragment } from '../src/base/space-keys.ts';
import { decodeKeepFragment, type KeepLink } from '../src/services/vault/link.ts';
import { readGiven, vaultOptions, type Environment, type Read } from './options.ts';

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

/** Undefined if `link` is not a whole keep link. */
export function readKeepLink(link: string): KeepLink | undefined {
  const url = URL.canParse(link) ? new URL(link) : undefined;
  return url !== undefined && /^https?:$/.test(url.protocol)
    ? decodeKeepFragment(url.hash.slice(1))
    : undefined;
}

export function readVaultOptions(args: readonly string[], env: Environment): Read<VaultOptions> {
  const read = readGiven(vaultOptions, args, env, flag => {
    const what = /^--[a-z-]{1,20}$/.test(flag) ? flag : 'One of the arguments';
    return `${what} is not an option of a vault. It takes --link, --data, --vault-max, --vitals and --signaling.`;
  });
  if (read.ok !== true) return read;
  const { link, dataDir, bytesMax = bytesMaxDefault, signalingUrls, vitalsPort } = read.value;
  if (link !== '' && readKeepLink(link) === undefined) return { ok: false, reason: whyNoKeepLink(link) };
  if (dataDir === '') return { ok: false, reason: 'Give the vault a folder with --data.' };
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
