/** UI strings for the comments of a card or a poll. */
import { t } from '../../ui/messages.ts';

export const strings = {
  comments: t('board.opened.comments', 'Comments'),
  comment: t('board.opened.comment', 'Comment'),
  commentLike: t('board.opened.commentLike', 'Write a comment; @name tells someone'),
  send: t('board.opened.send', 'Send'),
  remove: t('board.opened.remove', 'Remove'),
  removeComment: (start: string): string =>
    t('board.opened.removeComment', 'Remove comment: {start}', { start }),
} as const;
