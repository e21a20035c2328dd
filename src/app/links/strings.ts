/** UI strings about links and a page's contents. */
import { t } from '../../ui/messages.ts';

export const linkStrings = {
  link: t('links.link', 'Link'),
  edit: t('links.edit', 'Edit'),
  editLink: t('editor.action.editLink', 'Edit link'),
  untitled: t('links.untitled', 'Untitled'),
  copy: t('links.copy', 'Copy'),
  copyLink: t('links.copyLink', 'Copy link'),
  copied: t('links.copied', 'Copied.'),
  notCopied: t('links.notCopied', 'The browser did not allow copying.'),
  missing: t('links.missing', 'Deleted, or not here yet'),
  headingGone: t('links.headingGone', 'The heading that this link leads to was deleted, or is not here yet.'),
  cardGone: t('links.cardGone', 'The card that this link leads to was deleted, or is not here yet.'),
  newPage: (title: string): string => t('links.newPage', 'New page “{title}”', { title }),
  changed: t('links.changed', 'Changed'),
  contents: t('links.contents', 'Contents'),
};
