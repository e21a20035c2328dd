/**
 * A tunnel: the two lanes of a link, encrypted, on a pipe. The data lane waits for receipts, as on a direct link,
 * and while the server asks for a pause. The control lane never waits, so heartbeats are behind one window of
 * data at most.
 *
 * A tunnel whose pipe has closed falls silent, like a direct link whose line is cut.
 */
import { assert } from '../../../base/assert.ts';
import { frameBytesMax } from '../../../base/limits.ts';
import { encodeReceipt, Receipts } from '../../receipts.ts';
import { SendQueue } from '../../send-queue.ts';
import type { Lane } from '../../transport.ts';
import type { Carrier, CarrierEvents } from '../carrier.ts';
import type { Binding } from '../channel-binding.ts';
import { Cipher, KeyExchange, type Agreed } from './keys.ts';
import {
  decodeRecords,
  dialOf,
  encodeRecords,
  encodeResent,
  encodeTunnelMessage,
  type LinkRecord,
  type Offer,
  type Resent,
  type TunnelMessage,
} from './messages.ts';
import type { Pipe } from './pipe.ts';

/**
 * What may be under way on one link. The server holds it for a slow receiver, and holds that of
 * four links before it drops a frame. With 100 ms there and back it is 1.3 MB a second.
 */
const underWayBytesMax = 128 * 1024;
/**
 * At first the server carries only so much, since a direct link will most likely take over (NET174). The allowance
 * grows meanwhile, so that the receiver of a long answer sees progress and asks nobody else.
 */
export const firstAllowance = { forMs: 3_000, bytes: 192 * 1024, bytesPerMs: 64 };
/** A link counts as slowed this long after a pause, since the next one follows within a moment. */
const slowedMs = 3_000;
/** Before it has our proof, the other end sends its hello, its proof and perhaps a goodbye. */
const earlyMessagesMax = 3;

export interface TunnelConfig {
  readonly pipe: Pipe;
  /** Undefined if we offer. */
  readonly offer: Offer | undefined;
  /** The space's authentication key. */
  readonly secret: Promise<Uint8Array>;
  /** Something to count. `closed` follows. */
  readonly refused: (reason: string) => void;
}

/** `moved`: a direct link has taken over. The tunnel sends nothing, and still delivers what was under way. */
type State = 'offering' | 'agreeing' | 'open' | 'up' | 'moved' | 'closed';

export class Tunnel implements Carrier {
  readonly initiator: boolean;
  readonly pipe: Pipe;
  /** Empty until our offer has left. */
  dial = '';
  /** It stays true when the tunnel is closed. */
  hasMoved = false;
  /** When our offer or our answer left. */
  begunMs = Infinity;
  readonly #config: TunnelConfig;
  readonly #events: CarrierEvents;
  readonly #exchange = KeyExchange.begin();
  readonly #queue: SendQueue;
  readonly #receipts = new Receipts();
  #state: State;
  #agreed: Agreed | undefined;
  #upMs = Infinity;
  /** What has come while the keys were derived. */
  readonly #early: Uint8Array[] = [];
  /** The records of this turn. They leave as one message, since the server charges for each. */
  #leaving: LinkRecord[] = [];
  #leavingBytes = 0;
  #sentFrames = 0;
  #sentBytes = 0;
  /** `endBytes`: the total that receipts a frame. */
  #unreceipted: (Resent & { readonly endBytes: number })[] = [];
  /** Data frames that have come in the pipe. */
  #pipedFrames = 0;
  /** Data frames that were delivered, from the pipe or from the direct link. Each is delivered once, in order. */
  #deliveredFrames = 0;

  constructor(config: TunnelConfig, events: CarrierEvents) {
    const { offer } = config;
    this.initiator = offer === undefined;
    this.pipe = config.pipe;
    this.#config = config;
    this.#events = events;
    this.#state = offer === undefined ? 'offering' : 'agreeing';
    this.#queue = new SendQueue({
      // Nothing is lost while the pipe is open, so what is not receipted is still in some buffer.
      bufferedBytes: () => this.#queue.window.underWayBytes,
      put: frame => this.#putData(frame),
      drained: events.drained,
    });
    this.#attempt(offer === undefined ? this.#offer() : this.#answer(offer));
  }

  get isOpen(): boolean {
    return this.#state === 'open' || this.#state === 'up';
  }
  get isOffering(): boolean {
    return this.#state === 'offering';
  }
  /** The server's limits have held this link up a moment ago. */
  get isSlowed(): boolean {
    return performance.now() < this.pipe.pausedUntilMs() + slowedMs;
  }

  // ── Carrier ───────────────────────────────────────────────────────────────────────────────────────────────

  binding(): Binding {
    assert(this.#agreed !== undefined, 'an open tunnel has keys');
    return { ok: true, local: this.#agreed.local, remote: this.#agreed.remote };
  }
  sendHandshake(bytes: Uint8Array): void {
    this.#put({ kind: 'handshake', bytes });
    this.#flush();
  }
  up(): void {
    this.#state = 'up';
    this.#upMs = performance.now();
  }
  send(lane: Lane, frames: readonly Uint8Array[]): boolean {
    if (!this.isOpen) return false;
    if (lane === 'data') return this.#queue.push(frames, performance.now());
    for (const bytes of frames) this.#put({ kind: 'control', bytes });
    return true;
  }
  receipted(frame: Uint8Array): boolean {
    const isHonest = this.#queue.receipted(frame, performance.now());
    const receiptedBytes = this.#sentBytes - this.#queue.window.underWayBytes;
    this.#unreceipted = this.#unreceipted.filter(({ endBytes }) => endBytes > receiptedBytes);
    return isHonest;
  }
  discardQueue(): void {
    this.#queue.discard();
  }
  tick(): void {
    if (!this.isOpen) return;
    this.#queue.pump(performance.now());
    this.#receipt(true);
    this.#flush();
  }

  /** If a direct link has made this attempt needless, a goodbye might reach the other end first and end that link. */
  close(reason: string): void {
    this.#end(reason, reason === 'direct' ? undefined : 'goodbye');
  }
  #end(reason: string, last: 'goodbye' | 'broken' | undefined): void {
    if (this.#state === 'closed') return;
    if (this.#agreed !== undefined && last !== undefined) this.#put({ kind: last, bytes: new Uint8Array() });
    this.#flush();
    this.#state = 'closed';
    this.#queue.close();
    this.#events.closed(reason);
  }

  // ── To a direct link ──────────────────────────────────────────────────────────────────────────────────────

  /** The pipe may close at any moment, so all that has no receipt is sent again, ahead of what still waits. */
  moveTo(direct: SendQueue): void {
    this.#flush();
    this.#state = 'moved';
    this.hasMoved = true;
    this.#queue.moveTo(direct, this.#unreceipted.splice(0).map(encodeResent), performance.now());
  }

  /** A data frame has come, in the pipe or on the direct link. */
  deliver({ number, frame }: Resent): void {
    if (number !== this.#deliveredFrames) return;
    this.#deliveredFrames++;
    this.#events.frame('data', frame);
  }

  // ── Sending ───────────────────────────────────────────────────────────────────────────────────────────────

  #putData(frame: Uint8Array): boolean {
    const nowMs = performance.now();
    const endBytes = this.#sentBytes + frame.length;
    const ageMs = nowMs - this.#upMs;
    const isLimited = this.pipe.route === 'relayed' && ageMs < firstAllowance.forMs;
    if (isLimited && endBytes > firstAllowance.bytes + ageMs * firstAllowance.bytesPerMs) return false;
    if (nowMs < this.pipe.pausedUntilMs() || this.#queue.window.underWayBytes >= underWayBytesMax)
      return false;
    this.#sentBytes = endBytes;
    this.#unreceipted.push({ number: this.#sentFrames++, frame, endBytes });
    this.#put({ kind: 'data', bytes: frame });
    return true;
  }

  #put(record: LinkRecord): void {
    if (this.#leaving.push(record) === 1) queueMicrotask(() => this.#flush());
    this.#leavingBytes += record.bytes.length;
    if (this.#leavingBytes >= frameBytesMax) this.#flush();
  }

  #flush(): void {
    if (this.#agreed === undefined || this.#leaving.length === 0) return;
    const encrypted = this.#agreed.sending.encrypt(encodeRecords(this.#leaving));
    this.#leaving = [];
    this.#leavingBytes = 0;
    this.#say({ type: 'records', dial: this.dial, encrypted });
  }

  #say(message: TunnelMessage): void {
    this.pipe.send(encodeTunnelMessage(message));
  }

  #receipt(resting = false): void {
    const total = this.#state === 'up' ? this.#receipts.due(performance.now(), resting) : undefined;
    if (total !== undefined) this.#put({ kind: 'control', bytes: encodeReceipt(total) });
  }

  // ── Receiving ─────────────────────────────────────────────────────────────────────────────────────────────

  /** A message that names this tunnel. */
  received(message: Exclude<TunnelMessage, Offer>): void {
    if (message.type === 'answer') {
      if (this.#state === 'offering') this.#attempt(this.#accept(message.key));
    } else if (this.#agreed !== undefined) this.#read(this.#agreed.receiving, message.encrypted);
    else if (this.#early.push(message.encrypted) > earlyMessagesMax) this.#refuse('early');
  }

  #read(cipher: Cipher, encrypted: Uint8Array): void {
    const plain = cipher.decrypt(encrypted);
    const records = plain && decodeRecords(plain);
    if (records?.ok === true) {
      for (const record of records.value) this.#obey(record);
      // The answers must not wait behind the microtasks that draw what has come.
      this.#flush();
    } else if (this.isOpen) {
      this.#config.refused('tunnel: broken-record');
      this.#end('broken-record', 'broken');
    }
  }

  #obey({ kind, bytes }: LinkRecord): void {
    if (kind === 'data') {
      this.#receipts.came(bytes.length);
      this.#receipt();
      this.deliver({ number: this.#pipedFrames++, frame: bytes });
    } else if (kind === 'control') this.#events.frame('control', bytes);
    else if (kind === 'handshake') this.#events.frame('data', bytes);
    // Once it has moved, the direct link reports the end.
    else if (this.isOpen) this.#end(kind === 'goodbye' ? 'goodbye' : 'connection failed', undefined);
  }

  // ── Keys ──────────────────────────────────────────────────────────────────────────────────────────────────

  async #offer(): Promise<void> {
    const { secret } = this.#config;
    const [{ publicKey: key }, hello] = await Promise.all([this.#exchange, this.#events.takeHello()]);
    const cipher = new Cipher(await secret, 'offer', key);
    if (this.#state === 'closed') return;
    this.dial = dialOf(key);
    this.begunMs = performance.now();
    this.#say({ type: 'offer', key, hello: cipher.encrypt(hello) });
  }

  async #answer(offer: Offer): Promise<void> {
    const { secret } = this.#config;
    this.dial = dialOf(offer.key);
    const exchange = await this.#exchange;
    const agreed = await exchange.finish(offer.key, false, secret);
    const hello = new Cipher(await secret, 'offer', offer.key).decrypt(offer.hello);
    if (this.#state === 'closed') return;
    if (hello === undefined) {
      this.#refuse('offer');
      return;
    }
    this.begunMs = performance.now();
    this.#say({ type: 'answer', dial: this.dial, key: exchange.publicKey });
    this.#open(agreed);
    this.#events.frame('data', hello);
  }

  async #accept(key: Uint8Array): Promise<void> {
    this.#state = 'agreeing';
    const agreed = await (await this.#exchange).finish(key, true, this.#config.secret);
    this.#open(agreed);
    for (const encrypted of this.#early.splice(0)) this.#read(agreed.receiving, encrypted);
  }

  #open(agreed: Agreed): void {
    if (this.#state === 'closed') return;
    this.#agreed = agreed;
    this.#state = 'open';
    this.#events.open();
  }

  /** WebCrypto rejects with a `DOMException` if it lacks X25519, or if the other end's key is of small order. */
  #attempt(work: Promise<void>): void {
    work.catch((error: unknown) => {
      this.#refuse('no key');
      if (!(error instanceof DOMException)) throw error;
    });
  }

  #refuse(reason: string): void {
    this.#config.refused(`tunnel: ${reason}`);
    this.close(`refused: ${reason}`);
  }
}
