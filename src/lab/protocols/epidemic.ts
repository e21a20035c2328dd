/** The library's `Epidemic` with one rumour: on the map, and for the chart in larger groups without a network. */
import type { Random } from '../../base/ports.ts';
import { SeededRandom } from '../../base/random.ts';
import type { Block } from '../../recording/picture.ts';
import {
  Epidemic,
  type EpidemicConfig,
  type EpidemicMessage,
  type EpidemicSend,
} from '../../toolkit/gossip/epidemic.ts';
import { choiceSetting, numberSetting, type Host, type Process, type Protocol } from '../world/protocol.ts';

type Rule = Pick<EpidemicConfig, 'fanout' | 'mode'>;

const roundMs = 1000;
const rumour = 'news';
const crowds = [100, 1000, 10_000];
/** The figures for a crowd are means over this many runs. */
const runs = 10;

/** How many of `members` know after each round, from round 0 until all do. */
export function spread(members: number, { fanout, mode }: Rule, random: Random): readonly number[] {
  const group = Array.from(
    { length: members },
    (_, id) => new Epidemic({ id, members, fanout, mode, random }),
  );
  group[0]?.add(rumour);
  const counts = [1];
  while (counts.at(-1) !== members) {
    group
      .map(member => member.round())
      .forEach((calls, from) => {
        for (const { to, message } of calls) {
          const reply = group[to]?.receive(from, message);
          if (reply !== undefined) group[from]?.receive(to, reply.message);
        }
      });
    counts.push(group.reduce((informed, { rumours }) => informed + rumours.length, 0));
  }
  return counts;
}

interface Curve {
  readonly count: number;
  /** How many know after each round. */
  readonly informed: readonly number[];
  /** Until all know. Undefined: not yet. */
  readonly rounds: number | undefined;
}

/** By rule. Every step of a visitor runs the experiment again, and none changes these curves. */
const crowdCurves = new Map<string, readonly Curve[]>();

function meanCurve(count: number, rule: Rule): Curve {
  const random = new SeededRandom(`crowd ${count}`);
  const all = Array.from({ length: runs }, () => spread(count, rule, random));
  const mean = (valueOf: (counts: readonly number[]) => number): number =>
    all.reduce((sum, counts) => sum + valueOf(counts), 0) / runs;
  const rounds = Math.round(mean(({ length }) => length - 1));
  const informed = Array.from({ length: rounds + 1 }, (_, round) => mean(counts => counts[round] ?? count));
  return { count, informed, rounds };
}

function pictureOf(curves: readonly Curve[], round: number): readonly Block[] {
  const roundsMax = Math.max(...curves.map(({ rounds = 0 }) => rounds));
  return [
    {
      type: 'chart',
      title: 'Who knows the rumour',
      x: { label: 'rounds', range: [0, roundsMax] },
      y: { label: '% of members', range: [0, 100] },
      series: curves.map(({ count, informed }, device) => ({
        text: `N = ${count.toLocaleString('en')}`,
        device,
        points: informed
          .slice(0, round + 1)
          .map((known, at) => [at, Math.round((1000 * known) / count) / 10]),
      })),
    },
    {
      type: 'bars',
      title: 'Rounds until all know',
      range: [0, roundsMax],
      rows: curves.map(({ count, rounds = Infinity }, device) => ({
        label: count.toLocaleString('en'),
        device,
        to: Math.min(round, rounds),
        text: rounds <= round ? String(rounds) : '…',
      })),
      note: `The map shows the smallest group. The others are means of ${runs} runs by the same rule, without faults.`,
    },
  ];
}

export const protocol: Protocol<EpidemicMessage> = setup => {
  const { names } = setup;
  const rule = {
    fanout: numberSetting(setup, 'fanout', 1, 8),
    mode: choiceSetting(setup, 'mode', ['push', 'push-pull']),
  };
  const key = `${rule.mode} ${rule.fanout}`;
  const larger = crowdCurves.get(key) ?? crowds.map(count => meanCurve(count, rule));
  crowdCurves.set(key, larger);
  /** By device, the round in which it learned the rumour. It is on its disk. */
  const learned = new Map<number, number>();
  let startedMs: number | undefined;
  const roundNow = (): number =>
    startedMs === undefined ? 0 : Math.floor(setup.nowMs / roundMs) - Math.floor(startedMs / roundMs);
  const lastRound = (): number | undefined =>
    learned.size === names.length ? Math.max(...learned.values()) : undefined;

  function start(host: Host<EpidemicMessage>): Process<EpidemicMessage> {
    const { device, random } = host;
    const member = new Epidemic({ ...rule, id: device, members: names.length, random });
    if (learned.has(device)) member.add(rumour);
    function send({ to, message }: EpidemicSend): void {
      // A call that has nothing to tell only asks.
      if (message.rumours.length === 0) host.send(to, message, 'pull', { kind: 'vote', delayMs: 200 });
      else host.send(to, message, message.type === 'reply' ? 'reply' : 'push', { delayMs: 200 });
    }
    function call(): void {
      host.after(roundMs - (host.nowMs % roundMs), call);
      if (roundNow() > 0) member.round().forEach(send);
    }
    host.after(roundMs - (host.nowMs % roundMs), call);
    return {
      ask(request, reply) {
        if (request !== 'start a rumour' || startedMs !== undefined) {
          reply('failed', 'there is one rumour');
          return;
        }
        startedMs = host.nowMs;
        member.add(rumour);
        learned.set(device, 0);
        reply('ok', 'done');
      },
      receive(from, message) {
        const reply = member.receive(from, message);
        if (reply !== undefined) send(reply);
        if (learned.has(device) || member.rumours.length === 0) return;
        const round = roundNow();
        learned.set(device, round);
        host.note('merges', `learns the rumour in round ${round}`, `round ${round}`);
      },
      show: () => ({
        role: learned.has(device) ? 'infected' : 'susceptible',
        isLeader: learned.has(device),
        offers: startedMs === undefined ? ['start a rumour'] : [],
      }),
    };
  }

  return {
    install(device) {
      learned.delete(device);
      return start;
    },
    panel() {
      const rounds = lastRound();
      const informed = Array.from(
        { length: 1 + (rounds ?? roundNow()) },
        (_, round) => [...learned.values()].filter(at => at <= round).length,
      );
      return pictureOf([{ count: names.length, informed, rounds }, ...larger], roundNow());
    },
    verdict() {
      const last = lastRound();
      const words =
        last === undefined
          ? `Round ${roundNow()}: ${learned.size} of ${names.length} members know.`
          : `All ${names.length} members knew after ${last} rounds, by ${rule.mode} with a fan-out of ${rule.fanout}.`;
      return { holds: true, words };
    },
  };
};
