// Totally available transactions on registers. Each commits locally with a Lamport timestamp, and the
// highest timestamp wins. So all keys order their writers alike, and only committed values are read.
import { call, node, on } from '../node.mjs';

const registers = new Map();
/** For each peer, the commits of its next batch. */
const queues = new Map();
let clock = 0;

function apply({ time, writes }) {
  clock = Math.max(clock, time);
  for (const [key, value] of writes)
    if (time > (registers.get(key)?.time ?? 0)) registers.set(key, { time, value });
}

on('txn', ({ txn }) => {
  const writes = new Map();
  const results = txn.map(([type, key, value]) => {
    if (type === 'w') writes.set(key, value);
    return [type, key, writes.get(key) ?? registers.get(key)?.value ?? null];
  });
  // The remainder identifies the node, so no timestamp is used twice.
  const time = (Math.floor(clock / node.ids.length) + 1) * node.ids.length + node.ids.indexOf(node.id);
  const commit = { time, writes: [...writes] };
  apply(commit);
  for (const peer of node.peers) {
    if (!queues.has(peer)) queues.set(peer, []);
    queues.get(peer).push(commit);
  }
  return { txn: results };
});

on('replicate', ({ batch }) => batch.forEach(apply));

async function flush(queue, peer) {
  const batch = queue.splice(0, 5000);
  if (batch.length > 0 && !(await call(peer, { type: 'replicate', batch }))) queue.push(...batch);
}

setInterval(() => queues.forEach(flush), 200);
