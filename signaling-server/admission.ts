/**
 * Decides who is admitted: origins, caps in all and per address, and token buckets per address. The callers
 * count the refusals. It has no sockets, and its clock is injected.
 */
import { TokenBuckets } from '../src/base/token-buckets.ts';
import type { ServerLimits } from './limits/limits.mjs';

/** How many of a kind there are, in all and per address. */
export class Tally {
  readonly #max: number;
  readonly #perAddressMax: number;
  readonly #perAddress = new Map<string, number>();
  #all = 0;

  constructor(max: number, perAddressMax: number) {
    this.#max = max;
    this.#perAddressMax = perAddressMax;
  }

  get all(): number {
    return this.#all;
  }

  /** Undefined if there is room for one more. It does not count that one yet. */
  refusal(address: string): 'full' | 'full for this address' | undefined {
    if (this.#all >= this.#max) return 'full';
    return this.#of(address) >= this.#perAddressMax ? 'full for this address' : undefined;
  }
  add(address: string): void {
    this.#all++;
    this.#perAddress.set(address, this.#of(address) + 1);
  }
  delete(address: string): void {
    this.#all--;
    const left = this.#of(address) - 1;
    if (left > 0) this.#perAddress.set(address, left);
    else this.#perAddress.delete(address);
  }
  #of(address: string): number {
    return this.#perAddress.get(address) ?? 0;
  }
}

export interface AdmissionOptions {
  readonly limits: ServerLimits;
  /**
   * Only pages of these origins may open sockets. If there are none, only pages of the server's own
   * host may.
   */
  readonly origins: readonly string[];
  /** How many of the operator's own proxies are in front; see addresses.ts. */
  readonly trustedHops: number;
}

/** A refusal: the status for the answer, and the reason for the counters. */
export interface Refusal {
  readonly status: '403 Forbidden' | '404 Not Found' | '429 Too Many Requests' | '503 Service Unavailable';
  readonly reason: string;
}

/** A refused page asks for the reason within this time. */
const refusalRememberedMs = 15_000;

export class Admission {
  readonly sockets: Tally;
  readonly connections: Tally;
  /** Bytes of messages, for all sockets of an address. */
  readonly messageBytes: TokenBuckets;
  readonly #origins: readonly string[];
  readonly #upgrades: TokenBuckets;
  readonly #requests: TokenBuckets;
  /** When a limit last refused a socket of each address, the earliest first. */
  readonly #refusedMs = new Map<string, number>();
  readonly #addressesMax: number;

  constructor({ limits, origins, trustedHops }: AdmissionOptions) {
    this.#origins = origins;
    this.#addressesMax = limits.addresses;
    this.sockets = new Tally(limits.sockets, limits.socketsPerAddress);
    // Behind a proxy all connections have the proxy's address.
    const connectionsPerAddress = trustedHops > 0 ? Infinity : limits.httpConnectionsPerAddress;
    this.connections = new Tally(limits.httpConnections, connectionsPerAddress);
    const buckets = (burst: number, perSecond: number): TokenBuckets =>
      new TokenBuckets({ burst, perSecond }, limits.addresses);
    this.#upgrades = buckets(limits.upgradesBurst, limits.upgradesPerSecond);
    this.#requests = buckets(limits.requestsBurst, limits.requestsPerSecond);
    this.messageBytes = buckets(limits.messageBytesPerAddressBurst, limits.messageBytesPerAddressPerSecond);
  }

  request(address: string, nowMs: number): Refusal | undefined {
    if (this.#requests.take(address, 1, nowMs) === 0) return undefined;
    return { status: '429 Too Many Requests', reason: 'too fast' };
  }

  upgrade(
    address: string,
    headers: { readonly origin?: string | undefined; readonly host?: string | undefined },
    nowMs: number,
  ): Refusal | undefined {
    if (!this.isWelcome(headers.origin, headers.host)) return { status: '403 Forbidden', reason: 'origin' };
    return this.#roomFor(address, nowMs);
  }

  /**
   * For y-webrtc's protocol. Its apps are hosted elsewhere, so pages of every origin are welcome
   * unless the operator has named some. They reach only each other.
   */
  upgradeForTopics(address: string, origin: string | undefined, nowMs: number): Refusal | undefined {
    if (this.#origins.length > 0 && origin !== undefined && !this.#origins.includes(origin))
      return { status: '403 Forbidden', reason: 'origin' };
    return this.#roomFor(address, nowMs);
  }

  /** For limits that may have room again when the page asks, or that depend on its room. */
  noteRefusal(address: string, nowMs: number): void {
    this.#refusedMs.delete(address);
    this.#refusedMs.set(address, nowMs);
    const [earliest = ''] = this.#refusedMs.keys();
    if (this.#refusedMs.size > this.#addressesMax) this.#refusedMs.delete(earliest);
  }

  /** Whether a limit explains why a socket of this address has failed. */
  isLimited(address: string, nowMs: number): boolean {
    const isRecent = nowMs - (this.#refusedMs.get(address) ?? -Infinity) < refusalRememberedMs;
    return isRecent || this.sockets.refusal(address) !== undefined;
  }

  #roomFor(address: string, nowMs: number): Refusal | undefined {
    if (this.#upgrades.take(address, 1, nowMs) > 0) {
      this.noteRefusal(address, nowMs);
      return { status: '429 Too Many Requests', reason: 'too fast' };
    }
    const full = this.sockets.refusal(address);
    return full === undefined ? undefined : { status: '503 Service Unavailable', reason: full };
  }

  /**
   * A foreign page must not use a visitor's browser to reach a server in the visitor's network. A program
   * sends no origin, and could send any, so it is admitted.
   */
  isWelcome(origin: string | undefined, host: string | undefined): boolean {
    if (origin === undefined) return true;
    return this.#origins.length > 0 ? this.#origins.includes(origin) : isSameHost(origin, host);
  }
}

function isSameHost(origin: string, host: string | undefined): boolean {
  if (host === undefined || !URL.canParse(origin)) return false;
  const { host: originHost, protocol } = new URL(origin);
  // The Host header may name the default port, which `URL` leaves out.
  const sent = URL.canParse(`${protocol}//${host}`) ? new URL(`${protocol}//${host}`).host : undefined;
  return originHost !== '' && originHost === sent;
}
