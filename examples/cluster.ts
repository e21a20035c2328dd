import { joinCluster } from 'peerloom/cluster';
import { TestNetwork } from 'peerloom/testing';

// Four devices in one process. In your program, each gets its space from openSpace().
const network = new TestNetwork();
const join = async (member: number) =>
  joinCluster(await network.open(`device ${member}`), { name: 'seats', protocol: 'pbft', size: 4, member });
const [ana, bo] = await Promise.all([join(1), join(2), join(3), join(4)]);

network.partition(['device 4']);
await ana.put('seat 12', 'Ana');
console.log(await bo.compareAndSet('seat 12', undefined, 'Bo'), await bo.get('seat 12')); // false Ana
await network.close();
