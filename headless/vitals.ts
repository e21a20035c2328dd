/**
 * Reports an always-on replica's health (`/healthz`) and metrics (`/metrics`, Prometheus text format 0.0.4),
 * on this computer only. Nothing in it names anybody or reveals what was written.
 */
import { createServer, type Server, type ServerResponse } from 'node:http';
import { once } from 'node:events';
import process from 'node:process';
import { metricLines } from '../src/base/prometheus.ts';
import type { Service } from './service.ts';

/** Enough for a monitor, and perhaps a person. */
const connectionsMax = 16;

export interface Vitals {
  readonly port: number;
  close(): Promise<void>;
}

/** `port`: 0 for any. Rejects if the port is not available. */
export function serveVitals(service: Service, port: number): Promise<Vitals> {
  return serveReports({ health: () => healthOf(service), metrics: () => metricsOf(service) }, port);
}

export interface Reports {
  health(): { readonly ok: boolean };
  metrics(): string;
}

/** As `serveVitals`. */
export async function serveReports(reports: Reports, port: number): Promise<Vitals> {
  const server: Server = createServer((request, response) => {
    if (request.method !== 'GET' && request.method !== 'HEAD') send(response, 405, 'text/plain', 'GET\n');
    else if (request.url === '/healthz') {
      const health = reports.health();
      send(response, health.ok ? 200 : 503, 'application/json', `${JSON.stringify(health)}\n`);
    } else if (request.url === '/metrics')
      send(response, 200, 'text/plain; version=0.0.4', reports.metrics());
    else send(response, 404, 'text/plain', 'not found\n');
  });
  server.maxConnections = connectionsMax;
  server.listen(port, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  return {
    port: typeof address === 'object' && address !== null ? address.port : port,
    close: async () => {
      server.close();
      server.closeAllConnections();
      await once(server, 'close');
    },
  };
}

/**
 * It is unhealthy if it cannot store what it receives, or if a copy of it has replaced it, but not if nobody
 * else is online.
 */
function healthOf({ peer, isCopied }: Service) {
  const { keeping, signaling, peers } = peer.replica.status();
  const connected = peers.filter(({ state }) => state === 'connected').length;
  const reasons = [
    ...(keeping.type === 'not-kept' ? [`what it is told cannot be kept: ${keeping.reason}`] : []),
    ...(isCopied ? ['another process is running with a copy of its data folder'] : []),
  ];
  return {
    ok: reasons.length === 0,
    ...(reasons.length === 0 ? {} : { reason: reasons.join('; ') }),
    keeping: keeping.type === 'not-kept' ? keeping.reason : keeping.type,
    signaling,
    connected,
    unkept: peer.unstored,
  };
}

function metricsOf(service: Service): string {
  const { peer, isCopied } = service;
  const { replica } = peer;
  const { mesh } = peer.runtime.platform.network;
  const { ok, connected, unkept, signaling } = healthOf(service);
  const stored = [...replica.durableClock.values()].reduce((sum, count) => sum + count, 0);
  const refusals = [...replica.refusals.entries(), ...mesh.refusals.entries()];
  return [
    ...gauge('well', '1 while what comes is kept, and no copy takes its place.', ok ? 1 : 0),
    ...gauge('copied', '1 while a copy of the data folder is at work, too.', isCopied ? 1 : 0),
    ...gauge('signaling', '1 while a signaling server is reached.', signaling === 'connected' ? 1 : 0),
    ...gauge('peers', 'Replicas that are connected.', connected),
    ...gauge('batches_kept', 'Batches on the disk.', stored),
    ...gauge('batches_unkept', 'Batches delivered that are not on the disk yet.', unkept),
    ...gauge('logs', 'Replicas whose logs are here.', replica.clock.size),
    ...gauge('stores_put_aside', 'Stores that could not be read.', peer.store.putAside),
    ...gauge('resident_memory_bytes', 'Memory of the process.', process.memoryUsage.rss()),
    ...gauge('uptime_seconds', 'Since the process began.', Math.floor(process.uptime())),
    // The reasons are fixed strings of this program.
    ...metricLines('peerloom_peer_refused_total', 'counter', 'What came and was refused or dropped.', {
      label: 'reason',
      values: refusals,
    }),
    '',
  ].join('\n');
}

export const gauge = (name: string, help: string, value: number): string[] =>
  metricLines(`peerloom_peer_${name}`, 'gauge', help, value);

function send(response: ServerResponse, status: number, type: string, body: string): void {
  response.writeHead(status, {
    'content-type': `${type}; charset=utf-8`,
    'content-length': Buffer.byteLength(body),
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
  });
  response.end(response.req.method === 'HEAD' ? undefined : body);
}
