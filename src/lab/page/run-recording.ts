/** A student's run as the diagram draws it: a row for each node and service, and one for all clients. */
import type { NodeRun, Note } from '../../recording/node-run.ts';
import type { Knot, Knowledge, Message, Recording } from '../../recording/recording.ts';

/** A node's state is unknown. The diagram only needs to know that it runs. */
const running: Omit<Knowledge, 'device'> = {
  atMs: 0,
  isUp: true,
  role: 'none',
  leader: undefined,
  term: 0,
  votedFor: undefined,
  firstIndex: 0,
  entries: [],
  committed: 0,
  reachable: 0,
  voters: [],
  phi: [],
  clock: [],
  status: '',
  text: '',
  lastWritten: undefined,
};

/** Its messages have the same indexes as those of `run`. */
export function recordingOf(run: NodeRun): Recording {
  const { nodes, failure } = run;
  const devices = [...nodes, ...run.services, 'clients'];
  const rows = new Map(devices.map((name, row) => [name, row]));
  const rowOf = (name: string): number => rows.get(name) ?? devices.length - 1;
  const knotOf = ({ node, atMs, text }: Note): Knot => ({
    device: rowOf(node),
    atMs,
    kind: 'refusal',
    words: text,
    label: '',
  });
  // The violation is usually the last event, and needs room for its label.
  const endsMs = Math.max(1, 1.08 * run.endsMs);
  return {
    experiment: { version: 1, seed: '', devices, rules: {}, text: '', places: [], forMs: endsMs, steps: [] },
    beginsMs: 0,
    endsMs,
    messages: run.messages.map(({ from, to, type, body, sentMs, dueMs, isLost }): Message => ({
      from: rowOf(from),
      to: rowOf(to),
      kind: 'log',
      words: type,
      bytes: body.length,
      sentMs,
      arrivedMs: isLost ? undefined : dueMs,
      isLost,
    })),
    knots:
      failure === null
        ? []
        : [
            { ...knotOf(failure), words: 'shows the violation', label: 'violation' },
            ...failure.evidence.map(knotOf),
          ],
    faults: run.partitions.map(({ fromMs, untilMs, side, ring }) => ({
      words: ring ? `ring of ${ring.join(', ')}` : `${side.join(', ')} cut off`,
      devices: (ring ?? side).map(rowOf),
      groups: [side.map(rowOf), nodes.filter(node => !side.includes(node)).map(rowOf)],
      fromMs,
      untilMs,
    })),
    knowledge: devices.map((_, device) => ({ ...running, device })),
    bookings: [],
    links: [],
    verdicts: [],
    hash: '',
  };
}

/** Makes a typical message between nodes as wide in the lens as one of 40 ms is in an experiment. */
export function zoomOf({ messages, nodes, seed }: NodeRun): number {
  // Real processes take milliseconds to react, so a stronger lens would be empty.
  if (seed === null) return 1;
  const delaysMs = messages
    .filter(({ from, to }) => nodes.includes(from) && nodes.includes(to))
    .map(({ sentMs, dueMs }) => dueMs - sentMs)
    .sort((a, b) => a - b);
  return Math.max(1, 40 / Math.max(0.5, delaysMs[delaysMs.length >> 1] ?? 0));
}
