import { joinCluster } from 'peerloom/cluster';
import { TestNetwork } from 'peerloom/testing';

const network = new TestNetwork();
const bank = { name: 'bank', protocol: '2pc', size: 3, clockErrorMs: 20 } as const;
const join = async (member: number) => joinCluster(await network.open(`${member}`), { ...bank, member });
const [ana, bo] = await Promise.all([join(1), join(2), join(3)]);

const opened = await ana.putAll({ checking: 100, savings: 0 });
console.log(await bo.get('savings')); // 0
await bo.putAll({ checking: 70, savings: 30 });
console.log(await ana.getAt('checking', opened ?? 0), await ana.get('checking')); // 100 70
await network.close();
