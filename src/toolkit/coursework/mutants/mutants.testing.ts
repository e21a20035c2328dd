/**
 * Classic mistakes, as edits of the nodes in examples/coursework/solutions. An edit calls
 * `effect(condition)`, which returns the condition, and logs it if the node then does what the correct
 * one would not. So whether a mistake took effect is known without the checker.
 */
export type Edit = readonly [correct: string, wrong: string];

export interface Subject {
  readonly solution: string;
  /** With further flags, if it needs any. */
  readonly workload: string;
  /** Edits that only observe. They apply after a mutant's. */
  readonly probes?: readonly Edit[];
  readonly mutants: Readonly<Record<string, readonly Edit[]>>;
}

// prettier-ignore
const raft: Subject = {
  solution: 'raft',
  workload: 'lin-kv',
  probes: [['waiting.set(id, resolve);', `waiting.set(id, reply => {
    if (request.type === 'read') console.error('holds', log.map(entry => entry.id).join(' '));
    else if (reply.type !== 'error') console.error('acknowledged', id);
    resolve(reply);
  });`]],
  mutants: {
    'votes without comparing logs': [['isFree && isUpToDate', 'isFree && (isUpToDate || effect())']],
    'compares only the last terms of logs': [['isFree && isUpToDate', 'isFree && (isUpToDate || effect(body.lastTerm === lastTerm))']],
    'compares only the lengths of logs': [['isFree && isUpToDate', 'isFree && body.lastIndex >= log.length - 1 && (isUpToDate || effect())']],
    'votes twice in a term': [['isFree && isUpToDate', 'isUpToDate && (isFree || effect())']],
    'counts refused votes': [['&& body.isGranted', '&& (body.isGranted || effect())']],
    'takes two of five for a majority': [['count > node.ids.length / 2', 'count > node.ids.length / 2 || effect(count === node.ids.length >> 1)']],
    'commits without a majority': [['isMajority(copies) &&', '(isMajority(copies) || effect()) &&']],
    'commits entries of earlier terms by counting': [['log[index].term === term)', '(log[index].term === term || effect()))']],
    'follows a deposed leader': [['if (body.term < term) return refuse();', 'if (effect(body.term < term)) term = body.term;']],
    'ignores the previous entry’s term': [['if (log[body.prevIndex]?.term !== body.prevTerm) return refuse();', 'if (body.prevIndex >= log.length) return refuse(); effect(log[body.prevIndex].term !== body.prevTerm);']],
    'keeps conflicting entries': [['log.length = index;', 'effect();']],
    'reads at the leader without the log': [['return propose(request);', `return effect(request.type === 'read') ? execute(request) : propose(request);`]],
    'reads at followers': [['if (leader === undefined ||', `if (effect(request.type === 'read')) return execute(request); if (leader === undefined ||`]],
    'reports a timeout as a definite failure': [[`error(0, 'the outcome is unknown')`, `(effect(request.type !== 'read'), error(11, 'timeout'))`]],
  },
};

// prettier-ignore
const counterMutants: Subject['mutants'] = {
  'merges by overwriting': [['Math.max(ours[id] ?? 0, total)', '(effect(total < ours[id]), total)']],
  'shares one entry among nodes': [['totals[node.id] = (totals[node.id] ?? 0)', 'effect(delta !== 0); totals.all = (totals.all ?? 0)']],
};

// prettier-ignore
const transactionMutants: Subject['mutants'] = {
  'ignores a conflict': [[`reply.type === 'cas_ok' ?`, `reply.type === 'cas_ok' || effect() ?`]],
  'reads from a stale cache': [[`=== 'r')) return { txn: results };`, `=== 'r')) {
    const cached = txn.map(op => execute(globalThis.cache ?? {}, op));
    effect(String(cached) !== String(results));
    return { txn: cached };
  }
  globalThis.cache = from;`]],
  'misses its own writes': [['op => execute(to, op)', `op => execute(op[0] === 'r' && effect(from[op[1]] !== to[op[1]]) ? from : to, op)`]],
};

// prettier-ignore
export const subjects: readonly Subject[] = [
  raft,
  { solution: 'echo', workload: 'echo', mutants: {
    'cuts the payload': [['=> ({ echo })', '=> ({ echo: effect(echo.length > 14) ? echo.slice(0, 14) : echo })']],
    'shares a variable between requests': [['({ echo }) => ({ echo })', 'async ({ echo }) => { globalThis.last = echo; await new Promise(done => setTimeout(done, 1)); effect(last !== echo); return { echo: last }; }']],
    'drops a rare request': [['=> ({ echo })', '=> effect(Math.random() < 0.005) ? new Promise(() => {}) : { echo }']],
  } },
  { solution: 'ids', workload: 'unique-ids', mutants: {
    'leaves out the node': [['${node.id}-${count++}', '${effect() && count++}']],
    'uses the clock as its counter': [['count++', '(effect(count === Date.now()), count = Date.now())']],
    'lets the counter wrap': [['count++', '(effect(count >= 32), count++ % 32)']],
  } },
  { solution: 'gossip', workload: 'broadcast', mutants: {
    'never retries': [['batch })))', 'batch }) ?? effect()))']],
    'does not relay': [['batch.forEach(message => learn(message, sender))', 'batch.forEach(message => effect(!messages.has(message)) && messages.add(message))']],
    'takes message 0 for none': [['if (!messages.has(message))', 'if (effect(!message)) return; if (!messages.has(message))']],
  } },
  { solution: 'set', workload: 'g-set', mutants: {
    'merges by replacing': [['all.forEach(element => elements.add(element))', '{ effect([...elements].some(element => !all.includes(element))); elements.clear(); all.forEach(element => elements.add(element)); }']],
    'merges only larger sets': [['element => elements.add(element))', 'element => all.length > elements.size ? elements.add(element) : effect(!elements.has(element)))']],
    'sends only its latest elements': [['all: [...elements]', 'all: (effect(elements.size > 20), [...elements].slice(-20))']],
  } },
  { solution: 'counter', workload: 'g-counter', mutants: {
    ...counterMutants,
    'takes a delta of 0 for 1': [['Math.abs(delta)', '(effect(delta === 0) ? 1 : delta)']],
  } },
  { solution: 'counter', workload: 'pn-counter', mutants: {
    ...counterMutants,
    'decrements a G-Counter': [['delta < 0 ? down : up', '(effect(delta < 0), up)'], ['Math.abs(delta)', 'delta']],
  } },
  { solution: 'kafka', workload: 'kafka', mutants: {
    'ignores a conflict': [[`reply.type === 'cas_ok'`, `reply.type === 'cas_ok' || effect()`]],
    'polls after the offset': [['.slice(from)', '.slice(from + effect(from < log.length))']],
    'polls from the start': [['.slice(from)', '.slice(effect(from > 0) ? 0 : from)']],
    'forgets commits': [['Math.max(old, offset)', '(effect(offset > old), old)']],
  } },
  { solution: 'serializable', workload: 'txn-list-append', mutants: transactionMutants },
  { solution: 'serializable', workload: 'txn-rw-register', mutants: transactionMutants },
  { solution: 'read-committed', workload: 'txn-rw-register --consistency-models read-committed', mutants: {
    'publishes an intermediate write': [['writes: [...writes] }', `writes: txn.filter(op => op[0] === 'w').map(op => op.slice(1)) }; effect(commit.writes.length > writes.size)`]],
    'aborts without rolling back': [['return { txn: results };', `return effect(writes.size > 2) ? { type: 'error', code: 30 } : { txn: results };`]],
    'evicts old keys': [['clock = Math.max(clock, time);', 'clock = Math.max(clock, time); if (effect(registers.size > 12)) registers.delete(Math.min(...registers.keys()));']],
  } },
];
