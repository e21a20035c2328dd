import { expect, test } from 'vitest';
import { must } from '../checker.ts';
import { epochMs } from '../device-clock.ts';
import { planned } from '../scenario.ts';
import { calmPlan, generatePlan, type Plan } from './plan.ts';
import type { CommonEffect, WorldEvent } from './protocol.ts';
import { World } from './world.ts';

type Effect = CommonEffect<number, number> | { readonly type: 'stored' };

/** Stores a number, then sends it to member 2 and answers. */
class Relay {
  readonly nextTickMs = Infinity;
  ask(request: number, value: number): Effect[] {
    return [{ type: 'persist', token: request, changes: [value] }];
  }
  persisted(request: number): Effect[] {
    const send = { type: 'send', to: 2, bytes: Uint8Array.of(1) } as const;
    return [{ type: 'stored' }, send, { type: 'answered', request, outcome: request }];
  }
  receive = (): Effect[] => [];
  pass = (): Effect[] => [];
}

function begin(plan: Plan, crashesWhenStored = false) {
  const events: WorldEvent[] = [];
  const world: World<Relay, number[]> = new World<Relay, number[]>(
    plan,
    {
      name: 'relay',
      newDisk: () => [],
      start: () => new Relay(),
      write: ({ disk }, change) => disk.push(change),
      effect(device, { type }) {
        if (type === 'stored' && crashesWhenStored) world.crash(device);
      },
    },
    { watch: event => events.push(event) },
  );
  world.run(0);
  const [first] = world.devices;
  if (first === undefined) throw new Error('no device');
  const answers: number[] = [];
  world.ask(first, 7, outcome => answers.push(outcome));
  return { world, first, answers, types: () => events.map(({ type }) => type).slice(plan.devices) };
}

test('a request is stored, sent, delivered and answered, and a watcher sees it', () => {
  const { world, first, answers, types } = begin(calmPlan(2));
  world.run(100);
  expect([first.disk, answers, types()]).toEqual([[7], [1], ['persisted', 'sent', 'delivered']]);
});

test.each([true, false])('a crash during a write answers nobody (write kept: %s)', keepsWrite => {
  const { world, first, answers } = begin(calmPlan(2));
  world.inflict({ atMs: 0, type: 'crash', device: 0, downMs: 5, keepsWrite });
  world.run(100);
  expect([first.disk, answers, first.life]).toEqual([keepsWrite ? [7] : [], [], 2]);
});

test('a hook can crash a process between two effects', () => {
  const { world, answers, types } = begin(calmPlan(2), true);
  world.run(100);
  expect([answers, types()]).toEqual([[], ['persisted', 'crashed']]);
});

test('a dead device stays down after healing, and messages to it are dropped', () => {
  const { world, types } = begin(calmPlan(2, { faults: [{ atMs: 5, type: 'die', device: 1 }] }));
  world.run(100);
  world.heal();
  expect(world.devices.map(({ process }) => process !== undefined)).toEqual([true, false]);
  expect(types()).toContain('dropped');
});

test('the wall clock jumps, and goes on while the monotonic clock stops in sleep', () => {
  const { world, first } = begin(calmPlan(2));
  world.inflict({ atMs: 0, type: 'set-wall', device: 0, byMs: -200 });
  world.inflict({ atMs: 0, type: 'sleep', device: 0, forMs: 300, stops: true });
  world.run(1000);
  expect([first.clock.monotonicMs(), first.clock.wallMs() - epochMs]).toEqual([700, 800]);
});

test('shrinking leaves only the fault that breaks the invariant', () => {
  const scenario = planned(
    (seed, minutes) => generatePlan(seed, minutes, { devices: 3, faults: { crash: 3, cut: 3, die: 1 } }),
    plan => {
      const { world } = begin(plan);
      return world.outcomeOf(() => {
        world.run(plan.safetyMs);
        must(!world.devices.some(({ isDead }) => isDead), 'nobody dies', () => '');
      }, {});
    },
  );
  const shrunk = ['0', '1', '2', '3'].flatMap(seed => scenario.shrink(seed, 2) ?? []);
  expect(new Set(shrunk.map(({ faults }) => faults[1]))).toEqual(new Set([1]));
  expect(shrunk.some(({ faults }) => faults[0] > 5)).toBe(true);
});
