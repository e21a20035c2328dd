import { expect, test } from 'vitest';
import { Lone, page, talk } from '../lone.testing.ts';

/** What a peer that comes now learns about `lone`. */
function learnt(lone: Lone): unknown {
  const newcomer = new Lone({ device: 1 });
  talk(lone, newcomer, 2000);
  const { replicaId } = lone.replica;
  const [member] = newcomer.replica.members();
  return {
    text: newcomer.text(),
    presence: newcomer.replica.presenceOf(replicaId),
    member: { name: member?.name, visible: member?.visible },
    clock: newcomer.replica.clock.get(replicaId),
    peers: lone.replica.status().peers.map(peer => peer.state),
    copies: lone.replica.status().pill,
  };
}

function write(lone: Lone): void {
  lone.edit([{ from: 0, to: 0, insert: 'written alone' }]);
  lone.select({ documentId: page, anchor: 3, head: 7 });
  lone.setAway(true);
  lone.pass(1000);
}

test('a replica that wrote before its networking was loaded tells peers the same as any other', () => {
  const lone = new Lone({ isAlone: true });
  write(lone);
  expect(lone.kept).toHaveLength(2);
  expect(lone.replica.status()).toMatchObject({ pill: { type: 'only-here' }, peers: [] });
  lone.peerNetwork();
  const usual = new Lone();
  write(usual);
  const told = learnt(lone);
  expect(told).toEqual(learnt(usual));
  expect(told).toMatchObject({
    text: 'written alone',
    presence: { name: 'Lone', away: true, selection: { documentId: page } },
    member: { name: 'Lone', visible: false },
    peers: ['connected'],
    copies: { type: 'together', holding: 2 },
  });
});
