/** Who a moment of History is by. */
import { nameOf } from '../../ui/names.ts';
import type { PastMoment } from '../session/document-session.ts';

const origins = { automatic: 'Automatic repair', erased: 'Before history was erased' } as const;

export const words = {
  unknownAuthor: 'Written before history was erased, so its author can’t be verified',
  authorOf({ origin, self, profile }: PastMoment): string {
    if (origin !== undefined) return origins[origin];
    return self ? 'You' : nameOf(profile.name);
  },
} as const;
