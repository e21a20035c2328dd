/** What `peerloom/space` exports of documents, in a browser and in Node. */
export type { Storable } from '../../crdt/value.ts';
export type { ChangeEvent, SpaceChange, SpaceDocument } from '../space-document.ts';
export type { Frozen, Snapshot, TreeNode, TypedList, TypedMap, TypedSet, TypedTree } from './typed.ts';
