/** Loads the vault's code if this space has a vault, or this device is setting one up. */
import type { StoredKey } from '../../base/stored-keys.ts';
import type { SpaceSession } from '../session/space-session.ts';

/** The entry's name in the root of the catalogue. */
export const entryKey = 'vault' satisfies StoredKey<'catalogue'>;
export const notesKeyOf = (spaceId: string): string => `peerloom vault ${spaceId}`;

/** `report`: shows a message, whichever screen is open. */
export function watchVault(
  session: Pick<SpaceSession, 'catalogue' | 'spaceId' | 'vault'>,
  report: (message: string) => void,
): void {
  const { catalogue, spaceId } = session;
  const begin = (): void => {
    unsubscribe();
    session.vault().then(vault => vault.reportWith(report), console.error);
  };
  const check = (): void => {
    if (catalogue.document.root.has(entryKey)) begin();
  };
  const unsubscribe = catalogue.subscribe(check);
  try {
    if (localStorage.getItem(notesKeyOf(spaceId)) === null) check();
    else begin();
  } catch {
    check();
  }
}
