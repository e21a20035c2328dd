/** Opening from a checkpoint, with the settings that ship. The rules are in SPEC.md. */
import { expect, test, vi } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { documentEngine } from '../../replica/documents/document-engine.ts';
import type { VirtualDevice } from '../../sim/year/device.ts';
import { reopen, Scene } from './scene.testing.ts';

const typed = 'a'.repeat(140);
const idOf = (n: number) => n.toString(16).padStart(32, 'd') as DocumentId;
const titleOf = ({ runtime }: VirtualDevice, n: number) =>
  runtime.replica.document(idOf(n)).root.get('title');
const setTitle = ({ runtime }: VirtualDevice, n: number, title: string) =>
  runtime.driver.transact(idOf(n), ({ root }) => void root.set('title', title));
const isResumed = ({ runtime }: VirtualDevice) => runtime.replica.batchLog.delivered.heldFrom > 0;

/** Ana has typed 140 keys, and has titled 20 documents. */
function story(name: string, run: (scene: Scene, ana: VirtualDevice) => Promise<void>): void {
  test(name, { timeout: 60_000 }, () => {
    const scene = new Scene();
    return scene.world
      .run(async () => {
        await scene.ana.open();
        for (let n = 0; n < 20; n++) setTitle(scene.ana, n, `Title ${String(n)}.`);
        await scene.type(scene.ana, typed.length);
        await scene.settle(5000);
        await run(scene, scene.ana);
      })
      .finally(() => vi.restoreAllMocks());
  });
}

/** Changes the checkpoint of a closed device, and gives it a valid checksum. */
async function tamper({ store }: VirtualDevice, change: (state: Buffer) => void): Promise<void> {
  const { snapshot } = await store.resume();
  const state = Buffer.from(snapshot!.state);
  change(state);
  await store.commit({ snapshot: { ...snapshot!, state: new Uint8Array(state) }, durability: 'strict' });
}

story('[PACK6] a short log opens from a checkpoint, with what has come since', async (scene, ana) => {
  await scene.type(ana, 3, 'b');
  await ana.crash();
  await ana.open();
  expect([isResumed(ana), ana.page.text()]).toEqual([true, `${typed}bbb`]);
});

story('[PACK6] a few large batches get a checkpoint too, in a strict transaction', async (scene, ana) => {
  const durabilities: string[] = [];
  ana.disk.onCommit = ({ snapshot, durability }) => {
    if (snapshot) durabilities.push(durability);
  };
  ana.append('x'.repeat(100_000));
  await scene.settle(5000);
  expect(durabilities).toEqual(['strict']);
});

for (const [what, version] of [
  ['the snapshot of an earlier version', 1],
  ['a checkpoint of an unknown version', 99],
] as const)
  story(`[PACK6] ${what} is replaced by a replay`, async (_, ana) => {
    await ana.runtime.close();
    await tamper(ana, state => void (state[0] = version));
    await ana.open();
    expect([isResumed(ana), ana.page.text(), titleOf(ana, 3)]).toEqual([false, typed, 'Title 3.']);
  });

story('[SYNC22] a disk that refuses a checkpoint still stores later batches', async (scene, ana) => {
  const bo = await scene.join('Bo');
  await scene.type(bo, 40, 'b');
  await scene.settle(800);
  ana.disk.isFull = true;
  await scene.settle(4000);
  ana.disk.isFull = false;
  bo.append('c');
  await scene.settle(5000);
  expect(ana.runtime.replica.durableClock).toEqual(bo.runtime.replica.durableClock);
});

story('[PACK13] opening decodes only what is read or edited, also by others', async (scene, ana) => {
  const bo = await scene.join('Bo');
  await scene.settle(5000);
  await ana.runtime.close();
  const load = vi.spyOn(documentEngine, 'loadLazily');
  await ana.open();
  await scene.settle(5000);
  const own = load.mock.calls.length;
  expect(own).toBeLessThan(5);
  setTitle(bo, 4, 'Changed');
  await scene.settle(1000);
  expect(load).toHaveBeenCalledTimes(own + 1);
  expect([titleOf(ana, 3), titleOf(ana, 4)]).toEqual(['Title 3.', 'Changed']);
  await scene.type(ana, 40);
  await reopen(ana);
  expect([3, 4, 5].map(n => titleOf(ana, n))).toEqual(['Title 3.', 'Changed', 'Title 5.']);
});

story(
  '[PACK13] a document that somebody holds stays the same object, and follows edits',
  async (scene, ana) => {
    const bo = await scene.join('Bo');
    await reopen(ana);
    const held = ana.runtime.replica.document(idOf(2));
    await scene.settle(70_000);
    setTitle(bo, 2, 'Changed');
    await scene.settle(1000);
    expect(held.root.get('title')).toBe('Changed');
  },
);

const damages = {
  'its outline': (state: Buffer) => state.indexOf('\x05title', state.indexOf(Buffer.from(idOf(3), 'hex'))),
  'a value': (state: Buffer) => state.indexOf('Title 3.'),
};
for (const [part, find] of Object.entries(damages))
  for (const user of ['a reader', 'a peer’s edit'])
    story(`[PACK13] a document is replayed if ${user} finds ${part} malformed`, async (scene, ana) => {
      const bo = await scene.join('Bo');
      await scene.settle(5000);
      await ana.runtime.close();
      await tamper(ana, state => void (state[find(state)] = 0xff));
      await ana.open();
      ana.append('b');
      if (user === 'a reader') expect(() => titleOf(ana, 3)).toThrow('rebuilt from the history');
      else setTitle(bo, 3, 'Changed');
      await scene.settle(5000);
      expect([titleOf(ana, 3), ana.page.text()]).toEqual([titleOf(bo, 3), `${typed}b`]);
      await reopen(ana);
      expect(titleOf(ana, 3)).toBe(titleOf(bo, 3));
    });
