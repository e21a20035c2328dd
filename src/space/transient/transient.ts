/**
 * What members tell each other without storing it: messages, which are delivered at most once, and
 * states, of which only the latest counts. Both travel on direct links only, so the handshake has
 * proven who sent them. See docs/protocols/transient.md.
 */
import { equalBytes, utf8 } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import type { Value } from '../../crdt/value.ts';
import type { LinkId, Transport } from '../../net/transport.ts';
import type { Link } from '../../replica/peers/peers.ts';
import { isolated, SpaceClosed } from '../edits.ts';
import { Throttle, TokenBucket } from './rates.ts';
import {
  decodePacket,
  decodeValue,
  encodePacket,
  encodeValue,
  isTransient,
  topicBytesMax,
  transientBytesMax,
  type Packet,
} from './wire.ts';

const messagesPerSecond = 100;
const burst = 200;
/** The network may hold messages back and deliver them together, so a receiver allows more at once. */
const receivedBurst = 2 * burst;
const statesGapMs = 50;

type TransientLink = Readonly<Pick<Link, 'linkId' | 'peer' | 'silent' | 'resyncing'>>;

/** @internal */
export interface TransientHost {
  readonly mesh: Pick<Transport, 'send' | 'subscribe'>;
  readonly driver: {
    readonly isClosed: boolean;
    readonly replica: { readonly isOnline: boolean; readonly links: Iterable<TransientLink> };
    subscribe(notify: () => void): () => void;
  };
}

interface Neighbour {
  readonly id: ReplicaId;
  readonly allowance: TokenBucket;
  /** The link carries messages now. */
  isReady: boolean;
  /** What we owe it. */
  due: 'states' | 'ask' | undefined;
  states: ReadonlyMap<string, { readonly bytes: Uint8Array; readonly value: Value }>;
}

type Listener = (topic: string, value: Value, from: ReplicaId) => void;

/** @internal */
export function checkTopic(topic: unknown): void {
  if (typeof topic !== 'string') throw new TypeError(`a topic must be a string; got ${typeof topic}`);
  if (utf8(topic).length > topicBytesMax)
    throw new RangeError(`a topic has at most ${String(topicBytesMax)} bytes`);
}

function encodeWithinLimit(packet: Packet, what: string): Uint8Array {
  const bytes = encodePacket(packet);
  if (bytes.length <= transientBytesMax) return bytes;
  throw new RangeError(`${what} may take ${String(transientBytesMax)} bytes; got ${String(bytes.length)}`);
}

/** @internal */
export class Transient {
  readonly #host: TransientHost;
  readonly #neighbours = new Map<TransientLink, Neighbour>();
  readonly #listeners = new Set<Listener>();
  readonly #watchers = new Set<() => void>();
  readonly #allowance = new TokenBucket(messagesPerSecond, burst);
  readonly #sending = new Throttle(statesGapMs, () => this.#sendStates());
  readonly #telling = new Throttle(statesGapMs, () => {
    for (const notify of [...this.#watchers]) if (this.#watchers.has(notify)) isolated(notify);
  });
  readonly #ends: (() => void)[];
  #own = new Map<string, Uint8Array>();
  #isClosed = false;

  constructor(host: TransientHost) {
    this.#host = host;
    this.#ends = [
      host.driver.subscribe(() => this.#followLinks()),
      host.mesh.subscribe(event => {
        if (event.type === 'message' && isTransient(event.bytes)) this.#receive(event.linkId, event.bytes);
      }),
    ];
  }

  /** Returns the peers whose links took the message. */
  send(topic: string, value: Value, to: ReplicaId | undefined): ReplicaId[] {
    if (this.#isClosed || this.#host.driver.isClosed) throw new SpaceClosed();
    checkTopic(topic);
    const bytes = encodeWithinLimit({ type: 'message', topic, value }, 'a message');
    if (!this.#allowance.take())
      throw new RangeError(
        `at most ${String(messagesPerSecond)} messages a second can be sent, and ${String(burst)} at once`,
      );
    const sent: ReplicaId[] = [];
    for (const [{ linkId }, { id, isReady }] of this.#neighbours)
      if (isReady && (to ?? id) === id && this.#host.mesh.send(linkId, 'data', bytes).ok) sent.push(id);
    return sent;
  }
  listen(listener: Listener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** `undefined` withdraws the state. If this throws, the earlier state stays. */
  setState(topic: string, value: Value | undefined): void {
    checkTopic(topic);
    const states = new Map(this.#own);
    if (value === undefined) states.delete(topic);
    else states.set(topic, encodeValue(value));
    encodeWithinLimit({ type: 'states', states }, 'presence and awareness together');
    this.#own = states;
    if (this.#isClosed) return;
    for (const neighbour of this.#neighbours.values()) neighbour.due ??= 'states';
    this.#sending.request();
  }
  /** The states of connected peers. Each keeps its identity until it changes. */
  statesOf(topic: string): Map<ReplicaId, Value> {
    const found = new Map<ReplicaId, Value>();
    for (const { id, isReady, states } of this.#neighbours.values()) {
      const state = states.get(topic);
      if (isReady && state !== undefined) found.set(id, state.value);
    }
    return found;
  }
  /** Called after the states of peers have changed. */
  watch(notify: () => void): () => void {
    this.#watchers.add(notify);
    return () => this.#watchers.delete(notify);
  }

  close(): void {
    this.#isClosed = true;
    for (const end of this.#ends.splice(0)) end();
    this.#sending.cancel();
    this.#telling.cancel();
    this.#neighbours.clear();
    this.#listeners.clear();
    this.#watchers.clear();
  }

  #followLinks(): void {
    const { replica, isClosed } = this.#host.driver;
    const links = new Set(isClosed ? [] : replica.links);
    for (const [link, { states }] of this.#neighbours) {
      if (links.has(link)) continue;
      this.#neighbours.delete(link);
      if (states.size > 0) this.#telling.request();
    }
    for (const link of links) {
      if (link.peer === undefined) continue;
      let neighbour = this.#neighbours.get(link);
      if (neighbour === undefined) {
        const allowance = new TokenBucket(messagesPerSecond, receivedBurst);
        neighbour = { id: link.peer, allowance, isReady: false, due: undefined, states: new Map() };
        this.#neighbours.set(link, neighbour);
      }
      const isReady = replica.isOnline && !link.silent && !link.resyncing;
      if (isReady === neighbour.isReady) continue;
      neighbour.isReady = isReady;
      if (neighbour.states.size > 0) this.#telling.request();
      if (!isReady) continue;
      // Until now, states may have been lost in either direction.
      neighbour.due = 'ask';
      this.#sending.request();
    }
  }

  #sendStates(): void {
    for (const [{ linkId }, neighbour] of this.#neighbours) {
      if (!neighbour.isReady || neighbour.due === undefined) continue;
      const bytes = encodePacket({ type: neighbour.due, states: this.#own });
      const result = this.#host.mesh.send(linkId, 'data', bytes);
      if (!result.ok && result.reason === 'full') this.#sending.request();
      else neighbour.due = undefined;
    }
  }

  #receive(linkId: LinkId, bytes: Uint8Array): void {
    const neighbour = [...this.#neighbours].find(([link]) => link.linkId === linkId)?.[1];
    if (neighbour === undefined) return;
    const decoded = decodePacket(bytes);
    if (!decoded.ok) return;
    const packet = decoded.value;
    if (packet.type !== 'message') this.#statesCame(neighbour, packet);
    else if (neighbour.allowance.take())
      // A listener may edit or close the space, which must not happen inside the transport's event.
      queueMicrotask(() => {
        for (const listener of [...this.#listeners])
          if (this.#listeners.has(listener))
            isolated(() => listener(packet.topic, packet.value, neighbour.id));
      });
  }

  /** Never dropped for its rate, since the last one must count: watchers are throttled instead. */
  #statesCame(neighbour: Neighbour, { type, states }: Exclude<Packet, { type: 'message' }>): void {
    const before = neighbour.states;
    neighbour.states = new Map(
      [...states].flatMap(([topic, bytes]) => {
        const known = before.get(topic);
        if (known !== undefined && equalBytes(known.bytes, bytes)) return [[topic, known] as const];
        const decoded = decodeValue(bytes);
        return decoded.ok ? [[topic, { bytes, value: decoded.value }] as const] : [];
      }),
    );
    if (before.size > 0 || states.size > 0) this.#telling.request();
    if (type !== 'ask') return;
    neighbour.due ??= 'states';
    this.#sending.request();
  }
}
