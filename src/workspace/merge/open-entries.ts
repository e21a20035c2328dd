/** Selects the entries of the Review panel that still need a decision. */
import { assertNever } from '../../base/assert.ts';
import { cleanTitle } from '../../base/values.ts';
import { Note } from '../model/notes.ts';
import { storedTitle } from '../model/stored-title.ts';
import { targetKey, type ReviewEntry } from '../model/review.ts';
import type { MergeSession } from './session.ts';
import { isPartOf } from '../model/is-part-of.ts';
import { isLostText, readLostValue } from './lost-value.ts';

type Session = Pick<MergeSession, 'catalogue' | 'valuesOf' | 'pageOf' | 'subscribeDocuments'>;

export function noteOf(session: Session, { target: { documentId, node } }: ReviewEntry): Note | undefined {
  return documentId && node && new Note(session, documentId, node.tree, node.id);
}

/**
 * Leaves out what is visible anyway. Two people who type in one title at once overwrite each other
 * at every keystroke, so a title is also left out if a longer one continues it.
 */
export function openEntries(session: Session, entries: readonly ReviewEntry[]): readonly ReviewEntry[] {
  const alike = Map.groupBy(
    entries,
    ({ target, type }) => `${targetKey(target)} ${type === 'shortened-title' ? 'title' : type}`,
  );
  return [...alike.values()].flatMap(group =>
    group.filter(
      (entry, at) => isOpen(session, entry) && !group.some((other, n) => covers(other, entry, n < at)),
    ),
  );
}

function covers(other: ReviewEntry, entry: ReviewEntry, isEarlier: boolean): boolean {
  if (['notice', 'late-edit', 'cell', 'rivals'].includes(entry.type)) return false;
  if (other.text === entry.text) return isEarlier;
  if (entry.type === 'value' && !isLostText(entry)) return false;
  const isSameAuthor =
    entry.author === undefined || other.author === undefined || entry.author === other.author;
  return isSameAuthor && entry.type !== 'shortened-title' && isPartOf(entry.text, other.text);
}

function isOpen(session: Session, entry: ReviewEntry): boolean {
  const { type, target, text } = entry;
  const { documentId, node } = target;
  const tree = documentId && node && session.valuesOf(documentId).document.tree(node.tree);
  const spot = node && tree?.spotOf(node.id);
  if (node !== undefined && spot === undefined) return false;
  switch (type) {
    case 'title':
      return !isPartOf(cleanTitle(text), storedTitle(session, target).read());
    case 'shortened-title':
      return cleanTitle(text) !== storedTitle(session, target).read();
    case 'note':
      return noteOf(session, entry)?.lacks(text) === true;
    case 'value':
      return readLostValue(session, entry) !== undefined;
    case 'deletion':
      if (node !== undefined) return spot?.parent === 'trash';
      return (
        documentId !== undefined &&
        session.catalogue.document.map('documents').map(documentId).get('removed') === true
      );
    case 'notice':
    case 'late-edit':
    case 'cell':
    case 'rivals':
      return true;
    default:
      return assertNever(type);
  }
}
