import { expect, test } from 'vitest';
import { transaction } from '../../consensus/machine/commands.ts';
import { VirtualDevice } from '../../sim/year/device.ts';
import { VirtualWorld } from '../../sim/year/world.ts';
import { RaftGroupService } from './raft-group.ts';

test('[LOCK20] a member that is paused during a write decides nothing until it goes on', () => {
  const world = new VirtualWorld(1);
  return world.run(async () => {
    const runtime = await new VirtualDevice(world, 'Ana').open();
    const { client } = new RaftGroupService(runtime);
    await world.sleep(5000);
    const written: string[] = [];
    for (const key of ['a', 'b'])
      client.write(transaction([], [{ type: 'put', key, value: Uint8Array.of(1) }]), ({ ok }) => {
        if (ok) written.push(key);
      });
    runtime.driver.pauseRaftGroup(true);
    await world.sleep(1000);
    expect(written).toEqual([]);
    runtime.driver.pauseRaftGroup(false);
    await world.sleep(1000);
    expect(written).toEqual(['a', 'b']);
  });
});
