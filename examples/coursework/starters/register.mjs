// Assignment 3. This node answers from its own copy, and updates the others afterwards. Make it linearizable.
import { error, node, on, send } from '../node.mjs';

const values = new Map();
const missing = error(20, 'no such key');

function store(key, value) {
  values.set(key, value);
  for (const peer of node.peers) send(peer, { type: 'copy', key, value });
}

on('copy', ({ key, value }) => {
  values.set(key, value);
});
on('read', ({ key }) => (values.has(key) ? { value: values.get(key) } : missing));
on('write', ({ key, value }) => store(key, value));
on('cas', ({ key, from, to }) => {
  if (!values.has(key)) return missing;
  return values.get(key) === from ? store(key, to) : error(22, 'the value differs');
});
