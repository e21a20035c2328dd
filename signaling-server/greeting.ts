/** What the server prints when it has started. */
import { X509Certificate } from 'node:crypto';
import { networkInterfaces } from 'node:os';
import process from 'node:process';
import { command, shownLocation, type ServerOptions } from './options.mjs';
import type { SignalingServer } from './server.ts';
import type { KeyPair } from './http/tls-port.ts';
import { originOf } from './limits/addresses.ts';

export interface Lan {
  readonly address: string;
  readonly tls: KeyPair;
}

const virtualInterface =
  /^(?:docker|br-|bridge|veth|virbr|vmnet|vmware|vbox|virtualbox|u?tun|tap|wg|tailscale|zt)/i;

/**
 * The address that a phone most likely reaches comes first. Only IPv4: nobody types a link with an IPv6
 * address.
 */
export function lanAddresses(interfaces = networkInterfaces()): string[] {
  return Object.entries(interfaces)
    .flatMap(([name, addresses = []]) =>
      addresses.map(one => ({
        ...one,
        isUnlikely: virtualInterface.test(name) || one.address.startsWith('169.254.'),
      })),
    )
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
    .sort((a, b) => Number(a.isUnlikely) - Number(b.isUnlikely))
    .map(({ address }) => address);
}

export const isEverywhere = (host: string | undefined): host is '0.0.0.0' | '::' | undefined =>
  host === undefined || host === '0.0.0.0' || host === '::';

export async function greeting(
  server: SignalingServer,
  options: ServerOptions,
  lan: Lan | undefined,
): Promise<string> {
  const lines = [
    'Peerloom is ready.',
    '',
    ...(lan ? await lanLines(server, lan) : addressLines(server, options)),
    '',
    mailboxLine(server, options),
  ];
  if (server.stunFailure !== undefined)
    lines.push('', `STUN is off: UDP port ${server.port} isn’t available (${server.stunFailure}).`);
  return [...lines, '', 'Stop it with Ctrl+C.'].join('\n');
}

const ownLines = (origin: string): string[] => [
  `  On this computer:  ${origin}`,
  `  Playground:        ${origin}/playground`,
];

function addressLines({ tls, port }: SignalingServer, { host, trustedHops }: ServerOptions): string[] {
  const at = (address: string): string => originOf(tls ? 'https' : 'http', address, port);
  if (!isEverywhere(host)) return ownLines(at(host));
  const lines = [
    ...ownLines(at('localhost')),
    ...lanAddresses().map(address => `  On this network:   ${at(address)}`),
  ];
  if (tls || trustedHops > 0) return lines;
  return [
    ...lines,
    '',
    'Other devices need https. To try it with phones on this network:',
    `  ${command} --lan`,
  ];
}

export async function lanLines({ port }: SignalingServer, { address, tls }: Lan): Promise<string[]> {
  const { default: encodeQR } = await import('qr');
  const origin = originOf('https', address, port);
  const others = lanAddresses().filter(other => other !== address);
  const rows = encodeQR(origin, 'ascii').trimEnd().split('\n');
  return [
    ...ownLines(originOf('http', 'localhost', port)),
    `  On phones:         ${origin}`,
    '',
    // White on black, whatever the terminal's colours are.
    ...(process.stdout.isTTY ? rows.map(row => `\u001b[97;40m${row}\u001b[0m`) : rows),
    '',
    'The phone’s browser will warn about the certificate. Continue if it shows this SHA-256 fingerprint:',
    `  ${new X509Certificate(tls.cert).fingerprint256}`,
    'Phones’ copies depend on this address: if it changes, they need a new invitation.',
    'Loading the app offline needs a trusted certificate (docs/hosting.md).',
    ...(others.length === 0
      ? []
      : [`If phones can’t connect, add --host and another address of this computer: ${others.join(', ')}.`]),
  ];
}

function mailboxLine(
  { hasMailboxes }: SignalingServer,
  { mailboxLocation, areMailboxesLocal }: ServerOptions,
): string {
  if (mailboxLocation === undefined || !hasMailboxes)
    return 'Mailboxes are off: people must be online together, and there are no guest links. --mailboxes DIR turns them on.';
  return areMailboxesLocal
    ? `Mailboxes for this computer only are kept in ${mailboxLocation}. --lan or --mailboxes DIR turns them on for others, and --no-mailboxes off.`
    : `Mailboxes are kept in ${shownLocation(mailboxLocation)}. They are on for everyone who reaches this server.`;
}
