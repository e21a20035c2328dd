/** Gives tests the files in the archive of a release (README.md). */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';

const cache = join(import.meta.dirname, '..', '..', 'node_modules', '.cache', 'released');

/** A path inside the unpacked archive. All tests share it, so copy what a test will write to. */
export function releasedPath(commit: string, ...names: readonly string[]): string {
  const archive = join(import.meta.dirname, `${commit}.tar.gz`);
  const hash = createHash('sha256').update(readFileSync(archive)).digest('hex');
  const folder = join(cache, `${commit}-${hash.slice(0, 8)}`);
  if (!existsSync(folder)) unpack(archive, folder);
  return join(folder, ...names);
}

export const releasedText = (commit: string, name: string): string =>
  readFileSync(releasedPath(commit, name), 'utf8');

/** The fragment, with its `#`, of the link that `links.txt` lists under `name`. */
export function releasedFragment(commit: string, name: string): string {
  const fragment = new RegExp(`^${name} .*(#\\S+)`, 'm').exec(releasedText(commit, 'links.txt'))?.[1];
  if (fragment === undefined) throw new Error(`The links.txt of ${commit} has no link "${name}".`);
  return fragment;
}

/** `folder` appears whole or not at all, since several test processes may unpack at once. */
function unpack(archive: string, folder: string): void {
  mkdirSync(cache, { recursive: true });
  const partial = mkdtempSync(`${folder}-partial-`);
  try {
    execFileSync('tar', ['-xzf', archive, '-C', partial]);
    renameSync(partial, folder);
  } catch (error) {
    rmSync(partial, { recursive: true, force: true });
    if (!existsSync(folder)) throw error;
  }
}
