/**
 * Judges a history of the `kafka` workload, one log at a time. Offsets state the order of a log, so no
 * search is needed. They may have gaps, and a poll may stop early, but it may not skip a message.
 */
import type { RunFailure } from '../failure.ts';
import { isDefiniteError, show, type Body } from '../protocol.ts';
import { failureAt, isOk, type Call } from './workload.ts';

type Pair = readonly [offset: number, message: unknown];

export const offsetsOf = (body: Body | undefined) => body?.offsets as Readonly<Record<string, number>>;
const logsOf = (poll: Call) =>
  (isOk(poll) ? poll.reply?.msgs : {}) as Readonly<Record<string, readonly Pair[] | null>>;
export const polledOf = (poll: Call, key: string): readonly Pair[] => logsOf(poll)[key] ?? [];

/** The reply to `call` says that `message` is at `offset`. */
interface Sighting {
  readonly call: Call;
  readonly offset: number;
  readonly message: unknown;
}

/** The calls that concern one key. Of polls and lists, only those that succeeded. */
interface Log {
  readonly key: string;
  readonly sends: readonly Call[];
  readonly polls: readonly Call[];
  readonly commits: readonly Call[];
  readonly lists: readonly Call[];
  readonly sightings: readonly Sighting[];
}

function keysOf(call: Call): readonly string[] {
  const { request } = call;
  if (request.type === 'send') return [request.key as string];
  if (request.type === 'list_committed_offsets') return request.keys as string[];
  return Object.keys({ ...offsetsOf(request), ...(request.type === 'poll' && logsOf(call)) });
}

function logOf(key: string, calls: readonly Call[]): Log {
  const ofType = (type: string) => calls.filter(({ request }) => request.type === type);
  const sends = ofType('send');
  const polls = ofType('poll').filter(isOk);
  const sightings = [
    ...sends
      .filter(isOk)
      .map(call => ({ call, offset: Number(call.reply?.offset), message: call.request.msg })),
    ...polls.flatMap(call => polledOf(call, key).map(([offset, message]) => ({ call, offset, message }))),
  ];
  return {
    key,
    sends,
    polls,
    sightings,
    commits: ofType('commit_offsets'),
    lists: ofType('list_committed_offsets').filter(isOk),
  };
}

/** Each message was sent, and messages and offsets correspond one to one. */
function checkOffsets({ key, sends, sightings }: Log): RunFailure | undefined {
  const sendOf = new Map(sends.map(send => [send.request.msg, send]));
  const byOffset = new Map<number, Sighting>();
  const byMessage = new Map<unknown, Sighting>();
  for (const sighting of sightings) {
    const { call, offset, message } = sighting;
    const send = sendOf.get(message);
    const wasSent = send !== undefined && send.invokedMs <= call.endedMs;
    if (!wasSent || isDefiniteError(send.reply)) {
      const why = wasSent ? 'whose send was refused' : 'which no client had sent there';
      const text = `Unexpected message: a poll at ${call.node} has ${show(message)} in log ${show(key)}, ${why}.`;
      return failureAt(call, 'invented', text, wasSent ? [send] : []);
    }
    const first = byOffset.get(offset) ?? byMessage.get(message) ?? sighting;
    if (first.message !== message) {
      const text = `Offset used twice: offset ${offset} of log ${key} holds both ${show(first.message)} and ${show(message)}.`;
      return failureAt(call, 'wrong-offset', text, [first.call]);
    }
    if (first.offset !== offset) {
      const text = `Duplicate message: ${show(message)} is at the offsets ${first.offset} and ${offset} of log ${key}.`;
      return failureAt(call, 'wrong-offset', text, [first.call]);
    }
    byOffset.set(offset, first);
    byMessage.set(message, first);
  }
  return undefined;
}

function checkSendOrder({ key, sends }: Log): RunFailure | undefined {
  const latest = new Map<string, Call>();
  for (const send of sends.filter(isOk)) {
    const before = latest.get(send.client);
    if (before !== undefined && Number(send.reply?.offset) < Number(before.reply?.offset)) {
      const text = `Offsets go back: two sends of one client to log ${key} got ${show(before.reply?.offset)}, and then ${show(send.reply?.offset)}.`;
      return failureAt(send, 'wrong-offset', text, [before]);
    }
    latest.set(send.client, send);
  }
  return undefined;
}

/** A poll returns consecutive messages, from the first at or after the requested offset. */
function checkPolls({ key, polls, sightings }: Log): RunFailure | undefined {
  const log = [...Map.groupBy(sightings, ({ offset }) => offset).values()]
    .map(([first]) => first as Sighting)
    .sort((a, b) => a.offset - b.offset);
  const predecessors = new Map(log.map(({ offset }, at) => [offset, log[at - 1]]));
  for (const poll of polls) {
    const offsets = polledOf(poll, key).map(([offset]) => offset);
    const from = offsetsOf(poll.request)[key] ?? offsets[0] ?? 0;
    const floors = [from, ...offsets.map(offset => offset + 1)];
    if (offsets.some((offset, at) => offset < Number(floors[at]))) {
      const text = `Offsets go back: a poll of log ${key} from offset ${from} got the offsets ${show(offsets)}.`;
      return failureAt(poll, 'wrong-offset', text);
    }
    for (const [at, offset] of offsets.entries()) {
      const skipped = predecessors.get(offset);
      if (skipped === undefined || skipped.offset < Number(floors[at])) continue;
      const text = `Skipped message: a poll of log ${key} from offset ${from} has offset ${offset}, but not ${skipped.offset}, which holds ${show(skipped.message)}.`;
      return failureAt(poll, 'lost', text, [skipped.call]);
    }
  }
  return undefined;
}

function checkDurability({ key, polls, sightings }: Log): RunFailure | undefined {
  const lastPoll = polls.findLast(({ isFinal }) => isFinal);
  const kept = new Set(sightings.filter(({ call }) => call.isFinal).map(({ offset }) => offset));
  const lost = sightings.find(({ offset }) => !kept.has(offset));
  if (lastPoll === undefined || lost === undefined) return undefined;
  const text = `Lost message: ${lost.call.node} had ${show(lost.message)} at offset ${lost.offset} of log ${key}, but no node's final polls have it.`;
  return failureAt(lastPoll, 'lost', text, [lost.call]);
}

/** A committed offset may be stale, since a consumer then only reads again. One that is ahead skips messages. */
function checkCommits({ key, commits, lists }: Log): RunFailure | undefined {
  const committed = ({ request }: Call): number => offsetsOf(request)[key] ?? 0;
  const listed = ({ reply }: Call): number => offsetsOf(reply)[key] ?? 0;
  for (const list of lists) {
    // A node may list the last offset that was processed, or the next one.
    const explains = (commit: Call): boolean =>
      commit.invokedMs <= list.endedMs &&
      !isDefiniteError(commit.reply) &&
      listed(list) <= committed(commit) + 1;
    if (listed(list) <= 0 || commits.some(explains)) continue;
    const text = `Unexpected commit: ${list.node} lists offset ${listed(list)} of log ${key} as committed, but no client had committed that far.`;
    return failureAt(list, 'invented', text);
  }
  const finals = lists.filter(({ isFinal }) => isFinal);
  const acknowledged = commits.find(isOk);
  if (finals[0] === undefined || acknowledged === undefined) return undefined;
  if (finals.some(list => commits.some(commit => committed(commit) <= listed(list)))) return undefined;
  const text = `Lost commit: ${acknowledged.node} committed offset ${committed(acknowledged)} of log ${key}, but no node lists a commit of that log at the end.`;
  return failureAt(finals[0], 'lost', text, [acknowledged]);
}

export function checkLogs(calls: readonly Call[]): RunFailure | undefined {
  const uses = calls.flatMap(call => keysOf(call).map(key => ({ key, call })));
  for (const [key, ofKey] of Map.groupBy(uses, use => use.key)) {
    const log = logOf(
      key,
      ofKey.map(({ call }) => call),
    );
    const failure =
      checkOffsets(log) ??
      checkSendOrder(log) ??
      checkPolls(log) ??
      checkDurability(log) ??
      checkCommits(log);
    if (failure !== undefined) return failure;
  }
  return undefined;
}
