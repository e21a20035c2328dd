/**
 * The sending end of the outbox lane: WebRTC data channels that the commit Worker owns. A batch that the disk
 * has just stored is sent from there at once. If the page sent it, it would first wait some ten milliseconds,
 * until the page has drawn what was typed.
 *
 * A channel is handed over before it opens. Chromium, Safari and newer Firefox can do that; elsewhere the
 * page sends on the data lane as usual. So it does while a link goes through a tunnel.
 */
import { controlBufferedBytesMax } from '../../base/limits.ts';
import type { LinkId } from '../transport.ts';

export class OutboxLane {
  readonly #channels = new Map<LinkId, RTCDataChannel>();

  adopt(linkId: LinkId, channel: RTCDataChannel): void {
    this.#channels.set(linkId, channel);
    channel.onclose = () => {
      if (this.#channels.get(linkId) === channel) this.#channels.delete(linkId);
    };
  }

  /** False if the channel is missing, not open, or busy enough. */
  send(linkId: LinkId, frame: Uint8Array): boolean {
    const channel = this.#channels.get(linkId);
    if (channel?.readyState !== 'open' || channel.bufferedAmount > controlBufferedBytesMax) return false;
    channel.send(frame as Uint8Array<ArrayBuffer>);
    return true;
  }
}
