/**
 * Determines the caller's address. Behind a proxy the socket's address is the proxy's. The caller's address
 * is in X-Forwarded-For, to which every proxy appends the address that it saw. The obvious way is to take the
 * first entry, but the caller may have written that one. So the operator says how many of their own proxies
 * are in front, and the server trusts exactly that many entries from the right.
 */
import type { IncomingMessage } from 'node:http';
import { isIP } from 'node:net';

/**
 * The caller's address as a key for limits. An IPv4 address counts as it is; an IPv6 address counts
 * by its first 64 bits, since a caller who has one such address has all of them.
 */
export function callerOf(request: IncomingMessage, trustedHops: number): string {
  return addressKey(forwardedAddress(request, trustedHops) ?? request.socket.remoteAddress ?? '');
}

/** Undefined if no proxy is trusted, or the header has no address where the outermost one writes it. */
export function forwardedAddress(request: IncomingMessage, trustedHops: number): string | undefined {
  if (trustedHops === 0) return undefined;
  const header = request.headers['x-forwarded-for'];
  // If there are several such headers, Node joins them with commas, in order.
  const entries = (Array.isArray(header) ? header.join(',') : (header ?? '')).split(',');
  const entry = entries.at(-trustedHops)?.trim() ?? '';
  // Some gateways write `192.0.2.1:51234` or `[2001:db8::1]:51234`.
  const address = entry.replace(/^\[(.+)\](?::\d+)?$|^([\d.]+):\d+$/, '$1$2');
  return isIP(address) === 0 ? undefined : address;
}

export function addressKey(address: string): string {
  const bytes = addressBytes(address);
  if (bytes?.length !== 16) return bytes === undefined ? 'unknown' : bytes.join('.');
  return `${Buffer.from(bytes.subarray(0, 8)).toString('hex')}/64`;
}

/**
 * 4 or 16 bytes; an IPv4 address inside an IPv6 one (`::ffff:192.0.2.1`) becomes the IPv4 address.
 * Undefined: the text is no address.
 */
export function addressBytes(text: string): Uint8Array | undefined {
  const [address = ''] = text.split('%', 1);
  const version = isIP(address);
  if (version === 0) return undefined;
  if (version === 4) return Uint8Array.from(address.split('.'), Number);
  const bytes = ipv6Bytes(address);
  const mapped = bytes.subarray(0, 12).every((byte, i) => byte === (i < 10 ? 0 : 255));
  return mapped ? bytes.subarray(12) : bytes;
}

/** Only for text that `isIP` calls IPv6: the form is not checked again. */
function ipv6Bytes(address: string): Uint8Array {
  const dotted = /(.*:)(\d+)\.(\d+)\.(\d+)\.(\d+)$/.exec(address);
  const plain = dotted
    ? `${dotted[1] ?? ''}${word(dotted[2], dotted[3])}:${word(dotted[4], dotted[5])}`
    : address;
  const [before = [], after = []] = plain
    .split('::')
    .map(half => (half === '' ? [] : half.split(':').map(group => parseInt(group, 16))));
  const groups = [...before, ...Array<number>(8 - before.length - after.length).fill(0), ...after];
  return Uint8Array.from(groups.flatMap(group => [group >> 8, group & 255]));
}

const word = (high = '0', low = '0'): string => (Number(high) * 256 + Number(low)).toString(16);

/** `host`: a name or an address. */
export const isLoopback = (host = ''): boolean =>
  /^(?:localhost|(?:::ffff:)?127(?:\.\d+){3}|::1|\[::1\])$/i.test(host);

export const originOf = (scheme: string, address: string, port: number): string =>
  `${scheme}://${address.includes(':') ? `[${address}]` : address}:${String(port)}`;
