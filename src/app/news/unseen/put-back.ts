/** Finds a passage in the present text, and reverts it. */
import type { Passage } from '../../../crdt/text/passages.ts';
import { takeBack } from '../../../workspace/merge/tables/undo.ts';
import type { PageSession } from '../../session/document-session.ts';
import { idsOf } from '../../../workspace/changes/read-changes.ts';

/** Where its added text is now, and where its removed text stood. */
export function placeOf(page: PageSession, { added, removed, within }: Passage) {
  const ranges = page.shownPositions(idsOf(added)).map(({ from, to }, at, all) => ({
    from: at === 0 ? Math.max(0, from - (within?.before.length ?? 0)) : from,
    to: at === all.length - 1 ? to + (within?.after.length ?? 0) : to,
  }));
  const first = { id: removed[0]?.id ?? null, assoc: 1 } as const;
  return { at: ranges[0]?.from ?? page.positionOf({ start: first, end: first })?.from ?? 0, added: ranges };
}

/** An ordinary edit, which can be undone. What others have written into the passage since then stays. */
export function putBack(page: PageSession, { added, removed }: Passage): void {
  takeBack(page, { inserted: idsOf(added), deleted: [...removed], marked: [] }, true);
}
