/**
 * The transport port: links to peers, whatever carries them (WebRTC in browsers; the simulator's
 * network).
 *
 * A link is point to point. It has two lanes: `control` is unordered and may lose (heartbeats,
 * clocks, presence), `data` is reliable while the link lives (batches), and ordered, except that a
 * short push may overtake other messages. A message on
 * either lane may be lost when a link is cut, so the layers above must not rely on arrival: sync
 * exchanges clocks again.
 */
import type { DeviceId, ReplicaId } from '../base/ids.ts';

export type LinkId = string;
export type Lane = 'control' | 'data';

/** Messages that begin with e0 to ef are not for the replica: files, clusters (ed), acknowledgements (ee), and transient ones (ef). */
export const isFileMessage = (bytes: Uint8Array): boolean => (bytes[0] ?? 0) >> 4 === 0xe;

/** What the hello of a refused session has claimed. Nothing has proven it. */
export interface OtherVersion {
  readonly version: number;
  readonly deviceId: DeviceId;
}

export type TransportEvent =
  /**
   * `replicaId`: who the other end has proven to be, if links prove that. A peer that then gives
   * another name lies. `isNearby`: it was made from codes, and also works while the browser is offline.
   */
  | {
      readonly type: 'link-up';
      readonly linkId: LinkId;
      readonly replicaId?: ReplicaId;
      readonly isNearby?: true;
    }
  | { readonly type: 'link-down'; readonly linkId: LinkId; readonly reason: string }
  | { readonly type: 'message'; readonly linkId: LinkId; readonly lane: Lane; readonly bytes: Uint8Array }
  /**
   * Part of a long message came, so the peer is there although no message is complete. This repeats
   * while the message comes in. Control may have to wait for it, since not every implementation
   * lets one channel pass another. `kind`: the message's first byte.
   */
  | { readonly type: 'alive'; readonly linkId: LinkId; readonly kind: number }
  /** The link takes another route from now on. Nothing of its data lane is lost or repeated. */
  | { readonly type: 'rerouted'; readonly linkId: LinkId }
  /** The link's queue had refused a message as `full`, and has room again. */
  | { readonly type: 'drained'; readonly linkId: LinkId }
  /** This session can be dialled, or no longer can. A server or one of our peers names it. */
  | { readonly type: 'met'; readonly session: LinkId; readonly isMet: boolean }
  /**
   * This session has proven to be the very same replica as we are, so a copy of our store runs
   * elsewhere; or that session has gone.
   */
  | { readonly type: 'copy'; readonly session: LinkId; readonly isThere: boolean }
  /** This session speaks another protocol version, and is not dialled again. Without `peer`, it has gone. */
  | { readonly type: 'other-version'; readonly session: LinkId; readonly peer: OtherVersion | undefined }
  /** A new socket to this server has sent `join`. Whatever was under way to it before may be lost. */
  | { readonly type: 'joining'; readonly server: string }
  | { readonly type: 'signaling'; readonly state: SignalingState };

export type SignalingState = 'connecting' | 'connected' | 'unreachable' | 'off';

export type SendResult = { readonly ok: true } | { readonly ok: false; readonly reason: 'closed' | 'full' };

export interface Transport {
  send(linkId: LinkId, lane: Lane, bytes: Uint8Array): SendResult;
  /** Closes one link with a goodbye. The peer may dial again. */
  drop(linkId: LinkId, reason: string): void;
  /**
   * Makes a link to a session that signaling has discovered. If there are few peers, links are made without
   * asking.
   */
  dial(session: LinkId): void;
  subscribe(notify: (event: TransportEvent) => void): () => void;
  close(): void;
}
