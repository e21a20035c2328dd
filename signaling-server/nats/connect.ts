/** One attempt to connect to NATS, with two faults of its client library corrected. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';
import { connect, type ConnectionOptions, type NatsConnection } from '@nats-io/transport-node';

/**
 * The library leaves its socket open if it times out before the server's greeting, and does not hand
 * it out. So the sockets that this attempt opens are noted as Node announces them.
 */
export async function connectTo(url: URL, timeoutMs: number): Promise<NatsConnection> {
  const attempt = new AsyncLocalStorage<Socket[]>();
  const sockets: Socket[] = [];
  const note = (message: unknown): void =>
    void attempt.getStore()?.push((message as { socket: Socket }).socket);
  subscribe('net.client.socket', note);
  try {
    return await attempt.run(sockets, () => connect({ ...optionsOf(url), timeout: timeoutMs }));
  } catch (error) {
    for (const socket of sockets) socket.destroy();
    throw error;
  } finally {
    unsubscribe('net.client.socket', note);
    attempt.disable();
  }
}

/** A user without a password is a token, as in NATS's own tools. */
function optionsOf({ protocol, host, hostname, username, password }: URL): ConnectionOptions {
  const [user, pass] = [decodeURIComponent(username), decodeURIComponent(password)];
  // For an IP address the library names no host, and Node then checks against "localhost".
  const name = hostname.replace(/^\[|\]$/g, '');
  const tls = { checkServerIdentity: (_: string, cert: PeerCertificate) => checkServerIdentity(name, cert) };
  return {
    servers: host,
    name: 'peerloom',
    noEcho: true,
    reconnect: false,
    ignoreClusterUpdates: true,
    ...(protocol === 'tls:' ? { tls: tls as object } : {}),
    ...(user === '' ? {} : pass === '' ? { token: user } : { user, pass }),
  };
}
