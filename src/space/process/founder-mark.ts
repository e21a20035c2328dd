/**
 * A marker file in a space's folder: this device made the space, and its Raft group is not founded yet.
 * Without it, a folder that has lost its member state could found a second group (AGREE2).
 */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { SpaceId } from '../../base/ids.ts';
import { storeFile } from './device.ts';

export class FounderMark {
  readonly #file: string;

  constructor(dataDir: string, spaceId: SpaceId) {
    // LevelDB leaves foreign names in its folder alone.
    this.#file = join(dataDir, 'spaces', spaceId, 'MAY-FOUND');
  }
  get isSet(): boolean {
    return existsSync(this.#file);
  }
  set(): Promise<void> {
    return storeFile(this.#file, '');
  }
  clear(): void {
    try {
      rmSync(this.#file, { force: true });
    } catch {
      // A member with stored rows does not found a group, and the next opening clears the marker again.
    }
  }
}
