/**
 * Signed requests (Castro and Liskov 1999, section 4.1). Without them a lying proposer can order
 * another command under a client's session and sequence number, and the client hears "ok". Reads are
 * signed too: one that is forged ahead of time would let a lagging member answer from old state.
 */
import { Writer } from '../../base/codec.ts';
import { decodeEntry } from '../machine/entries-codec.ts';
import type { MemberId } from '../member.ts';
import { encodeItem, type Item } from './value.ts';

/** Votes begin with 1 (Tendermint) or 2 (PBFT). */
const requestDomain = 3;

/** What the author signs. A command contains its session and sequence number, a read its counter. */
export function requestBytes(by: MemberId, item: Item): Uint8Array {
  return new Writer()
    .byte(requestDomain)
    .varUint(by)
    .bytes(encodeItem({ ...item, author: undefined }))
    .finish();
}

/** Whether the item is signed if and only if the group's version demands it. */
export function fitsVersion(item: Item, version: 1 | 2): boolean {
  if (version === 1 || item.type === 'members') return item.author === undefined;
  if (item.type === 'read') return item.author?.by === item.by;
  if (item.author !== undefined) return true;
  // Time and null requests come from the proposer.
  const entry = decodeEntry(item.data);
  return !entry.ok || entry.value.type === 'advance';
}
