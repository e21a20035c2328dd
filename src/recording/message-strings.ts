/** Describes a message: its kind, and a label in the terms of its protocol. */
import { decodeMessage } from '../consensus/raft/codec.ts';
import { decodeGossip, isGossip } from '../membership/codec.ts';
import { decodeRaftGroupMessage, type RaftGroupMessage } from '../replica/raft-group/messages.ts';
import { isRaftGroupMessage } from '../replica/effects.ts';
import { unbundled } from '../sync/bundle.ts';
import type { MerkleItem } from '../sync/merkle-messages.ts';
import { decodeSyncMessage, type SyncMessage } from '../sync/messages.ts';
import { raftStrings, type MessageDescription } from './raft-strings.ts';

const unread: MessageDescription = { kind: 'members', words: 'unknown' };

export function describeMessage(bytes: Uint8Array): MessageDescription {
  const parts = unbundled(bytes);
  if (parts[0] !== bytes) {
    // What the others waited for comes last.
    const descriptions = parts.map(describeMessage).reverse();
    return {
      kind: descriptions[0]?.kind ?? 'members',
      words: descriptions.map(({ words }) => words).join(' + '),
    };
  }
  if (isRaftGroupMessage(bytes)) {
    const decoded = decodeRaftGroupMessage(bytes);
    return decoded.ok ? ofGroup(decoded.value) : unread;
  }
  if (isGossip(bytes)) {
    const decoded = decodeGossip(bytes);
    if (!decoded.ok) return unread;
    const { type } = decoded.value.message;
    return { kind: type === 'heartbeat' ? 'heartbeat' : 'members', words: type };
  }
  const decoded = decodeSyncMessage(bytes);
  if (!decoded.ok) return unread;
  const { value } = decoded;
  const kind = value.type === 'hello' || value.type === 'presence' ? 'members' : 'text';
  return { kind, words: syncText(value) };
}

function syncText(message: SyncMessage): string {
  switch (message.type) {
    case 'batches':
      return `updates (${message.batches.length})`;
    case 'want':
      return `want ${message.keys.length}`;
    case 'merkle':
      return `merkle: ${message.items.map(itemText).join(', ') || 'nothing more'}`;
    default:
      return message.type;
  }
}
/** One step of a walk down two trees. */
function itemText(item: MerkleItem): string {
  switch (item.type) {
    case 'hash':
      return 'a hash';
    case 'children':
      return `${item.hashes.filter(hash => hash !== undefined).length} hashes`;
    case 'keys':
      return `${item.keys.length} keys`;
    case 'surplus':
      return `${item.keys.length} that you lack`;
  }
}

function ofGroup(message: RaftGroupMessage): MessageDescription {
  switch (message.type) {
    case 'standing':
    case 'charter':
      return { kind: 'members', words: message.type };
    case 'relayed': {
      const description = describeMessage(message.relayed.bytes);
      return { kind: description.kind, words: `${description.words}, passed on` };
    }
    case 'frame': {
      // After the epoch: 0 is a message of Raft, anything else a piece of a snapshot.
      if (message.bytes[1] !== 0) return { kind: 'log', words: 'snapshot' };
      const decoded = decodeMessage(message.bytes.subarray(2));
      return decoded.ok ? raftStrings(decoded.value) : unread;
    }
  }
}
