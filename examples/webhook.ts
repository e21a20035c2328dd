// A webhook that is fed by an outbox: every order is posted, in order, however often the post fails.
import { openSpace } from 'peerloom/space';

const [url] = process.argv.slice(2);
if (url === undefined) throw new Error('usage: node webhook.ts URL');
const space = await openSpace({ folder: 'shop', name: 'shop', store: true });

// The message commits with the order, or not at all.
for (const item of ['milk', 'bread'])
  await space.store.transact(tx => {
    tx.put(`order/${item}`, true);
    tx.publish('orders', { item });
  });

let posted = 0;
await new Promise<void>(resolve => {
  space.store.relay('orders', async ({ id, body }, { signal }) => {
    // A post whose answer is lost comes again, so the receiver must ignore an id that it has seen.
    const headers = { 'content-type': 'application/json', 'idempotency-key': id };
    const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify(body), signal });
    if (!response.ok) throw new Error(`the webhook answered ${response.status}`);
    if (++posted === 2) resolve();
  });
});
await space.close();
