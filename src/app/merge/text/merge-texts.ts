/**
 * Looks at what concurrent edits have made of pages and notes. Broken structure is repaired by an
 * ordinary edit, and competing replacements go to Review (docs/adr/0071-text-merges.md).
 */
import type { DocumentId, ReplicaId } from '../../../base/ids.ts';
import { windowOf } from '../../../replica/log/concurrent-batches.ts';
import type { Replica } from '../../../replica/replica.ts';
import { keyOf } from '../../../ui/values.ts';
import { addToReview } from '../../../workspace/model/review.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { addConflict, closeSettledConflicts } from '../conflicts.ts';
import { repairInlineMarks } from './inline-marks.ts';
import { repairLineMarks } from './line-marks.ts';
import { editsIn, isUndo, weavesOf, type Weave } from './read-weaves.ts';
import { replacementsIn, type Replacement } from './replacements.ts';
import { repairTables } from './tables.ts';
import { Repair, editsOf, roundsOf, shownOf, sidesOf, split, textOf, type Char } from './weave.ts';
import type { Batches } from '../../../replica/documents/text-ops.ts';

type Session = SpaceSession & { readonly replica: Replica };

/** A device's first search covers all that memory has, whose older merges others have looked at. */
const firstBatchesMax = 500;

/** Whatever may be a mark in some version. */
const markup = /[*_~[\]]|\[[ xX]+\]|(?:^|\n) +|(?:[#>+-]|\d[.)])[ #]/g;

const matchesIn = (chars: readonly Char[], pattern: RegExp): Char[][] =>
  [...textOf(chars).matchAll(pattern)].map(({ index, 0: { length } }) => chars.slice(index, index + length));

/** Undoing a tick that a repair has dropped brings the blank back beside the other person's tick. */
function repairUndoneBoxes(chars: readonly Char[], repair: Repair): void {
  for (const box of matchesIn(shownOf(chars), /(?<=[-*+.)] \[)[ xX]{2,}(?=\] )/g)) {
    const restored = box.find(({ insertedBy }) => insertedBy && isUndo(insertedBy));
    if (restored) repair.delete(box.filter(char => char !== restored));
  }
}

/** One line or cell, with the lines that the sides have added to it. */
function examineUnit(chars: readonly Char[], isCell: boolean, repair: Repair): Replacement[] {
  const last = editsOf(matchesIn(chars, markup).flat()).at(-1);
  const rounds = roundsOf(editsOf(chars));
  // Marks edited after the merge was seen are deliberate.
  const round =
    rounds.find(one => last && one.includes(last)) ??
    rounds.find(one => one.every(({ order }) => order > (last?.order ?? -1)));
  if (round === undefined) {
    repairUndoneBoxes(chars, repair);
    return replacementsIn(chars, new Set(), isCell, repair);
  }
  const { base, sides } = sidesOf(round);
  const versions = sides.map(({ version }) => version);
  const lineMarks = isCell ? new Set() : repairLineMarks(chars, base, versions, repair);
  const rest = chars.filter(char => !lineMarks.has(char));
  return replacementsIn(rest, repairInlineMarks(rest, base, versions, repair), isCell, repair);
}

function examine({ chars, isCode }: Weave, repair: Repair): Replacement[] {
  if (isCode) return replacementsIn(chars, new Set(), false, repair);
  repairTables(chars, repair);
  const contested = new Set(roundsOf(editsOf(chars)).flat());
  const common = chars.filter(({ insertedBy }) => !(insertedBy && contested.has(insertedBy)));
  const pipes = new Set(/\| *:?-+:? *\|/.test(textOf(common)) ? matchesIn(chars, /(?<!\\)\|/g).flat() : []);
  const isEdge = (char: Char): boolean =>
    pipes.has(char) ||
    (char.text === '\n' && char.isShown && !(char.insertedBy && contested.has(char.insertedBy)));
  return split(chars, isEdge).flatMap(({ lead, chars: unit }) => {
    if (lead?.isShown === false || unit.some(char => repair.deleted.has(char))) return [];
    return examineUnit(unit, lead?.text === '|' && !textOf(unit).includes('\n'), repair);
  });
}

/**
 * One side's edits may arrive in parts. A window then lacks the earlier parts, which would pass for
 * text that all sides knew. This adds what is concurrent with the window's older batches.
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

function apply(session: Session, documentId: DocumentId, weaves: readonly Weave[]): void {
  const repair = new Repair();
  const found = weaves.flatMap(weave => examine(weave, repair));
  const page = session.pageOf(documentId);
  const deviceOf = (replicaId: ReplicaId) => session.replica.deviceOf(replicaId);
  // From the end, so that positions hold; at one position, the deletion comes first.
  const changes = [
    ...[...repair.deleted]
      .filter(({ text }) => !/[\udc00-\udfff]/.test(text))
      .map(({ at, text }) => ({ from: at, to: at + (/[\ud800-\udbff]/.test(text) ? 2 : 1), insert: '' })),
    ...[...repair.inserted].map(([at, insert]) => ({ from: at, to: at, insert })),
  ].sort((a, b) => b.from - a.from);
  if (changes.length > 0) page.writeUntracked(changes);
  for (const { first, last, versions } of found)
    addConflict(
      session,
      documentId,
      [first.id, last.id],
      versions.map(({ replicaId, text }) => ({ author: deviceOf(replicaId), text })),
    );
  for (const { char, text, reason } of repair.displaced) {
    const place =
      reason === 'deleted'
        ? 'in a row or column that someone else deleted'
        : 'while someone else changed that place too';
    session.catalogue.transact(catalogue =>
      addToReview(catalogue, {
        key: `${documentId} displaced ${keyOf(char.id)}`,
        type: 'notice',
        target: { documentId },
        text: `wrote “${text}” ${place}.`,
        author: deviceOf(char.id.replicaId),
      }),
    );
  }
}

/** `window`: from `windowOf`. False if it has to be called again later, and has changed nothing. */
export function mergeTexts(session: Session, window: Batches, isFirst: boolean): boolean {
  const { replica } = session;
  const batches = widened(isFirst ? window.slice(-firstBatchesMax) : window, replica);
  const texts = [...editsIn(batches, replica)].map(
    ([id, edits]) => [id, weavesOf(replica.text(id), edits, replica)] as const,
  );
  // Edits that are in no batch yet would pass for old text.
  if (texts.some(([, weaves]) => weaves === undefined || (weaves.length > 0 && replica.isBatching)))
    return false;
  for (const [id, weaves = []] of texts) if (weaves.length > 0) apply(session, id, weaves);
  closeSettledConflicts(session);
  return true;
}
