/**
 * Asks the browser how others could reach this device: at its own addresses (`host`), at the one
 * that the world sees (`srflx`, by STUN), and through a relay (`relay`, by TURN). It makes a
 * connection to nobody for this, and closes it again.
 */
export interface IceProbe {
  readonly host: boolean;
  readonly srflx: boolean;
  readonly relay: boolean;
  /** The time until the last wanted candidate was found, or until no more came. */
  readonly tookMs: number;
  /** Errors from the servers, as the browser reports them. */
  readonly errors: readonly string[];
}

export interface IceProbeOptions {
  readonly iceServers: readonly RTCIceServer[];
  /** `relay`: asks relays only. */
  readonly only?: 'relay';
  /** How long to wait for a server that does not answer. */
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

export async function probeIce({ iceServers, only, timeoutMs, signal }: IceProbeOptions): Promise<IceProbe> {
  const beganMs = performance.now();
  const found = { host: false, srflx: false, relay: false };
  const errors = new Set<string>();
  let connection: RTCPeerConnection;
  try {
    connection = new RTCPeerConnection({
      iceServers: iceServers.map(server => ({ ...server })),
      iceTransportPolicy: only ?? 'all',
    });
  } catch {
    // A policy or an extension forbids connections.
    return { ...found, tookMs: 0, errors: [] };
  }
  try {
    await new Promise<void>(resolve => {
      const end = (): void => resolve();
      signal.addEventListener('abort', end, { once: true });
      setTimeout(end, timeoutMs);
      connection.onicecandidate = ({ candidate }) => {
        // After the last candidate comes one that is null.
        if (candidate === null) {
          end();
          return;
        }
        const { type } = candidate;
        if (type === 'host' || type === 'srflx' || type === 'relay') found[type] = true;
        if (only === 'relay' ? found.relay : found.srflx) end();
      };
      connection.onicecandidateerror = ({ errorCode, errorText }) =>
        errors.add(`${String(errorCode)} ${errorText}`.trim());
      connection.createDataChannel('probe');
      connection.setLocalDescription().catch(end);
    });
  } finally {
    connection.close();
  }
  return { ...found, tookMs: performance.now() - beganMs, errors: [...errors] };
}
