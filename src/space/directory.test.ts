/** A folder finds its spaces again without a saved link. */
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { deleteSpace, listSpaces, type OpenOptions } from './node.ts';
import { useSpaces } from './spaces.testing.ts';

const spaces = useSpaces();
const open = (options: Partial<OpenOptions> = {}) => spaces.open('ana', { store: false, ...options });
const listed = async () => (await listSpaces({ folder: spaces.folderOf('ana') })).map(({ link }) => link);

test('a name opens one space, with its data and the name of its user, until the space is deleted', async () => {
  const folder = spaces.folderOf('ana');
  expect(await listed()).toEqual([]);
  const [first, unnamed] = [await open({ name: '../Club' }), await open()];
  first.document('d').list('l').push('milk');
  first.presence.set({ name: 'Ana' });
  expect((await listed()).sort()).toEqual([first.link, unnamed.link].sort());
  await expect(open({ name: '../Club' })).rejects.toMatchObject({ reason: 'busy' });
  await Promise.all([first.close(), unnamed.close()]);
  await expect(open({ name: '../Club', link: unnamed.link })).rejects.toThrow('belongs to another space');

  const again = await open({ name: '../Club' });
  expect([again.link, again.document('d').toJSON(), again.presence.own.name]).toEqual([
    first.link,
    { l: ['milk'] },
    'Ana',
  ]);
  await again.close();
  for (const file of await readdir(join(folder, 'links')))
    if (process.platform !== 'win32') expect((await stat(join(folder, 'links', file))).mode & 0o077).toBe(0);
  await deleteSpace({ link: first.link, folder });
  expect(await listed()).toEqual([unnamed.link]);
  await (await open({ name: '../Club', link: unnamed.link })).close();
  expect((await open({ name: '../Club' })).link).toBe(unnamed.link);
});

test('openings of a new name at once begin one space', { tags: 'rest' }, async () => {
  const outcomes = await Promise.allSettled([1, 2, 3].map(() => open({ name: 'club' })));
  const opened = outcomes.flatMap(outcome => (outcome.status === 'fulfilled' ? [outcome.value.link] : []));
  expect(opened).toHaveLength(1);
  expect(await listed()).toEqual(opened);
});
