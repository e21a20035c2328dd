import { TestNetwork } from 'peerloom/testing';
import * as one from './version-1.ts';
import * as two from './version-2.ts';

const network = new TestNetwork();
{
  await using ana = await network.open('ana');
  await using bo = await network.open('bo');
  ana.presence.set({ name: 'Ana' });
  const [hers, his] = [two.sitesOf(ana), one.sitesOf(bo)]; // Bo has not updated
  const barn = his.add({ name: 'Barn', notes: 'Roof leaks.', rooms: 2 });
  const yard = his.add({ name: 'Yard', notes: '', rooms: 0 });
  bo.document('crew').list('tools').push('Ladder', 'Saw');
  await network.sync(ana, bo);

  console.log(hers.toJSON().length, hers.invalid()[0]?.id === yard); // 1 true
  hers.update(yard, { rooms: 1 });
  console.log(hers.get(yard)?.title, hers.get(yard)?.urgent); // Yard false

  network.partition(['ana'], ['bo']);
  hers.update(barn, { title: 'Old barn', notes: 'Urgent: Roof leaks.', urgent: true });
  his.update(barn, { notes: 'Roof leaks. Gutter is fine.' });
  for (const space of [ana, bo]) two.toolsOf(space);
  network.heal();
  await network.sync(ana, bo);
  console.log(his.get(barn)?.name, '/', his.get(barn)?.notes); // Old barn / Urgent: Roof leaks. Gutter is fine.
  console.log(two.toolsOf(ana).toJSON().length); // 2

  const renaming = (await hers.history(barn)).findLast(({ fields }) => 'title' in fields);
  if (renaming !== undefined) {
    const { author, fields, version } = renaming;
    console.log(author?.name, fields.title?.from, '→', fields.title?.to); // Ana Barn → Old barn
    console.log((await hers.at(barn, version))?.notes); // Urgent: Roof leaks.
  }
}
await network.close();
