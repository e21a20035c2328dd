/**
 * Detects whether a store is where it was made, or is a copy: its folder may have been copied, restored from
 * a backup or brought from another computer.
 *
 * In the Raft group, a copy must not act as the member that it was copied from. That member may be running
 * elsewhere, or have promised more since, and then one vote would count on two sides. Others can only notice
 * this once they have connected to both, which is too late. But a copy of a file is a new file. So the store
 * holds a marker file that records its own creation time (`birthtime`), and in a copied marker this no longer
 * matches.
 *
 * This does not work if a disk was copied as a whole, below its files, or if the system has no such time.
 * Then the two notice when they connect (AGREE18).
 */
import { open, readdir, readFile, rename, rm, stat } from 'node:fs/promises';
import { hostname } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { equalBytes } from '../../base/bytes.ts';
import { nonceBytes } from '../../replica/raft-group/epoch-record.ts';
import { renewMemberState, restoredStoreKey } from '../../replica/raft-group/rows.ts';
import type { StoredSpace } from '../../storage/store.ts';
import { isOutOfRoom, unlessMissing, writeDurably } from './durable-files.ts';
import type { LevelStore } from './level-store.ts';

/** In the store's folder, where LevelDB leaves foreign names alone. */
const noteName = 'MADE-HERE';

export type Origin =
  | 'original'
  | 'copy'
  /** There is no marker, or it comes from a computer with another name. */
  | 'unknown';

export async function originOf(folder: string): Promise<Origin> {
  const note = join(folder, noteName);
  const content = await readFile(note, 'utf8').catch(() => '');
  const [madeNs, host] = content.trimEnd().split(' ');
  if (host === undefined) return 'unknown';
  const { birthtimeNs } = await stat(note, { bigint: true });
  if (String(birthtimeNs) !== madeNs) return 'copy';
  return host === hostname() ? 'original' : 'unknown';
}

/** From now on this is the original. */
export async function noteOrigin(folder: string, note = join(folder, noteName)): Promise<void> {
  await rm(note, { force: true });
  const file = await open(note, 'wx', 0o600);
  let isKnown = false;
  try {
    const { birthtimeNs } = await file.stat({ bigint: true });
    await file.writeFile(`${String(birthtimeNs)} ${hostname()}\n`);
    await file.sync();
    // Some systems give the time of the last change instead, or none.
    isKnown = birthtimeNs > 0n && (await file.stat({ bigint: true })).birthtimeNs === birthtimeNs;
  } finally {
    await file.close();
  }
  if (!isKnown) await rm(note);
}

/**
 * At each start and end, so that a backup is noticed also if it was written over these very files. Unlike `noteOrigin`,
 * a crash or a full disk leaves a marker.
 */
export async function renewOrigin(folder: string): Promise<void> {
  const [note, next] = [join(folder, noteName), join(folder, `${noteName}.new`)];
  if ((await originOf(folder)) !== 'original') return;
  try {
    await noteOrigin(folder, next);
  } catch (error) {
    if (isOutOfRoom(error)) return;
    throw error;
  }
  await rename(next, note);
  // NTFS gives a file the creation time of the one that it replaces.
  if ((await originOf(folder)) !== 'original') await noteOrigin(folder);
}

export interface OwnStored {
  readonly stored: StoredSpace;
  readonly isCopy: boolean;
  /** If this store is copied, the copy will notice it. */
  readonly isOriginal: boolean;
}

/**
 * Loads what is stored, with a Raft member state for this tab that no other copy shares. `moved`: a person
 * promises that the original never runs again.
 */
export async function loadOwn(
  store: LevelStore,
  folder: string,
  { tabIndex, moved }: { readonly tabIndex: number; readonly moved: boolean },
): Promise<OwnStored> {
  const found = await originOf(folder);
  const isCopy = found === 'copy' && !moved;
  let stored = await store.resume();
  // If there is no member yet, there is none to copy.
  const isOriginal =
    found === 'original' || isCopy || stored.agreement.every(({ key }) => equalBytes(key, restoredStoreKey));
  const nonce = crypto.getRandomValues(new Uint8Array(nonceBytes));
  const renewal = isCopy ? renewMemberState(stored, tabIndex, nonce) : undefined;
  if (renewal !== undefined) {
    const result = await store.commit(renewal);
    if (!result.ok)
      throw new Error(`this copy cannot be made a member of its own: the disk is ${result.reason}`);
    stored = await store.resume();
  }
  if (isCopy || moved) await markClusterMembers(folder, moved);
  await (found === 'original' ? renewOrigin(folder) : noteOrigin(folder));
  return { stored, isCopy, isOriginal };
}

/**
 * The space's own marker is about to be renewed, so it passes on what it knows to the folders of the space's cluster
 * members. Those of versions up to 1.5 have no marker.
 */
async function markClusterMembers(spaceFolder: string, moved: boolean): Promise<void> {
  const clusters = join(dirname(dirname(spaceFolder)), 'clusters');
  for (const name of (await readdir(clusters).catch(unlessMissing)) ?? []) {
    if (!name.startsWith(`${basename(spaceFolder)}-`)) continue;
    const folder = join(clusters, name);
    const note = join(folder, noteName);
    if (moved) await noteOrigin(folder);
    // No file was made at the time -1.
    else if ((await originOf(folder)) === 'unknown')
      await writeDurably(note, `${note}.new`, `-1 ${hostname()}\n`);
  }
}
