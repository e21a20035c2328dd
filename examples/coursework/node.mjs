// A small library for the assignments: Maelstrom's protocol on stdin and stdout. Log with console.error.
import process from 'node:process';
import { createInterface } from 'node:readline';

/** Filled in by the init message. `ids` includes this node, and `peers` does not. */
export const node = { id: '', ids: [], peers: [] };

const handlers = new Map();
const waiting = new Map();
let lastMessageId = 0;

/** `handler(body, sender)` may be async. What it returns is added to the reply, whose type is TYPE_ok. */
export function on(type, handler) {
  handlers.set(type, handler);
}

/** An error reply, for a handler to return. */
export const error = (code, text) => ({ type: 'error', code, text });

/** Sends a message that gets no reply. */
export function send(dest, body) {
  console.log(JSON.stringify({ src: node.id, dest, body }));
}

/** Resolves with the body of the reply, or with undefined after the timeout. */
export function call(dest, body, timeoutMs = 1000) {
  const id = ++lastMessageId;
  send(dest, { ...body, msg_id: id });
  return new Promise(resolve => {
    waiting.set(id, resolve);
    setTimeout(resolve, timeoutMs);
  }).finally(() => waiting.delete(id));
}

on('init', body => {
  node.id = body.node_id;
  node.ids = body.node_ids;
  node.peers = node.ids.filter(id => id !== node.id);
});

createInterface({ input: process.stdin }).on('line', async line => {
  const { src, body } = JSON.parse(line);
  if (body.in_reply_to !== undefined) {
    waiting.get(body.in_reply_to)?.(body);
    return;
  }
  const handler = handlers.get(body.type) ?? (() => error(10, `no handler for ${body.type}`));
  const result = await handler(body, src);
  if (body.msg_id !== undefined) send(src, { type: `${body.type}_ok`, ...result, in_reply_to: body.msg_id });
});
