/** Decodes what whole replicas send, for the fields of a message. `recording/message-strings.ts` has its label. */
import type { DeviceId } from '../../base/ids.ts';
import { decodeMessage } from '../../consensus/raft/codec.ts';
import { decodeGossip, isGossip } from '../../membership/codec.ts';
import { isRaftGroupMessage } from '../../replica/effects.ts';
import { decodeRaftGroupMessage } from '../../replica/raft-group/messages.ts';
import { unbundled } from '../../sync/bundle.ts';
import { decodeSyncMessage } from '../../sync/messages.ts';
import { shownEntry } from './entry-text.ts';
import { raftContent } from './fields.ts';

/** Of a bundle, the part that its label names first. What does not decode stays bytes. */
export function contentOf(bundle: Uint8Array, nameOf: (deviceId: DeviceId) => string): unknown {
  const bytes = unbundled(bundle).at(-1) ?? bundle;
  if (isGossip(bytes)) {
    const gossip = decodeGossip(bytes);
    return gossip.ok ? { type: gossip.value.message.type, rumours: gossip.value.rumours.length } : bytes;
  }
  if (!isRaftGroupMessage(bytes)) {
    const sync = decodeSyncMessage(bytes);
    return sync.ok ? sync.value : bytes;
  }
  const decoded = decodeRaftGroupMessage(bytes);
  if (!decoded.ok) return bytes;
  const message = decoded.value;
  if (message.type === 'relayed') return contentOf(message.relayed.bytes, nameOf);
  if (message.type !== 'frame' || message.bytes[1] !== 0) return message;
  const raft = decodeMessage(message.bytes.subarray(2));
  return raft.ok ? raftContent(raft.value, entry => shownEntry(entry, nameOf).words) : bytes;
}
