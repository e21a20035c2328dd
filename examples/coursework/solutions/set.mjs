// A G-Set: each node sends its whole state from time to time, and merges by union.
import { node, on, send } from '../node.mjs';

const elements = new Set();

on('add', ({ element }) => void elements.add(element));
on('merge', ({ all }) => all.forEach(element => elements.add(element)));
on('read', () => ({ value: [...elements] }));

setInterval(() => node.peers.forEach(peer => send(peer, { type: 'merge', all: [...elements] })), 1000);
