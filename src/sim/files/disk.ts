/** A device's disk for files, in memory. All its tabs share it. */
import {
  applyChange,
  type CopyChange,
  type CopyRecord,
  type FileId,
  type UpdateResult,
} from '../../storage/file-store.ts';

export class FileDisk {
  readonly records = new Map<FileId, CopyRecord>();
  readonly pieces = new Map<FileId, Uint8Array[]>();
  /** `announced`: the device can tell beforehand. `silent`: it finds out when a write fails. */
  full: 'announced' | 'silent' | undefined;

  update(id: FileId, change: CopyChange): UpdateResult {
    const before = this.records.get(id);
    const applied = applyChange(id, before, change);
    if (applied === undefined) return { type: 'refused', record: before };
    const { record, erases } = applied;
    if (
      this.full !== undefined &&
      (change.type === 'piece' || change.type === 'begin' || change.type === 'reinstate')
    )
      return { type: 'full' };
    if (erases === true) this.pieces.delete(id);
    if (change.type === 'piece') {
      const pieces = this.pieces.get(id) ?? [];
      pieces[change.index] = change.bytes.slice();
      this.pieces.set(id, pieces);
    }
    if (record === undefined) this.records.delete(id);
    else this.records.set(id, record);
    return { type: 'done', record };
  }
}

/** Two rounds of FNV-1a stand in for SHA-256, which would take most of a run's time. */
export function quickHash(bytes: Uint8Array): string {
  let [a, b] = [0x811c9dc5, bytes.length];
  for (const byte of bytes) {
    a = Math.imul(a ^ byte, 0x01000193);
    b = Math.imul(b ^ byte, 0x5bd1e995) ^ (b >>> 15);
  }
  return [a, b]
    .map(word => (word >>> 0).toString(16).padStart(8, '0'))
    .join('')
    .repeat(4);
}
