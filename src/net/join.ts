/**
 * The first text on every socket to a signaling server. A joiner's page sends it before the rest of the
 * protocol (`signaling.ts`) is loaded.
 */
export const signalingVersion = 1;

export function joinOf(topic: string, peer: string): string {
  return JSON.stringify({ type: 'join', v: signalingVersion, topic, peer });
}
