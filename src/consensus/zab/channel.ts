/**
 * What Zab takes for granted: a link between two servers that keeps the order and loses nothing but
 * its end. Messages go in numbered frames; what is not acknowledged is sent again, what comes early
 * waits.
 */
import type { ChannelMessage, Frame } from './messages.ts';

/** Frames that may be under way. */
const windowFrames = 16;
/** A server that lags by more is better off if it begins again, from its log. */
const queueMax = 64 * 1024;
/**
 * When to send a frame without messages, as an acknowledgement or a heartbeat. `owed`: if something came
 * since the last frame.
 */
export type Empty = 'always' | 'owed' | 'never';
/** The retransmission timeout. It doubles with each retry, up to a limit. */
const patienceTicks = 2;
const patienceTicksMax = 8;

interface Sent {
  readonly number: number;
  readonly messages: readonly ChannelMessage[];
  dueTick: number;
  patience: number;
}

export class Channel {
  /** The number that the leader gave this channel. */
  readonly number: number;
  heardAtTick: number;
  /** The last round of heartbeats that came from the other side. */
  round = 0;
  #queue: ChannelMessage[] = [];
  #sent: Sent[] = [];
  #numbers = 0;
  #got = 0;
  readonly #early = new Map<number, readonly ChannelMessage[]>();
  /** Something came since anything was sent. */
  #owes = false;

  constructor(number: number, tick: number) {
    this.number = number;
    this.heardAtTick = tick;
  }
  /** Whether everything that was sent is acknowledged. */
  get isIdle(): boolean {
    return this.#queue.length === 0 && this.#sent.length === 0;
  }

  get isOverfull(): boolean {
    return this.#queue.length > queueMax;
  }

  send(message: ChannelMessage): void {
    const last = this.#queue.at(-1)?.type;
    // Acknowledgements and commits are cumulative, so a later one replaces the one before.
    if (last === message.type && (last === 'ack' || last === 'commit')) this.#queue.pop();
    this.#queue.push(message);
  }
  /** `limit`: the longest beginning that fits into a frame. */
  take(
    tick: number,
    round: number,
    limit: (messages: readonly ChannelMessage[]) => number,
    empty: Empty,
  ): readonly Frame[] {
    const frame = (number: number, messages: readonly ChannelMessage[]): Frame => ({
      type: 'frame',
      channel: this.number,
      number,
      got: this.#got,
      round,
      messages,
    });
    const frames: Frame[] = [];
    for (const sent of this.#sent) {
      if (sent.dueTick > tick) continue;
      sent.patience = Math.min(2 * sent.patience, patienceTicksMax);
      sent.dueTick = tick + sent.patience;
      frames.push(frame(sent.number, sent.messages));
    }
    while (this.#queue.length > 0 && this.#sent.length < windowFrames) {
      const messages = this.#queue.splice(0, limit(this.#queue));
      const number = ++this.#numbers;
      this.#sent.push({ number, messages, dueTick: tick + patienceTicks, patience: patienceTicks });
      frames.push(frame(number, messages));
    }
    const isWanted = empty === 'always' || (empty === 'owed' && this.#owes);
    if (frames.length === 0 && isWanted) frames.push(frame(0, []));
    if (frames.length > 0) this.#owes = false;
    return frames;
  }
  /** Returns the messages that can now be delivered, in order. */
  receive(tick: number, { number, got, round, messages }: Frame): readonly ChannelMessage[] {
    this.heardAtTick = tick;
    if (round > this.round) {
      this.round = round;
      this.#owes = true;
    }
    const oldest = this.#sent[0]?.number ?? Infinity;
    if (got <= this.#numbers && oldest <= got) this.#sent = this.#sent.filter(sent => sent.number > got);
    if (number === 0) return [];
    this.#owes = true;
    if (number === this.#got + 1 && this.#early.size === 0) {
      this.#got = number;
      return messages;
    }
    if (number > this.#got && number <= this.#got + windowFrames) this.#early.set(number, messages);
    const read: ChannelMessage[] = [];
    for (;;) {
      const next = this.#early.get(this.#got + 1);
      if (next === undefined) return read;
      this.#early.delete(++this.#got);
      read.push(...next);
    }
  }
}
