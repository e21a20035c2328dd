/** What other features need of attachments before their code is loaded. */
import { fileListIdOf, hasFiles } from '../../space/files/list-id.ts';
import type { Files } from '../../space/files/files.ts';
import type { SpaceSession } from '../session/space-session.ts';

/** Undefined in a space that has never had a file: then nothing is loaded. */
export async function filesIfAny(
  session: Pick<SpaceSession, 'files' | 'spaceId' | 'valuesOf'>,
): Promise<Files | undefined> {
  return hasFiles(session.valuesOf(fileListIdOf(session.spaceId)).document) ? session.files() : undefined;
}

/** Calls `found` once the space has a file. From then on this tab stores and serves copies. */
export function watchFiles(
  session: Pick<SpaceSession, 'files' | 'spaceId' | 'valuesOf'>,
  found?: (files: Files) => void,
): () => void {
  const check = (): void =>
    void filesIfAny(session).then(files => {
      if (files === undefined || isOver) return;
      stop();
      found?.(files);
    }, console.error);
  let isOver = false;
  const unsubscribe = session.valuesOf(fileListIdOf(session.spaceId)).subscribe(check);
  const stop = (): void => {
    isOver = true;
    unsubscribe();
  };
  check();
  return stop;
}

/** Shows a file. Until its code is loaded, and in an export, it is its name. */
export function fileElement(id: string, name: string): HTMLElement {
  import('./attachments.ts').catch(console.error);
  const element = document.createElement('ws-file');
  element.setAttribute('file', id);
  element.textContent = name;
  return element;
}

/** Opens the browser's chooser. */
export function chooseFiles(chosen: (files: readonly File[]) => void): void {
  const input = Object.assign(document.createElement('input'), { type: 'file', multiple: true });
  input.addEventListener('change', () => chosen([...(input.files ?? [])]));
  input.click();
}

export interface Attaching {
  /** Links to the files at the end of its text. */
  attach(files: readonly File[]): void;
}

export interface FilesToAttach {
  readonly files: readonly File[];
  /** Where they were dropped; without it they go to the caret. */
  readonly point?: { readonly x: number; readonly y: number } | undefined;
}

declare global {
  interface HTMLElementEventMap {
    /** Sent to the text of an editor. */
    'files-to-attach': CustomEvent<FilesToAttach>;
  }
}
