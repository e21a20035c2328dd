/** Relays this tab's links through the server. A chunk that loads with the first relayed link. */
import { relayInWorker } from '../../net/webrtc/relay/in-worker.ts';
import type { Relay } from '../../net/webrtc/relay/relay.ts';
import workerUrl from '../../net/webrtc/relay/relay.worker.ts?worker&url';
import { scriptUrl } from '../../ui/trusted.ts';

export function makeRelay(): Relay {
  return relayInWorker(() => new Worker(scriptUrl(workerUrl), { type: 'module' }));
}
