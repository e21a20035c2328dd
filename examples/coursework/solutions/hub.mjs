// Broadcast with few messages and two hops: it ignores the topology, and the first node relays batches.
import { call, node, on } from '../node.mjs';

const messages = new Set();
/** For each neighbour, the messages of its next batch. */
const queues = new Map();

function learn(message, sender) {
  if (messages.has(message)) return;
  messages.add(message);
  for (const [peer, queue] of queues) if (peer !== sender) queue.push(message);
}

async function flush(queue, peer) {
  const batch = queue.splice(0);
  if (batch.length > 0 && !(await call(peer, { type: 'gossip', batch }))) queue.push(...batch);
}

on('topology', () => {
  const [hub] = node.ids;
  for (const peer of node.id === hub ? node.peers : [hub]) queues.set(peer, [...messages]);
});
on('broadcast', ({ message }, sender) => learn(message, sender));
on('gossip', ({ batch }, sender) => batch.forEach(message => learn(message, sender)));
on('read', () => ({ messages: [...messages] }));

setInterval(() => queues.forEach(flush), 100);
