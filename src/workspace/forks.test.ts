import { expect, test } from 'vitest';
import { VirtualDevice } from '../sim/year/device.ts';
import { openProgram, withPrograms } from '../sim/year/programs.ts';

test('[SYNC55] a program keeps using the ids of items that a fork has renamed', { tags: 'rest' }, () =>
  withPrograms(40, async (open, world) => {
    const ana = await open('Ana');
    const options = { store: true };
    const device = new VirtualDevice(world, 'Bo', ana.space.link);
    const bo = await openProgram(world, device, options);
    bo.space.document('notes').text('text').insert(0, 'Stem');
    await world.sleep(10_000);

    const copy = new VirtualDevice(world, 'Copy of Bo', ana.space.link);
    copy.copyProfile(device);
    copy.isProbe = true;
    const apart = await openProgram(world, copy, options);
    await world.sleep(15_000);
    apart.space.document('notes').text('text').insert(0, 'Apart');
    await world.sleep(5000);
    await apart.space.close();

    const board = bo.workspace.create('board', 'Sprint');
    const column = board.addColumn('Later');
    const card = board.addCard(column, { title: 'Order antennas' });
    const node = bo.space.document('notes').tree('outline').create({ parent: 'root', index: 0 });
    const poll = bo.workspace.create('poll', 'Lunch');
    const answer = poll.addAnswer('Soup');
    await world.sleep(5000);
    await bo.space.close();
    copy.isProbe = false;
    await openProgram(world, copy, options);
    await world.sleep(30_000);

    const sprint = ana.workspace.open('board', 'Sprint');
    const lunch = ana.workspace.open('poll', 'Lunch');
    const cards = () => sprint.toJSON().columns.flatMap(one => one.cards);
    expect(cards().map(({ id }) => id === card)).toEqual([false]);
    sprint.updateCard(card, { title: 'Order two antennas' });
    sprint.addCard(column, { title: 'Ask' });
    expect(cards().map(({ title }) => title)).toEqual(['Order two antennas', 'Ask']);
    lunch.renameAnswer(answer, 'Stew');
    expect(lunch.toJSON().answers).toMatchObject([{ title: 'Stew' }]);
    const outline = ana.space.document('notes').tree('outline');
    expect(outline.children()).not.toContainEqual(node);
    outline.set(node, 'title', 'Intro');
    outline.create({ parent: node, index: 0 });
    expect(outline.toJSON()).toMatchObject([{ values: { title: 'Intro' }, children: [{}] }]);
  }),
);
