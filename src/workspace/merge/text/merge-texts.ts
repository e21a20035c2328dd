/**
 * Checks pages and notes after concurrent edits have merged. Broken structure is repaired by an ordinary
 * edit, and competing replacements go to Review (docs/adr/0071-text-merges.md). The checks read **weaves**:
 * lines with their deleted characters, and the edits that wrote and deleted each (weave.ts).
 */
import type { DocumentId } from '../../../base/ids.ts';
import { heldBatches, windowOf } from '../../../replica/log/concurrent-batches.ts';
import type { Replica } from '../../../replica/replica.ts';
import { keyOf } from '../../../base/values.ts';
import { hasMoves } from '../../../space/pages/moves.ts';
import { readCatalogue } from '../../model/catalogue.ts';
import { isNoteOf } from '../../model/note-ids.ts';
import { duplicateStarts } from '../../model/notes.ts';
import type { MergeSession } from '../session.ts';
import { closeSettledConflicts } from '../conflicts.ts';
import { isRow } from '../markup/layout.ts';
import { runsOf, textOf } from '../markup/roles.ts';
import { authoredRoles } from './authored-roles.ts';
import { quoteWholeWords } from './corrected-cells.ts';
import { linesGivenMarks, linesMovedTwice, rebuiltLines } from './rebuilt-lines.ts';
import { Lineage } from './lineage.ts';
import { followMoves } from './moved-text.ts';
import { isReadingInserts } from './older-inserts.ts';
import { lineStartsIn } from './own-lines.ts';
import { editsIn, weavesOf, type Weave } from './read-weaves.ts';
import { repairMarkup } from './repair-markup.ts';
import { isRestored, isTypo, replacementsIn, type Replacement } from './replacements.ts';
import { Repair, editsOf, isUndo, roundsOf, shownOf, linesIn, splitCells, unreadable } from './weave.ts';
import type { Char, Edit } from './weave.ts';
import type { Batches } from '../../../replica/documents/text-ops.ts';
import { undoneRivals } from './undone-rivals.ts';
import { separateWords } from './whole-words.ts';
import { withoutMoves } from './unmoved-edits.ts';
import { positionsOf, writeMoves } from './write-moves.ts';
import { linkedToTyping, writeRepair } from '../write-repair.ts';
import { deleteRepeatedMarks, repairLists } from './lists.ts';
import { lineAt } from '../../../space/tables/syntax.ts';
import { pointToRivals } from '../rivals.ts';

/**
 * A device's first check covers all batches in memory. Others have checked the older merges, so it stops at
 * this many.
 */
const firstBatchesMax = 500;
const pastBatchesMax = 1000;

/** The lines and cells. A line also begins at each of `starts`, which are positions. */
function partsOf(chars: readonly Char[], starts: ReadonlySet<number>): { chars: Char[]; isCell: boolean }[] {
  return runsOf(chars, (_, next) => !(next.isShown && starts.has(next.at)))
    .flatMap(linesIn)
    .flatMap(({ chars: line }) => {
      const isCell = isRow(textOf(shownOf(line)));
      const parts = isCell
        ? splitCells(line).filter(({ lead }) => lead?.isShown !== false)
        : [{ chars: line }];
      return parts.map(part => ({ chars: part.chars, isCell }));
    });
}

/**
 * Whether the text of a deleted character is unavailable. Then nobody knows what was markup, and only values
 * that were replaced whole are checked.
 */
const isIncomplete = (chars: readonly Char[]): boolean => chars.some(({ text }) => text === unreadable);

function examine(
  { chars, unmoved, recent }: Weave,
  repair: Repair,
  duplicates: ReadonlySet<string>,
  { familyOf }: Lineage,
): Replacement[] {
  const roles = authoredRoles(chars);
  // Two copies of one stored note are not two people's lines: `Note` makes one of them.
  const hasDuplicate = chars.some(({ id, insertedBy }) => insertedBy && duplicates.has(keyOf(id)));
  const starts = hasDuplicate ? new Set<Char>() : lineStartsIn(chars, roles);
  const byId = new Map(chars.map(char => [char.id, char]));
  const typeOf = ({ id }: Char): string => roles.get(byId.get(id))?.type ?? '';
  // A competing version includes its author's escapes and paired delimiters, but no markup that begins a block.
  const isInline = (char: Char): boolean =>
    !/prefix|rule|fence/.test(typeOf(char)) &&
    !(char.text === '\\' && char.insertedBy?.isAutomatic === true && !isRestored(char));
  const inline = recent.filter(isInline);
  const marks = new Set(inline.filter(char => /^(?:open|close)$/.test(typeOf(char))));
  const inlineStarts = new Set(
    [...starts].flatMap(start => inline.find(({ at, isShown }) => isShown && at >= start.at)?.at ?? []),
  );
  // The insertion of a typo or of a copy may be older than the recent edits.
  const idsOf = (test: (char: Char) => boolean) => new Set(unmoved.filter(test).map(({ id }) => id));
  const kinds = { marks, typos: idsOf(isTypo), restored: idsOf(isRestored) };
  const found = partsOf(inline, inlineStarts).flatMap(part =>
    replacementsIn(part.chars, kinds, part.isCell, repair),
  );
  if (isIncomplete(recent)) return found;
  const kept = new Set(found.flatMap(({ kept }) => kept.map(({ id }) => id)));
  repair.delete(undoneRivals(unmoved).filter(({ id }) => !kept.has(id)));
  const leaving = new Set(found.flatMap(({ dropped }) => dropped.map(({ at }) => at)));
  for (const char of unmoved) {
    const role = roles.get(byId.get(char.id));
    if (role) roles.set(char, role);
  }
  const taken = new Set([...leaving, ...[...starts].map(({ at }) => at)]);
  if (!hasDuplicate) separateWords(unmoved, roles, ({ at }) => taken.has(at), repair);
  deleteRepeatedMarks(chars, repair);
  const merged = { chars, roles, familyOf, repair };
  repairMarkup(merged, starts, leaving);
  repairLists(merged);
  repair.rivals.push(...rebuiltLines(chars, roles, editsOf(recent)[0]?.order ?? Infinity, repair));
  return found;
}

/**
 * One side's edits may arrive in parts. A window (the batches under examination) then lacks the earlier
 * parts, which would pass for text that all sides knew. This adds what is concurrent with the window's older
 * batches.
 */
function widened(window: Batches, { clock, delivered, frontier }: Replica): Batches {
  const [ids, before] = [new Set(window.map(({ id }) => id)), new Map(clock)];
  for (const { replicaId, sequence } of window)
    before.set(replicaId, Math.min(sequence, before.get(replicaId) ?? 0));
  const parents = window.flatMap(({ previous, dependencies }) => dependencies.concat(previous ?? []));
  return (
    windowOf(delivered, clock, {
      clock: before,
      frontier: [...parents, ...frontier].filter(id => !ids.has(id)),
    }) ?? window
  );
}

/** The end of the log, from before the window if memory has that. An undo reaches back to what a character once was. */
function withPast(window: Batches, { delivered }: Replica): Batches {
  const held = heldBatches(delivered);
  const start = held.findLastIndex(({ id }) => id === window[0]?.id);
  return held.slice(Math.max(0, Math.min(start, held.length - pastBatchesMax)));
}

/** Returns whether a repair is postponed because someone is typing in its line. */
function repairText(
  session: MergeSession,
  documentId: DocumentId,
  weaves: readonly Weave[],
  history: readonly Edit[],
  isTypedIn: (at: number) => boolean,
): boolean {
  const repair = new Repair();
  const { replica } = session;
  const owner = readCatalogue(session.catalogue.document, session.firstPage).documents.find(one =>
    isNoteOf(documentId, one.documentId),
  );
  const duplicates = new Set(owner && duplicateStarts(replica.document(owner.documentId)).map(keyOf));
  const lineage = new Lineage(replica.text(documentId), history);
  const found = weaves.flatMap(weave => examine(weave, repair, duplicates, lineage));
  for (const { recent } of weaves) if (!isIncomplete(recent)) quoteWholeWords(session, documentId, recent);
  return writeRepair(session, documentId, repair, found, isTypedIn);
}

/** `window`: from `windowOf`. Unless it is `done`, a later call must cover this window too. */
export function mergeTexts(
  session: MergeSession,
  window: Batches,
  isFirst: boolean,
  typedLinesOf: (id: DocumentId) => (at: number) => boolean,
): 'done' | 'deferred' | 'not-ready' {
  const { replica } = session;
  if (isReadingInserts(replica)) return 'not-ready';
  const batches = widened(isFirst ? window.slice(-firstBatchesMax) : window, replica);
  let history: ReturnType<typeof editsIn> | undefined;
  const historyOf = (id: DocumentId) =>
    (history ??= editsIn(withPast(batches, replica), replica)).get(id) ?? [];
  const texts = [...editsIn(batches, replica)]
    .filter(([id]) => session.isInWorkspace(id))
    .map(([id, edits]) => {
      const text = replica.text(id);
      const followed =
        hasMoves(text) || roundsOf(edits).flat().some(isUndo) ? followMoves(text, historyOf(id)) : [];
      const weaves = weavesOf(text, edits, () => historyOf(id), replica, withoutMoves(followed));
      return { id, weaves, moves: followed.filter(one => positionsOf(one).length > 0) };
    });
  if (texts.some(({ weaves }) => weaves === undefined)) return 'not-ready';
  const damaged = texts.filter(({ weaves = [], moves }) => weaves.length + moves.length > 0);
  // Edits that are in no batch yet would pass for old text.
  if (damaged.length > 0 && replica.isBatching) return 'not-ready';
  let outcome: 'done' | 'deferred' = 'done';
  for (const { id, weaves = [], moves } of damaged) {
    // A moved line waits while someone types at its old or its new position (MERGE5), and its other repairs with it.
    const markdown = replica.text(id).toString();
    const linked = moves.map(positionsOf);
    // A new column has a cell in every row, so rows wait for each other.
    const rows = linked.filter(positions => positions.some(at => isRow(lineAt(markdown, at).text))).flat();
    const mustWait = linkedToTyping([...linked, rows], markdown, typedLinesOf(id));
    const due = moves.filter(one => !positionsOf(one).some(mustWait));
    // The weaves do not have what this writes, so the other repairs wait for the next check.
    if (due.length > 0) {
      const contested = [
        ...linesMovedTwice(new Lineage(replica.text(id), historyOf(id))),
        ...linesGivenMarks(replica.text(id), due),
      ];
      writeMoves(session.pageOf(id), due);
      for (const character of contested) pointToRivals(session, id, character);
    }
    const waits = due.length > 0 || repairText(session, id, weaves, historyOf(id), mustWait);
    if (waits || moves.length > 0) outcome = 'deferred';
  }
  closeSettledConflicts(session);
  return outcome;
}
