/**
 * One link is a simple-peer connection. Its own channel is the data lane. Beside it, a negotiated channel,
 * unordered and without retransmits, is the control lane. Two more, one for each direction, are the outbox
 * lane: the commit Worker gets their sending ends (outbox-lane.ts), and what arrives on them is data. Frames
 * go in and out here; the mesh handles messages, conditions and policy.
 *
 * We do not use simple-peer's stream: its `write` hides the buffer behind its own. And with its channel
 * alone, a 5 MiB paste would delay every heartbeat.
 */
import type SimplePeer from 'simple-peer';
import { controlBufferedBytesMax } from '../../base/limits.ts';
import type { Crypto } from '../../base/ports.ts';
import { firstWindowBytes } from '../flow-window.ts';
import { encodeReceipt, Receipts } from '../receipts.ts';
import { SendQueue } from '../send-queue.ts';
import { askToDial, SignalGate, type GateRefusal, type SignalData } from '../signals.ts';
import type { Lane } from '../transport.ts';
import type { Carrier, CarrierEvents } from './carrier.ts';
import { bindingOf, type Binding } from './channel-binding.ts';
import type { MakePeer } from './platform.ts';

/**
 * Both sides create it under this number. Nothing announces it, so simple-peer never sees it.
 * Firefox up to version 140 has only 256 outgoing streams, so all ids are below that.
 */
const controlChannelId = 100;
/** From the dialler, and to the dialler. */
const outboxChannelIds = [101, 102] as const;

/** A few bytes without a receipt hold nothing up. It is well below `overdueMs`. */
const restingReceiptEveryMs = 1000;

/** What we need from inside simple-peer: the connection, and its channel's buffer. */
interface PeerInternals {
  readonly _pc: RTCPeerConnection;
  readonly _channel: RTCDataChannel | null;
}

export interface PeerLinkConfig {
  /** The attempt's name: signals of another attempt are not for this link. */
  readonly dial: string;
  readonly initiator: boolean;
  readonly iceServers: RTCIceServer[];
  readonly makePeer: MakePeer;
}

export interface PeerLinkEvents extends CarrierEvents {
  readonly signal: (data: unknown) => void;
}

/**
 * False if the channel has died without reporting it yet: libdatachannel then throws. An event reports the
 * link's end later.
 */
function put(channel: RTCDataChannel, bytes: Uint8Array): boolean {
  try {
    channel.send(bytes as Uint8Array<ArrayBuffer>);
    return true;
  } catch {
    return false;
  }
}

export class PeerLink implements Carrier {
  readonly dial: string;
  readonly initiator: boolean;
  readonly queue: SendQueue;
  readonly #gate = new SignalGate();
  readonly #peer: SimplePeer.Instance & PeerInternals;
  readonly #control: RTCDataChannel;
  readonly #arriving: RTCDataChannel;
  readonly #events: PeerLinkEvents;
  readonly #receipts = new Receipts(restingReceiptEveryMs);
  #receipting = false;
  #open = false;
  #closed = false;

  constructor({ dial, initiator, iceServers, makePeer }: PeerLinkConfig, events: PeerLinkEvents) {
    this.dial = dial;
    this.initiator = initiator;
    this.#events = events;
    this.queue = new SendQueue({
      bufferedBytes: () => this.#peer._channel?.bufferedAmount ?? 0,
      put: frame => this.#peer._channel?.readyState === 'open' && put(this.#peer._channel, frame),
      drained: events.drained,
    });
    this.#peer = makePeer({ initiator, trickle: true, config: { iceServers } }) as SimplePeer.Instance &
      PeerInternals;
    // If the browser refuses to make a connection, the next line throws, and an error follows.
    this.#peer.on('error', () => undefined);
    this.#control = this.#peer._pc.createDataChannel('control', {
      negotiated: true,
      id: controlChannelId,
      ordered: false,
      maxRetransmits: 0,
    });
    this.#control.binaryType = 'arraybuffer';
    this.#control.onmessage = event => {
      if (event.data instanceof ArrayBuffer) events.frame('control', new Uint8Array(event.data));
    };
    const [fromDialler, toDialler] = outboxChannelIds;
    this.#arriving = this.#peer._pc.createDataChannel('outbox', {
      negotiated: true,
      id: initiator ? toDialler : fromDialler,
    });
    this.#arriving.binaryType = 'arraybuffer';
    this.#arriving.onmessage = event => {
      if (event.data instanceof ArrayBuffer) events.frame('data', new Uint8Array(event.data));
    };
    this.#peer.on('signal', data => {
      events.signal(data);
    });
    this.#peer.on('connect', () => {
      this.#opened();
    });
    this.#peer.on('data', (data: Uint8Array) => {
      this.#receipts.came(data.byteLength);
      this.#receipt();
      events.frame('data', new Uint8Array(data.buffer, data.byteOffset, data.byteLength));
    });
    this.#peer.on('error', error => {
      // If the other side closes, we see an error of the channel or its end, whichever is reported
      // first.
      const closedThere = (error as { readonly code?: unknown }).code === 'ERR_DATA_CHANNEL';
      this.close(closedThere ? 'goodbye' : 'connection failed');
    });
    this.#peer.on('close', () => {
      this.close('goodbye');
    });
  }

  get isOpen(): boolean {
    return this.#open && !this.#closed;
  }

  /** ICE has found a way to the other end, whether or not the channels are open yet. */
  get hasWay(): boolean {
    return /^co(?:nnected|mpleted)$/.test(this.connection.iceConnectionState);
  }

  binding(crypto: Pick<Crypto, 'sha256'>): Binding {
    return bindingOf(this.connection, crypto);
  }

  /** To read its descriptions. */
  get connection(): RTCPeerConnection {
    return this.#peer._pc;
  }

  /**
   * Undefined if the connection has got the signal. A signal that names no certificate, or a new
   * one, ends the link.
   */
  signal(data: SignalData): GateRefusal | undefined {
    if (this.#closed || data === askToDial) return undefined;
    const refused = this.#gate.refuses(data);
    if (refused === undefined) this.#peer.signal(data as SimplePeer.SignalData);
    else if (refused !== 'too-many') this.close(`refused: ${refused}`);
    return refused;
  }

  /**
   * The unused sending end of the outbox lane, which can be transferred in this very turn. Works
   * once; undefined if the link is closed.
   */
  lendOutbox(): RTCDataChannel | undefined {
    if (this.#closed) return undefined;
    const [fromDialler, toDialler] = outboxChannelIds;
    const id = this.initiator ? fromDialler : toDialler;
    return this.#peer._pc.createDataChannel('outbox', { negotiated: true, id });
  }

  sendHandshake(bytes: Uint8Array<ArrayBuffer>): void {
    const channel = this.#peer._channel;
    if (channel?.readyState === 'open' && put(channel, bytes))
      this.queue.window.put(bytes.length, performance.now());
  }

  up(): void {
    this.#receipting = true;
  }

  receipted(frame: Uint8Array): boolean {
    return this.queue.receipted(frame, performance.now());
  }

  #opened(): void {
    const channel = this.#peer._channel;
    if (channel === null || this.#closed) return;
    this.#open = true;
    // Needed for an end that sends no receipts.
    channel.bufferedAmountLowThreshold = firstWindowBytes / 4;
    channel.addEventListener('bufferedamountlow', () => {
      this.queue.pump(performance.now());
    });
    this.#events.open();
  }

  send(lane: Lane, frames: readonly Uint8Array[]): boolean {
    if (!this.isOpen) return false;
    if (lane === 'control') return this.#sendControl(frames);
    return this.queue.push(frames, performance.now());
  }

  /** This lane may lose frames: what does not fit now is dropped rather than delayed. */
  #sendControl(frames: readonly Uint8Array[]): boolean {
    if (this.#control.readyState !== 'open' || this.#control.bufferedAmount > controlBufferedBytesMax)
      return false;
    return frames.every(frame => put(this.#control, frame));
  }

  /** Sends the other end a receipt, if that is due. */
  #receipt(resting = false): void {
    const total = this.#receipting ? this.#receipts.due(performance.now(), resting) : undefined;
    if (total !== undefined) this.#sendControl([encodeReceipt(total)]);
  }

  tick(): void {
    if (!this.isOpen) return;
    this.queue.pump(performance.now());
    this.#receipt(true);
  }

  discardQueue(): void {
    this.queue.discard();
  }

  /**
   * `pc.close()` reaches the other side in tens of milliseconds; a page that just vanishes notifies nobody.
   */
  close(reason: string): void {
    if (this.#closed) return;
    this.#closed = true;
    this.queue.close();
    this.#control.onmessage = null;
    this.#arriving.onmessage = null;
    this.#peer.destroy();
    this.#events.closed(reason);
  }
}
