/**
 * UI strings for the frame of a space: the list of documents, the search, this device's spaces and the first
 * page. Those of the first screen and of the commands load separately: frame-strings.ts, commands.ts.
 */
import { t } from '../../ui/messages.ts';

export const strings = {
  close: t('workspace.close', 'Close'),
  copyOf: (title: string): string => t('workspace.copyOf', '{title} (copy)', { title }),

  welcome: {
    label: t('workspace.welcome.label', 'Getting started'),
    lead: t('workspace.welcome.lead', 'Write, plan and decide together.'),
    about: t(
      'workspace.welcome.about',
      'Everything stays on your own devices and works offline. You don’t need an account. Press Share to invite someone.',
    ),
    begin: t('workspace.welcome.begin', 'Or start with'),
    meeting: t('workspace.welcome.meeting', 'Meeting notes'),
    packing: t('workspace.welcome.packing', 'Packing list'),
    board: t('workspace.welcome.board', 'Board'),
    poll: t('workspace.welcome.poll', 'Poll'),
    bookings: t('workspace.welcome.bookings', 'Bookings'),
    import: t('workspace.welcome.import', 'Import'),
    playground: t('workspace.welcome.playground', 'Try it with several devices, in the playground'),
    recover: t('workspace.welcome.recover', 'Have documents on another device? Bring them here'),
    lab: t('workspace.welcome.lab', 'See how it works, in the Lab'),
  },

  newerKind: {
    title: t('workspace.newerKind.title', 'Made by a newer version'),
    about: t(
      'workspace.newerKind.about',
      'This version can’t show this document. Nothing in it is lost. Reload to get the newer version.',
    ),
  },

  rail: {
    unseen: (count: number): string =>
      count === 0
        ? t('workspace.rail.unseen.changed', 'Changed')
        : t('workspace.rail.unseen.new', '{count} new', { count }),
    documents: t('workspace.rail.documents', 'Documents'),
    spaceName: t('workspace.rail.spaceName', 'Name of the space'),
    nameSpace: t('workspace.rail.nameSpace', 'Name this space'),
    documentName: t('workspace.rail.documentName', 'Name of the document'),
    files: t('workspace.rail.files', 'Files to add'),
    folder: t('workspace.rail.folder', 'Folder to add'),
    create: t('workspace.rail.create', 'New document'),
    more: (title: string): string => t('workspace.rail.more', '{title}: more', { title }),
    attached: t('workspace.rail.attached', 'Files'),
    unsafe: (count: number): string => t('workspace.rail.unsafe', '{count} to be copied', { count }),
    spaces: t('workspace.rail.spaces', 'Spaces'),
    otherSpaces: t('workspace.rail.otherSpaces', 'Your other spaces'),
    settings: t('workspace.rail.settings', 'Settings'),
    help: t('workspace.rail.help', 'Help'),
    review: t('workspace.rail.review', 'Review'),
    pinned: t('workspace.rail.pinned', 'Pinned'),
    pin: t('workspace.rail.pin', 'Pin'),
    unpin: t('workspace.rail.unpin', 'Unpin'),
    collapseAll: t('workspace.rail.collapseAll', 'Collapse all'),
    width: t('workspace.rail.width', 'Width of the sidebar'),
    newHere: t('workspace.rail.newHere', 'New here…'),
    newFolder: t('workspace.rail.newFolder', 'New folder…'),
    folderName: t('workspace.rail.folderName', 'Name of the folder'),
    moveToFolder: t('workspace.rail.moveToFolder', 'Move to folder…'),
    renameFolder: t('workspace.rail.renameFolder', 'Rename'),
    deleteFolder: t('workspace.rail.deleteFolder', 'Delete folder, keep its documents'),
    emptied: t('workspace.rail.emptied', 'Emptied from the trash'),
    empty: t('workspace.rail.empty', 'Empty the trash…'),
    deleted: t('workspace.rail.deleted', 'Deleted'),
    restore: t('workspace.rail.restore', 'Restore'),
    restoreOne: (title: string): string => t('workspace.rail.restoreOne', 'Restore {title}', { title }),
  },

  search: {
    label: t('workspace.search.label', 'Search all documents'),
    placeholder: t('workspace.search.placeholder', 'Search'),
    clear: t('workspace.search.clear', 'Clear search'),
    commands: t('workspace.search.commands', 'Commands'),
    failed: t('workspace.search.failed', 'The search didn’t load. Type again to retry.'),
    found: (count: number): string =>
      t('workspace.search.found', '{count, plural, one {# result} other {# results}}', { count }),
    more: (left: number): string => t('workspace.search.more', 'Show more ({left} left)', { left }),
    nothing: (typed: string): string => t('workspace.search.nothing', 'No results for “{typed}”.', { typed }),
  },

  home: {
    title: t('workspace.home.title', 'Spaces'),
    promise: t('workspace.home.promise', 'Stored on your devices and on those of the people you share with.'),
    news: t('workspace.home.news', 'New changes'),
    openHere: t('workspace.home.openHere', 'open here'),
    opened: (day: string): string => t('workspace.home.opened', 'opened {day}', { day }),
    documents: (count: number): string =>
      t('workspace.home.documents', '{count, plural, one {# document} other {# documents}}', { count }),
    newSpace: t('workspace.home.newSpace', 'New space'),
    aboutNew: t('workspace.home.aboutNew', 'Empty, for you and the people you invite'),
    recent: t('workspace.home.recent', 'Recent'),
    invitation: t('workspace.home.invitation', 'Paste an invitation'),
    join: t('workspace.home.join', 'Join'),
    noInvitation: t(
      'workspace.home.noInvitation',
      'This isn’t a whole invitation. Copy the link from Share in that space.',
    ),
    templates: t('workspace.home.templates', 'Templates'),
  },

  palette: {
    label: t('workspace.palette.label', 'Commands'),
    field: t('workspace.palette.field', 'Command or document'),
    placeholder: t('workspace.palette.placeholder', 'What would you like to do?'),
    documents: t('workspace.palette.documents', 'Documents'),
    templateKeywords: t('workspace.palette.templateKeywords', 'new template'),
    everywhere: t('workspace.palette.everywhere', 'In all documents'),
    searchFor: (typed: string): string => t('workspace.palette.searchFor', 'Search for “{typed}”', { typed }),
    firstOf: (shown: number, all: number): string =>
      t('workspace.palette.firstOf', 'Documents, {shown} of {all}', { shown, all }),
  },

  sections: {
    go: t('workspace.sections.go', 'Go to'),
    new: t('workspace.sections.new', 'New'),
    document: t('workspace.sections.document', 'This document'),
    space: t('workspace.sections.space', 'This space'),
    app: t('workspace.sections.app', 'The app'),
  },
  shortcuts: t('workspace.shortcuts', 'Keyboard shortcuts'),
} as const;
