/** Reads the current contents of documents, to check that an erasure preserves them. */
import { keys } from '../../base/stored-keys.ts';
import type { DocumentId } from '../../base/ids.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { DocumentTree } from '../../crdt/document/handles/tree.ts';
import { List } from '../../crdt/list/list.ts';
import { ClearableMVRegister, ClearableRegister } from '../../crdt/registers/clearable-register.ts';
import { ORSet } from '../../crdt/sets/or-set.ts';
import { Text } from '../../crdt/text/text.ts';
import { Tree } from '../../crdt/tree/tree.ts';
import { valueKey, type Value } from '../../crdt/value.ts';
import type { Documents } from '../../replica/documents/documents.ts';
import { isErasedName } from '../../replica/documents/erased-names.ts';
import { updatesMap } from '../yjs/names.ts';
import { isReplaced } from '../values/slots.ts';
import { cellOf } from '../values/cells.ts';
import { keptValue, shownText } from './kept-values.ts';
import { keysOfDeletedFields } from './deleted-fields.ts';

export const isSame = (a: Value | undefined, b: Value | undefined): boolean =>
  a === b || (typeof a === 'object' && typeof b === 'object' && valueKey(a) === valueKey(b));

/** The `valueKey` of the name and value of each mark that shows. */
export const shownMarksOf = (text: Text): Set<string> =>
  new Set(text.spans().flatMap(({ marks }) => [...marks].map(valueKey)));

/** The top-level trees, which is where the app has them. */
export const treesOf = (document: Document): [name: string, tree: DocumentTree][] =>
  document
    .keys()
    .filter(key => document.root.kinds(key).includes('tree'))
    .map(key => [key, document.tree(key)]);

function shownBy(leaf: unknown, container?: Container): unknown {
  if (leaf instanceof Text) {
    const text = container ? shownText(container) : leaf;
    return text.spans().map(({ from, to, marks }) => [text.slice(from, to), ...marks]);
  }
  if (leaf instanceof List)
    return container?.parent?.id.key === updatesMap && /^[\w-]{12}$/.test(container.id.key)
      ? leaf.length
      : leaf.toArray();
  if (leaf instanceof ORSet || leaf instanceof ClearableMVRegister) return leaf.values();
  const cell = leaf instanceof ClearableRegister ? cellOf(container) : undefined;
  return container && cell && [cell, ...(cell.rivals ?? [])].map(one => keptValue(container, one));
}

const shownByTree = (tree: Tree, hiddenKeys: ReadonlySet<string>): unknown =>
  Array.from(tree.walk('root'), ({ id, depth }) => [
    depth,
    ...[...tree.values(id)].filter(([key]) => !hiddenKeys.has(key)),
  ]);

/** Leaves out what a program has replaced, what lies under an erased name, and maps whose keys an erasure replaces. */
function* shownIn(document: Document, map: Container): Iterable<unknown> {
  for (const child of map.sortedChildren()) {
    const { key } = child.id;
    if (!child.present || isErasedName(key) || key === keys['former-slugs'] || isReplaced(child)) continue;
    if (child.kind === undefined) yield* shownIn(document, child);
    else {
      const leaf = child.leaf(document.context);
      yield leaf instanceof Tree ? shownByTree(leaf, keysOfDeletedFields(document)) : shownBy(leaf, child);
    }
  }
}

/** The values that blanking could damage, as JSON. Bytes, and Yjs updates, count by their length or number. */
export function contentsOf(documents: Pick<Documents, 'document' | 'text'>, id: DocumentId): string {
  const document = documents.document(id);
  const shown = [shownBy(documents.text(id)), ...shownIn(document, document.containers)];
  return JSON.stringify(shown, (_, value: unknown) => (value instanceof Uint8Array ? value.length : value));
}

export const idsIn = (documents: Pick<Documents, 'textIds' | 'documentIds'>): DocumentId[] => [
  ...new Set([...documents.textIds(), ...documents.documentIds()]),
];

/** The ids of pictures that a text may show. A file's id gives two of them. */
export const mentionedIn = (text: string): string[] => text.match(/[0-9a-f]{32}/g) ?? [];
export const mentionsIn = (documents: Pick<Documents, 'document' | 'text'>, id: DocumentId): string[] =>
  mentionedIn(contentsOf(documents, id));
