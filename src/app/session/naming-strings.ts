/** UI strings: labels that are added to a person's name. */
import { t } from '../../ui/messages.ts';

export const namingStrings = {
  /** In brackets after a name. */
  inline: {
    admin: t('naming.inline.admin', 'admin'),
    notAdmin: t('naming.inline.notAdmin', 'not an admin'),
    tag: (tag: string): string => tag,
    earlier: (names: string): string => t('naming.inline.earlier', 'earlier {names}', { names }),
  },
  /** On a line of their own. */
  notes: {
    admin: t('naming.notes.admin', 'Admin'),
    notAdmin: t('naming.notes.notAdmin', 'Not an admin'),
    tag: (tag: string): string => t('naming.notes.tag', 'ID {tag}', { tag }),
    earlier: (names: string): string => t('naming.notes.earlier', 'Earlier called {names}', { names }),
  },
  unverified: (name: string): string => t('naming.unverified', '{name} (unverified)', { name }),
  copied: (name: string, signer: string): string =>
    t('naming.copied', '{name} (copied here by {signer})', { name, signer }),
  deleted: (name: string, day: string | undefined): string =>
    day === undefined
      ? t('naming.deleted.deletedIt', '{name} deleted it.', { name })
      : t('naming.deleted.deletedItName', '{name} deleted it {day}.', { name, day }),
  deletedBeforeErasure: t(
    'naming.deletedBeforeErasure',
    'It was deleted before history was erased, so who did it can’t be verified.',
  ),
} as const;
