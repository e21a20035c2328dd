/** What an import says of each kind of document. */
import type { DocumentKind } from '../../workspace/model/catalogue.ts';
import { t } from '../../ui/messages.ts';

export const importedFrom: Readonly<Record<DocumentKind, (path: string) => string>> = {
  page: (path: string) => t('intake.from.page', 'from {path}', { path }),
  board: (path: string) => t('intake.from.board', 'board, from {path}', { path }),
  poll: (path: string) => t('intake.from.poll', 'poll, from {path}', { path }),
  bookings: (path: string) => t('intake.from.bookings', 'bookings, from {path}', { path }),
};

export function itemsAdded(kind: DocumentKind, count: number): string {
  if (kind === 'board')
    return t(
      'intake.outcome.cards',
      '{count, plural, one {{count} card added.} other {{count} cards added.}}',
      { count },
    );
  if (kind === 'poll')
    return t(
      'intake.outcome.answers',
      '{count, plural, one {{count} answer added.} other {{count} answers added.}}',
      { count },
    );
  return t(
    'intake.outcome.lines',
    '{count, plural, one {{count} line added.} other {{count} lines added.}}',
    { count },
  );
}
