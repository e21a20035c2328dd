/** Takeovers as programs meet them, in Node. The scenario `takeovers` has the interleavings. */
import { cp } from 'node:fs/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Space } from '../node.ts';
import { makeAdmin, soon, useSpaces } from '../spaces.testing.ts';

const { open, folderOf } = useSpaces();
const stateIs = ({ store }: Space, state: string) =>
  vi.waitFor(() => expect(store.status.state).toBe(state), soon);
const withoutIds = (conflicts: readonly object[]) =>
  conflicts.map(conflict => ({ ...conflict, id: undefined }));
function warnings() {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
  onTestFinished(() => warn.mockRestore());
  return warn;
}

test(
  '[AGREE41] [STORE16] only an admin takes over, and all can list what that has undone',
  { tags: 'rest' },
  async () => {
    const warn = warnings();
    let ana = await open('ana');
    const { link } = ana;
    const bo = await open('bo', { link });
    await bo.store.transact(tx => ['kept', 'deleted', 'both'].forEach(key => tx.put(key, 0)));
    await makeAdmin(ana, bo);
    await ana.close();
    // A third device would have made three voters.
    const cy = await open('cy', { link });
    ana = await open('ana', { link, signaling: [] });
    await ana.store.transact(tx => {
      tx.put('both', 'Ana');
      tx.put('hers', 50);
      tx.delete('deleted');
      tx.publish('mail', 'paid');
    });
    const [byEditor, byAdmin] = await Promise.all([
      open('dov', { link, signaling: [] }).then(({ store }) => store.takeOver()),
      bo.store.takeOver(),
    ]);
    expect([byEditor, byAdmin]).toEqual([{ ok: false, reason: 'not-admin' }, { ok: true }]);
    await bo.store.transact(tx => tx.put('both', 'Bo'));
    const notified = vi.fn();
    cy.store.onStatus(({ conflicts }) => notified(conflicts));
    await ana.close();
    ana = await open('ana', { link });
    await vi.waitFor(() => expect(notified).toHaveBeenLastCalledWith(4), soon);
    expect(warn).toHaveBeenCalledWith(expect.stringContaining('store.conflicts()'));
    const conflicts = await ana.store.conflicts();
    expect(withoutIds(conflicts)).toEqual([
      { kind: 'key', key: 'both', lost: 'Ana', value: 'Bo' },
      { kind: 'key', key: 'deleted', lost: undefined, value: 0 },
      { kind: 'key', key: 'hers', lost: 50, value: undefined },
      { kind: 'message', key: 'mail', lost: 'paid', value: undefined },
    ]);
    expect(Object.fromEntries(await ana.store.list())).toEqual({ kept: 0, deleted: 0, both: 'Bo' });
    await expect(bo.store.dismissConflicts(['both'] as never)).rejects.toThrow('a list from conflicts()');
    await bo.store.dismissConflicts(conflicts);
    expect(await cy.store.conflicts()).toEqual([]);
  },
);

test(
  '[AGREE32] [AGREE43] a restored folder makes itself the admin, and its empty store gives way to the real one',
  { tags: 'rest' },
  async () => {
    warnings();
    let ana = await open('ana');
    const { link } = ana;
    const bo = await open('bo', { link, store: false });
    bo.presence.set({ name: 'Bo' });
    bo.document('notes').text('body').insert(0, 'Bo was here');
    await bo.whenDelivered();
    await bo.close();
    await cp(folderOf('bo'), folderOf('restored'), { recursive: true });
    await ana.store.transact(tx => tx.put('deposit', 50));
    await ana.close();

    // The mark outlives an opening.
    await (await open('restored', { link, store: false })).close();
    const restored = await open('restored', { link, autoReopen: true });
    expect(await restored.store.takeOver()).toEqual({ ok: true });
    await restored.store.transact(tx => tx.put('meanwhile', 1));
    ana = await open('ana', { link, autoReopen: true });
    await vi.waitFor(() => expect(ana.locks.state.offer).toBeDefined(), soon);
    expect(await ana.store.get('deposit')).toBe(50);
    const seen: unknown[] = [];
    ana.store.watch('deposit', entries => seen.push(entries.get('deposit')));
    ana.locks.answer(true);
    await vi.waitFor(() => expect(restored.store.status.conflicts).toBe(1), soon);
    await stateIs(ana, 'ready');
    expect(Object.fromEntries(await restored.store.list())).toEqual({ deposit: 50 });
    expect(await ana.store.conflicts()).toMatchObject([{ key: 'meanwhile', lost: 1, value: undefined }]);
    expect(new Set(seen)).toEqual(new Set([50]));
  },
);
