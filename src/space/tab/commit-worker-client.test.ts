import { expect, onTestFinished, test } from 'vitest';
import type { SpaceId } from '../../base/ids.ts';
import { Courier } from './commit-worker-client.ts';

test('[ERASE12] a commit while the space is opening starts the Worker', async () => {
  const courier = new Courier(
    () => new Worker(new URL('./commit.worker.ts', import.meta.url), { type: 'module' }),
  );
  onTestFinished(() => courier.close());
  const { privateKey } = await crypto.subtle.generateKey('Ed25519', false, ['sign', 'verify']);
  courier.open('c0'.repeat(16) as SpaceId, privateKey);
  const transaction = { snapshot: null, durability: 'strict' } as const;
  const { result } = await courier.commit({ transaction, sign: undefined, linkIds: [], frame: undefined });
  expect(result).toEqual({ ok: true });
});
