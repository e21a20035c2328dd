/**
 * Which server hosts the space's mailboxes, and the settings that it has reported. It survives key rotations.
 */
import { mailboxKeptDays } from '../../base/limits.ts';
import { HostClient } from '../../services/mailbox/host-client.ts';
import type { Request } from '../../services/mailbox/messages.ts';
import type { MailboxFailure, Reply } from '../../services/mailbox/ports.ts';
import { Transfers, type Send } from '../../services/mailbox/transfers.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { loadNotes } from './notes.ts';
import { run } from './run.ts';

export const unreachable: Reply = { type: 'refused', reason: 'unreachable' };

export class MailboxConnection {
  /** Where the space's own requests go. It changes while `search` tries several. */
  server: string | undefined;
  /** Where the last fetch succeeded. */
  fetchedFrom: string | undefined;
  /** Undefined until a server has answered. */
  isOffered: boolean | undefined;
  /** For how long the host keeps a mailbox that nobody visits. It is the usual time until the host has answered. */
  keptDays = mailboxKeptDays;
  /** The host then deletes it. Otherwise it does so only if it needs the room. */
  expires = false;
  /** The host's limit for one mailbox, if it has reported one. */
  bytesMax: number | undefined;
  readonly #runtime: SpaceRuntime;
  readonly #isCutOff: () => boolean;
  /** By server. */
  readonly #hosts = new Map<string, { readonly client: HostClient; readonly transfers: Transfers }>();

  constructor(runtime: SpaceRuntime, isCutOff: () => boolean) {
    this.#runtime = runtime;
    this.#isCutOff = isCutOff;
  }

  get roundTripMs(): number {
    return Math.max(0, ...Array.from(this.#hosts.values(), ({ transfers }) => transfers.roundTrip.ms));
  }
  /** Bytes of parts that have got through so far. */
  get movedBytes(): number {
    return [...this.#hosts.values()].reduce((sum, { transfers }) => sum + transfers.movedBytes, 0);
  }
  /** A new socket to this server has opened. */
  reconnected(server: string): void {
    this.#hosts.get(server)?.transfers.reconnected();
  }

  load(): ReturnType<typeof loadNotes> {
    return loadNotes(this.#runtime);
  }

  async request(server: string | undefined, request: Request, signal: AbortSignal): Promise<Reply> {
    const { adapter } = await this.load();
    if (server === undefined) return unreachable;
    const { clock } = this.#runtime.platform;
    const line = { nowMs: () => clock.monotonicMs(), roundTripMs: () => adapter.roundTripMs?.(server) ?? 0 };
    const { client, transfers } = this.#hosts.get(server) ?? {
      client: new HostClient(nobleCrypto),
      transfers: new Transfers(nobleCrypto, line),
    };
    this.#hosts.set(server, { client, transfers });
    const send: Send = (sent, silenceMs) =>
      signal.aborted || this.#isCutOff() ? unreachable : adapter.request(server, sent, signal, silenceMs);
    const reply = await run(client.request(request, sent => run(transfers.request(sent, send))));
    if ('bytesMax' in reply) this.bytesMax = reply.bytesMax;
    if ('keptDays' in reply) this.keptDays = reply.keptDays ?? this.keptDays;
    if ('expires' in reply) this.expires = reply.expires ?? this.expires;
    return reply;
  }

  /**
   * Calls `fetch` for each server. Stays with the first that has parts (uploads) of this space, or else with
   * the first that offers mailboxes.
   */
  async search(
    servers: readonly string[],
    fetch: () => Promise<MailboxFailure | 'empty' | 'found'>,
  ): Promise<MailboxFailure | undefined> {
    let offering: string | undefined;
    let failure: MailboxFailure = 'not-offered';
    for (const server of servers) {
      this.server = server;
      const outcome = await fetch();
      if (outcome === 'found') {
        offering = server;
        break;
      }
      if (outcome === 'empty') offering ??= server;
      else if (outcome === 'unreachable') failure = outcome;
      else if (outcome !== 'not-offered') {
        this.isOffered = true;
        return outcome;
      }
    }
    this.server = offering;
    if (offering === undefined) {
      if (failure === 'not-offered') this.isOffered = false;
      return failure;
    }
    this.isOffered = true;
    this.fetchedFrom = offering;
    return undefined;
  }
}
