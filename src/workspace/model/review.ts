/**
 * The entries of the Review panel: what a merge could not keep visible, and notices for people. The entries
 * are stored in the catalogue, so every device shows them until someone decides, also after a reload.
 * docs/protocols/app-documents.md has the stored form.
 */
import { isId, type DeviceId, type DocumentId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import { keyOf, textValue } from '../../base/values.ts';
import { nodeOf } from './edits.ts';

/** The space itself, a document, or a node of a document's tree. */
export interface Target {
  readonly documentId?: DocumentId;
  readonly node?: { readonly tree: string; readonly id: OpId };
}

const entryTypes = [
  /** `text` is a title that lost to a concurrent one. */
  'title',
  /** The same, and it was written as it is, although the winner contains it. */
  'shortened-title',
  /** `text` is a note of an older version that lost to a concurrent one. */
  'note',
  /** `text` is the JSON of `[key, value, title]` of a field that lost to a concurrent write. */
  'value',
  /** `author` worked on the target while someone else deleted it. */
  'deletion',
  /** `author` changed what the device `to` had booked or voted for; `text` says how. */
  'notice',
  /** `author` wrote it after being removed. `text`: a line of what was deleted, and one of what was added. */
  'late-edit',
  /** `author` wrote `text` in a table's cell that someone else deleted. The key names the cell and the characters. */
  'cell',
  /** Several people wrote at one position of a text, and all of it stays. The key names a character there. */
  'rivals',
] as const;

/** The kind of a notice, and then its values. Each reader renders it in their own language. */
export type NoticeCode = readonly string[];

export interface ReviewEntry {
  /** Equal on all devices that find the same loss. */
  readonly key: string;
  readonly type: (typeof entryTypes)[number];
  readonly target: Target;
  readonly text: string;
  /** The code of a notice. Versions up to 1.3 write none. */
  readonly code?: NoticeCode;
  readonly author?: DeviceId | undefined;
  readonly to?: DeviceId | undefined;
  /** The stored entries that are shown together as this one. */
  readonly parts?: readonly ReviewEntry[];
}

const textLengthMax = 20_000;

export const targetKey = ({ documentId, node }: Target): string =>
  `${documentId ?? 'space'}${node === undefined ? '' : `/${keyOf(node.id)}`}`;

export function readReview(catalogue: Document): readonly ReviewEntry[] {
  const entries = catalogue.map('review');
  const closed = catalogue.root.gSet('reviewed');
  return entries.keys().flatMap(key => (closed.has(key) ? [] : decodeEntry(key, entries.get(key))));
}

/** Does nothing if the entry is there, or was closed. A notice replaces the one before it. */
export function addToReview(catalogue: Document, entry: ReviewEntry): void {
  const { key, type, target, text, code, author = null, to = null } = entry;
  const entries = catalogue.map('review');
  if (type !== 'notice' && (entries.has(key) || catalogue.root.gSet('reviewed').has(key))) return;
  const { documentId = null, node } = target;
  const fields = [type, documentId, node?.tree ?? null, node ? keyOf(node.id) : null, text, author, to];
  entries.set(key, code ? [...fields, [...code]] : fields);
}

export function closeEntry(
  catalogue: Document,
  { key, type, parts = [] }: Pick<ReviewEntry, 'key'> & Partial<Pick<ReviewEntry, 'type' | 'parts'>>,
): void {
  for (const part of parts) closeEntry(catalogue, part);
  catalogue.map('review').delete(key);
  // A device that reads the log later finds the same loss again.
  if (type !== 'notice') catalogue.root.gSet('reviewed').add(key);
}

function decodeEntry(key: string, value: Value | undefined): ReviewEntry[] {
  const [stored, document, tree, node, text, author, to, code] = Array.isArray(value)
    ? (value as readonly Value[])
    : [];
  const type = entryTypes.find(one => one === stored);
  if (type === undefined) return [];
  const idOf = (id: Value | undefined) => (typeof id === 'string' && isId(id) ? id : undefined);
  const [documentId, id] = [idOf(document) as DocumentId | undefined, nodeOf(node)];
  const isNode =
    documentId !== undefined && id !== undefined && typeof tree === 'string' && /^\w{1,40}$/.test(tree);
  return [
    {
      key,
      type,
      target: isNode ? { documentId, node: { tree, id } } : documentId === undefined ? {} : { documentId },
      text: textValue(text, textLengthMax),
      ...(Array.isArray(code) && {
        code: (code as readonly Value[]).map(one => textValue(one, textLengthMax)),
      }),
      author: idOf(author) as DeviceId | undefined,
      to: idOf(to) as DeviceId | undefined,
    },
  ];
}
