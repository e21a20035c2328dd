/** UI strings of the import, for each kind of document. */
import type { DocumentKind, ListKind } from '../../base/document-kinds.ts';
import { assertNever } from '../../base/assert.ts';
import { t } from '../../ui/messages.ts';

export const importedFrom: Readonly<Record<DocumentKind, (path: string) => string>> = {
  page: (path: string) => t('intake.from.page', 'from {path}', { path }),
  board: (path: string) => t('intake.from.board', 'board, from {path}', { path }),
  poll: (path: string) => t('intake.from.poll', 'poll, from {path}', { path }),
  bookings: (path: string) => t('intake.from.bookings', 'bookings, from {path}', { path }),
};

export function itemsAdded(kind: ListKind, count: number): string {
  switch (kind) {
    case 'board':
      return t(
        'intake.outcome.cards',
        '{count, plural, one {{count} card added.} other {{count} cards added.}}',
        { count },
      );
    case 'poll':
      return t(
        'intake.outcome.answers',
        '{count, plural, one {{count} answer added.} other {{count} answers added.}}',
        { count },
      );
    case 'bookings':
      return t(
        'intake.outcome.lines',
        '{count, plural, one {{count} line added.} other {{count} lines added.}}',
        { count },
      );
    default:
      return assertNever(kind);
  }
}
