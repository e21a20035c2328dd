/** Checks the signatures of statements about persons, which are read by synchronous code. */
import { toHex } from '../../base/bytes.ts';
import { verifyEd25519 } from '../../net/webrtc/ed25519.ts';
import type { Signed } from '../../replica/raft-group/person-records.ts';
import type { Readable } from '../../replica/raft-group/persons.ts';
import type { Platform } from '../runtime/platform.ts';

export const verifierOf =
  (platform: Pick<Platform, 'verify'>): typeof verifyEd25519 =>
  (deviceKey, message, signature) =>
    new Promise(resolve =>
      platform.verify({ type: 'verify', token: 0, deviceKey, message, signature }, resolve),
    );

/** Reads twice: to learn which signatures there are, and then knowing which of them are valid. */
export async function checked<T>(read: (holds: Readable['holds']) => T, verify = verifyEd25519): Promise<T> {
  const found = new Map<string, Signed>();
  const nameOf = ({ deviceKey, message, signature }: Signed): string =>
    [deviceKey, message, signature].map(toHex).join();
  read(signed => {
    found.set(nameOf(signed), signed);
    return false;
  });
  const holding = new Set<string>();
  await Promise.all(
    [...found].map(async ([name, { deviceKey, message, signature }]) => {
      if (await verify(deviceKey, message, signature)) holding.add(name);
    }),
  );
  return read(signed => holding.has(nameOf(signed)));
}
