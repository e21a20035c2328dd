import { describe, expect, test } from 'vitest';
import { toHex } from '../base/bytes.ts';
import { decodeBatch, type Batch } from '../sync/batch.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { Author, Lone, page, talk } from './lone.testing.ts';
import { TextTimeline } from './documents/text-timeline.ts';

/** A profile and its copy: one key and one certificate, and from then on two logs. */
function copied(): { certificate: Batch; one: Author; other: Author } {
  const [one, other] = [new Author(1), new Author(1)];
  const certificate = one.certificate();
  other.certificate();
  return { certificate, one, other };
}

/** What this replica has pushed on its link: its own batches. */
function pushedBy(lone: Lone): Batch[] {
  return lone.sentOf('push', 'link').map(({ batch }) => {
    const decoded = decodeBatch(nobleCrypto, batch);
    if (!decoded.ok) throw new Error(decoded.reason);
    return decoded.value;
  });
}

/** A replica that has met `author`, has these batches, and has lost the link again. */
function readerOf(device: number, author: Author, ...batches: Batch[]): Lone {
  const lone = new Lone({ device });
  lone.attachNetwork('link', author.replicaId);
  lone.batches('link', ...batches);
  lone.step({ type: 'link-down', linkId: 'link', reason: 'closed' });
  return lone;
}

describe('a forked log, written by two clones of one device', () => {
  test('[SYNC53] both branches are kept, and read alike whichever came first', () => {
    const { certificate, one, other } = copied();
    const mine = [one.write('left '), one.write('more ')] as const;
    const theirs = other.write('right ');
    const orders = [
      [...mine, theirs],
      [theirs, ...mine],
      [mine[0], theirs, mine[1]],
    ];
    const states = orders.map(order => {
      const lone = new Lone();
      lone.attachNetwork('link', one.replicaId);
      for (const batch of [certificate, ...order]) lone.batches('link', batch);
      expect([...lone.replica.refusals.entries()]).toEqual([]);
      expect(lone.replica.status().peers[0]?.forked).toBe(true);
      expect(lone.replica.status().forked).toBe(false);
      const clock = [...lone.replica.clock].filter(([id]) => id !== lone.replica.replicaId).sort();
      return { text: lone.text(), clock };
    });
    expect(states[0]?.text).toContain('more left ');
    expect(states[0]?.text).toContain('right ');
    expect(states[1]).toEqual(states[0]);
    expect(states[2]).toEqual(states[0]);
    expect(states[0]?.clock.map(([, count]) => count).sort()).toEqual([1, 2, 3]);
  });

  test('[SYNC55] an edit by a replica that knew only one branch refers to that branch', () => {
    const { certificate, one, other } = copied();
    const [left, right] = [one.write('abc'), other.write('xyz')];
    const reader = new Lone({ device: 2 });
    reader.attachNetwork('link', one.replicaId);
    reader.batches('link', certificate, left);
    reader.edit([
      { from: 1, to: 2, insert: '' },
      { from: 1, to: 1, insert: '-' },
    ]);
    reader.pass(1000);
    const ofReader = pushedBy(reader).at(-1) as Batch;
    reader.batches('link', right);
    const after = new Lone({ device: 3 });
    after.attachNetwork('link', one.replicaId);
    after.batches('link', certificate, right, reader.certificate(), left, ofReader);
    expect([...after.replica.refusals.entries()]).toEqual([]);
    expect(after.text()).toContain('a-c');
    expect(after.text()).toContain('xyz');
    expect(reader.text()).toBe(after.text());
    // It goes on, under names that both know.
    reader.edit([{ from: 0, to: 1, insert: '' }]);
    reader.pass(1000);
    after.batches('link', pushedBy(reader).at(-1) as Batch);
    expect(after.text()).toBe(reader.text());
    expect(after.text().length).toBe(5);
  });

  test('[SYNC92] the past of a text has both branches', () => {
    const { certificate, one, other } = copied();
    const lone = new Lone();
    const timelineOf = () => new TextTimeline(lone.replica.text(page), page, lone.replica);
    lone.attachNetwork('link', one.replicaId);
    lone.batches('link', certificate, one.write('left '), one.write('more '));
    const before = timelineOf();
    expect(before.textAt(2)).toBe('more left ');
    lone.batches('link', other.write('right '));
    const after = timelineOf();
    expect(after.text).not.toBe(before.text);
    expect(after.moments().map(({ replicaId }) => replicaId)).toEqual(Array(3).fill(one.replicaId));
    expect(after.textAt(2)).toBe('more left ');
    expect(after.textAt(3)).toBe(lone.text());
  });

  test('[SYNC53] an exported file holds both branches, and the changes beyond a clock that knows one branch are the other', () => {
    const { certificate, one, other } = copied();
    const mine = [one.write('left '), one.write('more ')] as const;
    const theirs = [other.write('right '), other.write('yet ')] as const;
    const reader = readerOf(2, one, certificate, ...mine);
    const half = new Map(reader.replica.clock);
    reader.attachNetwork('again', one.replicaId);
    reader.batches('again', ...theirs);
    reader.pass(1000);
    const idsBeyond = (clock: ReadonlyMap<Batch['replicaId'], number>) =>
      new Set(
        [...reader.replica.batchesBeyond(clock)].map(bytes => {
          const decoded = decodeBatch(nobleCrypto, bytes);
          if (!decoded.ok) throw new Error(decoded.reason);
          return decoded.value.id;
        }),
      );
    const all = [certificate, ...mine, ...theirs].map(({ id }) => id);
    const whole = idsBeyond(new Map());
    expect(all.filter(id => !whole.has(id))).toEqual([]);
    // The earlier clock knew `mine` under the stem's name. Sending it twice does no harm; leaving
    // it out would.
    const rest = idsBeyond(half);
    expect(theirs.filter(({ id }) => !rest.has(id))).toEqual([]);
  });

  test('[SYNC50] replicas with equal clocks but different branches detect that by their Merkle roots, and converge', () => {
    const { certificate, one, other } = copied();
    const words = (whose: string) => [whose, 'are ', 'these '];
    const a = readerOf(2, one, certificate, ...words('mine ').map(word => one.write(word)));
    const b = readerOf(3, other, certificate, ...words('yours ').map(word => other.write(word)));
    talk(a, b, 8000);
    expect(toHex(a.replica.durableRoot)).toBe(toHex(b.replica.durableRoot));
    expect(new Map(a.replica.clock)).toEqual(new Map(b.replica.clock));
    expect(a.text()).toBe(b.text());
    expect(a.text()).toContain('these are mine ');
    expect(a.text()).toContain('these are yours ');
  });

  test('[SYNC51] replicas with different branches also converge when one branch is longer', () => {
    const { certificate, one, other } = copied();
    const words = (author: Author, count: number) =>
      Array.from({ length: count }, () => author.write(author === one ? '1 ' : '2 '));
    const a = readerOf(2, one, certificate, ...words(one, 9));
    const b = readerOf(3, other, certificate, ...words(other, 4));
    talk(a, b, 10_000);
    expect(toHex(a.replica.durableRoot)).toBe(toHex(b.replica.durableRoot));
    expect(a.text()).toBe(b.text());
    expect(a.text().length).toBe(26);
  });

  test('[SYNC51] replicas also converge when the batch that waits for the other branch is by another author', () => {
    const { certificate, one, other } = copied();
    const [left, right] = [one.write('abc'), other.write('xyz')];
    const a = readerOf(2, one, certificate, left);
    const b = readerOf(3, other, certificate, right);
    b.edit([{ from: 0, to: 0, insert: 'on the right: ' }]);
    b.pass(100);
    talk(a, b, 10_000);
    expect(a.text()).toBe(b.text());
    expect(a.text()).toContain('on the right: xyz');
  });

  test('[SYNC54] a peer’s acknowledgement may be for the other branch, so our batch returns to the outbox until the peer has it', () => {
    const [lone, copy] = [new Lone({ device: 1 }), new Lone({ device: 1 })];
    const peer = new Author(2);
    lone.attachNetwork('link', peer.replicaId);
    lone.batches('link', peer.certificate());
    const own = lone.replica.replicaId;
    lone.edit([{ from: 0, to: 0, insert: 'ours' }]);
    copy.edit([{ from: 0, to: 0, insert: 'copy' }]);
    copy.pass(600);
    lone.pass(600);
    // The peer has the copy's batch number 1, and does not know that there are two.
    lone.clockOf('link', new Map([[own, 2]]));
    lone.pass(4000);
    expect(lone.outbox()).toEqual([]);
    lone.read(copy.replica.batchesBeyond(new Map()));
    lone.pass(4000);
    expect(lone.outbox()).toEqual([`${own} 1`]);
    const branch = lone.replica.ownLog(lone.kept[1]);
    if (branch.type !== 'forked') throw new Error(branch.type);
    lone.clockOf('link', new Map([[branch.branch, 2]]));
    lone.pass(4000);
    expect(lone.outbox()).toEqual([]);
  });

  test('[SYNC56] when our own log forks, ids do not change under pending typing, and our branch continues', () => {
    const lone = new Lone({ device: 1 });
    const copy = new Author(1);
    copy.goOn(lone.certificate());
    lone.attachNetwork('link', new Author(2).replicaId);
    lone.edit([{ from: 0, to: 0, insert: 'ours' }]);
    lone.pass(200);
    lone.disk = { ok: false, reason: 'full' };
    lone.edit([{ from: 4, to: 4, insert: ', and' }]);
    lone.edit([{ from: 9, to: 9, insert: ' more' }]);
    const theirs = copy.write('copy ');
    lone.batches('link', theirs);
    expect(lone.text()).toBe('ours, and more');
    expect(lone.forkedOwn).toBe(0);
    lone.disk = { ok: true };
    lone.edit([{ from: 14, to: 14, insert: '.' }]);
    lone.pass(5000);
    expect(lone.text()).toContain('ours, and more.');
    expect(lone.text()).toContain('copy ');
    expect(lone.text().length).toBe(20);
    expect(lone.replica.has(theirs.id)).toBe(true);
    expect(lone.replica.status().forked).toBe(true);
    expect(lone.forkedOwn).toBe(1);
    expect([...lone.replica.refusals.entries()]).toEqual([]);
  });
});
