/**
 * Adds to a failure what the nodes did around its operations: the messages that were lost, and their own log
 * lines. A long partition drops thousands of messages, mostly heartbeats, so the first ones explain nothing.
 */
import type { Note, RunMessage } from '../../recording/node-run.ts';
import { isInconclusive, type RunFailure } from './failure.ts';
import { clip } from './protocol.ts';

const lossesMax = 6;
const logLinesMax = 12;
/** How long before a failure's first operation its cause is looked for. */
const leadMs = 1000;

/** Up to `most` candidates: the nearest in time to each of `anchors`, then the second nearest. */
function nearest<Item extends Note>(
  anchors: readonly Note[],
  candidatesOf: (anchor: Note) => readonly Item[],
  most: number,
): Item[] {
  const ranked = anchors.map(anchor =>
    candidatesOf(anchor).toSorted((a, b) => Math.abs(a.atMs - anchor.atMs) - Math.abs(b.atMs - anchor.atMs)),
  );
  return [...new Set([0, 1].flatMap(rank => ranked.flatMap(items => items[rank] ?? [])))].slice(0, most);
}

/** `isRoutine`: a heartbeat by its name, or a repeat of what that link has carried before. */
function lossesIn(messages: readonly RunMessage[]): (Note & { readonly isRoutine: boolean })[] {
  const seen = new Set<string>();
  return messages.flatMap(({ from, to, sentMs, type, body, isLost }) => {
    const content = `${from} ${to} ${body.replace(/"(?:msg_id|in_reply_to)":\d+/g, '')}`;
    const isRoutine = seen.has(content) || /heartbeat|^p[io]ng/i.test(type);
    seen.add(content);
    const text = `a partition drops its message to ${to}: ${clip(body, 160)}`;
    return isLost ? [{ atMs: sentMs, node: from, text, isRoutine }] : [];
  });
}

export function withContext(
  failure: RunFailure,
  messages: readonly RunMessage[],
  logs: readonly Note[],
): RunFailure {
  if (isInconclusive(failure)) return failure;
  // The violation itself first, then its causes from the latest back.
  const anchors = [failure, ...failure.evidence.filter(({ atMs }) => atMs !== failure.atMs).toReversed()];
  const sinceMs = Math.min(...anchors.map(({ atMs }) => atMs)) - leadMs;
  const isInTime = ({ atMs }: Note): boolean => sinceMs <= atMs && atMs <= failure.atMs;

  const lost = lossesIn(messages).filter(isInTime);
  const news = lost.filter(({ isRoutine }) => !isRoutine);
  const losses = nearest(anchors, () => (news.length > 0 ? news : lost), lossesMax);

  // A crash quotes the node's last lines already.
  const lines = logs.filter(
    line => isInTime(line) && !failure.evidence.some(({ text }) => text === line.text),
  );
  const lastOfEachNode = new Map(lines.map(line => [line.node, line])).values();
  const ownLines = nearest(anchors, ({ node }) => lines.filter(line => line.node === node), logLinesMax - 4);
  const logged = [...new Set([...ownLines, ...lastOfEachNode])]
    .slice(0, logLinesMax)
    .sort((a, b) => lines.indexOf(a) - lines.indexOf(b))
    .map(line => ({ ...line, text: `logs: ${line.text}` }));

  const evidence = [...failure.evidence, ...losses, ...logged]
    .sort((a, b) => a.atMs - b.atMs)
    .map(({ atMs, node, text }) => ({ atMs, node, text: clip(text, 400) }));
  return { ...failure, evidence };
}
