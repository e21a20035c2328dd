/**
 * What waits for the data lane of one link. Frames leave in order, as fast as the other end receipts them
 * (flow-window.ts). Only a new edit goes ahead of what waits, which may be a minute of history (NET181). A full
 * queue refuses a message whole, and reports when it has room again.
 *
 * It is pure: the caller passes the time in.
 */
import { sendQueueBytesMax } from '../base/limits.ts';
import { pushKind } from '../base/protocol-version.ts';
import { FlowWindow } from './flow-window.ts';
import { kindOfSingle } from './frames.ts';
import { decodeReceipt } from './receipts.ts';

export interface DataChannel {
  /** What the channel has taken and not sent yet. */
  readonly bufferedBytes: () => number;
  /** False if it takes nothing now. */
  readonly put: (frame: Uint8Array) => boolean;
  readonly drained: () => void;
}

export class SendQueue {
  readonly window = new FlowWindow();
  readonly #channel: DataChannel;
  #frames: Uint8Array[] = [];
  /** How many of the first frames no edit may overtake. */
  #urgentCount = 0;
  #bytes = 0;
  #refused = false;

  constructor(channel: DataChannel) {
    this.#channel = channel;
  }

  /** False if the queue is full; `drained` follows once there is room again. */
  push(frames: readonly Uint8Array[], nowMs: number): boolean {
    const bytes = frames.reduce((sum, frame) => sum + frame.length, 0);
    if (this.#bytes + bytes > sendQueueBytesMax) {
      this.#refused = true;
      return false;
    }
    const isEdit = frames.every(frame => kindOfSingle(frame) === pushKind);
    this.#frames.splice(isEdit ? this.#urgentCount : Infinity, 0, ...frames);
    if (isEdit) this.#urgentCount += frames.length;
    this.#bytes += bytes;
    this.pump(nowMs);
    return true;
  }

  /** A receipt came; false if no honest end would have sent it. */
  receipted(frame: Uint8Array, nowMs: number): boolean {
    const total = decodeReceipt(frame);
    if (!total.ok || this.window.receipted(total.value, nowMs) === 'beyond') return false;
    this.pump(nowMs);
    return true;
  }

  /** Puts as much into the channel as the window allows. */
  pump(nowMs: number): void {
    const channel = this.#channel;
    let sent = 0;
    for (const frame of this.#frames) {
      if (!this.window.hasRoom(channel.bufferedBytes(), nowMs) || !channel.put(frame)) break;
      this.window.put(frame.length, nowMs);
      this.#bytes -= frame.length;
      sent++;
    }
    this.#frames.splice(0, sent);
    this.#urgentCount = Math.max(0, this.#urgentCount - sent);
    if (this.#frames.length === 0) this.window.leftRoom();
    this.#notifyDrained();
  }

  /** What waits here goes on in another queue, which is empty, behind `first`. */
  moveTo(other: SendQueue, first: readonly Uint8Array[], nowMs: number): void {
    other.#frames = [...first, ...this.#frames];
    other.#urgentCount = first.length + this.#urgentCount;
    other.#bytes = first.reduce((sum, frame) => sum + frame.length, this.#bytes);
    other.#refused = this.#refused;
    this.close();
    other.pump(nowMs);
  }

  /** What waits here is lost. What the channel has already taken will go. */
  discard(): void {
    this.#frames = [];
    this.#bytes = this.#urgentCount = 0;
    this.#notifyDrained();
  }

  /** Like `discard`, for a link that has ended: it has no room to report. */
  close(): void {
    this.#refused = false;
    this.discard();
  }

  #notifyDrained(): void {
    if (!this.#refused || this.#bytes >= sendQueueBytesMax / 2) return;
    this.#refused = false;
    this.#channel.drained();
  }
}
