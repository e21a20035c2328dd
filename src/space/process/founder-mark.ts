/**
 * A file in a space's folder that says: this device made the space, and its group is not founded
 * yet. Without it, a folder that has lost its member could found a second group (AGREE2).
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
      // A member that has rows does not found, and the next opening clears the mark again.
    }
  }
}
