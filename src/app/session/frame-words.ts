/** What the frame says on the first screen. These words load before all others: see words.ts. */
import { countOf } from '../../ui/quantities.ts';

export const frameWords = {
  spaces: 'Spaces',
  settings: 'Settings',
  documents: 'Documents',
  share: 'Share',
  people: (devices: number): string => `People, ${countOf(devices, 'device')}`,
  peopleHere: 'People',
  morePeople: (count: number): string => `${String(count)} more`,
  follow: (name: string): string => `Follow ${name}`,
  notHere: 'Not here yet',
  waiting: 'Waiting…',
  besideFailed: 'The panels didn’t load. Your page is safe on this device.',
  networkFailed: 'The network view didn’t load.',
  tryAgain: 'Try again',
  unloaded: 'That part of Peerloom didn’t load. Check your connection, reload the page and try again.',
} as const;
