// Each log, and each committed offset, is one value of the service lin-kv, changed by compare-and-set.
import { call, on } from '../node.mjs';

/** Messages to a service are never lost, so this only has to outlast the latency. */
const timeoutMs = 60_000;
const read = async key => (await call('lin-kv', { type: 'read', key }, timeoutMs)).value;

/** Resolves with the new value. */
async function update(key, change) {
  for (;;) {
    const from = await read(key);
    const to = change(from);
    const reply = await call('lin-kv', { type: 'cas', key, from, to, create_if_not_exists: true }, timeoutMs);
    if (reply.type === 'cas_ok') return to;
  }
}

on('send', async ({ key, msg }) => {
  const log = await update(`log ${key}`, (old = []) => [...old, msg]);
  return { offset: log.length - 1 };
});

on('poll', async ({ offsets }) => {
  const msgs = {};
  for (const [key, from] of Object.entries(offsets)) {
    const log = (await read(`log ${key}`)) ?? [];
    msgs[key] = [...log.entries()].slice(from);
  }
  return { msgs };
});

on('commit_offsets', async ({ offsets }) => {
  for (const [key, offset] of Object.entries(offsets))
    await update(`commit ${key}`, (old = 0) => Math.max(old, offset));
});

on('list_committed_offsets', async ({ keys }) => {
  const offsets = {};
  for (const key of keys) offsets[key] = await read(`commit ${key}`);
  return { offsets };
});
