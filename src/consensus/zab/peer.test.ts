import { expect, test } from 'vitest';
import { SeededRandom } from '../../base/random.ts';
import { History } from './history.ts';
import { Peer } from './peer.ts';
import { noZxid } from './zxid.ts';

test('[ZAB10] a server that is not a member answers one that looks for a leader, and no answers', () => {
  const config = { id: 9, random: new SeededRandom(1), electionTicks: 10, messageBytesMax: 1000 };
  const peer = new Peer(config, new History());
  const nothing = { currentEpoch: 0, last: noZxid, committed: noZxid, choice: 0, stands: true };
  peer.receive(1, { type: 'look', asks: false, ...nothing });
  peer.tick();
  expect(peer.datagrams).toEqual([]);
  peer.receive(1, { type: 'look', asks: true, ...nothing });
  expect(peer.datagrams).toEqual([
    { to: 1, datagram: { type: 'look', asks: false, ...nothing, choice: 1, stands: false } },
  ]);
});
