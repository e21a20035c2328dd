/**
 * The relayed links of one mesh, and the way to their tunnels, wherever those run: beside the mesh
 * (in-thread.ts) or in a Worker (in-worker.ts).
 */
import type { LinkId } from '../../transport.ts';
import { RelayedCarrier, type RelayedCarrierConfig, type RelayedCarrierEvents } from './relayed-carrier.ts';
import type { FromTunnel, ToTunnel } from './tunnel-messages.ts';

export interface TunnelPort {
  obey(message: ToTunnel): void;
  close(): void;
}

/** `failed`: these tunnels do not run. Others are started for the next link. */
export type StartTunnels = (notify: (message: FromTunnel) => void, failed: () => void) => TunnelPort;

export class Relay {
  readonly #start: StartTunnels;
  readonly #carriers = new Map<LinkId, RelayedCarrier>();
  #tunnels: TunnelPort | undefined;

  constructor(start: StartTunnels) {
    this.#start = start;
  }

  /** The earlier one to this peer must be closed. */
  carrier(config: RelayedCarrierConfig, events: RelayedCarrierEvents): RelayedCarrier {
    const { peer, dial } = config;
    const closed = (reason: string): void => {
      this.#carriers.delete(peer);
      events.closed(reason);
    };
    const carrier = new RelayedCarrier(config, { ...events, closed }, command => {
      // Not for an offer alone: the peer may never answer it.
      if (command.type === 'open') this.#tunnels ??= this.#started();
      this.#tunnels?.obey({ peer, dial, ...command });
    });
    this.#carriers.set(peer, carrier);
    return carrier;
  }

  close(): void {
    this.#tunnels?.close();
    this.#tunnels = undefined;
  }

  #started(): TunnelPort {
    return this.#start(
      message => {
        const carrier = this.#carriers.get(message.peer);
        if (carrier?.dial === message.dial) carrier.received(message);
      },
      () => {
        this.close();
        for (const carrier of [...this.#carriers.values()]) carrier.close('connection failed');
      },
    );
  }
}
