import type { Kind } from '../kind.ts';

export const page = {
  place: 1,
  name: 'Page',
  command: 'New page',
  also: 'create document',
  icon: 'page',
  untitled: 'Untitled',
  item: 'line',
  hasRows: false,
  content: () => import('./content.ts'),
  screen: undefined,
} as const satisfies Kind;
