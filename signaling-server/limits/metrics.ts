/**
 * Counts what the server does. /healthz reports the counts as JSON, /metrics in the Prometheus text format
 * 0.0.4. Nothing that happens here disappears silently, and no report names anybody: a detail is one of a few
 * fixed strings of this program, never a topic, a peer or an address. The number of details is limited, in
 * case one ever is something else.
 */
import { metricLines } from '../../src/base/prometheus.ts';

/** Each counter with its HELP line. A counter with `by` has a label of that name. */
const families = {
  joined: { help: 'Sockets that joined a room.' },
  relayed: { help: 'Signals handed from one peer to another.' },
  frames: { help: 'Frames of relayed links handed from one peer to another.' },
  frameBytes: { help: 'Bytes of these frames.' },
  framesPaused: { help: 'Frames whose sender was asked to pause.', by: 'bucket' },
  framesDropped: { help: 'Frames that were not handed on.', by: 'reason' },
  nobodyThere: { help: 'Signals to a peer that was not in the room.' },
  published: { help: 'Messages that y-webrtc clients published.' },
  refused: { help: 'Refusals told to a socket.', by: 'reason' },
  malformed: { help: 'Messages that were not of the protocol.', by: 'reason' },
  tooFast: { help: 'Messages that a token bucket refused.', by: 'bucket' },
  dropped: { help: 'Sockets ended without a goodbye.', by: 'reason' },
  socketErrors: { help: 'Sockets that broke the WebSocket protocol or were reset.', by: 'code' },
  sendsFailed: { help: 'Messages that a socket did not take.' },
  upgradesRefused: { help: 'WebSockets that were not opened.', by: 'reason' },
  connectionsRefused: { help: 'Connections closed at once.', by: 'reason' },
  requestsRefused: { help: 'HTTP requests not served.', by: 'reason' },
  badRequests: { help: 'Connections that spoke no HTTP, or too slowly.', by: 'reason' },
  failures: { help: 'Errors of the server itself.', by: 'where' },
  mailboxesEvicted: { help: 'Idle mailboxes that were deleted to make room.' },
  rings: { help: 'Requests to send a push notification.', by: 'outcome' },
  stunAnswered: { help: 'STUN requests answered.', by: 'kind' },
  stunDropped: { help: 'Datagrams not answered.', by: 'reason' },
  natsConnects: { help: 'Connections to NATS that were opened.' },
  natsSent: { help: 'Messages published to NATS.' },
  natsReceived: { help: 'Messages received from NATS.' },
  natsDropped: { help: 'Messages to or from NATS that were dropped.', by: 'reason' },
} as const satisfies Readonly<Record<string, { readonly help: string; readonly by?: string }>>;

export type Family = keyof typeof families;

/** How many details of one family are kept; further ones are counted as `other`. */
const detailsMax = 32;

export class Metrics {
  readonly #families = new Map<Family, Map<string, number>>();
  readonly #counted: ((family: Family, detail: string) => void) | undefined;

  constructor(counted?: (family: Family, detail: string) => void) {
    this.#counted = counted;
  }

  add(family: Family, detail = '', amount = 1): void {
    this.#counted?.(family, detail);
    const counts = this.#families.get(family) ?? new Map<string, number>();
    this.#families.set(family, counts);
    const kept = counts.has(detail) || counts.size < detailsMax ? detail : 'other';
    counts.set(kept, (counts.get(kept) ?? 0) + amount);
  }

  get(family: Family, detail = ''): number {
    return this.#families.get(family)?.get(detail) ?? 0;
  }

  /** `{joined: 3, "malformed: not JSON": 1}` */
  toJSON(): Record<string, number> {
    const counts: Record<string, number> = {};
    for (const [family, details] of this.#families)
      for (const [detail, count] of details) counts[detail === '' ? family : `${family}: ${detail}`] = count;
    return counts;
  }

  /**
   * Counters without a label appear as 0 even before anything was added to them, because a rate
   * needs a beginning.
   */
  *prometheusLines(withNats: boolean): Generator<string> {
    for (const family of Object.keys(families) as Family[]) {
      if (family.startsWith('nats') && !withNats) continue;
      const { help, by }: { readonly help: string; readonly by?: string } = families[family];
      const samples =
        by === undefined ? this.get(family) : { label: by, values: this.#families.get(family) ?? [] };
      yield* metricLines(`peerloom_signaling_${snakeCase(family)}_total`, 'counter', help, samples);
    }
  }
}

const snakeCase = (name: string): string => name.replace(/[A-Z]/g, letter => `_${letter.toLowerCase()}`);
