// Assignment 1. This node forwards each message once. Make it survive partitions, with few messages.
import { node, on, send } from '../node.mjs';

const messages = new Set();
let neighbours = [];

on('topology', ({ topology }) => {
  neighbours = topology[node.id];
  console.error('neighbours:', neighbours.join(', '));
});

on('broadcast', ({ message }, sender) => {
  if (messages.has(message)) return;
  console.error('learned', message, 'from', sender);
  messages.add(message);
  for (const peer of neighbours) send(peer, { type: 'broadcast', message });
});

on('read', () => ({ messages: [...messages] }));
