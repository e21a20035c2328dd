/**
 * The bare Raft core, for looking at logs. Nobody's election timer runs: a server campaigns when it is asked
 * to. An append carries one entry, and messages are slow, so each step can be seen.
 */
import { decodeMessage, encodeMessage } from '../../consensus/raft/codec.ts';
import { foundingLog } from '../../consensus/raft/driver.ts';
import type { Entry } from '../../consensus/raft/entry.ts';
import { MemoryLogStorage } from '../../consensus/raft/log-storage.ts';
import type { Message } from '../../consensus/raft/messages.ts';
import { Raft } from '../../consensus/raft/raft.ts';
import type { GraphBlock } from '../../recording/picture.ts';
import type { Host, Process, Protocol } from '../world/protocol.ts';

const delayMs = 200;
const heartbeatMs = 2000;
const columns = 5;

const valueOf = (entry: Entry): string => (entry.type === 'normal' ? String.fromCharCode(...entry.data) : '');

function textOf(message: Message): string {
  switch (message.type) {
    case 'request-vote':
      return `vote? last #${message.lastLogIndex} t${message.lastLogTerm}`;
    case 'request-vote-response':
      return message.granted ? 'yes' : 'no';
    case 'append-entries':
      return `${message.entries.length > 0 ? 'append' : 'check'} after #${message.prevLogIndex} t${message.prevLogTerm}`;
    case 'append-response':
      return message.refused ? 'mismatch' : `stored #${message.index}`;
    default:
      return message.type;
  }
}

export const protocol: Protocol<Uint8Array> = setup => {
  const { names } = setup;
  const disks: MemoryLogStorage[] = [];
  const rafts: Raft[] = [];
  /** The term of each index that any server has committed. */
  const committed = new Map([[1, 1]]);
  const overwritten = new Set<string>();
  let lost: number | undefined;

  function start(host: Host<Uint8Array>, disk: MemoryLogStorage): Process<Uint8Array> {
    const { device, random } = host;
    const config = { id: device + 1, random, electionTicks: 10, heartbeatTicks: 1, priority: 0 };
    const raft = (rafts[device] = new Raft(
      { ...config, messageBytesMax: 0, applyingBytesMax: Infinity },
      disk,
    ));
    /** By index: a callback that gets the term of what is committed there. */
    const writes = new Map<number, (term: number) => void>();
    let ledTerm = 0;
    /** The answer on display is “stand: for term N”, which is true only of a candidate. */
    let showsCandidacy = false;
    function work(): void {
      while (raft.hasReady()) {
        const ready = raft.ready();
        const from = ready.entries[0]?.index ?? Infinity;
        for (const { index, term } of disk.stored().entries)
          if (index >= from) overwritten.add(`#${index} of term ${term}`);
        disk.append(ready.entries);
        if (ready.hardState) disk.hardState = ready.hardState;
        for (const message of ready.messages) {
          const kind = message.type.startsWith('heartbeat')
            ? 'heartbeat'
            : message.type.includes('vote')
              ? 'vote'
              : 'log';
          host.send(message.to - 1, encodeMessage(message), textOf(message), { kind, delayMs });
        }
        for (const { index, term } of ready.committed) {
          if ((committed.get(index) ?? term) !== term) lost ??= index;
          committed.set(index, term);
          writes.get(index)?.(term);
        }
        raft.advance();
      }
      if (showsCandidacy && raft.status().role !== 'candidate') {
        showsCandidacy = false;
        host.clearAnswer();
      }
      if (raft.isLeader && ledTerm < raft.term)
        host.note('leads', `leads in term ${(ledTerm = raft.term)}`, 'leader');
    }
    const tick = (): void => {
      raft.tick();
      work();
      host.after(heartbeatMs, tick);
    };
    host.after(heartbeatMs, tick);
    return {
      receive(_, bytes) {
        const decoded = decodeMessage(bytes);
        if (decoded.ok) raft.step(decoded.value);
        work();
      },
      ask(request, reply) {
        const [{ term, isLeader }, value] = [raft, /^write ([a-z])$/.exec(request)?.[1]];
        showsCandidacy = request === 'stand' && !isLeader;
        if (showsCandidacy) {
          raft.campaign();
          reply('ok', `for term ${raft.term}`);
        } else if (value !== undefined && isLeader) {
          writes.set(disk.lastIndex + 1, of =>
            of === term ? reply('ok', 'committed') : reply('failed', 'overwritten'),
          );
          raft.propose(Uint8Array.of(value.charCodeAt(0)));
        } else reply('failed', value === undefined ? 'not possible' : 'not the leader');
        work();
      },
      show: () => ({
        role: `${raft.status().role}, t${raft.term}`,
        isLeader: raft.isLeader,
        offers: raft.isLeader ? ['write x', 'write y'] : ['stand'],
      }),
    };
  }

  function logs(): GraphBlock {
    const first = Math.max(1, ...disks.map(({ lastIndex }) => lastIndex - columns + 1));
    const xOf = (index: number): number => 102 + 43 * (index - first);
    const leader = rafts.findIndex(
      (raft, at) =>
        raft.isLeader && setup.isUp(at) && rafts.every(other => !other.isLeader || other.term <= raft.term),
    );
    const nodes: GraphBlock['nodes'][number][] = [];
    const edges: GraphBlock['edges'][number][] = [];
    for (let index = first; index < first + columns; index++)
      nodes.push({ text: `#${index}`, x: xOf(index), y: 10, tone: 'muted' });
    for (const [device, disk] of disks.entries()) {
      const [y, isUp, leading] = [36 + 25 * device, setup.isUp(device), disks[leader]];
      const state = isUp ? (rafts[device]?.isLeader ? ' leads' : '') : ' down';
      nodes.push({
        text: `${names[device] ?? ''}${state}`,
        x: 38,
        y,
        device,
        tone: isUp ? undefined : 'muted',
      });
      const entries = disk.stored().entries.map(entry => ({ ...entry, value: valueOf(entry) }));
      for (const { index, term, value } of [{ index: 1, term: 1, value: '' }, ...entries].slice(first - 1)) {
        const conflicts =
          leading !== undefined && (index > leading.lastIndex || leading.term(index) !== term);
        const tone = committed.get(index) === term ? 'lit' : conflicts ? 'broken' : undefined;
        const to =
          nodes.push({
            text: `t${term} ${value}`.trim(),
            x: xOf(index),
            y,
            tone,
            isStruck: tone === 'broken',
          }) - 1;
        edges.push({ from: to - 1, to, tone: 'muted' });
      }
    }
    return {
      type: 'graph',
      title: 'The logs',
      height: 24 + 25 * names.length,
      nodes,
      edges,
      note: '“t2 x” is the write of x in term 2. A new leader first appends an empty entry. Filled blue: committed. Struck out: conflicts with the latest leader’s log.',
    };
  }

  return {
    install(device) {
      const disk = (disks[device] = MemoryLogStorage.restored(foundingLog(names.map((_, at) => at + 1))));
      disk.hardState = { ...disk.hardState, term: 1 };
      return host => start(host, disk);
    },
    panel: () => [logs()],
    verdict: () => ({
      holds: lost === undefined,
      words:
        lost === undefined
          ? `Committed up to #${committed.size}. Overwritten before they were committed: ${[...overwritten].join(', ') || 'none'}.`
          : `Two different entries were committed at #${lost}.`,
    }),
  };
};
