/**
 * The sending end of the outbox lane: WebRTC data channels that the commit Worker owns. A batch that the disk
 * has just stored is sent from there at once. If the page sent it, it would first wait some ten milliseconds,
 * until the page has drawn what was typed.
 *
 * A channel is handed over before it opens. Chromium, Safari and newer Firefox can do that; elsewhere the
 * page sends on the data lane as usual. A relayed link has a port instead, which leads to the Worker that has
 * its socket (relay/in-worker.ts).
 */
import { controlBufferedBytesMax } from '../../base/limits.ts';
import type { LinkId } from '../transport.ts';

/** A port does not show what waits behind it. So it takes keystrokes, and the queue takes the rest. */
const portFrameBytesMax = 2048;

export class OutboxLane {
  readonly #channels = new Map<LinkId, RTCDataChannel>();
  readonly #ports = new Map<LinkId, MessagePort>();

  adopt(linkId: LinkId, channel: RTCDataChannel): void {
    this.#channels.set(linkId, channel);
    channel.onclose = () => {
      if (this.#channels.get(linkId) === channel) this.#channels.delete(linkId);
    };
  }

  /** While a link has a port, its channel belongs to an attempt that has not proven itself. */
  divert(linkId: LinkId, port: MessagePort | undefined): void {
    this.#ports.get(linkId)?.close();
    if (port === undefined) this.#ports.delete(linkId);
    else this.#ports.set(linkId, port);
  }

  /** False if the channel is missing, not open, or busy enough. */
  send(linkId: LinkId, frame: Uint8Array): boolean {
    const port = this.#ports.get(linkId);
    if (port !== undefined) {
      if (frame.length > portFrameBytesMax) return false;
      port.postMessage(frame);
      return true;
    }
    const channel = this.#channels.get(linkId);
    if (channel?.readyState !== 'open' || channel.bufferedAmount > controlBufferedBytesMax) return false;
    channel.send(frame as Uint8Array<ArrayBuffer>);
    return true;
  }
}
