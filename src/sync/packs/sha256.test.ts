import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { nobleCrypto } from '../../base/crypto.ts';
import { sha256 } from './sha256.ts';

test(
  'it agrees with @noble/hashes at every length around the padding, and on a long input',
  { tags: 'rest' },
  async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ minLength: 300, maxLength: 300 }), bytes => {
        for (let from = 0; from <= bytes.length; from++)
          expect(sha256(bytes.subarray(from))).toEqual(nobleCrypto.sha256(bytes.subarray(from)));
      }),
      { numRuns: 20 },
    );
    const long = Uint8Array.from({ length: 700_001 }, (_, at) => at % 251);
    expect(sha256(long)).toEqual(nobleCrypto.sha256(long));
  },
);
