/**
 * Recovers what a device wrote before it became a reader, and nobody else has. Those batches no longer count,
 * so the documents do not show them, but the disk keeps them. A second replica without an access check (gate)
 * replays the disk, and is only read.
 */
import { catalogueIdOf, type DocumentId } from '../../base/ids.ts';
import type { DocumentMap } from '../../crdt/document/handles/map.ts';
import type { IdRange } from '../../crdt/text/messages.ts';
import { shownPositions } from '../../crdt/text/shown-positions.ts';
import type { Text } from '../../crdt/text/text.ts';
import { editsIn, type Edit } from '../../replica/documents/edits-in.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { readCatalogue } from '../../workspace/model/catalogue.ts';
import { titleOf } from '../../workspace/model/titles.ts';
import { untitledOf } from '../documents/by-kind.ts';
import type { UnsharedText } from '../session/space-session.ts';
import type { LocalSession } from './local-session.ts';

export async function unsharedText(session: LocalSession): Promise<readonly UnsharedText[]> {
  const { replica, keys, catalogue, firstPage } = session;
  const inserted = insertedBy(replica.gate?.ownAside().flatMap(editsIn) ?? []);
  if (inserted.size === 0) return [];
  const own = await session.runtime.replayWithoutAccessLists();
  const list = catalogueIdOf(nobleCrypto, keys.spaceId);
  const { documents, removed } = readCatalogue(own.document(list), firstPage);
  const sharedTitles = new Set(textsIn(catalogue.document.root));
  return [...documents, ...removed].flatMap(({ documentId, kind, title }) => {
    const ranges = inserted.get(documentId);
    const isRenamed = inserted.has(list) && title !== '' && !sharedTitles.has(title);
    if (ranges === undefined && !isRenamed) return [];
    const text = own.text(documentId);
    const shared = new Set(textsIn(replica.document(documentId).root));
    const values = new Set(textsIn(own.document(documentId).root).filter(one => !shared.has(one)));
    const passages = [...(isRenamed ? [title] : []), ...passagesOf(text, ranges ?? []), ...values];
    const page = text.toString();
    const shown = title || (kind === 'page' ? titleOf(page.split('\n')) : untitledOf(kind));
    return passages.length === 0 ? [] : [{ title: shown, passages, page }];
  });
}

/** For each document that these edits change, the characters that they insert into its text. */
function insertedBy(edits: readonly Edit[]): Map<DocumentId, IdRange[]> {
  const inserted = new Map<DocumentId, IdRange[]>();
  for (const { documentId, textOps } of edits) {
    const ranges = inserted.get(documentId) ?? [];
    inserted.set(documentId, ranges);
    for (const op of textOps)
      if (op.type === 'insert') ranges.push({ target: op.id, length: op.text.length });
  }
  return inserted;
}

/** Neighbouring characters make one passage, in whatever order they were typed. */
function passagesOf(text: Text, ranges: readonly IdRange[]): string[] {
  const joined: { from: number; to: number }[] = [];
  for (const { from, to } of shownPositions(text, ranges).toSorted((a, b) => a.from - b.from)) {
    const last = joined.at(-1);
    if (last?.to === from) last.to = to;
    else joined.push({ from, to });
  }
  return joined.map(({ from, to }) => text.slice(from, to).trim()).filter(passage => passage !== '');
}

/** The text in a document of any kind: its strings, without ids. */
function textsIn(map: DocumentMap): string[] {
  const valueOf = (key: string, kind: string): unknown => {
    if (kind === 'map') return textsIn(map.map(key));
    if (kind === 'register') return map.get(key);
    if (kind === 'text') return map.text(key).toString();
    if (kind === 'list') return map.list(key).toArray();
    if (kind !== 'tree') return undefined;
    const tree = map.tree(key);
    return [...tree.walk()].map(({ id }) => [...tree.values(id).values()]);
  };
  return map.keys().flatMap(key => map.kinds(key).flatMap(kind => stringsIn(valueOf(key, kind))));
}

function stringsIn(value: unknown): string[] {
  if (typeof value === 'string') return value.trim() === '' || /^[0-9a-f]{16}\S*$/.test(value) ? [] : [value];
  return typeof value === 'object' && value !== null && !(value instanceof Uint8Array)
    ? Object.values(value).flatMap(stringsIn)
    : [];
}
