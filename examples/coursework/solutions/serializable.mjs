// Strictly serializable transactions on registers or lists: the whole database is one value of lin-kv.
import { call, error, on } from '../node.mjs';

function execute(data, [type, key, value]) {
  if (type === 'r') return [type, key, data[key] ?? null];
  data[key] = type === 'w' ? value : [...(data[key] ?? []), value];
  return [type, key, value];
}

on('txn', async ({ txn }) => {
  const snapshot = await call('lin-kv', { type: 'read', key: 'root' });
  if (snapshot === undefined) return error(11, 'the store does not answer');
  const from = snapshot.value ?? {};
  const to = { ...from };
  const results = txn.map(op => execute(to, op));
  if (txn.every(([type]) => type === 'r')) return { txn: results };
  const reply = await call('lin-kv', { type: 'cas', key: 'root', from, to, create_if_not_exists: true });
  if (reply === undefined) return error(0, 'the outcome is unknown');
  return reply.type === 'cas_ok' ? { txn: results } : error(30, 'another transaction came first');
});
