/**
 * What lies under a proven link: two lanes to one peer that nobody else can read. WebRTC's channels
 * are one (peer-link.ts), and a tunnel is another (tunnel/).
 */
import type { Crypto } from '../../base/ports.ts';
import type { Lane } from '../transport.ts';
import type { Binding } from './channel-binding.ts';

export interface CarrierEvents {
  /** For a carrier that sends our hello itself, before it is open. */
  readonly takeHello: () => Promise<Uint8Array>;
  readonly open: () => void;
  readonly frame: (lane: Lane, frame: Uint8Array) => void;
  readonly drained: () => void;
  readonly closed: (reason: string) => void;
}

export interface Carrier {
  /** The attempt's name: signals of another attempt are not for this link. */
  readonly dial: string;
  readonly initiator: boolean;
  readonly isOpen: boolean;
  /** What the secrecy of the open lanes rests on, at each end. The handshake's proofs cover it. */
  binding(crypto: Pick<Crypto, 'sha256'>): Binding;
  /** Sends one handshake message on the data lane, before all frames. */
  sendHandshake(bytes: Uint8Array<ArrayBuffer>): void;
  /** From now on the other end accepts frames, and we can tell receipts from other bytes. */
  up(): void;
  /** False if the queue is full; `drained` follows once there is room again. */
  send(lane: Lane, frames: readonly Uint8Array[]): boolean;
  /** A receipt came; false if no honest end would have sent it. */
  receipted(frame: Uint8Array): boolean;
  /** The link was switched off: what waits in its queue is discarded. */
  discardQueue(): void;
  /** Call about four times a second. It resumes what was held up, and receipts the last bytes. */
  tick(): void;
  close(reason: string): void;
}
