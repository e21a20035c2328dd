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
import { spansOf } from './characters.ts';

/** From the end, so that positions hold. At one position, the deletion comes first. */
function changesOf({ deleted, inserted }: Repair): TextChange[] {
  const deletions = spansOf(deleted, at => inserted.has(at)).map(span => ({ ...span, insert: '' }));
  const insertions = [...inserted].map(([at, insert]) => ({ from: at, to: at, insert }));
  return [...deletions, ...insertions].sort((a, b) => b.from - a.from);
}

/** Extends `isTypedIn` to the lines that must be repaired together with such a line, directly or through others. */
export function linkedToTyping(
  linked: readonly (readonly number[])[],
  markdown: string,
  isTypedIn: (at: number) => boolean,
): (at: number) => boolean {
  const groups = linked.map(group => [...new Set(group.map(at => lineAt(markdown, at).from))]);
  const waiting = new Set(groups.flat().filter(isTypedIn));
  // The loop also visits the lines that it adds.
  for (const line of waiting)
    for (const other of groups.filter(group => group.includes(line)).flat()) waiting.add(other);
  return at => isTypedIn(at) || waiting.has(lineAt(markdown, at).from);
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
  const deviceOf = (replicaId: ReplicaId) => session.replica.deviceOf(replicaId);
  const mustWait = linkedToTyping(repair.linkedLines, page.text(), isTypedIn);
  let isWaiting = false;
  const due = <Part>(parts: readonly Part[], positionOf: (part: Part) => number): Part[] =>
    parts.filter(part => {
      const waits = mustWait(positionOf(part));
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
