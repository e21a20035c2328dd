import { TestNetwork } from 'peerloom/testing';

const network = new TestNetwork();
const [ana, bo] = [await network.open('ana'), await network.open('bo')];
network.partition(['ana'], ['bo']);
ana.document('todo').list('items').push('milk');
network.heal();
await network.sync(ana, bo);
console.log(JSON.stringify(bo.document('todo'))); // {"items":["milk"]}
await network.close();
