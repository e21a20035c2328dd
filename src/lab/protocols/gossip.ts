/**
 * Push gossip (Demers et al. 1987): in every round, each member that knows a rumour tells `fanout`
 * others, picked at random. Rumours are kept in the library's G-Set. The map has room for nine members,
 * so the panel runs the same rule for larger groups, without a network.
 */
import type { Random } from '../../base/ports.ts';
import { GSet } from '../../crdt/sets/g-set.ts';
import type { GSetOp } from '../../crdt/sets/messages.ts';
import { numberSetting, type Protocol } from '../world/protocol.ts';
import { contextOf, replicaIdOf } from './operation-log.ts';

const roundMs = 1000;
const rumour = 'rumour';
const crowds = [100, 1000, 10_000];

/** `fanout` different members other than `self`. */
function targetsOf(self: number, count: number, fanout: number, random: Random): ReadonlySet<number> {
  const targets = new Set<number>();
  while (targets.size < Math.min(fanout, count - 1))
    targets.add((self + 1 + random.below(count - 1)) % count);
  return targets;
}

/** How many members know after each round, until all do. */
function spread(count: number, fanout: number, random: Random): readonly number[] {
  const informed = new Set([0]);
  const counts = [1];
  while (informed.size < count) {
    for (const member of [...informed])
      for (const target of targetsOf(member, count, fanout, random)) informed.add(target);
    counts.push(informed.size);
  }
  return counts;
}

export const protocol: Protocol<readonly GSetOp[]> = setup => {
  const { names, random } = setup;
  const fanout = numberSetting(setup, 'fanout', 1, 8);
  const larger = crowds.map(count => ({ count, counts: spread(count, fanout, random) }));
  /** By device, the round in which it learned the rumour. */
  const learned = new Map<number, number>();
  let firstRound: number | undefined;
  const roundNow = (): number =>
    firstRound === undefined ? 0 : Math.floor(setup.nowMs / roundMs) - firstRound;
  const lastRound = (): number | undefined =>
    learned.size === names.length ? Math.max(...learned.values()) : undefined;

  return {
    install: device => {
      const known = new GSet(contextOf(replicaIdOf(device)));
      let ops: readonly GSetOp[] = [];
      learned.delete(device);
      return host => {
        const round = (): void => {
          if (known.has(rumour))
            for (const to of targetsOf(device, names.length, fanout, host.random)) host.send(to, ops, rumour);
          host.after(roundMs, round);
        };
        host.after(roundMs - (host.nowMs % roundMs), round);
        return {
          ask: (request, reply) => {
            if (request !== 'start a rumour' || firstRound !== undefined) {
              reply('failed', 'there is one rumour');
              return;
            }
            ops = known.localAdd(rumour);
            firstRound = Math.floor(host.nowMs / roundMs);
            learned.set(device, 0);
            reply('ok', 'done');
          },
          receive: (_, received) => {
            if (known.has(rumour)) return;
            known.apply((ops = received));
            learned.set(device, roundNow());
            host.note('merges', `learns the rumour in round ${roundNow()}`, `round ${roundNow()}`);
          },
          show: () => ({
            role: known.has(rumour) ? 'knows' : 'has not heard',
            isLeader: known.has(rumour),
            offers: firstRound === undefined ? ['start a rumour'] : [],
          }),
        };
      };
    },
    panel: () => {
      const rounds = roundNow();
      const own = Array.from(
        { length: 1 + (lastRound() ?? rounds) },
        (_, round) => [...learned.values()].filter(at => at <= round).length,
      );
      const groups = [{ count: names.length, counts: own }, ...larger];
      const roundsMax = Math.max(...larger.map(({ counts }) => counts.length - 1));
      return [
        {
          type: 'chart',
          title: 'Who knows the rumour',
          x: { label: 'rounds', range: [0, roundsMax] },
          y: { label: '% of members', range: [0, 100] },
          series: groups.map(({ count, counts }, device) => ({
            text: `N = ${count.toLocaleString('en')}`,
            device,
            points: counts
              .slice(0, rounds + 1)
              .map((informed, round) => [round, Math.round((100 * informed) / count)]),
          })),
        },
        {
          type: 'bars',
          title: 'Rounds until all know',
          range: [0, roundsMax],
          rows: groups.map(({ count, counts }, device) => {
            const to = Math.min(rounds, counts.length - 1);
            return {
              label: count.toLocaleString('en'),
              device,
              to,
              text: counts[to] === count ? String(to) : '…',
            };
          }),
          note: `The map shows N = ${names.length}. The larger groups follow the same rule, without faults.`,
        },
      ];
    },
    verdict: () => {
      const last = lastRound();
      return {
        holds: true,
        words:
          last === undefined
            ? `Round ${roundNow()}: ${learned.size} of ${names.length} members know.`
            : `All ${names.length} members knew after ${last} rounds, with a fan-out of ${fanout}.`,
      };
    },
  };
};
