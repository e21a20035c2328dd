/** The messages between the relayed links of a page and their tunnels, across threads or not. */
import type { LinkId } from '../../transport.ts';
import type { TunnelKeys } from './key-exchange.ts';
import type { LinkRecord } from './records.ts';

export interface TunnelConfig {
  readonly self: LinkId;
  /** The room of the space's relayed links. */
  readonly room: string;
  readonly initiator: boolean;
  /** The servers on which the peer may be found. */
  readonly urls: readonly string[];
  readonly keys: TunnelKeys;
}

/** There is one tunnel to a peer at a time. `dial` tells it from earlier ones. */
interface Named {
  readonly peer: LinkId;
  readonly dial: string;
}

export type TunnelCommand =
  | { readonly type: 'open'; readonly config: TunnelConfig }
  | { readonly type: 'send'; readonly record: LinkRecord }
  /** Frames that come on this port, which is transferred, leave as `outbox` records. */
  | { readonly type: 'outbox'; readonly port: MessagePort }
  | { readonly type: 'close'; readonly saysGoodbye: boolean };

export type TunnelEvent =
  /** Answers `open`: from now on no record of the peer is missed. */
  | { readonly type: 'listening' }
  /** Records can be sent. */
  | { readonly type: 'opened' }
  | { readonly type: 'record'; readonly record: LinkRecord }
  /** The server asks us to send only what cannot wait. */
  | { readonly type: 'pause'; readonly forMs: number }
  | { readonly type: 'closed'; readonly reason: TunnelEnd };

export type TunnelEnd =
  | 'goodbye'
  | 'connection failed'
  /** The server relays no frames. */
  | 'relay-off'
  /** A record was lost or changed on its way here. */
  | 'broken-record';

export type ToTunnel = Named & TunnelCommand;
export type FromTunnel = Named & TunnelEvent;
