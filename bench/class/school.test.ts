import { expect, test } from 'vitest';
import { defaultLimits } from '../../signaling-server/limits/limits.mjs';
import { Classroom } from '../../src/sim/sync/classroom.testing.ts';
import { RelayLoad } from './school.ts';

test(
  'thirty relayed typists behind one address stay within the default limits for an hour',
  { tags: 'slow', timeout: 600_000 },
  () => {
    const classroom = new Classroom({ present: 30, typing: 30 });
    classroom.scene.run(2000);
    const load = new RelayLoad(classroom.scene, 3000);
    classroom.finish();
    expect(classroom.delayMs(0.95)).toBeLessThan(150);
    expect(load.heldUpInAnHour(defaultLimits)).toBe(0);
    for (const limit of [
      defaultLimits.frameBytesPerRoomPerSecond,
      defaultLimits.frameBytesPerAddressPerSecond,
    ])
      expect(limit / load.bytesPerSecond).toBeCloseTo(1.5, 0);
  },
);
