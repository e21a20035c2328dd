/**
 * Records and settles competing versions: concurrent replacements of one word or number. The text keeps one,
 * and the Review panel has the others until someone picks (src/space/pages/conflicts.ts).
 */
import type { DeviceId, DocumentId, ReplicaId } from '../../base/ids.ts';
import { keyOf } from '../../base/values.ts';
import { conflictType, openConflicts, storedConflicts } from '../../space/pages/conflicts.ts';
import { closeEntry } from '../model/review.ts';
import { deleteCharacters, restoredAs } from './characters.ts';
import type { MergeSession } from './session.ts';
import { recordRestores } from './tables/duplicates.ts';
import { tidyPage } from './tables/tidying.ts';
import type { Replacement } from './text/replacements.ts';
import { charactersOf } from './text/weave.ts';

type Session = Pick<MergeSession, 'catalogue' | 'pageOf'>;

/** An entry must fit into one transaction. */
const unitsMax = 50_000;

/** Puts all versions into Review, and only then leaves the first of them in the text. */
export function storeVersions(
  session: Session,
  documentId: DocumentId,
  { first, last, versions: unnamed, kept, dropped, typed = [] }: Replacement,
  deviceOf: (replicaId: ReplicaId) => DeviceId | undefined,
): void {
  const { catalogue } = session;
  const versions = unnamed.map(({ replicaId, text }) => ({ author: deviceOf(replicaId), text }));
  if (versions.map(({ text }) => text).join('\n').length > unitsMax) return;
  const ends = [keyOf(first.id), keyOf(last.id)];
  const entries = catalogue.document.map('review');
  const entry = [
    conflictType,
    documentId,
    ...ends,
    '',
    versions.map(({ author = null, text }) => [author, text]),
    typed.map(version => charactersOf(version).map(({ id, text }) => [keyOf(id), text])),
  ];
  // Devices that know the same edits write the same key. A key survives erasing the history, so it must not
  // reveal the text.
  let key = [
    documentId,
    conflictType,
    ...ends,
    ...versions.map(({ author = '', text }) => author.slice(0, 6) + String(text.length)),
  ].join(' ');
  while (
    catalogue.document.root.gSet('reviewed').has(key) ||
    (entries.has(key) && JSON.stringify(entries.get(key)) !== JSON.stringify(entry))
  )
    key += '+';
  if (!entries.has(key)) catalogue.transact(document => void document.map('review').set(key, entry));
  session.pageOf(documentId).transact(transaction =>
    transaction.untracked(() => {
      deleteCharacters(transaction, dropped);
      transaction.restore(charactersOf(kept));
      recordRestores(transaction);
    }),
  );
}

function close({ catalogue }: Session, keys: readonly string[]): void {
  for (const key of keys) catalogue.transact(document => closeEntry(document, { key }));
}

export function closeSettledConflicts(session: Session): void {
  for (const { key, isSettled } of storedConflicts(session)) if (isSettled) close(session, [key]);
}

/** Without `text`, the page stays as it is. */
export function resolveConflict(session: Session, key: string, text?: string): void {
  const conflict = openConflicts(session).find(({ keys }) => keys.includes(key));
  if (conflict === undefined) return;
  const { documentId, keys, anchor, from, to } = conflict;
  close(session, keys);
  if (text === undefined) return;
  session.pageOf(documentId).transact(transaction => {
    transaction.closeGroup();
    // Even the stored version is written anew, so that two different picks at once compete again.
    if (from < to) transaction.replace(from, to, text);
    // Inserts at the tombstone itself. If its table cell is deleted, the text then goes to Review, and not
    // into a neighbouring cell.
    else transaction.insertBefore(from, text, restoredAs(transaction.text, anchor));
    transaction.closeGroup();
  });
  tidyPage(session, documentId);
}
