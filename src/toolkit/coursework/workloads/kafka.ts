/** Append-only logs with offsets. Each client is a producer and a consumer; `kafka-check.ts` judges them. */
import { isObject } from '../protocol.ts';
import { checkLogs, offsetsOf, polledOf } from './kafka-check.ts';
import { createKeyPool } from './keys.ts';
import { isOk, type Exchange, type Perform, type Workload } from './workload.ts';

/** A poll may be stale, so a final one that brings nothing is repeated. */
const emptyPollsMax = 20;

const isMapOf = (test: (item: unknown) => boolean) => (value: unknown) =>
  isObject(value) && Object.values(value).every(test);
const isPair = (pair: unknown): boolean =>
  Array.isArray(pair) && pair.length === 2 && Number.isSafeInteger(pair[0]);

/** Polls `keys` from a consumer's `positions`, and commits what it got. A new key starts at its committed offset. */
function* consume(keys: readonly string[], positions: Map<string, number>): Exchange {
  const unknown = keys.filter(key => !positions.has(key));
  if (unknown.length > 0) {
    const list = yield { type: 'list_committed_offsets', keys: unknown };
    if (!isOk(list)) return;
    for (const key of unknown) positions.set(key, Math.max(0, offsetsOf(list.reply)[key] ?? 0));
  }
  const poll = yield {
    type: 'poll',
    offsets: Object.fromEntries(keys.map(key => [key, positions.get(key)])),
  };
  const offsets: Record<string, number> = {};
  for (const key of keys) {
    const last = polledOf(poll, key).at(-1)?.[0];
    if (last === undefined) continue;
    offsets[key] = last;
    positions.set(key, last + 1);
  }
  if (Object.keys(offsets).length > 0) yield { type: 'commit_offsets', offsets };
}

/** Reads a log from its start to the offset `end`. */
function* scan(key: string, end: number): Exchange {
  let position = 0;
  let emptyPolls = 0;
  do {
    const poll = yield { type: 'poll', offsets: { [key]: position } };
    if (!isOk(poll)) return;
    const last = polledOf(poll, key).at(-1)?.[0] ?? -1;
    emptyPolls = last < position ? emptyPolls + 1 : 0;
    position = Math.max(position, last + 1);
  } while (position <= end && emptyPolls < emptyPollsMax);
  yield { type: 'list_committed_offsets', keys: [key] };
}

function createClients(): Perform {
  const consumers = new Map<string, Map<string, number>>();
  return function* (operation, client) {
    if (operation.type === 'send') yield operation;
    else if (operation.type === 'scan') yield* scan(operation.key as string, operation.end as number);
    else {
      const positions = consumers.get(client) ?? new Map<string, number>();
      consumers.set(client, positions);
      if (operation.restarts === true) positions.clear();
      yield* consume(operation.keys as string[], positions);
    }
  };
}

export const kafka: Workload = {
  generator(random, { keyCount = 4, writesPerKeyMax = 128 }) {
    const pool = createKeyPool(random, keyCount, writesPerKeyMax);
    return index => {
      if (random.below(2) === 0) return { type: 'send', key: String(pool.write().key), msg: index };
      const keys = [...new Set([pool.read(), pool.read()])].map(String);
      return { type: 'consume', keys, restarts: random.below(8) === 0 };
    };
  },
  createClients,
  finalOperations(calls) {
    const ends = new Map<string, number>();
    const extend = (key: string, offset = 0) => ends.set(key, Math.max(ends.get(key) ?? 0, offset));
    for (const call of calls) {
      const { request, reply } = call;
      if (request.type === 'send') extend(request.key as string, isOk(call) ? Number(reply?.offset) : 0);
      if (request.type === 'poll')
        for (const key of Object.keys(offsetsOf(request))) extend(key, polledOf(call, key).at(-1)?.[0]);
    }
    if (ends.size === 0) extend('0');
    return [...ends].map(([key, end]) => ({ type: 'scan', key, end }));
  },
  results: {
    send: { field: 'offset', is: 'an integer below 2^53', test: Number.isSafeInteger },
    poll: {
      field: 'msgs',
      is: 'an object with a list of [offset, message] for each key',
      // Go encodes an empty slice as null.
      test: isMapOf(pairs => pairs === null || (Array.isArray(pairs) && pairs.every(isPair))),
    },
    list_committed_offsets: {
      field: 'offsets',
      is: 'an object with an integer for each key',
      test: isMapOf(Number.isSafeInteger),
    },
  },
  mayRefuse: true,
  check: checkLogs,
};
