import { expect, test } from 'vitest';
import { nobleCrypto } from '../../base/crypto.ts';
import { rankServers } from './server-ranks.ts';

const servers = ['a', 'b', 'c', 'd'].map(name => `wss://${name}.example/signal`);
const topics = Array.from({ length: 1000 }, (_, n) => n.toString(16).padStart(64, '0'));
const ranked = (topic: string, urls = servers) => rankServers(nobleCrypto, topic, urls);

test('[NET99] the order of the example in docs/protocols/link.md stays, since all versions must agree', () => {
  const topic = '771f203f78f17298a9eb64da774dba878584c0178f58454c153a3cbd835681fc';
  expect(ranked(topic).map(url => url.charAt(6))).toEqual(['a', 'c', 'd', 'b']);
});

test('[NET99] it is the same however the list is written, and a missing server moves no other', () => {
  for (const topic of topics.slice(0, 50)) {
    expect(ranked(topic, [...servers].reverse())).toEqual(ranked(topic));
    expect(ranked(topic, servers.slice(1))).toEqual(ranked(topic).filter(url => url !== servers[0]));
  }
});

test('[NET99] each of four servers has about half of the rooms', () => {
  const joined = topics.flatMap(topic => ranked(topic).slice(0, 2));
  for (const server of servers)
    expect(Math.abs(joined.filter(url => url === server).length - 500)).toBeLessThan(50);
});
