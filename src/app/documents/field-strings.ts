/** The labels of workspace/model/fields.ts, for screens and paper. Exports keep the English. */
import { t } from '../../ui/messages.ts';
import type { answerFields, cardFields, slotFields } from '../../workspace/model/fields.ts';

type Label =
  | keyof (typeof cardFields & typeof answerFields & typeof slotFields)
  | 'Answer'
  | 'Votes'
  | 'Can come';

const label: Readonly<Record<string, string>> = {
  Note: t('fields.label.note', 'Note'),
  Tags: t('fields.label.tags', 'Tags'),
  People: t('fields.label.people', 'People'),
  Due: t('fields.label.due', 'Due'),
  Done: t('fields.label.done', 'Done'),
  Archived: t('fields.label.archived', 'Archived'),
  Comments: t('fields.label.comments', 'Comments'),
  Yes: t('fields.label.yes', 'Yes'),
  'If need be': t('fields.label.ifNeedBe', 'If need be'),
  No: t('fields.label.no', 'No'),
  Counted: t('fields.label.counted', 'Counted'),
  Chosen: t('fields.label.chosen', 'Chosen'),
  Places: t('fields.label.places', 'Places'),
  'Booked by': t('fields.label.bookedBy', 'Booked by'),
  'Requested by': t('fields.label.requestedBy', 'Requested by'),
  'Waiting list': t('fields.label.waitingList', 'Waiting list'),
  Answer: t('fields.label.answer', 'Answer'),
  Votes: t('fields.label.votes', 'Votes'),
  'Can come': t('fields.label.canCome', 'Can come'),
} satisfies Record<Label, string>;

export const fieldStrings = {
  label: (english: string): string => label[english] ?? english,
  isSet: t('fields.isSet', 'yes'),
  labelled: (field: string, text: string) => t('fields.labelled', '{field}: {text}', { field, text }),
};
