/** Reads the current contents of documents, to check that an erasure preserves them. */
import type { DocumentId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { DocumentTree } from '../../crdt/document/handles/tree.ts';
import { pathOf } from '../../crdt/document/messages.ts';
import { List } from '../../crdt/list/list.ts';
import { ClearableMVRegister, ClearableRegister } from '../../crdt/registers/clearable-register.ts';
import { ORSet } from '../../crdt/sets/or-set.ts';
import { Text } from '../../crdt/text/text.ts';
import { Tree } from '../../crdt/tree/tree.ts';
import { valueKey, type Value } from '../../crdt/value.ts';
import type { Documents } from '../../replica/documents/documents.ts';
import { isErasedName } from '../../replica/documents/erased-names.ts';
import { remainingValue } from '../values/slots.ts';

export const isSame = (a: Value | undefined, b: Value | undefined): boolean =>
  a === b || (typeof a === 'object' && typeof b === 'object' && valueKey(a) === valueKey(b));

/** Undefined if the text does not know this character. */
export function isShown({ tree }: Text, { replicaId, counter }: OpId): boolean | undefined {
  const run = tree.agents.find(replicaId, counter);
  return run < 0 ? undefined : tree.runs.visible[run] !== 0;
}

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
  if (leaf instanceof Text)
    return leaf.spans().map(({ from, to, marks }) => [leaf.slice(from, to), ...marks]);
  if (leaf instanceof List) return leaf.toArray();
  if (leaf instanceof ORSet || leaf instanceof ClearableMVRegister) return leaf.values();
  if (leaf instanceof Tree) return [...leaf.walk('root')].map(({ id, depth }) => [depth, ...leaf.values(id)]);
  return leaf instanceof ClearableRegister && container !== undefined ? remainingValue(container) : undefined;
}

/** The values that blanking could damage, as JSON. Bytes count by their length, since Yjs updates do change. */
export function contentsOf(documents: Pick<Documents, 'document' | 'text'>, id: DocumentId): string {
  const { containers, context } = documents.document(id);
  // What an absent device has written under an erased name does not show.
  const leaves = [...containers.presentLeaves()]
    .filter(({ container }) => !pathOf(container.id).some(isErasedName))
    .map(({ container }) => shownBy(container.leaf(context), container));
  return JSON.stringify([shownBy(documents.text(id)), ...leaves], (_, value: unknown) =>
    value instanceof Uint8Array ? value.length : value,
  );
}

export const idsIn = (documents: Pick<Documents, 'textIds' | 'documentIds'>): DocumentId[] => [
  ...new Set([...documents.textIds(), ...documents.documentIds()]),
];

/** The ids of pictures that a text may show. A file's id gives two of them. */
export const mentionedIn = (text: string): string[] => text.match(/[0-9a-f]{32}/g) ?? [];
export const mentionsIn = (documents: Pick<Documents, 'document' | 'text'>, id: DocumentId): string[] =>
  mentionedIn(contentsOf(documents, id));
