/**
 * A link that opens once both ends have proven who they are (net/handshake). It stands between the mesh and
 * the carrier. It runs the handshake on the data lane, uses WebCrypto to answer the handshake's requests, and
 * lets no frame pass before the handshake is done.
 */
import { deadlineMs } from '../../base/deadlines.ts';
import { handshakeBytesMax } from '../../base/limits.ts';
import { isReceipt } from '../receipts.ts';
import type { Lane, OtherVersion } from '../transport.ts';
import {
  Handshake,
  handshakeDeadline,
  helloOf,
  type HandshakeEffect,
  type HandshakeInput,
  type HandshakeRefusal,
  type ProvenPeer,
  type SpaceIdentity,
} from '../handshake/handshake.ts';
import { nonceBytes } from '../handshake/messages.ts';
import type { Carrier, CarrierEvents } from './carrier.ts';
import type { BindingRefusal } from './channel-binding.ts';

/** Who we are on every link of a space, with the two things that take time. */
export interface LinkIdentity extends SpaceIdentity {
  /** Ed25519 by the device key, 64 bytes. `theirKey`: the other end's device key. */
  readonly sign: (message: Uint8Array, theirKey?: Uint8Array) => Promise<Uint8Array>;
  readonly verify: (deviceKey: Uint8Array, message: Uint8Array, signature: Uint8Array) => Promise<boolean>;
}

export type LinkRefusal = HandshakeRefusal | BindingRefusal;

export interface ProvenLinkEvents extends Omit<CarrierEvents, 'open' | 'takeHello'> {
  /** Both ends are proven. */
  readonly open: (peer: ProvenPeer) => void;
  /** The other end has proven to be this very replica; `refused` or `closed` follows. */
  readonly copied: () => void;
  /** `refused` follows. */
  readonly otherVersion: (peer: OtherVersion) => void;
  /** `closed` follows. */
  readonly refused: (reason: LinkRefusal) => void;
  /** A receipt that no honest end sends. It changed nothing. */
  readonly misreceipted: () => void;
}

/**
 * Closing a connection discards what it has not delivered. But the other end needs our hello to see who is
 * older, and our proof to see that it is a copy.
 */
const lingerMs = 2000;

export class ProvenLink<Under extends Carrier> {
  readonly carrier: Under;
  readonly #identity: LinkIdentity | Promise<LinkIdentity>;
  readonly #events: ProvenLinkEvents;
  readonly #madeMs = performance.now();
  readonly #timeouts: number;
  /** Exists once the channels are open. */
  #handshake: Handshake | undefined;
  #ended = false;
  readonly #nonce = crypto.getRandomValues(new Uint8Array(nonceBytes));
  #isHelloTaken = false;
  /** A link that was refused, and when to close it. */
  #lingering: { readonly reason: LinkRefusal; readonly untilMs: number } | undefined;
  readonly #early: Uint8Array[] = [];
  /** Who the other end is, once the link is up. */
  peer: ProvenPeer | undefined;

  /**
   * `make`: makes the carrier with these events, without waiting. `timeouts`: of earlier attempts with this peer.
   * If that is infinite, the handshake has its longest deadline.
   */
  constructor(
    identity: LinkIdentity | Promise<LinkIdentity>,
    events: ProvenLinkEvents,
    make: (events: CarrierEvents) => Under,
    timeouts = 0,
  ) {
    this.#timeouts = timeouts;
    this.#identity = identity;
    this.#events = events;
    this.carrier = make({
      ...events,
      takeHello: async () => {
        this.#isHelloTaken = true;
        return helloOf(await identity, this.#nonce);
      },
      open: () => {
        void this.#channelsOpen();
      },
      frame: (lane, bytes) => {
        this.#step({ type: 'arrived', lane, bytes });
      },
      closed: reason => {
        this.#ended = true;
        events.closed(reason);
      },
    });
  }

  get isOpen(): boolean {
    return this.carrier.isOpen && this.#handshake?.isUp === true;
  }

  send(lane: Lane, frames: readonly Uint8Array[]): boolean {
    return this.isOpen && this.carrier.send(lane, frames);
  }
  discardQueue(): void {
    this.carrier.discardQueue();
  }
  close(reason: string): void {
    this.carrier.close(reason);
  }

  /**
   * Call a few times a second. An end that does not prove itself in time is dropped, and queues go
   * on.
   */
  tick(nowMs: number): void {
    this.carrier.tick();
    if (this.#lingering === undefined) this.#step({ type: 'time', nowMs });
    else if (nowMs >= this.#lingering.untilMs) this.carrier.close(`refused: ${this.#lingering.reason}`);
  }

  async #channelsOpen(): Promise<void> {
    const identity = await this.#identity;
    if (this.#ended) return;
    const binding = this.carrier.binding(identity.crypto);
    if (!binding.ok) {
      this.#refuse(binding.reason);
      return;
    }
    this.#handshake = new Handshake(identity, {
      role: this.carrier.initiator ? 'dialler' : 'answerer',
      nonce: this.#nonce,
      fingerprints: binding,
      nowMs: performance.now(),
      // Opening a carrier takes one round trip at least.
      timeoutMs: deadlineMs(handshakeDeadline, performance.now() - this.#madeMs, this.#timeouts),
    });
    if (!this.#isHelloTaken) this.#run(this.#handshake.start());
    for (const bytes of this.#early.splice(0)) this.#step({ type: 'arrived', lane: 'data', bytes });
  }

  #step(input: HandshakeInput): void {
    if (this.#ended) return;
    if (this.#handshake !== undefined) this.#run(this.#handshake.step(input));
    else if (input.type === 'arrived') this.#hold(input.bytes);
  }

  /**
   * The channel may be open on the other side before we learn that it is open here. By then the other end can
   * only have sent its hello, and its proof if it has our hello.
   */
  #hold(bytes: Uint8Array): void {
    const most = this.#isHelloTaken ? 2 : 1;
    if (this.#early.length >= most || bytes.length > handshakeBytesMax) this.#refuse('early-frame');
    else this.#early.push(bytes.slice());
  }

  #run(effects: readonly HandshakeEffect[]): void {
    for (const effect of effects) {
      switch (effect.type) {
        case 'say':
          this.carrier.sendHandshake(effect.bytes);
          break;
        case 'sign':
          void this.#sign(effect);
          break;
        case 'verify':
          void this.#verify(effect);
          break;
        case 'copy':
          this.#events.copied();
          break;
        case 'other-version':
          this.#events.otherVersion(effect.peer);
          break;
        case 'up':
          this.peer = effect.peer;
          this.carrier.up();
          this.#events.open(effect.peer);
          // The first frames leave before the page draws the new link.
          this.carrier.tick();
          break;
        case 'frame':
          if (effect.lane === 'control' && isReceipt(effect.bytes)) this.#receipted(effect.bytes);
          else this.#events.frame(effect.lane, effect.bytes);
          break;
        case 'refuse':
          this.#refuse(effect.reason);
          break;
      }
      if (this.#ended) return;
    }
  }

  async #sign({ message, theirKey }: Extract<HandshakeEffect, { type: 'sign' }>): Promise<void> {
    const { sign } = await this.#identity;
    const signature = await sign(message, theirKey).catch(() => undefined);
    this.#step({ type: 'signed', signature });
  }
  async #verify(effect: Extract<HandshakeEffect, { type: 'verify' }>): Promise<void> {
    const { verify } = await this.#identity;
    const holds = await verify(effect.deviceKey, effect.message, effect.signature).catch(() => false);
    this.#step({ type: 'verified', holds });
  }

  /** The mesh gets frames and counts what is wrong with them; the link itself handles receipts. */
  #receipted(frame: Uint8Array): void {
    if (!this.carrier.receipted(frame)) this.#events.misreceipted();
  }

  #refuse(reason: LinkRefusal): void {
    this.#events.refused(reason);
    if (reason === 'other-version' || reason === 'ourselves')
      this.#lingering = { reason, untilMs: performance.now() + lingerMs };
    else this.carrier.close(`refused: ${reason}`);
  }
}
