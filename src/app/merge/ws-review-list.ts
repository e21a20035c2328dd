/**
 * Lists the entries of the Review panel that need a decision: what a merge hid, such as a title that lost to
 * a concurrent one. Entries that only inform (notices) are listed in "What's new" instead.
 */
import { LitElement, css, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { assertNever } from '../../base/assert.ts';
import type { DocumentId } from '../../base/ids.ts';
import { truncate } from '../../base/shorten.ts';
import { base } from '../../ui/base.styles.ts';
import { nameOf } from '../../ui/names.ts';
import { tell } from '../../ui/tell.ts';
import { contentOf } from '../documents/by-kind.ts';
import { kindOf, restoreDocument } from '../../workspace/model/catalogue.ts';
import { editingOf, type Editing } from '../documents/editing.ts';
import { foldersTree } from '../../workspace/model/folders.ts';
import { closeEntry, type ReviewEntry } from '../../workspace/model/review.ts';
import type { StoredText } from '../../ui/field.ts';
import { storedTitle } from '../../workspace/model/stored-title.ts';
import { nameOfDevice } from '../people/device-name.ts';
import type { ContentSession, DocumentsSession, SpaceSession } from '../session/space-session.ts';
import { noteOf } from '../../workspace/merge/open-entries.ts';
import { strings as all } from './strings.ts';
import { styles } from './ws-merged.styles.ts';
import { restoreDisplaced } from '../tables/restore-cells.ts';
import { inlineOf } from './formatted.ts';
import { lostValueOf } from './lost-value.ts';
import { withLocalDates } from '../../ui/wall-dates.ts';
import '../images/ws-photo.ts';

const strings = all.entries;

const closeLabels: Partial<Record<ReviewEntry['type'], string>> = {
  deletion: strings.leaveDeleted,
  rivals: strings.keep,
};

const isMoved = (session: DocumentsSession, { documentId, node }: ReviewEntry['target']): boolean =>
  typeof (
    documentId &&
    node &&
    session.valuesOf(documentId).document.tree(node.tree).get(node.id, 'movedTo')
  ) === 'string';

/** What happened, in one sentence. */
export function sentenceOf(session: ContentSession, entry: ReviewEntry): string {
  const { type, target, author } = entry;
  const isOwn = author !== undefined && session.devicesOfPerson(session.deviceId).includes(author);
  const name = nameOf((author && nameOfDevice(session, author)) ?? '');
  const title = withLocalDates(storedTitle(session, target).read());
  switch (type) {
    case 'title':
    case 'shortened-title':
      return strings.overwritten(isOwn, name, title);
    case 'note':
      return strings.note(isOwn, name, title);
    case 'value': {
      const { field = '', fieldName, now = '' } = lostValueOf(session, entry) ?? {};
      if (fieldName !== undefined) return strings.ofField(isOwn, name, fieldName, title, now);
      return strings.value(isOwn, name, field, title, withLocalDates(now));
    }
    case 'deletion':
      if (isMoved(session, target)) return strings.moved(title);
      return title === '' ? strings.deletedUntitled(isOwn, name) : strings.deleted(isOwn, name, title);
    case 'notice':
      throw new Error("Notices are shown in What's new, not in Review.");
    case 'late-edit':
      return strings.late(name);
    case 'cell':
      return strings.cell(isOwn, name);
    case 'rivals':
      return strings.rivals;
    default:
      return assertNever(type);
  }
}

@customElement('ws-review-list')
export class WsReviewList extends LitElement {
  static override styles = [
    base,
    styles,
    css`
      ws-photo {
        max-width: 160px;
      }
    `,
  ];

  @property({ attribute: false }) session!: SpaceSession;
  @property({ attribute: false }) entries: readonly ReviewEntry[] = [];
  @property({ attribute: false }) titleOf: (documentId: DocumentId) => string = () => '';

  /** By entry: what a deleted item holds. */
  @state() private contents = new Map<string, readonly string[]>();

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('entries')) this.#readContents().catch((error: unknown) => console.error(error));
  }
  async #readContents(): Promise<void> {
    const contents = new Map<string, readonly string[]>();
    for (const entry of this.entries) {
      const { node } = entry.target;
      if (entry.type !== 'deletion' || node === undefined) continue;
      const editing = await this.#editingOf(entry);
      contents.set(entry.key, editing?.items.contents(this.session, editing.documentId, node.id) ?? []);
    }
    this.contents = contents;
  }

  /** Undefined for a page, and for the space. */
  async #editingOf({ target: { documentId } }: ReviewEntry): Promise<Editing | undefined> {
    const { session } = this;
    if (documentId === undefined) return undefined;
    const content = await contentOf(
      kindOf(session.catalogue.document.map('documents').map(documentId).get('kind')),
    );
    return content?.items && editingOf(session, documentId, content.items);
  }

  async #restore(entry: ReviewEntry): Promise<void> {
    const { session } = this;
    const { type, target, text } = entry;
    const { documentId, node } = target;
    const editing = type === 'cell' ? undefined : await this.#editingOf(entry);
    if (type === 'cell') await restoreDisplaced(session, entry);
    else if (type === 'note') noteOf(session, entry)?.restore(text);
    else if (type === 'value') {
      if (editing) lostValueOf(session, entry)?.restore(editing);
    } else if (type !== 'deletion') {
      const title: StoredText = editing?.title(node?.id) ?? storedTitle(session, target);
      const typing = { before: title.read(), previous: title.read() };
      if ((await title.confirmation?.(text, typing)?.()) === false) return;
      title.write(text, typing);
    } else if (node !== undefined) editing?.restore(node.id);
    else if (documentId !== undefined)
      session.catalogue.transact(catalogue => restoreDocument(catalogue, documentId));
    this.#close(entry);
  }

  #lateEdit(entry: ReviewEntry): TemplateResult {
    const [{ documentId }, [removed = '', added = '']] = [entry.target, entry.text.split('\n')];
    const undo = async (): Promise<void> => {
      const { undoLateEdit } = await import('../../workspace/merge/late-edits.ts');
      await undoLateEdit(this.session.runtime, this.session, entry);
      this.#close(entry);
    };
    return html`<li>
      <div>
        <p class="place">${documentId === undefined ? strings.lateElsewhere : this.titleOf(documentId)}</p>
        <p class="words">${removed && html`<del>${removed}</del>`} ${added && html`<ins>${added}</ins>`}</p>
        <p class="sum">${sentenceOf(this.session, entry)}</p>
      </div>
      <div class="acts">
        <button type="button" class="link" @click=${() => void undo()}>${strings.undo}</button>
        <button type="button" class="link" @click=${() => this.#close(entry)}>${strings.keep}</button>
      </div>
    </li>`;
  }

  #close(entry: ReviewEntry): void {
    this.session.catalogue.transact(catalogue => closeEntry(catalogue, entry));
    tell(this, 'entry-closed');
  }

  override render(): TemplateResult {
    return html`<ul>
      ${repeat(
        this.entries,
        ({ key }) => key,
        entry => (entry.type === 'late-edit' ? this.#lateEdit(entry) : this.#entry(entry)),
      )}
    </ul>`;
  }

  #entry(entry: ReviewEntry): TemplateResult {
    const { type, target } = entry;
    const {
      lost: text = entry.text,
      canRestore = type !== 'rivals',
      photo,
    } = lostValueOf(this.session, entry) ?? {};
    const unlisted = target.node?.tree === foldersTree ? strings.folder : undefined;
    const location =
      target.documentId === undefined ? strings.space : (unlisted ?? this.titleOf(target.documentId));
    const subject =
      type === 'deletion' ? storedTitle(this.session, target).read() || location : truncate(text, 80);
    return html`<li>
      <div>
        <p class="place">${location}</p>
        ${type === 'deletion' ? nothing : html`<p class="words"><ins>${type === 'cell' ? inlineOf(text) : withLocalDates(text)}</ins></p>`}
        ${photo && html`<ws-photo .session=${this.session} .address=${photo.address} name=${photo.name}></ws-photo>`}
        ${this.contents.get(entry.key)?.map(line => html`<p class="words">${line}</p>`)}
        <p class="sum">${sentenceOf(this.session, entry)}</p>
      </div>
      <div class="acts">
        <button
          type="button"
          class="link"
          data-action="restore"
          ?hidden=${!canRestore}
          aria-label=${strings.restoreOne(subject)}
          @click=${() => void this.#restore(entry)}
        >
          ${strings.restore}
        </button>
        <button type="button" class="link" @click=${() => this.#close(entry)}>
          ${closeLabels[type] ?? strings.discard}
        </button>
      </div>
    </li>`;
  }
}

declare global {
  interface HTMLElementTagNameMap {
    'ws-review-list': WsReviewList;
  }
  interface HTMLElementEventMap {
    'entry-closed': CustomEvent<null>;
  }
}
