/** A collection passes through a tab that knows nothing of collections. */
import { createSignalingServer } from '../../signaling-server/server.ts';
import { openSpace } from '../../src/space/node.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';
import { releasedPath } from './unpack.ts';

test('a tab of 1.4.0 carries a collection between two programs that never meet, and loses nothing @rest', async ({
  context,
}, info) => {
  const server = await createSignalingServer({
    distDir: releasedPath('ff654d2c', 'app'),
    host: 'localhost',
    port: 0,
  });
  const address = `localhost:${String(server.port)}`;
  try {
    const tab = await Writer.open(context, `http://${address}`, 'Cy');
    await tab.type('Minutes.');
    const link = await tab.shareLink();
    const open = (name: string) =>
      openSpace({ folder: info.outputPath(name), link, signaling: [`ws://${address}/signal`] });
    /** Edits what it had when it left, and then meets the tab. */
    const visit = async (name: string, edit: (notes: ReturnType<typeof notesIn>) => unknown) => {
      const space = await open(name);
      try {
        edit(notesIn(space));
        await space.whenSynced();
        await space.whenDelivered();
        expect(space.page.toString()).toBe('Minutes.');
        return notesIn(space).toJSON();
      } finally {
        await space.close();
      }
    };
    const notesIn = (space: Awaited<ReturnType<typeof open>>) =>
      space.document('board').collection('notes', { texts: ['body'] });
    const added = await visit('ana', notes => [
      notes.add({ body: 'Paint', x: 1 }),
      notes.add({ body: 'Rope', x: 2 }),
    ]);
    const [paint = '', rope = ''] = added.map(({ id }) => id);
    expect(await visit('bo', () => undefined)).toEqual(added);
    await visit('ana', notes => [notes.delete(rope), notes.update(paint, { body: 'Red paint' })]);
    await visit('bo', notes => [notes.update(rope, { x: 40 }), notes.update(paint, { x: 3 })]);
    await tab.page.reload();
    await tab.ready();
    for (const name of ['ana', 'bo', 'newcomer'])
      expect(await visit(name, () => undefined)).toEqual([{ id: paint, body: 'Red paint', x: 3 }]);
  } finally {
    await server.close();
  }
});
