/** What a checkpoint needs of the batch index. Every page reads checkpoints, and only a long log loads the index. */
import type { Batch } from '../../sync/batch.ts';

/** A batch of size class `n` has at most `sizeUnit << n` bytes. */
export const sizeUnit = 320;
export const sizeClasses = 16;
export const sizeClassOf = ({ bytes }: Batch): number => 32 - Math.clz32(bytes.length / sizeUnit);
