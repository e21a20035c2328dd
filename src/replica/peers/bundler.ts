/**
 * Piggybacking (SYNC130). A routine message waits for the next control message on its link, which is
 * the heartbeat at the latest, and all control messages of one step leave as one bundle.
 */
import { heartbeatEveryMs } from '../../membership/config.ts';
import type { LinkId } from '../../net/transport.ts';
import { bundleBytesMax, encodeBundle } from '../../sync/bundle.ts';
import type { Effect } from '../effects.ts';

type Send = Extract<Effect, { type: 'send' }>;

/** A link outside the active view has no heartbeat to wait for. */
const waitMsMax = heartbeatEveryMs + 100;
/** The length of a message in a bundle takes at most this many bytes. */
const lengthBytes = 2;

interface Waiting {
  readonly sinceMs: number;
  /** By `routine`: a later message replaces an earlier one of its kind. */
  readonly messages: Map<string, Uint8Array>;
}

export class Bundler {
  readonly #nowMs: () => number;
  readonly #waiting = new Map<LinkId, Waiting>();

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** Drops what waits for one link, or for all. Routine messages may be lost. */
  forget(linkId?: LinkId): void {
    if (linkId === undefined) this.#waiting.clear();
    else this.#waiting.delete(linkId);
  }

  /** The effects of one step, with its control messages held back or bundled. */
  pack(effects: readonly Effect[]): readonly Effect[] {
    if (effects.length === 0 && this.#waiting.size === 0) return effects;
    const nowMs = this.#nowMs();
    const leaving = new Map<LinkId, Uint8Array[]>();
    // A link's bundle takes the place of its first message, and so stays ahead of a `drop-link`.
    const order: (Effect | LinkId)[] = [];
    for (const effect of effects) {
      if (effect.type !== 'send' || effect.lane !== 'control') {
        order.push(effect);
        continue;
      }
      const { linkId, bytes, routine } = effect;
      if (routine !== undefined) {
        const waiting = this.#waiting.get(linkId) ?? { sinceMs: nowMs, messages: new Map() };
        this.#waiting.set(linkId, waiting);
        waiting.messages.set(routine, bytes);
      } else if (leaving.get(linkId)?.push(bytes) === undefined) {
        leaving.set(linkId, [bytes]);
        order.push(linkId);
      }
    }
    for (const [linkId, { sinceMs }] of this.#waiting)
      if (nowMs - sinceMs >= waitMsMax && !leaving.has(linkId)) order.push(linkId);
    return order.flatMap(item => (typeof item === 'string' ? this.#sends(item, leaving.get(item)) : item));
  }

  #sends(linkId: LinkId, messages: readonly Uint8Array[] = []): Send[] {
    const bundles: Uint8Array[][] = [];
    let room = 0;
    for (const message of [...(this.#waiting.get(linkId)?.messages.values() ?? []), ...messages]) {
      if (message.length + lengthBytes > room) {
        bundles.push([]);
        room = bundleBytesMax - 1;
      }
      bundles.at(-1)?.push(message);
      room -= message.length + lengthBytes;
    }
    this.#waiting.delete(linkId);
    return bundles.map(bundle => ({
      type: 'send',
      linkId,
      lane: 'control',
      bytes: (bundle.length === 1 ? bundle[0] : undefined) ?? encodeBundle(bundle),
    }));
  }
}
