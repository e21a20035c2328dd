/** Says what a change was. Titles are those of today. */
import type { DocumentId } from '../../base/ids.ts';
import { shorten } from '../../base/shorten.ts';
import { cleanTitle } from '../../base/values.ts';
import type { OpId } from '../../crdt/context.ts';
import { sheetTree } from '../../services/bookings/booking-sheet.ts';
import { listOf } from '../../ui/format.ts';
import { nameOf } from '../../ui/names.ts';
import { dayText } from '../../ui/wall-dates.ts';
import { boardTree, cardReader } from '../../workspace/model/board.ts';
import { isDay } from '../../workspace/model/card-values.ts';
import { nodeOf } from '../../workspace/model/edits.ts';
import { pollTree } from '../../workspace/model/poll.ts';
import type { PageChange } from '../../workspace/changes/pages/page-changes.ts';
import { recordedTitle } from './dates/local-dates.ts';
import type { ContentSession } from '../session/space-session.ts';
import { authorsOf, type Authored, type Fact } from '../../workspace/changes/read-changes.ts';
import { strings } from './change-strings.ts';
import { isCellKey } from '../../base/cell-keys.ts';
import { fieldAt, fieldsTree, fieldWithKey } from '../../workspace/model/board-fields.ts';
import { cellAs, decodeCell } from '../../workspace/model/cells.ts';
import { directoryOf } from '../people/directory.ts';
import { cellText, nameOfField } from './cell-text.ts';

const quotedMax = 60;

export const namesOf = (session: ContentSession, changes: readonly Authored[]): string =>
  listOf([...new Set(authorsOf(changes).map(log => nameOf(session.writerOf(log).profile.name)))]);

export const latestMsOf = (changes: readonly Authored[]): number =>
  changes.reduce((latest, { wallMs }) => Math.max(latest, wallMs), 0);

/** Shown text on one line. Its spaces at either end stay. */
export function quoted(shown: string): string {
  const text = shown.slice(0, 20 * quotedMax);
  if (text.trim() === '' && text.includes('\n')) return '¶';
  const cells = text.includes('\t') ? text.split(/[\t\n]/).filter(cell => cell.trim() !== '') : [text];
  return shorten(cells.join(' · ').replace(/\s+/g, ' '), quotedMax);
}

export function changeSentence(
  session: ContentSession,
  { kind, causes, ...change }: PageChange<Authored>,
): string {
  const [removed = '', added = ''] = [change.removed, change.added].map(
    text => quoted(text).trim() || quoted(text),
  );
  const names = namesOf(session, causes);
  if (kind === 'deleted') return strings.deleted(names, removed);
  if (kind === 'wrote') return strings.wrote(names, added);
  if (kind === 'replaced') return strings.replaced(names, removed, added);
  return strings.did(kind, names, (added || removed).trim() || '…');
}

export function factSentence(session: ContentSession, documentId: DocumentId, fact: Fact): string {
  const { action, detail, key } = fact;
  if (detail === undefined || detail.type === 'settings')
    return strings.ofDocument[
      action === 'renamed' || action === 'moved' || action === 'restored' ? action : 'changed'
    ];
  if (!('key' in detail) && detail.type !== 'note')
    return strings.ofPerson(detail.type, namesOf(session, [fact]));
  const { document } = session.valuesOf(documentId);
  // A sheet has a map with the name of a poll's tree.
  const node = nodeOf(key);
  const isField = node !== undefined && document.tree(fieldsTree).spotOf(node) !== undefined;
  const tree = document.tree(
    isField ? fieldsTree : ([sheetTree, pollTree].find(name => document.root.has(name)) ?? boardTree),
  );
  const titleOf = (one: OpId | undefined): string =>
    recordedTitle(one && tree.spotOf(one) ? cleanTitle(tree.get(one, 'title')) : '');
  const title = titleOf(node);
  const changedField = isField ? fieldAt(document, node) : undefined;
  if (changedField !== undefined) return strings.ofField(detail.type, nameOfField(changedField));
  if (detail.type === 'moved' && typeof detail.to === 'object')
    return strings.movedTo(title, titleOf(detail.to));
  const isOnBoard =
    node !== undefined && !isField && document.root.has(boardTree) && tree.spotOf(node) !== undefined;
  if (detail.type === 'people' && isOnBoard) {
    const { people } = cardReader(document)(node);
    return people.length === 0
      ? strings.unassigned(title)
      : strings.assigned(title, listOf(people.map(({ name }) => nameOf(name))));
  }
  if (detail.type !== 'set') return strings.ofItem(detail.type, title);
  const { field, value } = detail;
  if (field === 'due' && isDay(value)) return strings.due(title, dayText(value));
  const ofCell = isCellKey(field) ? fieldWithKey(document, field) : undefined;
  if (ofCell !== undefined) {
    const cell = cellAs(ofCell.type, decodeCell(value, directoryOf(session)));
    const name = nameOfField(ofCell);
    return cell
      ? strings.cell(title, name, quoted(cellText(ofCell.type, cell, 'whole')))
      : strings.emptied(title, name);
  }
  const former = recordedTitle(cleanTitle(fact.formerValue));
  if (field === 'title' && isOnBoard) {
    const what = tree.spotOf(node)?.parent === 'root' ? 'column' : 'card';
    const now = recordedTitle(cleanTitle(value));
    return fact.formerValue === undefined
      ? strings.renamedOnBoard(what, now)
      : strings.renamedFrom(what, former, now);
  }
  if (field === 'title') return strings.ofItem(field, recordedTitle(cleanTitle(value)));
  return strings.ofItem(value === true ? field : 'other', title);
}
