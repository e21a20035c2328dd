import { openDB } from 'idb';
import { expect, test } from 'vitest';
import { MemberDisk } from '../../toolkit/cluster/disk/member-disk.ts';
import { RowCodec } from '../../toolkit/cluster/disk/row-codec.ts';
import { flipped } from '../damage.testing.ts';
import { openMemberStorage } from './member-storage.ts';

test('a cluster member’s database of version 1 is migrated, and does not open once it is damaged', async () => {
  const name = `peerloom-cluster-${crypto.randomUUID()}`;
  const open = async () => MemberDisk.open((await openMemberStorage(name))!);
  const row = { saved: new Map([['key', { value: Uint8Array.of(1), view: undefined }]]) };
  const old = await openDB(name, 1, { upgrade: made => void made.createObjectStore('records') });
  await old.put('records', { settings: '' }, 'roster');
  await old.put('records', row, 'log/1');
  old.close();
  for (let run = 0; run < 2; run++) {
    const disk = await open();
    expect(new RowCodec().decode([...disk.take('log').values()])).toEqual([row]);
    await disk.close();
  }

  const database = await openDB(name);
  expect(await database.count('records')).toBe(0);
  for (const key of await database.getAllKeys('agreement')) {
    const record = (await database.get('agreement', key)) as Uint8Array;
    for (const damaged of [flipped(record, 80), record.slice(0, -1), undefined]) {
      await (damaged ? database.put('agreement', damaged, key) : database.delete('agreement', key));
      await expect(open()).rejects.toThrow('is damaged');
    }
    await database.put('agreement', record, key);
  }
  database.close();
});
