/**
 * Ports for servers that need to know theirs before they start, or that stop and start again. A port from
 * `listen(0)` will not do: once it is closed, the system may give it to another test or to a connection.
 */
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { probeAddress } from '../../signaling-server/options.mjs';

/**
 * These and their locks lie below the ports that systems hand out by themselves (from 32768), and above the
 * fixed ones of released browser profiles (from 18190).
 */
const firstPort = 24_000;
const portCount = 4000;
const host = '127.0.0.1';

/**
 * Reserves `port` until our process ends, by listening on a second one. False if any process has reserved it.
 */
async function reserve(port: number): Promise<boolean> {
  const lock = createServer()
    .listen(port + portCount, host)
    .unref();
  try {
    await once(lock, 'listening');
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return false;
    throw error;
  }
}

/** No other call, in any process, gets this port while our process lives. */
export async function freePort(): Promise<number> {
  const start = randomInt(portCount);
  for (let step = 0; step < portCount; step++) {
    const port = firstPort + ((start + step) % portCount);
    if ((await reserve(port)) && (await probeAddress({ port, host })) === undefined) return port;
  }
  throw new Error(`All ${String(portCount)} ports from ${String(firstPort)} are in use.`);
}
