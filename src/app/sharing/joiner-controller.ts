/**
 * Shows a joiner its progress until everything has arrived, and a moment longer so that it can be read. If no
 * peer answers and the joiner has written nothing, a waiting screen replaces the page.
 */
import type { LitElement, PropertyValues } from 'lit';
import type { SyncStatus } from '../../replica/status.ts';
import { afterOpening, load, whenLoaded } from '../chunks.ts';
import type { PeopleSession, SpaceSession } from '../session/space-session.ts';
import type { RemarkController } from '../status/remark-controller.ts';
import type { DocumentsController } from '../documents/documents-controller.ts';
import { nobodyAfterMs } from './joiner-timeouts.ts';
import { documentInvitedTo } from './invitation.ts';
import { frameStrings } from '../session/frame-strings.ts';

/** For how long the screen says that everything is here. */
const joinerMs = 5000;

interface Host extends LitElement {
  readonly session: Pick<SpaceSession, 'firstPage' | 'mailbox' | 'page'> | undefined;
  joining: boolean;
}

export class JoinerController {
  readonly #space: Host;
  readonly #documents: DocumentsController;
  readonly #remarks: RemarkController;
  #isJoiner = false;
  /** True until someone is reached, and only if nothing was written meanwhile. */
  #waits = false;
  #isReached = false;
  #hasArrived = false;
  /** The document that the invitation leads to, until it has arrived. */
  #wanted = documentInvitedTo();
  readonly #invitedTo = this.#wanted;

  constructor(space: Host, documents: DocumentsController, remarks: RemarkController) {
    this.#space = space;
    this.#documents = documents;
    this.#remarks = remarks;
  }

  /** The waiting screen replaces the page. */
  get isWaiting(): boolean {
    const { page, view } = this.#documents;
    return this.#waits && page !== undefined && view?.documents.length === 1;
  }
  /** The joiner's progress is shown. */
  get isJoiner(): boolean {
    return this.#isJoiner && !this.isWaiting;
  }

  /** Undefined unless this tab was opened to join, and shows the space. */
  get arrival(): 'under-way' | 'complete' | undefined {
    if (this.#hasArrived) return 'complete';
    return this.isJoiner ? 'under-way' : undefined;
  }

  /** Call it before the space is drawn. */
  beforeRender(
    session: PeopleSession & Pick<SpaceSession, 'awaitedSince' | 'page'>,
    changed: PropertyValues<Host>,
  ): void {
    const space = this.#space;
    if (changed.has('session') && session.awaitedSince !== undefined) space.joining = true;
    // Also for a joiner that finished before the page was drawn, so that the user still sees the steps.
    if (changed.has('joining') && space.joining) this.#come(session);
    const status = session.status();
    if (status.pill.type === 'together' || status.devices.length > 0) space.joining = false;
    const waited = this.#waits;
    this.#note(status, space.joining);
    const wanted = this.#documents.view?.documents.find(({ documentId }) => documentId === this.#wanted);
    if (wanted !== undefined) {
      this.#wanted = undefined;
      location.replace(wanted.href);
    }
    // No peer will answer a revoked link.
    this.#waits ||= session.lockState()?.leftOut !== undefined && this.#isBlank(session);
    if (waited && !this.#waits) this.#welcome();
  }

  #come(session: Pick<SpaceSession, 'awaitedSince' | 'page'>): void {
    this.#isJoiner = true;
    // They have waited before, and opened the page again.
    if (session.awaitedSince === 'earlier' && this.#isBlank(session)) {
      this.#waits = true;
      // Without the code for the waiting screen they get the page, on which they can write.
      load.joining().catch(() => this.#wait(false));
      return;
    }
    const patienceOver = new Promise(resolve => setTimeout(resolve, nobodyAfterMs));
    afterOpening(() => {
      void Promise.all([whenLoaded('joining'), patienceOver]).then(() => this.#wait(this.#isBlank(session)));
    });
  }
  /** Nothing has arrived, and nothing was written or made here. */
  #isBlank(session: Pick<SpaceSession, 'awaitedSince' | 'page'>): boolean {
    if (session.awaitedSince === undefined) return false;
    return (this.#documents.view?.documents.length ?? 0) <= 1 && session.page.text().trim() === '';
  }

  #wait(waits: boolean): void {
    this.#waits = waits && !this.#isReached;
    this.#space.requestUpdate();
  }

  /** `joining`: nothing and nobody is here yet. */
  #note({ peers, verification }: SyncStatus, joining: boolean): void {
    if (!this.#isJoiner || this.#hasArrived || joining) return;
    this.#isReached = true;
    this.#waits = false;
    if (verification.type !== 'promised' && this.#space.session?.mailbox?.status.isFirstFetchDone === false)
      return;
    if (peers.some(({ state, ahead }) => state === 'connected' && ahead > 0)) return;
    this.#passEmptyPage();
    this.#hasArrived = true;
    // The text can be there before the code that shows the steps.
    void customElements.whenDefined('ws-joining').then(() => {
      window.setTimeout(() => {
        this.#isJoiner = false;
        this.#space.requestUpdate();
      }, joinerMs);
    });
  }

  /**
   * A space that was begun for a board or a booking sheet has an empty first page. On a phone the list is
   * hidden, so a joiner would take the whole space for empty.
   */
  #passEmptyPage(): void {
    const { session } = this.#space;
    if (session === undefined) return;
    this.#documents.read();
    if (this.#documents.view?.documents.some(({ documentId }) => documentId === this.#invitedTo)) return;
    const { page, view } = this.#documents;
    const other = view?.documents.find(({ documentId }) => documentId !== page);
    if (page === session.firstPage && other !== undefined && session.page.text() === '')
      this.#documents.open(other.documentId);
  }

  /** The space they waited for has replaced the waiting screen. */
  #welcome(): void {
    this.#remarks.show(frameStrings.arrived);
    // If they are busy elsewhere, perhaps with their name, they stay there.
    const { activeElement } = this.#space.shadowRoot ?? document;
    if (activeElement === null || activeElement.localName === 'ws-waiting')
      void this.#space.updateComplete.then(() => this.#space.focus());
  }
}
