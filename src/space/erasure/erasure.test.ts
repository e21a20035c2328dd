/** Erasing history on whole runtimes, in virtual time. */
import { expect, test } from 'vitest';
import { utf8 } from '../../base/bytes.ts';
import { firstPageIdOf, type DocumentId } from '../../base/ids.ts';
import { encodeTextOps } from '../../crdt/text/codec.ts';
import { Text } from '../../crdt/text/text.ts';
import { textSection } from '../../sync/batch.ts';
import { encodeCarried } from '../../sync/access/carried.ts';
import { TextTimeline } from '../../replica/documents/text-timeline.ts';
import { diskOf, mailboxesOf, unsay } from '../../sim/year/erasures.ts';
import { MemoryBlob } from '../../sim/year/file-store.ts';
import { Member } from '../../sim/year/member.ts';
import type { VirtualWorld } from '../../sim/year/world.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { feedBatches } from '../backup/ingest-backup.ts';
import { inClub, visit } from '../services/club.testing.ts';
import { useNames } from '../services/names.ts';

const secret = 'hunter2';
const erase = ({ runtime, name }: Member) => runtime.locks.eraseHistory(name);
const idOf = ({ runtime }: Member) => runtime.replica.deviceId;
const unmoved = ({ runtime }: Member) => runtime.locks.state.lock?.erasure?.unmoved;

/** The secret reaches the mailbox and `others`, and then Ana deletes it. */
async function leak(world: VirtualWorld, ana: Member, ...others: Member[]): Promise<void> {
  ana.append(`a${secret}b`);
  for (const other of others) await visit(world, other);
  await world.sleep(5000);
  unsay(ana, secret);
  await world.sleep(100);
}
async function expectErased(text: string, ...members: Member[]): Promise<void> {
  for (const member of members)
    expect([member.name, member.page.text(), (await diskOf(member)).includes(secret)]).toEqual([
      member.name,
      text,
      false,
    ]);
}

test('[ERASE3] [ERASE6] [ERASE10] an erasure of history reaches all devices through the server mailbox alone, and offline edits are merged', () =>
  inClub(async ({ ana, bo, eli }, world) => {
    await leak(world, ana, bo, eli);
    expect([await diskOf(bo), mailboxesOf(world)].map(all => all.includes(secret))).toEqual([true, true]);
    await bo.visit();
    bo.runtime.setOnline(false);
    bo.page.write([{ from: 5, to: 5, insert: 'inside' }]);
    await bo.runtime.close();
    expect(await erase(ana)).toEqual({ ok: true });
    await expectErased('#ab', ana);
    expect(unmoved(ana)?.toSorted()).toEqual([bo, eli].map(idOf).sort());
    const links = [ana.runtime.locks.link('read'), ana.runtime.locks.link('edit')];
    await ana.runtime.close();
    const guests = links.map((link, at) => new Member(world, `Guest ${String(at)}`, link));
    for (const member of [bo, ...guests, ana]) await visit(world, member);
    expect(unmoved(ana)).toEqual([idOf(eli)]);

    // A member who has not moved keeps her name, and stays through a later key rotation.
    await ana.visit();
    const names = useNames(ana.runtime);
    await world.sleep(5000);
    expect(names.names.get(idOf(eli))?.name).toBe('Eli');
    await ana.runtime.locks.lock({
      name: 'Ana',
      stay: (await ana.runtime.locks.candidates()).map(({ deviceId }) => deviceId),
    });
    for (const member of [ana, eli]) await visit(world, member);
    await expectErased('#ainsideb', ana, bo, eli, ...guests);
    expect(mailboxesOf(world)).not.toContain(secret);

    const [{ replica }, id] = [eli.runtime, firstPageIdOf(nobleCrypto, eli.runtime.spaceId)];
    const timeline = new TextTimeline(replica.text(id), id, replica);
    expect(timeline.moments().map((_, at) => timeline.textAt(at + 1))).toEqual(['#ab', '#ainsideb']);
  }));

test(
  '[ERASE5] [ERASE10] until the contents that replace an erased history arrive, a device keeps its log and its uploads, and can write',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo }, world) => {
      await visit(world, bo, '[Bo]');
      await leak(world, ana, bo);
      await bo.visit();
      await world.sleep(3000);
      const erasing = erase(ana);
      while (!bo.runtime.locks.state.isMoving) await world.sleep(5);
      await ana.crash();
      expect(await erasing).toEqual({ ok: false, reason: 'unfinished' });
      await visit(world, bo, 'c');
      await visit(world, bo, 'd');
      expect(unmoved(bo)).toContain(idOf(bo));
      expect([await diskOf(bo), mailboxesOf(world, [bo])].map(all => all.includes('[Bo]'))).toEqual([
        true,
        true,
      ]);
      for (const member of [ana, bo, ana]) await visit(world, member);
      await expectErased('#[Bo]abcd', ana, bo);
    }),
);

const faults = (['ana', 'bo'] as const).flatMap(who =>
  ['killed before', 'killed after', 'full at'].map(fault => [who, fault] as const),
);
test.each(faults)(
  '[ERASE5] [ERASE7] nothing is lost if %s is %s any write to the disk',
  { timeout: 300_000, tags: 'slow' },
  async (who, fault) => {
    let writes = Infinity;
    for (let at = 0; at <= writes; at++)
      await inClub(async (club, world) => {
        const { ana, bo, [who]: victim } = club;
        await leak(world, ana, bo);
        await bo.visit();
        bo.runtime.setOnline(false);
        bo.append('c');
        await world.sleep(500);
        writes = 0;
        victim.disk.onWrite = when => {
          if (when !== (fault === 'killed after' ? 'after' : 'before') || writes++ !== at) return;
          if (fault === 'full at') victim.disk.isFull = victim.disk.isKeyringFull = true;
          else void victim.crash();
        };
        const outcome = await erase(ana);
        if (outcome.ok) await expectErased('#ab', ana);
        if (who === 'ana') ana.disk.onWrite = undefined;
        bo.runtime.setOnline(true);
        await world.sleep(2500);
        [victim.disk.onWrite, victim.disk.isFull, victim.disk.isKeyringFull] = [undefined, false, false];
        await victim.visit();
        await world.sleep(25_000);
        if (!outcome.ok && outcome.reason !== 'unfinished') {
          expect(await erase(ana)).toEqual({ ok: true });
          await world.sleep(10_000);
        }
        await expectErased('#abc', ana, bo);
      });
    expect(writes).toBeGreaterThan(4);
  },
);

test(
  '[ERASE6] text typed while a device switches to the post-erasure logs never disappears from the page',
  { tags: 'slow' },
  () =>
    inClub(async ({ ana, bo }, world) => {
      await leak(world, ana, bo);
      await bo.visit();
      await world.sleep(3000);
      const erasing = erase(ana);
      let keys = 0;
      while (unmoved(bo)?.includes(idOf(bo)) !== false) {
        expect(++keys).toBeLessThan(1000);
        bo.append('x');
        await world.sleep(keys % 50 === 0 ? 200 : 15);
        expect(bo.page.text()).toHaveLength(3 + keys);
      }
      expect(await erasing).toEqual({ ok: true });
      await world.sleep(10_000);
      await expectErased(`#ab${'x'.repeat(keys)}`, ana, bo);
    }),
);

/** Returns a function that puts the disk back to now, and writes there alone. */
function copyOf(world: VirtualWorld, bo: Member): () => Promise<void> {
  const copy = Object.values(bo.store.rows).map(rows => [rows, new Map(rows)] as const);
  return async () => {
    for (const [rows, earlier] of copy) {
      rows.clear();
      for (const [key, row] of earlier) rows.set(key, row);
    }
    [bo.isProbe, world.host.isDown] = [true, true];
    await visit(world, bo, 'copied');
    [bo.isProbe, world.host.isDown] = [false, false];
  };
}

test('[ERASE6] a device that missed a forked log does not bring erased text back', { tags: 'rest' }, () =>
  inClub(async ({ ana, bo, eli }, world) => {
    const writeAsCopy = copyOf(world, bo);
    await visit(world, bo, secret);
    await visit(world, eli);
    await writeAsCopy();
    await visit(world, bo);
    expect(ana.runtime.replica.forkedDevices.size).toBe(1);
    unsay(ana, secret);
    await erase(ana);
    for (const member of [eli, bo]) await visit(world, member);
    await expectErased('#copied', ana, bo, eli);
  }),
);

test(
  '[ERASE6] what a cloned browser profile wrote under the same operation ids becomes a separate page after an erasure',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo }, world) => {
      const writeAsCopy = copyOf(world, bo);
      await visit(world, bo, 'original');
      await erase(ana);
      await writeAsCopy();
      await visit(world, bo);
      const page = ana.catalogue.document.list('order').get(0) as DocumentId;
      expect([ana.page.text(), bo.page.text(), ana.runtime.documents.textOf(page).text()]).toEqual([
        '#original',
        '#original',
        'copied',
      ]);
    }),
);

test.each([false, true])(
  '[ERASE7] two concurrent erasures merge into one, without the text that either erased (after a key rotation: %s)',
  { tags: 'slow' },
  hasLock =>
    inClub(async ({ ana, bo, eli }, world) => {
      if (hasLock) await ana.runtime.locks.lock({ name: 'Ana', stay: [bo, eli].map(idOf) });
      await bo.visit();
      await world.sleep(5000);
      await ana.runtime.locks.addAdmin(idOf(bo));
      ana.append(`${secret}Ana ${secret}Bo`);
      await world.sleep(5000);
      for (const admin of [ana, bo]) admin.runtime.setOnline(false);
      for (const admin of [ana, bo]) {
        unsay(admin, secret + admin.name);
        expect(await erase(admin)).toEqual({ ok: true });
      }
      for (const admin of [ana, bo]) admin.runtime.setOnline(true);
      await world.sleep(60_000);
      await visit(world, eli);
      await expectErased('# ', ana, bo, eli);
      expect(new Set([ana, bo, eli].map(({ mailboxName }) => mailboxName)).size).toBe(1);
      expect([ana.runtime.replica.gate?.generation, ana.runtime.locks.state.lock?.isSeveral]).toEqual([
        2,
        false,
      ]);
      expect(mailboxesOf(world)).not.toContain(secret);
    }),
);

test(
  '[ERASE8] an access list proposed by a device that missed the erasure does not bring history back',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo, eli }, world) => {
      await leak(world, ana, bo, eli);
      await erase(ana);
      await visit(world, eli);
      await ana.crash();
      world.host.isDown = true;
      await bo.visit();
      await bo.runtime.locks.lock({ name: 'Bo', stay: [idOf(eli)] });
      await eli.visit();
      await world.sleep(30_000);
      await expectErased('#ab', bo, eli);
      expect(bo.mailboxName).toBe(eli.mailboxName);
    }),
);

test('a backup from before the erasure does not bring history back', { tags: 'rest' }, () =>
  inClub(async ({ ana, bo }, world) => {
    await leak(world, ana, bo);
    const backup = [...ana.runtime.replica.storedBeyond(new Map())].map(({ bytes }) => bytes);
    expect(backup.some(bytes => new TextDecoder().decode(bytes).includes(secret))).toBe(true);
    await erase(ana);
    const { replica, driver } = ana.runtime;
    await feedBatches({ replica, driver, run: effects => driver.run(effects) }, backup);
    await world.sleep(5000);
    for (const member of [bo, ana]) await visit(world, member);
    await expectErased('#ab', ana, bo);
  }),
);

test('[ERASE1] erasing history is refused to a non-admin, and in a space with an unknown kind of document', () =>
  inClub(async ({ ana, bo }) => {
    await bo.visit();
    expect(await erase(bo)).toEqual({ ok: false, reason: 'not-admin' });
    ana.catalogue.transact(
      document => void document.map('documents').map('a'.repeat(32)).set('kind', 'drawing'),
    );
    expect(await erase(ana)).toEqual({ ok: false, reason: 'unknown-kind' });
    expect(ana.runtime.locks.state.lock).toBeUndefined();
  }));

test(
  '[ERASE2] [ERASE9] files and the key-value store survive an erasure, without deleted files and earlier values',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo }, world) => {
      await bo.visit();
      await ana.files.add(new MemoryBlob(Uint8Array.of(1)), { name: 'kept' });
      const gone = await ana.files.add(new MemoryBlob(Uint8Array.of(2)), { name: secret });
      for (const value of [secret, 'present']) {
        ana.group.client.put('key', utf8(value), () => undefined);
        await world.sleep(8000);
      }
      expect(bo.fileStore.records.size).toBe(2);
      gone.delete();
      await erase(ana);
      await world.sleep(20_000);
      await expectErased('#', ana, bo);
      for (const { files, fileStore, group } of [ana, bo])
        expect([
          files.list().map(({ name }) => name),
          fileStore.records.size,
          group.client.peek('key')?.value,
        ]).toEqual([['kept'], 1, utf8('present')]);
    }),
);

test(
  '[ERASE11] operations that a writer carries over an erasure in the name of a current log are never applied',
  { tags: 'rest' },
  () =>
    inClub(async ({ ana, bo }, world) => {
      await bo.visit();
      await erase(ana);
      await world.sleep(10_000);
      const [author, documentId] = [
        ana.runtime.replica.replicaId,
        firstPageIdOf(nobleCrypto, ana.runtime.spaceId),
      ];
      const operations = encodeTextOps(new Text(author, { next: 0 }).localInsert(0, 'forged'), author, 0);
      const forged = {
        documentId,
        kind: textSection,
        author,
        forebears: [],
        firstCounter: 0,
        counters: 6,
        operations,
      };
      bo.runtime.replica.inspect(({ delivery }) => delivery.documents.addPending(encodeCarried([forged])));
      bo.append('b');
      await world.sleep(3000);
      ana.append('a');
      await world.sleep(3000);
      await expectErased('#ba', ana, bo);
      const { replica } = ana.runtime;
      const timeline = new TextTimeline(replica.text(documentId), documentId, replica);
      expect(timeline.moments().map((_, at) => timeline.textAt(at + 1))).toEqual(['#', '#b', '#ba']);
      expect(await erase(ana)).toEqual({ ok: true });
      await expectErased('#ba', ana);
    }),
);
