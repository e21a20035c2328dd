/** What is said around comments. */
import { countOf } from '../../ui/quantities.ts';

export const words = {
  yours: 'Your comment',
  comment: 'Comment',
  reply: 'Reply',
  replyHere: 'Reply…',
  send: 'Send',
  cancel: 'Cancel',
  you: 'You',
  delete: 'Delete',
  deleteYours: 'Delete your comment',
  on: 'On ',
  textGone: '(this text is gone)',
  resolve: 'Resolve',
  reopen: 'Reopen',
  none: 'No comments yet.',
  allResolved: 'All comments are resolved.',
  /** Before and after the keys. */
  howTo: ['Select some text and press', ', or the button beside it.'],
  resolved: (count: number): string => countOf(count, 'resolved comment'),
} as const;
