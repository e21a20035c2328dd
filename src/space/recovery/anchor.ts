/**
 * Anchors: the statements that tie a space to a recovery code. An empty device trusts nothing but its code.
 * So the code signs for its devices, and they sign for each space (LOCK34).
 *
 *     code ──mine──▶ laptop ──mine──▶ phone ──anchor──▶ space, root, founder
 */
import { bytesIn } from '../../sync/access/keyring.ts';
import type { Ciphers } from '../../sync/access/key-rotation.ts';
import type { PublicKey } from '../../sync/access/records.ts';
import {
  type SignedStatement,
  type Signer,
  signStatement,
  stringsIn,
  verifyStatement,
} from '../access/statements.ts';
import { type RecoveryKey, codeIdOf, isKey, isRecoveryKey } from './code.ts';

/** The scope of the statements that belong to no space. */
export const personScope = 'person';
const chainMax = 16;

/** A code as one of its devices holds it. */
export interface OwnCode extends RecoveryKey {
  /** Only in version 2: the statements that lead from the code to this device. */
  readonly chain?: readonly string[];
}

export interface Anchor {
  readonly text: string;
  readonly device: PublicKey;
  /** Its `place` is that of the mailbox that has the code's encrypted link to this space. */
  readonly key: RecoveryKey;
  /** The code itself has signed for the device. */
  readonly isDirect: boolean;
  /** The device's half of a statement that it and the code are one person. */
  readonly signature: Uint8Array;
  readonly room: string;
  /** The signed request that lists this space in the code's index, in base64url. */
  readonly listing: string;
  /** Identifies the space's chain of access lists. Empty before the first access list. */
  readonly root: string;
  readonly founder: string;
  /** How many keys the space had before that root. */
  readonly depth: number;
}

export const signMine = (signer: Signer, key: RecoveryKey, device: PublicKey): Promise<string> =>
  signStatement(signer, personScope, { type: 'mine', code: codeIdOf(key), device });

export function isChained(ciphers: Ciphers, key: RecoveryKey, chain: unknown, device: PublicKey): boolean {
  let holder: unknown = key.signingKey;
  for (const text of stringsIn(chain).slice(0, chainMax)) {
    const link = verifyStatement(ciphers, personScope, text);
    if (
      link === undefined ||
      link.signer !== holder ||
      link.body.type !== 'mine' ||
      link.body.code !== codeIdOf(key)
    )
      return false;
    holder = link.body.device;
  }
  return holder === device;
}

/** Undefined unless the code that it names has signed for its signer. */
export function readAnchor(ciphers: Ciphers, { text, signer, body }: SignedStatement): Anchor | undefined {
  const { type, key, chain, same, room, listing, root, founder, depth } = body;
  if (type !== 'anchor' || !isRecoveryKey(key) || !isKey(room) || typeof depth !== 'number') return undefined;
  if (
    typeof same !== 'string' ||
    typeof listing !== 'string' ||
    typeof root !== 'string' ||
    typeof founder !== 'string'
  )
    return undefined;
  if (!isChained(ciphers, key, chain, signer)) return undefined;
  return {
    text,
    device: signer,
    key,
    isDirect: stringsIn(chain).length === 1,
    signature: bytesIn(same),
    room,
    listing,
    root,
    founder,
    depth,
  };
}
