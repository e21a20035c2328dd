import { joinCluster } from 'peerloom/cluster';
import { TestNetwork } from 'peerloom/testing';

const network = new TestNetwork();
const [a, b, c] = await Promise.all([network.open('a'), network.open('b'), network.open('c')]);
const join = (space: typeof a, name: string, member: number) =>
  joinCluster(space, { name, protocol: 'raft', size: 3, member });
const [old] = await Promise.all([join(a, 'bank', 1), join(b, 'bank', 2), join(c, 'bank', 3)]);
await old.put('balance', '1750 EUR');

await c.close(); // Its disk is lost. Device d takes its place.
const d = await network.open('d');
const [next, , added] = await Promise.all([join(a, 'bank-2', 1), join(b, 'bank-2', 2), join(d, 'bank-2', 3)]);
for (const key of await old.keys()) {
  const value = await old.get(key);
  if (value !== undefined) await next.put(key, value);
}
console.log(await added.get('balance')); // 1750 EUR
await network.close();
