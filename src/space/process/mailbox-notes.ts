/** The file for a space's mailbox notes (src/space/mailbox/notes.ts). One process has the folder. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { SpaceId } from '../../base/ids.ts';
import { storeFile } from './device.ts';
import { unlessMissing } from './durable-files.ts';
import { isDamagedJson, checksummedJson } from './checksummed-json.ts';

/** Call one method at a time. */
export function mailboxNotesIn(dataDir: string, spaceId: SpaceId) {
  // LevelDB leaves foreign names in its folder alone.
  const file = join(dataDir, 'spaces', spaceId, 'mailbox.json');
  const read = (): Promise<string | undefined> =>
    readFile(file, 'utf8').then(text => (isDamagedJson(text) ? undefined : text.trimEnd()), unlessMissing);
  return {
    read,
    update: async (change: (text: string | undefined) => string): Promise<string> => {
      const text = change(await read());
      await storeFile(file, checksummedJson(text));
      return text;
    },
  };
}
