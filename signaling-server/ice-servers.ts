/**
 * Which STUN and TURN servers the server names to a peer: its own STUN, under the name by which the
 * page reached it, and those that the operator configured. TURN costs its operator bandwidth, and
 * what a page knows, everybody knows. So each peer gets credentials of its own, which expire. They
 * are made from a secret that the TURN server shares with us (the TURN REST scheme of
 * draft-uberti-behave-turn-rest; `use-auth-secret` in coturn). Neither server asks the other.
 */
import { createHmac, randomBytes } from 'node:crypto';
import type { IceServer } from '../src/net/ice.ts';
import { hostNameOf } from './http/headers.ts';

/** One hour: credentials for a day would suit thieves too. Peers get new ones after half of it. */
const turnSeconds = 3600;
export const iceRenewMs = (turnSeconds * 1000) / 2;

export interface IceOptions {
  /** The port of our own STUN; undefined if there is none. */
  readonly stunPort: number | undefined;
  readonly stun: readonly string[];
  readonly turn: readonly { readonly url: string; readonly secret: string }[];
}

export class IceServers {
  readonly #options: IceOptions;

  constructor(options: IceOptions) {
    this.#options = options;
  }

  /**
   * `host`: the Host header of the peer's request. It goes into an address, so it is checked first.
   */
  for(host: string | undefined, wallMs: number): readonly IceServer[] {
    const { stunPort, stun, turn } = this.#options;
    const name = hostNameOf(host);
    const own = stunPort === undefined || name === undefined ? [] : [`stun:${name}:${stunPort}`];
    const servers: IceServer[] = [...own, ...stun].map(url => ({ urls: [url] }));
    const expiry = Math.floor(wallMs / 1000) + turnSeconds;
    for (const { url, secret } of turn)
      servers.push({ urls: [url], ...turnCredentials(secret, expiry, randomBytes(8).toString('hex')) });
    return servers;
  }
}

/**
 * `expiry`: seconds since 1970. `nonce` tells users apart in the TURN server's log, and reveals nothing about
 * them.
 */
export function turnCredentials(
  secret: string,
  expiry: number,
  nonce: string,
): { readonly username: string; readonly credential: string } {
  const username = `${expiry}:${nonce}`;
  return { username, credential: createHmac('sha1', secret).update(username).digest('base64') };
}
