/** Tells the batches in which a person did something from those that their device wrote by itself. */
import type { DeviceId } from '../../base/ids.ts';
import { pathOf } from '../../crdt/document/messages.ts';
import { hasPersonalEdit } from '../../replica/documents/automatic-edits.ts';
import { loggedEditsOf } from '../../replica/documents/concurrent-edits.ts';
import type { Batch } from '../../sync/batch.ts';
import { meaningOf } from './personal-edits.ts';

/**
 * Whether the person wrote, voted or booked in this batch of their device (WHO3). Setting their own name does
 * not count.
 */
export const isPersonalBatch = (batch: Batch, deviceId: DeviceId): boolean =>
  loggedEditsOf([batch]).some(
    ({ documentId, entries }) =>
      hasPersonalEdit(batch, documentId) &&
      // An edit of a text has no entries, and always counts. An edit of another document has one for each
      // value that it changes, and counts if `meaningOf` knows that value's path as one that people edit.
      (entries.length === 0 ||
        entries.some(({ container }) => meaningOf(pathOf(container), [deviceId]) !== undefined)),
  );
