import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { openSpace } from 'peerloom/space';

// Without a link a new space begins, so the first run saves its link for the next.
const saved = existsSync('copy/link') ? { link: readFileSync('copy/link', 'utf8') } : {};
// No signaling server is named, so nobody is met: the folder keeps what is written.
const space = await openSpace({ folder: 'copy', autoReopen: true, ...saved });
writeFileSync('copy/link', space.link, { mode: 0o600 });
const todo = space.document<{ items: { id: string; title: string; done: boolean }[] }>('todo');
const items = todo.collection('items');
if (items.toJSON().length === 0) items.add({ title: 'milk', done: false });
const left = items.toJSON().filter(({ done }) => !done);
console.log(`To do: ${left.map(({ title }) => title).join(', ')}`); // To do: milk
await space.close();
