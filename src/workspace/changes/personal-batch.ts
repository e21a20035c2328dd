import type { DeviceId } from '../../base/ids.ts';
import { pathOf } from '../../crdt/document/messages.ts';
import { hasPersonalEdit } from '../../replica/documents/automatic-edits.ts';
import { loggedEditsOf } from '../../replica/documents/concurrent-edits.ts';
import type { Batch } from '../../sync/batch.ts';
import { meaningOf } from './personal-edits.ts';

/** Whether the person wrote, voted or booked in this batch of their device (WHO3). A name is no edit. */
export const isPersonalBatch = (batch: Batch, deviceId: DeviceId): boolean =>
  loggedEditsOf([batch]).some(
    ({ documentId, entries }) =>
      hasPersonalEdit(batch, documentId) &&
      // A text has no entries.
      (entries.length === 0 ||
        entries.some(({ container }) => meaningOf(pathOf(container), [deviceId]) !== undefined)),
  );
