import type { Kind } from '../kind.ts';

export const bookings = {
  place: 4,
  name: 'Bookings',
  command: 'New booking sheet',
  also: 'create reserve slot seat ticket',
  icon: 'bookings',
  untitled: 'Untitled bookings',
  item: 'line',
  hasRows: true,
  content: () => import('./content.ts'),
  screen: () => import('./screen.ts'),
} as const satisfies Kind;
