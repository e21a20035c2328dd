/**
 * Every command of the app, in one table. The palette, the list of shortcuts, the keys and the menus are made
 * from it. The screen decides what a command does (`CommandActions`); a command that has nothing to do at the
 * moment is not offered.
 */
import { containsWords, foldedWords } from '../../base/text-match.ts';
import { documentKinds, kinds } from '../documents/by-kind.ts';
import type { IconName } from '../../ui/all-icons.ts';
import { isApple } from '../../ui/keys.ts';
import { strings } from './command-strings.ts';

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
  /** The menu in the sidebar that also has the command … */
  readonly menu?: 'new' | 'document';
  /** … and the command's name there, which is shorter because the menu says the rest. */
  readonly short?: string;
  /** Further search terms for it. */
  readonly also?: string;
}

export const sections = ['go', 'new', 'document', 'space', 'app'] as const;
export type Section = (typeof sections)[number];

const table = [
  { id: 'palette', label: strings.palette, section: 'go', icon: 'command', keys: '$mod+K' },
  {
    id: 'search',
    label: strings.search,
    section: 'go',
    icon: 'search',
    keys: '$mod+Shift+F',
    also: strings.searchKeywords,
  },
  { id: 'files', label: strings.files, section: 'go', icon: 'disk', also: strings.filesKeywords },
  {
    id: 'home',
    label: strings.home,
    section: 'go',
    icon: 'home',
    former: 'H',
    also: strings.homeKeywords,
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
    id: 'new-table',
    label: strings.newTable,
    section: 'new',
    icon: 'table',
    menu: 'new',
    short: strings.newTableShort,
    also: strings.newTableKeywords,
  },
  {
    id: 'import',
    label: strings.import,
    section: 'new',
    icon: 'upload',
    menu: 'new',
    short: strings.importShort,
    also: strings.importKeywords,
  },
  {
    id: 'import-folder',
    label: strings.importFolder,
    section: 'new',
    icon: 'upload',

    also: strings.importFolderKeywords,
  },

  {
    id: 'find',
    label: strings.find,
    section: 'document',
    icon: 'search',
    keys: '$mod+F',
    also: strings.findKeywords,
  },
  {
    id: 'read',
    label: strings.read,
    section: 'document',
    icon: 'page',
    keys: '$mod+E',
    also: strings.readKeywords,
  },
  {
    id: 'copy-markdown',
    label: strings.copyMarkdown,
    section: 'document',
    icon: 'copy',
    also: strings.copyMarkdownKeywords,
  },
  { id: 'rename', label: strings.rename, section: 'document', icon: 'rename', keys: 'F2', menu: 'document' },
  {
    id: 'print',
    label: strings.print,
    section: 'document',
    icon: 'print',
    keys: '$mod+P',
    menu: 'document',
    also: strings.printKeywords,
  },
  {
    id: 'export',
    label: strings.export,
    section: 'document',
    icon: 'download',
    former: 'E',
    menu: 'document',
    also: strings.exportKeywords,
  },
  {
    id: 'duplicate',
    label: strings.duplicate,
    section: 'document',
    icon: 'copy',
    menu: 'document',
    short: strings.duplicateShort,
    also: strings.duplicateKeywords,
  },
  { id: 'export-table', label: strings.exportTable, section: 'document', icon: 'table' },
  { id: 'convert-table', label: strings.convertTable, section: 'document', icon: 'table' },
  {
    id: 'move-up',
    label: strings.moveUp,
    section: 'document',
    icon: 'page',
    menu: 'document',
    short: strings.moveUpShort,
    also: strings.moveUpKeywords,
  },
  {
    id: 'move-down',
    label: strings.moveDown,
    section: 'document',
    icon: 'page',
    menu: 'document',
    short: strings.moveDownShort,
    also: strings.moveDownKeywords,
  },
  {
    id: 'delete',
    label: strings.delete,
    section: 'document',
    icon: 'close',
    menu: 'document',
    short: strings.deleteShort,
    also: strings.deleteKeywords,
  },

  {
    id: 'share',
    label: strings.share,
    section: 'space',
    icon: 'share',
    former: 'S',
    also: strings.shareKeywords,
  },
  {
    id: 'people',
    label: strings.people,
    section: 'space',
    icon: 'people',
    former: 'P',
    also: strings.peopleKeywords,
  },
  {
    id: 'network-view',
    label: strings.networkView,
    section: 'space',
    icon: 'network',
    former: 'V',
    also: strings.networkViewKeywords,
  },
  {
    id: 'network',
    label: strings.network,
    section: 'space',
    icon: 'offline',
    former: 'O',
    also: strings.networkKeywords,
  },

  {
    id: 'settings',
    label: strings.settings,
    section: 'app',
    icon: 'settings',
    keys: '$mod+,',
    also: strings.settingsKeywords,
  },
  { id: 'light', label: strings.light, section: 'app', icon: 'settings', also: strings.lightKeywords },
  { id: 'dark', label: strings.dark, section: 'app', icon: 'settings', also: strings.darkKeywords },
  {
    id: 'system',
    label: strings.system,
    section: 'app',
    icon: 'settings',
    also: strings.systemKeywords,
  },
  {
    id: 'shortcuts',
    label: strings.shortcuts,
    section: 'app',
    icon: 'keyboard',
    keys: '?',
    also: strings.shortcutsKeywords,
  },
] as const satisfies readonly (Omit<Command, 'id'> & { readonly id: string })[];

export const commands: readonly Command[] = table;

/** What each command does now; without an entry it does nothing. */
export type CommandActions = Readonly<Partial<Record<CommandId, (() => void) | undefined>>>;

/** Keys that work in only one part of the app and are not commands: for the list of shortcuts. */
export const localKeys: readonly {
  readonly area: string;
  readonly keys: readonly { readonly keys: string; readonly does: string }[];
}[] = [
  {
    area: strings.onPage,
    keys: [
      { keys: '/', does: strings.insertBlockAt },
      { keys: '[ [', does: strings.linkAnotherDocument },
      { keys: '@', does: strings.mentionSomeone },
      { keys: 'Alt+F10', does: strings.textStylesLists },
      { keys: '$mod+B', does: strings.bold },
      { keys: '$mod+I', does: strings.italic },
      { keys: isApple ? '$mod+Shift+X' : 'Alt+Shift+5', does: strings.strikethrough },
      { keys: '$mod+K', does: strings.linkSelectedWords },
      { keys: '$mod+Shift+7', does: strings.numberedList },
      { keys: '$mod+Shift+8', does: strings.bulletedList },
      { keys: '$mod+Shift+9', does: strings.checklist },
      { keys: '$mod+Alt+1', does: strings.headingForSmaller },
      { keys: '$mod+Enter', does: strings.tickOrUntick },
      { keys: 'Tab Shift+Tab', does: strings.indentListItem },
      { keys: 'Escape Tab', does: strings.leaveTextFirst },
      { keys: '$mod+Z', does: strings.undoWhatYou },
      { keys: isApple ? '$mod+Shift+Z' : '$mod+Shift+Z $mod+Y', does: strings.redo },
      { keys: 'Shift+F2', does: strings.commentOnSelection },
      { keys: 'Click $mod+Enter', does: strings.openLink },
    ],
  },
  {
    area: strings.inTable,
    keys: [
      { keys: 'Tab Shift+Tab', does: strings.nextCellBack },
      { keys: 'Alt+F10', does: strings.addMoveOr },
      { keys: '$mod+Enter', does: strings.addRowBelow },
      { keys: 'Alt+ArrowUp Alt+ArrowDown', does: strings.moveRow },
      { keys: 'Escape', does: strings.leaveTable },
    ],
  },
  {
    area: strings.onBoardPoll,
    keys: [
      { keys: '$mod+Z', does: strings.undoWhatYouDid },
      { keys: isApple ? '$mod+Shift+Z' : '$mod+Shift+Z $mod+Y', does: strings.redo },
    ],
  },
  {
    area: strings.onBoard,
    keys: [
      { keys: 'Space', does: strings.pickUpCard },
      { keys: 'ArrowUp ArrowDown ArrowLeft ArrowRight', does: strings.moveCardYou },
      { keys: 'Enter', does: strings.openCard },
      { keys: 'Escape', does: strings.putBackWhere },
    ],
  },
  {
    area: strings.inListDocuments,
    keys: [
      { keys: 'Alt+ArrowUp Alt+ArrowDown', does: strings.moveDocument },
      { keys: 'Delete', does: strings.deleteYouCan },
    ],
  },
];

/**
 * An exact label ranks first. A command in which every typed word begins a word, in any order, ranks before one that only
 * contains them somewhere; undefined: neither.
 */
export function rankOf(query: string, label: string, also = ''): number | undefined {
  const typed = foldedWords(query);
  const beginWordsOf = (text: string): boolean => {
    const words = foldedWords(text);
    return typed.every(word => words.some(one => one.startsWith(word)));
  };
  // A query of signs alone has no words, and fits only where it stands.
  const hasWords = typed.length > 0 || query.trim() === '';
  if (typed.length > 0 && typed.join(' ') === foldedWords(label).join(' ')) return -1;
  if (hasWords && beginWordsOf(label)) return 0;
  if (hasWords && beginWordsOf(`${label} ${also}`)) return 1;
  return containsWords(label, query) ? 2 : undefined;
}
