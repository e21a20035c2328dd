/** Helpers for boards that importers build from other programs' files. */
import type { BoardContent, Content } from './incoming.ts';

export const boardOf = (columns: BoardContent['columns']): BoardContent => ({ kind: 'board', columns });

/** `content` with the notes of its cards changed, if it has any. */
export function withNotes(content: Content, change: (note: string) => string): Content {
  if (content.kind !== 'board') return content;
  return boardOf(
    content.columns.map(({ title, cards }) => ({
      title,
      cards: cards.map(card => ({ ...card, note: change(card.note) })),
    })),
  );
}
