/**
 * An erasure replaces deleted map keys and removed members of 2P-Sets by hashes (ERASE23). A device that was
 * absent still uses the real ones, so its edits are matched with the hashes here.
 */
import { toHex, utf8 } from '../../base/bytes.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { contains } from '../../clocks/dotted-version-vector.ts';
import { erasedPrefix, type Container } from '../../crdt/document/container.ts';
import type { Document } from '../../crdt/document/document.ts';
import { registerKind, type LeafOp } from '../../crdt/document/kinds.ts';
import {
  countersOfBatch,
  pathOf,
  type ContainerId,
  type DocumentBatch,
  type Entry,
} from '../../crdt/document/messages.ts';
import type { ClearableRegister } from '../../crdt/registers/clearable-register.ts';
import type { MVSetOp } from '../../crdt/registers/messages.ts';
import { valueKey, type Value } from '../../crdt/value.ts';

export const isErasedName = (value: Value): boolean =>
  typeof value === 'string' && value.startsWith(erasedPrefix);

export const erasedNameOf = (value: Value): string =>
  isErasedName(value)
    ? (value as string)
    : erasedPrefix + toHex(nobleCrypto.hashParts('peerloom/erased', [utf8(valueKey(value))]).subarray(0, 12));

/** The container that has the history of this one, under either name. Two carriers may name it differently. */
export function counterpartOf(document: Document, { parent, key, kind }: ContainerId): Container | undefined {
  if (parent === undefined) return document.containers;
  const map = counterpartOf(document, parent);
  const hash = erasedNameOf(key);
  const name = map?.child(hash, kind)?.edited
    ? hash
    : key === hash
      ? [...(map?.children.keys() ?? [])].find(one => erasedNameOf(one) === hash)
      : key;
  return name === undefined ? undefined : map?.child(name, kind);
}

export const containerAt = (document: Document, { parent, key, kind }: ContainerId): Container | undefined =>
  parent === undefined ? document.containers : containerAt(document, parent)?.child(key, kind);

/** The values that take the batch's edits under the names that it gives them. */
function acceptingOf(batch: DocumentBatch, document: Document): Set<Container | undefined> {
  const edits = batch.entries.filter(entry => entry.type === 'edit');
  const accepting = [...Map.groupBy(edits, ({ container }) => containerAt(document, container))].filter(
    ([container, entries]) =>
      container?.edited === true &&
      container.kind?.refuse(
        container.leaf(document.context),
        entries.flatMap(({ ops }) => ops as readonly LeafOp[]),
      ) === undefined,
  );
  return new Set(accepting.map(([container]) => container));
}

/** For a batch that was refused, since it refers to what lies under another name. */
export function withErasedNames(batch: DocumentBatch, document: Document): DocumentBatch {
  const place = (id: ContainerId): ContainerId =>
    counterpartOf(document, id)?.id ?? { ...id, parent: id.parent && place(id.parent) };
  const accepting = acceptingOf(batch, document);
  const translate = (entry: Entry): Entry => {
    if (accepting.has(containerAt(document, entry.container))) return entry;
    const container = place(entry.container);
    const { parent, key } = container;
    const isRewritten =
      entry.type === 'edit' && container.kind === registerKind.code && key !== entry.container.key;
    if (!isRewritten || !isErasedName(key) || parent === undefined) return { ...entry, container };
    // A `set` wins over a concurrent deletion, so it keeps its key. What it has overwritten is gone.
    const register = counterpartOf(document, parent)?.child(entry.container.key, registerKind.code);
    const known = (register?.loadedLeaf as ClearableRegister | undefined)?.register.siblings.context;
    const ops = (entry.ops as readonly MVSetOp[]).map(op => ({
      ...op,
      overwrites: op.overwrites.filter(dot => known !== undefined && contains(known, dot)),
    }));
    return { ...entry, container: { ...entry.container, parent }, ops };
  };
  return { ...batch, entries: batch.entries.map(translate) };
}

/** Each takes an operation in memory, and a forged deletion can claim any number. */
const skippedCountersMax = 2 ** 18;

/**
 * For a batch that is refused under both names, since the history of one of its values is split between them.
 * Nothing under an erased name shows, so its edits there only use up their counters, and later edits still count.
 */
export function withoutErasedEdits(batch: DocumentBatch): DocumentBatch {
  if (countersOfBatch(batch) > skippedCountersMax) return batch;
  const { replicaId } = batch;
  let next = batch.firstCounter;
  const entries = batch.entries.map((entry): Entry => {
    const { container, counters } = entry;
    const { parent, key, kind } = container;
    const first = next;
    next += counters;
    if (entry.type !== 'edit' || parent === undefined || !pathOf(container).some(isErasedName)) return entry;
    // The deletion of a key still counts. All that it has overwritten there is blank.
    if (kind === registerKind.code && !pathOf(parent).some(isErasedName))
      return { ...entry, ops: (entry.ops as readonly MVSetOp[]).map(op => ({ ...op, overwrites: [] })) };
    const ops = Array.from({ length: counters }, (_, at) => ({
      type: 'touch' as const,
      id: { replicaId, counter: first + at },
      key,
      kind,
    }));
    return { ...entry, container: parent, ops };
  });
  return { ...batch, entries };
}
