/**
 * Which socket has subscribed to which of y-webrtc's topics. Topics and Peerloom's rooms are
 * separate and are counted separately: neither kind of client can reach the other, or use up its
 * rooms. It has no sockets, so that tests can use it as it is.
 */
import { TokenBuckets } from '../../src/base/token-buckets.ts';
import { Tally } from '../admission.ts';
import type { ServerLimits } from '../limits/limits.mjs';
import { encodePublication, type Publication } from './messages.ts';

/** One socket as the topics see it. */
export interface Subscriber {
  /** The key for limits per address. */
  readonly address: string;
  /** Must not throw. */
  sendText(text: string): void;
  /** Ends the socket, and leaves. */
  terminate(): void;
}

/** Other processes that serve the same topics. */
export interface OtherProcesses {
  /** The topic has its first subscriber on this process. */
  opened(topic: string): void;
  closed(topic: string): void;
  forward(publication: Publication): void;
}

export class Topics {
  readonly #limits: ServerLimits;
  readonly #subscribers = new Map<string, Set<Subscriber>>();
  readonly #topicsOf = new Map<Subscriber, Set<string>>();
  readonly #subscriptions: Tally;
  readonly #publishedBytes: TokenBuckets;
  #others: OtherProcesses | undefined;

  constructor(limits: ServerLimits) {
    this.#limits = limits;
    this.#subscriptions = new Tally(Infinity, limits.subscriptionsPerAddress);
    const rate = {
      burst: limits.publishedBytesPerAddressBurst,
      perSecond: limits.publishedBytesPerAddressPerSecond,
    };
    this.#publishedBytes = new TokenBuckets(rate, limits.addresses);
  }

  get topicCount(): number {
    return this.#subscribers.size;
  }

  /** Before the first `subscribe`. */
  shareWith(others: OtherProcesses): void {
    this.#others = others;
  }

  /** Returns why not, or undefined. To subscribe again changes nothing; clients do so often. */
  subscribe(subscriber: Subscriber, topic: string): 'room-full' | 'server-full' | undefined {
    const subscribers = this.#subscribers.get(topic) ?? new Set();
    if (subscribers.has(subscriber)) return undefined;
    if (subscribers.size >= this.#limits.subscribersPerTopic) return 'room-full';
    if (subscribers.size === 0 && this.topicCount >= this.#limits.rooms) return 'server-full';
    if (this.#subscriptions.refusal(subscriber.address) !== undefined) return 'server-full';
    this.#subscriptions.add(subscriber.address);
    if (subscribers.size === 0) this.#others?.opened(topic);
    this.#subscribers.set(topic, subscribers.add(subscriber));
    this.#topicsOf.set(subscriber, (this.#topicsOf.get(subscriber) ?? new Set<string>()).add(topic));
    return undefined;
  }

  unsubscribe(subscriber: Subscriber, topic: string): void {
    const subscribers = this.#subscribers.get(topic);
    if (subscribers?.delete(subscriber) !== true) return;
    this.#subscriptions.delete(subscriber.address);
    this.#topicsOf.get(subscriber)?.delete(topic);
    if (subscribers.size > 0) return;
    this.#subscribers.delete(topic);
    this.#others?.closed(topic);
  }

  /** Ends all its subscriptions, and forgets it. */
  leave(subscriber: Subscriber): void {
    for (const topic of this.#topicsOf.get(subscriber) ?? []) this.unsubscribe(subscriber, topic);
    this.#topicsOf.delete(subscriber);
  }

  dropSubscribers(): void {
    for (const subscriber of this.#topicsOf.keys()) subscriber.terminate();
  }

  /**
   * To every subscriber, the publisher included if it is one. Its address pays for each copy, or
   * the server would multiply a flood. False if it cannot: then nobody gets it.
   */
  publish({ address }: Subscriber, publication: Publication, nowMs: number): boolean {
    const copies = this.#subscribers.get(publication.topic)?.size ?? 0;
    if (this.#publishedBytes.take(address, copies * Buffer.byteLength(publication.text), nowMs) > 0)
      return false;
    this.#others?.forward(publication);
    this.deliver(publication);
    return true;
  }

  /** To the subscribers on this process. */
  deliver(publication: Publication): void {
    const subscribers = this.#subscribers.get(publication.topic);
    if (subscribers === undefined) return;
    const text = encodePublication(publication, subscribers.size);
    for (const subscriber of subscribers) subscriber.sendText(text);
  }
}
