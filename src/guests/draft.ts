/** A poll's unsent ticks, as a guest's browser stores them. */
import { toHex } from '../base/bytes.ts';
import type { GuestAnswer } from '../services/guest-links/answer.ts';
import type { LinkKeys } from '../services/guest-links/keys.ts';

export interface Draft {
  readonly name?: string;
  readonly replies?: GuestAnswer['replies'];
}
/** Pinned: stored by field name. */
interface StoredDraft extends Draft {
  /** Their id; empty for somebody who has not answered yet. */
  readonly person: string;
  /** The revision of the answer that it changes. */
  readonly revision: number;
}

export const draftKeyOf = ({ publisher }: LinkKeys): string => `peerloom/guest/draft/${toHex(publisher)}`;

export const encodeDraft = (draft: StoredDraft): string => (draft.replies ? JSON.stringify(draft) : '');

export function decodeDraft(json = ''): StoredDraft | undefined {
  try {
    return (JSON.parse(json) as StoredDraft | null) ?? undefined;
  } catch {
    // It is empty or damaged.
    return undefined;
  }
}
