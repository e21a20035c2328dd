/** What a mesh is made with. */
import type { Random } from '../../base/ports.ts';
import type { LinkId } from '../transport.ts';
import type { Platform } from './platform.ts';
import type { LinkIdentity } from './proven-link.ts';
import type { EncryptedSignals } from './encrypted-signals.ts';

export interface MeshConfig {
  readonly platform: Platform;
  /** Addresses of signaling servers; all are used at once, until `setServers` says otherwise. */
  readonly signalingUrls: readonly string[];
  readonly topic: string;
  readonly signals: EncryptedSignals;
  /**
   * With this, our end proves itself on every link. Until it is there, channels open but no link
   * comes up.
   */
  readonly identity: LinkIdentity | Promise<LinkIdentity>;
  readonly random: Random;
  /** The seed for the conditioner's draws. */
  readonly seed: number;
  readonly outbox: OutboxCarrier;
  /** A session in the room sends access lists, or asks for them. */
  readonly note?: (from: LinkId, text: string) => void;
  /** No link goes through the server. Only tests of direct links set it. */
  readonly withoutRelay?: boolean;
  /** Links tabs of one browser without a server. Set it in a page. */
  readonly hasLocalLinks?: boolean;
  /**
   * Our session's id, 32 hex digits. It decides who dials whom. Only tests set it; otherwise it is
   * drawn.
   */
  readonly self?: LinkId;
}

/** Sends on the outbox lanes. */
export interface OutboxCarrier {
  /**
   * `lend` gives away the sending end of a link's outbox lane. Call it once, now or later, and
   * transfer the channel in the same turn or leave it. Undefined if the link is gone.
   */
  adopt(linkId: LinkId, lend: () => RTCDataChannel | undefined): void;
  /** These links were switched off: do not send what has not left yet. */
  recall(linkIds: readonly LinkId[]): void;
}
