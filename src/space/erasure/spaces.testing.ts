/** Helpers for tests that erase the history of real spaces. */
import { expect } from 'vitest';
import type { Space } from '../space.ts';
import { soon } from '../spaces.testing.ts';
import type { TestNetwork } from '../testing.ts';

export const secret = 'hunter2';
export const options = { store: true, autoReopen: true };

export async function hasSecret({ runtime }: Space): Promise<boolean> {
  const { batches, agreement } = await runtime.platform.disk.load();
  return [...batches.map(({ bytes }) => bytes), ...agreement.map(({ value }) => value)].some(bytes =>
    Buffer.from(bytes).includes(secret),
  );
}
export async function eraseAndSync(network: TestNetwork, admin: Space, other: Space): Promise<void> {
  expect([await hasSecret(admin), await hasSecret(other)]).toEqual([true, true]);
  expect(await admin.locks.eraseHistory('Ana')).toEqual({ ok: true });
  network.heal();
  // A test network has no old rooms to hand the access list out in.
  (await other.runtime.locks.load()).receive(
    admin.runtime.replica.gate?.records.map(({ batch }) => batch.bytes) ?? [],
  );
  await expect.poll(() => admin.locks.state.lock?.erasure?.unmoved, soon).toEqual([]);
  await network.sync(admin, other);
  for (const space of [admin, other]) await expect.poll(() => hasSecret(space), soon).toBe(false);
}
