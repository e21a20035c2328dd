/** Providers on spaces that follow a key change in place. */
import { expect, test, vi } from 'vitest';
import { Doc } from 'yjs';
import type { Space } from '../space.ts';
import { soon, useSpaces } from '../spaces.testing.ts';
import { PeerloomProvider } from './provider.ts';

const { open } = useSpaces();

function editor(space: Space, room: string) {
  const provider = new PeerloomProvider(room, new Doc(), { space });
  const events: string[] = [];
  for (const name of ['reopen', 'removed', 'error'] as const) provider.on(name, () => events.push(name));
  return { text: provider.doc.getText(), events };
}

test(
  'a Y.Doc continues unless it holds updates that a removal sets aside, and the removed device is notified',
  { tags: 'rest' },
  async () => {
    const options = { store: false, autoReopen: true };
    const ana = await open('ana', options);
    const [bo, eli] = [
      await open('bo', { ...options, link: ana.link }),
      await open('eli', { ...options, link: ana.link }),
    ];
    const [notes, draft, elis] = [editor(bo, 'notes'), editor(bo, 'draft'), editor(eli, 'draft')];
    notes.text.insert(0, 'one');
    await bo.whenDelivered({ devices: 2 });
    ana.network.setOnline(false);
    elis.text.insert(0, 'late');
    await eli.whenDelivered();
    expect(draft.text.toJSON()).toBe('late');
    await ana.locks.lock({ stay: [bo.runtime.replica.deviceId], name: 'Ana' });
    await vi.waitFor(() => expect(ana.locks.state.lock).toBeDefined(), soon);
    ana.network.setOnline(true);

    await vi.waitFor(
      () => expect([draft.events, elis.events]).toEqual([['reopen'], ['removed', 'error']]),
      soon,
    );
    expect(editor(bo, 'draft').text.toJSON()).toBe('');
    notes.text.insert(3, ', two');
    await bo.whenDelivered();
    expect([editor(ana, 'notes').text.toJSON(), notes.events]).toEqual(['one, two', []]);
  },
);
