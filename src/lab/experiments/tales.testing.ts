/**
 * What every engine must play of the experiments that ship. When the code that they run does other
 * things, the hashes change.
 */
import type { Experiment, Step, Tale } from '../../experiment/experiment.ts';
import type { Recording } from '../../experiment/recording.ts';
import { playAny } from '../world/play-any.ts';
import { tales } from './tales.ts';

export const taleHashes: readonly (readonly [id: string, hash: string])[] = [
  ['ten-o-clock', '7ce1e8abeef7bc99'],
  ['one-sentence', '6df5ccfe4b30ce22'],
  ['leader-goes-home', '1c364a8eb6d2ab75'],
  ['slow-is-not-dead', '16521763b6e74b5d'],
  ['three-times-three', 'd6ca95dc1e5d2101'],
  ['clock-cannot-decide', '496a57a402ec766e'],
  ['who-lacks-what', 'c77879f0aabdbe3c'],
  ['holder-slept', '13f042bcaaaccd5f'],
  ['four-failures', 'd333633db736e289'],
  ['eight-beliefs', 'd0d94a98ce5aa6ba'],
  ['no-leader', '79728b416f91b000'],
  ['short-log', 'ae3a88f37f760f59'],
  ['epoch-begins', '20e8cebe2a2b0ffc'],
  ['one-lies', '28acf7c59b8d6e9c'],
  ['you-are-the-network', 'b8c9afa08675680e'],
];

export function taleOf(id: string): Tale {
  const tale = tales.find(one => one.id === id);
  if (tale === undefined) throw new Error(`there is no tale ${id}`);
  return tale;
}

export const playTale = (id: string, change: Partial<Experiment> = {}): Recording =>
  playAny({ ...taleOf(id).experiment, ...change });

/** As a visitor goes on otherwise: what was to come after that moment is dropped. */
export function otherwise(id: string, fromMs: number, ...steps: readonly Step[]): Recording {
  const before = taleOf(id).experiment.steps.filter(({ atMs }) => atMs <= fromMs);
  return playTale(id, { steps: [...before, ...steps] });
}
