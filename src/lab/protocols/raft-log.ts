/**
 * The bare Raft core, for looking at logs. Nobody's election timer runs: a server campaigns when it is asked
 * to. An append carries one entry, and messages are slow, so each step can be seen.
 */
import { decodeMessage } from '../../consensus/raft/codec.ts';
import { foundingLog } from '../../consensus/raft/driver.ts';

import { MemoryLogStorage } from '../../consensus/raft/log-storage.ts';
import type { Message } from '../../consensus/raft/messages.ts';
import { Raft } from '../../consensus/raft/raft.ts';

import type { Host, Process, Protocol } from '../world/protocol.ts';
import { logsPicture, sendRaft } from './raft/shown.ts';

const delayMs = 200;
const heartbeatMs = 2000;

/** The labels that must show what the stories on logs argue with. */
function textOf(message: Message): string | undefined {
  if (message.type === 'request-vote')
    return `RequestVote, last #${message.lastLogIndex} t${message.lastLogTerm}`;
  if (message.type !== 'append-entries') return undefined;
  return `AppendEntries after #${message.prevLogIndex} t${message.prevLogTerm}`;
}

export const protocol: Protocol<Uint8Array> = setup => {
  const { names } = setup;
  const disks: MemoryLogStorage[] = [];
  const rafts: Raft[] = [];
  /** The term of each index that any server has committed. */
  const committed = new Map([[1, 1]]);
  const overwritten = new Set<string>();
  /** By index: the term in which it was first committed. By term: its leader. */
  const committedIn = new Map<number, number>();
  const leaders = new Map<number, number>();
  let violation: string | undefined;

  /** Election safety and leader completeness, from figure 3 of the paper. */
  function checkLeader(device: number, term: number, disk: MemoryLogStorage): void {
    const [name, earlier] = [names[device] ?? '', leaders.get(term) ?? device];
    if (earlier !== device)
      violation ??= `Term ${term} has two leaders: ${names[earlier] ?? ''} and ${name}.`;
    leaders.set(term, device);
    for (const [index, inTerm] of committedIn)
      if (inTerm < term && (index > disk.lastIndex || disk.term(index) !== committed.get(index)))
        violation ??= `${name} leads in term ${term} without the committed entry #${index}.`;
  }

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
    /** The answer on display is “candidate in term N”, which is true only of a candidate. */
    let showsCandidacy = false;
    function work(): void {
      while (raft.hasReady()) {
        const ready = raft.ready();
        const from = ready.entries[0]?.index ?? Infinity;
        for (const { index, term } of disk.stored().entries)
          if (index >= from) overwritten.add(`#${index} of term ${term}`);
        disk.append(ready.entries);
        if (ready.hardState) disk.hardState = ready.hardState;
        for (const message of ready.messages)
          sendRaft(host, message, { names, delayMs, words: textOf(message) });
        for (const { index, term } of ready.committed) {
          if ((committed.get(index) ?? term) !== term)
            violation ??= `Two different entries were committed at #${index}.`;
          if (!committed.has(index)) committedIn.set(index, raft.term);
          committed.set(index, term);
          writes.get(index)?.(term);
        }
        raft.advance();
      }
      if (showsCandidacy && raft.status().role !== 'candidate') {
        showsCandidacy = false;
        host.clearAnswer();
      }
      if (!raft.isLeader || ledTerm === raft.term) return;
      ledTerm = raft.term;
      host.note('leads', `leads in term ${ledTerm}`, 'leader');
      checkLeader(device, ledTerm, disk);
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
        // Released links say `stand`.
        showsCandidacy = (request === 'time out' || request === 'stand') && !isLeader;
        if (showsCandidacy) {
          raft.campaign();
          reply('ok', `candidate in term ${raft.term}`);
        } else if (value !== undefined && isLeader) {
          writes.set(disk.lastIndex + 1, of =>
            of === term ? reply('ok', 'committed') : reply('failed', 'overwritten'),
          );
          raft.propose(Uint8Array.of(value.charCodeAt(0)));
        } else reply('failed', value === undefined ? 'not possible' : 'not the leader');
        work();
      },
      show() {
        const { role, term, firstIndex, commitIndex } = raft.status();
        return {
          role: `${role}, term ${term}`,
          offers: raft.isLeader ? ['write x', 'write y'] : ['time out'],
          log: { role, term, firstIndex, entries: [], committed: commitIndex },
        };
      },
    };
  }

  return {
    install(device) {
      const disk = (disks[device] = MemoryLogStorage.restored(foundingLog(names.map((_, at) => at + 1))));
      disk.hardState = { ...disk.hardState, term: 1 };
      return host => start(host, disk);
    },
    panel: () => [logsPicture(setup, { disks, rafts })],
    verdict: () => ({
      holds: violation === undefined,
      words:
        violation ??
        `Committed up to #${committed.size}. Overwritten before they were committed: ${[...overwritten].join(', ') || 'none'}.`,
    }),
  };
};
