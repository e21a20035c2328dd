import { openSpace } from 'peerloom/space';

// The first run begins the space of this name, and later ones open it.
// No signaling server is named, so nobody is met: the folder keeps what is written.
const space = await openSpace({ folder: 'data', name: 'home' });
const todo = space.document<{ items: { id: string; title: string; done: boolean }[] }>('todo');
const items = todo.collection('items');
if (items.toJSON().length === 0) items.add({ title: 'milk', done: false });
const left = items.toJSON().filter(({ done }) => !done);
console.log(`To do: ${left.map(({ title }) => title).join(', ')}`); // To do: milk
await space.close();
