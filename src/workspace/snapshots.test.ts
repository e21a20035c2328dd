import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { share } from '../../scripts/commit.mjs';
import { SeededRandom } from '../base/random.ts';
import type { DocumentId } from '../base/ids.ts';
import { Tree } from '../crdt/tree/tree.ts';
import type { Space } from '../space/space.ts';
import { TestNetwork } from '../space/testing.ts';
import { expectShared } from '../space/values/identity.testing.ts';
import { openWorkspace, WorkspaceError, type Workspace } from './index.ts';
import { nodeOf } from './model/edits.ts';
import { pollTree } from './model/poll.ts';

let network: TestNetwork;
beforeEach(() => void (network = new TestNetwork()));
afterEach(async () => {
  vi.restoreAllMocks();
  await network.close();
});

const timeOf = (hour: number) => ({
  start: new Date(Date.UTC(2040, 0, 1, hour)).toISOString(),
  end: new Date(Date.UTC(2040, 0, 1, hour + 1)).toISOString(),
  timeZone: 'UTC',
});

const handlesOf = (workspace: Workspace) => ({
  board: workspace.open('board', 'Board'),
  poll: workspace.open('poll', 'Poll'),
  sheet: workspace.open('bookings', 'Sheet'),
});
function snapshotsOf(workspace: Workspace): readonly unknown[] {
  const { board, poll, sheet } = handlesOf(workspace);
  return [workspace.list(), board.toJSON(), poll.toJSON(), sheet.toJSON()];
}

/** Items are named by id or by title. Titles repeat, so that some are ambiguous. */
async function edit(workspace: Workspace, random: SeededRandom): Promise<void> {
  const { board, poll, sheet } = handlesOf(workspace);
  const word = (): string => `Word ${String(random.below(12))}`;
  const some = (items: readonly { id: string; title: string }[]): string =>
    items[random.below(items.length + 1)]?.[random.below(3) === 0 ? 'title' : 'id'] ?? 'nothing';
  const { columns } = board.toJSON();
  const [column, card] = [some(columns), some(columns.flatMap(({ cards }) => cards))];
  const [answer, slot] = [some(poll.toJSON().answers), some(sheet.toJSON().slots)];
  const page = () => workspace.open('page', some(workspace.list().filter(({ kind }) => kind === 'page')));
  const edits: (() => unknown)[] = [
    () =>
      workspace.create('page', random.below(2) ? word() : '', {
        folder: [word(), word()].slice(random.below(3)),
      }),
    () => page().rename(random.below(2) ? word() : ''),
    () => page().text.insert(0, `${word()}\n`),
    () => page().delete(),
    () => board.addColumn(word()),
    () => board.moveColumn(column, random.below(3)),
    () => random.below(3) === 0 && board.deleteColumn(column),
    () => board.addCard(column, { title: word(), tags: [word()], people: [word()] }),
    () => board.addCard(column, { title: word(), note: word() }),
    () => board.updateCard(card, { title: word(), done: random.below(2) === 0 }),
    () => board.updateCard(card, { tags: [word(), word()], people: [word()] }),
    () => board.updateCard(card, { note: word() }),
    () => board.moveCard(card, column, random.below(3)),
    () => board.addComment(card, word()),
    () => board.deleteCard(card),
    () => poll.addAnswer(word()),
    () => poll.addAnswer('', timeOf(random.below(4))),
    () => poll.vote(answer, random.below(4) ? 'yes' : null),
    () => poll.toJSON().answers.some(({ id, time }) => id === answer && time) && poll.vote(answer, 'maybe'),
    () => poll.count(answer),
    () => poll.setRules({ by: random.below(3) ? 'votes' : 'tally', several: random.below(2) === 0 }),
    () => poll.renameAnswer(answer, word()),
    () => poll.deleteAnswer(answer),
    () => sheet.addSlot(word()),
    () => sheet.addSlot('', { time: timeOf(random.below(4)) }),
    () => sheet.request(slot),
    () => sheet.renameSlot(slot, word()),
    () => sheet.deleteSlot(slot),
  ];
  try {
    await edits[random.below(edits.length)]?.();
  } catch (error) {
    if (!(error instanceof WorkspaceError)) throw error;
  }
}

const workspaceOf = (space: Space) => openWorkspace(space, { repair: false });
const withoutOwner = (snapshot: unknown): unknown =>
  JSON.parse(JSON.stringify(snapshot, (key, value: unknown) => (key === 'mine' ? undefined : value)));

test(
  'after any edits, local or remote, patched snapshots equal fresh ones, share the rest, and reach subscribers',
  { tags: 'rest' },
  async () => {
    const random = new SeededRandom('snapshots');
    const spaces = [await network.open('Ana'), await network.open('Bo')];
    const workspaces = await Promise.all(spaces.map(workspaceOf));
    workspaces[0]!.create('board', 'Board');
    workspaces[0]!.create('poll', 'Poll');
    workspaces[0]!.create('bookings', 'Sheet');
    await network.sync(...spaces);
    const last = workspaces.map(snapshotsOf);
    const told = workspaces.map(workspace => {
      const snapshots = [...snapshotsOf(workspace)];
      for (const [at, one] of [workspace, ...Object.values(handlesOf(workspace))].entries())
        one.subscribe((snapshot: unknown) => (snapshots[at] = snapshot));
      return snapshots;
    });
    const check = (who: number): void => {
      const snapshots = snapshotsOf(workspaces[who]!);
      for (const [at, snapshot] of snapshots.entries()) {
        expectShared(last[who]![at], snapshot);
        expect(told[who]![at]).toBe(snapshot);
      }
      last[who] = snapshots;
    };
    for (let round = 0; round < share(30); round++) {
      network.partition(['Ana']);
      for (let n = 0; n < 20; n++) {
        const who = random.below(2);
        await edit(workspaces[who]!, random);
        check(who);
      }
      network.heal();
      // It reads everything for the first time.
      const third = await network.open('Cy');
      await network.sync(...spaces, third);
      const fresh = withoutOwner(snapshotsOf(await workspaceOf(third)));
      await third.close();
      last.splice(0, 2, ...workspaces.map(snapshotsOf));
      expect(last.map(withoutOwner)).toEqual([fresh, fresh]);
      for (const who of [0, 1]) check(who);
    }
  },
);

test(
  'snapshots go on after an erasure has replaced the documents, and equal those after reopening',
  { tags: 'rest' },
  async () => {
    const random = new SeededRandom('erasure');
    const space = await network.open('Ana');
    const workspace = await workspaceOf(space);
    workspace.create('board', 'Board');
    workspace.create('poll', 'Poll');
    workspace.create('bookings', 'Sheet');
    for (let n = 0; n < 100; n++) await edit(workspace, random);
    const [list, board, poll] = snapshotsOf(workspace);
    const { replica } = space.runtime;
    expect(await space.locks.eraseHistory('Ana')).toEqual({ ok: true });
    await vi.waitFor(() => expect(space.runtime.replica === replica).toBe(false));
    for (const [at, before] of [list, board, poll].entries()) expect(snapshotsOf(workspace)[at]).toBe(before);
    for (let n = 0; n < 100; n++) await edit(workspace, random);
    const last = snapshotsOf(workspace);
    await space.close();
    expect(snapshotsOf(await workspaceOf(await network.open('Ana')))).toEqual(last);
  },
);

test('an answer that is restored shows the votes that have changed while it was deleted', async () => {
  const [ana, bo] = [await network.open('Ana'), await network.open('Bo')];
  const poll = (await workspaceOf(ana)).create('poll', 'Poll');
  const answer = poll.addAnswer('Tea');
  await network.sync(ana, bo);
  const theirs = (await workspaceOf(bo)).open('poll', 'Poll');
  theirs.vote(answer);
  await network.sync(ana, bo);
  expect(poll.toJSON().answers).toMatchObject([{ count: 1 }]);
  poll.deleteAnswer(answer);
  theirs.vote(answer, null);
  await network.sync(ana, bo);
  expect(poll.toJSON().answers).toEqual([]);
  // As the app's list of deleted items does.
  ana.runtime.documents
    .valuesOf(poll.id as DocumentId)
    .transact(document => document.tree(pollTree).move(nodeOf(answer)!, { parent: 'root', index: 0 }));
  expect(poll.toJSON().answers).toMatchObject([{ count: 0, yes: [] }]);
});

test('a call and a snapshot read as many values of a large document as of a small one', async () => {
  const workspace = await workspaceOf(await network.open('Ana'));
  const readsAt = (size: number): number => {
    const [board, poll, sheet] = [
      workspace.create('board', ''),
      workspace.create('poll', ''),
      workspace.create('bookings', ''),
    ];
    for (let n = 0; n < size; n++) {
      const title = `Item ${String(n)}`;
      board.addCard('To do', { title, tags: ['tag'] });
      poll.addAnswer(title);
      sheet.addSlot(title);
    }
    const calls = (n: number): void => {
      const title = `Item ${String(n)}`;
      board.updateCard(title, { done: true, tags: [] });
      board.moveCard(title, 'Done');
      poll.renameAnswer(title, 'Renamed');
      poll.vote('Item 0', n % 2 ? 'yes' : null);
      sheet.renameSlot(title, 'Renamed');
      for (const handle of [board, poll, sheet]) handle.toJSON();
    };
    calls(2);
    const spy = vi.spyOn(Tree.prototype, 'get');
    calls(3);
    const reads = spy.mock.calls.length;
    spy.mockRestore();
    return reads;
  };
  expect(readsAt(100)).toBe(readsAt(10));
});
