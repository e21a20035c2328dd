/** Long logs in virtual time, with packs of at most 32 batches. The rules are in SPEC.md. */
import { expect, test, vi } from 'vitest';
import { VirtualDevice } from '../../sim/year/device.ts';
import { isPack, isSigned, recordKinds } from '../../sync/batch.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { isObsoleteKey, rangesOf, shortKeyOf } from '../../sync/packs/key.ts';
import { encodePack } from '../../sync/packs/pack.ts';
import { copyLog, missingEntry } from '../backup/copy-log.ts';
import { feedBatches } from '../backup/ingest-backup.ts';
import { storedBatches } from '../reading/whole-log.testing.ts';
import { MailboxService } from '../services/mailbox.ts';
import { bytesRead, reopen, Scene } from './scene.testing.ts';
import { until } from '../until.ts';
import { compareHybridTime } from '../../clocks/hybrid-logical-clock.ts';

const typed = 'a'.repeat(200);

/** Ana has typed 200 keys alone. */
function story(name: string, run: (scene: Scene, ana: VirtualDevice) => Promise<void>): void {
  test(name, { tags: 'rest', timeout: 120_000 }, () => {
    const scene = new Scene();
    scene.world.longLogBatches = 16;
    return scene.world.run(async () => {
      await scene.ana.open();
      await scene.type(scene.ana, typed.length);
      await scene.settle();
      await run(scene, scene.ana);
    });
  });
}

const packsOf = ({ store }: VirtualDevice) =>
  [...store.rows.pack].filter(([key]) => rangesOf(key).length > 0);
const signaturesOf = ({ store }: VirtualDevice) => [...store.rows.pack.keys()].filter(isObsoleteKey).length;
const hasText = (device: VirtualDevice, text: string) =>
  until(device.runtime.driver, () => device.page.text() === text);
const lostOf = ({ runtime }: VirtualDevice) => runtime.replica.history?.lostCount;
const take = ({ runtime: { replica, driver } }: VirtualDevice, items: Uint8Array[]) =>
  feedBatches({ replica, driver, run: effects => driver.run(effects) }, items);
const logOf = ({ runtime }: VirtualDevice) => storedBatches(runtime);

story(
  '[PACK4] compressed packs replace single records and outbox rows, and give back the same batches',
  async (_, ana) => {
    expect(ana.store.rows.batch.size).toBeLessThan(16);
    expect(ana.store.rows.outbox.size).toBeLessThan(17);
    const { pill } = ana.runtime.replica.status();
    await reopen(ana);
    expect(ana.runtime.replica.status().pill).toEqual(pill);
    expect(await logOf(ana)).toHaveLength(201);
    expect(signaturesOf(ana)).toBe(0);
  },
);

story('[PACK4] a store of single records migrates through crashes and a full disk', async (scene, ana) => {
  scene.world.longLogBatches = 1024;
  await reopen(ana);
  await scene.type(ana, 200);
  scene.world.longLogBatches = 16;
  ana.disk.commitMs = 100;
  for (let round = 0; ana.store.rows.batch.size >= 32; round++) {
    await ana.crash();
    await ana.open();
    expect(ana.page.text()).toBe(typed + typed);
    ana.disk.isFull = round % 3 === 0;
    await scene.settle(1600 + 37 * round);
  }
  expect(await logOf(ana)).toHaveLength(401);
});

story(
  '[PACK6] a space opens verified from its checkpoint, and takes edits that build on old batches',
  async (scene, ana) => {
    const bo = await scene.join('Bo');
    await scene.settle();
    scene.isolate('Bo');
    bo.append('b');
    await scene.type(ana, 200);
    await reopen(ana);
    expect(ana.runtime.replica.verification.type).toBe('verified');
    expect(ana.runtime.replica.delivered.heldFrom).toBeGreaterThan(350);
    scene.isolate();
    await scene.settle();
    expect(ana.page.text()).toHaveLength(401);
    expect(bo.page.text()).toBe(ana.page.text());
  },
);

story('[PACK5] a new device counts as a copy once it has stored the packs', async (scene, ana) => {
  const bo = await scene.join('Bo');
  await hasText(bo, typed);
  bo.append('b');
  await hasText(ana, `${typed}b`);
  await scene.settle(1000);
  expect(ana.runtime.replica.status().peers).toMatchObject([{ behind: 0 }]);
  expect(ana.store.rows.outbox.size).toBe(0);
});

story('[PACK5] a new device passes the history on', async (scene, ana) => {
  await hasText(await scene.join('Bo'), typed);
  scene.isolate(ana.name);
  const cy = await scene.join('Cy');
  await scene.settle();
  expect(cy.page.text()).toBe(typed);
});

story('[PACK1] a pack with a changed batch is refused whole', async (scene, ana) => {
  const bo = await scene.join('Bo', { isProbe: true });
  const forged = (await logOf(ana)).map((batch, at) =>
    at === 50 ? { ...batch, stamp: { wallMs: 1, logical: 0 } } : batch,
  );
  await take(bo, [encodePack(nobleCrypto, forged).bytes]);
  await scene.settle();
  expect([bo.page.text(), packsOf(bo)]).toEqual(['', []]);
});

story('[PACK3] a peer that holds part of a pack stores only the rest', async (scene, ana) => {
  const [bo, log] = [await scene.join('Bo', { isProbe: true }), await logOf(ana)];
  // Its first pack ends with a signature.
  const held = log.findIndex((batch, at) => at > 0 && isSigned(batch)) + 1;
  await take(bo, [encodePack(nobleCrypto, log.slice(0, held)).bytes]);
  await hasText(bo, 'a'.repeat(held - 1));
  await take(bo, [encodePack(nobleCrypto, log).bytes]);
  await reopen(bo);
  expect(bo.page.text()).toBe(typed);
  expect(packsOf(bo).flatMap(([key]) => rangesOf(key))).toEqual(
    expect.arrayContaining([expect.objectContaining({ from: held, count: 201 - held })]),
  );
  expect(packsOf(bo)).toHaveLength(2);
});

story(
  '[PACK3] a log in a pack is accepted although its certificate depends on batches of the same pack',
  async (scene, ana) => {
    const bo = await scene.join('Bo', { isProbe: true });
    await take(bo, [encodePack(nobleCrypto, await logOf(ana)).bytes]);
    await bo.runtime.close();
    // Without its head, the device begins another log on top of what it has.
    bo.store.rows.head.clear();
    await bo.open();
    await scene.type(bo, 3, 'b');
    const log = await logOf(bo);
    const certificate = log.findLast(({ sequence }) => sequence === 0)!;
    const cy = await scene.join('Cy', { isProbe: true });
    await take(cy, [
      encodePack(
        nobleCrypto,
        log.filter(batch => batch !== certificate),
      ).bytes,
      certificate.bytes,
    ]);
    await scene.settle(3000);
    expect(cy.page.text()).toBe(`${typed}bbb`);
  },
);

story(
  '[PACK2] packed batches that an access list excludes serve only to verify the rest, and are never shown',
  async (scene, ana) => {
    const [bo, eli] = [await scene.join('Bo'), await scene.join('Eli')];
    await scene.settle();
    await scene.type(eli, 5, 'e');
    await scene.settle(2000);
    scene.isolate('Ana');
    await scene.type(eli, 60, 'X');
    await scene.settle();
    await eli.runtime.close();
    await ana.runtime.locks.lock({ stay: [bo.runtime.replica.deviceId], name: 'Ana' });
    scene.isolate();
    await scene.settle(30_000);
    await reopen(bo);
    scene.isolate('Ana');
    const cy = await scene.join('Cy');
    await scene.settle(30_000);
    await reopen(cy);
    expect([bo.page.text(), cy.page.text()]).toEqual([`${typed}eeeee`, `${typed}eeeee`]);
    const stored = packsOf(cy).flatMap(([key]) => rangesOf(key));
    expect(
      stored.some(
        ({ replicaId, from, count }) => from + count > (cy.runtime.replica.clock.get(replicaId) ?? 0),
      ),
    ).toBe(true);
  },
);

story(
  '[PACK6] a checkpoint from before an access list does not bring back the edits that the list excluded',
  async (scene, ana) => {
    const bo = await scene.join('Bo');
    const eli = await scene.join('Eli');
    await scene.settle();
    scene.isolate('Ana');
    await scene.type(eli, 40, 'X');
    await scene.settle(5000);
    const snapshot = new Map(bo.store.rows.snapshot);
    await ana.runtime.locks.lock({ stay: [bo.runtime.replica.deviceId], name: 'Ana' });
    await hasText(bo, typed);
    await bo.crash();
    expect(bo.store.rows.snapshot).toEqual(snapshot);
    await bo.open();
    expect(bo.page.text()).toBe(typed);
  },
);

story(
  'a backup opens although its device had adopted an access list that its log still lacked',
  async (scene, ana) => {
    const bo = await scene.join('Bo');
    await scene.settle();
    scene.isolate('Ana');
    await ana.runtime.locks.lock({ stay: [bo.runtime.replica.deviceId], name: 'Ana' });
    await scene.settle(5000);
    const restored = await scene.join('Cy', { isProbe: true });
    await take(restored, [...(await copyLog(bo.runtime)).backup.batches]);
    await scene.settle(2000);
    expect(restored.page.text()).toBe(typed);
  },
);

story(
  '[PACK2] packed batches that an access list excluded count once their author is let in again',
  async (scene, ana) => {
    const bo = await scene.join('Bo');
    const eli = await scene.join('Eli');
    await scene.settle();
    scene.isolate('Ana', 'Bo');
    await scene.type(eli, 5, 'e');
    await take(
      ana,
      (await logOf(eli)).map(({ bytes }) => bytes),
    );
    await scene.type(eli, 5, 'X');
    await scene.settle(1000);
    const run = (await logOf(eli)).slice(-10);
    await eli.runtime.close();
    await ana.runtime.locks.lock({ stay: [bo.runtime.replica.deviceId], name: 'Ana' });
    await scene.settle();
    // Bo gets Eli's run in one pack, and of Ana's batches those that name its first half.
    const anas = (await logOf(ana)).filter(({ replicaId }) => replicaId === ana.runtime.replica.replicaId);
    await take(bo, [encodePack(nobleCrypto, run).bytes, ...anas.map(({ bytes }) => bytes)]);
    scene.isolate();
    await scene.settle();
    expect(bo.page.text()).toBe(`${typed}eeeee`);

    // Eli is let in again. Bo learns that from a file, so no peer sends him the run once more.
    scene.isolate('Bo');
    eli.openLink(ana.runtime.locks.shareLink());
    await eli.open();
    await scene.settle();
    await take(
      bo,
      (await logOf(ana)).flatMap(({ body, bytes }) => (body.type === 'record' ? [bytes] : [])),
    );
    await scene.settle(1000);
    scene.isolate();
    await scene.settle();
    expect(bo.page.text()).toBe(`${typed}eeeeeXXXXX`);
  },
);

story(
  '[MAIL6] a sync that brings a forked log waits until a slow disk has read the log',
  async (scene, ana) => {
    const copy = new VirtualDevice(scene.world, 'Copy');
    const bo = await scene.join('Bo');
    await scene.settle();
    await ana.runtime.close();
    copy.copyProfile(ana);
    await ana.open();
    await scene.type(ana, 3, 'x');
    await scene.settle();
    await Promise.all([ana.runtime.close(), bo.runtime.close()]);
    const mailbox = new MailboxService(await copy.open());
    await scene.type(copy, 3, 'y');
    mailbox.setOn(true);
    await scene.settle();
    await copy.runtime.close();

    await bo.open();
    scene.world.diskStallMs = 300;
    await new MailboxService(bo.runtime).sync();
    expect(bo.page.text()).toContain('yyy');
  },
);

for (const keys of [100, 60])
  story(
    `[PACK8] a fork inside packs keeps both branches, of 100 and ${String(keys)} keys`,
    async (scene, ana) => {
      const bo = await scene.join('Bo');
      await scene.settle();
      const copy = Object.values(ana.store.rows).map(rows => [rows, [...rows]] as const);
      await scene.type(ana, 100, 'x');
      await scene.settle();
      await Promise.all([ana.runtime.close(), reopen(bo)]);
      for (const [rows, before] of copy) {
        rows.clear();
        for (const [key, row] of before) rows.set(key, row);
      }
      scene.isolate('Ana');
      await ana.open();
      await scene.type(ana, keys, 'y');
      await scene.settle();
      scene.isolate();
      await scene.settle(60_000);
      await reopen(bo);
      const cy = await scene.join('Cy');
      await scene.settle(30_000);
      expect(ana.page.text()).toHaveLength(300 + keys);
      expect([bo.page.text(), cy.page.text()]).toEqual([ana.page.text(), ana.page.text()]);
    },
  );

for (const hasCheckpoint of [true, false])
  story(
    `[PACK7] a damaged pack is reported, and comes back from a peer (checkpoint: ${String(hasCheckpoint)})`,
    async scene => {
      const bo = await scene.join('Bo');
      await scene.settle();
      await bo.runtime.close();
      packsOf(bo)
        .find(([key]) => (rangesOf(key)[0]?.from ?? 0) === 32)?.[1]
        .record.fill(7, 40, 44);
      if (!hasCheckpoint) bo.store.rows.snapshot.clear();
      scene.isolate('Bo');
      await bo.open();
      await scene.settle(150_000);
      expect(lostOf(bo)).toBe(32);
      const { backup, missing } = await copyLog(bo.runtime);
      expect(missing).toBeGreaterThanOrEqual(32);
      expect(backup.clock.get(missingEntry)).toBe(missing);
      scene.isolate();
      await scene.settle(20_000);
      expect(lostOf(bo)).toBe(0);
      expect((await copyLog(bo.runtime)).missing).toBe(0);
      await reopen(bo);
      expect((await logOf(bo)).length).toBe(bo.runtime.replica.delivered.length);
      expect(bo.page.text()).toBe(typed);
    },
  );

story(
  '[PACK9] the inner signatures and fingerprints of an earlier version are deleted',
  async (scene, ana) => {
    ana.runtime.driver.record({ type: 'record', kind: recordKinds.compaction, bytes: new Uint8Array() });
    await ana.runtime.close();
    const keys = [...packsOf(ana).map(([key]) => shortKeyOf(key)), '02'.repeat(17)];
    const packs = keys.map(key => ({ key, bytes: new Uint8Array(64).fill(1) }));
    await ana.store.commit({ packs, durability: 'strict' });
    await ana.open();
    expect(signaturesOf(ana)).toBeGreaterThan(0);
    const bo = await scene.join('Bo');
    await scene.settle();
    expect([signaturesOf(ana), bo.page.text()]).toEqual([0, typed]);
  },
);

story('[PACK9] any member’s compact() packs what is due without waiting for a pause', async scene => {
  const bo = await scene.join('Bo');
  await scene.settle();
  await scene.type(bo, 24);
  expect(bo.store.rows.batch.size).toBeGreaterThan(20);
  await (await bo.runtime.history()).compact();
  expect(bo.store.rows.batch.size).toBeLessThan(4);
});

story('[PACK12] continued typing is stamped in whole seconds, and still in causal order', async (_, ana) => {
  const stamps = (await logOf(ana)).map(({ stamp }) => stamp);
  expect(new Set(stamps.map(({ wallMs }) => wallMs)).size).toBeLessThan(15);
  expect(stamps.slice(1).every((stamp, at) => compareHybridTime(stamps[at]!, stamp) < 0)).toBe(true);
});

story('[PACK10] backups and the mailbox hold packs', async (scene, ana) => {
  const backup = async () => [...(await copyLog(ana.runtime)).backup.batches];
  const mailbox = new MailboxService(ana.runtime, { isOnByDefault: true });
  await scene.settle();
  expect((await backup()).some(isPack)).toBe(true);
  await scene.settle(90_000);
  expect(mailbox.status.isCurrent).toBe(true);
  const [bo, cy] = [await scene.join('Bo', { isProbe: true }), await scene.join('Cy', { isProbe: true })];
  await new MailboxService(bo.runtime).sync();
  await take(cy, await backup());
  for (const guest of [bo, cy]) {
    await reopen(guest);
    expect(guest.page.text()).toBe(typed);
    expect(guest.store.rows.batch.size).toBeLessThan(16);
  }
});

story('the space of packed records is reclaimed once, when typing has paused', async (scene, ana) => {
  const reclaim = vi.fn(() => Promise.resolve());
  Object.assign((await ana.runtime.history()).log.disk, { reclaim });
  await scene.type(ana, 128);
  expect(reclaim).not.toHaveBeenCalled();
  await scene.settle();
  expect(reclaim).toHaveBeenCalledOnce();
});

/** Bo writes "b" on top of Ana's 200th key, alone. Ana types on, and reopens without that key's fingerprint. */
async function leaveBehind(scene: Scene, ana: VirtualDevice): Promise<VirtualDevice> {
  const bo = await scene.join('Bo');
  await scene.settle();
  scene.isolate('Bo');
  bo.append('b');
  await scene.type(ana, 400);
  await scene.settle();
  await reopen(ana);
  expect(await knownFromOf(ana)).toBeGreaterThan(500);
  return bo;
}
const knownFromOf = async ({ runtime }: VirtualDevice) => (await runtime.history()).index.knownFrom;

story('[PACK11] a member who builds on an old batch is searched for no further back', async (scene, ana) => {
  await leaveBehind(scene, ana);
  scene.isolate();
  await until(ana.runtime.driver, () => ana.page.text().includes('b'));
  expect(await knownFromOf(ana)).toBeGreaterThan(64);
  // That edit is now in the checkpoint's tail.
  await scene.settle(500);
  await ana.crash();
  await ana.open();
  expect(ana.page.text()).toContain('b');
  expect(ana.runtime.replica.delivered.heldFrom).toBeGreaterThan(580);
});

story('[PACK11] opening, syncing and uploading read no old pack', async (scene, ana) => {
  const bo = await scene.join('Bo');
  await new MailboxService(ana.runtime, { isOnByDefault: true }).sync();
  await scene.settle();
  const read = await bytesRead(ana, async () => {
    await reopen(ana);
    bo.append('b');
    await hasText(ana, `${typed}b`);
    ana.append('c');
    await hasText(bo, `${typed}bc`);
  });
  expect([read, (await knownFromOf(ana)) > 100]).toEqual([0, true]);
});

for (const route of ['a peer', 'the mailbox', 'a file'])
  story(`[PACK11] a branch with the numbers of old batches arrives from ${route}`, async (scene, ana) => {
    const bo = await scene.join('Bo');
    await scene.settle();
    await ana.runtime.close();
    const copy = new VirtualDevice(scene.world, 'Copy');
    copy.copyProfile(ana);
    await ana.open();
    await scene.type(ana, 200);
    await scene.settle();
    await Promise.all([ana.runtime.close(), bo.runtime.close()]);
    const mailbox = new MailboxService(await copy.open());
    await scene.type(copy, 3, 'y');
    if (route === 'the mailbox') mailbox.setOn(true);
    await scene.settle();
    const file = [...(await copyLog(copy.runtime)).backup.batches];
    if (route !== 'a peer') await copy.runtime.close();
    await bo.open();
    expect(await knownFromOf(bo)).toBeGreaterThan(300);
    if (route === 'the mailbox') await new MailboxService(bo.runtime).sync();
    if (route === 'a file') await take(bo, file);
    await scene.settle(30_000);
    expect(bo.page.text()).toContain('yyy');
  });

story('[PACK11] a stored branch that was never delivered is not taken for the history', async (_, ana) => {
  const log = await logOf(ana);
  const other = log.slice(0, 64).map((batch, at) => (at === 20 ? { ...batch, stamp: log[1]!.stamp } : batch));
  await ana.runtime.close();
  await ana.store.commit({ packs: [encodePack(nobleCrypto, other)], durability: 'strict' });
  await ana.open();
  const history = await ana.runtime.history();
  expect(await history.readSome([25])).toMatchObject([{ id: log[25]!.id }]);
  expect((await logOf(ana)).map(({ id }) => id)).toEqual(log.map(({ id }) => id));
});

story('a backup ends with an error if a key rotation has replaced its replica', async (scene, ana) => {
  const bo = await scene.join('Bo');
  await scene.settle();
  const { driver, replica, keys } = bo.runtime;
  await ana.runtime.locks.lock({ stay: [replica.deviceId], name: 'Ana' });
  await scene.settle(3000);
  await expect(copyLog({ driver, replica, keys })).rejects.toThrow('got a new link');
});

const inMemory = ({ runtime }: VirtualDevice) =>
  [...runtime.replica.delivered].filter(batch => batch?.body.type === 'operations').length;

story('[SYNC120] memory keeps the latest batches, and all that the disk has refused', async (scene, ana) => {
  expect(inMemory(ana)).toBe(64);
  const bo = await scene.join('Bo');
  await scene.settle();
  ana.disk.isFull = true;
  await scene.type(bo, 100);
  await scene.settle(2000);
  expect(inMemory(ana)).toBe(100);
  ana.disk.isFull = false;
  await scene.settle(5000);
  expect(inMemory(ana)).toBe(64);
});

story(
  '[SYNC121] a history request that the disk cannot serve is never marked complete, and at most 16 requests wait',
  async (scene, ana) => {
    await scene.join('Bo');
    await scene.settle();
    const history = await ana.runtime.history();
    const [link] = history.port.links();
    const given = vi.fn();
    for (let n = 0; n < 100; n++) history.give(link!, [1], given);
    await scene.settle(1000);
    expect(given).toHaveBeenCalledTimes(16);
    ana.store.rows.pack.clear();
    history.give(link!, [1], given);
    history.give(link!, [200], given);
    await scene.settle(1000);
    expect(given).toHaveBeenCalledTimes(17);
  },
);

story(
  '[SYNC122] reading old history reports a failing disk, then loads the log, and evicts it a minute later',
  async (scene, ana) => {
    const failing = vi
      .spyOn(ana.store, 'readPacks')
      .mockRejectedValue(new DOMException('EIO', 'UnknownError'));
    await expect(logOf(ana)).rejects.toMatchObject({ name: 'UnreadableLog' });
    failing.mockRestore();
    await scene.settle(11_000);
    expect([(await logOf(ana)).length, inMemory(ana)]).toEqual([201, 64]);
    await until(ana.runtime.driver, () => !ana.runtime.replica.readFurther());
    expect(inMemory(ana)).toBe(200);
    await scene.settle(61_000);
    expect(inMemory(ana)).toBe(64);
  },
);
