/** Decides whether the batches above a floor give a reader anything that the documents no longer show (READER7). */
import { nobleCrypto } from '../../base/crypto.ts';
import { decisionRecordIdOf, type DocumentId } from '../../base/ids.ts';
import { isBelow, pathsOf } from '../../base/stored-keys.ts';
import { opKey } from '../../crdt/context.ts';
import { mvRegisterKind, registerKind, treeKind } from '../../crdt/document/kinds.ts';
import { pathOf } from '../../crdt/document/messages.ts';
import type { TreeOp } from '../../crdt/tree/messages.ts';
import { Tree } from '../../crdt/tree/tree.ts';
import { containerAt } from '../../replica/documents/erased-names.ts';
import type { Floor } from '../../sync/access/floor.ts';
import { blankYjs, yjsEntriesOf } from '../erasure/blank-yjs.ts';
import { isSame } from '../erasure/contents.ts';
import type { Described } from '../erasure/described.ts';
import { editsOf } from '../erasure/offer.ts';
import { changesIn } from '../erasure/operations.ts';
import { LogReader } from '../reading/log-reader.ts';
import { inSlices } from '../runtime/in-slices.ts';
import type { SpaceRuntime } from '../runtime/space-runtime.ts';
import { copyOf } from './states.ts';
import { firstStatesOf } from './published.ts';

/** What is only hidden, such as the trash, is found by `Survey.hidesMoreThan`. */
export async function hasDeletionsAbove(floor: Floor, space: Described, { replica, platform }: SpaceRuntime) {
  const { batchLog: log } = replica;
  const bookkeeping = [floor.hash, decisionRecordIdOf(nobleCrypto, space.spaceId)];
  const counts = (id: DocumentId, path: readonly string[]): boolean =>
    !bookkeeping.includes(id) &&
    pathsOf(space.kindOf(id)).findLast(one => isBelow(path, one.path))?.role !== 'bookkeeping';
  /** Each value that was written above the floor: a test of whether it had one at the floor. */
  const writes = new Map<string, (first: Described['documents']) => boolean>();
  for await (const some of new LogReader(replica).stream(
    log.firstBeyond(floor.editsFrom),
    log.delivered.length,
  ))
    for (const { batch } of some.filter(one => !floor.covers(one.batch)))
      for (const change of changesIn(batch)) {
        const id = change.carried.documentId;
        if (change.type === 'text' && change.ops.some(({ type }) => type === 'delete')) return true;
        for (const { container, ops } of editsOf([change]).filter(one => counts(id, pathOf(one.container))))
          for (const op of ops) {
            if (['delete', 'remove', 'clear'].includes(op.type)) return true;
            if (op.type !== 'set') continue;
            if (![registerKind, mvRegisterKind, treeKind].some(({ code }) => code === container.kind))
              return true;
            const { node, key } = op as Partial<Extract<TreeOp, { type: 'set' }>>;
            const name = JSON.stringify([id, pathOf(container), container.kind, node && opKey(node), key]);
            if (writes.has(name)) return true;
            writes.set(name, first => {
              const { edited, loadedLeaf: tree } = containerAt(first.document(id), container) ?? {};
              if (!(tree instanceof Tree) || !node || key === undefined) return edited === true;
              return tree.parentOf(node) !== undefined && tree.get(node, key) !== undefined;
            });
          }
      }
  const states = await firstStatesOf(replica, floor);
  if (states === undefined) return true;
  const first = await inSlices(platform, copyOf({ ...states, texts: new Map() }, replica.replicaId));
  // Yjs deletes inside its updates.
  const hasBlanks = (id: DocumentId): boolean => {
    const document = space.documents.document(id);
    const given = new Map([...yjsEntriesOf(document), ...yjsEntriesOf(first.document(id))]);
    return [...blankYjs(document)].some(([key, entry]) => !isSame(given.get(key), entry));
  };
  return (
    [...writes.values()].some(hadValue => hadValue(first)) ||
    [...space.documents.documentIds()].some(hasBlanks)
  );
}
