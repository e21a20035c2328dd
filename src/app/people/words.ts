/** The words of the People panel. */
import { countOf } from '../../ui/quantities.ts';

export const words = {
  people: 'People',
  yourName: 'Your name',
  name: 'Name',
  nameQuestion: (now: string) => ({
    title: 'What should the others call you?',
    text: `Until you say, they see “${now}”.`,
    no: 'Not now',
    yes: 'Save',
  }),
  yourColour: 'Your colour',
  colourOf: (initials: string): string => `${initials}, your colour`,
  you: (otherTabs: number): string => (otherTabs === 0 ? 'You' : `You, in ${countOf(1 + otherTabs, 'tab')}`),
  /** Beside a name that nobody has chosen. */
  nameYourself: 'You. What should others call you?',
  anotherDevice: 'Another device',
  more: (name: string): string => `${name}: more`,
  follow: 'Follow',
  following: 'Following',
  followOne: (name: string): string => `Follow ${name}`,
  makeAdmin: 'Make an admin…',
  changes: 'Show their changes…',
  removed: 'Changes by former members',
  isMe: 'This is my other device…',
  isLost: 'This device is lost…',
  looking: 'Looking for the others…',
  alone: 'Just you so far. Send someone the link to write together.',
  invite: 'Invite someone',
  beside: 'Beside the page',
  tabs: { people: 'People', comments: 'Comments', history: 'History' },
  unread: (count: number): string => `${String(count)} unread`,
  /** Of the others, while this device is offline. */
  unreachable: 'Unknown while you’re offline',
  close: 'Close',
  standing: {
    remove: 'Remove…',
    reads: (isGone: boolean): string => (isGone ? 'Can read · offline' : 'Reading'),
    alone: 'Nobody else is online. You read the copy on this device.',
  },
} as const;
