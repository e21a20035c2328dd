/**
 * The order in which the members of a room try its servers: rendezvous hashing (Thaler and Ravishankar,
 * 1998). Every member finds the same order without coordination, servers share nothing, and rooms spread
 * evenly over them. If a server is missing from one member's list, the order of the others stays as it is.
 */
import { toHex, utf8 } from '../../base/bytes.ts';
import type { Crypto } from '../../base/ports.ts';

/** One may die without anybody noticing. A third would cost every member a socket for nothing. */
export const serversJoined = 2;

export function rankServers(crypto: Crypto, topic: string, urls: readonly string[]): string[] {
  return urls
    .map(url => ({ url, rank: toHex(crypto.hashParts('peerloom/server-rank', [utf8(topic), utf8(url)])) }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1))
    .map(({ url }) => url);
}
