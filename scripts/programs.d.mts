/** The path of a program, by the name of its Debian package; installed first where it is missing and root may. */
export function findProgram(
  name: 'firefox-esr' | 'nftables' | 'coturn' | 'nginx' | 'caddy' | 'nats-server',
): string | undefined;
