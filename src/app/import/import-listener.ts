/** Listens for files to import. Imports are rare, so the import code is loaded with the first. */
import type { LitElement } from 'lit';
import { load } from '../chunks.ts';
import { tell } from '../../ui/tell.ts';
import { frameStrings } from '../session/frame-strings.ts';

export function listenForFiles(space: LitElement): void {
  space.addEventListener('files-brought', ({ detail }) => {
    load
      .importFiles()
      .then(() => space.renderRoot.querySelector('ws-intake')?.take(detail))
      .catch((error: unknown) => {
        console.error(error);
        tell(space, 'remark-made', frameStrings.unloaded);
      });
  });
}
