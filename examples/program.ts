import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { openSpace } from 'peerloom/space';

// Without a link a new space begins, so the first run saves its link for the next.
const saved = existsSync('copy/link') ? { link: readFileSync('copy/link', 'utf8') } : {};
// No signaling server is named, so nobody is met: the folder keeps what is written.
const space = await openSpace({ folder: 'copy', autoReopen: true, ...saved });
writeFileSync('copy/link', space.link, { mode: 0o600 });
const todo = space.document('todo');
todo.atomically(() => {
  todo.map('items').set('milk', false);
  todo.map('items').set('bread', true);
});
const items = todo.map('items');
const left = items.keys().filter(name => items.get(name) === false);
console.log(`To do: ${left.join(', ')}`); // To do: milk
await space.close();
