import type { ServerLimits } from './limits.mjs';

export interface ServerOptions {
  readonly port: number;
  readonly host?: string;
  /** PEM texts, read from the files that were named. */
  readonly tls?: { readonly cert: string; readonly key: string };
  readonly origins: readonly string[];
  readonly trustedHops: number;
  readonly withoutStun: boolean;
  readonly withoutYWebrtc?: true;
  readonly withoutRelay: boolean;
  readonly stun: readonly string[];
  /** With secrets, read from the files that were named. */
  readonly turn: readonly { readonly url: string; readonly secret: string }[];
  /** Other signaling servers, `wss://HOST[:PORT][/PATH]`. */
  readonly also: readonly string[];
  /** Servers of one NATS cluster, with credentials if it asks for any. */
  readonly nats?: readonly string[];
  /** Write the app into this folder, and serve nothing. */
  readonly staticDir?: string;
  /** Keep mailboxes in this folder. */
  readonly mailboxDir?: string;
  readonly limits: Partial<ServerLimits>;
  /** Links of spaces to keep a copy of. */
  readonly keep: readonly string[];
  readonly dataDir: string;
  /** A size such as `500MB`, which the always-on copy checks. */
  readonly filesMax?: string;
  readonly help?: true;
  readonly version?: true;
}
/** How one starts the server here. */
export const command: string;
export const usage: string;
export function readOptions(
  args: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): { readonly ok: true; readonly value: ServerOptions } | { readonly ok: false; readonly reason: string };
export function version(): string;
export function listenFailure(error: unknown, options: Pick<ServerOptions, 'port' | 'host'>): string;
export function probeAddress(options: Pick<ServerOptions, 'port' | 'host'>): Promise<string | undefined>;
