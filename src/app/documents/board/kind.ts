/** Declares the board as a kind of document (../kind.ts). */
import type { Kind } from '../kind.ts';
import { kindStrings } from '../kind-strings.ts';

export const board = {
  order: 2,
  ...kindStrings.board,
  icon: 'board',
  storedUntitled: 'Untitled board',
  hasRows: true,
  isWide: true,
  content: () => import('./content.ts'),
  screen: () => import('./screen.ts'),
} as const satisfies Kind;
