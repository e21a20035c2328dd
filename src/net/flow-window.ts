/**
 * How much of the data lane may be under way: bytes that we have put into the channel and that the other end
 * has not receipted.
 *
 * What the channel shows as buffered is not enough: that is only what SCTP has not sent yet. It does not show
 * what SCTP has sent and the network has not delivered, and SCTP's congestion window grows until something is
 * lost. On a line of 1 Mbit/s a heartbeat then waits six seconds behind what has gathered there. So the other
 * end reports on the control lane how much has come (receipts.ts). We limit what is under way to what the
 * line delivers in its own delay plus `channelAheadMs`:
 *
 *     rate    = receipted in a span ÷ time, smoothed
 *     nearest = least time from put to receipt since the lane last rested
 *     window  = rate × (nearest + channelAheadMs), within bounds
 *
 * The window affects the rate, and so it settles. If less is under way than the line holds, rate = window ÷
 * round trip, and the window grows by (nearest + channelAheadMs) ÷ round trip. If more is under way, the rate
 * is the line's, and what queues up on it takes `channelAheadMs`. That is the aim of LEDBAT (RFC 6817) with
 * the arithmetic of BBR (Cardwell et al., "BBR: Congestion-Based Congestion Control", 2016, samples that the
 * application limited included). SCTP's own congestion control stays below it.
 *
 * Until a peer has sent a receipt, its channel may show at most `firstWindowBytes` as buffered. A receipt may
 * be lost, even the last one. If none has come for `overdueMs` plus the time that a window takes, although
 * the channel is empty, we write off what is under way.
 *
 * It is pure: the caller passes the time in, which must not go backwards.
 */
import { channelAheadMs, channelBufferedBytesMax, channelBufferedBytesMin } from '../base/limits.ts';

/**
 * The window before anything was measured: half a second on the slowest link that still counts as
 * broadband, 1 Mbit/s.
 */
export const firstWindowBytes = 64 * 1024;
/** Longer than any silence on a line that is neither dead nor very slow. */
export const overdueMs = 2_000;
/** In a shorter span, a burst would look like the rate of the line. */
const spanMs = 100;
/**
 * After a pause this long we measure the line afresh. It is longer than the pauses between messages
 * of one transfer.
 */
const restMs = 300;
/**
 * The weight of a new measurement. If a line becomes a hundred times slower, nothing of the old
 * rate is left after seven spans.
 */
const smoothing = 1 / 2;
/**
 * How often we note when bytes were put in: often enough to measure a delay, seldom enough to keep
 * the list short.
 */
const markEveryMs = 10;
/** The limit matters for an end that sends no receipts: nothing removes its marks. */
const marksMax = 512;

interface Mark {
  readonly totalBytes: number;
  readonly atMs: number;
}

export type ReceiptOutcome = 'taken' | 'stale' | 'beyond';

export class FlowWindow {
  #putBytes = 0;
  #receiptedBytes = 0;
  #receiptsCome = false;
  /** When the last receipt came, or when something was put in while nothing was under way. */
  #receiptMs = 0;
  #rateBytesPerS: number | undefined;
  #nearestMs = Infinity;
  #marks: Mark[] = [];
  #span: Mark = { totalBytes: 0, atMs: 0 };
  /**
   * The window had room left in this span, so the span only shows the least that the line carries.
   */
  #hadRoom = false;

  get underWayBytes(): number {
    return this.#putBytes - this.#receiptedBytes;
  }

  get windowBytes(): number {
    if (this.#rateBytesPerS === undefined) return firstWindowBytes;
    const nearestMs = this.#nearestMs === Infinity ? 0 : this.#nearestMs;
    const bytes = (this.#rateBytesPerS * (nearestMs + channelAheadMs)) / 1000;
    return Math.round(Math.min(channelBufferedBytesMax, Math.max(channelBufferedBytesMin, bytes)));
  }

  /** Whether we may put more into a channel that shows `bufferedBytes`. */
  hasRoom(bufferedBytes: number, nowMs: number): boolean {
    if (!this.#receiptsCome && nowMs - this.#receiptMs >= overdueMs) return bufferedBytes < firstWindowBytes;
    if (this.underWayBytes < this.windowBytes) return true;
    if (bufferedBytes > 0 || nowMs - this.#receiptMs < overdueMs + this.#windowMs) return false;
    this.#receiptedBytes = this.#putBytes;
    this.#receiptMs = nowMs;
    this.#marks = [];
    this.#begin(nowMs);
    return true;
  }

  /** `bytes` were put into the channel. */
  put(bytes: number, nowMs: number): void {
    if (this.underWayBytes === 0 && nowMs - this.#receiptMs >= restMs) this.#rested(nowMs);
    this.#putBytes += bytes;
    const last = this.#marks.at(-1);
    if (last === undefined || (nowMs - last.atMs >= markEveryMs && this.#marks.length < marksMax))
      this.#marks.push({ totalBytes: this.#putBytes, atMs: nowMs });
  }

  /** Everything that we had to send is in the channel, and the window is not full. */
  leftRoom(): void {
    this.#hadRoom = true;
  }

  /**
   * The other end has received `totalBytes` of everything that was ever put in. `beyond`: that is
   * more than there was, so it is a lie.
   */
  receipted(totalBytes: number, nowMs: number): ReceiptOutcome {
    if (totalBytes > this.#putBytes) return 'beyond';
    if (totalBytes <= this.#receiptedBytes) return 'stale';
    this.#receiptsCome = true;
    this.#receiptedBytes = totalBytes;
    this.#receiptMs = nowMs;
    for (
      let mark = this.#marks[0];
      mark !== undefined && mark.totalBytes <= totalBytes;
      mark = this.#marks[0]
    ) {
      this.#nearestMs = Math.min(this.#nearestMs, nowMs - mark.atMs);
      this.#marks.shift();
    }
    const tookMs = nowMs - this.#span.atMs;
    if (tookMs >= spanMs) {
      this.#measured(((totalBytes - this.#span.totalBytes) * 1000) / tookMs);
      this.#begin(nowMs);
    }
    return 'taken';
  }

  /**
   * How long the line takes for one window, so that a slow line is not mistaken for one that loses.
   */
  get #windowMs(): number {
    const rate = this.#rateBytesPerS;
    return rate === undefined || rate === 0 ? 0 : (this.windowBytes * 1000) / rate;
  }

  /**
   * Nothing was under way for a while. So the delay can be measured again, and the pause says
   * nothing about the rate.
   */
  #rested(nowMs: number): void {
    this.#receiptMs = nowMs;
    this.#nearestMs = Infinity;
    this.#marks = [];
    this.#begin(nowMs);
  }

  #begin(nowMs: number): void {
    this.#span = { totalBytes: this.#receiptedBytes, atMs: nowMs };
    this.#hadRoom = false;
  }

  #measured(sampleBytesPerS: number): void {
    const rate = this.#rateBytesPerS;
    if (rate === undefined) {
      // As long as the window has not held anything up, the first window is as good a guess as any.
      if (!this.#hadRoom || sampleBytesPerS * channelAheadMs > firstWindowBytes * 1000)
        this.#rateBytesPerS = sampleBytesPerS;
    } else if (!this.#hadRoom) this.#rateBytesPerS = rate + (sampleBytesPerS - rate) * smoothing;
    else if (sampleBytesPerS > rate) this.#rateBytesPerS = sampleBytesPerS;
  }
}
