/**
 * Competing replacements in a text, as entries of Review. The text keeps every side's characters until
 * someone picks a version. docs/protocols/app-documents.md has the stored form.
 */
import { isId, type DeviceId, type DocumentId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Value } from '../../crdt/value.ts';
import { keyOf } from '../../ui/values.ts';
import { nodeOf } from '../../workspace/model/edits.ts';
import type { SpaceSession } from '../session/space-session.ts';

type Session = Pick<SpaceSession, 'catalogue' | 'pageOf'>;

export interface ConflictVersion {
  readonly author: DeviceId | undefined;
  /** Markdown. */
  readonly text: string;
}

export interface Conflict {
  readonly key: string;
  readonly documentId: DocumentId;
  readonly from: number;
  readonly to: number;
  readonly versions: readonly ConflictVersion[];
  /** Someone has deleted some of the merged text since. */
  readonly isSettled: boolean;
}

/** The different versions. An empty one is a deletion. */
export const versionTexts = ({ versions }: Conflict): string[] => [
  ...new Set(versions.map(({ text }) => text.trim())),
];

const type = 'replacement';
/** An entry must fit into one transaction. */
const unitsMax = 100_000;

const placeOf = (session: Session, documentId: DocumentId, first: OpId, last: OpId) =>
  session.pageOf(documentId).placeOf({ start: { id: first, assoc: 1 }, end: { id: last, assoc: -1 } });

export function addConflict(
  session: Session,
  documentId: DocumentId,
  [first, last]: readonly [OpId, OpId],
  versions: readonly ConflictVersion[],
): void {
  const { from = 0, to = 0 } = placeOf(session, documentId, first, last) ?? {};
  const merged = session.pageOf(documentId).start(to).slice(from);
  const lengths = versions.map(({ text }) => text.length);
  // Devices that know the same edits write the same key.
  const key = [documentId, keyOf(first), keyOf(last), ...lengths].join(' ');
  if (lengths.reduce((sum, length) => sum + length, merged.length) > unitsMax) return;
  session.catalogue.transact(catalogue => {
    const entries = catalogue.map('review');
    if (entries.has(key) || catalogue.root.gSet('reviewed').has(key)) return;
    entries.set(key, [
      type,
      documentId,
      keyOf(first),
      keyOf(last),
      merged,
      versions.map(({ author = null, text }) => [author, text]),
    ]);
  });
}

const listOf = (value: Value | undefined): readonly Value[] =>
  Array.isArray(value) ? (value as readonly Value[]) : [];
const idOf = (value: Value | undefined): string | undefined =>
  typeof value === 'string' && isId(value) ? value : undefined;

function isSubsequence(part: string, whole: string): boolean {
  let matched = 0;
  for (const unit of whole.split('')) if (unit === part[matched]) matched++;
  return matched === part.length;
}

function storedConflicts(session: Session): Conflict[] {
  const { document } = session.catalogue;
  const entries = document.map('review');
  return entries.keys().flatMap(key => {
    const [code, page, start, end, merged, stored] = listOf(entries.get(key));
    const [documentId, first, last] = [idOf(page) as DocumentId | undefined, nodeOf(start), nodeOf(end)];
    if (code !== type || !documentId || !first || !last || typeof merged !== 'string') return [];
    const place = placeOf(session, documentId, first, last);
    if (place === undefined) return [];
    const versions = listOf(stored)
      .map(listOf)
      .flatMap(([author, text]) =>
        typeof text === 'string' ? [{ author: idOf(author) as DeviceId | undefined, text }] : [],
      );
    // A repair of the marks around it decides nothing.
    const isWhole = isSubsequence(
      merged.replace(/[*_~]/g, ''),
      session.pageOf(documentId).start(place.to).slice(place.from),
    );
    const isSettled = !isWhole || place.from === place.to || document.root.gSet('reviewed').has(key);
    return [{ key, documentId, ...place, versions, isSettled }];
  });
}

const overlap = (a: Conflict, b: Conflict): boolean =>
  a.documentId === b.documentId && a.from < b.to && b.from < a.to;

/** A place can be found again when more has arrived. Its fullest entry counts. */
export function openConflicts(session: Session): Conflict[] {
  const size = ({ versions }: Conflict): number =>
    versions.reduce((sum, { text }) => sum + text.length + 1, 0);
  return storedConflicts(session)
    .filter(({ isSettled }) => !isSettled)
    .sort((a, b) => size(b) - size(a))
    .filter((one, at, all) => !all.slice(0, at).some(other => overlap(one, other)))
    .sort((a, b) => a.documentId.localeCompare(b.documentId) || a.from - b.from);
}

function close({ catalogue }: Session, conflicts: readonly Conflict[]): void {
  for (const { key } of conflicts)
    catalogue.transact(document => {
      document.map('review').delete(key);
      document.root.gSet('reviewed').add(key);
    });
}

export function closeSettledConflicts(session: Session): void {
  close(
    session,
    storedConflicts(session).filter(({ isSettled }) => isSettled),
  );
}

/** Without `text`, the place stays as it is. */
export function resolveConflict(session: Session, key: string, text?: string): void {
  const all = storedConflicts(session);
  const conflict = all.find(one => one.key === key);
  if (conflict === undefined || conflict.isSettled) return;
  close(
    session,
    all.filter(one => overlap(one, conflict)),
  );
  if (text === undefined) return;
  // Written anew: if two people each only deleted the other's version at once, nothing would be left.
  const page = session.pageOf(conflict.documentId);
  page.replace(conflict.from, conflict.to, '');
  page.replace(conflict.from, conflict.from, text);
}
