import { expect, test } from 'vitest';
import { utf8 } from '../../base/bytes.ts';
import { replicaIdOf } from '../../base/ids.ts';
import { spaceKeysOf } from '../../base/space-keys.ts';
import { nobleCrypto as crypto } from '../../base/crypto.ts';
import { firstIncarnation } from './first-incarnation.ts';

test('the first words of a newcomer come after those of the founder', () => {
  const keys = spaceKeysOf(crypto, new Uint8Array(32).fill(7));
  const idOf = (name: string, isFounder: boolean) => {
    const device = { deviceKey: crypto.sha256(utf8(name)), sealingKey: new Uint8Array(32) };
    const incarnation = firstIncarnation({ crypto, device, keys, tabIndex: 0 }, isFounder);
    return replicaIdOf(crypto, device.deviceKey, keys.spaceId, 0, incarnation);
  };
  for (let n = 0; n < 100; n++)
    expect(idOf(`founder ${String(n)}`, true) < idOf(`guest ${String(n)}`, false)).toBe(true);
});
