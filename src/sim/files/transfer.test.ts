import { describe, expect, test } from 'vitest';
import type { DeviceId } from '../../base/ids.ts';
import { Layout, standardLayout } from '../../services/files/layout.ts';
import { ranked } from '../../services/files/placement.ts';
import { dayMs, defaultPolicy } from '../../services/files/policy.ts';
import type { ReleaseOutcome } from '../../services/files/releases.ts';
import { calmPlan } from '../generic/plan.ts';
import { FileWorld, type FileDevice, type FileSetup, type FileWatcher } from './world.ts';

const megabit = 125_000;
const small = new Layout(96, 3);

/** The devices have connected, and are past their start. */
function worldOf(devices: number, setup: Partial<FileSetup>, watcher?: FileWatcher) {
  const files = new FileWorld(calmPlan(devices), { layout: small, policy: defaultPolicy, ...setup }, watcher);
  const { world } = files;
  world.run(6000);
  const device = (index: number): FileDevice => world.devices[index] ?? expect.unreachable();
  const node = (index: number) => device(index).process?.nodes[0] ?? expect.unreachable();
  const pass = (ms: number): void => world.run(world.nowMs + ms);
  const holders = (id: string): number[] => files.holdersOf(id).map(({ index }) => index);
  /** How long it takes until so many devices hold the file. */
  const msUntil = (id: string, copies: number): number => {
    const beganMs = world.nowMs;
    while (holders(id).length < copies && world.nowMs - beganMs < 600_000) pass(50);
    return world.nowMs - beganMs;
  };
  return { files, world, device, node, pass, holders, msUntil };
}

describe('pacing', () => {
  const everywhere = { layout: standardLayout, policy: { copies: 'all', safe: 'two' } } as const;

  test(
    '10 MB reach four devices over uplinks of 1 Mbit/s in 0.35 of the time of four uploads',
    { tags: 'slow' },
    async ({ annotate }) => {
      const size = 10e6;
      let uploaded = 0;
      const sent = ({ index }: FileDevice, bytes: Uint8Array): Uint8Array => {
        if (index === 0) uploaded += bytes.length;
        return bytes;
      };
      const { files, device, msUntil } = worldOf(
        5,
        { ...everywhere, uplinkBytesPerS: () => megabit },
        { sent },
      );
      const share = msUntil(files.add(device(0), size), 5) / ((4 * 1000 * size) / megabit);
      await annotate(
        `${share.toFixed(3)} of four uploads; the sender uploaded ${(uploaded / size).toFixed(3)} times the file`,
      );
      expect(share).toBeLessThanOrEqual(0.35);
      expect(uploaded / size).toBeLessThan(1.02);
    },
  );

  test(
    'on a line of 1 Mbit/s nothing waits 600 ms behind a transfer, even of several files',
    { tags: 'rest' },
    async ({ annotate }) => {
      const { files, world, device, pass, holders } = worldOf(2, {
        ...everywhere,
        uplinkBytesPerS: () => megabit,
      });
      const ids = [2e6, 1e6, 3e5].map(size => files.add(device(0), size));
      let waitMs = 0;
      for (let step = 0; step < 3000; step++) {
        pass(10);
        waitMs = Math.max(waitMs, (device(0).process?.uplinkFreeMs ?? 0) - world.nowMs);
      }
      await annotate(`${waitMs.toFixed(0)} ms at most`);
      expect(ids.map(id => holders(id).length)).toEqual([2, 2, 2]);
      expect(waitMs).toBeLessThan(600);
    },
  );

  test('the window grows to fill a fast line with a long round trip', { tags: 'rest' }, () => {
    const { files, world, device, msUntil } = worldOf(2, {
      ...everywhere,
      uplinkBytesPerS: () => 20 * megabit,
    });
    world.plan = { ...world.plan, latencyMs: [50, 50] };
    expect(msUntil(files.add(device(0), 20e6), 2)).toBeLessThan(1.4 * 8000);
  });

  test('a chain goes on when a device in its middle dies', { tags: 'rest' }, () => {
    const { files, world, device, pass, holders } = worldOf(5, {
      ...everywhere,
      uplinkBytesPerS: () => 4 * megabit,
    });
    const id = files.add(device(0), 4e6);
    pass(4000);
    const list = { policy: defaultPolicy, files: new Map(), devices: new Map() };
    const middle = files.deviceIds.indexOf(ranked(list, id, files.deviceIds.slice(1))[1] as DeviceId);
    world.inflict({ type: 'die', device: middle, atMs: 0 });
    pass(12_000);
    expect(holders(id)).toEqual([0, 1, 2, 3, 4].filter(index => index !== middle));
  });

  test(
    'a relay carries 128 KiB/s, and only files that have one copy or were opened',
    { tags: 'rest' },
    () => {
      const { files, world, device, node, pass, holders, msUntil } = worldOf(3, {
        ...everywhere,
        isRelayed: true,
      });
      world.crash(device(2));
      const id = files.add(device(0), 20 * 128 * 1024);
      expect(msUntil(id, 2) / 1000).toBeCloseTo(20, -0.6);
      world.start(device(2));
      pass(60_000);
      expect(holders(id)).toEqual([0, 1]);
      node(2).fetch(id, 20 * 128 * 1024, () => undefined);
      expect(msUntil(id, 3)).toBeLessThan(25_000);
    },
  );
});

describe('copies', () => {
  test('a substitute stores a file for an absent designated device, and drops it once that device has it', () => {
    const { files, world, device, pass, holders } = worldOf(4, {
      policy: { copies: 2, safe: 'two' },
      alwaysOn: [0, 1],
    });
    world.crash(device(1));
    const id = files.add(device(0), 300);
    pass(10_000);
    const [, standIn = -1, ...more] = holders(id);
    expect(more).toEqual([]);
    expect(device(standIn).disk.records.get(id)?.hintFor).toBe(files.deviceIds[1]);
    world.start(device(1));
    pass(10_000);
    expect(holders(id)).toEqual([0, 1]);
  });

  test.each([
    ['too-few', {}, [0, 1, 2]],
    ['unprotected', { unprotected: [1, 2] }, [0]],
    ['too-few', { policy: { copies: 3, safe: 'all' } }, [0]],
  ] as const)('freeing is refused as %s with %j by devices %j at once', (reason, setup, freeing) => {
    const { files, device, node, pass, holders } = worldOf(3, setup);
    const id = files.add(device(0), 300);
    pass(5000);
    const outcomes: ReleaseOutcome[] = [];
    for (const index of freeing) node(index).release(id, outcome => outcomes.push(outcome));
    pass(10_000);
    expect(outcomes).toMatchObject(freeing.map(() => ({ ok: false, reason })));
    expect(holders(id).map(index => device(index).disk.records.get(id)?.state)).toEqual([
      'held',
      'held',
      'held',
    ]);
  });

  test('a device asked to vouch for its corrupted copy declines, and repairs it', () => {
    const { files, device, node, pass, holders } = worldOf(3, {});
    const id = files.add(device(0), 300);
    pass(5000);
    device(1).disk.pieces.get(id)?.[2]?.fill(0);
    const outcomes: boolean[] = [];
    for (let attempt = 0; attempt < 2; attempt++) {
      node(0).release(id, ({ ok }) => outcomes.push(ok));
      pass(10_000);
    }
    expect(outcomes).toEqual([false, true]);
    expect(holders(id)).toEqual([1, 2]);
  });

  test('a device erases a deleted file 30 days after it learned of the deletion, whatever the stamp says', () => {
    const { files, device, pass, holders } = worldOf(2, {});
    const id = files.add(device(0), 300);
    const skip = (days: number): void => {
      pass(5000);
      files.skippedMs += days * dayMs;
      pass(5000);
    };
    skip(0);
    files.setDeleted(device(0), id, 1);
    skip(29);
    // Restored and deleted again, of which the other device may see only the end.
    files.setDeleted(device(0), id, 2);
    skip(29);
    expect(holders(id)).toEqual([0, 1]);
    skip(1);
    expect([0, 1].map(index => device(index).disk.pieces.size)).toEqual([0, 0]);
  });
});
