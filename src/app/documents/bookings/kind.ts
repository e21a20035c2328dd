/** Declares the booking sheet as a kind of document (../kind.ts). */
import type { Kind } from '../kind.ts';
import { kindStrings } from '../kind-strings.ts';

export const bookings = {
  order: 4,
  ...kindStrings.bookings,
  icon: 'bookings',
  storedUntitled: 'Untitled bookings',
  hasRows: true,
  content: () => import('./content.ts'),
  screen: () => import('./screen.ts'),
} as const satisfies Kind;
