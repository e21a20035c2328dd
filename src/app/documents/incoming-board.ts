/** Helpers for boards that importers build from other programs' files. */
import type { BoardContent, IncomingCard } from './incoming.ts';

export const boardOf = (columns: BoardContent['columns']): BoardContent => ({ kind: 'board', columns });

export const withCards = (
  { columns }: BoardContent,
  change: (card: IncomingCard) => IncomingCard,
): BoardContent => boardOf(columns.map(({ title, cards }) => ({ title, cards: cards.map(change) })));
