/**
 * The lifecycle of one WebSocket on the relay. It must join within seconds, and may then send signals, frames
 * and pings. The relay tells it what it did wrong, and drops it if it keeps doing so, falls silent, or does
 * not read. Nothing that arrives here may throw: a relay that one malformed frame can stop is a relay that
 * anybody can stop.
 */
import type { RawData, WebSocket } from 'ws';
import { assertNever } from '../src/base/assert.ts';
import { fromBase64Url, toBase64Url } from '../src/base/bytes.ts';
import { retryAfterMsMax } from '../src/base/limits.ts';
import { TokenBucket } from '../src/base/token-buckets.ts';
import {
  decodeClientMessage,
  encodeServerMessage,
  type ClientMessage,
  type RefusedReason,
  type ServerMessage,
} from '../src/net/signaling.ts';
import type { Admission } from './admission.ts';
import type { Metrics } from './limits/metrics.ts';
import type { FrameBuckets } from './limits/frame-buckets.ts';
import { iceRenewMs, type IceServers } from './ice-servers.ts';
import type { ServerLimits } from './limits/limits.mjs';
import type { Member, Rooms, Occupant } from './rooms.ts';
import type { MailboxHost } from './server.ts';
import { obeyTopicMessage } from './y-webrtc/client.ts';
import { decodeTopicMessage } from './y-webrtc/messages.ts';
import type { Topics } from './y-webrtc/topics.ts';

/**
 * A socket is dropped after this many messages that are malformed, misplaced or too fast: a bug
 * repeats itself, an accident does not.
 */
export const faultsMax = 5;
/** A socket counts as gone after this many unanswered pings in a row. */
const missedPingsMax = 2;
/** Requests to the mailboxes that may wait on one socket. A device asks once for each new link at most. */
const mailboxRequestsMax = 16;
/** What the shortest message costs in a bucket: to parse it and pass it on is not free. */
const messageBytesMin = 1024;

/** WebSocket close codes (RFC 6455, section 7.4.1). */
const closeNormal = 1000;
const closePolicy = 1008;

/** Refusals after which the socket stays open, unless they repeat. */
type Fault = 'malformed' | 'not-joined' | 'too-fast';

const limitReasons = new Set<RefusedReason>(['server-full', 'room-full', 'too-fast']);

/** A wait as the protocol allows it. */
const patience = (waitMs: number): number => Math.min(Math.ceil(waitMs), retryAfterMsMax);

export interface Watcher {
  /** Must not throw. */
  sendText(text: string): void;
}

/** The sockets that watch a mailbox instead of joining a room (mailboxes/watchers.ts). */
export interface MailboxWatchers {
  /** False if `text` is no request to watch. */
  receive(watcher: Watcher, text: string): boolean;
  leave(watcher: Watcher): void;
}

/** What all sockets share. */
export interface RelaySettings {
  /** Undefined without mailboxes. */
  readonly mailboxes?: Pick<MailboxHost, 'watchers' | 'answerSocket'> | undefined;
  readonly rooms: Rooms;
  /** Undefined if y-webrtc's protocol is switched off. */
  readonly topics: Topics | undefined;
  readonly metrics: Metrics;
  readonly limits: ServerLimits;
  readonly admission: Admission;
  /** Undefined if the operator lets no frames through. */
  readonly frames: FrameBuckets | undefined;
  readonly ice: IceServers;
  /** Monotonic. */
  readonly nowMs: () => number;
  /** Milliseconds since 1970, to tell when credentials expire. */
  readonly wallMs: () => number;
}

/** Who has the socket. */
export interface Caller {
  /** The key for limits per address. */
  readonly address: string;
  readonly host: string | undefined;
  /** It came by a path where only y-webrtc's protocol is spoken. */
  readonly topicsOnly: boolean;
  /** False if the server's mailboxes are not for this caller. */
  readonly mayAskMailboxes: boolean;
}

export class RelaySocket implements Member {
  readonly #socket: WebSocket;
  readonly #caller: Caller;
  readonly #settings: RelaySettings;
  readonly #bytes = new TokenBucket();
  #frameBytes: TokenBucket | undefined;
  #joinTimer: NodeJS.Timeout | undefined;
  #iceRenewAtMs = Infinity;
  #occupant: Occupant | undefined;
  #usesTopics: boolean;
  #faults = 0;
  #missedPings = 0;
  /** Settles when all requests to the mailboxes have been answered, in order. */
  #mailboxAnswers: Promise<void> = Promise.resolve();
  #mailboxRequests = 0;

  constructor(socket: WebSocket, caller: Caller, settings: RelaySettings) {
    this.#socket = socket;
    this.#caller = caller;
    this.#settings = settings;
    this.#usesTopics = caller.topicsOnly;
    this.#joinTimer = setTimeout(() => {
      this.refuse('join-timeout');
    }, settings.limits.joinMs);
    socket.on('message', (data, isBinary) => {
      this.#received(data, isBinary);
    });
    socket.on('pong', () => (this.#missedPings = 0));
    // A frame that is too long, broken UTF-8, a reset: ws closes the socket itself, and 'close'
    // follows.
    socket.on('error', error => {
      settings.metrics.add('socketErrors', 'code' in error ? String(error.code) : error.name);
    });
    socket.on('close', () => {
      this.#left();
    });
  }

  get address(): string {
    return this.#caller.address;
  }

  send(message: ServerMessage): void {
    const { metrics, limits } = this.#settings;
    // A receiver that is slow loses a link before it loses its socket, and with it all links.
    if (message.type === 'frame' && this.#socket.bufferedAmount > 0.75 * limits.bufferedBytes) {
      metrics.add('framesDropped', 'slow receiver');
      return;
    }
    this.sendText(encodeServerMessage(message));
  }

  sendText(text: string): void {
    if (this.#socket.readyState !== this.#socket.OPEN) return;
    const { metrics, limits } = this.#settings;
    if (this.#socket.bufferedAmount > limits.bufferedBytes) {
      metrics.add('dropped', 'slow receiver');
      this.terminate();
      return;
    }
    this.#socket.send(text, error => {
      if (error) metrics.add('sendsFailed');
    });
  }

  /** Sends the reason, and when to come back if that is known, and closes the socket. */
  refuse(reason: RefusedReason, retryAfterMs?: number): void {
    const { admission, nowMs } = this.#settings;
    if (limitReasons.has(reason)) admission.noteRefusal(this.address, nowMs());
    this.#sendRefusal(reason, retryAfterMs);
    this.#left();
    this.#socket.close(reason === 'shutting-down' ? closeNormal : closePolicy, reason);
  }

  #sendRefusal(reason: RefusedReason, retryAfterMs?: number): void {
    this.#settings.metrics.add('refused', reason);
    this.send({ type: 'refused', reason, ...(retryAfterMs === undefined ? {} : { retryAfterMs }) });
  }

  /** Without a goodbye: for a socket that did not answer one. */
  terminate(): void {
    this.#left();
    this.#socket.terminate();
  }

  /** Called every `pingEveryMs`. */
  checkAlive(): void {
    if (this.#missedPings >= missedPingsMax) {
      this.#settings.metrics.add('dropped', 'silent');
      this.terminate();
      return;
    }
    if (this.#settings.nowMs() >= this.#iceRenewAtMs) this.#sendIce();
    this.#missedPings++;
    if (this.#socket.readyState === this.#socket.OPEN) this.#socket.ping();
  }

  #received(data: RawData, isBinary: boolean): void {
    // Frames that were on their way when the socket was refused.
    if (this.#socket.readyState !== this.#socket.OPEN) return;
    // Without a `binaryType` of our own, ws hands over each message as one Buffer.
    const bytes = data as Buffer;
    // Frames have buckets of their own, so a message is read before it is paid for.
    const decoded = isBinary
      ? { ok: false as const, reason: 'binary' }
      : decodeClientMessage(bytes.toString('utf8'));
    const isFrame = decoded.ok && decoded.value.type === 'frame';
    const waitMs = isFrame ? 0 : this.#tooFastMs(Math.max(bytes.length, messageBytesMin));
    if (waitMs > 0) {
      this.#fault('too-fast', waitMs);
      return;
    }
    if (this.#occupant === undefined && this.#receivedForTopics(bytes)) return;
    if (decoded.ok) {
      this.#obey(decoded.value, bytes.length);
      return;
    }
    if (this.#settings.mailboxes?.watchers.receive(this, bytes.toString('utf8')) === true) {
      clearTimeout(this.#joinTimer);
      return;
    }
    this.#settings.metrics.add('malformed', decoded.reason);
    this.#fault('malformed');
  }

  /** False if the socket speaks Peerloom's protocol, or may yet: its first `subscribe` decides. */
  #receivedForTopics(bytes: Buffer): boolean {
    const { topics, metrics } = this.#settings;
    if (topics === undefined) return false;
    const decoded = decodeTopicMessage(bytes.toString('utf8'));
    if (decoded.ok && decoded.value.type === 'subscribe') {
      this.#usesTopics = true;
      clearTimeout(this.#joinTimer);
    }
    if (!this.#usesTopics) return false;
    if (decoded.ok) obeyTopicMessage(decoded.value, this, topics, this.#settings);
    else {
      metrics.add('malformed', decoded.reason);
      this.#fault('malformed');
    }
    return true;
  }

  /** 0, or how long to wait until the buckets hold enough again. */
  #tooFastMs(bytes: number): number {
    const { admission, metrics, limits } = this.#settings;
    const nowMs = this.#settings.nowMs();
    const rate = { burst: limits.messageBytesBurst, perSecond: limits.messageBytesPerSecond };
    const ownMs = this.#bytes.take(rate, bytes, nowMs);
    if (ownMs > 0) {
      metrics.add('tooFast', 'socket');
      return ownMs;
    }
    const addressMs = admission.messageBytes.take(this.#caller.address, bytes, nowMs);
    if (addressMs > 0) metrics.add('tooFast', 'address');
    return addressMs;
  }

  #obey(message: ClientMessage, bytes: number): void {
    const { rooms, frames, metrics } = this.#settings;
    switch (message.type) {
      case 'join': {
        if (this.#occupant !== undefined) {
          this.refuse('already-joined');
          return;
        }
        this.#sendIce();
        if (frames === undefined) this.send({ type: 'refused', reason: 'relay-off' });
        const joined = rooms.join(message.topic, message.peer, this);
        if (!joined.ok) {
          this.refuse(joined.reason);
          return;
        }
        this.#occupant = joined.occupant;
        clearTimeout(this.#joinTimer);
        this.#joinTimer = undefined;
        metrics.add('joined');
        return;
      }
      case 'signal':
        if (this.#occupant === undefined) this.#fault('not-joined');
        else metrics.add(rooms.relay(this.#occupant, message.to, message.body) ? 'relayed' : 'nobodyThere');
        return;
      case 'frame':
        this.#relayFrame(message.to, message.body, bytes);
        return;
      case 'mailbox':
        if (this.#occupant === undefined) this.#fault('not-joined');
        else this.#askMailboxes(message.body);
        return;
      case 'ping':
        this.send({ type: 'pong' });
        return;
      default:
        assertNever(message);
    }
  }

  #askMailboxes(body: string): void {
    // To skip one would give its place in the order to the next answer.
    if (++this.#mailboxRequests > mailboxRequestsMax) {
      this.refuse('too-fast');
      return;
    }
    const mailboxes = this.#caller.mayAskMailboxes ? this.#settings.mailboxes : undefined;
    const request = fromBase64Url(body) ?? new Uint8Array();
    this.#mailboxAnswers = this.#mailboxAnswers.then(async () => {
      const answer = await mailboxes?.answerSocket(request, this.address);
      this.#mailboxRequests--;
      this.send({ type: 'mailbox', body: answer === undefined ? '' : toBase64Url(answer) });
    });
  }

  /** A refused frame is no fault of its sender, who cannot know what others take from a bucket. */
  #relayFrame(to: string, body: string, bytes: number): void {
    const { rooms, frames, metrics, nowMs } = this.#settings;
    const occupant = this.#occupant;
    if (frames === undefined || occupant === undefined) {
      if (occupant === undefined) this.#fault('not-joined');
      else this.#sendRefusal('relay-off');
      return;
    }
    const own = (this.#frameBytes ??= new TokenBucket());
    const verdict = frames.take(
      { own, topic: occupant.topic, address: this.#caller.address },
      bytes,
      nowMs(),
    );
    if (verdict.type === 'drop') {
      metrics.add('framesDropped', verdict.bucket);
      this.#sendRefusal('relay-full', patience(verdict.waitMs));
      return;
    }
    if (rooms.relay(occupant, to, body, 'frame')) {
      metrics.add('frames');
      metrics.add('frameBytes', '', bytes);
    } else metrics.add('framesDropped', 'nobody there');
    if (verdict.type === 'pause') {
      metrics.add('framesPaused', verdict.bucket);
      this.send({ type: 'pause', forMs: patience(verdict.waitMs) });
    }
  }

  #fault(reason: Fault, waitMs?: number): void {
    const retryAfterMs = waitMs === undefined ? undefined : patience(waitMs);
    if (++this.#faults >= faultsMax) this.refuse(reason, retryAfterMs);
    else this.#sendRefusal(reason, retryAfterMs);
  }

  #sendIce(): void {
    const { ice, nowMs, wallMs } = this.#settings;
    const servers = ice.for(this.#caller.host, wallMs());
    if (servers.length > 0) this.send({ type: 'ice', servers });
    this.#iceRenewAtMs = nowMs() + iceRenewMs;
  }

  #left(): void {
    clearTimeout(this.#joinTimer);
    this.#settings.topics?.leave(this);
    this.#settings.mailboxes?.watchers.leave(this);
    const occupant = this.#occupant;
    this.#occupant = undefined;
    if (occupant !== undefined) this.#settings.rooms.leave(occupant);
  }
}
