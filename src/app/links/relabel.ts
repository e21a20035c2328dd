/** Lets the labels of links follow a title that is being typed. */
import type { DocumentId } from '../../base/ids.ts';
import { isBlankTitle, relabel } from '../../workspace/editing/relabel.ts';
import type { LinkSession } from './targets.ts';

/** A title is typed letter by letter, and its links follow after a pause of this length. */
const pauseMs = 800;
/** By document and card: the title that its links still have. */
const pending = new Map<string, { readonly before: string; readonly timer: ReturnType<typeof setTimeout> }>();

/** Call it for each change that this person makes to the title of a document, or of the card `key`. */
export function titleChanged(
  session: LinkSession,
  { documentId, key }: { readonly documentId: DocumentId; readonly key?: string },
  previous: string,
  after: string,
): void {
  const id = `${documentId}#${key ?? ''}`;
  const { before = previous, timer } = pending.get(id) ?? {};
  clearTimeout(timer);
  const settle = (): void => {
    // The old title is deleted, and the new one is still to come.
    if (isBlankTitle(after)) return;
    pending.delete(id);
    relabel(session, { documentId, ...(key && { key }), before, after });
  };
  pending.set(id, { before, timer: setTimeout(settle, pauseMs) });
}
