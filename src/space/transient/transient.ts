/**
 * What members send each other without storing it: messages, which are delivered at most once, and states, of
 * which only the latest counts. On a direct link the handshake has proven who sent them. Members without one
 * get them through `Forwarding`. See docs/protocols/transient.md.
 */
import { backoffMs } from '../../base/backoff.ts';
import { equalBytes, utf8 } from '../../base/bytes.ts';
import type { ReplicaId } from '../../base/ids.ts';
import { Listeners } from '../../base/listeners.ts';
import { TokenBucket } from '../../base/token-buckets.ts';
import type { Value } from '../../crdt/value.ts';
import type { LinkId, Transport } from '../../net/transport.ts';
import type { Link } from '../../replica/peers/peers.ts';
import { isolated, SpaceClosed } from '../edits.ts';
import type { Overlay } from './overlay.ts';
import type { PrivateMessages } from './private-messages.ts';
import { receivedRate, sentRate, Throttle } from './rates.ts';
import {
  decodePacket,
  decodeValue,
  encodePacket,
  encodeValue,
  isEnvelope,
  isTransient,
  topicBytesMax,
  transientBytesMax,
  type Envelope,
  type Packet,
} from './wire.ts';

const statesGapMs = 50;
/** Every member verifies every forwarded packet, so these states are sent less often. */
const forwardedGapMs = 250;
/** An envelope can be lost while the overlay changes, so states are repeated, with pauses that double. */
const repeatBackoff = { firstMs: 1000, maxMs: 30_000 };
/** The two lengths of a state in a packet, at most. */
const stateHeadBytes = 4;

type States = ReadonlyMap<string, { readonly bytes: Uint8Array; readonly value: Value }>;
type TransientLink = Readonly<Pick<Link, 'linkId' | 'peer' | 'silent' | 'resyncing'>>;

/** @internal */
export interface TransientHost {
  readonly mesh: Pick<Transport, 'send' | 'subscribe'>;
  readonly overlay: Overlay;
  readonly driver: {
    readonly isClosed: boolean;
    readonly replica: { canReach(peer: ReplicaId): boolean; readonly links: Iterable<TransientLink> };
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
  /** Undefined until it has sent them on this link. */
  states?: States;
  /** A message has come on this link, so one that is forwarded now would be out of order. */
  hasSentMessage?: boolean;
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

const hasAny = (states: States | undefined): boolean => states !== undefined && states.size > 0;

/** A state that has not changed keeps its identity. */
function decodeStates(states: ReadonlyMap<string, Uint8Array>, before: States | undefined): States {
  return new Map(
    [...states].flatMap(([topic, bytes]) => {
      const known = before?.get(topic);
      if (known !== undefined && equalBytes(known.bytes, bytes)) return [[topic, known] as const];
      const decoded = decodeValue(bytes);
      return decoded.ok ? [[topic, { bytes, value: decoded.value }] as const] : [];
    }),
  );
}

/** @internal */
export class Transient {
  readonly #host: TransientHost;
  readonly #neighbours = new Map<TransientLink, Neighbour>();
  readonly #listeners = new Listeners<Parameters<Listener>>();
  readonly #watchers = new Listeners();
  readonly #allowance = new TokenBucket();
  readonly #sending = new Throttle(statesGapMs, () => this.#sendStates());
  readonly #telling = new Throttle(statesGapMs, () => {
    isolated(() => this.#watchers.notify());
  });
  readonly #ends: (() => void)[];
  #forwarding: Promise<PrivateMessages> | undefined;
  readonly #following = new Throttle(forwardedGapMs, () => this.#followMembers());
  /** The last states of the members that forward theirs. */
  readonly #forwarded = new Map<ReplicaId, { readonly session: string; states: States }>();
  /** When our states are forwarded next, and which sessions were present last time. Undefined until we have one. */
  #repeat: { reached: Set<string | undefined>; atMs: number; count: number } | undefined;
  readonly #optional = new Map<string, Uint8Array>();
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

  /** Returns the peers to whom it was sent. */
  send(topic: string, value: Value, to: ReplicaId | undefined): ReplicaId[] {
    if (this.#isClosed || this.#host.driver.isClosed) throw new SpaceClosed();
    checkTopic(topic);
    const bytes = encodeWithinLimit({ type: 'message', topic, value }, 'a message');
    if (this.#allowance.take(sentRate, 1, performance.now()) > 0)
      throw new RangeError(
        `at most ${String(sentRate.perSecond)} messages a second can be sent, and ${String(sentRate.burst)} at once`,
      );
    const sent: ReplicaId[] = [];
    for (const [{ linkId }, { id, isReady }] of this.#neighbours)
      if (isReady && (to ?? id) === id && this.#host.mesh.send(linkId, 'data', bytes).ok) sent.push(id);
    const distant = this.#distant().filter(({ id }) => (to ?? id) === id);
    const sessions = distant.map(({ session }) => session);
    const [session] = sessions;
    if (session !== undefined)
      this.#forward(messages =>
        to === undefined ? messages.sendToAll(bytes, sessions) : messages.sendTo(bytes, to, session),
      );
    return [...sent, ...distant.map(({ id }) => id)];
  }
  listen(listener: Listener): () => void {
    return this.#listeners.subscribe(listener);
  }

  /**
   * `undefined` withdraws the state. If this throws, the earlier state stays. An optional one is sent
   * only while the others leave room for it.
   */
  setState(topic: string, value: Value | undefined, { isOptional = false } = {}): void {
    checkTopic(topic);
    const states = new Map(this.#own);
    if (value === undefined || isOptional) states.delete(topic);
    else states.set(topic, encodeValue(value));
    encodeWithinLimit({ type: 'states', states }, 'presence and awareness together');
    this.#own = states;
    if (value !== undefined && isOptional) this.#optional.set(topic, encodeValue(value));
    else this.#optional.delete(topic);
    if (this.#isClosed) return;
    this.#repeat = { reached: new Set(), atMs: 0, count: 0 };
    this.#following.request();
    for (const neighbour of this.#neighbours.values()) neighbour.due ??= 'states';
    this.#sending.request();
  }
  /** The states of the members that are present. Each keeps its identity until it changes. */
  statesOf(topic: string): Map<ReplicaId, Value> {
    const found = new Map<ReplicaId, Value>();
    const collect = (id: ReplicaId, states: States | undefined): void => {
      const state = states?.get(topic);
      if (state !== undefined) found.set(id, state.value);
    };
    if (this.#isConnected) for (const [id, { states }] of this.#forwarded) collect(id, states);
    for (const { id, isReady, states } of this.#neighbours.values()) if (isReady) collect(id, states);
    return found;
  }
  /** Called after the states of peers have changed. */
  watch(notify: () => void): () => void {
    return this.#watchers.subscribe(notify);
  }

  close(): void {
    this.#isClosed = true;
    for (const end of this.#ends.splice(0)) end();
    this.#sending.cancel();
    this.#telling.cancel();
    this.#following.cancel();
    this.#forwarded.clear();
    this.#neighbours.clear();
    this.#listeners.clear();
    this.#watchers.clear();
  }

  /** Loads the code on first use. If that fails, this packet is lost and the next one tries again. */
  #forward(use: (messages: PrivateMessages) => void): void {
    const host = this.#host;
    this.#forwarding ??= import('./private-messages.ts').then(
      code =>
        new code.PrivateMessages({
          overlay: host.overlay,
          deliver: envelope => this.#envelopeCame(envelope),
          sendToNeighbours: (bytes, except) => {
            for (const [{ linkId }, { id, isReady }] of this.#neighbours)
              if (isReady && !except.has(id)) host.mesh.send(linkId, 'data', bytes);
          },
        }),
    );
    this.#forwarding.then(use, () => (this.#forwarding = undefined));
  }

  #followLinks(): void {
    const { replica, isClosed } = this.#host.driver;
    if (this.#repeat !== undefined || this.#forwarded.size > 0) this.#following.request();
    const links = new Set(isClosed ? [] : replica.links);
    for (const [link, { states }] of this.#neighbours) {
      if (links.has(link)) continue;
      this.#neighbours.delete(link);
      if (hasAny(states) || this.#forwarded.size > 0) this.#telling.request();
    }
    for (const link of links) {
      if (link.peer === undefined) continue;
      let neighbour = this.#neighbours.get(link);
      if (neighbour === undefined) {
        const allowance = new TokenBucket();
        neighbour = { id: link.peer, allowance, isReady: false, due: undefined };
        this.#neighbours.set(link, neighbour);
      }
      const isReady = replica.canReach(link.peer) && !link.silent && !link.resyncing;
      if (isReady === neighbour.isReady) continue;
      neighbour.isReady = isReady;
      if (hasAny(neighbour.states) || this.#forwarded.size > 0) this.#telling.request();
      if (!isReady) continue;
      // Until now, states may have been lost in either direction.
      neighbour.due = 'ask';
      this.#sending.request();
    }
  }

  get #isConnected(): boolean {
    return [...this.#neighbours.values()].some(({ isReady }) => isReady);
  }
  /** The members that can be reached only through others. */
  #distant(): { readonly id: ReplicaId; readonly session: string }[] {
    const { overlay } = this.#host;
    const linked = new Set([...this.#neighbours.values()].flatMap(({ id, isReady }) => (isReady ? id : [])));
    return [...(this.#isConnected ? overlay.presentIds() : [])].flatMap(id => {
      const session = overlay.memberOf(id)?.session;
      return linked.has(id) || session === undefined ? [] : [{ id, session }];
    });
  }

  #followMembers(): void {
    const { overlay } = this.#host;
    for (const [id, { session }] of this.#forwarded) {
      if (overlay.memberOf(id)?.session === session) continue;
      this.#forwarded.delete(id);
      this.#telling.request();
    }
    const [repeat, nowMs] = [this.#repeat, performance.now()];
    if (repeat === undefined) return;
    // A flood reaches neighbours too. Flooding again whenever a link changes would overload a busy
    // space, whose links then change more often.
    const present = new Set([...overlay.presentIds()].map(id => overlay.memberOf(id)?.session));
    for (const session of repeat.reached) if (!present.has(session)) repeat.reached.delete(session);
    const distant = this.#distant();
    const hasNewcomer = distant.some(({ session }) => !repeat.reached.has(session));
    if (distant.length === 0 || (!hasNewcomer && nowMs < repeat.atMs)) return;
    const count = hasNewcomer ? 0 : repeat.count + 1;
    this.#repeat = { reached: present, count, atMs: nowMs + backoffMs(repeatBackoff, count) };
    this.#forward(({ forwarding }) =>
      forwarding.send(encodePacket({ type: 'states', states: this.#sentStates() }), []),
    );
  }

  #sentStates(): Map<string, Uint8Array> {
    const states = new Map(this.#own);
    let room = transientBytesMax - encodePacket({ type: 'states', states }).length;
    for (const [topic, state] of this.#optional) {
      room -= stateHeadBytes + utf8(topic).length + state.length;
      if (room < 0) break;
      states.set(topic, state);
    }
    return states;
  }

  #sendStates(): void {
    const states = this.#sentStates();
    for (const [{ linkId }, neighbour] of this.#neighbours) {
      if (!neighbour.isReady || neighbour.due === undefined) continue;
      const bytes = encodePacket({ type: neighbour.due, states });
      const result = this.#host.mesh.send(linkId, 'data', bytes);
      if (!result.ok && result.reason === 'full') this.#sending.request();
      else neighbour.due = undefined;
    }
  }

  #receive(linkId: LinkId, bytes: Uint8Array): void {
    const neighbour = [...this.#neighbours].find(([link]) => link.linkId === linkId)?.[1];
    if (neighbour === undefined) return;
    if (isEnvelope(bytes)) {
      this.#forward(({ forwarding }) => forwarding.receive(neighbour.id, bytes));
      return;
    }
    const decoded = decodePacket(bytes);
    if (!decoded.ok) return;
    const packet = decoded.value;
    if (packet.type !== 'message') this.#statesCame(neighbour, packet);
    else if (neighbour.allowance.take(receivedRate, 1, performance.now()) === 0) {
      neighbour.hasSentMessage = true;
      this.#messageCame(neighbour.id, packet);
    }
  }

  #envelopeCame({ from, session, to, packet: bytes }: Envelope): void {
    const decoded = decodePacket(bytes);
    if (!decoded.ok || this.#isClosed) return;
    const packet = decoded.value;
    const neighbour = [...this.#neighbours.values()].find(({ id, isReady }) => isReady && id === from);
    if (packet.type !== 'message') {
      // What has come on a link is at least as new.
      const states = neighbour?.states ?? decodeStates(packet.states, this.#forwarded.get(from)?.states);
      this.#forwarded.set(from, { session, states });
      this.#telling.request();
    } else if (neighbour?.hasSentMessage !== true && to.includes(this.#host.overlay.self().session))
      this.#messageCame(from, packet);
  }

  #messageCame(from: ReplicaId, { topic, value }: Extract<Packet, { type: 'message' }>): void {
    // A listener may edit or close the space, which must not happen inside the transport's event.
    queueMicrotask(() => this.#listeners.notify(topic, value, from));
  }

  /** Never dropped for its rate, since the last one must count: watchers are throttled instead. */
  #statesCame(neighbour: Neighbour, { type, states }: Exclude<Packet, { type: 'message' }>): void {
    const forwarded = this.#forwarded.get(neighbour.id);
    const before = neighbour.states ?? forwarded?.states;
    neighbour.states = decodeStates(states, before);
    if (forwarded !== undefined) forwarded.states = neighbour.states;
    if (hasAny(before) || states.size > 0) this.#telling.request();
    if (type !== 'ask') return;
    neighbour.due ??= 'states';
    this.#sending.request();
  }
}
