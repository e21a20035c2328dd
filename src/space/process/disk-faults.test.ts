import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { VaultFolder, type VaultState } from '../../../headless/vault-folder.ts';
import { MailboxFolder } from '../../../signaling-server/mailboxes/folder.ts';
import { hashing } from '../../../signaling-server/mailboxes/store.ts';
import { toHex } from '../../base/bytes.ts';
import type { BatchId, ReplicaId, SpaceId } from '../../base/ids.ts';
import { MemberDisk } from '../../toolkit/cluster/disk/member-disk.ts';
import { partIdOf } from '../../services/mailbox/messages.ts';
import { openDevice } from './device.ts';
import { diskFaultSuite } from './disk-fault-suite.ts';
import { FolderFileStore } from './folder-file-store.ts';
import { KeyringFile } from './keyring-file.ts';
import { LevelStore } from './level-store.ts';
import { mailboxNotesIn } from './mailbox-notes.ts';
import { openMemberStorage } from './member-storage.ts';

const id = 'a'.repeat(32);
const bytesOf = (n: number) => new Uint8Array(200).fill(n);
const hashOf = (n: number) => toHex(hashing.sha256(bytesOf(n)));

diskFaultSuite('a space’s batches, packs and agreement rows', 'drops', async folder => {
  const store = await LevelStore.open(join(folder, 'space'));
  return {
    async write(n) {
      const bytes = bytesOf(n);
      const result = await store.commit({
        batches: [{ replicaId: id as ReplicaId, sequence: n, batchId: hashOf(n) as BatchId, bytes }],
        packs: [{ key: hashOf(n), bytes }],
        agreement: [{ key: Uint8Array.of(n), value: bytes }],
        durability: 'strict',
      });
      if (!result.ok) throw new Error(result.reason);
    },
    async read() {
      const { batches, agreement, packs = [] } = await store.load();
      return [...batches, ...agreement, ...(await store.readPacks(packs)).filter(Boolean)];
    },
    close: () => store.closed(),
  };
});

diskFaultSuite('a cluster member', 'refuses', async folder => {
  const disk = await MemberDisk.open((await openMemberStorage(folder, 'member'))!);
  const rows = new Map(disk.take('log'));
  return {
    write: n => disk.write(new Map([[`log/${n}`, bytesOf(n)]])).then(() => rows.set(`log/${n}`, bytesOf(n))),
    read: () => Promise.resolve([...rows]),
    close: () => disk.close(),
  };
});

// Their pieces are checked above the store, against the manifest's hashes (src/services/files).
diskFaultSuite('the records of attached files', 'drops', async folder => {
  const store = await FolderFileStore.open(folder);
  return {
    async write(n) {
      const { type } = await store.update(hashOf(n), { type: 'begin', size: 200, pieces: 2, isPinned: true });
      if (type !== 'done') throw new Error(type);
    },
    read: () => store.load(),
    close: () => store.close(),
  };
});

diskFaultSuite('a mailbox', 'drops', async folder => {
  const store = await MailboxFolder.open(folder);
  const owner = hashOf(0);
  const part = { owner, payer: id.slice(0, 12), size: 200, isLock: false };
  return {
    write: n =>
      store.add(owner, { ...part, number: n, id: partIdOf(hashing, owner, bytesOf(n)) }, bytesOf(n)),
    async read() {
      const parts = await store.read(owner, all => all);
      if (typeof parts === 'string') throw new Error(parts);
      return parts.map(({ bytes }) => bytes);
    },
  };
});

diskFaultSuite('a vault', 'drops', async folder => {
  const store = new VaultFolder(folder);
  const state: VaultState = { version: 1, link: hashOf(0), first: hashOf(1) };
  if ((await store.readState()) === undefined) await store.storeState(state);
  await store.scan();
  return {
    write: n => store.write({ name: hashOf(n), isWhole: true, bytes: 200 }, 0, bytesOf(n)),
    read: () =>
      Promise.all([
        store.readState(),
        ...store.files.filter(file => !file.isDamaged).map(file => store.read(file.name, 0)),
      ]),
    close: () => store.abandon(),
  };
});

diskFaultSuite('a keyring', 'refuses', async folder => {
  const store = await KeyringFile.open(folder, id as SpaceId);
  return {
    write: n =>
      store.persist(old => ({
        version: 1,
        rooms: [],
        declined: [],
        records: [...(old?.records ?? []), hashOf(n)],
      })),
    read: () => Promise.resolve(store.keyring?.records ?? []),
  };
});

diskFaultSuite('device keys', 'refuses', folder => {
  const open = (n: number) => openDevice(join(folder, `${n}`));
  async function keysOf(n: number) {
    const { deviceKey, sealingKey, signingKey } = await open(n);
    return [
      deviceKey,
      sealingKey,
      new Uint8Array(await crypto.subtle.sign('Ed25519', signingKey, bytesOf(0))),
    ];
  }
  const read = () => Promise.all([0, 1, 2, 3].filter(n => existsSync(join(folder, `${n}`))).map(keysOf));
  return Promise.resolve({ write: open, read });
});

diskFaultSuite('a device’s notes on the mailbox', 'drops', folder => {
  mkdirSync(join(folder, 'spaces', id), { recursive: true });
  const store = mailboxNotesIn(folder, id as SpaceId);
  const itemsOf = (text = '[]') => JSON.parse(text) as string[];
  return Promise.resolve({
    write: n => store.update(text => JSON.stringify([...itemsOf(text), hashOf(n)])),
    read: () => store.read().then(itemsOf),
  });
});
