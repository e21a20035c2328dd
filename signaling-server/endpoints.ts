/**
 * Tells the people who run the server whether it is alive, whether it accepts peers, and how it is
 * doing.
 */
import type { ServerResponse } from 'node:http';
import process from 'node:process';
import { metric, type Metrics } from './metrics.ts';

export interface Vitals {
  readonly rooms: number;
  /** y-webrtc's. */
  readonly topics: number;
  readonly sockets: number;
  /** Connections that are not WebSockets. */
  readonly connections: number;
  readonly draining: boolean;
  /** Whether NATS is connected; undefined without `--nats`. */
  readonly nats: boolean | undefined;
  readonly metrics: Metrics;
}

/** Answers `/healthz`, `/readyz` and `/metrics`; false if the path is none of them. */
export function answerVitals(path: string | undefined, response: ServerResponse, vitals: Vitals): boolean {
  switch (path) {
    case '/healthz': {
      const { rooms, topics, sockets, connections, draining, nats, metrics } = vitals;
      const body = { ok: true, rooms, topics, sockets, connections, draining, nats, counters: metrics };
      send(response, 200, 'application/json', `${JSON.stringify(body)}\n`);
      return true;
    }
    case '/readyz':
      send(
        response,
        vitals.draining ? 503 : 200,
        'text/plain; charset=utf-8',
        vitals.draining ? 'draining\n' : 'ready\n',
      );
      return true;
    case '/metrics':
      send(response, 200, 'text/plain; version=0.0.4; charset=utf-8', metricsOf(vitals));
      return true;
    default:
      return false;
  }
}

function metricsOf({ rooms, topics, sockets, connections, draining, nats, metrics }: Vitals): string {
  const gauge = (name: string, help: string, value: number): Iterable<string> =>
    metric(name, 'gauge', help, [['', value]]);
  const lines = [
    ...gauge('sockets', 'WebSockets that are open.', sockets),
    ...gauge('rooms', 'Rooms with somebody in them.', rooms),
    ...gauge('topics', 'Topics that y-webrtc clients have subscribed to.', topics),
    ...gauge('connections', 'Connections that are no WebSocket.', connections),
    ...gauge('draining', '1 while the server lets its peers go.', draining ? 1 : 0),
    ...gauge('resident_memory_bytes', 'Memory of the process.', process.memoryUsage.rss()),
    ...gauge('uptime_seconds', 'Since the process began.', Math.floor(process.uptime())),
    ...(nats === undefined ? [] : gauge('nats_connected', '1 while NATS is connected.', nats ? 1 : 0)),
    ...metrics.prometheusLines(nats !== undefined),
  ];
  return `${lines.join('\n')}\n`;
}

function send(response: ServerResponse, status: number, type: string, body: string): void {
  response.writeHead(status, {
    'content-type': type,
    'content-length': Buffer.byteLength(body),
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
  });
  response.end(response.req.method === 'HEAD' ? undefined : body);
}
