/**
 * A value is what is decided at one height: a batch of items, each of which gets the next index of the log. A
 * value is voted for by the hash of its bytes, so it has one form only.
 *
 *     count, then each: 0, command | 1, voters | 2, member, context | 3, author, signature, one of these
 */
import { decode, decodeTwice, Writer, type Decoded, type Reader } from '../../base/codec.ts';
import {
  commandBytesMax,
  messageBytesMax,
  raftContextBytesMax,
  raftEntriesMax,
  voteSignatureBytesMax,
} from '../../base/limits.ts';
import type { MemberId } from '../member.ts';
import { readMember, readMembers, writeMembers } from '../member-codec.ts';

/** Stands for a value: its hash, in hex. */
export type ValueId = string;

export type Item = BareItem & {
  /** The author of a request, in a group of version 2. */
  readonly author?: { readonly by: MemberId; readonly signature: Uint8Array } | undefined;
};
type BareItem =
  /** For the state machine. */
  | { readonly type: 'command'; readonly data: Uint8Array }
  /** These vote from the next height on. */
  | { readonly type: 'members'; readonly voters: readonly MemberId[] }
  /** When it is decided, the member that asked may read. */
  | { readonly type: 'read'; readonly by: MemberId; readonly context: Uint8Array };

export function encodeItem(item: Item): Uint8Array<ArrayBuffer> {
  const writer = new Writer();
  if (item.author) writer.byte(3).varUint(item.author.by).varBytes(item.author.signature);
  if (item.type === 'command') writer.byte(0).varBytes(item.data);
  else if (item.type === 'members') writeMembers(writer.byte(1), item.voters);
  else writer.byte(2).varUint(item.by).varBytes(item.context);
  return writer.finish();
}
export function readItem(reader: Reader): Item {
  const kind = reader.byte();
  if (kind !== 3) return readBareItem(reader, kind);
  const author = { by: readMember(reader), signature: reader.varBytes(voteSignatureBytesMax) };
  return { ...readBareItem(reader, reader.byte()), author };
}
function readBareItem(reader: Reader, kind: number): BareItem {
  if (kind === 0) return { type: 'command', data: reader.varBytes(commandBytesMax) };
  if (kind === 1) return { type: 'members', voters: readVoters(reader) };
  if (kind !== 2) reader.fail('unknown kind of item');
  const by = readMember(reader);
  return { type: 'read', by, context: reader.varBytes(raftContextBytesMax) };
}
export function readVoters(reader: Reader): readonly MemberId[] {
  const voters = readMembers(reader);
  return voters.length === 0 ? reader.fail('nobody votes') : voters;
}
export const decodeItem = (bytes: Uint8Array): Decoded<Item> => decode(bytes, readItem);

/** An item with its bytes, which identify it while it waits in the pool. */
export interface Decided {
  readonly item: Item;
  readonly bytes: Uint8Array;
}

/** `items`: as `encodeItem` wrote them. */
export function encodeValue(items: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const writer = new Writer().varUint(items.length);
  for (const item of items) writer.bytes(item);
  return writer.finish();
}
export function decodeValue(bytes: Uint8Array): Decoded<readonly Decided[]> {
  if (bytes.length > messageBytesMax) return { ok: false, reason: 'too large' };
  return decodeTwice(bytes, reader => {
    const items: Decided[] = [];
    const count = reader.varUint(raftEntriesMax) || reader.fail('nothing to decide');
    let changes = 0;
    for (let n = 0; n < count; n++) {
      const from = reader.at;
      const item = readItem(reader);
      if (item.type === 'members' && ++changes > 1) reader.fail('two changes of members');
      if (!reader.looks) items.push({ item, bytes: reader.since(from) });
    }
    return items;
  });
}
