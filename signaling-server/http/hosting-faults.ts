/**
 * Tells the operator what is wrong in front of the server: a proxy, an origin, a certificate. A page learns
 * nothing from a WebSocket that does not open, not even the status, so it may ask here too
 * (src/net/webrtc/server-check.ts).
 *
 * Anybody can provoke these lines. So each kind is logged seldom, and of a request it quotes only a host's
 * name, in letters that are harmless in a terminal.
 */
import { X509Certificate } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { signalingPath } from '../../src/net/signaling.ts';
import { forwardedAddress } from '../limits/addresses.ts';
import type { Admission } from '../admission.ts';
import { answer } from './static.ts';

type Kind = 'host' | 'origin' | 'upgrade' | 'path' | 'certificate' | 'forwarded';

const logAgainAfterMs = 10 * 60_000;
/** Node's codes for a client that has seen the certificate, and refuses it. */
const REFUSED_CERTIFICATE = /ALERT_(?:UNKNOWN_CA|BAD_CERTIFICATE|CERTIFICATE_(?:UNKNOWN|EXPIRED))$/;

const quoted = (claimed: string | undefined): string =>
  /^[\w.:/[\]-]{1,300}$/.test(claimed ?? '') ? (claimed ?? '') : '(unreadable)';

export interface HostingFaultsOptions {
  readonly admission: Pick<Admission, 'isWelcome' | 'isLimited'>;
  /** Whether the operator has named origins. */
  readonly hasOrigins: boolean;
  readonly trustedHops?: number;
  /** PEM, if the server speaks TLS. */
  readonly cert: string | Buffer | undefined;
  readonly warn: (line: string) => void;
  readonly wallMs: () => number;
}

export class HostingFaults {
  readonly #options: HostingFaultsOptions;
  #certificate: X509Certificate | undefined;
  readonly #loggedMs = new Map<Kind, number>();

  constructor(options: HostingFaultsOptions) {
    this.#options = options;
    if (options.cert !== undefined) this.useCertificate(options.cert);
  }

  useCertificate(cert: string | Buffer): void {
    this.#certificate = new X509Certificate(cert);
    this.#checkCertificate(undefined);
  }

  /** Inspects a request that is no upgrade. True if it was for `/signal`, and is answered. */
  request(request: IncomingMessage, response: ServerResponse, address: string, nowMs: number): boolean {
    const [path = '', query] = (request.url ?? '').split('?', 2);
    const { headers } = request;
    const { trustedHops = 0 } = this.#options;
    // Health checks and metrics are asked for directly, past the proxies.
    if (
      trustedHops > 0 &&
      !/^\/(?:healthz|readyz|metrics)$/.test(path) &&
      forwardedAddress(request, trustedHops) === undefined
    )
      this.#log(
        'forwarded',
        `A request’s X-Forwarded-For has no address for --trusted-hops ${trustedHops}, so its callers share the proxy’s address and its limits. Each proxy has to append to that header. Behind another proxy, Caddy needs trusted_proxies.`,
      );
    if (path !== signalingPath) {
      if (/^\/(?!(?:s|lab)\/$)[^/].*\/$/.test(path) && headers['sec-fetch-mode'] === 'navigate')
        this.#log(
          'path',
          'A browser asked for the app under a path. If a proxy serves it there, the proxy has to take that path off. With nginx, end the address of proxy_pass with a "/". With Caddy, use handle_path.',
        );
      return false;
    }
    const plain = { 'x-content-type-options': 'nosniff' };
    if (headers['sec-websocket-key'] !== undefined) {
      this.#log(
        'upgrade',
        'A WebSocket arrived without its Upgrade header, so people can’t find each other. The proxy in front has to pass it on. With nginx: proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection upgrade;',
      );
      this.socketAsked(request);
      answer(response, 400, 'The Upgrade header is missing.', plain);
      return true;
    }
    const origin = new URLSearchParams(query).get('origin') ?? undefined;
    const isFull = this.#options.admission.isLimited(address, nowMs);
    const verdict = this.#refusalOf(origin, headers.host) ?? (isFull ? 'full' : 'welcome');
    // Any page may read it: it is for those that are refused.
    answer(response, 200, `peerloom: ${verdict}`, { ...plain, 'access-control-allow-origin': '*' });
    return true;
  }

  /** Logs why, if the page that asks for a socket is not admitted. */
  socketAsked({ headers: { origin, host } }: IncomingMessage): void {
    const refusal = this.#refusalOf(origin, host);
    if (refusal === undefined) return;
    const refused = `A page of ${quoted(origin)} was refused`;
    const allow = `If the page is yours, start the server with --origin ${quoted(origin)}`;
    this.#log(
      refusal,
      refusal === 'origin'
        ? `${refused}: no --origin names it. ${allow} as well.`
        : `${refused}: its request has the Host header ${quoted(host)}. A proxy in front has to pass on the browser’s Host. With nginx: proxy_set_header Host $http_host; ${allow.replace('is yours', 'is hosted elsewhere')}`,
    );
  }

  /** `name`: the host that the client asked for, if it named one. */
  handshakeFailed(code: string | undefined, name: unknown): void {
    if (!REFUSED_CERTIFICATE.test(code ?? '')) return;
    this.#checkCertificate(typeof name === 'string' ? name : undefined);
    this.#log(
      'certificate',
      `A browser refused the certificate. It is for ${this.#names()}. People have to use such an address, and their devices have to trust its issuer.`,
    );
  }

  #checkCertificate(name: string | undefined): void {
    const certificate = this.#certificate;
    if (certificate === undefined) return;
    const { validFrom, validTo } = certificate;
    const nowMs = this.#options.wallMs();
    if (nowMs > Date.parse(validTo))
      this.#log(
        'certificate',
        `The certificate expired on ${validTo}. Renew it: the server then loads the new files.`,
      );
    else if (nowMs < Date.parse(validFrom))
      this.#log(
        'certificate',
        `The certificate is not valid before ${validFrom}. Check this computer’s clock.`,
      );
    else if (quoted(name) === name && certificate.checkHost(name, { subject: 'never' }) === undefined)
      this.#log(
        'certificate',
        `A browser refused the certificate: it came to ${name}, and the certificate is for ${this.#names()}.`,
      );
  }

  #names(): string {
    return this.#certificate?.subjectAltName ?? 'no host';
  }

  #refusalOf(origin: string | undefined, host: string | undefined): 'host' | 'origin' | undefined {
    if (this.#options.admission.isWelcome(origin, host)) return undefined;
    return this.#options.hasOrigins ? 'origin' : 'host';
  }

  #log(kind: Kind, line: string): void {
    const nowMs = this.#options.wallMs();
    if (Math.abs(nowMs - (this.#loggedMs.get(kind) ?? -Infinity)) < logAgainAfterMs) return;
    this.#loggedMs.set(kind, nowMs);
    this.#options.warn(line);
  }
}
