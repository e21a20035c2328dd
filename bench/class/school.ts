/**
 * What a class without direct links asks of the server. Its frames are recorded in virtual time, with the
 * receipts, encryption and envelopes of relayed links, and are then replayed through the server's buckets.
 */
import { FrameBuckets, frameBytesMin } from '../../signaling-server/limits/frame-buckets.ts';
import type { ServerLimits } from '../../signaling-server/limits/limits.mjs';
import { TokenBucket } from '../../src/base/token-buckets.ts';
import { encodeReceipt, Receipts } from '../../src/net/receipts.ts';
import { encodeClientMessage } from '../../src/net/signaling.ts';
import { encodeRecords, encodeTunnelMessage } from '../../src/net/webrtc/tunnel/messages.ts';
import type { Scene } from '../../src/sim/sync/scene.ts';

const tickMs = 250;
const hourMs = 3_600_000;
const tagBytes = 16;

/** As the server gets a frame that leaves alone. Frames of one turn share a message, and cost less. */
function textBytesOf(bytes: Uint8Array): number {
  const encrypted = new Uint8Array(encodeRecords([{ kind: 'data', bytes }]).length + tagBytes);
  const body = encodeTunnelMessage({ type: 'records', dial: '0'.repeat(16), encrypted });
  return encodeClientMessage({ type: 'frame', to: '0'.repeat(32), body }).length;
}

export class RelayLoad {
  readonly #frames: { readonly from: number; readonly atMs: number; readonly bytes: number }[] = [];
  readonly #forMs: number;

  /** Runs the scene for this long. */
  constructor(scene: Scene, forMs: number) {
    this.#forMs = forMs;
    const { world } = scene;
    const beganMs = world.nowMs;
    const send = (from: number, frame: Uint8Array): void => {
      this.#frames.push({
        from,
        atMs: world.nowMs - beganMs,
        bytes: textBytesOf(frame),
      });
    };
    const ends = new Map<string, { readonly node: number; readonly receipts: Receipts }>();
    const sendReceipt = (node: number, total: number | undefined): void => {
      if (total !== undefined) send(node, encodeReceipt(total));
    };
    world.network.onTransmit = (from, to, lane, frames) => {
      const end = ends.get(`${from} ${to}`) ?? { node: to, receipts: new Receipts() };
      ends.set(`${from} ${to}`, end);
      for (const frame of frames) {
        send(from, frame);
        if (lane !== 'data') continue;
        end.receipts.came(frame.length);
        sendReceipt(to, end.receipts.due(world.nowMs));
      }
    };
    while (world.nowMs < beganMs + forMs) {
      scene.run(tickMs);
      for (const { node, receipts } of ends.values()) sendReceipt(node, receipts.due(world.nowMs, true));
    }
    world.network.onTransmit = undefined;
  }

  /** As the server charges them. */
  get bytesPerSecond(): number {
    const charged = this.#frames.reduce((sum, { bytes }) => sum + Math.max(bytes, frameBytesMin), 0);
    return (1000 * charged) / this.#forMs;
  }

  /** How many frames are paused or dropped if this goes on for an hour, in one room and from one address. */
  heldUpInAnHour(limits: ServerLimits): number {
    const buckets = new FrameBuckets(limits);
    const sockets: TokenBucket[] = [];
    let heldUp = 0;
    for (let fromMs = 0; fromMs < hourMs; fromMs += this.#forMs)
      for (const { from, atMs, bytes } of this.#frames) {
        const own = sockets[from] ?? new TokenBucket();
        sockets[from] = own;
        if (buckets.take({ own, topic: 'class', address: 'school' }, bytes, fromMs + atMs).type !== 'pass')
          heldUp++;
      }
    return heldUp;
  }
}
