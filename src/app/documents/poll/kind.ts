import type { Kind } from '../kind.ts';
import { kindWords } from '../kind-strings.ts';

export const poll = {
  place: 3,
  ...kindWords.poll,
  icon: 'poll',
  storedUntitled: 'Untitled poll',
  hasRows: true,
  content: () => import('./content.ts'),
  screen: () => import('./screen.ts'),
} as const satisfies Kind;
