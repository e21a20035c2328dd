/** Helpers for boards that importers build from other programs' files. */
import type { BoardContent, Content, IncomingCard } from './incoming.ts';

export const boardOf = (columns: BoardContent['columns']): BoardContent => ({ kind: 'board', columns });

type Kinded = Pick<Content, 'kind'>;
const isBoard = (content: Kinded): content is BoardContent => content.kind === 'board';

export const cardsIn = (content: Kinded): IncomingCard[] =>
  isBoard(content) ? content.columns.flatMap(({ cards }) => cards) : [];

/** Content without cards stays as it is. */
export function withCards<Given extends Kinded>(
  content: Given,
  change: (card: IncomingCard) => IncomingCard,
): Given | BoardContent {
  if (!isBoard(content)) return content;
  return {
    ...content,
    columns: content.columns.map(({ title, cards }) => ({ title, cards: cards.map(change) })),
  };
}
