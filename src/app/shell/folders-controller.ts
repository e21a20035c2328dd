/**
 * Computes the sidebar's rows with their folders, and renders a folder's own row. Which folders are closed is
 * this device's choice.
 */
import { html, nothing, type LitElement, type TemplateResult } from 'lit';
import type { DocumentId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import { icons } from '../../ui/all-icons.ts';
import { field } from '../../ui/field.ts';
import { Following } from '../../ui/following.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import { cleanTitle } from '../../base/values.ts';
import type { MenuItem } from '../../ui/ws-menu.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import {
  deleteFolder,
  foldersTree,
  moveInto,
  rowsOf,
  type Folder,
  type Row,
} from '../../workspace/model/folders.ts';
import type { DocumentsSession, SpaceSession } from '../session/space-session.ts';
import type { folderDialogs } from './folder-dialogs.ts';
import { badge } from '../news/news-controller.ts';
import { strings } from './strings.ts';
import { listedFiles, fileListOf, moveFile } from '../attachments/listed-files.ts';
import { tell } from '../../ui/tell.ts';
import { frameStrings } from '../session/frame-strings.ts';
import { holdTyping } from '../../ui/hold-typing.ts';
import { foldersAbove } from '../../workspace/model/folder-path.ts';

export type RailRow =
  | Row<ListedDocument>
  | {
      readonly fileName: string;
      readonly depth: number;
      readonly parent: Folder;
      readonly folder?: undefined;
      readonly document?: undefined;
    };

/** Deeper folders are not indented further. */
export const indentOf = ({ depth }: RailRow): string =>
  `padding-inline-start: ${String(8 + 14 * Math.min(depth, 5))}px`;

export class FoldersController {
  /** The folder that is being dragged. */
  dragged: Folder | undefined;
  readonly #host: LitElement;
  readonly #following: Following<DocumentsSession>;
  #documents: readonly ListedDocument[] | undefined;
  #all: readonly Row<ListedDocument>[] = [];
  #shown: readonly RailRow[] = [];
  #renaming: string | undefined;

  constructor(host: LitElement) {
    this.#host = host;
    this.#following = new Following(host, session => {
      const { catalogue } = session;
      // A newcomer gets thousands of documents one by one, and those come with the view.
      const isOurs = ({ path }: { path: readonly string[] }) =>
        path[0] === foldersTree || /^(?:folder|purged)$/.test(path[2] ?? '');
      const stopFiles = fileListOf(session).subscribe(() => this.hasFolders && this.#changed());
      const stop = catalogue.subscribe(
        changes => (changes.length === 0 || changes.some(isOurs)) && this.#changed(),
      );
      return () => {
        stop();
        stopFiles();
      };
    });
  }
  #changed(): void {
    this.#documents = undefined;
    this.#host.requestUpdate();
  }

  get #closedKey(): string {
    return `peerloom/folders/${this.#following.target?.spaceId ?? ''}`;
  }
  /** The keys of the folders that were closed here, and after a `+` those that were opened. */
  get #choices(): ReadonlySet<string> {
    return new Set(storedPreference(this.#closedKey)?.split(' '));
  }
  #isOpen({ id, key }: Folder, choices = this.#choices): boolean {
    if (choices.has(key) || choices.has(`+${key}`)) return !choices.has(key);
    return this.#following.target?.catalogue.document.tree(foldersTree).get(id, 'closed') !== true;
  }
  #setOpen(folders: readonly Folder[], isOpen: boolean): void {
    const choices = new Set(this.#choices);
    for (const { key } of folders) {
      choices.delete(isOpen ? key : `+${key}`);
      choices.add(isOpen ? `+${key}` : key);
    }
    keepChoice(this.#closedKey, [...choices].join(' '));
    this.#changed();
  }
  collapseAll(): void {
    this.#setOpen(
      this.#all.flatMap(({ folder }) => folder ?? []),
      false,
    );
  }
  /** Opens the folders that a document is in. */
  reveal(session: DocumentsSession, documentId: DocumentId): void {
    if (this.#following.follow(session)) this.#documents = undefined;
    const closed = foldersAbove(session.catalogue.document, documentId).filter(one => !this.#isOpen(one));
    if (closed.length > 0) this.#setOpen(closed, true);
  }

  /** Without what is inside closed folders. */
  rows(session: DocumentsSession, documents: readonly ListedDocument[]): readonly RailRow[] {
    if (!this.#following.follow(session) && documents === this.#documents) return this.#shown;
    this.#documents = documents;
    this.#all = rowsOf(session.catalogue.document, documents);
    const choices = this.#choices;
    const hiding = new Set(
      this.#all.flatMap(({ folder }) => (folder && !this.#isOpen(folder, choices) ? folder.key : [])),
    );
    const files = this.hasFolders ? listedFiles(session) : [];
    const filesIn = ({ folder, depth }: RailRow): RailRow[] =>
      folder
        ? files
            .filter(file => file.folder === folder.key)
            .map(({ name }) => ({ fileName: name, parent: folder, depth: depth + 1 }))
        : [];
    this.#shown = this.#all
      .flatMap(row => [row, ...filesIn(row)])
      .filter(({ folder, parent }) => {
        const isHidden = parent !== undefined && hiding.has(parent.key);
        if (isHidden && folder) hiding.add(folder.key);
        return !isHidden;
      });
    return this.#shown;
  }
  get hasFolders(): boolean {
    return this.#all[0]?.folder !== undefined;
  }
  /** Also if its folder is closed. */
  rowOf(documentId: DocumentId): RailRow | undefined {
    return this.#all.find(({ document }) => document?.documentId === documentId);
  }

  move(what: DocumentId | OpId, folder: Folder | undefined): void {
    this.#following.target?.catalogue.transact(catalogue => moveInto(catalogue, what, folder?.id));
  }

  /** Runs one of the dialogs. */
  ask(run: (dialogs: typeof folderDialogs, catalogue: SpaceSession['catalogue']) => Promise<void>): void {
    const catalogue = this.#following.target?.catalogue;
    holdTyping(
      import('./folder-dialogs.ts').then(
        ({ folderDialogs: dialogs }) => catalogue && run(dialogs, catalogue),
      ),
    ).catch(() => tell(this.#host, 'remark-made', frameStrings.unloaded));
  }
  moveItem(what: DocumentId | OpId, title: string, parent: Folder | undefined): MenuItem {
    return {
      label: strings.rail.moveToFolder,
      run: () => this.ask(({ askToMove }, catalogue) => askToMove(catalogue, what, title, parent?.key)),
    };
  }

  async #rename(key: string | undefined, focused = '.rename'): Promise<void> {
    this.#renaming = key;
    this.#host.requestUpdate();
    await this.#host.updateComplete;
    const element = this.#host.renderRoot.querySelector<HTMLElement>(focused);
    if (key !== undefined || document.activeElement === document.body) element?.focus();
    if (element instanceof HTMLTextAreaElement) element.select();
  }

  /** What is inside the folder's `li`. */
  /** `hasUnseen`: something below it has changed since it was last seen. */
  render(row: RailRow, folder: Folder, hasUnseen: boolean): TemplateResult | typeof nothing {
    const session = this.#following.target;
    if (session === undefined) return nothing;
    const { catalogue, isReader } = session;
    const { id, key, title } = folder;
    const tree = catalogue.document.tree(foldersTree);
    if (this.#renaming === key) {
      const stored = {
        id: key,
        read: () => cleanTitle(tree.get(id, 'title')),
        write: (text: string) => catalogue.transact(() => void tree.set(id, 'title', cleanTitle(text))),
      };
      const left = () => void this.#rename(undefined, `[data-folder="${key}"] .item`);
      return html`${field(stored, { label: strings.rail.folderName, className: 'rename', isRequired: true, isCancellable: true, left })}`;
    }
    const isOpen = this.#isOpen(folder);
    const items = (): MenuItem[] => [
      {
        label: strings.rail.newHere,
        run: () => {
          this.#setOpen([folder], true);
          this.ask(({ askNewHere }) => askNewHere(session, folder));
        },
      },
      { label: strings.rail.renameFolder, run: () => void this.#rename(key) },
      this.moveItem(id, title, row.parent),
      {
        label: strings.rail.deleteFolder,
        removes: true,
        run: () => {
          for (const file of listedFiles(session))
            if (file.folder === key) moveFile(session, file.id, row.parent?.key);
          catalogue.transact(document => deleteFolder(document, folder, this.#all));
        },
      },
    ];
    return html`<button
        type="button"
        class="item"
        .style=${indentOf(row)}
        title=${title}
        draggable=${isReader ? 'false' : 'true'}
        aria-expanded=${isOpen ? 'true' : 'false'}
        aria-description=${hasUnseen ? strings.rail.unseen(0) : nothing}
        @click=${() => this.#setOpen([folder], !isOpen)}
        @keydown=${({ key: pressed }: KeyboardEvent) => {
          if (pressed === 'F2' && !isReader) void this.#rename(key);
          else if (pressed === 'ArrowLeft' || pressed === 'ArrowRight')
            this.#setOpen([folder], pressed === 'ArrowRight');
        }}
        @dragstart=${({ dataTransfer }: DragEvent) => {
          this.dragged = folder;
          dataTransfer?.setData('text/plain', title);
        }}
      >
        <svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
          <path d=${isOpen ? 'm6 9 6 6 6-6' : 'm9 6 6 6-6 6'} />
        </svg>
        <span class="title">${title}</span>
        ${hasUnseen && !isOpen ? badge(0) : nothing}
      </button>
      <ws-menu ?hidden=${isReader} label=${strings.rail.more(title)} .items=${items}>${icons.more}</ws-menu>`;
  }
}
