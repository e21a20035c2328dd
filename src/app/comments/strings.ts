/** UI strings about comments. */
import { type Tag, t, rich } from '../../ui/messages.ts';

export const strings = {
  yours: t('comments.yours', 'Your comment'),
  comment: t('comments.comment', 'Comment'),
  reply: t('comments.reply', 'Reply'),
  replyHere: t('comments.replyHere', 'Reply…'),
  send: t('comments.send', 'Send'),
  cancel: t('comments.cancel', 'Cancel'),
  you: t('comments.you', 'You'),
  delete: t('comments.delete', 'Delete'),
  deleteYours: t('comments.deleteYours', 'Delete your comment'),
  on: (quote: object, hidden: Tag) => rich('comments.on', '<hidden>On </hidden>{quote}', { hidden, quote }),
  textGone: t('comments.textGone', '(this text is gone)'),
  resolve: t('comments.resolve', 'Resolve'),
  reopen: t('comments.reopen', 'Reopen'),
  none: t('comments.none', 'No comments yet.'),
  allResolved: t('comments.allResolved', 'All comments are resolved.'),
  howTo: (keys: object) =>
    rich('comments.howTo', 'Select some text and press {keys}, or the button beside it.', { keys }),
  resolved: (count: number): string =>
    t(
      'comments.resolved',
      '{count, plural, one {{count} resolved comment} other {{count} resolved comments}}',
      { count },
    ),
  moveDraft: {
    title: t('comments.moveDraft.title', 'Move your unsent comment here?'),
    text: t('comments.moveDraft.text', 'You began it on other words.'),
    no: t('comments.moveDraft.no', 'Finish it there'),
    yes: t('comments.moveDraft.yes', 'Move it'),
  },
} as const;
