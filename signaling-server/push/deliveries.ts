/** When each bell is sent to its push service: the quiet time, retries, and the bounds of the queue (PUSH1 to PUSH3). */
import { createHash } from 'node:crypto';
import { backoffMs, type Backoff } from '../../src/base/backoff.ts';
import type { Bell } from '../../src/services/push/bell.ts';

/** After a delivery, rings of that bell wait this long, and become one. */
const quietMs = 10 * 60_000;
/** Bounds the memory, at some 2 kB each, and the calls in that time. */
export const bellsMax = 10_000;
const callsMax = 64;
/** Together about an hour. */
const attemptsMax = 10;
const retryBackoff: Backoff = { firstMs: 10_000, maxMs: 15 * 60_000 };
const retryAfterMsMax = 24 * 3_600_000;

export type Result =
  /** Delivered, or refused for good. */
  { readonly type: 'done' } | { readonly type: 'retry'; readonly afterMs?: number | undefined };

export interface DeliveryPorts {
  /** Never rejects. */
  readonly send: (bell: Bell) => Promise<Result>;
  readonly gaveUp: () => void;
  readonly nowMs: () => number;
}

interface Entry {
  /** Undefined if no ring waits. */
  waiting: Bell | undefined;
  /** Infinite during a call. */
  dueMs: number;
  failures: number;
}

export class Deliveries {
  readonly #ports: DeliveryPorts;
  /** By the hash of a bell's message. */
  readonly #entries = new Map<string, Entry>();
  readonly #calls = new Set<Promise<void>>();

  constructor(ports: DeliveryPorts) {
    this.#ports = ports;
  }

  /** Rings that wait, or are being sent. */
  get undelivered(): number {
    return [...this.#entries.values()].filter(
      ({ waiting, dueMs }) => waiting !== undefined || dueMs === Infinity,
    ).length;
  }

  add(bell: Bell): 'taken' | 'postponed' | 'full' {
    const id = createHash('sha256').update(bell.message).digest('base64');
    const entry = this.#entries.get(id) ?? { waiting: undefined, dueMs: -Infinity, failures: 0 };
    if (!this.#entries.has(id) && this.#entries.size >= bellsMax) return 'full';
    entry.waiting = bell;
    this.#entries.set(id, entry);
    if (entry.dueMs > this.#ports.nowMs()) return 'postponed';
    this.#start(entry, bell);
    return 'taken';
  }

  /** Call it about once a second. */
  sendDue(): void {
    const nowMs = this.#ports.nowMs();
    for (const [id, entry] of this.#entries) {
      if (entry.dueMs > nowMs) continue;
      if (entry.waiting === undefined) this.#entries.delete(id);
      else this.#start(entry, entry.waiting);
    }
  }

  /** For a server that stops: ends the quiet times, since the queue is only in memory. */
  async flush(): Promise<void> {
    await Promise.all(this.#calls);
    for (const entry of this.#entries.values())
      if (entry.failures === 0 && entry.dueMs < Infinity) entry.dueMs = -Infinity;
    this.sendDue();
    while (this.#calls.size > 0) {
      await Promise.all(this.#calls);
      this.sendDue();
    }
  }

  #start(entry: Entry, bell: Bell): void {
    if (this.#calls.size >= callsMax) return;
    entry.waiting = undefined;
    entry.dueMs = Infinity;
    const call = this.#ports.send(bell).then(result => {
      this.#calls.delete(call);
      this.#ended(entry, bell, result);
    });
    this.#calls.add(call);
  }

  #ended(entry: Entry, bell: Bell, result: Result): void {
    const { gaveUp, nowMs } = this.#ports;
    if (result.type === 'retry') {
      const waitMs = Math.max(result.afterMs ?? 0, backoffMs(retryBackoff, entry.failures));
      entry.failures++;
      if (entry.failures < attemptsMax && waitMs <= retryAfterMsMax) {
        entry.waiting = bell;
        entry.dueMs = nowMs() + waitMs;
        return;
      }
      gaveUp();
    }
    entry.failures = 0;
    entry.dueMs = nowMs() + quietMs;
  }
}
