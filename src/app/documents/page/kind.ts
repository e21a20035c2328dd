import type { Kind } from '../kind.ts';
import { kindWords } from '../kind-strings.ts';

export const page = {
  place: 1,
  ...kindWords.page,
  icon: 'page',
  storedUntitled: 'Untitled',
  hasRows: false,
  content: () => import('./content.ts'),
  screen: undefined,
} as const satisfies Kind;
