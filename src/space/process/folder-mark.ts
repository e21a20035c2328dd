/**
 * A marker file in a space's folder.
 *
 *     MAY-FOUND   this device made the space, and its Raft group is not founded yet. Without it, a folder that
 *                 has lost its member state could found a second group (AGREE2)
 *     RESTORED    the folder comes from a backup, and its Raft group has not decided since (AGREE32)
 */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { storeFile } from './device.ts';

export class FolderMark {
  readonly #file: string;
  #isSet: boolean;

  constructor(folder: string, name: 'MAY-FOUND' | 'RESTORED') {
    // LevelDB leaves foreign names in its folder alone.
    this.#file = join(folder, name);
    this.#isSet = existsSync(this.#file);
  }
  get isSet(): boolean {
    return this.#isSet;
  }
  async set(): Promise<void> {
    if (this.#isSet) return;
    this.#isSet = true;
    await storeFile(this.#file, '');
  }
  clear(): void {
    this.#isSet = false;
    try {
      rmSync(this.#file, { force: true });
    } catch {
      // The next opening clears the marker again.
    }
  }
}
