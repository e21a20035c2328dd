/** The fault suite for a store in a folder, on its real files. */
import { execFileSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statfsSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { faultSuite, type Medium, type OnDamage, type OpenStore } from '../../storage/fault-suite.ts';

const folders: Medium = {
  newLocation() {
    const root = mkdtempSync(join(tmpdir(), 'peerloom-faults-'));
    onTestFinished(() => rmSync(root, { recursive: true, force: true }));
    return join(root, 'store');
  },
  partsAt(sound) {
    const copy = this.newLocation();
    return readdirSync(sound, { recursive: true, encoding: 'utf8' }).flatMap(name => {
      const stats = statSync(join(sound, name));
      if (!stats.isFile() || stats.size === 0 || basename(name).startsWith('LOG')) return [];
      function replaced(bytes: Uint8Array): string {
        rmSync(copy, { recursive: true, force: true });
        cpSync(sound, copy, { recursive: true });
        writeFileSync(join(copy, name), bytes);
        return copy;
      }
      return { name, bytes: new Uint8Array(readFileSync(join(sound, name))), replaced };
    });
  },
  smallDisk() {
    const disk = smallDisk(this.newLocation(), 2);
    if (disk === undefined) return undefined;
    onTestFinished(() => disk.remove());
    const filler = join(disk.folder, 'filler');
    return {
      location: join(disk.folder, 'store'),
      fill() {
        const { bavail, bsize } = statfsSync(disk.folder);
        writeFileSync(filler, new Uint8Array(bavail * bsize));
      },
      free: () => rmSync(filler),
    };
  },
};

export const diskFaultSuite = (
  name: string,
  onDamage: OnDamage,
  open: (folder: string) => Promise<OpenStore>,
): void => faultSuite(folders, name, onDamage, open);

/** A separate file system of a few megabytes; undefined if none can be mounted. */
export function smallDisk(folder: string, megabytes: number): { folder: string; remove(): void } | undefined {
  mkdirSync(folder);
  try {
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${String(megabytes)}m`, 'tmpfs', folder], {
      stdio: 'ignore',
    });
  } catch {
    return undefined;
  }
  return { folder, remove: () => execFileSync('umount', ['-l', folder]) };
}
