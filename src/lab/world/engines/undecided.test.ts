/**
 * Fischer, Lynch and Paterson, 1985, on the production code: a network that delays messages, loses none and
 * sees what is sent keeps two who want one thing undecided.
 */
import { expect, test } from 'vitest';
import { caspaxos } from './caspaxos.ts';
import { Group, type GroupWatch } from './group.ts';

const [ana, bo, cleo] = [0, 1, 2];
const ignored = () => undefined;

/** Holds back the one who has just been promised something, and lets the other one speak. */
function playUndecided(roundsMax: number) {
  let [rounds, held] = [0, cleo];
  const says = (from: number, isHeld: boolean) => {
    for (const to of [ana, bo, cleo].filter(device => device !== from))
      if (isHeld) group.network.clog(from, to);
      else group.network.unclog(from, to);
  };
  const watch: GroupWatch = {
    ...{ wrote: ignored, marked: ignored, after: ignored },
    sent: (from, to, bytes) => () => {
      const isPromise = caspaxos.describe(bytes, String).words.startsWith('promise');
      if (!isPromise || from !== bo || to === held || rounds >= roundsMax) return;
      rounds++;
      says(to, true);
      says(held, false);
      held = to;
      if (rounds === roundsMax) says(held, false);
    },
  };
  const options = { names: ['Ana', 'Bo', 'Cleo'], voters: [ana, bo, cleo], twins: [], withoutChance: true };
  const group: Group = new Group(caspaxos, { ...options, seed: 'undecided' }, watch);
  for (const device of group.devices) group.start(device);
  says(held, true);
  const owners: (string | undefined)[] = [];
  let doubts = 0;
  for (const device of [ana, cleo]) {
    const who = options.names[device]!;
    const ask = (): void =>
      group.input(group.devices[device]!, member => {
        member.ask!({ type: 'take', place: 'boat', who }, answer => {
          if (answer.ok) owners.push(answer.owner);
          else {
            doubts++;
            ask();
          }
        });
      });
    ask();
  }
  while (rounds < roundsMax && owners.length === 0 && group.nowMs < 1e7) group.run(group.nowMs + 100);
  const undecidedMs = group.nowMs;
  const early = owners.length;
  group.run(group.nowMs + 20_000);
  return { rounds, early, undecidedMs, owners, doubts };
}

test(
  'for a thousand rounds nothing is decided; without interference, both learn the same decision',
  { tags: 'rest' },
  () => {
    const { rounds, early, owners } = playUndecided(1000);
    expect([rounds, early]).toEqual([1000, 0]);
    expect(owners).toHaveLength(2);
    expect(new Set(owners).size).toBe(1);
  },
);
