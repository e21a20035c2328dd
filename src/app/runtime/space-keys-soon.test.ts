import { expect, test } from 'vitest';
import { secretBytes, spaceKeysOf } from '../../base/space-keys.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { spaceKeysSoon } from './space-keys-soon.ts';

test('a browser’s own HKDF finds the same space with the same keys', async () => {
  for (let run = 0; run < 20; run++) {
    const secret = crypto.getRandomValues(new Uint8Array(secretBytes));
    expect(await spaceKeysSoon(secret)).toEqual(spaceKeysOf(nobleCrypto, secret));
  }
});
