/**
 * After a disconnection: a one-line notice, which opens the Review panel with what was merged. The panel
 * shows a diagram of the two sides, and each merge site (merge-sites.ts). What a merge hid elsewhere is listed
 * first (ws-review-list.ts), even without a disconnection.
 */
import type { EditorView } from '@codemirror/view';
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { DocumentId } from '../../base/ids.ts';
import { markBoth, showMerge, type Both } from '../editor/merge-marks.ts';
import { icons } from '../../ui/all-icons.ts';
import { nameOf } from '../../ui/names.ts';
import type { Merge } from '../session/merge-session.ts';
import type { SpaceSession } from '../session/space-session.ts';
import { base, hues } from '../../ui/base.styles.ts';
import { tell } from '../../ui/tell.ts';
import { listOf, timeOf } from '../../ui/format.ts';
import { apartText, lanes } from './ws-merged-lanes.ts';
import { strings } from './strings.ts';
import { styles } from './ws-merged.styles.ts';
import { closeOnBack } from '../../ui/back.ts';
import type { DocumentsView, ListedDocument } from '../documents/documents-controller.ts';
import { isNoteOf } from '../../workspace/model/note-ids.ts';
import { openConflicts, storedConflicts, type Conflict } from '../../space/pages/conflicts.ts';
import { readReview, type ReviewEntry } from '../../workspace/model/review.ts';
import { entriesFor } from './own-entries.ts';
import { conflictItem } from './conflict-list.ts';
import { markConflicts } from './conflict-marks.ts';
import { resolveConflict } from '../../workspace/merge/conflicts.ts';
import { keepOffTypedLine } from '../../ui/typing.ts';
import { changedIn, changedList, changedStyles } from '../news/unseen/changed-list.ts';
import { unseenOf } from '../news/unseen/unseen-changes.ts';
import { strings as newsStrings } from '../news/strings.ts';
import { ExpiryController } from '../status/expiry-controller.ts';
import { MergeSites } from './merge-sites.ts';
import './ws-review-list.ts';

/** The editor of a page that was just opened appears a moment after the page. */
const editorAfterMs = 300;

@customElement('ws-merged')
export class WsMerged extends LitElement {
  static override styles = [base, hues, styles, changedStyles];

  @property({ attribute: false }) session: SpaceSession | undefined;
  @property({ attribute: false }) merge: Merge | undefined;
  /** The document that is shown. */
  @property({ attribute: false }) shown: DocumentId | undefined;
  /** Its editor, if the document is a page. */
  @property({ attribute: false }) editor: () => EditorView | undefined = () => undefined;
  @property({ attribute: false }) documents: Pick<DocumentsView, 'documents' | 'removed'> | undefined;
  /** Another message is shown where the notice would be. */
  @property({ type: Boolean }) waits = false;
  /** The merge whose success notice has been shown long enough. */
  @state() private expired: Merge | undefined;
  @state() private open = false;
  @state() private dismissed: Merge | undefined;
  #entries: readonly ReviewEntry[] = [];
  #conflicts: readonly Conflict[] = [];
  /** The texts whose edits can change what Review lists. */
  #contested = new Set<DocumentId | undefined>();
  /** The entries that were open when the notice was dismissed. A reload shows them again. */
  #dismissedEntries = new Set<string>();
  /**
   * The merge that was reviewed, and needs no notice any more. Marks in the text stay until they are decided.
   */
  #reviewed: Merge | undefined;
  #timer: number | undefined;
  #end: (() => void) | undefined;
  readonly #sites = new MergeSites(
    this,
    id => this.#titleOf(id),
    () => {
      const view = this.editor();
      if (view !== undefined) markBoth(view, this.#both());
    },
  );
  readonly #expiry = new ExpiryController(this, () => (this.expired = this.merge));

  constructor() {
    super();
    keepOffTypedLine(this, () => this.renderRoot.querySelector('.line'));
    this.addController({
      hostConnected: () => this.#listen(),
      hostDisconnected: () => {
        window.clearTimeout(this.#timer);
        this.#end?.();
      },
    });
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('session')) this.#listen();
    this.#entries = this.session === undefined ? [] : entriesFor(this.session);
    if (changed.has('merge') && this.merge !== undefined) this.#read().catch(console.error);
    else if (changed.has('shown')) this.#timer = window.setTimeout(() => this.#mark(false), editorAfterMs);
    this.#readConflicts();
  }

  #readConflicts(): void {
    const { session } = this;
    if (session === undefined || session.isReader) return;
    this.#conflicts = openConflicts(session).filter(({ documentId }) => this.#titleOf(documentId) !== '');
    const targets = readReview(session.catalogue.document)
      .filter(({ type }) => type === 'cell' || type === 'rivals')
      .map(({ target }) => target);
    this.#contested = new Set([...storedConflicts(session), ...targets].map(({ documentId }) => documentId));
    const isNew = this.#sites.noteConflicts(session, this.#conflicts);
    const view = this.editor();
    if (view === undefined) return;
    if (isNew) markBoth(view, this.#both());
    markConflicts(
      view,
      this.#conflicts.filter(({ documentId }) => documentId === this.shown),
      key => void this.#show(true, key),
    );
  }

  /** Everything that calls for a decision. */
  get #undecided(): readonly { readonly key: string }[] {
    return [...this.#conflicts, ...this.#entries];
  }

  /** A site shows the text as it is now, no matter who changes it. */
  #listen(): void {
    this.#end?.();
    // An editor reports its first line when it opens, and then needs its marks.
    const opened = (): void => this.requestUpdate();
    document.addEventListener('first-line-changed', opened);
    const ends = [
      () => document.removeEventListener('first-line-changed', opened),
      this.session?.catalogue.subscribe(() => this.requestUpdate()),
      this.session && unseenOf(this.session).subscribe(() => this.open && this.requestUpdate()),
      this.session?.subscribeDocuments(id => {
        if (this.open || this.#contested.has(id)) this.requestUpdate();
      }),
    ];
    this.#end = () => ends.forEach(end => end?.());
  }

  /** Empty if the document was deleted. */
  #titleOf(id: DocumentId): string {
    const { documents = [] } = this.documents ?? {};
    const holder = documents.find(({ documentId }) => isNoteOf(id, documentId));
    if (holder !== undefined) return strings.noteIn(holder.shown);
    return documents.find(({ documentId }) => documentId === id)?.shown ?? '';
  }

  async #read(): Promise<void> {
    if (await this.#sites.read()) this.#mark(true);
  }
  #both(): readonly Both[] {
    return this.dismissed === this.merge ? [] : this.#sites.unreviewed();
  }
  #mark(fresh: boolean): void {
    const view = this.editor();
    if (view === undefined) return;
    if (fresh || this.#sites.shown.length > 0)
      showMerge(view, fresh ? this.#sites.tints() : [], this.#both(), key => void this.#show(true, key));
  }

  show(): void {
    void this.#show(true);
  }

  async #show(open: boolean, key?: string): Promise<void> {
    this.open = open;
    if (open) this.#reviewed = this.merge;
    tell(this, 'merge-shown', open);
    if (open)
      closeOnBack({ isOpen: () => this.isConnected && this.open, close: () => void this.#show(false) });
    await this.updateComplete;
    if (!open) return;
    const element =
      key === undefined
        ? null
        : this.renderRoot.querySelector<HTMLElement>(`[data-key="${CSS.escape(key)}"]`);
    element?.scrollIntoView({ block: 'center' });
    (element ?? this.renderRoot.querySelector<HTMLElement>('h2'))?.focus();
  }

  /** Only one notice at a time is shown at the foot of a page (ws-space.styles.ts). */
  protected override updated(): void {
    const says = !this.open && this.#line() !== '';
    this.toggleAttribute('says', says);
    this.#expiry.show(says ? this.merge : undefined);
    tell(this, 'review-set-aside', !this.open && !says && (this.#isMergeUnseen || this.#hasUnseenEntries));
  }

  get #isMergeUnseen(): boolean {
    return ![undefined, this.dismissed, this.#reviewed].includes(this.merge);
  }
  get #hasUnseenEntries(): boolean {
    return this.#undecided.some(({ key }) => !this.#dismissedEntries.has(key));
  }

  #dismiss(): void {
    this.dismissed = this.merge;
    this.#dismissedEntries = new Set(this.#undecided.map(({ key }) => key));
    this.requestUpdate();
    const view = this.editor();
    if (view !== undefined) markBoth(view, []);
    tell(this, 'merge-shown', false);
  }

  /** The notice's text; empty if there is no news. */
  #line(): string {
    const { merge, session } = this;
    if (this.waits) return '';
    const isAnnounced = !this.#isMergeUnseen || merge === this.expired;
    const back = merge === undefined || isAnnounced ? '' : this.#reconnectedText(merge);
    if (session === undefined || !this.#hasUnseenEntries) return back;
    return `${back} ${strings.open(this.#undecided.length)}`.trim();
  }

  override render(): TemplateResult | typeof nothing {
    if (this.open) return this.#over(this.merge);
    const line = this.#line();
    if (line === '') return nothing;
    return html`<div class="line">
      <p role="status">
        ${line}
        <button type="button" class="link" @click=${() => void this.#show(true)}>${strings.review}</button>
      </p>
      <button
        type="button"
        class="close"
        aria-label=${strings.dismiss}
        title=${strings.dismiss}
        @click=${() => this.#dismiss()}
      >
        ${icons.close}
      </button>
    </div>`;
  }

  /** Who wrote meanwhile, each once. */
  #reconnectedText({ beads }: Merge): string {
    const names = beads.filter(({ self }) => !self).map(({ profile }) => nameOf(profile.name));
    return names.length === 0 ? strings.back : strings.backWith(listOf([...new Set(names)]));
  }

  #over(merge: Merge | undefined): TemplateResult {
    const { session } = this;
    const close = (): void => void this.#show(false);
    return html`<section
      aria-label=${strings.title}
      @keydown=${(event: KeyboardEvent) => {
        if (event.key !== 'Escape') return;
        event.stopPropagation();
        close();
      }}
    >
      <div class="text">
        <header>
          <div>
            <h2 tabindex="-1">
              ${merge === undefined ? strings.openHeading : strings.heading(timeOf(merge.joinedMs, Date.now()))}
            </h2>
            <p class="sum">${this.#summary(merge)}</p>
          </div>
          <button type="button" class="button" @click=${close}>${strings.close}</button>
        </header>
        ${this.#list(merge !== undefined)} ${this.#sites.render()}
        ${
          merge === undefined || merge.others === 0 || this.#undecided.length > 0
            ? nothing
            : html`<p class="sum">${strings.elsewhere(merge.others)}</p>`
        }
        ${merge && this.#changed()} ${merge && session && lanes(merge, session.profile())}
      </div>
    </section>`;
  }

  /** What else others have changed, as What's new has it. */
  #changed(): TemplateResult | typeof nothing {
    const { session, documents } = this;
    if (session === undefined || documents === undefined) return nothing;
    const isAbove = (id: DocumentId): boolean =>
      this.#sites.pagesWritten.some(({ documentId }) => documentId === id);
    const changed = changedIn(session, documents).filter(
      ({ documentId }) => !isAbove(documentId) || this.#titleOf(documentId) === '',
    );
    const open = (document: ListedDocument): void => {
      void this.#show(false);
      tell(this, 'place-chosen', { document, key: '', from: 0, to: 0 });
    };
    return changed.length === 0
      ? nothing
      : html`<h3>${newsStrings.changed}</h3>
          ${changedList(session, changed, open)}`;
  }

  #summary(merge: Merge | undefined): string {
    const { length } = this.#undecided;
    if (merge === undefined) return length === 0 ? strings.nothingOpen : strings.open(length);
    const sum = `${apartText(merge.joinedMs - merge.partitionedMs)} ${strings.sum(merge.mine, merge.theirs)}`;
    return `${sum} ${length === 0 ? this.#sites.lossText(merge) : strings.open(length)}`;
  }

  #list(hasHeading: boolean): TemplateResult | typeof nothing {
    if (this.#undecided.length === 0) return nothing;
    const { documents = [], removed = [] } = this.documents ?? {};
    const all = [...documents, ...removed];
    return html`${hasHeading ? html`<h3>${strings.openHeading}</h3>` : nothing}
      ${
        this.#conflicts.length === 0
          ? nothing
          : html`<ul>
              ${this.#conflicts.map(conflict => this.#conflict(conflict))}
            </ul>`
      }
      <ws-review-list
        .session=${this.session}
        .entries=${this.#entries}
        .titleOf=${(id: DocumentId) => all.find(({ documentId }) => documentId === id)?.shown ?? this.#titleOf(id)}
        @entry-closed=${() => this.renderRoot.querySelector('h2')?.focus()}
      ></ws-review-list>`;
  }

  #conflict(conflict: Conflict): TemplateResult | undefined {
    const { session } = this;
    return (
      session &&
      conflictItem(
        session,
        conflict,
        id => this.#titleOf(id),
        text => {
          resolveConflict(session, conflict.key, text);
          this.renderRoot.querySelector('h2')?.focus();
        },
      )
    );
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-merged': WsMerged;
  }
}
