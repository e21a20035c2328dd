// Gossip in batches: a neighbour is sent each message until it acknowledges it.
import { call, node, on } from '../node.mjs';

const messages = new Set();
/** For each neighbour, the messages that it may lack. */
const unacknowledged = new Map();

function learn(message, sender) {
  if (!messages.has(message)) for (const pending of unacknowledged.values()) pending.add(message);
  messages.add(message);
  unacknowledged.get(sender)?.delete(message);
}

async function flush(pending, peer) {
  const batch = [...pending];
  if (batch.length > 0 && (await call(peer, { type: 'gossip', batch })))
    for (const message of batch) pending.delete(message);
}

on('topology', ({ topology }) => {
  for (const peer of topology[node.id]) unacknowledged.set(peer, new Set(messages));
});
on('broadcast', ({ message }, sender) => learn(message, sender));
on('gossip', ({ batch }, sender) => batch.forEach(message => learn(message, sender)));
on('read', () => ({ messages: [...messages] }));

setInterval(() => unacknowledged.forEach(flush), 500);
