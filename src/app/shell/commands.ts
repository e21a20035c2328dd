/**
 * Every command of the app, in one table. The palette, the sheet of shortcuts, the keys and the
 * menus are made from it. The screen decides what a command does (`CommandActions`); a command that
 * has nothing to do at the moment is not offered.
 */
import { containsWords, foldedWords } from '../../base/text-match.ts';
import { documentKinds, kinds } from '../documents/by-kind.ts';
import type { IconName } from '../../ui/all-icons.ts';
import { isApple } from '../../ui/keys.ts';
import { words } from './command-strings.ts';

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
  { id: 'palette', label: words.palette, section: 'go', icon: 'command', keys: '$mod+K' },
  {
    id: 'search',
    label: words.search,
    section: 'go',
    icon: 'search',
    keys: '$mod+Shift+F',
    also: words.searchKeywords,
  },
  { id: 'files', label: words.files, section: 'go', icon: 'disk', also: words.filesKeywords },
  {
    id: 'home',
    label: words.home,
    section: 'go',
    icon: 'home',
    former: 'H',
    also: words.homeKeywords,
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
    label: words.import,
    section: 'new',
    icon: 'upload',
    menu: 'new',
    short: words.importShort,
    also: words.importKeywords,
  },
  {
    id: 'import-folder',
    label: words.importFolder,
    section: 'new',
    icon: 'upload',

    also: words.importFolderKeywords,
  },

  {
    id: 'find',
    label: words.find,
    section: 'document',
    icon: 'search',
    keys: '$mod+F',
    also: words.findKeywords,
  },
  {
    id: 'read',
    label: words.read,
    section: 'document',
    icon: 'page',
    keys: '$mod+E',
    also: words.readKeywords,
  },
  {
    id: 'copy-markdown',
    label: words.copyMarkdown,
    section: 'document',
    icon: 'copy',
    also: words.copyMarkdownKeywords,
  },
  { id: 'rename', label: words.rename, section: 'document', icon: 'rename', keys: 'F2', menu: 'document' },
  {
    id: 'print',
    label: words.print,
    section: 'document',
    icon: 'print',
    keys: '$mod+P',
    menu: 'document',
    also: words.printKeywords,
  },
  {
    id: 'export',
    label: words.export,
    section: 'document',
    icon: 'download',
    former: 'E',
    menu: 'document',
    also: words.exportKeywords,
  },
  {
    id: 'duplicate',
    label: words.duplicate,
    section: 'document',
    icon: 'copy',
    menu: 'document',
    short: words.duplicateShort,
    also: words.duplicateKeywords,
  },
  {
    id: 'move-up',
    label: words.moveUp,
    section: 'document',
    icon: 'page',
    menu: 'document',
    short: words.moveUpShort,
    also: words.moveUpKeywords,
  },
  {
    id: 'move-down',
    label: words.moveDown,
    section: 'document',
    icon: 'page',
    menu: 'document',
    short: words.moveDownShort,
    also: words.moveDownKeywords,
  },
  {
    id: 'delete',
    label: words.delete,
    section: 'document',
    icon: 'close',
    menu: 'document',
    short: words.deleteShort,
    also: words.deleteKeywords,
  },

  {
    id: 'share',
    label: words.share,
    section: 'space',
    icon: 'share',
    former: 'S',
    also: words.shareKeywords,
  },
  {
    id: 'people',
    label: words.people,
    section: 'space',
    icon: 'people',
    former: 'P',
    also: words.peopleKeywords,
  },
  {
    id: 'network-view',
    label: words.networkView,
    section: 'space',
    icon: 'network',
    former: 'V',
    also: words.networkViewKeywords,
  },
  {
    id: 'network',
    label: words.network,
    section: 'space',
    icon: 'offline',
    former: 'O',
    also: words.networkKeywords,
  },

  {
    id: 'settings',
    label: words.settings,
    section: 'app',
    icon: 'settings',
    keys: '$mod+,',
    also: words.settingsKeywords,
  },
  { id: 'light', label: words.light, section: 'app', icon: 'settings', also: words.lightKeywords },
  { id: 'dark', label: words.dark, section: 'app', icon: 'settings', also: words.darkKeywords },
  {
    id: 'system',
    label: words.system,
    section: 'app',
    icon: 'settings',
    also: words.systemKeywords,
  },
  {
    id: 'shortcuts',
    label: words.shortcuts,
    section: 'app',
    icon: 'keyboard',
    keys: '?',
    also: words.shortcutsKeywords,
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
    place: words.onPage,
    keys: [
      { keys: '/', does: words.insertBlockAt },
      { keys: '[ [', does: words.linkAnotherDocument },
      { keys: '@', does: words.mentionSomeone },
      { keys: 'Alt+F10', does: words.textStylesLists },
      { keys: '$mod+B', does: words.bold },
      { keys: '$mod+I', does: words.italic },
      { keys: isApple ? '$mod+Shift+X' : 'Alt+Shift+5', does: words.strikethrough },
      { keys: '$mod+K', does: words.linkSelectedWords },
      { keys: '$mod+Shift+7', does: words.numberedList },
      { keys: '$mod+Shift+8', does: words.bulletedList },
      { keys: '$mod+Shift+9', does: words.checklist },
      { keys: '$mod+Alt+1', does: words.headingForSmaller },
      { keys: '$mod+Enter', does: words.tickOrUntick },
      { keys: 'Tab Shift+Tab', does: words.indentListItem },
      { keys: 'Escape Tab', does: words.leaveTextFirst },
      { keys: '$mod+Z', does: words.undoWhatYou },
      { keys: isApple ? '$mod+Shift+Z' : '$mod+Shift+Z $mod+Y', does: words.redo },
      { keys: 'Shift+F2', does: words.commentOnSelection },
      { keys: '$mod+Click $mod+Enter', does: words.openLink },
    ],
  },
  {
    place: words.inTable,
    keys: [
      { keys: 'Tab Shift+Tab', does: words.nextCellBack },
      { keys: 'Alt+F10', does: words.addMoveOr },
      { keys: '$mod+Enter', does: words.addRowBelow },
      { keys: 'Alt+ArrowUp Alt+ArrowDown', does: words.moveRow },
      { keys: 'Escape', does: words.leaveTable },
    ],
  },
  {
    place: words.onBoardPoll,
    keys: [
      { keys: '$mod+Z', does: words.undoWhatYouDid },
      { keys: isApple ? '$mod+Shift+Z' : '$mod+Shift+Z $mod+Y', does: words.redo },
    ],
  },
  {
    place: words.onBoard,
    keys: [
      { keys: 'Space', does: words.pickUpCard },
      { keys: 'ArrowUp ArrowDown ArrowLeft ArrowRight', does: words.moveCardYou },
      { keys: 'Enter', does: words.openCard },
      { keys: 'Escape', does: words.putBackWhere },
    ],
  },
  {
    place: words.inListDocuments,
    keys: [
      { keys: 'Alt+ArrowUp Alt+ArrowDown', does: words.moveDocument },
      { keys: 'Delete', does: words.deleteYouCan },
    ],
  },
];

/**
 * A command in which every typed word begins a word, in any order, ranks before one that only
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
  if (hasWords && beginWordsOf(label)) return 0;
  if (hasWords && beginWordsOf(`${label} ${also}`)) return 1;
  return containsWords(label, query) ? 2 : undefined;
}
