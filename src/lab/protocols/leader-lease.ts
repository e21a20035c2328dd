/** The bare Raft core with one register. The first device leads at first, and its clock may run slow. */
import { foundingLog } from '../../consensus/raft/driver.ts';
import type { Entry } from '../../consensus/raft/entry.ts';
import { MemoryLogStorage } from '../../consensus/raft/log-storage.ts';
import { decodeMessage } from '../../consensus/raft/codec.ts';
import { Raft } from '../../consensus/raft/raft.ts';
import { choiceSetting, numberSetting, type Host, type Process, type Protocol } from '../world/protocol.ts';
import { sendRaft } from './raft/shown.ts';

const [tickMs, electionTicks, leaseDriftTicks] = [100, 10, 2];
const giveUpMs = 1000;

interface Register {
  readonly index: number;
  readonly value: number;
}

const textOf = (entry: Entry): string =>
  entry.type === 'normal' && entry.data.length > 0 ? `write ${String(entry.data[0])}` : 'no-op';

export const protocol: Protocol<Uint8Array> = setup => {
  const { names } = setup;
  const speed = numberSetting(setup, 'clockSpeed', 20, 100) / 100;
  const reads = choiceSetting(setup, 'reads', ['lease', 'ReadIndex']) === 'lease' ? 'lease' : 'safe';
  const members: { readonly raft: Raft; register: Register }[] = [];
  /** The latest write whose author has been told that it is done. */
  let acknowledged: Register = { index: 0, value: 0 };
  const counts = { fresh: 0, unanswered: 0 };
  let stale: string | undefined;

  function start(host: Host<Uint8Array>, storage: MemoryLogStorage): Process<Uint8Array> {
    const { device, random } = host;
    const raft = new Raft(
      {
        id: device + 1,
        electionTicks,
        heartbeatTicks: 1,
        leaseDriftTicks,
        checkQuorum: true,
        preVote: true,
        reads,
        random,
      },
      storage,
    );
    const member = (members[device] = { raft, register: { index: 0, value: 0 } });
    /** Requests by a number that their entry or context carries. */
    const waiting = new Map<string, () => void>();
    let confirmed: { readonly index: number; readonly name: string }[] = [];
    let [requests, ledTerm] = [0, 0];
    const answer = (name: string): void => {
      waiting.get(name)?.();
      waiting.delete(name);
    };
    const work = (): void => {
      while (raft.hasReady()) {
        const { hardState, entries, messages, committed, readStates } = raft.ready();
        storage.append(entries);
        if (hardState) storage.hardState = hardState;
        for (const message of messages) sendRaft(host, message, { names, delayMs: 0, textOf });
        for (const entry of committed) {
          if (entry.type !== 'normal' || entry.data.length === 0) continue;
          member.register = { index: entry.index, value: entry.data[0] ?? 0 };
          answer(entry.data.join());
        }
        confirmed.push(...readStates.map(({ index, context }) => ({ index, name: context.join() })));
        raft.advance();
      }
      const { applied, role, term } = raft.status();
      for (const { index, name } of confirmed) if (index <= applied) answer(name);
      confirmed = confirmed.filter(({ index }) => index > applied);
      if (role === 'leader' && ledTerm < term)
        host.note('leads', `leads in term ${(ledTerm = term)}`, 'leader');
    };
    const tick = (): void => {
      raft.tick();
      work();
      host.after(device === 0 ? tickMs / speed : tickMs, tick);
    };
    if (device === 0 && host.nowMs === 0) raft.campaign();
    host.after(1, tick);
    return {
      receive: (_, bytes) => {
        const decoded = decodeMessage(bytes);
        if (decoded.ok) raft.step(decoded.value);
        work();
      },
      ask: (request, reply) => {
        const [, written] = /^write (\d)$/.exec(request) ?? [];
        if (written === undefined && request !== 'read') {
          reply('failed', 'unknown request');
          return;
        }
        const bytes = Uint8Array.of(
          Number(written ?? 0),
          device,
          ++requests,
          Math.floor(host.nowMs / giveUpMs),
        );
        const [name, before] = [bytes.join(), acknowledged];
        waiting.set(name, () => {
          const { register } = member;
          if (written !== undefined)
            acknowledged = register.index > acknowledged.index ? register : acknowledged;
          else if (register.index >= before.index) counts.fresh++;
          else
            stale ??= `Stale read: ${names[device] ?? ''} returned ${register.value} after the write of ${before.value} was done.`;
          reply('ok', written === undefined ? String(register.value) : 'done');
        });
        host.after(giveUpMs, () => {
          if (!waiting.delete(name)) return;
          if (written === undefined) counts.unanswered++;
          reply('unknown', 'no answer');
        });
        if (written === undefined) raft.readIndex(bytes);
        else raft.propose(bytes);
        work();
      },
      show: () => {
        const { role, term, hasLease } = raft.status();
        return {
          role: `${role}, term ${term}`,
          isLeader: role === 'leader',
          badges: hasLease ? [{ text: 'holds a lease', tone: 'lit' }] : [],
          offers: ['read', 'write 1', 'write 2'],
        };
      },
    };
  }

  const [leaseMs, promiseMs] = [
    Math.round(((electionTicks - leaseDriftTicks) * tickMs) / speed),
    electionTicks * tickMs,
  ];
  return {
    install: () => {
      const storage = MemoryLogStorage.restored(foundingLog(names.map((_, device) => device + 1)));
      return host => start(host, storage);
    },
    panel: () => [
      {
        type: 'bars',
        title: 'After a heartbeat, in real time',
        range: [0, 4000],
        mark: { value: promiseMs, label: 'a new leader is possible' },
        rows: [
          { label: 'Promise', to: promiseMs, text: `${promiseMs} ms`, tone: 'muted' },
          {
            label: `${names[0] ?? ''}’s lease`,
            to: leaseMs,
            text: `${leaseMs} ms`,
            tone: leaseMs < promiseMs ? 'safe' : 'broken',
          },
        ],
      },
      {
        type: 'table',
        title: 'What each device believes',
        columns: ['term', 'lease', 'value'],
        rows: members.map(({ raft, register: { index, value } }, device) => ({
          head: names[device] ?? '',
          cells: [
            String(raft.status().term),
            setup.isUp(device) && raft.status().hasLease ? { text: 'holds', tone: 'lit' } : 'none',
            index < acknowledged.index ? { text: `${value}, old`, tone: 'waiting' } : String(value),
          ],
        })),
      },
    ],
    verdict: () => ({
      holds: stale === undefined,
      words: stale ?? `No read was stale: ${counts.fresh} answered, ${counts.unanswered} not.`,
    }),
  };
};
