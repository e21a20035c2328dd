/**
 * Two coordinators with interval clocks commit at one database. The first is far from the time
 * sources. When its commit is done it phones the second, which commits at once.
 */
import { IntervalClock, type TimeInterval } from '../../clocks/interval-clock.ts';
import type { CommitEffect, CommitRecord } from '../../consensus/commit/journal.ts';
import type { BarsBlock } from '../../recording/picture.ts';
import { choiceSetting, numberSetting, type Host, type Process, type Protocol } from '../world/protocol.ts';
import { CommitMember } from './commit-member.ts';

type Message =
  | Uint8Array
  | { readonly type: 'time?'; readonly round: number }
  | { readonly type: 'time'; readonly round: number; readonly interval: TimeInterval }
  | { readonly type: 'phone' };

interface Commit {
  readonly device: number;
  readonly beganMs: number;
  readonly stampMs: number;
  readonly toldMs: number;
}

const [far, near, database, firstSource] = [0, 1, 2, 3];
const pollEveryMs = 2500;
const wrongByMs = 700;
const seconds = (ms: number): string => `${(ms / 1000).toFixed(2)} s`;

export const protocol: Protocol<Message> = setup => {
  const { names } = setup;
  const uncertaintyMs = numberSetting(setup, 'uncertaintyMs', 0, 1000);
  const commitWait = choiceSetting(setup, 'commitWait', ['on', 'off']) === 'on';
  const sources = names.map((_, device) => device).slice(firstSource);
  if (sources.length === 0)
    throw new Error('commit wait needs two coordinators, a database and a time source');
  const clocks: IntervalClock[] = [];
  const commits: Commit[] = [];
  /** The wall clock's reading when the run begins. */
  let originMs: number | undefined;
  const delayOf = (device: number): number => (device === far ? uncertaintyMs : 0);

  function source(host: Host<Message>): Process<Message> {
    const errorMs = host.device === sources[2] ? wrongByMs : 0;
    return {
      receive: (from, message) => {
        if (message instanceof Uint8Array || message.type !== 'time?') return;
        const interval = [host.wallMs + errorMs - 1, host.wallMs + errorMs + 1] as const;
        const words = `it is ${seconds(interval[0] - (originMs ?? 0))}`;
        host.send(from, { type: 'time', round: message.round, interval }, words, {
          kind: 'vote',
          delayMs: delayOf(from),
        });
      },
      ask: (_, reply) => reply('failed', 'unknown request'),
      show: () => ({
        role: 'time source',
        badges: errorMs === 0 ? [] : [{ text: `${errorMs} ms fast`, tone: 'broken' }],
      }),
    };
  }

  function member(host: Host<Message>, disk: Map<string, CommitRecord>): Process<Message> {
    const { device } = host;
    const clock = { monotonicMs: () => host.nowMs, wallMs: () => host.wallMs };
    const trueTime = (clocks[device] = new IntervalClock({ clock, sources: sources.length }));
    const answers = new Map<string, (interval: TimeInterval) => boolean>();
    const open = new Map<string, (effect: Extract<CommitEffect, { type: 'decided' }>) => void>();
    const watch = (effect: CommitEffect): void => {
      if (effect.type === 'decided') open.get(effect.id)?.(effect);
    };
    const own = new CommitMember(host, disk, {
      timeoutMs: 2500,
      trueTime,
      commitWait,
      delayMs: 0,
      votesYes: true,
      watch,
    });
    const poll = (): void => {
      const round = host.nowMs;
      for (const to of sources) {
        answers.set(`${to} ${round}`, trueTime.request(to - firstSource));
        host.send(to, { type: 'time?', round }, 'time?', { kind: 'vote', delayMs: delayOf(device) });
      }
      host.after(pollEveryMs, poll);
    };
    if (device !== database) host.after(10, poll);
    let latest: ReturnType<CommitMember['begin']> | undefined;
    const commit = (done: (isCommitted: boolean) => void): void => {
      const beganMs = host.nowMs;
      open.set((latest = own.begin([database])), ({ timestampMs }) => {
        if (timestampMs !== undefined) {
          const stampMs = timestampMs - (originMs ?? 0);
          commits.push({ device, beganMs, stampMs, toldMs: host.nowMs });
          host.note('decides', `commits with the timestamp ${seconds(stampMs)}`, seconds(stampMs));
          if (device === far) host.send(near, { type: 'phone' }, 'phone: done!', { kind: 'text' });
        }
        done(timestampMs !== undefined);
      });
    };
    return {
      get nextMs() {
        return own.core.nextTickMs;
      },
      pass: () => own.pass(),
      receive: (from, message) => {
        if (message instanceof Uint8Array) own.receive(from, message);
        else if (message.type === 'time') answers.get(`${from} ${message.round}`)?.(message.interval);
        else if (message.type === 'phone') commit(() => undefined);
      },
      ask: (request, reply) => {
        if (request !== 'commit' || device === database) {
          reply('failed', 'unknown request');
          return;
        }
        commit(isCommitted => (isCommitted ? reply('ok', 'done') : reply('failed', 'aborted')));
      },
      show: () => {
        if (device === database) return { role: 'participant' };
        const isWaiting = latest !== undefined && own.core.status(latest)?.state === 'commit-wait';
        return {
          role: 'coordinator',
          offers: ['commit'],
          badges: isWaiting ? [{ text: 'commit wait', tone: 'waiting' }] : [],
        };
      },
    };
  }

  function intervalOf(device: number): BarsBlock['rows'][number] {
    const label = names[device] ?? '';
    const nowMs = (originMs ?? 0) + setup.nowMs;
    const [from = 0, to = 0] = (clocks[device]?.now() ?? []).map(ms => 10 * Math.round((ms - nowMs) / 10));
    if (!setup.isUp(device) || !Number.isFinite(to - from))
      return { label, from: -1100, to: 1100, text: 'unknown', tone: 'muted' };
    return { label, from, to, text: `${from} to +${to}`, device };
  }
  const earlier = (later: Commit) =>
    commits.find(one => one.toldMs <= later.beganMs && one.stampMs >= later.stampMs);

  return {
    install: device => {
      const disk = new Map<string, CommitRecord>();
      return host => {
        originMs ??= host.wallMs - host.nowMs;
        return device < firstSource ? member(host, disk) : source(host);
      };
    },
    panel: () => [
      {
        type: 'bars',
        title: '[earliest, latest], in ms',
        range: [-1100, 1100],
        mark: { value: 0, label: 'true time' },
        rows: [far, near].map(intervalOf),
      },
      {
        type: 'table',
        title: 'Commits, in real-time order',
        columns: ['began', 'timestamp', 'told'],
        rows: commits.slice(-4).map(one => ({
          head: names[one.device] ?? '',
          cells: [
            seconds(one.beganMs),
            { text: seconds(one.stampMs), tone: earlier(one) ? 'broken' : 'safe' },
            seconds(one.toldMs),
          ],
        })),
      },
    ],
    verdict: () => {
      const [later, first] = [commits.find(earlier), commits[0]];
      if (later !== undefined)
        return {
          holds: false,
          words: `${names[later.device] ?? ''} began after another commit was done, and got an earlier timestamp.`,
        };
      if (first === undefined) return { holds: true, words: 'Nothing is committed yet.' };
      return {
        holds: true,
        words: `Timestamps follow real time. The first commit took ${Math.round(first.toldMs - first.beganMs)} ms.`,
      };
    },
  };
};
