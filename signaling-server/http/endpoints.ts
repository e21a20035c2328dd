/** The server's liveness, readiness and metrics endpoints. */
import type { ServerResponse } from 'node:http';
import process from 'node:process';
import { metricLines } from '../../src/base/prometheus.ts';
import { type Metrics } from '../limits/metrics.ts';

export interface MailboxHealth {
  /** The system's or the database's code, if the store cannot be written. */
  readonly failure: string | undefined;
  /** As the limits count them. */
  readonly bytes: number;
  readonly bytesMax: number;
}

export interface Vitals {
  readonly mailboxes: MailboxHealth | undefined;
  readonly rooms: number;
  /** The number of y-webrtc topics. */
  readonly topics: number;
  readonly sockets: number;
  /** Connections that are not WebSockets. */
  readonly connections: number;
  readonly draining: boolean;
  /** Whether NATS is connected; undefined without `--nats`. */
  readonly nats: boolean | undefined;
  /** What is wrong between the processes. It is no reason to take one out of service. */
  readonly problem: string | undefined;
  readonly metrics: Metrics;
}

export const isVitalsPath = (path = ''): boolean => ['/healthz', '/readyz', '/metrics'].includes(path);

export function answerVitals(path: string | undefined, response: ServerResponse, vitals: Vitals): void {
  const { metrics, ...counts } = vitals;
  const ok = vitals.mailboxes?.failure === undefined && vitals.problem === undefined;
  if (path === '/healthz')
    send(response, 200, 'application/json', `${JSON.stringify({ ok, ...counts, counters: metrics })}\n`);
  else if (path === '/metrics')
    send(response, 200, 'text/plain; version=0.0.4; charset=utf-8', metricsOf(vitals));
  else {
    const problem = whyNotReady(vitals);
    send(response, problem === undefined ? 200 : 503, 'text/plain; charset=utf-8', `${problem ?? 'ready'}\n`);
  }
}

function whyNotReady({ draining, mailboxes }: Vitals): string | undefined {
  if (draining) return 'draining';
  return mailboxes?.failure && `the mailbox store is unusable: ${mailboxes.failure}`;
}

function metricsOf({
  rooms,
  topics,
  sockets,
  connections,
  draining,
  nats,
  mailboxes,
  metrics,
}: Vitals): string {
  const gauge = (name: string, help: string, value: number): Iterable<string> =>
    metricLines(`peerloom_signaling_${name}`, 'gauge', help, value);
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
  if (mailboxes !== undefined)
    lines.push(
      ...gauge('mailbox_bytes', 'Size of all mailboxes, as the limits count it.', mailboxes.bytes),
      ...gauge('mailbox_limit_bytes', 'The limit of all mailboxes.', mailboxes.bytesMax),
      ...gauge(
        'mailbox_usable',
        '1 while the mailbox store can be written.',
        mailboxes.failure === undefined ? 1 : 0,
      ),
    );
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
