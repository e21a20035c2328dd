/**
 * Prepares the print layout whenever the page is printed: by our own shortcut, or by the browser's menu,
 * which is the only way on a phone. Its code is loaded while the page is idle.
 */
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import { whenIdle } from '../../space/tab/when-idle.ts';
import { load } from '../chunks.ts';
import { contentOf } from '../documents/by-kind.ts';
import type { Content } from '../documents/kind.ts';
import type { Printed } from '../documents/print-request.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';

interface Ready {
  readonly kind: ListedDocument['kind'];
  readonly paper: Awaited<ReturnType<typeof load.paper>>;
  readonly content: Content | undefined;
}

export class PrintController implements ReactiveController {
  readonly #shown: () => Printed | undefined;
  #ready: Ready | undefined;
  #isWaiting = false;
  /** Our own command has laid it out already. */
  #isLaidOut = false;

  /** `shown`: undefined while no document is. */
  constructor(host: ReactiveControllerHost, shown: () => Printed | undefined) {
    this.#shown = shown;
    host.addController(this);
  }
  hostConnected(): void {
    addEventListener('beforeprint', this.#before);
    addEventListener('afterprint', this.#after);
    document.body.addEventListener('print-asked', this.#asked);
  }
  hostDisconnected(): void {
    removeEventListener('beforeprint', this.#before);
    removeEventListener('afterprint', this.#after);
    document.body.removeEventListener('print-asked', this.#asked);
  }
  hostUpdated(): void {
    const kind = this.#shown()?.document.kind;
    if (kind === undefined || kind === this.#ready?.kind || this.#isWaiting) return;
    this.#isWaiting = true;
    whenIdle(() => {
      this.#isWaiting = false;
      // The next print asks for it again.
      this.#prepare().catch(() => undefined);
    });
  }

  async #prepare(shown = this.#shown()): Promise<void> {
    const kind = shown?.document.kind;
    if (kind === undefined || kind === this.#ready?.kind) return;
    const [paper, content] = await Promise.all([load.paper(), contentOf(kind)]);
    this.#ready = { kind, paper, content };
  }
  #layOut(shown = this.#shown()): void {
    const { kind, paper, content } = this.#ready ?? {};
    if (shown === undefined || content === undefined || kind !== shown.document.kind) return;
    paper?.layOut(shown.session, shown.document, content, shown.pagesBy);
  }

  readonly #asked = ({ detail }: CustomEvent<Printed>): void => void this.print(detail).catch(console.error);
  readonly #before = (): void => {
    if (!this.#isLaidOut) this.#layOut();
  };
  readonly #after = (): void => {
    this.#isLaidOut = false;
    this.#ready?.paper.clearSheet();
  };

  async print(shown = this.#shown()): Promise<void> {
    await this.#prepare(shown);
    this.#layOut(shown);
    await this.#ready?.paper.decoded();
    this.#isLaidOut = true;
    print();
  }
}
