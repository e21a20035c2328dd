import { expect, test } from 'vitest';
import type { DocumentId } from '../../base/ids.ts';
import { previewOf } from './preview.ts';

test('[WHO8] the preview names guests, and counts each deleted name once', () => {
  const documentId = 'a'.repeat(32) as DocumentId;
  const where = { subject: documentId, documentId };
  const preview = previewOf([
    { ...where, effect: 'guest-turn', title: 'Una', guest: '1' },
    ...['2', '2', '3'].map(guest => ({ ...where, effect: 'guest-answer' as const, guest })),
  ]);
  expect([...preview.get(documentId)!]).toEqual([
    'Una lost their turn on a waiting list.',
    'A guest’s answer that they removed stays removed. The guest can answer again.',
    '2 guests’ names were deleted.',
  ]);
});
