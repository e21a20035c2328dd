import { expect, test } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import type { Step } from '../../recording/experiment.ts';
import { replicated } from '../experiments/replicated.ts';
import { playProtocol } from '../world/play-protocol.ts';
import { protocol } from './replication.ts';

const names = ['Ana', 'Bo', 'Cleo', 'Dov', 'Eli'];
const requests = ['write', 'write', 'read', 'read', 'keep writing', 'keep reading', 'stop', 'juggle'];

/** What a visitor might do. */
function stepsOf(random: SeededRandom, faults: readonly ('kill' | 'start' | 'freeze' | 'wipe')[]): Step[] {
  return Array.from({ length: 40 }, (_, at): Step => {
    const [atMs, device, drawn] = [300 * at, random.below(names.length), random.below(16)];
    const [request, type] = [requests[drawn], faults[drawn - requests.length]];
    if (request !== undefined) return { atMs, type: 'ask', device, request };
    if (type !== undefined) return { atMs, type, device };
    if (drawn === 15) return { atMs, type: 'part', groups: [[device], [(device + 1) % 5, (device + 2) % 5]] };
    return { atMs, type: 'heal' };
  });
}
const play = (mode: string, seed: number, wipes: boolean) => {
  const steps = stepsOf(new SeededRandom(seed), [
    'kill',
    'start',
    'freeze',
    ...(wipes ? ['wipe' as const] : []),
  ]);
  const picture = ['overlap', 'versions', 'ring'][seed % 3] ?? '';
  return playProtocol(replicated('any', names, { mode, picture }, 14_000, steps), protocol);
};

test.each(['sync', 'chain', 'craq', 'strict'])(
  'whatever a visitor does, %s shows no stale read',
  { tags: 'slow' },
  mode => {
    for (let seed = 0; seed < 6; seed++)
      expect(play(mode, seed, false).verdicts.filter(({ holds }) => !holds)).toEqual([]);
  },
);

test.each(['async', 'sync', 'craq', 'sloppy'])(
  '%s runs to its end even when disks are wiped',
  { tags: 'rest' },
  mode => {
    for (let seed = 0; seed < 6; seed++) expect(play(mode, seed, true).endsMs).toBe(14_000);
  },
);
