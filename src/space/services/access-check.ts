/**
 * Reads the access lists that wait in the space's mailbox before a new link carries content (MAIL31). Otherwise a
 * member who returns would send it to somebody who was removed meanwhile.
 *
 * The question follows `join` on each new socket, so the answer is there before the first handshake. An HTTP request
 * could get a pooled connection that died with the last network, and is used only where there is no socket.
 */
import { catalogueIdOf } from '../../base/ids.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import type { AccessParts } from '../mailbox/access-lists.ts';
import { mailboxEntryOf } from '../mailbox/entry.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';

const silentMs = 10_000;
/** An answer also counts for the links that begin within this time. */
const freshMs = 5000;

/** The questions that links wait for. */
interface Round {
  /** By server: the latest question to it, while that has no answer. */
  readonly open: Map<string, object>;
  readonly done: PromiseWithResolvers<void>;
  hasFailed: boolean;
  cancelTimer?: () => void;
  endedMs?: number;
}

export class AccessCheck {
  /** The mailbox has failed or was silent, and links have gone ahead. */
  hasFailed = false;
  /** Whether the host is announcing the mailbox's new parts to this device, which then needs no asking. */
  isWatching = (): boolean => false;
  readonly #runtime: SpaceRuntime;
  readonly #changed: () => void;
  #read: AccessParts = new Map();
  #round: Round | undefined;

  constructor(runtime: SpaceRuntime, changed: () => void) {
    this.#runtime = runtime;
    this.#changed = changed;
  }

  /** The device may have missed something. Links that wait for an answer go on waiting. */
  forget(): void {
    if (this.#round?.endedMs !== undefined) this.#round = undefined;
  }
  /** For another replica, whose key may be another. */
  restart(): void {
    this.#round?.done.resolve();
    this.#round = undefined;
    this.#read = new Map();
  }
  /** The mailbox has been read in another way. */
  passed(): void {
    this.#setFailed(false);
  }

  /** A new socket has opened. The one on which the host announces parts may have died with the old one. */
  joining(server: string): void {
    const servers = this.#servers;
    if (!servers.includes(server)) return;
    this.forget();
    if (this.#round === undefined) this.#begin(servers);
    else this.#ask(this.#round, server);
  }

  /** Resolves once links may go ahead. Never rejects. */
  run(): Promise<unknown> | undefined {
    const servers = this.#servers;
    if (servers.length > 0 && !this.isWatching()) {
      if (this.#runtime.jobs.nowMs - (this.#round?.endedMs ?? Infinity) > freshMs) this.forget();
      if (this.#round === undefined) this.#begin(servers);
    }
    return this.#round?.done.promise;
  }

  /** Those that may have the mailbox. A device that knows no other has nobody to keep anything from. */
  get #servers(): readonly string[] {
    const { platform, replica, spaceId } = this.#runtime;
    if (!replica.isOnline || !replica.knowsOthers) return [];
    const { urls } = platform.network.servers;
    const entry = mailboxEntryOf(replica.document(catalogueIdOf(nobleCrypto, spaceId)));
    return typeof entry === 'string' && urls.includes(entry) ? [entry] : urls;
  }

  #begin(servers: readonly string[]): void {
    const round: Round = { open: new Map(), done: Promise.withResolvers(), hasFailed: false };
    this.#round = round;
    for (const server of servers) this.#ask(round, server);
  }

  #ask(round: Round, server: string): void {
    const runtime = this.#runtime;
    const { jobs, platform, spaceId } = runtime;
    const question = {};
    const awaitMore = (): void => {
      round.cancelTimer?.();
      if (round.endedMs === undefined) round.cancelTimer = jobs.after(silentMs, () => this.#end(round, true));
    };
    round.open.set(server, question);
    awaitMore();
    void jobs
      .attempt('asking for access lists', async signal => {
        const adapter = await platform.load.mailbox(spaceId);
        return adapter.readAccessLists(runtime, adapter, {
          server,
          read: this.#read,
          progressed: awaitMore,
          signal,
        });
      })
      .then(attempt => {
        if (round.open.get(server) !== question) return;
        round.open.delete(server);
        round.hasFailed ||= !(attempt.ok && attempt.value);
        if (jobs.signal.aborted) round.done.resolve();
        else if (round.open.size === 0) this.#end(round, round.hasFailed);
      });
  }

  /** A late answer ends it again. */
  #end(round: Round, hasFailed: boolean): void {
    round.cancelTimer?.();
    round.endedMs = this.#runtime.jobs.nowMs;
    if (round === this.#round) this.#setFailed(hasFailed);
    round.done.resolve();
  }

  #setFailed(hasFailed: boolean): void {
    if (hasFailed === this.hasFailed) return;
    this.hasFailed = hasFailed;
    this.#changed();
  }
}
