/** One attempt to connect to NATS, with two faults of its client library corrected. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { isIP, type Socket } from 'node:net';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';
import { connect, type ConnectionOptions, type NatsConnection } from '@nats-io/transport-node';

/**
 * For an IP address the library names no host, and Node then checks a certificate against "localhost".
 * It takes another check only together with a demand for TLS. So `nats://IP` demands TLS first, and
 * connects again if the server has none.
 */
export async function connectTo(url: URL, timeoutMs: number): Promise<NatsConnection> {
  const options = { ...optionsOf(url), timeout: timeoutMs };
  const name = url.hostname.replace(/^\[|\]$/g, '');
  const needsTls = url.protocol === 'tls:';
  if (!needsTls && isIP(name) === 0) return connectOnce(options);
  const tls = { checkServerIdentity: (_: string, cert: PeerCertificate) => checkServerIdentity(name, cert) };
  return connectOnce({ ...options, tls: tls as object }).catch((error: unknown) => {
    if (needsTls || !String(error).includes("server does not support 'tls'")) throw error;
    return connectOnce(options);
  });
}

/**
 * The library leaves its socket open if it times out before the server's greeting, and does not hand
 * it out. So the sockets that this attempt opens are noted as Node announces them.
 */
async function connectOnce(options: ConnectionOptions): Promise<NatsConnection> {
  const attempt = new AsyncLocalStorage<Socket[]>();
  const sockets: Socket[] = [];
  const note = (message: unknown): void =>
    void attempt.getStore()?.push((message as { socket: Socket }).socket);
  subscribe('net.client.socket', note);
  try {
    return await attempt.run(sockets, () => connect(options));
  } catch (error) {
    for (const socket of sockets) socket.destroy();
    throw error;
  } finally {
    unsubscribe('net.client.socket', note);
    attempt.disable();
  }
}

/** A user without a password is a token, as in NATS's own tools. */
function optionsOf({ host, username, password }: URL): ConnectionOptions {
  const [user, pass] = [decodeURIComponent(username), decodeURIComponent(password)];
  return {
    servers: host,
    name: 'peerloom',
    noEcho: true,
    reconnect: false,
    ignoreClusterUpdates: true,
    ...(user === '' ? {} : pass === '' ? { token: user } : { user, pass }),
  };
}
