/** A seed is a string that a text begins with, under an author that every device derives from it (converted-text.ts). */
import { toHex, utf8 } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { sharedAuthorPrefix } from '../../crdt/text/shared-insert.ts';
import type { Text } from '../../crdt/text/text.ts';
import type { Value } from '../../crdt/value.ts';

/** @internal */
export type Seed = readonly [author: ReplicaId, text: string];

/** @internal */
export const authorOf = (...parts: Value[]): ReplicaId =>
  (sharedAuthorPrefix + toHex(nobleCrypto.sha256(utf8(JSON.stringify(parts))))).slice(0, 32) as ReplicaId;

/** @internal */
export const seedOf = (text: string): Seed => [authorOf(text), text];

/**
 * Empty unless `text` has its characters, since any writer can store anything.
 * @internal
 */
export function seedIn(text: Text, value: Value): Seed {
  const [author, seed] = [value].flat();
  const isKnown = typeof seed === 'string' && text.tree.agents.get(author as ReplicaId)?.end === seed.length;
  return isKnown ? (value as Seed) : seedOf('');
}
