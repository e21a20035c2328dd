// Adds a card for each line of its input: tail -f alerts.log | node card-bot.ts LINK BOARD COLUMN
import { createInterface } from 'node:readline';
import { openSpace, serversOf } from 'peerloom/space';
import { openWorkspace } from 'peerloom/workspace';

const [link, title, column = 'To do'] = process.argv.slice(2);
if (link === undefined || title === undefined) throw new Error('Usage: card-bot.ts LINK BOARD [COLUMN]');

const space = await openSpace({
  folder: 'bot-data',
  link,
  signaling: serversOf(link),
  mailbox: 'if-on',
});
space.presence.set({ name: 'Card bot' });
await space.whenSynced({ mailbox: true });
const board = (await openWorkspace(space)).open('board', title);
board.subscribe(({ columns }) => {
  console.log(columns.map(one => `${one.title}: ${String(one.cards.length)}`).join(', '));
});

// The id outlives a renaming. A column that is gone is added again.
function findColumn(id?: string): string {
  const { columns } = board.toJSON();
  const found =
    columns.find(one => one.id === id) ??
    columns.find(one => one.title.normalize() === column.normalize().trim());
  return found?.id ?? board.addColumn(column);
}
let columnId = findColumn();
for await (const line of createInterface({ input: process.stdin })) {
  if (line.trim() === '') continue;
  columnId = findColumn(columnId);
  board.addCard(columnId, { title: line.slice(0, 200), tags: ['bot'] });
}

await space.whenDelivered({ mailbox: true });
await space.close();
