import { expect, test } from 'vitest';
import { signEd25519, Ed25519Verifier } from '../../net/webrtc/ed25519.ts';
import type { Signed } from './commit-messages.ts';
import { Verifying } from './verifying.ts';

/** `count` messages of one device, as views of one long buffer. The second one is forged. */
async function signedOnes(count: number): Promise<Signed[]> {
  const pair = await crypto.subtle.generateKey('Ed25519', true, ['sign', 'verify']);
  const deviceKey = new Uint8Array(await crypto.subtle.exportKey('raw', pair.publicKey));
  const bytes = crypto.getRandomValues(new Uint8Array(count * 8));
  const signed: Signed[] = [];
  for (let at = 0; at < count; at++) {
    const message = bytes.subarray(at * 8, at * 8 + 8);
    const signature = await signEd25519(pair.privateKey, message);
    if (at === 1) signature[0] = (signature[0] ?? 0) ^ 1;
    signed.push({ deviceKey, message, signature });
  }
  return signed;
}

/** `asked`: how many signatures the commit Worker was asked about, each time. */
function verifyingWith(isThere: boolean): { verifying: Verifying; asked: number[] } {
  const asked: number[] = [];
  const verify = async (signed: readonly Signed[]): Promise<boolean[] | undefined> => {
    asked.push(signed.length);
    const copies = structuredClone(signed);
    for (const { message } of copies) expect(message.buffer.byteLength).toBe(message.length);
    const verifier = new Ed25519Verifier();
    if (!isThere) return undefined;
    return Promise.all(copies.map(one => verifier.verify(one.deviceKey, one.message, one.signature)));
  };
  return { verifying: new Verifying({ verify }), asked };
}

test.each([
  { count: 3, isThere: true, by: [] },
  { count: 40, isThere: true, by: [40] },
  { count: 40, isThere: false, by: [40] },
])(
  '$count signatures, commit Worker there: $isThere: each gets a result, and a forged one fails',
  async ({ count, isThere, by }) => {
    const { verifying, asked } = verifyingWith(isThere);
    const signed = await signedOnes(count);
    const holds = await Promise.all(
      signed.map(one => new Promise<boolean>(answer => verifying.verify(one, answer))),
    );
    expect(holds).toEqual(signed.map((_, at) => at !== 1));
    expect(asked).toEqual(by);
  },
);
