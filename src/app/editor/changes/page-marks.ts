/** The chunk that marks unseen changes in a page's editor. */
import type { EditorView } from '@codemirror/view';
import { shownRange } from '../../../space/codemirror/held-changes.ts';
import { onDay } from '../../../ui/format.ts';
import type { Mark, PageChange } from '../../../workspace/changes/pages/page-changes.ts';
import { Places, putBack } from '../../../workspace/changes/pages/put-back.ts';
import type { Authored } from '../../../workspace/changes/read-changes.ts';
import { changeSentence, latestMsOf, namesOf } from '../../documents/change-sentences.ts';
import { strings } from '../../documents/change-strings.ts';
import type { PageSession } from '../../session/document-session.ts';
import type { ContentSession } from '../../session/space-session.ts';
import { markedOf } from './marked-changes.ts';
import { markPassages } from './passage-marks.ts';

export { putBack };

/** What each mark of these changes covers now. */
export function rangesOf(page: PageSession, changes: readonly PageChange[]) {
  const places = new Places(page.crdt());
  return changes
    .flatMap(({ marks }) => marks)
    .map(mark => {
      const from = places.placeOf(mark);
      return { from, to: places.rangesOf(mark.added).at(-1)?.to ?? from };
    });
}

function labelOf(session: ContentSession, change: PageChange<Authored>): string {
  const { kind, causes } = change;
  const day = onDay(latestMsOf(causes));
  if (kind.startsWith('deleted')) return strings.deletedThis(namesOf(session, causes), day);
  if (kind === 'wrote' || kind === 'replaced') return strings.wroteThis(namesOf(session, causes), day);
  return kind === 'moved'
    ? strings.movedThis(namesOf(session, causes), day)
    : changeSentence(session, change);
}

export function markPage(
  view: EditorView,
  session: ContentSession,
  page: PageSession,
  changes: readonly PageChange<Authored>[],
): void {
  const places = new Places(page.crdt());
  const placeOf = (mark: Mark) => {
    const at = places.placeOf(mark);
    return {
      at: shownRange(view.state, { from: at, to: at }).from,
      added: places.rangesOf(mark.added).map(range => shownRange(view.state, range)),
    };
  };
  const marked = changes.flatMap(change =>
    markedOf(change, {
      placeOf,
      label: labelOf(session, change),
      putBack: () => putBack(page, change),
    }),
  );
  markPassages(view, marked);
}
