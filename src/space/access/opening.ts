/**
 * Derives what is needed to open a space from a device's keyring: its stored keys and access lists for that
 * space.
 */
import type { SpaceId } from '../../base/ids.ts';
import type { Keyring } from '../../base/keyring.ts';
import { spaceKeysOf, type RestrictedLink, type SpaceKeys } from '../../base/space-keys.ts';
import { Gate } from '../../replica/access/gate.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { bytesIn, emptyKeyring, keyOf, withLink } from '../../sync/access/keyring.ts';
import type { Ciphers } from '../../sync/access/key-rotation.ts';
import { nobleCurves } from '../../sync/access/noble-curves.ts';
import { generationMax } from '../../sync/generation.ts';

export const ciphers: Ciphers = { crypto: nobleCrypto, curves: nobleCurves };

/** The keys that a device holds for a space. It has at least one of the two. */
export interface SpaceCredentials {
  readonly spaceId: SpaceId;
  /** The secret from before the first access list. */
  readonly secret?: Uint8Array | undefined;
  readonly keyring?: Keyring | undefined;
}

/** The keyring after a link of version 2 was opened. */
export function keyringWith(
  { keyring, secret: first }: SpaceCredentials,
  secret: Uint8Array,
  { seed, generation = 0 }: RestrictedLink,
): Keyring {
  // A newcomer has no erased history to leave.
  const isNew = first === undefined && generation > 0 && generation <= generationMax;
  return withLink(
    nobleCrypto,
    keyring ?? { ...emptyKeyring, ...(isNew && { generation }) },
    keyOf(secret, seed),
    first !== undefined,
  );
}

/** The space that a link leads to. */
export function spaceIdOf({
  secret,
  locked,
}: {
  secret: Uint8Array;
  /** Set for a link to a restricted space: one with an access list. */
  locked?: RestrictedLink | undefined;
}): SpaceId {
  return locked?.spaceId ?? spaceKeysOf(nobleCrypto, secret).spaceId;
}

export function keysOf({ spaceId, secret, keyring }: SpaceCredentials): SpaceKeys {
  const inForce = keyring?.key === undefined ? secret : bytesIn(keyring.key.secret);
  return { ...spaceKeysOf(nobleCrypto, inForce ?? new Uint8Array()), spaceId };
}

/** The replica's write filter. Undefined while the device works under no access list. */
export function gateOf(
  { spaceId, keyring }: SpaceCredentials,
  deviceKey: Uint8Array,
  using = ciphers,
): Gate | undefined {
  const key = keyring?.key;
  return keyring && key && new Gate({ ...using, spaceId, deviceKey, keyring: { ...keyring, key } });
}
