/** UI strings for the People panel. */
import { t } from '../../ui/messages.ts';

export const strings = {
  people: t('people.people', 'People'),
  yourName: t('people.yourName', 'Your name'),
  namePrompt: {
    title: t('people.namePrompt.title', 'What should others call you?'),
    without: (name: string): string =>
      t('people.namePrompt.without', 'Without a name, you appear as {name}.', { name }),
    save: t('people.namePrompt.save', 'Save'),
    skip: t('people.namePrompt.skip', 'Skip'),
  },
  visitors: (count: number): string =>
    t('people.visitors', '{count, plural, one {# visitor} other {# visitors}}', { count }),
  aboutVisitors: t(
    'people.aboutVisitors',
    'They opened a link, gave no name and changed nothing. Mail filters do that too. They still have access.',
  ),
  yourColour: t('people.yourColour', 'Your colour'),
  colourOf: (initials: string): string => t('people.colourOf', '{initials}, your colour', { initials }),
  you: (otherTabs: number): string =>
    otherTabs === 0
      ? t('people.you.you', 'You')
      : t('people.you.youInTab', 'You, in {count, plural, one {# tab} other {# tabs}}', {
          count: 1 + otherTabs,
        }),
  anotherDevice: t('people.anotherDevice', 'Another device'),
  more: (name: string): string => t('people.more', '{name}: more', { name }),
  follow: t('people.follow', 'Follow'),
  following: t('people.following', 'Following'),
  followOne: (name: string): string => t('people.followOne', 'Follow {name}', { name }),
  makeAdmin: t('people.makeAdmin', 'Make an admin…'),
  changes: t('people.changes', 'Show their changes…'),
  takeBack: t('people.takeBack', 'Take back an undo'),
  removed: t('people.removed', 'Changes by former members'),
  isMe: t('people.isMe', 'This is my other device…'),
  isLost: t('people.isLost', 'This device is lost…'),
  looking: t('people.looking', 'Looking for the others…'),
  alone: t('people.alone', 'Just you so far. Send someone the link to write together.'),
  invite: t('people.invite', 'Invite someone'),
  beside: t('people.beside', 'Beside the page'),
  tabs: {
    people: t('people.tabs.people', 'People'),
    comments: t('people.tabs.comments', 'Comments'),
    history: t('people.tabs.history', 'History'),
  },
  unread: (count: number): string => t('people.unread', '{count} unread', { count }),
  /** The status of the others, while this device is offline. */
  unreachable: t('people.unreachable', 'Unknown while you’re offline'),
  stillOut: t('people.stillOut', 'Still out'),
  close: t('people.close', 'Close'),
  standing: {
    remove: t('people.standing.remove', 'Remove…'),
    reads: (isGone: boolean): string =>
      isGone
        ? t('people.standing.reads.canReadOffline', 'Can read · offline')
        : t('people.standing.reads.reading', 'Reading'),
    alone: t('people.standing.alone', 'Nobody else is online. You read the copy on this device.'),
  },
} as const;
