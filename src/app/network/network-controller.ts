/**
 * Samples the network twice a second while its view is shown, and keeps the last minute: each link's traffic,
 * and each peer's phi (the failure detector's suspicion level).
 */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import type { ReplicaId } from '../../base/ids.ts';
import type { SyncStatus } from '../../replica/status.ts';
import type { NetworkReading } from '../session/network-session.ts';
import type { SpaceSession } from '../session/space-session.ts';

export const sampleEveryMs = 500;
export const samplesMax = 120;

interface LinkHistory {
  /** Oldest first, at most `samplesMax`; infinite while there was no link. */
  readonly phi: readonly number[];
  /** Both directions together, over the last sample. */
  readonly bytesPerS: number;
}

export interface NetworkSample {
  readonly status: SyncStatus;
  readonly reading: NetworkReading;
  readonly histories: ReadonlyMap<ReplicaId, LinkHistory>;
}

type Source = Pick<SpaceSession, 'status' | 'shownStatus' | 'network'>;

export class NetworkController implements ReactiveController {
  sample: NetworkSample | undefined;
  readonly #host: ReactiveControllerHost;
  #source: Source | undefined;
  #timer: number | undefined;
  #sampledMs = 0;

  constructor(host: ReactiveControllerHost) {
    this.#host = host;
    host.addController(this);
  }

  follow(source: Source): void {
    if (source === this.#source) return;
    this.#source = source;
    this.sample = undefined;
    this.read();
  }

  hostConnected(): void {
    this.#timer = window.setInterval(() => {
      if (!document.hidden) this.read();
    }, sampleEveryMs);
  }
  hostDisconnected(): void {
    window.clearInterval(this.#timer);
  }

  /** Also called after a control has changed, so that the view responds at once. */
  read(): void {
    if (this.#source === undefined) return;
    const nowMs = performance.now();
    const seconds = Math.max(0.05, (nowMs - this.#sampledMs) / 1000);
    this.#sampledMs = nowMs;
    // Counted as in People, which may be open beside this view.
    const status = this.#source.shownStatus?.() ?? this.#source.status();
    const reading = this.#source.network.read();
    const histories = new Map<ReplicaId, LinkHistory>();
    for (const { replicaId, state, phi } of status.peers) {
      const past = this.sample?.histories.get(replicaId)?.phi ?? [];
      const now = phi ?? (state === 'connected' ? 0 : Infinity);
      histories.set(replicaId, {
        phi: [...past, now].slice(-samplesMax),
        bytesPerS: passedSince(this.sample?.reading, reading, replicaId) / seconds,
      });
    }
    this.sample = { status, reading, histories };
    this.#host.requestUpdate();
  }
}

/** A new connection counts from zero. */
function passedSince(before: NetworkReading | undefined, now: NetworkReading, peer: ReplicaId): number {
  const link = now.links.get(peer);
  const past = before?.links.get(peer);
  if (link === undefined || past === undefined) return 0;
  const total = link.inBytes + link.outBytes;
  const passed = total - past.inBytes - past.outBytes;
  return passed < 0 ? total : passed;
}
