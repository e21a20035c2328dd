/**
 * Finds processes that do not share our mailbox store. Each renews a marker in its store, and then names it on the
 * bus. Comparing paths or the salt would miss two machines with one path, and a copied folder or database.
 */
import { randomBytes } from 'node:crypto';
import type { Cluster, StoreMarkers } from '../server.ts';
import type { Log } from '../limits/throttled-log.ts';

const subject = 'peerloom.v1.folders';
/** A network file system may show a new file late. */
const missesMin = 3;
/** A process is forgotten after this many intervals without a message. */
const silentIntervalsMax = 5;
const processesMax = 1024;
const problem =
  'The processes on NATS do not share one mailbox folder or database, so uploads will seem lost. Give all of them the same --mailboxes.';

export interface FolderCheckOptions {
  readonly bus: Cluster['bus'];
  /** Undefined without mailboxes. */
  readonly markers: StoreMarkers | undefined;
  readonly everyMs: number;
  readonly nowMs: () => number;
  readonly log: Log;
}

export class FolderCheck {
  readonly #options: FolderCheckOptions;
  readonly #id = randomBytes(16).toString('hex');
  /** By id: how often in a row a process's marker was missing here. */
  readonly #missing = new Map<string, { readonly misses: number; readonly atMs: number }>();
  readonly #timer: NodeJS.Timeout;

  constructor(options: FolderCheckOptions) {
    this.#options = options;
    options.bus.subscribe(subject, text => void this.#receive(text));
    this.#timer = setInterval(() => void this.#announce(), options.everyMs).unref();
  }

  /** A sentence for the operator, while it holds. */
  get problem(): string | undefined {
    return [...this.#missing.values()].some(({ misses }) => misses >= missesMin) ? problem : undefined;
  }

  close(): void {
    clearInterval(this.#timer);
  }

  async #announce(): Promise<void> {
    const { bus, everyMs, markers, nowMs } = this.#options;
    for (const [id, { atMs }] of this.#missing)
      if (nowMs() - atMs > silentIntervalsMax * everyMs) this.#missing.delete(id);
    if (markers === undefined) {
      // Where no process has mailboxes, nothing is sent.
      if (this.#missing.size > 0) bus.publish(subject, `${this.#id} none`);
    } else if (await markers.leaveMarker(this.#id)) bus.publish(subject, `${this.#id} marked`);
  }

  async #receive(text: string): Promise<void> {
    const { log, markers, nowMs } = this.#options;
    const [, id, state] = /^([0-9a-f]{32}) (marked|none)$/.exec(text) ?? [];
    if (id === undefined || this.#missing.size >= processesMax) return;
    const agrees = markers === undefined ? state === 'none' : await markers.hasMarker(id);
    // A store that does not answer says nothing about the other process.
    if (agrees === undefined) return;
    if (agrees) this.#missing.delete(id);
    else this.#missing.set(id, { misses: (this.#missing.get(id)?.misses ?? 0) + 1, atMs: nowMs() });
    if (this.problem !== undefined) log(problem);
  }
}
