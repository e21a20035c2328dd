/** Declares the poll as a kind of document (../kind.ts). */
import type { Kind } from '../kind.ts';
import { kindStrings } from '../kind-strings.ts';

export const poll = {
  order: 3,
  ...kindStrings.poll,
  icon: 'poll',
  storedUntitled: 'Untitled poll',
  hasRows: true,
  content: () => import('./content.ts'),
  screen: () => import('./screen.ts'),
} as const satisfies Kind;
