/**
 * Review entries for text that was written into a cell while someone else deleted it (TABLE5). Devices
 * receive that text in different portions, so each entry names its characters, and the Review panel joins the
 * entries of a row.
 */
import type { DocumentId, DeviceId, ReplicaId } from '../../../base/ids.ts';
import { opKey, type OpId } from '../../../crdt/context.ts';
import type { KnownText } from '../../../crdt/text/deleted-text.ts';
import { idAt } from '../../../crdt/text/id-range.ts';
import { comparePoints, pointOf } from '../../../crdt/text/points.ts';
import type { Text } from '../../../crdt/text/text.ts';
import { cellKey, positionOfCharacter, type CellLabel } from '../../../space/tables/labels.ts';
import { keyOf } from '../../../base/values.ts';
import { nodeOf } from '../../model/edits.ts';
import { addToReview, type ReviewEntry } from '../../model/review.ts';
import { textOf } from '../markup/roles.ts';
import type { MergeSession } from '../session.ts';
import type { Displaced } from './tidy.ts';
import { restoredAs } from '../characters.ts';

export function reviewDisplaced(
  { catalogue }: Pick<MergeSession, 'catalogue'>,
  documentId: DocumentId,
  displaced: readonly Displaced[],
  deviceOf?: (replicaId: ReplicaId) => DeviceId | undefined,
): void {
  for (const { cell, pieces } of displaced)
    for (const { id, text: whole } of pieces)
      // An entry's text has a limit.
      for (const { index, 0: text } of whole.matchAll(/[^]{1,5000}/gu)) {
        const key = [documentId, cellKey(cell), keyOf(idAt(id, index)), text.length].join(' ');
        const author = deviceOf?.(id.replicaId);
        catalogue.transact(document =>
          addToReview(document, { key, type: 'cell', target: { documentId }, text, author }),
        );
      }
}

export const compareIds = ({ tree }: Text, a: OpId, b: OpId): number =>
  comparePoints(tree, pointOf(tree, { id: a, assoc: 1 }), pointOf(tree, { id: b, assoc: 1 }));

/** What the entries hold that is not back on the page: by cell, one piece a character, in text order. */
export function displacedIn(text: Text, entries: readonly ReviewEntry[]): Displaced[] {
  const characters = new Map<string, KnownText & { readonly cell: CellLabel }>();
  for (const entry of entries) {
    const [, table = '', row = '', column = '', start] = entry.key.split(' ');
    const first = nodeOf(start);
    if (first === undefined) continue;
    for (const { index, 0: character } of entry.text.matchAll(/[^]/gu)) {
      const id = restoredAs(text, idAt(first, index));
      if (positionOfCharacter(text, id)?.isShown === false)
        characters.set(opKey(id), { id, text: character, cell: { table, row, column } });
    }
  }
  const sorted = [...characters.values()].sort((a, b) => compareIds(text, a.id, b.id));
  return [...Map.groupBy(sorted, ({ cell }) => cellKey(cell)).values()]
    .flatMap(pieces => (pieces[0] ? { cell: pieces[0].cell, pieces } : []))
    .filter(one => displacedTextOf(one) !== '');
}

export const displacedTextOf = ({ pieces }: Displaced): string => textOf(pieces).trim();

/** Replaces the entries of type `cell` by one for each row. */
export function joinDisplaced(
  session: Pick<MergeSession, 'pageOf'>,
  entries: readonly ReviewEntry[],
): ReviewEntry[] {
  const inCells = entries.filter(({ type }) => type === 'cell');
  const rows = Map.groupBy(inCells, ({ key }) => key.split(' ', 3).join(' '));
  const joined = [...rows.values()].flatMap(parts => {
    const first = parts.find(({ text }) => text.trim() !== '');
    const documentId = first?.target.documentId;
    const cells = documentId === undefined ? [] : displacedIn(session.pageOf(documentId).crdt(), parts);
    return first && cells.length > 0
      ? [{ ...first, text: cells.map(displacedTextOf).join(' · '), parts }]
      : [];
  });
  return [...entries.filter(({ type }) => type !== 'cell'), ...joined];
}
