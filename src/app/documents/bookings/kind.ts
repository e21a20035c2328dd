import type { Kind } from '../kind.ts';
import { kindWords } from '../kind-strings.ts';

export const bookings = {
  place: 4,
  ...kindWords.bookings,
  icon: 'bookings',
  storedUntitled: 'Untitled bookings',
  hasRows: true,
  content: () => import('./content.ts'),
  screen: () => import('./screen.ts'),
} as const satisfies Kind;
