/** What the protocols on the bare Raft core show alike: their messages, and their logs side by side. */
import { encodeMessage } from '../../../consensus/raft/codec.ts';
import type { Entry } from '../../../consensus/raft/entry.ts';
import type { MemoryLogStorage } from '../../../consensus/raft/log-storage.ts';
import type { Message } from '../../../consensus/raft/messages.ts';
import type { Raft } from '../../../consensus/raft/raft.ts';
import type { GraphBlock } from '../../../recording/picture.ts';
import { raftStrings } from '../../../recording/raft-strings.ts';
import { raftContent } from '../../world/fields.ts';
import type { Host, Setup } from '../../world/protocol.ts';

const decoder = new TextDecoder();

/** An entry's data is its command, and after a newline perhaps the id of its request. */
export function commandOf(entry: Entry, names: readonly string[]): string {
  if (entry.type === 'normal') return decoder.decode(entry.data).replace(/\n.*/, '') || 'no-op';
  return entry.change.changes
    .map(({ type, id }) => `${type === 'remove' ? '−' : '+'}${names[id - 1] ?? ''}`)
    .join(' ');
}

interface Sending {
  readonly names: readonly string[];
  readonly delayMs: number;
  /** In place of the usual label. */
  readonly words?: string | undefined;
  /** In place of `commandOf`. */
  readonly textOf?: (entry: Entry) => string;
}

export function sendRaft(
  host: Host<Uint8Array>,
  message: Message,
  { names, delayMs, words, textOf }: Sending,
): void {
  const usual = raftStrings(message);
  const content = raftContent(message, textOf ?? (entry => commandOf(entry, names)));
  host.send(message.to - 1, encodeMessage(message), words ?? usual.words, {
    kind: usual.kind,
    delayMs,
    content,
  });
}

export interface Servers {
  readonly disks: readonly MemoryLogStorage[];
  readonly rafts: readonly Raft[];
}

const cellsLeftPx = 78;
const cellsWidthPx = 222;

/** The last entries of all logs. Entry #1 is the first configuration, which every log begins with. */
export function logsPicture(setup: Setup, { disks, rafts }: Servers): GraphBlock {
  const { names } = setup;
  const logs = disks.map(disk => [
    { index: 1, term: 1, command: 'init' },
    ...disk.stored().entries.map(entry => ({ ...entry, command: commandOf(entry, names) })),
  ]);
  const isWide = logs.some(log => log.some(({ command }) => command.length > 'no-op'.length));
  const columns = isWide ? 3 : 4;
  const first = Math.max(1, ...logs.map(({ length }) => length - columns + 1));
  const xOf = (index: number): number => cellsLeftPx + (cellsWidthPx / columns) * (index - first + 0.5);
  const leader = rafts.findIndex(
    (raft, at) =>
      raft.isLeader && setup.isUp(at) && rafts.every(other => !other.isLeader || other.term <= raft.term),
  );
  const leading = logs[leader];
  const nodes: GraphBlock['nodes'][number][] = [];
  const edges: GraphBlock['edges'][number][] = [];
  for (let index = first; index < first + columns; index++)
    nodes.push({ text: `#${index}`, x: xOf(index), y: 10, tone: 'muted' });
  for (const [device, log] of logs.entries()) {
    const y = 36 + 25 * device;
    const isUp = setup.isUp(device);
    const state = isUp ? (rafts[device]?.isLeader ? ' leads' : '') : ' down';
    nodes.push({
      text: `${names[device] ?? ''}${state}`,
      x: 38,
      y,
      device,
      tone: isUp ? undefined : 'muted',
    });
    const commitIndex = Math.max(1, disks[device]?.hardState.commitIndex ?? 1);
    for (const { index, term, command } of log.slice(first - 1)) {
      const isCommitted = index <= commitIndex;
      const conflicts = !isCommitted && leading !== undefined && leading[index - 1]?.term !== term;
      const tone = isCommitted ? 'lit' : conflicts ? 'broken' : undefined;
      nodes.push({ text: `t${term} ${command}`, x: xOf(index), y, tone, isStruck: conflicts });
      edges.push({ from: nodes.length - 2, to: nodes.length - 1, tone: 'muted' });
    }
  }
  return {
    type: 'graph',
    title: 'The logs',
    height: 24 + 25 * names.length,
    nodes,
    edges,
    note: 'Term and command. Blue: up to its commit index. Struck out: not in the leader’s log.',
  };
}
