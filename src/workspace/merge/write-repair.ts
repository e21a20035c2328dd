/**
 * Writes a repair (the corrections that text/ has found for a merged text) into the text and into Review,
 * except in lines where someone is typing.
 */
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import type { TextChange } from '../../crdt/text/messages.ts';
import { lineAt } from '../../space/tables/syntax.ts';
import { keyOf } from '../../base/values.ts';
import { addToReview } from '../model/review.ts';
import type { MergeSession } from './session.ts';
import { storeVersions } from './conflicts.ts';
import { pointToRivals } from './rivals.ts';
import type { Replacement } from './text/replacements.ts';
import type { Repair } from './text/weave.ts';

/** From the end, so that positions hold. At one position, the deletion comes first. */
function changesOf(repair: Repair): TextChange[] {
  const deletions: { from: number; to: number; insert: string }[] = [];
  for (const at of [...repair.deleted].sort((a, b) => a - b)) {
    const last = deletions.at(-1);
    if (last?.to === at && !repair.inserted.has(at)) last.to++;
    else deletions.push({ from: at, to: at + 1, insert: '' });
  }
  return [...deletions, ...[...repair.inserted].map(([at, insert]) => ({ from: at, to: at, insert }))].sort(
    (a, b) => b.from - a.from,
  );
}

/**
 * The starts of the lines that must be repaired together with one in which someone is typing, directly or
 * through other lines.
 */
export function linkedToTyping(
  linked: readonly (readonly number[])[],
  markdown: string,
  isTypedIn: (at: number) => boolean,
): Set<number> {
  const groups = linked.map(group => [...new Set(group.map(at => lineAt(markdown, at).from))]);
  const waiting = new Set(groups.flat().filter(isTypedIn));
  // The loop also visits the lines that it adds.
  for (const line of waiting)
    for (const other of groups.filter(group => group.includes(line)).flat()) waiting.add(other);
  return waiting;
}

/** Returns whether part of the repair is postponed, because someone is typing there. */
export function writeRepair(
  session: MergeSession,
  documentId: DocumentId,
  repair: Repair,
  replacements: readonly Replacement[],
  isTypedIn: (at: number) => boolean,
): boolean {
  const page = session.pageOf(documentId);
  const markdown = page.text();
  const deviceOf = (replicaId: ReplicaId) => session.replica.deviceOf(replicaId);
  const waitingLines = linkedToTyping(repair.linkedLines, markdown, isTypedIn);
  let isWaiting = false;
  const due = <Part>(parts: readonly Part[], positionOf: (part: Part) => number): Part[] =>
    parts.filter(part => {
      const at = positionOf(part);
      const waits = isTypedIn(at) || waitingLines.has(lineAt(markdown, at).from);
      isWaiting ||= waits;
      return !waits;
    });

  page.transact(edit =>
    edit.untracked(() => {
      for (const { from, to, insert } of due(changesOf(repair), change => change.from))
        // Blanks are anchored to the text after them, so that what someone types on before them stays there.
        if (/^(?: +$|\n)/.test(insert) && from < edit.text.length) edit.insertBefore(from, insert);
        else edit.replace(from, to, insert);
    }),
  );
  for (const replacement of due(replacements, ({ first }) => first.at))
    storeVersions(session, documentId, replacement, deviceOf);
  for (const { id } of due(repair.rivals, ({ at }) => at)) pointToRivals(session, documentId, id);
  for (const { char, text } of due(repair.displaced, one => one.char.at))
    session.catalogue.transact(catalogue =>
      addToReview(catalogue, {
        key: `${documentId} displaced ${keyOf(char.id)}`,
        type: 'notice',
        target: { documentId },
        text: `wrote “${text}” while someone else changed that place too.`,
        code: ['displaced', text],
        author: deviceOf(char.id.replicaId),
        // Only its addressee sees a notice.
        to: deviceOf(char.id.replicaId),
      }),
    );
  return isWaiting;
}
