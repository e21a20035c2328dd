/**
 * Applies an admin's undo of one person's changes to a text. Of concurrent replacements of one word
 * (competing versions) the text holds only the winner, so undoing the winner has to bring a loser back.
 */
import type { DeviceId, DocumentId } from '../../base/ids.ts';
import type { TextEdit } from '../../crdt/undo/text-edit.ts';
import { openConflicts } from '../../space/pages/conflicts.ts';
import { resolveConflict } from '../../workspace/merge/conflicts.ts';
import type { DocumentsSession } from '../session/space-session.ts';
import { takeBack } from '../../workspace/merge/tables/undo.ts';

/**
 * Reverts these devices' edits of a text. Where their value had won over someone else's, the returned
 * function restores the other value.
 */
export function undoText(
  session: DocumentsSession,
  devices: readonly DeviceId[],
  textId: DocumentId,
  edit: TextEdit,
): () => void {
  const page = session.pageOf(textId);
  const text = page.crdt();
  const going = page.shownPositions(edit.inserted);
  const contested = openConflicts(session, textId).flatMap(({ key, from, to, versions }) => {
    const others = versions.filter(({ author }) => !devices.some(device => device === author));
    if (
      others.length === 0 ||
      others[0] === versions[0] ||
      !going.some(one => one.from < to && from < one.to)
    )
      return [];
    resolveConflict(session, key);
    const value = others.map(version => version.text).join(' ');
    return { value, start: text.relativePosition(from, -1), end: text.relativePosition(to, 1) };
  });
  takeBack(page, edit, true);
  return () => {
    for (const { value, ...anchor } of contested) {
      const { from = 0, to = 0 } = page.positionOf(anchor) ?? {};
      // More than the rest of the value may have come back here.
      if (/\s/.test(text.slice(from, to))) page.replace(from, from, `${value} `);
      else page.replace(from, to, value);
    }
  };
}
