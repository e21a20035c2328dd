/** Whole members in one process. Under faults they are the simulator's: src/sim/consensus. */
import { expect, test } from 'vitest';
import { utf8 } from '../../base/bytes.ts';
import { DriversOf } from '../driver/drivers.testing.ts';
import { put } from '../machine/commands.ts';
import { zab } from './driver.ts';

const group = (voters: readonly number[], options = {}) => new DriversOf(zab, voters, options);
type Group = ReturnType<typeof group>;
function ask(drivers: Group, id: number, key: string): void {
  drivers.do(id, drivers.get(id).request(put(key, utf8(key))).effects);
  drivers.deliver();
}

test('[ZAB2] three members agree, and all apply the same', () => {
  const drivers = group([1, 2, 3]);
  expect(drivers.elect().id).toBe(3);
  drivers.pass(500);
  for (const id of [1, 2, 3]) ask(drivers, id, `of ${id}`);
  drivers.pass(500);
  const machines = [1, 2, 3].map(id => drivers.get(id).machine);
  expect(machines.map(({ revision }) => revision)).toEqual([3, 3, 3]);
  expect(new Set(machines.map(machine => machine.snapshot().join())).size).toBe(1);
});

test('[ZAB10] a member that joins is sent the snapshot, and votes when that is committed', () => {
  const drivers = group([1, 2, 3], { joining: [4], snapshotEveryEntries: 10 });
  const leader = drivers.elect();
  drivers.pass(500);
  for (let n = 0; n < 30; n++) ask(drivers, leader.id, `key ${n}`);
  const { result, effects } = leader.changeVoters([1, 2, 3, 4]);
  expect(result.ok).toBe(true);
  drivers.do(leader.id, effects);
  drivers.pass(3000);
  expect(drivers.get(4).machine.get('key 7')?.revision).toBe(8);
  expect(drivers.get(4).server.history.members).toEqual({ voters: [1, 2, 3, 4] });
});
