/** Dragging documents and folders in the sidebar. */
import { type LitElement } from 'lit';
import type { DocumentId } from '../../base/ids.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import { type FoldersController, type RailRow } from './folders-controller.ts';
import type { RowsController } from './rows-controller.ts';
import { tell } from '../../ui/tell.ts';

/** The type of a dragged document, so that nothing else is taken for one. */
const dragType = 'application/x-peerloom-document';

export class RailDrag {
  /** The one that is being dragged. */
  document: DocumentId | undefined;
  dropAt: RailRow | 'end' | undefined;
  readonly #host: LitElement;
  readonly #folders: FoldersController;
  readonly #rows: RowsController;

  constructor(host: LitElement, folders: FoldersController, rows: RowsController) {
    this.#host = host;
    this.#folders = folders;
    this.#rows = rows;
  }

  start(event: DragEvent, { documentId, shown }: ListedDocument): void {
    this.document = documentId;
    event.dataTransfer?.setData(dragType, documentId);
    event.dataTransfer?.setData('text/plain', shown);
  }
  /** Over a folder it goes into that one; otherwise before the nearest document, in that one's folder. */
  over(event: DragEvent, rows: readonly RailRow[]): void {
    if (this.document === undefined && this.#folders.dragged === undefined) return;
    event.preventDefault();
    const key = (event.target as HTMLElement).closest<HTMLElement>('[data-folder]')?.dataset.folder;
    const over = key === undefined ? undefined : rows.find(({ folder }) => folder?.key === key);
    this.#aim(over ?? rows[this.#rows.at(event.clientY, rows.length)] ?? 'end');
  }
  drop(event: DragEvent): void {
    const [documentId, folder, { dropAt }] = [this.document, this.#folders.dragged, this];
    const what = documentId ?? folder?.id;
    this.end();
    if (what === undefined || dropAt === undefined) return;
    event.preventDefault();
    const row = dropAt === 'end' ? undefined : dropAt;
    this.#folders.move(what, row?.folder ?? row?.parent);
    const before = row?.document?.documentId;
    if (documentId !== undefined && row?.folder === undefined && before !== documentId)
      tell(this.#host, 'document-moved', { documentId, before });
  }
  end(): void {
    this.document = undefined;
    this.#folders.dragged = undefined;
    this.#aim(undefined);
  }

  #aim(dropAt: RailDrag['dropAt']): void {
    if (dropAt !== this.dropAt) this.#host.requestUpdate();
    this.dropAt = dropAt;
  }
}
