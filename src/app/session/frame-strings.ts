/** The UI strings of the first screen. They load before all others: see ../shell/strings.ts. */
import { t } from '../../ui/messages.ts';

export const frameStrings = {
  opening: t('frame.opening', 'Opening your invitation…'),
  spaces: t('frame.spaces', 'Spaces'),
  settings: t('frame.settings', 'Settings'),
  documents: t('frame.documents', 'Documents'),
  share: t('frame.share', 'Share'),
  people: (devices: number): string =>
    t('frame.people', 'People, {devices, plural, one {# device} other {# devices}}', { devices }),
  peopleHere: t('frame.peopleHere', 'People'),
  morePeople: (count: number): string => t('frame.morePeople', '{count} more', { count }),
  follow: (name: string): string => t('frame.follow', 'Follow {name}', { name }),
  notHere: t('frame.notHere', 'Not here yet'),
  waiting: t('frame.waiting', 'Waiting…'),
  linkEnded: t('frame.linkEnded', 'Link ended'),
  besideFailed: t('frame.besideFailed', 'The panels didn’t load. Your page is safe on this device.'),
  networkFailed: t('frame.networkFailed', 'The network view didn’t load.'),
  details: t('frame.details', 'Details'),
  newVersion: t('frame.newVersion', 'A new version is ready.'),
  partMissing: t('frame.partMissing', 'Part of Peerloom didn’t load.'),
  reload: t('frame.reload', 'Reload'),
  later: t('frame.later', 'Later'),
  guide: t('frame.guide', 'Read the guide'),
  yourName: t('frame.yourName', 'Your name'),
  arrived: t('frame.arrived', 'The space you were waiting for is here.'),
  following: (name: string): string => t('frame.following', 'Following {name}', { name }),
  stopFollowing: t('frame.stopFollowing', 'Stop'),
  tryAgain: t('frame.tryAgain', 'Try again'),
  unloaded: t(
    'frame.unloaded',
    'That part of Peerloom didn’t load. Check your connection, reload the page and try again.',
  ),
} as const;
