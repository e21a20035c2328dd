// A PN-Counter: one G-Counter for increments and one for decrements. Entries only grow, so the larger is the newer.
import { node, on, send } from '../node.mjs';

const up = {};
const down = {};

const sumOf = totals => Object.values(totals).reduce((sum, total) => sum + total, 0);

function merge(ours, theirs) {
  for (const [id, total] of Object.entries(theirs)) ours[id] = Math.max(ours[id] ?? 0, total);
}

on('add', ({ delta }) => {
  const totals = delta < 0 ? down : up;
  totals[node.id] = (totals[node.id] ?? 0) + Math.abs(delta);
});

on('merge', body => {
  merge(up, body.up);
  merge(down, body.down);
});

on('read', () => ({ value: sumOf(up) - sumOf(down) }));

setInterval(() => node.peers.forEach(peer => send(peer, { type: 'merge', up, down })), 1000);
