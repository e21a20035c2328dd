import { expect, test } from 'vitest';
import type { SpaceId } from '../../base/ids.ts';
import { isEmpty } from '../store.ts';
import { IndexedDbStore } from './indexeddb-store.ts';
import { MemberStateStore } from './member-state-store.ts';

test('[AGREE36] raising the token returns every earlier write, and refuses every later one', async () => {
  const spaceId = crypto.randomUUID() as SpaceId;
  const store = await IndexedDbStore.open(spaceId);
  const seats = new MemberStateStore(spaceId);
  const rowOf = (value: number) => ({ key: Uint8Array.of(0), value: Uint8Array.of(value) });
  const write = (fencingToken: number, value: number) =>
    store.commit({ agreement: [rowOf(value)], fencingToken, durability: 'strict' });
  const { token } = await seats.raiseToken();
  expect(isEmpty(await store.resume())).toBe(true);
  expect(await write(token, 1)).toEqual({ ok: true });
  expect(await seats.raiseToken()).toMatchObject({ token: token + 1, stored: { agreement: [rowOf(1)] } });
  expect(await write(token, 2)).toEqual({ ok: false, reason: 'closed' });
  expect([(await seats.readMemberStates()).agreement, await seats.readToken()]).toEqual([
    [rowOf(1)],
    token + 1,
  ]);
  seats.close();
  store.close();
});
