/** The fault suite on IndexedDB's records, under a real quota. */
import { deleteDB, openDB } from 'idb';
import { onTestFinished } from 'vitest';
import { cdp } from 'vitest/browser';
import type { BatchId, ReplicaId, SpaceId } from '../../base/ids.ts';
import { MemberDisk } from '../../toolkit/cluster/disk/member-disk.ts';
import { faultSuite, type Medium } from '../fault-suite.ts';
import { databaseNameOf, IndexedDbStore } from './indexeddb-store.ts';
import { openMemberStorage } from './member-storage.ts';
import { packReaderOf } from './pack-reader.ts';

const nameOf = (id: string) => databaseNameOf(id as SpaceId);
const bytesOf = (n: number) => new Uint8Array(200).fill(n);

function setQuota(quota: { quotaSize?: number }): Promise<void> {
  const session = cdp() as unknown as { send(method: string, parameters: object): Promise<void> };
  return session.send('Storage.overrideQuotaForOrigin', { origin, ...quota });
}

/** Chromium goes on with the room that it has promised, for up to half a minute. */
async function fill(): Promise<void> {
  const filler = await openDB('filler', 1, { upgrade: made => void made.createObjectStore('rows') });
  await setQuota({ quotaSize: 1 });
  while (await filler.put('rows', bytesOf(0), 1).catch(() => undefined))
    await new Promise(resolve => setTimeout(resolve, 500));
  filler.close();
}

const databases: Medium = {
  newLocation() {
    const id = crypto.randomUUID();
    onTestFinished(() => deleteDB(nameOf(id)));
    return id;
  },
  async partsAt(id) {
    const database = await openDB(nameOf(id));
    onTestFinished(() => database.close());
    const records = [];
    for (const name of database.objectStoreNames)
      for (const key of await database.getAllKeys(name))
        records.push({ name, key, bytes: (await database.get(name, key)) as Uint8Array });
    let restore: (() => Promise<unknown>) | undefined;
    return records.map(({ name, key, bytes }) => ({
      name,
      bytes,
      async replaced(damaged) {
        await restore?.();
        await database.put(name, damaged, key);
        restore = () => database.put(name, bytes, key);
        return id;
      },
    }));
  },
  smallDisk() {
    const location = this.newLocation();
    const free = () => setQuota({});
    onTestFinished(free);
    return { location, fill, free };
  },
};

faultSuite(databases, 'a space’s batches, packs and agreement rows', 'drops', async id => {
  const store = await IndexedDbStore.open(id as SpaceId);
  return {
    async write(n) {
      const bytes = bytesOf(n);
      const key = String(n).padStart(64, '0');
      const result = await store.commit({
        batches: [{ replicaId: 'a'.repeat(32) as ReplicaId, sequence: n, batchId: key as BatchId, bytes }],
        packs: [{ key, bytes }],
        agreement: [{ key: Uint8Array.of(n), value: bytes }],
        durability: 'strict',
      });
      if (!result.ok) throw new Error(result.reason);
    },
    async read() {
      const { batches, agreement, packs = [] } = await store.load();
      return [
        ...batches,
        ...agreement,
        ...(await packReaderOf(id as SpaceId).readPacks(packs)).filter(Boolean),
      ];
    },
    close: () => store.close(),
  };
});

faultSuite(databases, 'a cluster member', 'refuses', async id => {
  const disk = await MemberDisk.open((await openMemberStorage(nameOf(id)))!);
  const rows = new Map(disk.take('log'));
  return {
    write: n => disk.write(new Map([[`log/${n}`, bytesOf(n)]])).then(() => rows.set(`log/${n}`, bytesOf(n))),
    read: () => Promise.resolve([...rows]),
    close: () => disk.close(),
  };
});
