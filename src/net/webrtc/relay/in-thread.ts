/** A relay whose tunnels run beside the mesh: in Node, and in pages that use the library. */
import type { Platform } from '../platform.ts';
import { Relay } from './relay.ts';
import { Tunnels } from './tunnels.ts';

export function relayInThread({ openSocket }: Pick<Platform, 'openSocket'>): Relay {
  // Tunnels are not called while they report, just as if they ran in a Worker.
  return new Relay(notify => new Tunnels(openSocket, message => queueMicrotask(() => notify(message))));
}
