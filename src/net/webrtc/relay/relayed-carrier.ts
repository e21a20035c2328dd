/**
 * The upper half of one relayed link: the key exchange, and the two lanes as the handshake and the mesh
 * expect them. Its tunnel (tunnels.ts) encrypts and carries what it is given at once. So the data lane waits
 * here: for receipts, as on a direct link, and while the server asks for a pause. The control lane never
 * waits, and heartbeats are behind one window of data at most.
 */
import { assert, assertNever } from '../../../base/assert.ts';
import { toHex, utf8 } from '../../../base/bytes.ts';
import { encodeReceipt, Receipts, relayedReceiptBytesMin } from '../../receipts.ts';
import { SendQueue } from '../../send-queue.ts';
import type { KeyShare } from '../../signals.ts';
import type { Lane, LinkId } from '../../transport.ts';
import type { Carrier, CarrierEvents } from '../carrier.ts';
import type { Binding } from '../channel-binding.ts';
import { KeyExchange, type Agreed } from './key-exchange.ts';
import type { LinkRecord } from './records.ts';
import type { TunnelCommand, TunnelEvent } from './tunnel-messages.ts';

/**
 * What may be under way on one link. The server holds it for a slow receiver, and holds that of
 * four links before it drops a frame. With 100 ms there and back it is 1.3 MB a second.
 */
const underWayBytesMax = 128 * 1024;
/** A link counts as slowed this long after a pause, since the next one follows within a moment. */
const slowedMs = 3_000;

export interface RelayedCarrierConfig {
  readonly self: LinkId;
  readonly topic: string;
  readonly peer: LinkId;
  readonly dial: string;
  readonly urls: readonly string[];
  /** The key in the other end's offer; undefined if we dial. */
  readonly offered: string | undefined;
}

export interface RelayedCarrierEvents extends CarrierEvents {
  readonly signal: (share: KeyShare) => void;
  /** Something to count. `closed` follows. */
  readonly refused: (reason: string) => void;
}

/** The room of a space's relayed links. */
export async function relayRoomOf(topic: string): Promise<string> {
  return toHex(new Uint8Array(await crypto.subtle.digest('SHA-256', utf8(`peerloom/relay-room/${topic}`))));
}

export class RelayedCarrier implements Carrier {
  readonly dial: string;
  readonly initiator: boolean;
  readonly #config: RelayedCarrierConfig;
  readonly #events: RelayedCarrierEvents;
  readonly #command: (command: TunnelCommand) => void;
  readonly #queue: SendQueue;
  readonly #receipts = new Receipts(relayedReceiptBytesMin);
  #exchange: KeyExchange | undefined;
  #agreed: Agreed | undefined;
  #state: 'keys' | 'offered' | 'tunnel' | 'open' | 'up' | 'closed' = 'keys';
  #pausedUntilMs = -Infinity;

  constructor(
    config: RelayedCarrierConfig,
    events: RelayedCarrierEvents,
    command: (command: TunnelCommand) => void,
  ) {
    this.dial = config.dial;
    this.initiator = config.offered === undefined;
    this.#config = config;
    this.#events = events;
    this.#command = command;
    this.#queue = new SendQueue({
      // Nothing is lost while the link lives, so what is not receipted is still in some buffer.
      bufferedBytes: () => this.#queue.window.underWayBytes,
      put: bytes => {
        if (this.isPaused || this.#queue.window.underWayBytes >= underWayBytesMax) return false;
        this.#put({ kind: 'data', bytes });
        return true;
      },
      drained: events.drained,
    });
    this.#attempt(this.#begin());
  }

  get isOpen(): boolean {
    return this.#state === 'open' || this.#state === 'up';
  }
  /** The server has asked us to send only what cannot wait. */
  get isPaused(): boolean {
    return performance.now() < this.#pausedUntilMs;
  }
  /** The server's limits have held this link up a moment ago. */
  get isSlowed(): boolean {
    return performance.now() < this.#pausedUntilMs + slowedMs;
  }

  /** The key in the answer to our offer. False if we expect none. */
  answered(key: string): boolean {
    if (this.#state !== 'offered') return false;
    this.#attempt(this.#agree(key));
    return true;
  }

  /** A port for the commit Worker: frames that it posts there leave at once. */
  lendOutbox(): MessagePort {
    const { port1, port2 } = new MessageChannel();
    this.#command({ type: 'outbox', port: port1 });
    return port2;
  }

  // ── Carrier ───────────────────────────────────────────────────────────────────────────────────────────────

  binding(): Binding {
    assert(this.#agreed !== undefined, 'an open link has keys');
    return { ok: true, local: this.#agreed.local, remote: this.#agreed.remote };
  }
  sendHandshake(bytes: Uint8Array): void {
    this.#put({ kind: 'data', bytes });
    this.#queue.window.put(bytes.length, performance.now());
  }
  up(): void {
    if (this.#state === 'open') this.#state = 'up';
  }
  send(lane: Lane, frames: readonly Uint8Array[]): boolean {
    if (!this.isOpen) return false;
    if (lane === 'data') return this.#queue.push(frames, performance.now());
    for (const bytes of frames) this.#put({ kind: 'control', bytes });
    return true;
  }
  receipted(frame: Uint8Array): boolean {
    return this.#queue.receipted(frame, performance.now());
  }
  discardQueue(): void {
    this.#queue.discard();
  }
  tick(): void {
    if (!this.isOpen) return;
    this.#queue.pump(performance.now());
    this.#receipt(true);
  }

  /**
   * When a direct link takes over, the other end is about to see that too. A goodbye might reach it first,
   * and would mean that we have left.
   */
  close(reason: string): void {
    if (this.#state === 'closed') return;
    this.#state = 'closed';
    this.#queue.close();
    this.#command({ type: 'close', saysGoodbye: reason !== 'direct' });
    this.#events.closed(reason);
  }

  // ── The tunnel ────────────────────────────────────────────────────────────────────────────────────────────

  received(event: TunnelEvent): void {
    switch (event.type) {
      case 'listening':
        // Not sooner: the dialler's first record follows the answer.
        if (!this.initiator && this.#exchange !== undefined)
          this.#events.signal({ type: 'relay-answer', key: this.#exchange.share });
        break;
      case 'opened':
        this.#state = 'open';
        this.#events.open();
        break;
      case 'record': {
        const { kind, bytes } = event.record;
        if (kind === 'data') {
          this.#receipts.came(bytes.length);
          this.#receipt();
        }
        this.#events.frame(kind === 'control' ? 'control' : 'data', bytes);
        break;
      }
      case 'pause':
        this.#pausedUntilMs = performance.now() + event.forMs;
        break;
      case 'closed':
        if (event.reason === 'relay-off' || event.reason === 'broken-record')
          this.#events.refused(`relay: ${event.reason}`);
        this.close(event.reason);
        break;
      default:
        assertNever(event);
    }
  }

  #put(record: LinkRecord): void {
    this.#command({ type: 'send', record });
  }

  #receipt(resting = false): void {
    const total = this.#state === 'up' ? this.#receipts.due(performance.now(), resting) : undefined;
    if (total !== undefined) this.#put({ kind: 'control', bytes: encodeReceipt(total) });
  }

  // ── Keys ──────────────────────────────────────────────────────────────────────────────────────────────────

  async #begin(): Promise<void> {
    this.#exchange = await KeyExchange.begin();
    if (this.#state === 'closed') return;
    const { offered } = this.#config;
    if (offered !== undefined) return this.#agree(offered);
    this.#state = 'offered';
    this.#events.signal({ type: 'relay-offer', key: this.#exchange.share });
  }

  async #agree(theirs: string): Promise<void> {
    assert(this.#exchange !== undefined, 'our key is drawn first');
    this.#state = 'tunnel';
    const { self, topic, urls } = this.#config;
    const { initiator } = this;
    const [agreed, room] = await Promise.all([this.#exchange.finish(theirs, initiator), relayRoomOf(topic)]);
    this.#agreed = agreed;
    if (this.#isClosed()) return;
    this.#command({ type: 'open', config: { self, room, initiator, urls, keys: agreed.keys } });
  }

  #isClosed(): boolean {
    return this.#state === 'closed';
  }

  #attempt(work: Promise<void>): void {
    work.catch(() => {
      this.#events.refused('relay: no key');
      this.close('refused: no key');
    });
  }
}
