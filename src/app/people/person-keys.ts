/** The local storage keys of this person's record, and of the recovery codes of version 1.0. */
import { storedPreference } from '../../ui/preferences.ts';

export const recordKey = 'peerloom person 1';
export const legacyCodesKey = 'peerloom recovery 1';

export const hasRecord = (): boolean =>
  (storedPreference(recordKey) ?? storedPreference(legacyCodesKey)) !== undefined;
