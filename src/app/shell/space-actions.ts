/** What each command does to the shown document, or to another document in the sidebar. */
import { documentKinds, kindOfVariant } from '../documents/by-kind.ts';
import { load } from '../chunks.ts';
import type { WsPage } from '../page/ws-page.ts';
import type { CommandActions } from './commands.ts';
import type { DocumentsController, ListedDocument } from '../documents/documents-controller.ts';
import type { PanelsController } from './panels-controller.ts';
import { homeHref, settingsHref } from '../session/route.ts';
import type { SessionController } from '../session/session-controller.ts';
import type { NavigationController } from './navigation-controller.ts';
import type { WsRail } from './ws-rail.ts';
import { holdTyping } from '../../ui/hold-typing.ts';

interface SpaceParts {
  readonly documents: DocumentsController;
  readonly panels: PanelsController;
  readonly status: SessionController;
  readonly navigation: NavigationController;
  readonly rail: () => WsRail;
  /** Null: no page is shown. */
  readonly page: () => WsPage | null;
  /** Opens the dialog for exporting the shown document. */
  readonly exportShown: () => void;
}

export function actionsOf(parts: SpaceParts, on: ListedDocument | undefined): CommandActions {
  const { documents, panels, status, navigation, rail } = parts;
  const { view } = documents;
  const shown = view === undefined || view.atHome || view.atSettings ? undefined : view.current;
  const document = on ?? shown;
  const inRail = (focusField: () => unknown) => () => void holdTyping(panels.showRail(true).then(focusField));
  const move = (step: -1 | 1) =>
    document !== undefined && documents.canMove(document.documentId, step)
      ? () => documents.move(document.documentId, step)
      : undefined;
  const page = parts.page();
  const onTable = (action: 'exportTable' | 'convertTable') =>
    page === null || page.isRead
      ? undefined
      : () => void load.pageTable().then(actions => page.view && actions[action](page.view));
  const exportIt = ({ documentId }: ListedDocument): void => {
    // The dialog exports the shown document.
    documents.open(documentId);
    parts.exportShown();
  };
  const writing: CommandActions = {
    ...Object.fromEntries(documentKinds.map(kind => [`new-${kind}`, () => navigation.create(kind)])),
    'new-table': () => navigation.create(kindOfVariant.table, 'table'),
    'convert-table': onTable('convertTable'),
    import: () => void holdTyping(load.beside()).then(() => rail().chooseFiles()),
    'import-folder': () => void holdTyping(load.beside()).then(() => rail().chooseFolder()),
    read: page === null ? undefined : () => void page.read(),
    duplicate: document && (() => void holdTyping(load.beside()).then(() => rail().duplicate(document))),
    rename: document && inRail(() => rail().rename(document.documentId)),
    'move-up': move(-1),
    'move-down': move(1),
    delete: document && documents.canRemove ? () => documents.askToRemove(document) : undefined,
  };
  return {
    ...(status.view?.isReader === true ? {} : writing),
    search: inRail(() => rail().searchFor()),
    home: () => navigation.to(homeHref),
    settings: () => navigation.to(settingsHref),
    // In the reading view, the browser's own search is used.
    find: page === null || page.isRead ? undefined : () => void page.find(),
    'copy-markdown': page === null || page.isRead ? undefined : () => page.copyMarkdown(),
    'export-table': onTable('exportTable'),
    export: document && (() => exportIt(document)),
    share: () => void panels.showShare(),
    people: () => void panels.showPeople(!panels.people),
    'network-view': () => void panels.showNetwork(panels.network !== 'open'),
    network: () => status.setNetwork(status.view?.networkSwitch !== true),
  };
}
