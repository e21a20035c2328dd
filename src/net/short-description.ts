/**
 * A session description (SDP) in under 230 bytes, so that a camera can read it from a phone's screen. Two
 * descriptions of a connection with only data channels differ in their ICE credentials, their DTLS role and
 * fingerprint, and their addresses. The other lines are rebuilt (RFC 8841). Bytes: docs/protocols/introductions.md.
 */
import { fromHex, toHex } from '../base/bytes.ts';
import { decode, Writer, type Decoded, type Reader } from '../base/codec.ts';
import { fingerprintOf } from './handshake/fingerprint.ts';

/** With the code's head and its encryption, that is 300. */
export const shortDescriptionBytesMax = 229;

const dialBytes = 8;
const fingerprintBytes = 32;
/** The position of each is its code. */
const roles = ['actpass', 'active', 'passive'] as const;
const candidateTypes = ['host', 'srflx', 'relay'] as const;
const addressKinds = ['ipv4', 'mdns', 'ipv6'] as const;
/** RFC 8445, 5.1.2.2. */
const typePreferences = { host: 126, srflx: 100, relay: 0 };
/** RFC 8839, 5.4. Nothing else may get into a line. */
const credential = /^[\w+/=-]{4,256}$/;

interface Candidate {
  readonly type: (typeof candidateTypes)[number];
  readonly kind: (typeof addressKinds)[number];
  readonly address: Uint8Array;
  readonly port: number;
}

export interface ShortDescription {
  /** Names the attempt to connect, in hex. */
  readonly dial: string;
  readonly sdp: string;
}

function ipv6Of(text: string): Uint8Array | undefined {
  const [head = [], tail, more] = text.split('::').map(half => half.split(':').filter(Boolean));
  const zeros = tail === undefined ? 0 : 8 - head.length - tail.length;
  const groups = [...head, ...Array<string>(Math.max(0, zeros)).fill('0'), ...(tail ?? [])];
  const isSound =
    more === undefined && groups.length === 8 && groups.every(one => /^[\da-f]{1,4}$/.test(one));
  return isSound ? fromHex(groups.map(one => one.padStart(4, '0')).join('')) : undefined;
}

/** A browser that hides its local addresses gives a random name for each, which multicast DNS resolves. */
function addressOf(text: string): Pick<Candidate, 'kind' | 'address'> | undefined {
  if (/^\d{1,3}(?:\.\d{1,3}){3}$/.test(text))
    return { kind: 'ipv4', address: Uint8Array.from(text.split('.'), Number) };
  if (/^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\.local$/.test(text))
    return { kind: 'mdns', address: fromHex(text.slice(0, 36).replaceAll('-', '')) };
  const address = ipv6Of(text);
  return address && { kind: 'ipv6', address };
}

function textOf({ kind, address }: Candidate): string {
  if (kind === 'ipv4') return address.join('.');
  const hex = toHex(address);
  if (kind === 'ipv6') return hex.replaceAll(/(.{4})(?!$)/g, '$1:');
  return `${hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')}.local`;
}

/** Those for UDP. Two devices on one network mostly meet at their IPv4 addresses, so these come first. */
function candidatesIn(sdp: string): Candidate[] {
  const lines = sdp.toLowerCase().matchAll(/^a=candidate:\S+ 1 udp \d+ (\S+) (\d+) typ (\S+)/gm);
  const candidates = [...lines].flatMap(([, host = '', port, name]): Candidate | [] => {
    const [type, address] = [candidateTypes.find(one => one === name), addressOf(host)];
    return type && address ? { type, ...address, port: Number(port) } : [];
  });
  return candidates.sort((a, b) => addressKinds.indexOf(a.kind) - addressKinds.indexOf(b.kind));
}

/** `no-address`: the device is on no network. `unusable`: the browser describes its connections in an unknown way. */
export function encodeShortDescription({
  dial,
  sdp,
}: ShortDescription): Uint8Array | 'no-address' | 'unusable' {
  const valueOf = (name: string): string => new RegExp(`^a=${name}:(\\S+)`, 'm').exec(sdp)?.[1] ?? '';
  const credentials = [valueOf('ice-ufrag'), valueOf('ice-pwd')];
  const role = roles.findIndex(one => one === valueOf('setup'));
  const read = fingerprintOf(sdp);
  if (!read.ok || role < 0 || !credentials.every(one => credential.test(one))) return 'unusable';
  const candidates = candidatesIn(sdp);
  if (candidates.length === 0) return 'no-address';
  const writer = new Writer().id(dial).byte(role).bytes(read.fingerprint);
  for (const one of credentials) writer.varString(one);
  const headBytes = writer.length;
  for (const { type, kind, address, port } of candidates) {
    if (writer.length + 3 + address.length > shortDescriptionBytesMax) break;
    writer.byte(4 * candidateTypes.indexOf(type) + addressKinds.indexOf(kind)).bytes(address);
    writer.byte(port >> 8).byte(port & 0xff);
  }
  return writer.length > headBytes ? writer.finish() : 'unusable';
}

function readCandidate(reader: Reader): Candidate {
  const code = reader.byte();
  const type = candidateTypes[code >> 2] ?? reader.fail('unknown type of candidate');
  const kind = addressKinds[code & 3] ?? reader.fail('unknown kind of address');
  const address = reader.bytes(kind === 'ipv4' ? 4 : 16);
  return { type, kind, address, port: 256 * reader.byte() + reader.byte() };
}

function lineOf(candidate: Candidate, index: number): string {
  const { type, port } = candidate;
  const priority = 2 ** 24 * typePreferences[type] + 2 ** 8 * (65_535 - index) + 255;
  const related = type === 'host' ? [] : ['raddr 0.0.0.0 rport 0'];
  const fields = [index + 1, 1, 'udp', priority, textOf(candidate), port, 'typ', type, ...related];
  return `a=candidate:${fields.join(' ')}`;
}

export function decodeShortDescription(bytes: Uint8Array): Decoded<ShortDescription> {
  return decode(bytes, reader => {
    if (reader.left > shortDescriptionBytesMax) reader.fail('too long');
    const dial = reader.id(dialBytes);
    const role = roles[reader.byte()] ?? reader.fail('unknown role');
    const fingerprint = reader.id(fingerprintBytes).toUpperCase();
    const [user, password] = [reader.varString(reader.left), reader.varString(reader.left)];
    if (!credential.test(user) || !credential.test(password)) reader.fail('malformed credentials');
    const candidates: Candidate[] = [];
    while (reader.left > 0) candidates.push(readCandidate(reader));
    const lines = [
      ...['v=0', 'o=- 1 1 IN IP4 127.0.0.1', 's=-', 't=0 0', 'a=group:BUNDLE 0'],
      ...['m=application 9 UDP/DTLS/SCTP webrtc-datachannel', 'c=IN IP4 0.0.0.0'],
      ...candidates.map(lineOf),
      `a=ice-ufrag:${user}`,
      `a=ice-pwd:${password}`,
      `a=fingerprint:sha-256 ${fingerprint.replaceAll(/(..)(?!$)/g, '$1:')}`,
      `a=setup:${role}`,
      ...['a=mid:0', 'a=sctp-port:5000', 'a=max-message-size:262144', ''],
    ];
    return { dial, sdp: lines.join('\r\n') };
  });
}
