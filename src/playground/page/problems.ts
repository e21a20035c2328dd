/** Says when the playground cannot be what it claims to be. */
import { nowMs, type Playground } from './playground.ts';

/** A device is without a server for a moment when it starts or is switched on. */
const connectsWithinMs = 6000;
const readyWithinMs = 30_000;

export function problemOf(playground: Playground): string | undefined {
  const { readings, readyMs, startedMs, lastFaultMs = startedMs } = playground;
  const online = readings.filter(({ isOnline }) => isOnline);
  const isSettled = nowMs() - lastFaultMs > connectsWithinMs;
  if (isSettled && online.length > 0 && online.every(({ hasServer }) => !hasServer))
    return 'The signaling server does not answer. Links that are up go on, but no new one can be made.';
  if (!('RTCPeerConnection' in globalThis))
    return 'WebRTC is not available in this browser. The devices are linked through the server instead.';
  if (readyMs === undefined && nowMs() - startedMs > readyWithinMs && !playground.hasNetworkFault)
    return 'The devices have not all met yet. If this lasts, press Start over.';
  return undefined;
}
