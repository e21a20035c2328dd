import { expect, test } from 'vitest';
import { engineNames } from '../recording/engine-rules.ts';
import { isComparable, leaderBefore, runOn } from './page/compared.ts';
import { playStory } from './experiments/stories.testing.ts';
import { figuresOf } from './figures.ts';
import { playAny } from './world/play-any.ts';

test.for(engineNames)(
  'in the engine comparison %s loses its own leader, and another device books',
  { tags: 'rest' },
  async engine => {
    const original = playStory('leader-goes-home');
    expect(isComparable(original.experiment)).toBe(true);
    const run = await runOn(engine, original, async experiment => playAny(experiment));
    const [crashed, booking, restarted] = run.experiment.steps.map(step =>
      'device' in step ? step.device : -1,
    );
    const leader = leaderBefore(run, 5000);
    const waitMs = figuresOf(run).find(({ name }) => name === 'longest wait')!.value;
    expect(leader).toBe(engine === 'caspaxos' ? undefined : crashed);
    expect(restarted).toBe(crashed);
    expect(booking).not.toBe(crashed);
    // In virtual time: only the engine without a leader needs no timeout.
    expect(waitMs > 800).toBe(engine !== 'caspaxos');
  },
);
