/** UI strings for the dialogs about folders and the trash. */
import { t } from '../../ui/messages.ts';

export const strings = {
  create: {
    title: t('folders.create.title', 'New folder'),
    text: t('folders.create.text', 'Everyone in this space sees it.'),
    no: t('folders.create.no', 'Cancel'),
    yes: t('folders.create.yes', 'Create'),
  },
  move: (title: string) => ({
    title: t('folders.move.title', 'Move to folder'),
    text: title,
    no: t('folders.move.no', 'Cancel'),
    yes: t('folders.move.yes', 'Move'),
  }),
  name: t('folders.name', 'Name of the folder'),
  here: (folder: string) => ({
    title: t('folders.here.title', 'New here'),
    text: t('folders.here.text', 'In the folder “{folder}”.', { folder }),
    no: t('folders.here.no', 'Cancel'),
    yes: t('folders.here.yes', 'Create'),
  }),
  kind: t('folders.kind', 'Kind'),
  folder: t('folders.folder', 'Folder'),
  top: t('folders.top', 'No folder'),
  empty: (count: number) => ({
    title: t('folders.empty.title', 'Empty the trash?'),
    text: t(
      'folders.empty.text',
      '{count, plural, one {# document} other {# documents}} will leave the list for everyone. Nothing is erased: the history on every member’s device, and backups, still have all of it, and admins can restore it.',
      { count },
    ),
    no: t('folders.empty.no', 'Cancel'),
    yes: t('folders.empty.yes', 'Empty the trash'),
  }),
} as const;
