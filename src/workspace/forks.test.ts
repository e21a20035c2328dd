/** A profile was copied, and both copies add to the same documents, under the same ids. */
import { expect, test } from 'vitest';
import { VirtualDevice } from '../sim/year/device.ts';
import { openProgram, type Program } from '../sim/year/programs.ts';
import { VirtualWorld } from '../sim/year/world.ts';
import type { Workspace } from './workspace.ts';

function add(workspace: Workspace, name: string): void {
  const board = workspace.open('board', 'Jobs');
  const card = board.addCard('Open', { title: name, tags: [`${name}’s tag`], people: [`${name}’s person`] });
  board.updateCard(card, { note: `${name}’s note` });
  board.addComment(card, `${name}’s comment`);
  const poll = workspace.open('poll', 'Where?');
  poll.vote(poll.addAnswer(name));
  const tally = workspace.open('poll', 'Birds');
  tally.count(tally.addAnswer(name));
  workspace.open('bookings', 'Boats').addSlot(name);
  workspace.create('page', `${name}’s page`, { folder: [name] });
}

/** What belongs to the things that `add` has made with this name. */
function read(workspace: Workspace, name: string) {
  const isIt = ({ title }: { title: string }) => title === name;
  const card = workspace.open('board', 'Jobs').toJSON().columns[0]?.cards.find(isIt);
  const slot = workspace.open('bookings', 'Boats').toJSON().slots.find(isIt);
  return {
    tags: card?.tags,
    people: card?.people,
    note: card?.note,
    comments: card?.comments.map(({ text }) => text),
    votes: workspace.open('poll', 'Where?').toJSON().answers.find(isIt)?.count,
    count: workspace.open('poll', 'Birds').toJSON().answers.find(isIt)?.count,
    bookings: slot?.bookings.map(({ status }) => status),
    folder: workspace.list().find(({ title }) => title === `${name}’s page`)?.folder,
  };
}

test.each(['a fork', 'a fork and an erasure'])(
  '[SYNC55] cards, answers, slots and folders keep what belongs to them through %s',
  { tags: 'rest' },
  through => {
    const world = new VirtualWorld(1);
    const open = async (device: VirtualDevice, store = false): Promise<Program> => {
      const program = await openProgram(world, device, { store });
      await world.sleep(10_000);
      return program;
    };
    const close = async ({ space }: Program): Promise<void> => {
      await world.sleep(10_000);
      await space.close();
    };
    return world.run(async () => {
      const ana = await open(new VirtualDevice(world, 'Ana'), true);
      ana.workspace.create('board', 'Jobs', { columns: ['Open'] });
      ana.workspace.create('poll', 'Where?').setRules({ several: true });
      ana.workspace.create('poll', 'Birds').setRules({ by: 'tally' });
      ana.workspace.create('bookings', 'Boats');
      const bo = new VirtualDevice(world, 'Bo', ana.space.link);
      const earlier = await open(bo);
      earlier.workspace.open('board', 'Jobs').addCard('Open', { title: 'Before' });
      await close(earlier);
      const copy = new VirtualDevice(world, 'Copy of Bo');
      copy.copyProfile(bo);

      const original = await open(bo);
      add(original.workspace, 'Original');
      const linked = original.workspace.open('board', 'Jobs').addCard('Open', { title: 'Linked' });
      await close(original);
      // Ana knows only one branch.
      const board = ana.workspace.open('board', 'Jobs');
      board.addComment('Original', 'Ana’s comment');
      ana.space.page.set(`[Linked](peerloom:${board.id}#${linked})`);
      board.updateCard('Original', { note: 'Original’s note, and Ana’s' });
      ana.workspace.open('poll', 'Where?').vote('Original');
      const sheet = ana.workspace.open('bookings', 'Boats');
      expect(await sheet.book('Original')).toMatchObject({ status: 'confirmed' });

      copy.isProbe = true;
      const apart = await open(copy);
      add(apart.workspace, 'Copy');
      await close(apart);
      const expected = [read(ana.workspace, 'Original'), read(apart.workspace, 'Copy')];
      expect(expected).toMatchObject([
        { tags: ['Original’s tag'], votes: 2, count: 1, bookings: ['confirmed'], folder: ['Original'] },
        { note: 'Copy’s note', comments: ['Copy’s comment'], votes: 1, people: ['Copy’s person'] },
      ]);

      copy.isProbe = false;
      await close(await open(copy));
      expect(ana.space.internals.runtime.replica.forkedDevices.size).toBe(1);
      board.updateCard('Linked', { title: 'Renamed' });
      const renamed = board.toJSON().columns[0]?.cards.find(({ title }) => title === 'Renamed');
      expect(renamed?.id).not.toBe(linked);
      expect(ana.space.page.toString()).toBe(`[Renamed](peerloom:${board.id}#${renamed!.id})`);
      if (through.includes('erasure')) {
        expect(await ana.space.locks.eraseHistory('Ana')).toMatchObject({ ok: true });
        await world.sleep(10_000);
      }
      const again = await open(bo);
      for (const { workspace } of [ana, again])
        expect([read(workspace, 'Original'), read(workspace, 'Copy')]).toEqual(expected);
      const his = again.workspace.open('bookings', 'Boats');
      expect(await his.book('Original')).toMatchObject({ status: 'taken' });
      expect(await his.book('Copy')).toMatchObject({ status: 'confirmed' });
    });
  },
);
