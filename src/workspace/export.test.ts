/** Reading what the app wrote, and the examples. e2e/library/card-bot.spec.ts runs them beside the app. */
import { cp, readdir, readFile } from 'node:fs/promises';
import { join, sep } from 'node:path';
import { expect, test } from 'vitest';
import { releasedFragment, releasedPath } from '../../e2e/released/unpack.ts';
import { driveExample, root, runExample } from '../space/examples.testing.ts';
import { soon, useSpaces } from '../space/spaces.testing.ts';
import { openWorkspace } from './index.ts';

const { open, folderOf } = useSpaces();

test(
  'a reader exports a space that people wrote in the app, and no title leads out of the folder',
  { tags: 'slow' },
  async () => {
    await cp(releasedPath('c81ba9bf', 'always-on'), folderOf('copy'), { recursive: true });
    const link = releasedFragment('c81ba9bf', 'edit');
    const space = await open('copy', { link, store: false });
    (await openWorkspace(space)).create('page', '../up', { folder: ['..'] }).text.set('Inside');
    const readLink = space.locks.link('read')!;

    const out = folderOf('out');
    await runExample('export-space.ts', readLink, out);
    const files: Record<string, string> = {};
    for (const name of await readdir(out, { recursive: true }))
      if (/\.(?:md|csv)$/.test(name))
        files[name.replace(/ \w{8}\./, '.').replaceAll(sep, '/')] = await readFile(join(out, name), 'utf8');
    expect(files['__/___up.md']).toBe('Inside');
    expect(files['Ferry notes.md']).toContain('Bo brings the lanterns.');
    expect(files['Who brings what.csv']).toContain('To do,Long table cloth,The blue one. Bo irons it.');
    expect(files['Club/Which harbour_.md']).toMatch(/North: 1 [^]*South: 1 /);
    expect(files['Club/Boats/Boat and cabins.csv']).toMatch(/Ana,Confirmed[^]*Bo,Confirmed/);

    const reader = await openWorkspace(await open('reader', { link: readLink, store: false }));
    expect(() => reader.create('page', 'Mine')).toThrow('only for reading');
  },
);

test('the manual shows the bot as it is', async () => {
  const textOf = (path: string) => readFile(join(root, path), 'utf8');
  expect(await textOf('docs/workspace.md')).toContain(await textOf('examples/card-bot.ts'));
});

test('the bot follows its column through a renaming and a deletion', { tags: 'slow' }, async () => {
  const space = await open('ana', { store: false });
  const board = (await openWorkspace(space)).create('board', 'Jobs', { columns: ['To do', 'Done'] });
  await driveExample('card-bot.ts', [space.link, 'Jobs'], async ({ stdin }) => {
    async function add(expected: string): Promise<void> {
      await space.whenDelivered();
      stdin?.write('An alert\r\n');
      const counts = () => board.toJSON().columns.map(({ title, cards }) => `${title} ${cards.length}`);
      await expect.poll(counts, soon).toContain(expected);
    }
    await add('To do 1');
    board.renameColumn('To do', 'Inbox');
    await add('Inbox 2');
    board.deleteColumn('Inbox');
    await add('To do 1');
  });
});
