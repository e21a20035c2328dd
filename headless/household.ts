/**
 * `peerloom --keep LINK`: copies of spaces in the process that also serves the app, so that a household has
 * only one process to run.
 *
 * People connect where their link leads. Usually that is this very server, and then the copy reaches it from
 * inside: only the household's devices may trust its certificate, and only the network outside may know its
 * name.
 */
import { lookup } from 'node:dns/promises';
import { networkInterfaces } from 'node:os';
import { runCopy, type Log } from './run-copy.ts';
import { readLink } from './options.ts';
import type { Service } from './service.ts';
import { filesMaxHint, readFilesMax } from './size.ts';
import { endNodeWebRtc } from '../src/net/node-webrtc/node-platform.ts';
import { errorMessage } from '../src/base/errors.ts';

export interface HouseholdOptions {
  readonly links: readonly string[];
  readonly dataDir: string;
  /** As given on the command line. */
  readonly filesMax?: string | undefined;
  /** The server in this process. */
  readonly server: { readonly port: number; openInside(): Promise<string> };
  readonly log: Log;
}

export class Household {
  readonly #copies: readonly Service[];
  readonly #log: Log;

  private constructor(copies: readonly Service[], log: Log) {
    this.#log = log;
    this.#copies = copies;
  }

  /** Rejects with a readable message if one of the copies cannot be opened; then none is open. */
  static async open({ links, dataDir, filesMax, server, log }: HouseholdOptions): Promise<Household> {
    const filesBytesMax = filesMax === undefined ? undefined : readFilesMax(filesMax);
    if (filesMax !== undefined && filesBytesMax === undefined) throw new Error(filesMaxHint);
    const copies: Service[] = [];
    const household = new Household(copies, log);
    try {
      for (const link of links) {
        const space = readLink(link);
        if (!space.ok) throw new Error(`--keep: ${space.reason}`);
        const signalingUrls = new Set<string>();
        for (const url of space.signalingUrls)
          signalingUrls.add((await leadsHere(new URL(url), server.port)) ? await server.openInside() : url);
        const options = {
          secret: space.secret,
          locked: space.locked,
          signalingUrls: [...signalingUrls],
          dataDir,
          name: 'Always on',
          filesBytesMax,
        };
        copies.push(await runCopy(options, log, () => undefined));
      }
      return household;
    } catch (error) {
      await household.close();
      throw error;
    }
  }

  /** Sends a goodbye, and stores what it has received. Call it while the server is still running. */
  async close(): Promise<void> {
    const report = (error: unknown): void => this.#log.warn(errorMessage(error));
    await Promise.all(this.#copies.map(copy => copy.close().catch(report)));
    await endNodeWebRtc();
  }
}

/** Whether an address has this computer's name and the server's port. */
async function leadsHere({ protocol, hostname, port }: URL, ownPort: number): Promise<boolean> {
  if (Number(port || (protocol === 'wss:' ? 443 : 80)) !== ownPort) return false;
  const found = await lookup(hostname.replace(/^\[|\]$/g, ''), { all: true }).catch(() => []);
  const own = new Set(
    Object.values(networkInterfaces())
      .flatMap(one => one ?? [])
      .map(one => one.address),
  );
  return found.some(({ address }) => own.has(address) || address.startsWith('127.'));
}
