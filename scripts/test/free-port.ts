/**
 * Ports for servers that need to know theirs before they start, or that stop and start again. A port from
 * `listen(0)` will not do: once it is closed, the system may give it to another test or to a connection.
 */
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';

/**
 * These and their locks lie below the ports that systems hand out by themselves (from 32768), and above the
 * fixed ones of released browser profiles (from 18190).
 */
const firstPort = 24_000;
const portCount = 4000;

/** Undefined if the port is in use. */
async function listenOn(port: number): Promise<Server | undefined> {
  const server = createServer().listen(port, '127.0.0.1');
  try {
    await once(server, 'listening');
    return server;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return undefined;
    throw error;
  }
}

/** No other call, in any process, gets this port while our process lives: it listens on a second one as a lock. */
export async function freePort(): Promise<number> {
  const start = randomInt(portCount);
  for (let step = 0; step < portCount; step++) {
    const port = firstPort + ((start + step) % portCount);
    const lock = await listenOn(port + portCount);
    lock?.unref();
    const probe = lock && (await listenOn(port));
    if (probe === undefined) continue;
    await once(probe.close(), 'close');
    return port;
  }
  throw new Error(`All ${String(portCount)} ports from ${String(firstPort)} are in use.`);
}
