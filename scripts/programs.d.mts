/** Types for `programs.mjs`, for the TypeScript that imports it. */
export type Program =
  | 'firefox-esr'
  | 'iproute2'
  | 'nftables'
  | 'coturn'
  | 'nginx'
  | 'caddy'
  | 'nats-server'
  | 'openssl'
  | 'webkit2gtk-driver'
  | 'xvfb';
export function whyMissing(...names: readonly Program[]): string | undefined;
export function pathOf(name: Program): string;
