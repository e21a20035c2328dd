/** Whether this device has every piece of a file. */
import type { CopyRecord } from './file-store.ts';

export const isWhole = (record: CopyRecord | undefined): boolean =>
  record?.state === 'held' || record?.state === 'leaving';
