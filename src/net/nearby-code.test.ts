import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fromBase64Url, toBase64Url, toHex } from '../base/bytes.ts';
import { fingerprintOf } from './handshake/fingerprint.ts';
import { decodeCode, encodeCode } from './nearby-code.ts';
import {
  decodeShortDescription,
  encodeShortDescription,
  shortDescriptionBytesMax,
} from './short-description.ts';
import { encodeEnvelope } from './signals.ts';

const from = '0123456789abcdef0123456789abcdef';
const dial = '0011223344556677';
const fingerprint = Array.from({ length: 32 }, (_, at) => toHex(Uint8Array.of(8 * at)).toUpperCase()).join(
  ':',
);

/** As Firefox writes it, whose credentials are the longest. */
const sdpWith = (...candidates: string[]): string =>
  [
    ...['v=0', 'o=mozilla...THIS_IS_SDPARTA-99.0 1 0 IN IP4 0.0.0.0', 's=-', 't=0 0'],
    `a=fingerprint:sha-256 ${fingerprint}`,
    'm=application 9 UDP/DTLS/SCTP webrtc-datachannel',
    ...candidates.map((candidate, at) => `a=candidate:${String(at)} 1 ${candidate}`),
    ...['a=ice-pwd:0f1e2d3c4b5a69788796a5b4c3d2e1f0', 'a=ice-ufrag:a1b2c3d4', 'a=setup:actpass', ''],
  ].join('\r\n');

function rebuilt(sdp: string): string {
  const bytes = encodeShortDescription({ dial, sdp });
  const decoded = typeof bytes === 'string' ? undefined : decodeShortDescription(bytes);
  return decoded?.ok === true ? decoded.value.sdp : String(bytes);
}
const addressesIn = (sdp: string) =>
  [...sdp.matchAll(/ udp \d+ (\S+ \d+ typ \w+)/g)].map(([, found]) => found);

test('[NET130] a code decodes to the original, with or without blanks, and nothing else does', async () => {
  const code = { kind: 'answer', from, body: toBase64Url(Uint8Array.of(1, 2, 3, 4)) } as const;
  const text = encodeCode(code);
  expect(decodeCode(` ${text.slice(0, 9)}\r\n${text.slice(9)}\n`)).toEqual({ ok: true, value: code });
  expect(decodeCode(`${toBase64Url(Uint8Array.of(1, ...new Uint8Array(32)))}.AAAA`)).toMatchObject({
    reason: 'version',
  });
  for (const other of ['', 'https://example.org/s#abc', 'hello there!', text.slice(0, 12)])
    expect(decodeCode(other)).toMatchObject({
      ok: false,
      reason: expect.not.stringMatching('version') as string,
    });
  await fc.assert(fc.property(fc.string(), any => void decodeCode(any)));
  await fc.assert(fc.property(fc.uint8Array({ maxLength: 300 }), any => void decodeShortDescription(any)));
});

test('[NET133] a rebuilt description has the credentials, the fingerprint and the UDP addresses', () => {
  const original = sdpWith(
    'UDP 2122187007 2001:db8::7:1 50001 typ host',
    'udp 2113937151 1f4712db-ea17-4bcf-a596-105139dfd8bf.local 50002 typ host generation 0',
    'TCP 2105524479 192.168.43.7 9 typ host tcptype active',
    'UDP 2122252543 192.168.43.7 50003 typ host',
    'UDP 1686052863 203.0.113.9 65535 typ srflx raddr 192.168.43.7 rport 50003',
  );
  const sdp = rebuilt(original);
  expect(addressesIn(sdp)).toEqual([
    '192.168.43.7 50003 typ host',
    '203.0.113.9 65535 typ srflx',
    '1f4712db-ea17-4bcf-a596-105139dfd8bf.local 50002 typ host',
    '2001:0db8:0000:0000:0000:0000:0007:0001 50001 typ host',
  ]);
  expect(fingerprintOf(sdp)).toEqual(fingerprintOf(original));
  expect(sdp).toContain('a=ice-ufrag:a1b2c3d4\r\na=ice-pwd:0f1e2d3c4b5a69788796a5b4c3d2e1f0\r\n');
  expect([rebuilt(sdpWith()), rebuilt('')]).toEqual(['no-address', 'unusable']);
});

test('[NET133] a code has at most 300 bytes, however many addresses the device has', () => {
  const many = Array.from({ length: 40 }, (_, at) => `udp 1 2001:db8::${String(at)} 5000 typ host`);
  const sdp = sdpWith(...many, 'udp 1 10.0.0.2 5000 typ host');
  expect(addressesIn(rebuilt(sdp))[0]).toBe('10.0.0.2 5000 typ host');
  expect(encodeShortDescription({ dial, sdp }).length).toBeLessThanOrEqual(shortDescriptionBytesMax);
  const body = encodeEnvelope({
    keyId: new Uint8Array(16),
    sequence: 2 ** 40,
    iv: new Uint8Array(12),
    encrypted: new Uint8Array(shortDescriptionBytesMax + 16),
  });
  expect(fromBase64Url(encodeCode({ kind: 'offer', from, body }))?.length).toBeLessThanOrEqual(300);
});
