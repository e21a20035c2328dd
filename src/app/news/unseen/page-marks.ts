/** The chunk that marks unseen changes in a page's editor. */
import type { EditorView } from '@codemirror/view';
import { wordsOf, type Passage } from '../../../crdt/text/passages.ts';
import { shownRange } from '../../../space/codemirror/held-changes.ts';
import { onDay } from '../../../ui/format.ts';
import type { PageSession } from '../../session/document-session.ts';
import type { ContentSession } from '../../session/space-session.ts';
import { markPassages } from './passage-marks.ts';
import { placeOf, putBack } from './put-back.ts';
import type { Authored } from '../../../workspace/changes/read-changes.ts';
import { latestMsOf, namesOf } from '../../documents/change-sentences.ts';
import { strings } from '../../documents/change-strings.ts';

export { placeOf, putBack };

/** What each passage covers now. */
export const rangesOf = (page: PageSession, passages: readonly Passage[]) =>
  passages.map(passage => {
    const { at, added } = placeOf(page, passage);
    return { from: at, to: added.at(-1)?.to ?? at };
  });

export function markPage(
  view: EditorView,
  session: ContentSession,
  page: PageSession,
  passages: readonly Passage<Authored>[],
): void {
  const marked = passages.map(passage => {
    const { at, added } = placeOf(page, passage);
    const say = added.length === 0 ? strings.deletedThis : strings.wroteThis;
    return {
      at: shownRange(view.state, { from: at, to: at }).from,
      removed: wordsOf(passage).removed,
      added: added.map(range => shownRange(view.state, range)),
      label: say(namesOf(session, passage.causes), onDay(latestMsOf(passage.causes))),
      putBack: () => putBack(page, passage),
    };
  });
  markPassages(view, marked);
}
