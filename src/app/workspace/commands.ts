/**
 * Every command of the app, in one table. The palette, the sheet of shortcuts, the keys and the
 * menus are made from it. The screen decides what a command does (`CommandActions`); a command that
 * has nothing to do at the moment is not offered.
 */
import { documentKinds, kinds } from '../documents/by-kind.ts';
import type { IconName } from '../../ui/all-icons.ts';
import { isApple } from '../../ui/keys.ts';

export type CommandId = (typeof table)[number]['id'];

export interface Command {
  readonly id: CommandId;
  readonly label: string;
  readonly section: Section;
  readonly icon: IconName;
  /** In the notation of tinykeys. Never Alt with a letter: see keys.ts. */
  readonly keys?: string;
  /**
   * The letter that used to run it with Ctrl and Alt. It still does, if that combination types
   * nothing.
   */
  readonly former?: string;
  /** The menu of the rail that also has the command … */
  readonly menu?: 'new' | 'document';
  /** … and the command's name there, which is shorter because the menu says the rest. */
  readonly short?: string;
  /** Other words that people search for it with. */
  readonly also?: string;
}

export const sections = ['go', 'new', 'document', 'space', 'app'] as const;
export type Section = (typeof sections)[number];

const table = [
  { id: 'palette', label: 'Commands', section: 'go', icon: 'command', keys: '$mod+K' },
  {
    id: 'search',
    label: 'Search all documents',
    section: 'go',
    icon: 'search',
    keys: '$mod+Shift+F',
    also: 'find',
  },
  { id: 'files', label: 'Files', section: 'go', icon: 'disk', also: 'attachments attach upload copies' },
  {
    id: 'home',
    label: 'Spaces',
    section: 'go',
    icon: 'home',
    former: 'H',
    also: 'all home start',
  },

  ...documentKinds.map(kind => ({
    id: `new-${kind}` as const,
    label: kinds[kind].command,
    section: 'new' as const,
    icon: kinds[kind].icon,
    menu: 'new' as const,
    short: kinds[kind].name,
    also: kinds[kind].also,
    ...(kind === 'page' ? { former: 'N' } : {}),
  })),
  {
    id: 'import',
    label: 'Documents from files…',
    section: 'new',
    icon: 'upload',
    menu: 'new',
    short: 'Import…',
    also: 'import open markdown csv zip notion obsidian',
  },
  {
    id: 'import-folder',
    label: 'Documents from a folder…',
    section: 'new',
    icon: 'upload',

    also: 'import open obsidian vault',
  },

  {
    id: 'find',
    label: 'Find on this page',
    section: 'document',
    icon: 'search',
    keys: '$mod+F',
    also: 'replace search',
  },
  {
    id: 'read',
    label: 'Read or write',
    section: 'document',
    icon: 'page',
    keys: '$mod+E',
    also: 'reading view edit',
  },
  {
    id: 'copy-markdown',
    label: 'Copy as Markdown',
    section: 'document',
    icon: 'copy',
    also: 'source clipboard',
  },
  { id: 'rename', label: 'Rename', section: 'document', icon: 'rename', keys: 'F2', menu: 'document' },
  {
    id: 'print',
    label: 'Print',
    section: 'document',
    icon: 'print',
    keys: '$mod+P',
    menu: 'document',
    also: 'paper pdf',
  },
  {
    id: 'export',
    label: 'Export…',
    section: 'document',
    icon: 'download',
    former: 'E',
    menu: 'document',
    also: 'save markdown html json zip download',
  },
  {
    id: 'duplicate',
    label: 'Duplicate this document',
    section: 'document',
    icon: 'copy',
    menu: 'document',
    short: 'Duplicate',
    also: 'copy',
  },
  {
    id: 'move-up',
    label: 'Move this document up',
    section: 'document',
    icon: 'page',
    menu: 'document',
    short: 'Move up',
    also: 'order list',
  },
  {
    id: 'move-down',
    label: 'Move this document down',
    section: 'document',
    icon: 'page',
    menu: 'document',
    short: 'Move down',
    also: 'order list',
  },
  {
    id: 'delete',
    label: 'Delete this document',
    section: 'document',
    icon: 'close',
    menu: 'document',
    short: 'Delete',
    also: 'remove',
  },

  {
    id: 'share',
    label: 'Share this space',
    section: 'space',
    icon: 'share',
    former: 'S',
    also: 'invite link',
  },
  {
    id: 'people',
    label: 'Show or hide people',
    section: 'space',
    icon: 'people',
    former: 'P',
    also: 'panel history comments',
  },
  {
    id: 'network-view',
    label: 'Show or hide the network view',
    section: 'space',
    icon: 'network',
    former: 'V',
    also: 'mesh map peers',
  },
  {
    id: 'network',
    label: 'Network on or off',
    section: 'space',
    icon: 'offline',
    former: 'O',
    also: 'online offline switch cut',
  },

  {
    id: 'settings',
    label: 'Settings',
    section: 'app',
    icon: 'settings',
    keys: '$mod+,',
    also: 'profile name colour storage backup about',
  },
  { id: 'light', label: 'Appearance: Light', section: 'app', icon: 'settings', also: 'theme look' },
  { id: 'dark', label: 'Appearance: Dark', section: 'app', icon: 'settings', also: 'theme look night' },
  {
    id: 'system',
    label: 'Appearance: System',
    section: 'app',
    icon: 'settings',
    also: 'theme look light dark',
  },
  {
    id: 'shortcuts',
    label: 'Keyboard shortcuts',
    section: 'app',
    icon: 'keyboard',
    keys: '?',
    also: 'help keys guide manual',
  },
] as const satisfies readonly (Omit<Command, 'id'> & { readonly id: string })[];

export const commands: readonly Command[] = table;

/** What each command does now; without an entry it does nothing. */
export type CommandActions = Readonly<Partial<Record<CommandId, (() => void) | undefined>>>;

/** Keys that belong to one place and are not commands: for the sheet. */
export const localKeys: readonly {
  readonly place: string;
  readonly keys: readonly { readonly keys: string; readonly does: string }[];
}[] = [
  {
    place: 'On a page',
    keys: [
      { keys: '/', does: 'Insert a block, at the beginning of a line' },
      { keys: '[ [', does: 'Link to another document' },
      { keys: '@', does: 'Mention someone' },
      { keys: 'Alt+F10', does: 'Text styles, lists and links' },
      { keys: '$mod+B', does: 'Bold' },
      { keys: '$mod+I', does: 'Italic' },
      { keys: isApple ? '$mod+Shift+X' : 'Alt+Shift+5', does: 'Strikethrough' },
      { keys: '$mod+K', does: 'Link the selected words' },
      { keys: '$mod+Shift+7', does: 'Numbered list' },
      { keys: '$mod+Shift+8', does: 'Bulleted list' },
      { keys: '$mod+Shift+9', does: 'Checklist' },
      { keys: '$mod+Alt+1', does: 'Heading; 2 and 3 for smaller ones, 0 for text' },
      { keys: '$mod+Enter', does: 'Tick or untick a box' },
      { keys: 'Tab Shift+Tab', does: 'Indent a list item, and back' },
      { keys: 'Escape Tab', does: 'Leave the text: first Esc, then Tab' },
      { keys: '$mod+Z', does: 'Undo what you wrote' },
      { keys: isApple ? '$mod+Shift+Z' : '$mod+Shift+Z $mod+Y', does: 'Redo' },
      { keys: 'Shift+F2', does: 'Comment on the selection' },
      { keys: '$mod+Click $mod+Enter', does: 'Open a link' },
    ],
  },
  {
    place: 'In a table',
    keys: [
      { keys: 'Tab Shift+Tab', does: 'Next cell, and back' },
      { keys: 'Alt+F10', does: 'Add, move or delete a row or column' },
      { keys: '$mod+Enter', does: 'Add a row below' },
      { keys: 'Alt+ArrowUp Alt+ArrowDown', does: 'Move the row' },
      { keys: 'Escape', does: 'Leave the table' },
    ],
  },
  {
    place: 'On a board, a poll or a booking sheet',
    keys: [
      { keys: '$mod+Z', does: 'Undo what you did' },
      { keys: isApple ? '$mod+Shift+Z' : '$mod+Shift+Z $mod+Y', does: 'Redo' },
    ],
  },
  {
    place: 'On a board',
    keys: [
      { keys: 'Space', does: 'Pick up a card, or drop it' },
      { keys: 'ArrowUp ArrowDown ArrowLeft ArrowRight', does: 'Move the card you picked up' },
      { keys: 'Enter', does: 'Open a card' },
      { keys: 'Escape', does: 'Put it back where it was' },
    ],
  },
  {
    place: 'In the list of documents',
    keys: [
      { keys: 'Alt+ArrowUp Alt+ArrowDown', does: 'Move a document' },
      { keys: 'Delete', does: 'Delete it (you can restore it)' },
    ],
  },
];

/**
 * A command in which every typed word begins a word, in any order, ranks before one that only
 * contains them somewhere; undefined: neither.
 */
export function rankOf(query: string, label: string, also = ''): number | undefined {
  const typed = query.toLowerCase().split(/\s+/).filter(Boolean);
  const said = label.toLowerCase();
  const words = `${said} ${also.toLowerCase()}`.split(/[^\p{L}\p{N}]+/u);
  if (typed.every(word => said.split(/[^\p{L}\p{N}]+/u).some(one => one.startsWith(word)))) return 0;
  if (typed.every(word => words.some(one => one.startsWith(word)))) return 1;
  return typed.every(word => said.includes(word)) ? 2 : undefined;
}
