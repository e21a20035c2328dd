/** Asks a server whether it relays frames, by joining a room that nobody else knows. */
import { toHex } from '../../base/bytes.ts';
import { joinOf } from '../join.ts';
import { decodeServerMessage } from '../signaling.ts';
import type { Platform } from './platform.ts';

export type RelayProbe = 'on' | 'off' | 'unreachable';

export interface RelayProbeOptions extends Pick<Platform, 'openSocket'> {
  readonly url: string;
  /** Ends the wait: the server then counts as unreachable. */
  readonly signal: AbortSignal;
}

const drawn = (bytes: number): string => toHex(crypto.getRandomValues(new Uint8Array(bytes)));

export async function probeRelay({ url, openSocket, signal }: RelayProbeOptions): Promise<RelayProbe> {
  const socket = openSocket(url, joinOf(drawn(32), drawn(16)));
  const found = await new Promise<RelayProbe>(resolve => {
    socket.onclose = () => resolve('unreachable');
    signal.addEventListener('abort', () => resolve('unreachable'), { once: true });
    socket.onmessage = ({ data }) => {
      const decoded = decodeServerMessage(String(data));
      if (!decoded.ok) return;
      const message = decoded.value;
      if (message.type === 'welcome') resolve('on');
      else if (message.type === 'refused' && message.reason === 'relay-off') resolve('off');
    };
  });
  socket.close();
  return found;
}
