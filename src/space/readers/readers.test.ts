import { expect, test } from 'vitest';
import { toHex, utf8 } from '../../base/bytes.ts';
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import { isDescribed } from '../../base/stored-keys.ts';
import { replyOf } from '../../guests/members/guest-requests.ts';
import { erasedNameOf } from '../../replica/documents/erased-names.ts';
import { setMemberReply } from '../../services/bookings/sign-up.ts';
import { addGuestLink, liveLinks, readGuestLinks } from '../../services/guest-links/links.ts';
import { readGuests, requestIdOf } from '../../services/guest-links/records.ts';
import { diskOf } from '../../sim/year/erasures.ts';
import { enterReply, fillWorkspace, markedIn, shownBy } from '../../sim/year/marked-words.ts';
import { conflictType } from '../pages/conflicts.ts';
import { opKey } from '../../crdt/context.ts';
import { Described } from '../erasure/described.ts';
import { story, type Committee, type Person } from './committee.testing.ts';
import { encodePack } from '../../sync/packs/pack.ts';
import { nobleCrypto } from '../../base/crypto.ts';

const valuesOf = ({ space }: Person, id: string) => space.runtime.documents.valuesOf(id as DocumentId);
const describedOf = ({ space: { runtime } }: Person) =>
  new Described(runtime.replica.erasurePort.documents, runtime.spaceId);
const floorOf = ({ space }: Person) => space.runtime.replica.gate?.floor?.hash;

async function withReader(committee: Committee) {
  const ana = await committee.join('Ana');
  await committee.keepOnly(ana);
  ana.space.page.insert(0, 'Minutes ');
  return { ana, rita: await committee.join('Rita', ana.space.locks.link('read')) };
}
async function writeAndDelete({ word, world }: Committee, { space: { page } }: Person): Promise<string> {
  const remark = word();
  page.insert(0, remark);
  await world.sleep(5000);
  page.delete(0, remark.length);
  return remark;
}

test('[READER3] every key that the models write is described, and no other reaches a reader', () =>
  story(async committee => {
    const ana = await committee.join('Ana');
    await committee.keepOnly(ana);
    fillWorkspace(ana, committee.word);
    await committee.world.sleep(10_000);
    const space = describedOf(ana);
    const undescribed = (): string[] =>
      [...space.documents.documentIds()].flatMap(id => {
        const kind = space.kindOf(id);
        return space.documents
          .document(id)
          .keys()
          .filter(key => kind && !isDescribed(kind, key));
      });
    expect(undescribed()).toEqual([]);
    valuesOf(ana, space.catalogueId).transact(({ root }) => root.set('unheard-of', 'undescribed words'));
    expect(undescribed()).toEqual(['unheard-of']);
    const rita = await committee.join('Rita', ana.space.locks.link('read'));
    expect(await diskOf(rita.device)).not.toContain('undescribed words');
    expect(shownBy(rita)).toBe(shownBy(ana));
  }));

test(
  '[READER10] private replies and the keys of guests’ inboxes reach only writers, under any later key',
  { tags: 'rest' },
  () =>
    story(async (committee, world) => {
      const ana = await committee.join('Ana');
      const sheet = ana.workspace.create('bookings', 'Boats');
      const [kept, deleted] = [
        sheet.addSlot('Dinghy', { kind: 'tickets', places: 9 }),
        sheet.addSlot('Canoe'),
      ];
      const ids = [enterReply(ana, kept, 'zebra1z')];
      await committee.keepOnly(ana);
      const rita = await committee.join('Rita', ana.space.locks.link('read'));
      ids.push(
        enterReply(ana, kept, 'zebra2z'),
        await sheet.request(kept),
        enterReply(ana, deleted, 'zebra4z'),
      );
      valuesOf(ana, sheet.id).transact(document =>
        setMemberReply(document, ids[2]!, { text: 'zebra3z', isShared: false }),
      );
      const secret = utf8('zebra5z'.padEnd(32));
      const link = {
        id: 'a'.repeat(64),
        documentId: sheet.id as DocumentId,
        showsNames: true,
        lockMark: '',
        ending: secret.map(() => 0),
        secret,
        endedMs: undefined,
      };
      const { catalogueId } = describedOf(ana);
      valuesOf(ana, catalogueId).transact(catalogue => addGuestLink(catalogue, link));
      await world.sleep(10_000);
      const repliesOf = (person: Person) => ids.map(id => replyOf(valuesOf(person, sheet.id).document, id));
      const secretOf = (person: Person) => readGuestLinks(valuesOf(person, catalogueId).document)[0]?.secret;
      expect([repliesOf(rita), secretOf(rita), await committee.foundBy(rita)]).toEqual([
        ['', '', '', ''],
        undefined,
        [],
      ]);
      expect(liveLinks(valuesOf(rita, catalogueId).document, undefined)).toHaveLength(1);
      expect(readGuests(valuesOf(rita, sheet.id).document)).toHaveLength(3);

      await committee.keepOnly(ana);
      const bo = await committee.join('Bo', ana.space.link);
      expect([repliesOf(bo), secretOf(bo)]).toEqual([['zebra1z', 'zebra2z', 'zebra3z', 'zebra4z'], secret]);
      sheet.deleteSlot(deleted);
      expect(await ana.space.locks.eraseHistory('Ana')).toEqual({ ok: true });
      await world.sleep(30_000);
      expect(repliesOf(bo)).toEqual(['zebra1z', 'zebra2z', 'zebra3z', '']);
      expect(valuesOf(bo, sheet.id).document.map('wishes').map(ids[3]!).has('who')).toBe(false);
    }),
);

test(
  '[READER7] [READER10] plain replies and headings of earlier versions raise the floor, and headings are erased',
  { tags: 'rest' },
  () =>
    story(async (committee, world) => {
      const { ana } = await withReader(committee);
      const sheet = ana.workspace.create('bookings', 'Boats');
      const page = ana.workspace.create('page', 'Page');
      const own = await sheet.request(sheet.addSlot('Dinghy'));
      const id = enterReply(ana, sheet.addSlot('Canoe'), '').slice(0, 32) as DeviceId;
      const request = { item: '0'.repeat(16), place: 0, since: 2 };
      const answer = {
        revision: 2,
        name: 'Kim',
        replies: {},
        requests: [request],
        questionReplies: { 2: { text: 'zebra2z', isShared: false } },
      };
      valuesOf(ana, sheet.id).transact(document => {
        document.map('wishes').map(own).set('reply', 'zebra1z');
        document
          .map('guests')
          .map(id)
          .set('0002-00', [JSON.stringify(answer), 1, [], [], [['x', 'zebra3z', false, null]], null]);
      });
      valuesOf(ana, page.id).transact(document => document.map('former-slugs').set('zebra4z', [null, null]));
      const link = ana.space.locks.link('read');
      await world.sleep(10_000);
      const kim = await committee.join('Kim', link);
      expect(await committee.foundBy(kim)).toEqual([]);
      expect(await ana.space.locks.eraseHistory('Ana')).toEqual({ ok: true });
      expect(markedIn(await diskOf(ana.device))).not.toContain('zebra4z');
      for (const person of [kim, ana])
        expect(valuesOf(person, page.id).document.map('former-slugs').keys()).toEqual([
          erasedNameOf('zebra4z'),
        ]);
      const { document } = valuesOf(ana, sheet.id);
      expect([replyOf(document, own), replyOf(document, requestIdOf({ id }, request))]).toEqual([
        'zebra1z',
        'zebra2z',
      ]);
    }),
);

test(
  '[READER7] a reading link raises the floor only after a deletion, once, and readers keep reading',
  { tags: 'rest' },
  () =>
    story(async (committee, world) => {
      const { ana, rita } = await withReader(committee);
      const data = ana.space.document('data').map('data');
      const floors = new Set([floorOf(ana)]);
      const shown = new Set<string>();
      const handOut = async (): Promise<number> => {
        for (let ms = 0; ms < 10_000; ms += 20) {
          if (ms < 200) ana.space.locks.link('read');
          await world.sleep(20);
          floors.add(floorOf(ana));
          shown.add(rita.space.page.toString());
        }
        return floors.size;
      };
      ana.space.page.insert(8, 'of May');
      ana.workspace.create('board', 'Jobs').addColumn('Open');
      data.set('fee', committee.word());
      expect(await handOut()).toBe(1);
      await writeAndDelete(committee, ana);
      expect(await handOut()).toBe(2);
      expect(await handOut()).toBe(2);
      data.set('fee', 40);
      expect(await handOut()).toBe(3);
      expect([...shown].filter(text => !text.includes('Minutes'))).toEqual([]);
      expect([shownBy(rita), rita.space.status.mustReopen]).toEqual([shownBy(ana), false]);
      // From the mailbox alone.
      const link = ana.space.locks.link('read');
      await Promise.all([ana.space.close(), rita.space.close()]);
      const kim = await committee.join('Kim', link);
      expect([kim.space.page.toString(), await committee.foundBy(kim)]).toEqual(['Minutes of May', []]);
    }),
);

test.each([0, 40])(
  '[READER8] of two floors that were made apart, neither opens what the other has closed (%i edits)',
  { tags: 'rest' },
  edits =>
    story(async (committee, world) => {
      const ana = await committee.join('Ana');
      const bo = await committee.join('Bo', ana.space.link);
      await committee.keepOnly(ana, bo);
      ana.space.page.insert(0, 'zebra1z');
      await world.sleep(5000);
      bo.space.network.setOnline(false);
      ana.space.page.insert(0, 'zebra2z');
      await world.sleep(100);
      ana.space.page.set('Minutes');
      const link = ana.space.locks.link('read');
      for (let left = edits; left > 0; left--) {
        bo.space.page.insert(0, '.');
        await world.sleep(100);
      }
      bo.space.locks.link('read');
      await world.sleep(5000);
      bo.space.network.setOnline(true);
      await world.sleep(30_000);
      const rita = await committee.join('Rita', link);
      expect([rita.space.page.toString(), await committee.foundBy(rita)]).toEqual([
        ana.space.page.toString(),
        [],
      ]);
    }),
);

test(
  '[READER3] [ERASE25] competing versions reach a reader and outlive an erasure, until they are settled',
  { tags: 'rest' },
  () =>
    story(async (committee, world) => {
      const ana = await committee.join('Ana');
      await committee.keepOnly(ana);
      const page = ana.workspace.create('page', 'Fees');
      page.text.set('150 and 20');
      const idAt = (at: number) =>
        opKey(ana.space.runtime.replica.text(page.id as DocumentId).relativePosition(at, 1).id!);
      valuesOf(ana, describedOf(ana).catalogueId).transact(catalogue => {
        catalogue.map('review').set(`${page.id} 1`, [
          conflictType,
          page.id,
          idAt(0),
          idAt(2),
          '',
          [
            [null, '150'],
            [null, '180'],
          ],
        ]);
        catalogue.map('review').set(`${page.id} 2`, [
          conflictType,
          page.id,
          idAt(8),
          idAt(9),
          '',
          [
            [null, '20'],
            [null, 'zebra1z'],
          ],
        ]);
        catalogue.root.gSet('reviewed').add(`${page.id} 2`);
      });
      const rita = await committee.join('Rita', ana.space.locks.link('read'));
      expect([rita.workspace.open('page', 'Fees').toMarkdown(), await committee.foundBy(rita)]).toEqual([
        page.toMarkdown(),
        [],
      ]);
      expect(await ana.space.locks.eraseHistory('Ana')).toEqual({ ok: true });
      await world.sleep(30_000);
      expect([page.toMarkdown(), markedIn(await diskOf(ana.device))]).toEqual([
        expect.stringContaining('150 / 180 and 20'),
        [],
      ]);
    }),
);

test('[READER9] a restored page is delivered with its state for readers', { tags: 'rest' }, () =>
  story(async committee => {
    const ana = await committee.join('Ana');
    await committee.keepOnly(ana);
    const page = ana.workspace.create('page', 'Rules');
    page.text.set('Wear a vest.');
    page.delete();
    const link = ana.space.locks.link('read');
    await committee.world.sleep(10_000);
    page.restore();
    await ana.space.whenDelivered({ mailbox: true });
    ana.space.network.setOnline(false);
    const rita = await committee.join('Rita', link);
    expect(rita.workspace.open('page', 'Rules').text.toString()).toBe('Wear a vest.');
  }),
);

test('[READER3] a late write to a removed key of a node loses for a reader too', { tags: 'rest' }, () =>
  story(async (committee, world) => {
    const ana = await committee.join('Ana');
    await committee.keepOnly(ana);
    const treeOf = ({ space }: Person) => space.document('plan').tree('tree');
    const node = treeOf(ana).create({ parent: 'root', index: 0 }, { title: 'Boat', zebra1z: 1 });
    const bo = await committee.join('Bo', ana.space.link);
    bo.space.runtime.setOnline(false);
    treeOf(bo).set(node, 'zebra1z', 2);
    await world.sleep(5000);
    treeOf(ana).set(node, 'zebra1z');
    const rita = await committee.join('Rita', ana.space.locks.link('read'));
    expect([treeOf(rita).get(node, 'title'), await committee.foundBy(rita)]).toEqual(['Boat', []]);
    bo.space.runtime.setOnline(true);
    await world.sleep(30_000);
    expect([ana, bo, rita].map(one => treeOf(one).get(node, 'zebra1z'))).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
    treeOf(bo).set(node, 'zebra1z', 3);
    await world.sleep(30_000);
    expect(treeOf(rita).get(node, 'zebra1z')).toBe(3);
  }),
);

test.each([1024, 8])('[READER11] a raised floor publishes only what has changed (units of %i)', unit =>
  story(async (committee, world) => {
    world.longLogBatches = unit;
    const ana = await committee.join('Ana');
    const bo = await committee.join('Bo', ana.space.link);
    await committee.keepOnly(ana, bo);
    const textOf = ({ space }: Person, n: number) => space.document(`page ${String(n)}`).text('body');
    const words = Array.from({ length: 40 }, committee.word);
    for (const [n, word] of words.entries())
      textOf(ana, n).insert(0, `${word} ${toHex(world.system.randomBytes(2500))}`);
    const link = ana.space.locks.link('read');
    await world.sleep(10_000);
    const first = await committee.join('First', link);
    const bytesOf = ({ space }: Person) => {
      const { batchLog } = space.runtime.replica;
      return batchLog.delivered.replayCost * 400;
    };
    let uploaded = 0;
    world.host.intercept = (request, _, serve) => {
      if (request.type === 'put') uploaded += request.bytes.length;
      return serve();
    };
    for (const [n, writer] of [ana, bo, ana].entries()) {
      const [before, floor] = [bytesOf(ana), ana.space.runtime.replica.gate?.floor];
      textOf(writer, n).delete(0, words[n]!.length);
      writer.space.locks.link('read');
      await world.sleep(20_000);
      expect(ana.space.runtime.replica.gate?.floor).not.toBe(floor);
      expect(bytesOf(ana) - before).toBeLessThan(25_000);
    }
    // All documents take 200 kB. With small units, the writers' mailbox keeps getting checkpoints.
    if (unit === 1024) expect(uploaded).toBeLessThan(130_000);
    const shown = (person: Person) => words.map((_, n) => textOf(person, n).toString());
    const expected = shown(ana);
    expect(shown(first)).toEqual(expected);
    for (const one of [ana, bo, first]) await one.space.close();
    // From the mailbox alone, and then from another reader.
    const late = await committee.join('Late', link);
    const last = await committee.join('Last', link, {});
    expect([shown(late), shown(last)]).toEqual([expected, expected]);
    expect(late.space.status.synced).toBe(true);
    const found = await committee.foundBy(late);
    expect(words.filter(word => found.includes(word))).toEqual(words.slice(3));
    await late.space.close();
    expect(shown(await committee.open(late.device))).toEqual(expected);
  }),
);

test('[READER2] a removed member’s refused text reaches no reader, although it proves what counts', () =>
  story(async (committee, world) => {
    world.longLogBatches = 8;
    const ana = await committee.join('Ana', undefined, {});
    const [bo, eli] = [
      await committee.join('Bo', ana.space.link, {}),
      await committee.join('Eli', ana.space.link, {}),
    ];
    const type = async ({ space }: Person, ...words: string[]) => {
      for (const word of words) {
        space.page.insert(space.page.length, `${word} `);
        await world.sleep(100);
      }
    };
    const refused = Array.from({ length: 30 }, committee.word);
    ana.space.network.setOnline(false);
    await type(eli, 'I', 'object.');
    await world.sleep(1000);
    const objection = [...bo.space.runtime.replica.storedBeyond(ana.space.runtime.replica.clock)];
    bo.space.network.setOnline(false);
    await type(bo, 'Noted.');
    await type(eli, ...refused);
    const run = [...eli.space.runtime.replica.storedBeyond(ana.space.runtime.replica.clock)];
    await eli.space.close();
    await committee.keepOnly(ana, bo);
    const link = ana.space.locks.link('read');
    await world.sleep(5000);
    // Ana has the objection only in one pack with the rest.
    const { replica, driver } = ana.space.runtime;
    expect(run.length).toBeGreaterThan(objection.length + 20);
    driver.run(replica.ingest([encodePack(nobleCrypto, run).bytes]));
    await world.sleep(2000);
    for (const { space } of [ana, bo]) space.network.setOnline(true);
    await world.sleep(30_000);
    await bo.space.close();
    const reader = await committee.join('Reader', link, {});
    expect(reader.space.page.toString()).toBe('I object. Noted. ');
    expect(await committee.foundBy(reader)).toEqual([]);
  }));
