import { expect, onTestFinished, test } from 'vitest';
import type { SpaceId } from '../../base/ids.ts';
import { CommitWorkerClient } from './commit-worker-client.ts';

test('[ERASE12] a commit while the space is opening starts the Worker', async () => {
  const commitWorker = new CommitWorkerClient(
    () => new Worker(new URL('./commit.worker.ts', import.meta.url), { type: 'module' }),
  );
  onTestFinished(() => commitWorker.close());
  const { privateKey } = await crypto.subtle.generateKey('Ed25519', false, ['sign', 'verify']);
  commitWorker.open('c0'.repeat(16) as SpaceId, privateKey);
  const transaction = { snapshot: null, durability: 'strict' } as const;
  const { result } = await commitWorker.commit({
    transaction,
    sign: undefined,
    linkIds: [],
    frame: undefined,
  });
  expect(result).toEqual({ ok: true });
});
