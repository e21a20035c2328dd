/** What `peerloom/space` exports of documents, in a browser and in Node. */
export type { Storable, Value } from '../../crdt/value.ts';
export type { OpId } from '../../crdt/context.ts';
export type { DocumentCounter, DocumentGCounter } from '../../crdt/document/handles/counter.ts';
export type { Edited } from '../../crdt/document/handles/handle.ts';
export type { DocumentList } from '../../crdt/document/handles/list.ts';
export type { DocumentMap } from '../../crdt/document/handles/map.ts';
export type { DocumentGSet, DocumentSet, DocumentTwoPhaseSet } from '../../crdt/document/handles/sets.ts';
export type { DocumentMVRegister, DocumentRegister } from '../../crdt/document/handles/registers.ts';
export type { DocumentText } from '../../crdt/document/handles/text.ts';
export type { DocumentTree } from '../../crdt/document/handles/tree.ts';
export type { DocumentChange } from '../../crdt/document/messages.ts';
export type { Parent, Spot } from '../../crdt/tree/messages.ts';
export type { Author, ChangeEvent, SpaceChange, SpaceDocument } from '../space-document.ts';
export type { CollectionChange, ValueChange } from './collection-changes.ts';
export type { AnyRecord, Collection, CollectionOptions, InputOf, RecordOf, TextField } from './collection.ts';
export type { FieldChange, RecordChange } from './record-history.ts';
export type { InvalidRecord, RecordSchema, SchemaIssue } from './record-schema.ts';
export type {
  CollectionName,
  ListAt,
  MapAt,
  NameOf,
  RecordAt,
  SetAt,
  TreeAt,
  Frozen,
  Snapshot,
  TreeNode,
  TypedList,
  TypedMap,
  TypedSet,
  TypedTree,
} from './typed.ts';
