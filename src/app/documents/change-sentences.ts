/** Says what a change was. Titles are those of today. */
import type { DocumentId } from '../../base/ids.ts';
import { shorten } from '../../base/shorten.ts';
import { cleanTitle } from '../../base/values.ts';
import type { OpId } from '../../crdt/context.ts';
import { wordsOf, type Passage } from '../../crdt/text/passages.ts';
import { sheetTree } from '../../services/bookings/booking-sheet.ts';
import { listOf } from '../../ui/format.ts';
import { nameOf } from '../../ui/names.ts';
import { dayText } from '../../ui/wall-dates.ts';
import { boardTree } from '../../workspace/model/board.ts';
import { isDay } from '../../workspace/model/card-values.ts';
import { nodeOf } from '../../workspace/model/edits.ts';
import { pollTree } from '../../workspace/model/poll.ts';
import { shownExcerpt } from '../../workspace/text/shown-text.ts';
import { recordedTitle } from './dates/local-dates.ts';
import type { ContentSession } from '../session/space-session.ts';
import { authorsOf, type Authored, type Fact } from '../../workspace/changes/read-changes.ts';
import { strings } from './change-strings.ts';

const quotedMax = 60;

export const namesOf = (session: ContentSession, changes: readonly Authored[]): string =>
  listOf([...new Set(authorsOf(changes).map(log => nameOf(session.writerOf(log).profile.name)))]);

export const latestMsOf = (changes: readonly Authored[]): number =>
  changes.reduce((latest, { wallMs }) => Math.max(latest, wallMs), 0);

/** On one line and without Markdown, unless it is nothing else. */
export function quoted(markdown: string): string {
  const text = markdown.slice(0, 20 * quotedMax);
  const shown = /[*_~`#[|>-]/.test(text) && text.trim().length > 3 ? shownExcerpt(text).trim() || text : text;
  return shorten(text.trim() === '' && text.includes('\n') ? '¶' : shown.replace(/\s+/g, ' '), quotedMax);
}

export function passageSentence(session: ContentSession, passage: Passage<Authored>): string {
  const { removed, added } = wordsOf(passage);
  const names = namesOf(session, passage.causes);
  if (added.length === 0) return strings.deleted(names, quoted(removed));
  if (removed.length === 0) return strings.wrote(names, quoted(added));
  return strings.replaced(names, quoted(removed), quoted(added));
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
  const tree = document.tree([sheetTree, pollTree].find(name => document.root.has(name)) ?? boardTree);
  const titleOf = (node: OpId | undefined): string =>
    recordedTitle(node && tree.spotOf(node) ? cleanTitle(tree.get(node, 'title')) : '');
  const title = titleOf(nodeOf(key));
  if (detail.type === 'moved' && typeof detail.to === 'object')
    return strings.movedTo(title, titleOf(detail.to));
  if (detail.type !== 'set') return strings.ofItem(detail.type, title);
  const { field, value } = detail;
  if (field === 'due' && isDay(value)) return strings.due(title, dayText(value));
  if (field === 'title') return strings.ofItem(field, recordedTitle(cleanTitle(value)));
  return strings.ofItem(value === true ? field : 'other', title);
}
