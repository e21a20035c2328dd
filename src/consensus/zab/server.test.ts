import { expect, test } from 'vitest';
import { Ensemble, logOf, type Member } from './ensemble.testing.ts';

/** `c` leads; the first entry is committed everywhere, the second one only it has. */
function three(): { ensemble: Ensemble; a: Member; b: Member; c: Member } {
  const ensemble = new Ensemble(['a', 'b', 'c'], 1);
  const [a, b, c] = ['a', 'b', 'c'].map(name => ensemble.get(name)) as [Member, Member, Member];
  ensemble.begin(c, 1, 2);
  return { ensemble, a, b, c };
}
const epochsOf = ({ disk }: Member) => [disk.currentEpoch, disk.acceptedEpoch];

test('[ZAB1] a leader opens the epoch after all that its quorum has accepted', () => {
  const { ensemble, a, b, c } = three();
  ensemble.crash(c);
  ensemble.discover(b, [a]);
  ensemble.crash(a);
  ensemble.start(a);
  ensemble.start(c);
  // Epoch 2 is accepted, and nobody broadcast in it.
  expect([a, b, c].map(epochsOf)).toEqual([
    [1, 2],
    [2, 2],
    [1, 1],
  ]);
  ensemble.discover(c, [a]);
  expect([a, c].map(epochsOf)).toEqual([
    [1, 3],
    [3, 3],
  ]);
});

test('[ZAB1] a server that accepted the same epoch from another leader follows, but does not count towards the quorum', () => {
  const { ensemble, a, b, c } = three();
  c.server.look();
  ensemble.did(c);
  c.server.lead();
  ensemble.did(c);
  c.server.receive(a.id, { type: 'follower-info', acceptedEpoch: 1 });
  ensemble.did(c);
  const standing = { currentEpoch: 1, last: { epoch: 1, counter: 1 } };
  c.server.receive(a.id, { type: 'ack-epoch', epoch: 2, isNew: false, ...standing });
  expect(c.server.phase).toBe('discovery');
  c.server.receive(b.id, { type: 'ack-epoch', epoch: 2, isNew: true, ...standing });
  expect(c.server.phase).toBe('synchronization');
});

test('[ZAB4] a leader does not count a follower that is ahead of it', () => {
  const { ensemble, a, b, c } = three();
  ensemble.take(b, c);
  ensemble.crash(c);
  expect(ensemble.elected([a, b])).toBe(b);
  ensemble.discover(a, [b]);
  expect(a.server.phase).toBe('discovery');
  ensemble.cut(a, b);
  ensemble.discover(b, [a]);
  expect(b.server.phase).toBe('synchronization');
});

test('[ZAB5] nothing is proposed before a quorum has the whole log of its leader', () => {
  const { ensemble, a, b, c } = three();
  ensemble.crash(c);
  ensemble.discover(b, [a]);
  expect(ensemble.request(b)).toBe(false);
  ensemble.synchronise(b, a);
  ensemble.deliver();
  expect(ensemble.request(b)).toBe(true);
});

test('[ZAB6] what a leader does not have is cut off, also where it was logged and never delivered', () => {
  const { ensemble, a, b, c } = three();
  ensemble.crash(c);
  ensemble.discover(b, [a]);
  ensemble.synchronise(b, a);
  ensemble.deliver();
  ensemble.request(b);
  ensemble.deliver();
  ensemble.crash(a);
  ensemble.start(c);
  expect(logOf(c.disk)).toEqual(['1.1', '1.2']);
  ensemble.discover(b, [c]);
  ensemble.synchronise(b, c);
  ensemble.deliver();
  expect(logOf(c.disk)).toEqual(['1.1', '2.1']);
});

test('[ZAB7] a new leader is acknowledged when all that it sent is on disk, and after a crash all or nothing is', () => {
  const { ensemble, a, b, c } = three();
  ensemble.crash(c);
  ensemble.start(c);
  ensemble.crash(b);
  ensemble.discover(c, [a]);
  ensemble.synchronise(c, a);
  for (let n = 0; n < 3; n++) ensemble.take(a, c);
  expect(ensemble.next(a, c)?.type).toBe('new-leader');
  ensemble.take(a, c, false);
  expect(ensemble.next(c, a)).toBeUndefined();
  ensemble.crash(a);
  expect([epochsOf(a), logOf(a.disk)]).toEqual([[1, 2], ['1.1']]);
});

test('[ZAB9] a joining follower is sent what is proposed while it syncs', () => {
  const { ensemble, a, b, c } = three();
  ensemble.crash(c);
  ensemble.start(c);
  ensemble.crash(a);
  ensemble.start(a);
  ensemble.discover(c, [a, b]);
  ensemble.synchronise(c, a);
  ensemble.deliver();
  ensemble.synchronise(c, b);
  ensemble.request(c);
  ensemble.deliver();
  expect(logOf(b.disk)).toEqual(['1.1', '1.2', '2.1']);
});

test('[ZAB13] a follower leaves a leader that leaves out an entry, or repeats one', () => {
  for (const counter of [1, 3]) {
    const { b, c } = three();
    const entry = {
      zxid: { epoch: 1, counter },
      value: { type: 'command', data: new Uint8Array(0) },
    } as const;
    expect(b.server.receive(c.id, { type: 'proposal', entry }).ok).toBe(false);
    expect(b.server.phase).toBe('election');
  }
});
