/**
 * Consistent hashing (Karger et al. 1997; Dynamo, section 4.2). With `hash mod members`, one more
 * member would move nearly every key. On a ring it takes over only the arcs before its tokens.
 */
import { utf8 } from '../../../base/bytes.ts';
import { lastWhere } from '../../../base/search.ts';
import type { MemberId } from '../../../consensus/member.ts';
import { nobleCrypto } from '../../../base/crypto.ts';

/** Hashes for each member. Each gives eight tokens (virtual nodes), which even out the load. */
const hashesPerMember = 16;

function wordsOf(text: string): DataView {
  const hash = nobleCrypto.sha256(utf8(text));
  return new DataView(hash.buffer, hash.byteOffset, hash.length);
}

export class Ring {
  readonly #size: number;
  readonly #tokens: { readonly position: number; readonly member: MemberId }[] = [];

  constructor(members: readonly MemberId[]) {
    this.#size = members.length;
    for (const member of members)
      for (let i = 0; i < hashesPerMember; i++) {
        const words = wordsOf(`${member}/${i}`);
        for (let at = 0; at < words.byteLength; at += 4)
          this.#tokens.push({ position: words.getUint32(at), member });
      }
    this.#tokens.sort((a, b) => a.position - b.position || a.member - b.member);
  }

  /**
   * All members, clockwise from the key. The first N store it (its homes), and the others stand in for those
   * that are unreachable.
   */
  preferenceList(key: string): MemberId[] {
    const tokens = this.#tokens;
    const position = wordsOf(key).getUint32(0);
    const members = new Set<MemberId>();
    let at = 1 + lastWhere(tokens.length, index => (tokens[index]?.position ?? 0) < position);
    while (members.size < this.#size) members.add(tokens[at++ % tokens.length]?.member ?? 0);
    return [...members];
  }
}
