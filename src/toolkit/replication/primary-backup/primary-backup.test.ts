import { describe, expect, test } from 'vitest';
import { primaryBackupProtocol } from '../../../sim/replication/protocols.ts';
import { bytes, Cluster, damaged, text } from '../cluster.testing.ts';
import { ViewMaster } from './master.ts';
import { decodeReplicaMessage, encodeReplicaMessage, type ReplicaMessage } from './messages.ts';
import { PrimaryBackup } from './primary-backup.ts';
import { MemoryReplicaStorage } from './storage.ts';
import { modes, type Mode } from './view.ts';

const key = 'seat';
const master = 4;
const failoverMs = 2500;

/** Replicas 1, 2 and 3, from head to tail. */
function begin(mode: Mode) {
  const cluster = new Cluster(4, primaryBackupProtocol(3, { mode }));
  const writeOf = (value: string, to = key) => ({ type: 'write', key: to, value: bytes(value) }) as const;
  return {
    cluster,
    writeOf,
    write(at: number, value: string) {
      const outcome = cluster.ask(at, writeOf(value));
      return outcome.ok || outcome.reason;
    },
    read(at: number, from = key) {
      const outcome = cluster.ask(at, { type: 'read', key: from });
      return outcome.ok ? text(outcome.value) : outcome.reason;
    },
    stored: () => [1, 2, 3].map(at => text(cluster.disk(at).latest(key)?.value)),
    chain: () => cluster.process(master).view.chain.map(({ id, state }) => `${id} ${state}`),
    /** The messages among replicas since the last call. */
    traffic: () =>
      cluster.sent.splice(0).flatMap(({ from, to, bytes: sent }) => {
        const message = decodeReplicaMessage(sent);
        return message.ok && from !== master && to !== master ? [`${from}>${to} ${message.value.type}`] : [];
      }),
  };
}

test.each([
  ['async', '1>2 append, 1>3 append', ['a', undefined, undefined]],
  ['sync', '1>2 append, 1>3 append, 2>1 ack, 3>1 ack', ['a', 'a', 'a']],
  ['chain', '1>2 append, 2>3 append, 3>2 ack, 2>1 ack', ['a', 'a', 'a']],
] as const)('[PB4] %s answers a write after %s', (mode, messages, disks) => {
  const { cluster, write, stored, traffic } = begin(mode);
  cluster.wait(1000);
  traffic();
  write(1, 'a');
  expect([traffic().sort(), stored()]).toEqual([messages.split(', ').sort(), disks]);
});

test.each([
  ['async', undefined],
  ['sync', 'a'],
] as const)('[PB4] after a failover, %s reads its last write as %s', (mode, value) => {
  const { cluster, write, read, stored } = begin(mode);
  if (mode === 'async') cluster.partition([1]);
  expect(write(1, 'a')).toBe(true);
  cluster.crash(1);
  cluster.wait(failoverMs);
  expect(read(2)).toBe(value);
  cluster.partition([1], 0);
  cluster.restart(1);
  cluster.wait(1000);
  expect(stored()).toEqual([value, value, value]);
});

test.each([
  ['chain', ['1>3 read', '3>1 reply']],
  ['craq', []],
] as const)('[PB5] %s reads a clean key at the head with the messages %j', (mode, messages) => {
  const { cluster, write, read, traffic } = begin(mode);
  write(1, 'a');
  cluster.wait(1000);
  traffic();
  expect([read(1), traffic()]).toEqual(['a', messages]);
});

test('[PB5] CRAQ asks the tail about a dirty key, and returns the committed version', () => {
  const { cluster, writeOf, write, read, traffic } = begin('craq');
  write(1, 'old');
  cluster.world.cut(2, 3, 200);
  cluster.begin(1, writeOf('new'));
  cluster.wait(50);
  traffic();
  expect([read(1), traffic()]).toEqual(['old', ['1>3 query', '3>1 version']]);
  cluster.world.cut(3, 2, 1000);
  cluster.wait(400);
  expect([cluster.disk(1).pending.at(-1)?.sequence, read(1)]).toEqual([2, 'new']);
});

test('[PB3] when the middle fails, the head sends the tail what it lacks', () => {
  const { cluster, writeOf, stored, chain } = begin('chain');
  cluster.crash(2);
  const outcomes = cluster.begin(1, writeOf('a'));
  cluster.wait(failoverMs);
  expect(chain()).toEqual(['1 serving', '3 serving', '2 offline']);
  expect([outcomes[0]?.ok, stored()]).toEqual([true, ['a', undefined, 'a']]);
});

test('[PB3] a backup drops what only it got from the former primary', () => {
  const { cluster, writeOf, stored } = begin('sync');
  cluster.world.cut(1, 2, Infinity);
  cluster.begin(1, writeOf('a'));
  cluster.wait(50);
  cluster.crash(1);
  expect(stored()).toEqual(['a', undefined, 'a']);
  cluster.wait(failoverMs);
  expect(stored()).toEqual(['a', undefined, undefined]);
});

describe.each(['sync', 'chain', 'craq'] as const)('%s', mode => {
  const reader = mode === 'sync' ? 1 : 3;
  test('[PB6] a replica that is cut off stops reading before the others go on', () => {
    const { cluster, write, read } = begin(mode);
    write(2, 'old');
    cluster.partition([reader]);
    cluster.wait(failoverMs);
    expect([write(2, 'new'), read(reader)]).toEqual([true, 'unavailable']);
  });

  test('[PB6] a replica that slept with its monotonic clock stopped stops reading before the others go on', () => {
    const { cluster, write, read } = begin(mode);
    write(2, 'old');
    cluster.partition([reader]);
    cluster.world.inflict({ atMs: 0, type: 'sleep', device: reader - 1, forMs: 4000, stops: true });
    cluster.wait(failoverMs);
    expect(write(2, 'new')).toBe(true);
    cluster.wait(1500);
    expect(read(reader)).toBe('unavailable');
  });
});

describe.each(modes)('%s', mode => {
  test(
    '[PB7] a replica catches up over many pages while writes go on, and gets only what changed',
    { tags: 'rest' },
    () => {
      const { cluster, writeOf, chain } = begin(mode);
      const large = 'x'.repeat(2000);
      for (let at = 0; at < 900; at++) cluster.begin(1, writeOf(large, `key ${at}`));
      cluster.wait(1000);
      cluster.crash(2);
      cluster.wait(failoverMs);
      for (let at = 0; at < 900; at += 9) cluster.begin(1, { type: 'delete', key: `key ${at}` });
      for (let at = 850; at < 950; at++) cluster.begin(1, writeOf(`${large}!`, `key ${at}`));
      cluster.wait(1000);
      cluster.sent.length = 0;
      cluster.restart(2);
      for (let at = 0; at < 100; at++) {
        cluster.begin(
          3,
          at % 2 === 0 ? writeOf('late', `key ${7 * at}`) : { type: 'delete', key: `key ${7 * at}` },
        );
        cluster.wait(3);
      }
      cluster.wait(2000);
      expect(chain()).toEqual(['1 serving', '3 serving', '2 serving']);
      const contentOf = (at: number) =>
        Array.from({ length: 950 }, (_, index) => cluster.disk(at).latest(`key ${index}`)?.value?.length);
      expect(contentOf(2)).toEqual(contentOf(1));
      const received = cluster.sent.reduce((sum, sent) => sum + (sent.to === 2 ? sent.bytes.length : 0), 0);
      expect(received).toBeLessThan(150 * large.length);
    },
  );

  test('[PB2] after all have failed, only the last that served starts again', () => {
    const { cluster, write, read, chain } = begin(mode);
    cluster.crash(1, 3);
    cluster.wait(failoverMs);
    write(2, 'a');
    cluster.crash(2);
    cluster.wait(failoverMs);
    cluster.restart(1, 3);
    cluster.wait(500);
    expect([chain().sort(), write(1, 'b')]).toEqual([
      ['1 waiting', '2 last-serving', '3 waiting'],
      'unavailable',
    ]);
    cluster.restart(2);
    cluster.wait(1500);
    expect([read(1), read(3)]).toEqual(['a', 'a']);
  });

  test('[PB8] a write whose reply is lost is repeated, and carried out once', () => {
    const { cluster, write } = begin(mode);
    cluster.world.cut(1, 3, 600);
    expect([write(3, 'a'), cluster.disk(1).last]).toEqual([true, 1]);
  });

  test('[PB8] a write to a head that fails is in doubt', () => {
    const { cluster, write } = begin(mode);
    cluster.crash(1);
    expect([write(2, 'a'), write(2, 'b')]).toEqual(['in-doubt', true]);
  });

  test('[PB1] without the master nobody writes, and with it back all go on', () => {
    const { cluster, write, read } = begin(mode);
    write(1, 'a');
    cluster.crash(master);
    cluster.wait(failoverMs);
    expect(write(1, 'b')).toBe('in-doubt');
    cluster.restart(master);
    expect([read(3), write(2, 'c')]).toEqual(['a', true]);
  });
});

test('[PB9] a message that no correct member sends is refused with a reason', () => {
  const { cluster } = begin('chain');
  const { number: view, chain } = cluster.process(2).view;
  const append = { type: 'append', view, committed: 0, last: 0, entries: [] } as const;
  const cases: readonly (readonly [number, number, ReplicaMessage, string])[] = [
    [2, 9, append, 'the sender is not a replica'],
    [2, 3, append, 'append from a replica that is not upstream'],
    [2, 1, { ...append, committed: 1 }, "a sequence beyond the sender's last"],
    [2, 3, { type: 'ack', view, stored: 7, committed: 7 }, "ack names entry 7, but this replica's last is 0"],
    [
      2,
      1,
      { type: 'view', view, incarnation: 1, beat: 1, chain },
      'a view from another member than the master',
    ],
    [master, 1, append, 'the master takes only heartbeats'],
  ];
  for (const [to, from, message, reason] of cases)
    expect(cluster.process(to).receive(from, encodeReplicaMessage(message))).toEqual([
      { type: 'refused', from, reason },
    ]);
  const old = {
    ...append,
    view: view - 1,
    last: 1,
    entries: [{ sequence: 1, view: 1, key, value: bytes('x') }],
  };
  expect(cluster.process(2).receive(1, encodeReplicaMessage(old))).toEqual([]);
});

test('[PB9] no damaged message makes a member throw', () => {
  const { cluster, writeOf, write, read } = begin('craq');
  write(2, 'a');
  cluster.crash(3);
  cluster.wait(failoverMs);
  cluster.restart(3);
  read(3);
  cluster.wait(1000);
  cluster.begin(1, writeOf('b'));
  read(1);
  cluster.wait(100);
  const byType = new Map(cluster.sent.map(sent => [sent.bytes[1], sent]));
  expect(byType.size).toBe(11);
  for (const { from, to, bytes: whole } of byType.values())
    for (const message of damaged([whole]))
      cluster.world.input(cluster.device(to), process => process.receive(from, message));
  cluster.wait(1000);
});

test('wrong settings are named at once', () => {
  const group = { master: 3, replicas: [1, 2], clock: { monotonicMs: () => 0, wallMs: () => 0 } };
  const open = (changes: object) =>
    new PrimaryBackup({ ...group, id: 1, mode: 'sync', ...changes }, new MemoryReplicaStorage());
  expect(() => open({ mode: 'fast' })).toThrow('mode is one of async, sync, chain, craq; got fast');
  expect(() => open({ id: 3 })).toThrow('id 3 is not among the replicas 1, 2');
  expect(() => new ViewMaster({ ...group, master: 2 })).toThrow('the master 2 must not be a replica');
  expect(() => open({}).ask(1, { type: 'write', key, value: 'a' as never })).toThrow(
    'a Uint8Array; got string',
  );
});

describe.each(['sync', 'chain', 'craq'] as const)('%s', mode => {
  test.each([2, 3])('[PB10] writes go on past replica %i, which reaches only the master', member => {
    const { cluster, write, read, chain } = begin(mode);
    const cut = (forMs: number): void => {
      for (const other of [1, 2, 3]) cluster.world.cut(member, other, forMs);
    };
    cut(Infinity);
    write(1, 'first');
    cluster.wait(5000);
    expect(chain()).toContain(`${member} offline`);
    for (let n = 0; n < 100; n++) {
      expect(write(1, `${n}`)).toBe(true);
      cluster.wait(1000);
    }
    expect(read(member)).toBe('unavailable');
    cut(0);
    cluster.wait(3000);
    expect([chain().at(-1), read(member)]).toEqual([`${member} serving`, '99']);
  });
});
