import { expect, onTestFinished, test } from 'vitest';
import { readOptions as readPeerOptions } from '../../headless/options.ts';
import { readOptions } from '../../signaling-server/options.mjs';
import { VirtualDevice } from '../sim/year/device.ts';
import { VirtualWorld } from '../sim/year/world.ts';
import { serversOf, SpaceClosed } from './node.ts';
import { soon, useSpaces } from './spaces.testing.ts';
import { Synced } from './synced.ts';
import { TestNetwork } from './testing.ts';

const { open, signaling } = useSpaces();

test(
  'newcomers are synced once they hold what the founder wrote, not when they meet each other',
  { tags: 'rest' },
  async () => {
    const first = await open('ana', { store: false });
    await first.whenSynced();
    first.document('d').map('m').set('milk', 1);
    const { link } = first;
    await first.close();
    const bo = await open('bo', { link, store: false });
    const cy = await open('cy', { link, store: false });
    await expect.poll(() => bo.status.copies, soon).toEqual({ holding: 2, known: 2 });
    expect([bo.status.synced, cy.status.synced]).toEqual([false, false]);
    const seen = bo.whenSynced().then(() => bo.document('d').map('m').get('milk'));
    const ana = await open('ana', { link, store: false });
    expect(await seen).toBe(1);
    await Promise.all([ana.close(), cy.close()]);
    await expect.poll(() => bo.status.synced, soon).toBe(false);
    await expect(bo.whenSynced({ signal: AbortSignal.abort(new Error('enough')) })).rejects.toThrow('enough');
    await Promise.all([expect(bo.whenSynced()).rejects.toThrow(SpaceClosed), bo.close()]);
  },
);

test('a newcomer who gets the space through another is not synced by its first batch', async () => {
  const world = new VirtualWorld(1);
  await world.run(async () => {
    const ana = new VirtualDevice(world, 'Ana');
    const link = (await ana.open()).locks.shareLink();
    ana.append('milk');
    await ana.runtime.close();
    const bo = new VirtualDevice(world, 'Bo', link);
    const { driver, locks } = await bo.open();
    const synced = new Synced(driver, locks, new Map());
    const seen = new Set<string>();
    driver.subscribe(() => {
      if (synced.holds(driver.replica.status())) seen.add(bo.page.text());
    });
    await new VirtualDevice(world, 'Cy', link).open();
    await world.sleep(3000);
    const { mesh } = bo.runtime.platform.network;
    mesh.subscribe(event => {
      if (event.type === 'met') mesh.setLink(event.session, false);
    });
    await ana.open();
    await world.sleep(5000);
    expect([...seen]).toEqual(['milk']);
  });
});

test('the status keeps its identity until it changes, and signaling is off without servers', async () => {
  const space = await open('ana', { signaling: [], store: false });
  await space.token();
  const before = space.status;
  expect(before.signaling).toBe('off');
  expect(space.status).toBe(before);
  space.page.insert(0, 'a');
  expect([before.kept, space.status.kept]).toEqual([true, false]);
});

test('a link can point at another app, and still names its servers', async () => {
  const { link } = await open('ana', { appUrl: 'https://app.example/list?a=1#old', store: false });
  expect(link).toMatch(/^https:\/\/app\.example\/list\?a=1&via=[^#]+#[^#]{20,}$/);
  expect(serversOf(link)).toEqual(signaling());
});

test('errors name their cause', async () => {
  await expect(open('ana', { signaling: 'ws://a' as never })).rejects.toThrow('signaling must be an array');
  await expect(open('ana', { signaling: ['a'] })).rejects.toThrow('signaling[0] must be an address');
  const document = (await open('ana', { store: false })).document('d');
  expect(() => document.map('m').set('a', { note: undefined as never })).toThrow('under the key "note"');
  expect(() => document.counter('c').add(0.5)).toThrow('a whole number; got 0.5');
  expect(() => document.counter('c').add('1' as never)).toThrow('got string');
  document.counter('zero').add(0);
  expect(document.counter('zero').present).toBe(false);
  expect(() => document.map('m').set(7 as never, 1)).toThrow('a key must be a well-formed string');
  expect(() => document.list('l').delete(3)).toThrow('must be inside the list');
});

test('commands accept --flag=value, and name an unknown flag', () => {
  expect(readOptions(['--port=8081'], {})).toMatchObject({ value: { port: 8081 } });
  expect(JSON.stringify(readPeerOptions(['--data=x', '--nonsense'], {}))).toContain('is not an option');
});

test(
  'a folder that is opened with the link after an erasure is not synced before it shows its own unsent edits',
  { tags: 'rest', timeout: 120_000 },
  async () => {
    const devices = new TestNetwork();
    onTestFinished(() => devices.close());
    const [ana, bo] = [await devices.open('Ana'), await devices.open('Bo')];
    ana.document('d').list('items').push('sent');
    await devices.sync(ana, bo);
    devices.partition(['Bo']);
    bo.document('d').list('items').push('unsent');
    await bo.close();
    expect(await ana.locks.eraseHistory('Ana')).toEqual({ ok: true });
    await expect.poll(() => ana.link, { timeout: 60_000 }).not.toBe('');
    devices.heal();
    const again = await devices.open('Bo', { link: ana.link });
    await again.whenSynced();
    expect(again.document('d').list('items').toArray()).toEqual(['sent', 'unsent']);
  },
);
