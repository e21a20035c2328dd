/** What everyday actions read of a history of about 30 packs, and that they give the same results as reading it all. */
import { expect, test, vi } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { divergenceSince } from '../../replica/log/divergence.ts';
import { VirtualDevice } from '../../sim/year/device.ts';
import { DeliveryOrder } from '../../sync/delivery-order.ts';
import { span } from '../../sync/numbers.ts';
import { copyLog } from '../backup/copy-log.ts';
import { bytesRead, reopen, Scene } from '../history/scene.testing.ts';
import { until } from '../until.ts';
import { LogReader } from './log-reader.ts';
import { readTimeline, readVersion } from './read-timeline.ts';
import { storedBatches } from './whole-log.testing.ts';

interface OldSpace {
  readonly scene: Scene;
  readonly ana: VirtualDevice;
  readonly bo: VirtualDevice;
  /** The page after each of Bo's keys. */
  readonly texts: readonly string[];
  /** The share of her history that Ana reads for `action`. */
  readonly shareRead: (action: () => Promise<unknown>) => Promise<number>;
}

function story(name: string, run: (space: OldSpace) => Promise<void>, tags: string[] = []): void {
  test(name, { timeout: 120_000, tags }, () => {
    const scene = new Scene();
    const { world, ana } = scene;
    world.longLogBatches = 8;
    return world.run(async () => {
      await ana.open();
      const bo = await scene.join('Bo');
      await scene.settle(2000);
      const texts: string[] = [];
      for (let key = 0; key < 480; key++) {
        const { length } = bo.page.text();
        // The last keys also delete some of the first.
        if (key === 475) bo.page.write([{ from: 2, to: 6, insert: '' }]);
        else if (key % 7 === 6) bo.page.write([{ from: length - 2, to: length - 1, insert: '' }]);
        else bo.append(String.fromCharCode(97 + (key % 26)));
        texts.push(bo.page.text());
        await world.sleep(50);
      }
      await scene.settle();
      await reopen(ana);
      await scene.settle(3000);
      const whole = await bytesRead(ana, () => storedBatches(ana.runtime));
      await run({ scene, ana, bo, texts, shareRead: async action => (await bytesRead(ana, action)) / whole });
    });
  });
}

story(
  '[READ1] authorship at the pointer, the History view, a merge, a new link and reopening after a fork each read only a few packs',
  async ({ scene, ana, bo, texts, shareRead }) => {
    const { documentId } = ana.page;
    const reader = () => new LogReader(ana.runtime.replica);
    const copy = new VirtualDevice(scene.world, 'Copy');
    const actions = {
      pointer: async () => {
        const batch = await reader().authorAt(ana.runtime.replica.text(documentId), 1);
        expect(batch).toMatchObject({ replicaId: bo.runtime.replica.replicaId, sequence: 2 });
      },
      history: async () => {
        const timeline = await readTimeline(reader(), documentId, await reader().startOfLast(4, documentId));
        const { length } = timeline.moments();
        expect(span(0, length + 1).map(count => timeline.textAt(count))).toEqual(texts.slice(-length - 1));
      },
      merge: async () => {
        const { delivered, replicaId } = ana.runtime.replica;
        const fork = delivered.length;
        ana.page.write([{ from: 0, to: 2, insert: '' }]);
        bo.append('!');
        await scene.settle(1000);
        const lanes = divergenceSince(delivered, fork, batch => batch.replicaId === replicaId);
        const merged = (await readTimeline(reader(), documentId, fork)).merge(lanes);
        expect(merged.filter(({ mine }) => !mine).map(({ text }) => text)).toEqual(['ab', '!']);
      },
      link: async () => {
        await ana.runtime.locks.lock({ stay: [bo.runtime.replica.deviceId], name: 'Ana' });
        await until(ana.runtime.driver, () => ana.runtime.replica.gate !== undefined);
      },
    };
    for (const [name, action] of Object.entries(actions))
      expect(await shareRead(action), name).toBeLessThan(0.4);

    await scene.settle(5000);
    await bo.runtime.close();
    copy.copyProfile(bo);
    for (const [device, letter] of [
      [bo, 'X'],
      [copy, 'Y'],
    ] as const) {
      scene.isolate('Ana');
      await device.open();
      await scene.type(device, device === bo ? 240 : 3, letter);
      scene.isolate();
      await scene.settle(20_000);
      await device.runtime.close();
    }
    const text = ana.page.text();
    expect(text).toMatch(/!(X{240}YYY|YYYX{240})$/);
    expect(await shareRead(() => reopen(ana))).toBeLessThan(0.4);
    expect(ana.page.text()).toBe(text);
    expect((await readTimeline(reader(), documentId, 0)).textAt(Infinity)).toBe(text);
    for (const letter of 'XY') {
      const batch = await reader().authorAt(ana.runtime.replica.text(documentId), text.indexOf(letter));
      expect(ana.runtime.replica.deviceOf(batch!.replicaId)).toBe(bo.runtime.replica.deviceId);
    }
  },
);

story(
  '[SYNC92] each character has its batch, and a recent version has the name that the whole history gives it',
  async ({ scene, ana, texts }) => {
    const { documentId } = ana.page;
    ana.page.write([{ from: 0, to: 1, insert: '' }]);
    await scene.type(ana, 60, 'Z');
    const reader = new LogReader(ana.runtime.replica);
    const whole = await readTimeline(reader, documentId, 0);
    const { text } = whole;
    expect(span(0, texts.length).map(count => whole.textAt(count + 1))).toEqual(texts);
    for (const index of span(0, text.length)) {
      const { replicaId, counter } = text.relativePosition(index, 1).id!;
      expect((await reader.authorAt(text, index))?.id).toBe(
        whole.moments().find(({ name, end }) => name === replicaId && counter < end)?.id,
      );
    }
    expect(await reader.authorAt(text, text.length)).toBeUndefined();
    const recent = await readTimeline(reader, documentId, await reader.startOfLast(2, documentId));
    expect(await readVersion(reader, recent, recent.moments().length - 3)).toEqual(
      whole.versionAt(whole.moments().length - 3),
    );
  },
  ['rest'],
);

story(
  '[READ1] the history of a page skips what was typed on others',
  async ({ scene, ana, shareRead }) => {
    const other = ana.runtime.documents.textOf('1'.repeat(32) as DocumentId);
    other.insertUntracked(0, 'other');
    await scene.type(ana, 60);
    await reopen(ana);
    const look = async () =>
      expect((await readTimeline(new LogReader(ana.runtime.replica), other.documentId, 0)).textAt(1)).toBe(
        'other',
      );
    expect(await shareRead(look)).toBeLessThan(0.4);
  },
  ['rest'],
);

story(
  '[READ1] a backup and an erasure stream the history, and report their progress',
  async ({ scene, ana, bo }) => {
    const { runtime } = ana;
    const text = ana.page.text();
    const delivered = vi.spyOn(DeliveryOrder.prototype, 'push');
    const { heldFrom } = runtime.replica.delivered;
    expect(await copyLog(runtime)).toMatchObject({ missing: 0, backup: { clock: runtime.replica.clock } });
    expect(runtime.replica.delivered.heldFrom).toBe(heldFrom);
    scene.isolate('Bo');
    await scene.type(bo, 3, '!');
    expect(await runtime.locks.eraseHistory('Ana')).toEqual({ ok: true });
    expect(runtime.locks.erasure?.progress).toBe(1);
    scene.isolate();
    await scene.settle(30_000);
    expect([ana.page.text(), bo.page.text()]).toEqual([`${text}!!!`, `${text}!!!`]);
    expect([ana, bo].map(({ runtime: { replica } }) => replica.delivered.length < 30)).toEqual([true, true]);
    expect(delivered.mock.calls.length).toBeLessThan(400);
    delivered.mockRestore();
  },
  ['rest'],
);
