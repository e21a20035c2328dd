/**
 * The UDP socket that answers STUN binding requests (src/net/stun.ts). It has the same port number
 * as HTTP, so a page that reached the server knows where to ask. For each datagram it sends at most
 * one, and it remembers nothing but the buckets. Somebody who asks too fast gets no answer, because
 * the answer could go to a forged sender.
 */
import { createSocket, type Socket } from 'node:dgram';
import type { AddressInfo } from 'node:net';
import { TokenBuckets } from '../src/base/token-buckets.ts';
import { answerBinding } from '../src/net/stun.ts';
import { addressBytes, addressKey } from './limits/addresses.ts';
import type { Metrics } from './limits/metrics.ts';
import type { ServerLimits } from './limits/limits.mjs';

export interface StunOptions {
  /** Where HTTP listens, so that both have the same address. */
  readonly at: AddressInfo;
  readonly limits: ServerLimits;
  readonly metrics: Metrics;
  /** Monotonic. */
  readonly nowMs: () => number;
}

/** Rejects with Node's own error if the port is not available. */
export async function startStun({ at, limits, metrics, nowMs }: StunOptions): Promise<Socket> {
  const rate = { burst: limits.stunBurst, perSecond: limits.stunPerSecond };
  const buckets = new TokenBuckets(rate, limits.addresses);
  const socket = createSocket(at.family === 'IPv6' ? 'udp6' : 'udp4');
  socket.on('message', (packet, sender) => {
    if (buckets.take(addressKey(sender.address), 1, nowMs()) > 0) {
      metrics.add('stunDropped', 'too fast');
      return;
    }
    const address = addressBytes(sender.address);
    if (address === undefined || sender.port === 0) return;
    const answer = answerBinding(packet, { address, port: sender.port });
    if (!answer.ok) {
      metrics.add('stunDropped', answer.reason);
      return;
    }
    metrics.add('stunAnswered', answer.kind);
    socket.send(answer.bytes, sender.port, sender.address, error => {
      if (error) metrics.add('failures', 'stun send');
    });
  });
  await new Promise<void>((resolve, reject) => {
    socket.once('error', reject);
    socket.bind(at.port, at.address, () => {
      socket.off('error', reject);
      resolve();
    });
  });
  socket.on('error', () => {
    metrics.add('failures', 'stun');
  });
  return socket;
}
