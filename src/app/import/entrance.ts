/**
 * Catches the files to import: dropped anywhere in the window, pasted, or chosen. Without this, a browser
 * leaves the page for a file that is dropped beside the text.
 *
 * Pictures that land in a page's text are handled by the editor: it puts them where they were dropped. So are
 * Office files and files that cannot be imported, which are attached there. A card attaches every file.
 */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import { isListKind } from '../../base/document-kinds.ts';
import { preload } from '../chunks.ts';
import { documentKinds } from '../documents/by-kind.ts';
import { extensionOf } from '../documents/file-names.ts';
import type { ReplicaSession } from '../session/space-session.ts';
import { kindOfFile } from './file-kinds.ts';
import { tell } from '../../ui/tell.ts';
import type {} from '../documents/dates/dates.ts';
import type { Dropped } from './folders.ts';

export interface BroughtFiles {
  readonly dropped: readonly Dropped[];
  /** They were dropped on the board, the poll or the sheet that is shown. */
  readonly isOnDocument: boolean;
}

declare global {
  interface HTMLElementEventMap {
    'files-brought': CustomEvent<BroughtFiles>;
  }
}

/** Documents that take lists. */
const listed = documentKinds
  .filter(isListKind)
  .map(kind => `ws-${kind}`)
  .join();

const isPicture = (one: Dropped): boolean =>
  one instanceof File &&
  (one.type.startsWith('image/') || (one.type === '' && /\.(?:hei[cf]|avif|webp)$/i.test(one.name)));

/** Call it within the event: afterwards the browser has forgotten what was dropped. */
function droppedIn(data: DataTransfer): readonly Dropped[] {
  return [...data.items].flatMap((item): readonly Dropped[] => {
    if (item.kind !== 'file') return [];
    const entry = item.webkitGetAsEntry();
    const file = item.getAsFile();
    return entry?.isDirectory === true ? [entry as FileSystemDirectoryEntry] : file === null ? [] : [file];
  });
}

const around = (event: Event, selector: string): EventTarget | undefined =>
  event.composedPath().find(one => one instanceof Element && one.matches(selector));
const isIn = (event: Event, selector: string): boolean => around(event, selector) !== undefined;

type Host = ReactiveControllerHost & HTMLElement & { readonly session?: ReplicaSession | undefined };

export class EntranceController implements ReactiveController {
  readonly #host: Host;

  constructor(host: Host) {
    this.#host = host;
    host.addController(this);
  }
  hostConnected(): void {
    addEventListener('dragover', this.#over);
    addEventListener('drop', this.#receive, { capture: true });
    addEventListener('paste', this.#receive, { capture: true });
  }
  hostDisconnected(): void {
    removeEventListener('dragover', this.#over);
    removeEventListener('drop', this.#receive, { capture: true });
    removeEventListener('paste', this.#receive, { capture: true });
  }

  readonly #over = (event: DragEvent): void => {
    if (event.dataTransfer?.types.includes('Files') !== true) return;
    event.preventDefault();
    event.dataTransfer.dropEffect = 'copy';
    preload('importFiles');
  };

  readonly #receive = (event: DragEvent | ClipboardEvent): void => {
    const data = event instanceof DragEvent ? event.dataTransfer : event.clipboardData;
    const dropped = data === null ? [] : droppedIn(data);
    if (dropped.length === 0) return;
    if (this.#addDates(event, dropped) || this.#attach(event, dropped)) return;
    if (dropped.every(isPicture)) {
      // Programs put a picture of the copied text beside it.
      if (!(event instanceof DragEvent) || isIn(event, '.cm-content')) return;
      const text = isIn(event, 'ws-page') ? document.querySelector('ws-page .cm-content') : null;
      if (text !== null) {
        event.preventDefault();
        event.stopPropagation();
        // A drop beside the text counts as a drop on the page.
        text.dispatchEvent(new DragEvent('drop', event));
        return;
      }
    }
    event.preventDefault();
    event.stopPropagation();
    this.bring(dropped, isIn(event, listed));
  };

  /** True if it is one calendar file, on a document that takes dates. */
  #addDates(event: Event, [file, ...others]: readonly Dropped[]): boolean {
    const target = around(event, '[data-takes-dates]');
    const isCalendar = file instanceof File && others.length === 0 && extensionOf(file.name) === 'ics';
    if (!isCalendar || target === undefined || this.#host.session?.isReader !== false) return false;
    event.preventDefault();
    event.stopPropagation();
    tell(target as HTMLElement, 'calendar-dropped', file);
    return true;
  }

  /** True if the files are attached to what they were dropped or pasted on. */
  #attach(event: DragEvent | ClipboardEvent, dropped: readonly Dropped[]): boolean {
    const files = dropped.filter(one => one instanceof File);
    if (files.length < dropped.length || this.#host.session?.isReader !== false) return false;
    const isDrop = event instanceof DragEvent;
    // Programs put a picture of the copied text beside it.
    if (!isDrop && files.every(isPicture) && event.clipboardData?.types.includes('text/plain') === true)
      return false;
    const isForPage =
      !files.every(isPicture) &&
      files.every(
        one =>
          isPicture(one) ||
          (/^(?:word|excel|undefined)$/.test(String(kindOfFile(one.name))) &&
            extensionOf(one.name) !== 'peerloom'),
      );
    const page = isForPage && isIn(event, 'ws-page') ? document.querySelector('ws-page .cm-content') : null;
    const target = around(event, '[data-attaches]') ?? page;
    if (target === null) return false;
    event.preventDefault();
    event.stopPropagation();
    const point = isDrop ? { x: event.clientX, y: event.clientY } : undefined;
    tell(target as HTMLElement, 'files-to-attach', { files, point });
    return true;
  }

  bring(dropped: readonly Dropped[], isOnDocument = false): void {
    if (dropped.length > 0) tell(this.#host, 'files-brought', { dropped, isOnDocument });
  }
}
