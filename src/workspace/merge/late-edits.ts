/**
 * The Review panel's entries for what a removed device wrote after its removal. Loaded only if there is any.
 */
import type { DeviceId } from '../../base/ids.ts';
import { shorten } from '../../base/shorten.ts';
import { lateEditsOf, type LateEdit } from '../../space/access/late-edits.ts';
import type { SpaceRuntime } from '../../space/runtime/space-runtime.ts';
import { LogReader } from '../../space/reading/log-reader.ts';
import { addToReview, closeEntry, readReview, type ReviewEntry } from '../model/review.ts';
import { shownExcerpt } from '../text/shown-text.ts';
import type { MergeSession } from './session.ts';
import { takeBack } from './tables/undo.ts';

const shownMax = 600;

type Runtime = Pick<SpaceRuntime, 'driver' | 'replica' | 'spaceId'>;
type Session = Pick<MergeSession, 'catalogue' | 'firstPage' | 'pageOf' | 'valuesOf'>;

async function read(
  { driver, replica, spaceId }: Runtime,
  { catalogue }: Session,
  device: DeviceId,
): Promise<LateEdit[]> {
  return lateEditsOf(await LogReader.open(driver, replica), spaceId, catalogue.document, device);
}
const prefixOf = (device: DeviceId, { documentId }: LateEdit): string => `late/${device}/${documentId}/`;

function lineOf(texts: readonly string[]): string {
  const text = [...new Set(texts)]
    .map(markdown => shownExcerpt(markdown))
    .join(' · ')
    .replace(/\s+/g, ' ')
    .trim();
  return shorten(text, shownMax);
}

/** `batches`: how many late ones there are. More of them replace the earlier entries. */
export async function reviewLateEdits(
  runtime: Runtime,
  session: Session,
  author: DeviceId,
  batches: number,
): Promise<void> {
  for (const edit of await read(runtime, session, author))
    session.catalogue.transact(catalogue => {
      const [{ documentId }, prefix] = [edit, prefixOf(author, edit)];
      const isListed = documentId === session.firstPage || catalogue.map('documents').has(documentId);
      const text = [edit.removed, edit.added].map(lineOf).join('\n');
      for (const entry of readReview(catalogue))
        if (entry.key.startsWith(prefix) && Number(entry.key.slice(prefix.length)) < batches)
          closeEntry(catalogue, entry);
      addToReview(catalogue, {
        key: prefix + String(batches),
        type: 'late-edit',
        target: isListed ? { documentId } : {},
        text,
        author,
      });
    });
}

export async function undoLateEdit(
  runtime: Runtime,
  session: Session,
  { key, author }: ReviewEntry,
): Promise<void> {
  const edit =
    author && (await read(runtime, session, author)).find(one => key.startsWith(prefixOf(author, one)));
  if (edit === undefined) return;
  takeBack(session.pageOf(edit.documentId), edit.text, true);
  for (const undo of edit.undo) session.valuesOf(edit.documentId).transact(undo);
}
