/** UI strings for browser-notices.ts. */
import { t } from '../../ui/messages.ts';

export const strings = {
  'older-version': {
    title: t('browser.olderVersion.title', 'Reload the older Peerloom tab of this space.'),
    about: t(
      'browser.olderVersion.about',
      'It runs an earlier version and votes for this browser, so bookings may wait for it.',
    ),
    yes: t('browser.olderVersion.yes', 'Dismiss'),
  },
  mustUpdate: {
    title: t('browser.mustUpdate.title', 'Peerloom needs an update on this device.'),
    about: t(
      'browser.mustUpdate.about',
      'Others use a newer version. Your changes are saved here, and reach them after the update.',
    ),
    yes: t('browser.olderVersion.yes', 'Dismiss'),
  },
  /** `who`: undefined for another tab of this browser. */
  outdated: (who: string | undefined) => ({
    title:
      who === undefined
        ? t('browser.olderVersion.title', 'Reload the older Peerloom tab of this space.')
        : t('browser.outdated.title', '{who} needs to update Peerloom.', { who }),
    about: t('browser.outdated.about', 'Until then, no changes are exchanged. Nothing is lost.'),
    yes: t('browser.olderVersion.yes', 'Dismiss'),
  }),
  'frozen-transaction': {
    title: t('browser.frozenTransaction.title', 'Close the background tab of this space.'),
    about: t(
      'browser.frozenTransaction.about',
      'The browser paused it while it was saving, so this tab can’t save.',
    ),
    yes: t('browser.frozenTransaction.yes', 'Dismiss'),
  },
  elsewhere: {
    title: t('browser.elsewhere.title', 'This server now leads to another address.'),
    about: t('browser.elsewhere.about', 'It has moved or wants you to sign in, and your copy stays here.'),
    no: t('browser.elsewhere.no', 'Later'),
    yes: t('browser.elsewhere.yes', 'Open that address'),
  },
  'sign-in': {
    title: t('browser.signIn.title', 'This server wants you to sign in.'),
    about: t('browser.signIn.about', 'Your copy stays here meanwhile.'),
    no: t('browser.signIn.no', 'Later'),
    yes: t('browser.signIn.yes', 'Sign in'),
  },
  full: {
    title: t('browser.full.title', 'The server is full, so you can’t meet the others yet.'),
    about: t(
      'browser.full.about',
      'Peerloom keeps trying. If it lasts, ask the server’s host to raise its limit.',
    ),
    yes: t('browser.full.yes', 'Dismiss'),
  },
  safari: {
    title: t('browser.safari.title', 'Safari deletes this copy after seven days without use.'),
    about: t('browser.safari.about', 'Add a device, or the app on your home screen, to keep it.'),
    no: t('browser.safari.no', 'Dismiss'),
    yes: t('browser.safari.yes', 'Open Settings'),
  },
};

export const clearedStrings = {
  title: t('browser.cleared.title', 'The browser cleared its copy of this space.'),
  storing: t(
    'browser.cleared.storing',
    'Keep this tab open while it stores the space again, and save a file before you reload.',
  ),
  stored: t('browser.cleared.stored', 'This tab has stored it again.'),
  storedPartly: t(
    'browser.cleared.storedPartly',
    'This tab has stored the documents again, but not their older history: save a file before you reload.',
  ),
  failed: t(
    'browser.cleared.failed',
    'The file couldn’t be made. Keep this tab open, go online and try again.',
  ),
  details: t(
    'browser.cleared.details',
    'Attached files and older history come back from other devices or the server’s copy, if they have them. The file has all documents, and can be imported into any space.',
  ),
  save: t('browser.cleared.save', 'Save a file'),
  dismiss: t('browser.olderVersion.yes', 'Dismiss'),
};
