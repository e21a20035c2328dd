import { expect, onTestFinished, test } from 'vitest';
import { SpaceClosed, type Space } from '../node.ts';
import { soon, useSpaces } from '../spaces.testing.ts';
import { TestNetwork } from '../testing.ts';
import { awarenessOf } from '../yjs.ts';

const { open } = useSpaces();

function inboxOf(space: Space): unknown[] {
  const inbox: unknown[] = [];
  space.messages.subscribe('chat', (value, from) =>
    inbox.push([space.presence.others().find(({ id }) => id === from)?.name, value]),
  );
  return inbox;
}

test(
  'a newcomer sees the presence state of others, and messages reach one peer or all',
  { tags: 'rest', timeout: 120_000 },
  async () => {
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
  },
);

test(
  'presence, awareness and messages reach members in a line, who have links only to the next',
  { tags: 'rest', timeout: 240_000 },
  async () => {
    const network = new TestNetwork();
    onTestFinished(() => network.close());
    const size = 4;
    const patience = { timeout: 20_000, interval: 250 };
    const spaces: Space[] = [];
    for (let at = 0; at < size; at++) {
      const space = await network.open(String(at));
      space.presence.setState(at);
      spaces.push(space);
    }
    const counts = (isWanted: (state: unknown) => boolean) =>
      new Set(spaces.map(({ presence }) => presence.others().filter(({ state }) => isWanted(state)).length));
    await expect.poll(() => counts(Number.isInteger), patience).toEqual(new Set([size - 1]));
    for (const [at, space] of spaces.entries())
      for (const { id, state } of space.presence.others())
        if (Math.abs(Number(state) - at) > 1) space.network.setLink(id, false);
    const [first, last] = [spaces[0]!, spaces.at(-1)!];
    const to = first.presence.others().find(({ state }) => state === size - 1)!.id;

    const rooms = spaces.map(awarenessOf);
    onTestFinished(() => rooms.forEach(room => room.destroy()));
    for (const { presence } of spaces) presence.setState({ moved: true });
    const aware = () => new Set(rooms.map(room => room.getStates().size));
    await expect
      .poll(() => counts(state => typeof state === 'object'), patience)
      .toEqual(new Set([size - 1]));
    await expect.poll(aware, patience).toEqual(new Set([size]));

    const inboxes = spaces.slice(1).map(inboxOf);
    expect(first.messages.send('chat', 'one', { to })).toEqual([to]);
    const all = Array.from({ length: 10 }, (_, n) => ['Someone', n] as const);
    for (const [, n] of all) expect(first.messages.send('chat', n)).toHaveLength(size - 1);
    await expect
      .poll(() => inboxes, soon)
      .toEqual([...inboxes.slice(1).map(() => all), [['Someone', 'one'], ...all]]);

    await last.close();
    rooms.pop()?.destroy();
    await expect.poll(aware, patience).toEqual(new Set([size - 1]));
  },
);

test(
  'presence, awareness and messages reach everyone in a space of 32',
  { tags: 'slow', timeout: 300_000 },
  async () => {
    const network = new TestNetwork();
    onTestFinished(() => network.close());
    const spaces: Space[] = [];
    for (let at = 0; at < 32; at++) spaces.push(await network.open(String(at)));
    const patient = { timeout: 120_000, interval: 1000 };
    const inboxes = spaces.map(inboxOf);
    const awareness = spaces.map(awarenessOf);
    for (const [at, space] of spaces.entries()) space.presence.setState({ at });
    const seenBy = (space: Space) =>
      space.presence.others().filter(({ state }) => state !== undefined).length;
    await expect.poll(() => Math.min(...spaces.map(seenBy)), patient).toBe(31);
    await expect.poll(() => Math.min(...awareness.map(one => one.getStates().size)), patient).toBe(32);
    // A message is lost with its link, so the overlay must have dropped its surplus links first.
    let before = '';
    const isSettled = () =>
      before ===
      (before = String(spaces.map(({ runtime }) => [...runtime.replica.links].map(({ linkId }) => linkId))));
    await expect.poll(isSettled, { ...patient, interval: 10_000 }).toBe(true);
    for (const space of spaces) expect(space.messages.send('chat', 'hello')).toHaveLength(31);
    await expect.poll(() => inboxes.map(({ length }) => length), patient).toEqual(spaces.map(() => 31));
  },
);
