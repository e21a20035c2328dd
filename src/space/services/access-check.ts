/**
 * Reads the access lists that wait in the space's mailbox before a new link carries content (MAIL31). Otherwise a
 * member who returns would send it to somebody who was removed meanwhile. It asks when the space goes online
 * and when somebody enters the room, so the answer comes while signaling and WebRTC connect.
 */
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { endsWithin } from '../until.ts';

const silentMs = 10_000;
/** An answer also counts for the links that begin within this time. */
const freshMs = 5000;

export class AccessCheck {
  /** The mailbox has failed or was silent, and links have gone ahead. */
  hasFailed = false;
  /** Whether the host is announcing the mailbox's new parts to this device, which then needs no asking. */
  isWatching = (): boolean => false;
  readonly #runtime: SpaceRuntime;
  readonly #changed: () => void;
  #latest: { readonly atMs: number; readonly done: Promise<unknown> } | undefined;

  constructor(runtime: SpaceRuntime, changed: () => void) {
    this.#runtime = runtime;
    this.#changed = changed;
  }

  /** The device may have missed something. */
  forget(): void {
    this.#latest = undefined;
  }
  /** The mailbox has been read in another way. */
  passed(): void {
    this.#setFailed(false);
  }

  /** Resolves once links may go ahead. Never rejects. */
  run(): Promise<unknown> | undefined {
    const { jobs, platform, replica } = this.#runtime;
    // A device that knows no other has nobody to keep anything from.
    const isNeeded = replica.isOnline && platform.network.servers.urls.length > 0 && replica.knowsOthers;
    if (!isNeeded || this.isWatching()) return this.#latest?.done;
    if (this.#latest === undefined || jobs.nowMs - this.#latest.atMs > freshMs) {
      const latest = { atMs: Infinity, done: this.#ask().finally(() => (latest.atMs = jobs.nowMs)) };
      this.#latest = latest;
    }
    return this.#latest.done;
  }

  async #ask(): Promise<void> {
    const runtime = this.#runtime;
    const { jobs, platform, spaceId } = runtime;
    const asking = jobs.attempt('asking for access lists', async signal => {
      const adapter = await platform.load.mailbox(spaceId);
      const hasAnswered = await adapter.readAccessLists(runtime, adapter, signal);
      if (!signal.aborted) this.#setFailed(!hasAnswered);
    });
    const hasEnded = await endsWithin(platform, silentMs, asking);
    if (!jobs.signal.aborted && !(hasEnded && (await asking).ok)) this.#setFailed(true);
  }

  #setFailed(hasFailed: boolean): void {
    if (hasFailed === this.hasFailed) return;
    this.hasFailed = hasFailed;
    this.#changed();
  }
}
