import { afterEach, beforeEach, expect, test } from 'vitest';
import { storyHashes, storyOf } from '../experiments/stories.testing.ts';
import type { PlayAnswer, PlayRequest, StandRequest } from '../../recording/recording.ts';

let worker: Worker;
beforeEach(() => {
  worker = new Worker(new URL('../worker.ts', import.meta.url), { type: 'module' });
});
afterEach(() => {
  worker.terminate();
});

const ask = (request: PlayRequest): Promise<PlayAnswer> =>
  new Promise((resolve, reject) => {
    worker.addEventListener('message', ({ data }: MessageEvent<PlayAnswer>) => resolve(data), { once: true });
    worker.addEventListener('error', reject, { once: true });
    worker.postMessage(request);
  });

test(
  'the Worker runs an experiment, and refuses with a reason one that would not end',
  { tags: 'rest' },
  async () => {
    const [[id, hash]] = storyHashes as [(typeof storyHashes)[0]];
    const { experiment } = storyOf(id);
    const played = await ask({ id: 1, experiment });
    expect(played.type === 'played' && [played.id, played.recording.hash]).toEqual([1, hash]);

    const stand: StandRequest = { experiment, standAtMs: 9000 };
    worker.postMessage(stand);
    const again = await ask({ id: 4, experiment });
    expect(again.type === 'played' && again.recording.hash).toBe(hash);

    const refused = (change: object) => ask({ id: 2, experiment: { ...experiment, ...change } });
    const reasons = [
      { devices: Array.from({ length: 10 }, () => 'Ana') },
      { forMs: 3_600_000 },
      { steps: [{ atMs: 1, type: 'explode', device: 0 }] },
      { text: 'a'.repeat(3000) },
      { version: 2 },
    ];
    for (const change of reasons)
      expect(await refused(change)).toEqual({
        id: 2,
        type: 'failed',
        reason: expect.stringMatching(/^.+\.$/),
      });
    expect(await ask({ id: 3, experiment: undefined as never })).toMatchObject({ id: 3, type: 'failed' });
  },
);
