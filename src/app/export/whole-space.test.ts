/** A random space shows the same after a backup and a restore, and after an export and an import. */
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { BlobReader, ZipReader } from '@zip.js/zip.js/lib/zip-core-custom.js';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { newDocumentId } from '../../base/ids.ts';
import { addDocument, removeDocument } from '../../workspace/model/catalogue.ts';
import { Delivery } from '../import/delivery.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { exportSpace } from './exports.ts';
import { decide, documentsOf, furnish, randomSpace, screensOf } from '../testing/random-space.ts';
import { attachedTo, withAttachments } from './with-attachments.ts';
import { blobOf } from './save-file.ts';

async function exported(session: TestSession, name: string, format: 'markdown' | 'json') {
  const documents = documentsOf(session);
  const file = await exportSpace(session, name || (documents[0]?.shown ?? ''), documents, format);
  const files = await attachedTo(session, undefined, format);
  const whole = withAttachments(session, file, files, new AbortController().signal, () => undefined);
  return { ...whole, blob: await blobOf(whole.content) };
}

async function imported(path: string, file: Blob): Promise<TestSession> {
  const session = await openSession();
  const { leftOut, end } = await new Delivery({
    session,
    files: [{ path, file }],
    onStage: () => undefined,
  }).run();
  expect([leftOut, end]).toEqual([[], 'whole']);
  decide(session);
  return session;
}

test.each(['markdown', 'json'] as const)('a space comes back from %s', { tags: 'slow' }, async format => {
  await fc.assert(
    fc.property(randomSpace, async space => {
      const first = await openSession();
      await furnish(first, space);
      const { name, blob } = await exported(first, space.name, format);
      expect(await screensOf(await imported(name, blob))).toEqual(await screensOf(first));
    }),
    { numRuns: 6, endOnFailure: true },
  );
});

test('an export with an attached file can be imported', async () => {
  const first = await openSession();
  await (await first.files()).add(new Blob(['minutes']), { name: 'May.txt' });
  const { name, blob } = await exported(first, 'Choir', 'markdown');
  const files = (await (await imported(name, blob)).files()).list();
  expect(files.map(file => file.name)).toEqual(['May.txt']);
  // Other programs compare each entry's header with the directory.
  for (const entry of await new ZipReader(new BlobReader(blob), { useWebWorkers: false }).getEntries())
    if (!entry.directory) expect((await entry.arrayBuffer()).byteLength).toBe(entry.uncompressedSize);
});

test('a space comes back from a backup', { tags: 'slow' }, async () => {
  await fc.assert(
    fc.property(randomSpace, async space => {
      const first = await openSession();
      await furnish(first, space);
      const backup = await first.storage.wholeSpace();
      const session = await openSession('', 9);
      session.setProfile({ name: 'Cy', colour: 2 });
      session.metBefore.set(first.deviceId, { profile: first.profile(), metMs: 0 });
      expect(await session.storage.importFile(await blobOf(backup!.file))).toMatchObject({ ok: true });
      decide(session);
      expect(await screensOf(session)).toEqual(await screensOf(first));
    }),
    { numRuns: 6, endOnFailure: true },
  );
});

test(
  'an exported board whose Markdown was edited comes back beside that text',
  { tags: 'rest' },
  async () => {
    const first = await openSession();
    const board = {
      name: 'Plan',
      parent: 0,
      content: { kind: 'board', columns: [{ name: 'Café', cards: [] }] },
    } as const;
    await furnish(first, {
      name: '',
      first: [],
      folders: [],
      files: [],
      documents: [structuredClone(board) as never],
    });
    const files = unzipSync(new Uint8Array(await (await exported(first, '', 'markdown')).blob.arrayBuffer()));
    files['Plan.md'] = strToU8(`${strFromU8(files['Plan.md']!)}- Rope\n`);
    const session = await imported('Space.zip', new Blob([zipSync(files)]));
    expect(documentsOf(session).map(({ kind }) => kind)).toEqual(['page', 'board', 'page']);
  },
);

test('a space that began with a board comes back without an empty page', { tags: 'rest' }, async () => {
  const first = await openSession();
  first.catalogue.transact(catalogue => {
    addDocument(catalogue, newDocumentId(new Uint8Array(16)), 'board', 'Plan');
    removeDocument(catalogue, first.firstPage, { name: 'Yoko', wallMs: 1 });
  });
  const { name, blob } = await exported(first, '', 'json');
  expect(await screensOf(await imported(name, blob))).toEqual(await screensOf(first));
});
