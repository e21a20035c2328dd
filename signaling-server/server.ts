/**
 * The one server that Peerloom needs: it hands out the built app and lets peers find each other. One port,
 * one process, and without mailboxes no state on disk. Once pages are connected, they do not need the server,
 * nor it them, and it can be restarted at any time.
 *
 *     GET /healthz, /readyz, /metrics     health and metrics (http/endpoints.ts)
 *     GET /signal                         WebSocket upgrade: the relay (relay.ts, rooms.ts)
 *     POST /mailbox                       encrypted parts, if the host offers that (mailboxes/)
 *     GET, POST /ring                     push notifications, if the host offers that (push/)
 *     GET any other path, as WebSocket    y-webrtc's protocol (y-webrtc/)
 *     GET anything                        the app (http/static.ts)
 *     UDP, the same port                  STUN (stun.ts)
 *
 * admission.ts decides who is admitted, by the bounds in limits/limits.mjs.
 */
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import type { Socket as UdpSocket } from 'node:dgram';
import { createServer as createHttpServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { TLSSocket } from 'node:tls';
import { WebSocketServer } from 'ws';
import { publicAddressHeader, signalingPath, signalingTextBytesMax } from '../src/net/signaling.ts';
import { callerOf, isLoopback, originOf } from './limits/addresses.ts';
import { Admission, type Refusal } from './admission.ts';
import { limitLog } from './limits/limit-log.ts';
import { PageSettings, type HostLinks } from './http/page-settings.ts';
import { Metrics } from './limits/metrics.ts';
import { answerVitals, isVitalsPath, type MailboxHealth } from './http/endpoints.ts';
import { FrameBuckets } from './limits/frame-buckets.ts';
import { hostNameOf, securityHeaders } from './http/headers.ts';
import { HostingFaults } from './http/hosting-faults.ts';
import { IceServers, type IceOptions } from './ice-servers.ts';
import { limitsWith, type ServerLimits } from './limits/limits.mjs';
import { OpenResponses } from './http/open-responses.ts';
import { PlainConnections } from './limits/plain-connections.ts';
import type { MailboxWatchers, RelaySettings } from './relay.ts';
import { Relays } from './relays.ts';
import { Rooms } from './rooms.ts';
import { answer, StaticFiles } from './http/static.ts';
import { startStun } from './stun.ts';
import { throttledLog, type Log } from './limits/throttled-log.ts';
import { Topics } from './y-webrtc/topics.ts';
import { addTls, redirectToHttps, type KeyPair } from './http/tls-port.ts';

const isForMailbox = ({ method, url = '' }: IncomingMessage): boolean =>
  method === 'POST' && url.split('?')[0] === '/mailbox';

export interface SignalingServerOptions {
  /** The built app. It may be missing: the relay works without it. */
  readonly distDir: string;
  /** The `assets` of an earlier build, which are served too. */
  readonly oldAssetsDir?: string | undefined;
  /** The host's legal notice and contact, for the pages. */
  readonly links?: HostLinks;
  /** Plain http on the same port is then redirected. */
  readonly tls?: KeyPair;
  /** Where other devices reach it. With it, `localhost` keeps plain http, and its pages hand out links to there. */
  readonly lanAddress?: string;
  /** The address to listen on; absent: all of them. */
  readonly host?: string;
  /** 0 takes a free port. */
  readonly port: number;
  /**
   * Exact origins of the pages that may open sockets. If absent or empty, only pages of the
   * server's own host may.
   */
  readonly origins?: readonly string[];
  /** How many proxies in front append to X-Forwarded-For. */
  readonly trustedHops?: number;
  /** True: no STUN of our own. */
  readonly withoutStun?: boolean;
  /** True: y-webrtc's protocol is not spoken. */
  readonly withoutYWebrtc?: boolean;
  /** True: no frames are relayed, so peers without WebRTC get no link. */
  readonly withoutRelay?: boolean;
  /** Other people's STUN and TURN servers that peers are told of. */
  readonly ice?: Pick<IceOptions, 'stun' | 'turn'>;
  /** Other signaling servers, which pages use beside this one: `wss://HOST[:PORT][/PATH]` each. */
  readonly also?: readonly string[];
  /** Shares rooms and topics with other processes (nats/cluster.ts). */
  readonly createCluster?: (parts: ClusterParts) => Cluster;
  /** Hosts mailboxes (mailboxes/mailboxes.ts). */
  readonly openMailboxes?: (parts: MailboxParts) => Promise<MailboxHost | undefined>;
  /** Forwards push notifications (push/ringer.ts). It needs mailboxes, whose store has its keys. */
  readonly openPush?: (parts: PushParts) => Promise<PushHost>;
  /** Receives what is wrong in front of the server, as sentences for its operator. */
  readonly warn?: (line: string) => void;
  /** Changes to the table of limits. */
  readonly limits?: Partial<ServerLimits>;
}

export type ClusterParts = Pick<
  RelaySettings,
  'rooms' | 'topics' | 'frames' | 'metrics' | 'limits' | 'nowMs'
>;

export interface Cluster {
  /** To and from the other processes. */
  readonly bus: {
    subscribe(subject: string, receive: (text: string) => void): void;
    unsubscribe(subject: string): void;
    publish(subject: string, text: string): unknown;
  };
  /** Connects in the background, and again whenever it has to. */
  open(markers: StoreMarkers | undefined, warn: Log): void;
  isConnected(): boolean;
  /** A sentence, while the processes do not share one mailbox store. */
  folderProblem(): string | undefined;
  close(): Promise<void>;
}

export type MailboxParts = Pick<RelaySettings, 'metrics' | 'limits' | 'nowMs'> & {
  readonly warn?: SignalingServerOptions['warn'];
  readonly bus?: Cluster['bus'] | undefined;
};

/** Marks by which processes recognise a shared store. Both resolve to undefined if the store fails. */
export interface StoreMarkers {
  leaveMarker(id: string): Promise<true | undefined>;
  hasMarker(id: string): Promise<boolean | undefined>;
}

export interface StoreSettings {
  /** The stored value. If there is none, `make` gives it, and of several processes the first one wins. */
  once(key: 'salt' | 'push-keys.json', make: () => Uint8Array): Promise<Uint8Array>;
}

export type PushParts = MailboxParts & { readonly settings: StoreSettings };

export interface MailboxHost {
  /** What all processes have in common through the store. */
  readonly shared?: (StoreMarkers & StoreSettings) | undefined;
  readonly watchers: MailboxWatchers;
  /** By default, everybody may use it. */
  isOfferedTo?(request: IncomingMessage): boolean;
  /** Never rejects. */
  serve(request: IncomingMessage, response: ServerResponse, address: string): Promise<void>;
  /** Answers the body of a request on a signaling socket. Never rejects. */
  answerSocket(body: Uint8Array, address: string): Promise<Uint8Array>;
  /** Never rejects. */
  health(): Promise<MailboxHealth>;
  close(): Promise<void>;
}

export interface PushHost extends Pick<MailboxHost, 'serve'> {
  /** Sends what still waits, for `drainMs` at most. */
  close(): Promise<void>;
}

export interface SignalingServer {
  readonly hasMailboxes: boolean;
  readonly port: number;
  readonly tls: boolean;
  /** Why there is no STUN although there should be: Node's code, such as EADDRINUSE. */
  readonly stunFailure: string | undefined;
  /** What has happened so far. Never a topic, a peer or a body. */
  readonly metrics: Metrics;
  /** From now on the server alone does not keep the process alive. */
  unref(): void;
  /** For connections from now on. */
  useCertificate(pair: KeyPair): void;
  /** Replaces `lanAddress`. Undefined: pages hand out none. */
  useLanAddress(address: string | undefined): void;
  /**
   * Another way to the relay, for code in this process and only on this computer: a certificate
   * names other hosts. Resolves with its address.
   */
  openInside(): Promise<string>;
  /**
   * Reports that it drains, and behind a balancer serves on for `drainNoticeMs`. Then it admits nobody any more,
   * tells every peer when to come back, waits for them and for open requests, and frees the port.
   */
  close(): Promise<void>;
}

/** Rejects with Node's own error if the port is not available (`code` EADDRINUSE, EACCES …). */
export async function createSignalingServer(options: SignalingServerOptions): Promise<SignalingServer> {
  const limits = limitsWith(options.limits ?? {});
  const nowMs = (): number => performance.now();
  const log = throttledLog({ warn: options.warn, nowMs });
  const metrics = new Metrics(limitLog(limits, log));
  const rooms = new Rooms(limits.rooms);
  const topics = options.withoutYWebrtc === true ? undefined : new Topics(limits);
  const trustedHops = options.trustedHops ?? 0;
  const admission = new Admission({ limits, origins: options.origins ?? [], trustedHops });
  const tls = options.tls !== undefined;
  const pageSettings = new PageSettings(options.also ?? [], { links: options.links ?? {} });
  const files = new StaticFiles(options.distDir, pageSettings, options.oldAssetsDir);
  const frames = options.withoutRelay === true ? undefined : new FrameBuckets(limits);
  const parts = { rooms, topics, frames, metrics, limits, nowMs };
  const cluster = options.createCluster?.(parts);
  const mailboxes = await options.openMailboxes?.({ ...parts, warn: options.warn, bus: cluster?.bus });
  const shared = mailboxes?.shared;
  const push = shared && (await options.openPush?.({ ...parts, warn: options.warn, settings: shared }));
  const faults = new HostingFaults({
    trustedHops,
    admission,
    hasOrigins: (options.origins ?? []).length > 0,
    cert: options.tls?.cert,
    warn: options.warn ?? (() => undefined),
    wallMs: () => Date.now(),
  });
  /** While it is `announcing`, health checks say that it drains, and all else is served. */
  let phase: 'serving' | 'announcing' | 'refusing' = 'serving';
  /** Only a balancer that checks our health can act on that announcement. */
  let isHealthChecked = false;
  const responses = new OpenResponses();
  let { lanAddress } = options;

  const needsHttps = ({ socket, headers }: IncomingMessage): boolean =>
    tls &&
    !(socket instanceof TLSSocket) &&
    !(options.lanAddress !== undefined && isLoopback(hostNameOf(headers.host)));
  const onVitals = async (request: IncomingMessage, response: ServerResponse): Promise<void> =>
    answerVitals(request.url, response, {
      mailboxes: await mailboxes?.health(),
      rooms: rooms.roomCount,
      topics: topics?.topicCount ?? 0,
      sockets: admission.sockets.all,
      connections: admission.connections.all,
      draining: phase !== 'serving',
      nats: cluster?.isConnected(),
      problem: cluster?.folderProblem(),
      metrics,
    });
  const onRequest = (request: IncomingMessage, response: ServerResponse): void => {
    // Also over plain http, so that one health check fits every setup.
    if (isVitalsPath(request.url)) {
      isHealthChecked ||= request.url !== '/metrics';
      void onVitals(request, response);
      return;
    }
    const address = callerOf(request, trustedHops);
    const refusal = phase === 'refusing' ? leaving : admission.request(address, nowMs());
    const headers = securityHeaders(request.headers.host, tls);
    if (refusal !== undefined) {
      metrics.add('requestsRefused', refusal.reason);
      const status = Number.parseInt(refusal.status, 10);
      // Pages recognize the short answer (src/net/webrtc/server-check.ts). The long one is for a person.
      const sentence =
        refusal === leaving || request.url?.startsWith(signalingPath) ? 'Not now.' : tooManyRequests;
      answer(response, status, sentence, { ...headers, 'retry-after': '5', connection: 'close' });
      return;
    }
    responses.add(response);
    if (needsHttps(request)) {
      redirectToHttps(request, response);
      return;
    }
    if (lanAddress !== undefined)
      response.setHeader(publicAddressHeader, `${originOf('https', lanAddress, at.port)}/`);
    if (isForMailbox(request)) {
      onOffer(mailboxes, request, response, address);
      return;
    }
    if (request.url === '/ring') {
      onOffer(push, request, response, address);
      return;
    }
    if (faults.request(request, response, address, nowMs())) return;
    files.serve(request, response).catch(() => {
      metrics.add('failures', 'static');
      if (response.headersSent) response.destroy();
      else answer(response, 500, 'Something went wrong here.', headers);
    });
  };
  /** Pages ask to find out, so a server without this offer says so without an error. */
  const onOffer = (
    offer: Pick<MailboxHost, 'isOfferedTo' | 'serve'> | undefined,
    request: IncomingMessage,
    response: ServerResponse,
    address: string,
  ): void => {
    const isWelcome = admission.isWelcome(request.headers.origin, request.headers.host);
    response.setHeader('access-control-allow-origin', '*').setHeader('cache-control', 'no-store');
    if (offer !== undefined && isWelcome && offer.isOfferedTo?.(request) !== false)
      void offer.serve(request, response, address);
    else response.writeHead(204).end();
  };
  const timeouts = {
    // Checked once a second; with Node's own half a minute, a half-open socket would live that
    // long.
    connectionsCheckingInterval: Math.min(1000, limits.headersMs),
    // Node refuses to start if this is the longer one.
    headersTimeout: Math.min(limits.headersMs, limits.requestMs),
    requestTimeout: limits.requestMs,
    keepAliveTimeout: trustedHops > 0 ? limits.proxyKeepAliveMs : limits.keepAliveMs,
  };
  const http = createHttpServer(timeouts, onRequest);
  const secure = options.tls && addTls(http, options.tls, limits.headersMs);
  http.setTimeout(limits.idleMs);
  http.on('clientError', (error: Error & { readonly code?: string }, socket) => {
    faults.handshakeFailed(error.code, socket instanceof TLSSocket ? socket.servername : undefined);
    const late = error.code === 'ERR_HTTP_REQUEST_TIMEOUT';
    metrics.add('badRequests', late ? 'too slow' : 'malformed');
    endWith(socket, late ? '408 Request Timeout' : '400 Bad Request');
  });

  const plain = new PlainConnections(http, admission, metrics);
  const webSockets = new WebSocketServer({
    noServer: true,
    clientTracking: false,
    // With it a connection takes 28 times the memory, and encrypted bodies do not compress.
    perMessageDeflate: false,
    maxPayload: signalingTextBytesMax,
  });
  webSockets.on('wsClientError', (_error, socket) => {
    metrics.add('upgradesRefused', 'malformed');
    endWith(socket, '400 Bad Request');
  });

  await new Promise<void>((resolve, reject) => {
    http.once('error', reject);
    http.listen({ port: options.port, host: options.host }, () => {
      http.off('error', reject);
      resolve();
    });
  });
  http.on('error', () => {
    metrics.add('failures', 'listen');
  });
  const at = http.address() as AddressInfo;
  let stun: UdpSocket | undefined;
  let stunFailure: string | undefined;
  if (options.withoutStun !== true) {
    try {
      stun = await startStun({ at, limits, metrics, nowMs });
    } catch (error) {
      // Another program has the UDP port. Peers of one network connect without STUN too.
      stunFailure = error instanceof Error && 'code' in error ? String(error.code) : String(error);
    }
  }

  const { stun: otherStun = [], turn = [] } = options.ice ?? {};
  const ice = new IceServers({ stunPort: stun && at.port, stun: otherStun, turn });
  const settings: RelaySettings = {
    ...parts,
    admission,
    ice,
    mailboxes,
    wallMs: () => Date.now(),
  };
  cluster?.open(shared, log);
  const relays = new Relays(settings, { below: randomInt });
  const onUpgrade = (request: IncomingMessage, socket: Duplex, head: Buffer): void => {
    socket.on('error', upgradeFailed);
    const address = callerOf(request, trustedHops);
    const topicsOnly = request.url?.split('?', 1)[0] !== signalingPath;
    const refusal = topicsOnly ? topicsRefusal(request, address) : upgradeRefusal(request, address);
    if (refusal !== undefined) {
      metrics.add('upgradesRefused', refusal.reason);
      endWith(socket, refusal.status);
      return;
    }
    webSockets.handleUpgrade(request, socket, head, webSocket => {
      plain.upgraded(request.socket);
      const mayAskMailboxes = mailboxes?.isOfferedTo?.(request) !== false;
      relays.add(webSocket, { address, host: request.headers.host, topicsOnly, mayAskMailboxes });
    });
  };
  http.on('upgrade', (request, socket, head) => {
    if (needsHttps(request)) endWith(socket.on('error', upgradeFailed), '400 Bad Request');
    else onUpgrade(request, socket, head);
  });
  // Separate functions: made inside the handler above, they would keep each socket's request in
  // memory.
  const upgradeFailed = (): void => {
    metrics.add('socketErrors', 'upgrade');
  };
  const upgradeRefusal = (request: IncomingMessage, address: string): Refusal | undefined => {
    faults.socketAsked(request);
    return phase === 'refusing' ? leaving : admission.upgrade(address, request.headers, nowMs());
  };
  const topicsRefusal = (request: IncomingMessage, address: string): Refusal | undefined => {
    if (topics === undefined) return notHere;
    return phase === 'refusing'
      ? leaving
      : admission.upgradeForTopics(address, request.headers.origin, nowMs());
  };
  const pinging = setInterval(
    () => {
      relays.pingDue();
    },
    Math.min(250, limits.pingEveryMs / 4),
  );

  const inside = createHttpServer(timeouts, (request, response) => {
    if (isForMailbox(request)) onOffer(mailboxes, request, response, '127.0.0.1');
    else response.writeHead(404).end();
  });
  inside.on('upgrade', onUpgrade);
  const openInside = async (): Promise<string> => {
    if (!inside.listening) await once(inside.listen(0, '127.0.0.1'), 'listening');
    return `ws://127.0.0.1:${String((inside.address() as AddressInfo).port)}${signalingPath}`;
  };

  const drain = async (): Promise<void> => {
    if (isHealthChecked && (trustedHops > 0 || cluster !== undefined)) {
      phase = 'announcing';
      await new Promise(resolve => setTimeout(resolve, limits.drainNoticeMs));
    }
    phase = 'refusing';
    await Promise.all([relays.letGo(), push?.close(), responses.ended(limits.drainMs)]);
    await cluster?.close();
    clearInterval(pinging);
    inside.close();
    if (stun !== undefined) await new Promise<void>(resolve => stun.close(resolve));
    await new Promise<void>(resolve => {
      http.close(() => {
        resolve();
      });
      // A browser's kept-alive connection must not hold up the server.
      setTimeout(() => {
        http.closeAllConnections();
      }, closeGraceMs).unref();
    });
    await mailboxes?.close();
  };
  let closing: Promise<void> | undefined;
  const unref = (): void => {
    for (const holding of [http, pinging, stun]) holding?.unref();
  };
  const close = (): Promise<void> => (closing ??= drain());
  return {
    port: at.port,
    tls,
    stunFailure,
    metrics,
    unref,
    useCertificate: pair => {
      secure?.setSecureContext(pair);
      faults.useCertificate(pair.cert);
    },
    useLanAddress: address => {
      lanAddress = address;
    },
    openInside,
    close,
    hasMailboxes: mailboxes !== undefined,
  };
}

const closeGraceMs = 200;
const tooManyRequests = 'This server has had too many requests from your network. Try again in a minute.';
const leaving: Refusal = { status: '503 Service Unavailable', reason: 'draining' };
const notHere: Refusal = { status: '404 Not Found', reason: 'path' };

/** Sends a status and ends the socket, whether or not the other side ends too. */
function endWith(socket: Duplex, status: string): void {
  socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`, () => socket.destroy());
}
