/**
 * A cluster member's folder. LevelDB takes a damaged record at the end of its log for an interrupted
 * write, and drops it. A member would then forget what it has promised, so a file counts the commits.
 */
import { existsSync } from 'node:fs';
import { open, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { deserialize } from 'node:v8';
import { utf8 } from '../../base/bytes.ts';
import type { MemberStorage } from '../../storage/member-storage.ts';
import { openRecord, checksumRecord } from '../../storage/records.ts';
import { ignoreExpected } from '../runtime/failures.ts';
import { syncFolder, unlessMissing, writeDurably } from './durable-files.ts';
import { verifyLevelFiles } from './level-checksums.ts';
import type { LevelStore } from './level-store.ts';
import { noteOrigin, originOf } from './original.ts';

const witnessName = 'COMMITS';
/** Everything but the checksummed rows, whose keys begin with `g`. */
const legacyRanges = [
  { gte: utf8('a'), lt: utf8('g') },
  { gte: utf8('h'), lt: utf8('z') },
];

/** Undefined if it is open elsewhere. Rejects for a copy, which has forgotten later votes, unless it was `moved`. */
export async function openMemberStorage(
  dataDir: string,
  name: string,
  moved = false,
): Promise<MemberStorage | undefined> {
  const { LevelStore, StoreBusy } = await import('./level-store.ts');
  const folder = join(dataDir, 'clusters', name);
  if (!existsSync(join(folder, witnessName))) await verifyLevelFiles(folder);
  const store = await LevelStore.open(folder, undefined, 'reject').catch((error: unknown) => {
    if (error instanceof StoreBusy) return undefined;
    throw error;
  });
  if (store === undefined) return undefined;
  try {
    if (!moved && (await originOf(folder)) === 'copy')
      throw new Error(
        `${folder} is a copy, and may lack what this member has promised since. Replace the member; or pass moved: true if it was moved here and its original never runs again`,
      );
    // A new marker at each start and end also tells a backup that was written over these very files.
    await noteOrigin(folder);
    for (const parent of [dirname(folder), dataDir]) await syncFolder(parent);
    const witness = await openWitness(join(folder, witnessName));
    return {
      location: folder,
      store,
      witness,
      legacy: legacyRowsOf(store),
      close: () =>
        witness
          .close()
          // A full disk must not keep it from closing, and the next start makes up for it.
          .then(() => noteOrigin(folder).catch(ignoreExpected))
          .finally(() => store.closed()),
    };
  } catch (error) {
    await store.closed();
    throw error;
  }
}

async function openWitness(path: string) {
  const key = utf8(witnessName);
  const checksummed = (commits: number) =>
    checksumRecord('agreement', key, utf8(String(commits).padStart(16, '0')));
  const stored = await readFile(path).catch(unlessMissing);
  if (stored === undefined) await writeDurably(path, `${path}.new`, checksummed(0));
  const record = openRecord('agreement', key, stored ?? checksummed(0));
  if (!record.ok) throw new Error(`${path} is damaged: it fails its checksum`);
  const file = await open(path, 'r+');
  return {
    commits: Number(new TextDecoder().decode(record.value)),
    // In place and within one sector. It needs no sync: a power cut can only leave a lower count.
    async write(commits: number): Promise<void> {
      const bytes = checksummed(commits);
      await file.write(bytes, 0, bytes.length, 0);
    },
    close: () => file.close(),
  };
}

function legacyRowsOf(store: LevelStore): MemberStorage['legacy'] {
  return {
    async read() {
      const database = await store.opened();
      const rows = await Promise.all(legacyRanges.map(range => database.iterator(range).all()));
      return rows.flat().map(([key, value]) => [new TextDecoder().decode(key), deserialize(value)]);
    },
    async clear() {
      const database = await store.opened();
      for (const range of legacyRanges) {
        await database.clear(range);
        // By size, so that it also happens after a crash between these two steps.
        if ((await database.approximateSize(range.gte, range.lt)) > 2 ** 20)
          await database.compactRange(range.gte, range.lt);
      }
    },
  };
}
