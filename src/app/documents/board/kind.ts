import type { Kind } from '../kind.ts';

export const board = {
  place: 2,
  name: 'Board',
  command: 'New board',
  also: 'create kanban',
  icon: 'board',
  untitled: 'Untitled board',
  item: 'card',
  hasRows: true,
  isWide: true,
  content: () => import('./content.ts'),
  screen: () => import('./screen.ts'),
} as const satisfies Kind;
