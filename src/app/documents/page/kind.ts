/** Declares the page as a kind of document (../kind.ts). */
import type { Kind } from '../kind.ts';
import { kindStrings } from '../kind-strings.ts';

export const page = {
  order: 1,
  ...kindStrings.page,
  icon: 'page',
  storedUntitled: 'Untitled',
  hasRows: false,
  content: () => import('./content.ts'),
  screen: undefined,
} as const satisfies Kind;
