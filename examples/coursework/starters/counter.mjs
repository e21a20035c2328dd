// Assignment 2. This is a G-Counter: each node's total, merged by maximum. Make it count down as well.
import { node, on, send } from '../node.mjs';

const totals = {};

on('add', ({ delta }) => {
  totals[node.id] = (totals[node.id] ?? 0) + delta;
});

on('merge', body => {
  for (const [id, total] of Object.entries(body.totals)) totals[id] = Math.max(totals[id] ?? 0, total);
});

on('read', () => ({ value: Object.values(totals).reduce((sum, total) => sum + total, 0) }));

setInterval(() => node.peers.forEach(peer => send(peer, { type: 'merge', totals })), 1000);
