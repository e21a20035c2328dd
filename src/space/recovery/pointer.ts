/**
 * A pointer is an editing link that is encrypted to a recovery code. In version 2 it proves where it leads
 * (LOCK34). The proof is an **anchor**, a statement by one of the code's devices (anchor.ts), and the access
 * lists from the **root**, the first list of their chain, to the link's key.
 */

import { type SpaceId, firstPageIdOf } from '../../base/ids.ts';
import { olderKeysMax } from '../../base/limits.ts';
import { decodeLinkFragment } from '../../base/space-keys.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import {
  type AccessChain,
  adminsIn,
  authorityOf,
  generationUnder,
  rootOf,
  upTo,
} from '../../sync/access/access.ts';
import { bytesIn } from '../../sync/access/keyring.ts';
import { type Ciphers, isKeyOf, rootIn } from '../../sync/access/key-rotation.ts';
import { isSigned, type AccessList, decodeRecord } from '../../sync/access/records.ts';
import type { Admins } from '../access/admins.ts';
import { deviceOf } from '../access/access-state.ts';
import { spaceIdOf } from '../access/opening.ts';
import { stringsIn, verifyStatement } from '../access/statements.ts';
import { type Anchor, readAnchor } from './anchor.ts';
import { type RecoveryCode, codeIdOf } from './code.ts';
import { type BoxCipher, openBox } from './encrypted-box.ts';

export interface Pointer {
  readonly spaceId: SpaceId;
  /** What follows the `#` of an editing link. */
  readonly link: string;
  /** How many keys the space had before that link's. In version 1 this is only a claim. */
  readonly generation: number;
  /** What the space was called. It may be empty. */
  readonly name: string;
  /** Only in version 2. */
  readonly anchor?: Anchor;
  /** Only in version 2, in a space with an access list: the first access list of the link's root. */
  readonly first?: AccessList | undefined;
}

/**
 * The access lists from the root to `accessList`: each names the admin who authorized the next. The whole
 * chain would not fit into a part.
 */
export function proofOf(chain: AccessChain, accessList: AccessList): AccessList[] {
  const earlier = upTo(chain, accessList.before).find(one => adminsIn(one).includes(authorityOf(accessList)));
  return earlier === undefined ? [accessList] : [...proofOf(chain, earlier), accessList];
}

/**
 * Under one root an admin stays one (LOCK26). An access list of an earlier root has fewer keys before it, so
 * it cannot be spliced in.
 */
function isProof(
  { crypto, curves }: Ciphers,
  accessLists: readonly AccessList[],
  secret: Uint8Array,
): boolean {
  const last = accessLists.at(-1);
  const follows = (accessList: AccessList, earlier: AccessList | undefined): boolean =>
    earlier === undefined
      ? accessList.before.length === 0 && rootOf(accessList) === rootIn(secret)
      : adminsIn(earlier).includes(authorityOf(accessList)) &&
        accessList.older.length >= Math.min(olderKeysMax, earlier.older.length + 1);
  return (
    last !== undefined &&
    isKeyOf(crypto, last, secret) &&
    accessLists.every(
      (accessList, at) => follows(accessList, accessLists[at - 1]) && isSigned(curves, accessList),
    )
  );
}

/** Undefined unless it is for this code, and its proof holds. */
export async function openPointer(
  tools: BoxCipher,
  code: RecoveryCode,
  box: Uint8Array,
): Promise<Pointer | undefined> {
  const fields = await openBox(tools, code, box);
  const { version, link, generation } = fields;
  if (version !== code.version || typeof link !== 'string') return undefined;
  const read = decodeLinkFragment(link);
  if (!read.ok) return undefined;
  const spaceId = spaceIdOf(read);
  const name = typeof fields.name === 'string' ? fields.name.slice(0, nameUnitsMax) : '';
  if (version === 1) return typeof generation === 'number' ? { spaceId, link, generation, name } : undefined;

  const statement = verifyStatement(tools, spaceId, fields.anchor);
  const anchor = statement && readAnchor(tools, statement);
  if (anchor === undefined || codeIdOf(anchor.key) !== codeIdOf(code.key)) return undefined;
  // Without an access list, the secret determines the space's id.
  if (read.locked === undefined) return { spaceId, link, name, anchor, generation: 0 };
  const accessLists = stringsIn(fields.locks)
    .map(text => decodeRecord(tools.crypto, spaceId, bytesIn(text)))
    .filter(record => record?.type === 'lock');
  if (!isProof(tools, accessLists, read.secret) || read.locked.seed === undefined) return undefined;
  if ((read.locked.generation ?? 0) !== generationUnder(accessLists.slice(-1))) return undefined;
  return {
    spaceId,
    link,
    name,
    anchor,
    first: accessLists[0],
    generation: accessLists.at(-1)?.older.length ?? 0,
  };
}

const depthOf = ({ first }: Pointer): number => first?.older.length ?? 0;

/** Negative if `a` is the later. */
export const latestFirst = (a: Pointer, b: Pointer): number =>
  depthOf(b) - depthOf(a) || b.generation - a.generation;

/** Whether the lost device would have followed this root unasked. `all`: the pointers of that space. */
export function isAnchored(pointer: Pointer, all: readonly Pointer[]): boolean {
  const { first } = pointer;
  if (first === undefined) return true;
  const anchors = all.flatMap(({ anchor }) => anchor ?? []);
  // The founder of an earlier anchor may have been removed since.
  const latest = Math.max(...anchors.map(({ depth }) => depth));
  return anchors.some(
    ({ root, founder, depth }) =>
      root === rootOf(first) ||
      (depth === latest && founder === deviceOf(root === '' ? authorityOf(first) : first.signer)),
  );
}

const nameUnitsMax = 80;

/** Its name, or else the first line of its first page. */
export function spaceNameOf({ catalogue, context: { driver, spaceId } }: Admins): string {
  const name = catalogue.root.get('name');
  const page = driver.replica.text(firstPageIdOf(nobleCrypto, spaceId));
  const line = /[^#\s].*/.exec(page.slice(0, Math.min(page.length, 1000)))?.[0] ?? '';
  return (typeof name === 'string' && name !== '' ? name : line).slice(0, nameUnitsMax);
}
