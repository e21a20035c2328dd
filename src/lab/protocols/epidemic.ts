/**
 * Epidemic dissemination (Demers et al. 1987). In each round a member calls peers that it picks at random. By
 * push, only those who know the rumour call. By push-pull all do, and whichever end knows it tells the other.
 */
import type { Random } from '../../base/ports.ts';
import type { Block } from '../../recording/picture.ts';
import { choiceSetting, numberSetting, type Host, type Process, type Protocol } from '../world/protocol.ts';

interface Rule {
  readonly fanout: number;
  readonly mode: 'push' | 'push-pull';
}
interface Message {
  readonly type: 'push' | 'pull' | 'reply';
  readonly round: number;
  readonly rumour?: string;
}

const roundMs = 1000;
const rumour = 'news';
const crowds = [100, 1000, 10_000];
/** The figures for a crowd are means over this many runs. */
const runs = 20;

/** Distinct members other than `self`. */
function pickPeers(self: number, count: number, fanout: number, random: Random): readonly number[] {
  const peers: number[] = [];
  while (peers.length < Math.min(fanout, count - 1)) {
    const peer = (self + 1 + random.below(count - 1)) % count;
    if (!peers.includes(peer)) peers.push(peer);
  }
  return peers;
}

/** How many of `count` members know after each round, from round 0 until all do. */
export function spread(count: number, { fanout, mode }: Rule, random: Random): readonly number[] {
  const knows = new Uint8Array(count).fill(1, 0, 1);
  const counts = [1];
  for (let informed = 1; informed < count; counts.push(informed)) {
    const knew = knows.slice();
    for (let member = 0; member < count; member++) {
      if (mode === 'push' && knew[member] === 0) continue;
      for (const peer of pickPeers(member, count, fanout, random)) {
        const learner = knew[member] === 1 ? peer : member;
        if (knew[member] === knew[peer] || knows[learner] === 1) continue;
        knows[learner] = 1;
        informed++;
      }
    }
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

function meanCurve(count: number, rule: Rule, random: Random): Curve {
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

export const protocol: Protocol<Message> = setup => {
  const { names } = setup;
  const rule = {
    fanout: numberSetting(setup, 'fanout', 1, 8),
    mode: choiceSetting(setup, 'mode', ['push', 'push-pull']),
  };
  const larger = crowds.map(count => meanCurve(count, rule, setup.random));
  /** By device, the round in which it learned the rumour. It is on its disk. */
  const learned = new Map<number, number>();
  let startedMs: number | undefined;
  const roundNow = (): number =>
    startedMs === undefined ? 0 : Math.floor(setup.nowMs / roundMs) - Math.floor(startedMs / roundMs);
  const lastRound = (): number | undefined =>
    learned.size === names.length ? Math.max(...learned.values()) : undefined;

  function start(host: Host<Message>): Process<Message> {
    const { device } = host;
    /** What a member learns in a round, it passes on from the next. */
    const knew = (): boolean => (learned.get(device) ?? Infinity) < roundNow();
    function call(): void {
      host.after(roundMs - (host.nowMs % roundMs), call);
      const round = roundNow();
      if (round === 0 || (rule.mode === 'push' && !knew())) return;
      for (const peer of pickPeers(device, names.length, rule.fanout, host.random))
        if (knew()) host.send(peer, { type: 'push', round, rumour }, 'push', { delayMs: 200 });
        else host.send(peer, { type: 'pull', round }, 'pull', { kind: 'vote', delayMs: 200 });
    }
    host.after(roundMs - (host.nowMs % roundMs), call);
    return {
      ask(request, reply) {
        if (request !== 'start a rumour' || startedMs !== undefined) {
          reply('failed', 'there is one rumour');
          return;
        }
        startedMs = host.nowMs;
        learned.set(device, 0);
        reply('ok', 'done');
      },
      receive(from, { type }) {
        const round = roundNow();
        if (type === 'pull') {
          if (knew()) host.send(from, { type: 'reply', round, rumour }, 'reply', { delayMs: 200 });
        } else if (!learned.has(device)) {
          learned.set(device, round);
          host.note('merges', `learns the rumour in round ${round}`, `round ${round}`);
        }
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
