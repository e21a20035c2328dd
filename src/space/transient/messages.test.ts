import { expect, test } from 'vitest';
import { SpaceClosed, type Space } from '../node.ts';
import { soon, useSpaces } from '../spaces.testing.ts';

const { open } = useSpaces();

function inboxOf(space: Space): unknown[] {
  const inbox: unknown[] = [];
  space.messages.subscribe('chat', (value, from) =>
    inbox.push([space.presence.others().find(({ id }) => id === from)?.name, value]),
  );
  return inbox;
}

test('a newcomer sees the presence state of others, and messages reach one peer or all', async () => {
  const ana = await open('ana', { store: false });
  ana.presence.set({ name: 'Ana' });
  ana.presence.setState({ pointer: [1, 2] });
  expect(ana.messages.send('chat', 'nobody is here')).toEqual([]);
  const bo = await open('bo', { link: ana.link, store: false });
  const cy = await open('cy', { link: ana.link, store: false });
  bo.presence.setState('bo');
  cy.presence.setState('cy');
  const anaAt = (space: Space) => space.presence.others().find(({ name }) => name === 'Ana');
  const idOf = (wanted: string) => ana.presence.others().find(({ state }) => state === wanted)?.id;
  const pointer = { pointer: [1, 2] };
  await expect.poll(() => [anaAt(bo)?.state, anaAt(cy)?.state], soon).toEqual([pointer, pointer]);
  await expect.poll(() => idOf('bo') !== undefined && idOf('cy') !== undefined, soon).toBe(true);
  expect(anaAt(bo)?.state).toBe(anaAt(bo)?.state);

  const inboxes = [ana, bo, cy].map(inboxOf);
  const to = idOf('bo') ?? expect.unreachable();
  expect(ana.messages.send('chat', Uint8Array.of(7), { to })).toEqual([to]);
  ana.messages.send('other topic', 1);
  expect(ana.messages.send('chat', 'all')).toHaveLength(2);
  const [one, all] = [
    ['Ana', Uint8Array.of(7)],
    ['Ana', 'all'],
  ];
  await expect.poll(() => inboxes, soon).toEqual([[], [one, all], [all]]);

  ana.presence.setState(undefined);
  await expect.poll(() => Object.keys(anaAt(bo) ?? {}), soon).toEqual(['id', 'name', 'colour', 'away']);
  await cy.close();
  await expect.poll(() => idOf('cy'), soon).toBeUndefined();
  expect(() => cy.messages.send('chat', 1)).toThrow(SpaceClosed);
}, 120_000);
