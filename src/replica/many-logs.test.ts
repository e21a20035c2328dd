/** A space with more logs than one batch can name, and more than one clock message holds. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { releasedPath } from '../../e2e/released/unpack.ts';
import { assert } from '../base/assert.ts';
import { toHex } from '../base/bytes.ts';
import { decode } from '../base/codec.ts';
import { batchDependenciesMax, clockSentMax, messageBytesMax } from '../base/limits.ts';
import { Scene } from '../sim/sync/scene.ts';
import { decodeBatch, type Batch } from '../sync/batch.ts';
import { decodeSyncMessage } from '../sync/messages.ts';
import { nobleCrypto } from '../base/crypto.ts';
import { isGossip } from '../membership/codec.ts';
import { Author } from './lone.testing.ts';

/** Each visitor wrote the first batch of a log before meeting anybody, and never came back. */
const visitors = Array.from({ length: 2 * batchDependenciesMax + 100 }, (_, n) =>
  new Author(100 + n).certificate(),
);

/** Members whose disks have the logs of all visitors. */
function settled(members: number): Scene {
  const scene = new Scene({ replicas: members });
  for (const { index } of scene.peers) scene.stock(index, visitors);
  expect(scene.converge()).toBeDefined();
  return scene;
}

describe('[SYNC110] with more logs than one batch can name', () => {
  test('what is written is read back from the disk, and newcomers read it too', { tags: 'slow' }, () => {
    const scene = settled(1);
    scene.type(0, 'here');
    scene.run(1000);
    scene.crash(0);
    const own = scene
      .peer(0)
      .disk.load()
      .batches.map(({ bytes }) => decodeBatch(scene.world.crypto, bytes));
    expect(own.filter(({ ok }) => !ok)).toEqual([]);
    scene.open(0);
    const guest = scene.add({ device: 7 });
    expect(scene.converge()).toBeDefined();
    expect([scene.textOf(0), scene.textOf(guest.index)]).toEqual(['here', 'here']);
  });

  test('a replica reopens, and continues its log', { tags: 'slow' }, () => {
    const scene = settled(1);
    scene.type(0, 'here');
    scene.run(5000);
    scene.close(0);
    scene.open(0);
    scene.type(0, ' and there');
    scene.run(1000);
    scene.close(0);
    scene.open(0);
    const guest = scene.add({ device: 1 });
    expect(scene.converge()).toBeDefined();
    expect([scene.textOf(0), scene.textOf(guest.index)]).toEqual(['here and there', 'here and there']);
  });
});

test(
  '[SYNC110] a log with too many dependencies per batch, as version 0.1 wrote it, is read and continued',
  { tags: 'rest' },
  () => {
    const bytes = readFileSync(releasedPath('a15199c', 'wide-log'));
    const written = decode(bytes, reader => {
      const batches: Batch[] = [];
      while (reader.left > 0) {
        const batch = decodeBatch(nobleCrypto, reader.varBytes(messageBytesMax));
        if (!batch.ok) reader.fail(batch.reason);
        else batches.push(batch.value);
      }
      return batches;
    });
    assert(written.ok, 'the file is whole');
    expect(Math.max(...written.value.map(({ dependencies }) => dependencies.length))).toBe(1500);
    const scene = new Scene({ replicas: 1 });
    scene.stock(0, [...visitors.slice(0, 1500), ...written.value]);
    expect(scene.textOf(0)).toBe('First. Second. Third.');
    scene.type(0, ' Fourth.');
    const guest = scene.add({ device: 1 });
    expect(scene.converge()).toBeDefined();
    expect(scene.textOf(guest.index)).toBe('First. Second. Third. Fourth.');
  },
);

describe('[SYNC111] with more logs than fit into one version vector message', () => {
  test('members sync with each other, and no message names them all', { tags: 'slow' }, () => {
    const scene = settled(2);
    let largest = 0;
    scene.onSend = ({ bytes }) => {
      const message = isGossip(bytes) ? undefined : decodeSyncMessage(bytes);
      if (message?.ok === true && message.value.type === 'clock')
        largest = Math.max(largest, message.value.clock.size);
    };
    scene.type(0, 'Ana');
    scene.run(3000);
    const prints = () => scene.peers.map(({ replica }) => toHex(replica.fingerprint()));
    expect(new Set(prints()).size).toBe(1);
    scene.partition([0], [1]);
    scene.type(0, ' alone');
    expect(new Set(prints()).size).toBe(2);
    scene.type(1, 'Bo ', 0);
    scene.run(20_000);
    scene.heal();
    expect(scene.converge()).toBeDefined();
    expect([scene.textOf(0), scene.textOf(1)]).toEqual(['Bo Ana alone', 'Bo Ana alone']);
    expect(largest).toBeLessThanOrEqual(clockSentMax);
    expect(new Set(prints()).size).toBe(1);
    scene.run(5000);
    for (const { replica } of scene.peers)
      expect(replica.status().pill).toMatchObject({ type: 'together', holding: 2 });
  });
});
