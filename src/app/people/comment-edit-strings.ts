/** UI strings for editing a comment, on a page or a card. */
import { t } from '../../ui/messages.ts';

export const editStrings = {
  edit: t('comments.edit', 'Edit'),
  editYours: t('comments.editYours', 'Edit your comment'),
  edited: t('comments.edited', 'New text of the comment'),
  save: t('comments.save', 'Save'),
  cancel: t('comments.editCancel', 'Cancel'),
};
