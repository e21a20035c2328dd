/**
 * Records and settles competing versions: concurrent replacements of one word or number. The text keeps one,
 * and the Review panel has the others until someone picks (src/space/pages/conflicts.ts).
 */
import type { DeviceId, DocumentId, ReplicaId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import { positionOfCharacter } from '../../space/tables/labels.ts';
import { keyOf } from '../../base/values.ts';
import {
  conflictType,
  openConflicts,
  storedConflicts,
  versionTexts,
  type Conflict,
  type ConflictVersion,
} from '../../space/pages/conflicts.ts';
import type { MergeSession } from './session.ts';
import { recordRestores } from './tables/duplicates.ts';
import { tidyPage } from './tables/tidying.ts';
import type { Replacement } from './text/replacements.ts';
import { charactersOf } from './text/weave.ts';

export { openConflicts, versionTexts, type Conflict, type ConflictVersion };

type Session = Pick<MergeSession, 'catalogue' | 'pageOf'>;

/** An entry must fit into one transaction. */
const unitsMax = 50_000;

/** The text holds the first version, from `first` to `last`. False if Review does not hold the others. */
function addConflict(
  { catalogue }: Session,
  documentId: DocumentId,
  first: OpId,
  last: OpId,
  versions: readonly ConflictVersion[],
  typed: Conflict['typed'],
): boolean {
  const texts = versions.map(({ text }) => text).join('\n');
  if (texts.length > unitsMax) return false;
  const entries = catalogue.document.map('review');
  const entry = [
    conflictType,
    documentId,
    keyOf(first),
    keyOf(last),
    '',
    versions.map(({ author = null, text }) => [author, text]),
    typed.map(version => version.map(({ id, text }) => [keyOf(id), text])),
  ];
  // Devices that know the same edits write the same key. A key survives erasing the history, so it must not
  // reveal the text.
  let key = [
    documentId,
    conflictType,
    keyOf(first),
    keyOf(last),
    ...versions.map(({ author = '', text }) => author.slice(0, 6) + String(text.length)),
  ].join(' ');
  while (
    catalogue.document.root.gSet('reviewed').has(key) ||
    (entries.has(key) && JSON.stringify(entries.get(key)) !== JSON.stringify(entry))
  )
    key += '+';
  if (!entries.has(key)) catalogue.transact(document => void document.map('review').set(key, entry));
  return true;
}

/** Puts all versions into Review, and only then leaves the first of them in the text. */
export function storeVersions(
  session: Session,
  documentId: DocumentId,
  { first, last, versions, kept, dropped, typed = [] }: Replacement,
  deviceOf: (replicaId: ReplicaId) => DeviceId | undefined,
): void {
  const named = versions.map(({ replicaId, text }) => ({ author: deviceOf(replicaId), text }));
  if (!addConflict(session, documentId, first.id, last.id, named, typed.map(charactersOf))) return;
  session.pageOf(documentId).transact(transaction =>
    transaction.untracked(() => {
      const { text } = transaction;
      for (const { id } of dropped) {
        const { at = 0, isShown } = positionOfCharacter(text, id) ?? {};
        if (isShown === true)
          transaction.replace(at, at + (/[\ud800-\udbff]/.test(text.slice(at, at + 1)) ? 2 : 1));
      }
      transaction.restore(charactersOf(kept));
      recordRestores(transaction);
    }),
  );
}

function close({ catalogue }: Session, keys: readonly string[]): void {
  for (const key of keys)
    catalogue.transact(document => {
      document.map('review').delete(key);
      document.root.gSet('reviewed').add(key);
    });
}

export function closeSettledConflicts(session: Session): void {
  close(
    session,
    storedConflicts(session)
      .filter(({ isSettled }) => isSettled)
      .map(({ key }) => key),
  );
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
    else transaction.insertBefore(from, text, transaction.text.extras?.restores.current(anchor) ?? anchor);
    transaction.closeGroup();
  });
  tidyPage(session, documentId);
}
