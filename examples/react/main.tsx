import { memo } from 'react';
import { createRoot } from 'react-dom/client';
import { useDocument, usePresence, useStatus, useStore } from 'peerloom/react';
import { openSpace } from 'peerloom/space';

type Item = { id: string; title: string; done: boolean };

const query = new URLSearchParams(location.search);
const me = query.get('name') ?? 'Someone';
const signaling = [query.get('signaling') ?? 'ws://localhost:8080/signal'];
const space = await openSpace({
  signaling,
  store: true,
  instance: 'main',
  ...(location.hash ? { link: location.hash } : { name: 'shopping' }),
});
// Whoever is given this address has the same list.
location.hash = new URL(space.link).hash;
space.presence.set({ name: me });
const shopping = space.document<{ items: Item[] }>('shopping');
const list = shopping.collection('items');

function add(form: FormData) {
  const title = form.get('title');
  if (typeof title === 'string') list.add({ title, done: false });
}

/** Of all who claim an item, exactly one gets it. */
function claim({ id }: Item) {
  void space.store.transact(tx => {
    if (tx.get(`owner/${id}`) === undefined) tx.put(`owner/${id}`, me);
  });
}

// An unchanged item is the same object, so only a changed row is rendered again.
const Row = memo(function Row({ item, owner }: { item: Item; owner: string | undefined }) {
  const toggle = () => list.update(item.id, { done: !item.done });
  return (
    <li>
      <label>
        <input type="checkbox" checked={item.done} onChange={toggle} /> {item.title}
      </label>{' '}
      {owner === undefined ? <button onClick={() => claim(item)}>Claim</button> : `${owner} brings it`}
    </li>
  );
});

function App() {
  const { items = [] } = useDocument(shopping);
  const owners = useStore<string>(space, 'owner/');
  const others = usePresence(space).map(({ name }) => name);
  const { synced } = useStatus(space);
  return (
    <main>
      <form action={add}>
        <input name="title" aria-label="Item" required /> <button>Add</button>
      </form>
      <button disabled={!shopping.canUndo} onClick={() => shopping.undo()}>
        Undo
      </button>
      <ul>
        {items.map(item => (
          <Row key={item.id} item={item} owner={owners?.get(`owner/${item.id}`)} />
        ))}
      </ul>
      <output>{synced ? `Here: ${[me, ...others].join(', ')}` : 'Catching up'}</output>
    </main>
  );
}

createRoot(document.getElementById('app') ?? document.body).render(<App />);
