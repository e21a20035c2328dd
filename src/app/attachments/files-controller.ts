/** Gives an element the files of the space that it is in, and updates it when they change. */
import type { ReactiveControllerHost } from 'lit';
import type { Files } from '../../space/files/files.ts';
import { keysFirst } from '../../ui/keys-first.ts';
import type { ContentSession, SpaceSession } from '../session/space-session.ts';
import { sessionAround } from './open-files.ts';

export class FilesController {
  session: (ContentSession & Pick<SpaceSession, 'files' | 'mailbox'>) | undefined;
  files: Files | undefined;
  readonly #host: ReactiveControllerHost & HTMLElement;
  #unsubscribe: (() => void) | undefined;

  constructor(host: ReactiveControllerHost & HTMLElement) {
    this.#host = host;
    host.addController(this);
  }

  hostConnected(): void {
    const host = this.#host;
    this.session = sessionAround(host);
    this.session?.files().then(files => {
      if (!host.isConnected) return;
      this.#unsubscribe?.();
      const update = (): void => keysFirst(() => host.requestUpdate());
      let served = this.session?.mailbox?.status;
      const ends = [
        files.subscribe(update),
        this.session?.subscribe(() => {
          if (served !== this.session?.mailbox?.status) update();
          served = this.session?.mailbox?.status;
        }),
      ];
      this.#unsubscribe = () => ends.forEach(end => end?.());
      this.files = files;
      host.requestUpdate();
    }, console.error);
  }
  hostDisconnected(): void {
    this.#unsubscribe?.();
  }
}
