import type { Kind } from '../kind.ts';

export const poll = {
  place: 3,
  name: 'Poll',
  command: 'New poll',
  also: 'create vote tally',
  icon: 'poll',
  untitled: 'Untitled poll',
  item: 'answer',
  hasRows: true,
  content: () => import('./content.ts'),
  screen: () => import('./screen.ts'),
} as const satisfies Kind;
