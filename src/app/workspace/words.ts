/**
 * What the frame of a space says: the list of documents, the search, the spaces of this device, the
 * first page. What the first screen says, and the commands, load apart: frame-words.ts, commands.ts.
 */
import { countOf } from '../../ui/quantities.ts';

export const words = {
  close: 'Close',
  untitled: 'Untitled',

  welcome: {
    label: 'Getting started',
    lead: 'Write, plan and decide together.',
    about:
      'Everything stays on your own devices and works offline. You don’t need an account. Press Share to invite someone.',
    begin: 'Or start with',
    meeting: 'Meeting notes',
    packing: 'Packing list',
    board: 'Board',
    poll: 'Poll',
    bookings: 'Bookings',
    recover: 'Have documents on another device? Bring them here',
    lab: 'See how it works, in the Lab',
  },

  newerKind: {
    title: 'Made by a newer version',
    about: 'This version can’t show this document. Nothing in it is lost. Reload to get the newer version.',
  },

  rail: {
    unseen: (count: number): string => (count === 0 ? 'Changed' : `${String(count)} new`),
    documents: 'Documents',
    spaceName: 'Name of the space',
    nameSpace: 'Name this space',
    documentName: 'Name of the document',
    files: 'Files to add',
    folder: 'Folder to add',
    create: 'New document',
    more: (title: string): string => `${title}: more`,
    attached: 'Files',
    unsafe: (count: number): string => `${String(count)} to be copied`,
    spaces: 'Spaces',
    otherSpaces: 'Your other spaces',
    settings: 'Settings',
    help: 'Help',
    review: 'Review',
    newHere: 'New here…',
    newFolder: 'New folder…',
    folderName: 'Name of the folder',
    moveToFolder: 'Move to folder…',
    renameFolder: 'Rename',
    deleteFolder: 'Delete folder, keep its documents',
    emptied: 'Emptied from the trash',
    empty: 'Empty the trash…',
    deleted: 'Deleted',
    restore: 'Restore',
    restoreOne: (title: string): string => `Restore ${title}`,
  },

  search: {
    label: 'Search all documents',
    placeholder: 'Search',
    clear: 'Clear search',
    commands: 'Commands',
    failed: 'The search didn’t load. Type again to retry.',
    found: (count: number): string => countOf(count, 'result'),
    more: (left: number): string => `Show more (${String(left)} left)`,
    nothing: (typed: string): string => `No results for “${typed}”.`,
  },

  home: {
    title: 'Spaces',
    promise: 'Stored on your devices and on those of the people you share with.',
    news: 'New changes',
    openHere: 'open here',
    opened: (day: string): string => `opened ${day}`,
    documents: (count: number): string => countOf(count, 'document'),
    newSpace: 'New space',
    aboutNew: 'Empty, for you and the people you invite',
    recent: 'Recent',
    invitation: 'Paste an invitation',
    join: 'Join',
    noInvitation: 'This isn’t a whole invitation. Copy the link from Share in that space.',
    templates: 'Templates',
  },

  palette: {
    label: 'Commands',
    field: 'Command or document',
    placeholder: 'What would you like to do?',
    documents: 'Documents',
    everywhere: 'In all documents',
    searchFor: (typed: string): string => `Search for “${typed}”`,
    firstOf: (shown: number, all: number): string => `Documents, ${String(shown)} of ${String(all)}`,
  },

  sections: { go: 'Go to', new: 'New', document: 'This document', space: 'This space', app: 'The app' },
  shortcuts: 'Keyboard shortcuts',
} as const;
