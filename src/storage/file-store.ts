/**
 * The port for the bytes of files, and the state machine of one local copy.
 *
 * Several tabs share one disk, so no tab's memory is the truth. Each change is a compare-and-set:
 * the adapter reads the record, calls `applyChange`, and writes record and bytes in one durable
 * transaction.
 */
import type { DeviceId } from '../base/ids.ts';
import { isWhole } from './whole-copy.ts';

/** 64 hex digits: SHA-256 of the file's manifest. */
export type FileId = string;

/**
 * `partial`: being fetched or added. `held`: every piece was verified and stored. `damaged`: it was
 * held, and a piece has failed its hash since. `leaving`: held, but no longer counted as a witness.
 * `declined`: no bytes, and the user does not want any here.
 */
export type CopyState = 'partial' | 'held' | 'damaged' | 'leaving' | 'declined';

/** Pinned: stored by field name. */
export interface CopyRecord {
  readonly id: FileId;
  readonly size: number;
  readonly state: CopyState;
  /** Including the manifest, which is piece 0. */
  readonly pieces: number;
  /** One bit for each stored piece. */
  readonly bitmap: Uint8Array;
  /** How many bits are set. */
  readonly stored: number;
  /** Added or opened here, so never dropped automatically. */
  readonly isPinned: boolean;
  /** Hinted handoff: the absent home device for which this copy was fetched. */
  readonly hintFor?: DeviceId | undefined;
  /** Identifies the attempt to drop a `leaving` copy. */
  readonly nonce?: string | undefined;
  /** Which deletion this device has seen, and when by its own wall clock. */
  readonly deletion?: { readonly stamp: number; readonly seenMs: number } | undefined;
}

export type CopyChange =
  /** Writes nothing. Returns the record as of all earlier changes by any tab. */
  | { readonly type: 'read' }
  | ({ readonly type: 'begin' } & Pick<CopyRecord, 'size' | 'pieces' | 'isPinned' | 'hintFor'>)
  | { readonly type: 'piece'; readonly index: number; readonly bytes: Uint8Array }
  | { readonly type: 'damage'; readonly index: number }
  | { readonly type: 'withdraw' | 'reinstate'; readonly nonce: string }
  | { readonly type: 'drop'; readonly nonce: string; readonly declines: boolean }
  /** Discards a partial copy. */
  | { readonly type: 'abandon'; readonly declines: boolean }
  | { readonly type: 'deletion'; readonly deletion: CopyRecord['deletion'] }
  | { readonly type: 'expire'; readonly seenMs: number };

export interface Applied {
  readonly record: CopyRecord | undefined;
  /** All pieces are to be deleted. */
  readonly erases?: boolean;
}

export type UpdateResult =
  /** `refused`: the record's state does not allow the change, and nothing was written. */
  | { readonly type: 'done' | 'refused'; readonly record: CopyRecord | undefined }
  | { readonly type: 'full' | 'failed' };

/** `Content` is the platform's `Blob`. */
export interface FileStore<Content = unknown> {
  load(): Promise<CopyRecord[]>;
  /** Changes take effect, and resolve, in the order of the calls. Never rejects. */
  update(id: FileId, change: CopyChange): Promise<UpdateResult>;
  /** Undefined if the piece is missing or unreadable. Rejects if the store itself fails. */
  read(id: FileId, index: number): Promise<Uint8Array | undefined>;
  /** The content of a whole copy, read from disk on demand. */
  blob(id: FileId): Promise<Content>;
  freeBytes(): Promise<number>;
  /**
   * `changed`: another tab has changed a record. `elected`: whether this tab manages the device's copies. One
   * tab does, except for a moment after a frozen one has thawed.
   */
  watch(events: { changed(id: FileId): void; elected(isElected: boolean): void }): void;
  close(): Promise<void>;
}

export const hasPiece = (record: CopyRecord | undefined, index: number): boolean =>
  ((record?.bitmap[index >> 3] ?? 0) & (1 << (index & 7))) !== 0;

function withPiece(record: CopyRecord, index: number, isStored: boolean): CopyRecord {
  if (hasPiece(record, index) === isStored) return record;
  const bitmap = Uint8Array.from(record.bitmap);
  bitmap[index >> 3] = (bitmap[index >> 3] ?? 0) ^ (1 << (index & 7));
  const stored = record.stored + (isStored ? 1 : -1);
  const incomplete = record.state === 'partial' ? 'partial' : 'damaged';
  return { ...record, bitmap, stored, state: stored === record.pieces ? 'held' : incomplete };
}

function erased({ id, size, pieces }: CopyRecord, declines: boolean): Applied {
  const record = { id, size, pieces, bitmap: new Uint8Array(0), stored: 0, isPinned: false };
  return { record: declines ? { ...record, state: 'declined' } : undefined, erases: true };
}

/** Undefined if the change is refused. */
export function applyChange(
  id: FileId,
  record: CopyRecord | undefined,
  change: CopyChange,
): Applied | undefined {
  if (change.type === 'begin') {
    const { size, pieces, isPinned, hintFor } = change;
    if (record?.state === 'declined' && !isPinned) return undefined;
    const isNew =
      record === undefined ||
      record.state === 'declined' ||
      (record.state === 'partial' && record.size !== size);
    if (!isNew) {
      const state = isPinned && record.state === 'leaving' ? 'held' : record.state;
      return { record: { ...record, state, isPinned: record.isPinned || isPinned } };
    }
    const bitmap = new Uint8Array(Math.ceil(pieces / 8));
    return { record: { id, size, pieces, state: 'partial', bitmap, stored: 0, isPinned, hintFor } };
  }
  if (record === undefined) return undefined;
  const isLeaving = record.state === 'leaving' && 'nonce' in change && change.nonce === record.nonce;
  switch (change.type) {
    case 'read':
      return undefined;
    case 'piece':
    case 'damage':
      if (record.state === 'declined' || change.index >= record.pieces) return undefined;
      return { record: withPiece(record, change.index, change.type === 'piece') };
    case 'withdraw':
      return isWhole(record) ? { record: { ...record, state: 'leaving', nonce: change.nonce } } : undefined;
    case 'reinstate':
      return isLeaving ? { record: { ...record, state: 'held' } } : undefined;
    case 'drop':
      return isLeaving && (change.declines || !record.isPinned) ? erased(record, change.declines) : undefined;
    case 'abandon':
      return record.state === 'partial' ? erased(record, change.declines) : undefined;
    case 'deletion':
      return { record: { ...record, deletion: change.deletion } };
    case 'expire':
      return record.deletion?.seenMs === change.seenMs ? erased(record, false) : undefined;
  }
}
