/**
 * Follows a person: opens the document that their caret is in, and keeps the caret visible. Following ends
 * when the user types, scrolls, points or opens something else.
 */
import { html, nothing, type ReactiveController, type TemplateResult } from 'lit';
import type { DocumentId, ReplicaId } from '../../base/ids.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { DocumentsController } from '../documents/documents-controller.ts';
import type { WsSpace } from './ws-space.ts';
import { nameOf } from '../../ui/names.ts';
import { isNoteOf } from '../../workspace/model/note-ids.ts';
import { frameStrings } from '../session/frame-strings.ts';

declare global {
  interface HTMLElementEventMap {
    /** Once to follow that person, and once more to stop. */
    'follow-pressed': CustomEvent<ReplicaId>;
  }
}

/** The events that end following. */
const endingEvents = ['keydown', 'wheel', 'touchmove', 'pointerdown'] as const;

export class FollowController implements ReactiveController {
  /** Who is followed. */
  replicaId: ReplicaId | undefined;
  readonly #space: WsSpace;
  readonly #documents: DocumentsController;
  #ends: (() => void)[] = [];
  #seen = '';
  /** The last document that both were in. */
  #met: DocumentId | undefined;

  constructor(space: WsSpace, documents: DocumentsController) {
    this.#space = space;
    this.#documents = documents;
    space.addController(this);
    space.addEventListener('follow-pressed', ({ detail }) => {
      const { session } = space;
      // Input in the document's area ends following.
      const area = space.renderRoot.querySelector('main');
      if (session === undefined || area === null || detail === this.replicaId) this.#stop();
      else this.#start(session, detail, area);
    });
  }
  hostDisconnected(): void {
    this.#stop();
  }
  hostUpdate(): void {
    const { session } = this.#space;
    const caret = this.replicaId === undefined ? undefined : session?.caretOf(this.replicaId);
    if (caret !== undefined && !this.#isAt(caret.documentId) && this.#met === caret.documentId) this.#stop();
  }

  #isAt(documentId: DocumentId): boolean {
    return this.#space.page !== null && this.#space.shown === documentId;
  }

  #start(
    session: Pick<SpaceSession, 'caretOf' | 'page' | 'subscribe'>,
    replicaId: ReplicaId,
    area: HTMLElement,
  ): void {
    this.#stop();
    this.replicaId = replicaId;
    const unlisten = new AbortController();
    const own = (event: Event): void => {
      // The button that ends it says so itself.
      if (!(event.target instanceof Element && event.target.closest('[data-following]'))) this.#stop();
    };
    for (const type of endingEvents)
      area.addEventListener(type, own, { capture: true, passive: true, signal: unlisten.signal });
    const check = (): void => this.#check(session, replicaId);
    this.#ends = [() => unlisten.abort(), session.subscribe(check), session.page.subscribeCursors(check)];
    check();
    this.#space.requestUpdate();
  }

  #stop(): void {
    for (const end of this.#ends) end();
    this.#ends = [];
    this.#seen = '';
    this.#met = undefined;
    if (this.replicaId === undefined) return;
    this.replicaId = undefined;
    this.#space.requestUpdate();
  }

  #check(session: Pick<SpaceSession, 'caretOf'>, replicaId: ReplicaId): void {
    const caret = session.caretOf(replicaId);
    if (caret === undefined) return;
    const holder = this.#documents.view?.documents.find(one => isNoteOf(caret.documentId, one.documentId));
    if (holder !== undefined) {
      if (this.#space.shown !== holder.documentId) this.#documents.open(holder.documentId);
      return;
    }
    if (!this.#isAt(caret.documentId)) {
      if (this.#met === caret.documentId) this.#stop();
      else this.#documents.open(caret.documentId);
      return;
    }
    this.#met = caret.documentId;
    const now = `${caret.documentId} ${String(caret.at)}`;
    if (now === this.#seen) return;
    this.#seen = now;
    this.#space.page?.keepInSight(caret.at);
  }

  render(): TemplateResult | typeof nothing {
    const { session } = this.#space;
    if (this.replicaId === undefined || session === undefined) return nothing;
    const { name } = session.writerOf(this.replicaId).profile;
    return html`<p class="following" data-following role="status">
      ${frameStrings.following(nameOf(name))}
      <button type="button" @click=${() => this.#end()}>${frameStrings.stopFollowing}</button>
    </p>`;
  }
  /** The notice disappears, along with its button. */
  #end(): void {
    this.#stop();
    void this.#space.updateComplete.then(() => this.#space.focus());
  }
}
