import type { Kind } from '../kind.ts';
import { kindWords } from '../kind-strings.ts';

export const board = {
  place: 2,
  ...kindWords.board,
  icon: 'board',
  storedUntitled: 'Untitled board',
  hasRows: true,
  isWide: true,
  content: () => import('./content.ts'),
  screen: () => import('./screen.ts'),
} as const satisfies Kind;
