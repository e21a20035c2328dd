/** Where local storage has this person's record, and where version 1.0 has its recovery codes. */
import { keptChoice } from '../../ui/kept-choice.ts';

export const recordKey = 'peerloom person 1';
export const legacyCodesKey = 'peerloom recovery 1';

export const hasRecord = (): boolean => (keptChoice(recordKey) ?? keptChoice(legacyCodesKey)) !== undefined;
