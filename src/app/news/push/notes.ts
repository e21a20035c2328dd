/**
 * What this browser remembers, by space, about the bells (prepared push messages; see app/push/own-bells.ts)
 * that it has written.
 */
import { keepChoice, storedPreference } from '../../../ui/preferences.ts';

export const bellNotesKey = 'peerloom-bells';

/** Pinned: stored by field name. */
export interface BellNote {
  readonly endpoint: string;
  /** Changes when somebody who could ring loses that right. */
  readonly audience: string;
  /** The language of the encrypted texts. Up to 1.2 it was not noted, and always English. */
  readonly language?: string;
  readonly isWritten: boolean;
  readonly atMs: number;
}

export function readNotes(): Map<string, BellNote> {
  try {
    return new Map(JSON.parse(storedPreference(bellNotesKey) ?? '') as [string, BellNote][]);
  } catch {
    // There are none, or they are damaged. Either way all bells are written anew.
    return new Map();
  }
}

export const writeNotes = (notes: ReadonlyMap<string, BellNote>): void =>
  keepChoice(bellNotesKey, notes.size === 0 ? '' : JSON.stringify([...notes]));

export const isInOtherLanguage = (note: BellNote | undefined, language: string): boolean =>
  note?.isWritten === true && (note.language ?? 'en') !== language;
