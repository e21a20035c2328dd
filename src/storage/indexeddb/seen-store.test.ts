import { expect, test } from 'vitest';
import type { DeviceId, SpaceId } from '../../base/ids.ts';
import { SeenStore } from './seen-store.ts';

const space = (n: number) => crypto.randomUUID().replaceAll('-', '').replace(/^./, String(n)) as SpaceId;
const device = (n: number) => String(n).padStart(32, '0') as DeviceId;
const met = (n: number, metMs: number, name = 'Ana') => ({ deviceId: device(n), name, colour: 2, metMs });

test('for each device and space the latest time seen is kept, no matter who writes it and in which order', async () => {
  const [here, elsewhere] = [space(1), space(2)];
  const [one, other, third] = await Promise.all([here, here, elsewhere].map(id => SeenStore.open(id)));
  if (one === undefined || other === undefined || third === undefined) throw new Error('no store');
  await one.store([met(1, 1000), met(2, 1000)]);
  await other.store([met(1, 3000, 'Anna')]);
  await one.store([met(1, 2000)]);
  await third.store([met(3, 9000)]);
  expect(await other.all()).toEqual([met(1, 3000, 'Anna'), met(2, 1000)]);
  expect(await third.all()).toEqual([met(3, 9000)]);
  for (const store of [one, other, third]) store.close();
});
