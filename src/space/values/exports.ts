/** What `peerloom/space` exports of documents, in a browser and in Node. */
export type { Storable } from '../../crdt/value.ts';
export type { ChangeEvent, SpaceChange, SpaceDocument } from '../space-document.ts';
export type { AnyRecord, Collection, CollectionOptions, TextField } from './collection.ts';
export type {
  CollectionName,
  RecordAt,
  Frozen,
  Snapshot,
  TreeNode,
  TypedList,
  TypedMap,
  TypedSet,
  TypedTree,
} from './typed.ts';
