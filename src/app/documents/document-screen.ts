/**
 * The base class of the screens of boards, polls and sheets. It gives them a title, undo and redo,
 * the list of deleted items, and people's present names. An element shows one document for life.
 */
import { LitElement, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { property, state } from 'lit/decorators.js';
import type { DocumentId } from '../../base/ids.ts';
import type { OpId } from '../../crdt/context.ts';
import type { DocumentChange } from '../../crdt/document/messages.ts';
import type { Profile } from '../../replica/peers/profile.ts';
import { icons } from '../../ui/all-icons.ts';
import { draftOf } from '../../ui/drafts.ts';
import { field } from '../../ui/field.ts';
import { keepFocus } from '../../ui/keep-focus.ts';
import { isLetter } from '../../ui/letter-key.ts';
import { cleanTitle, keyOf } from '../../base/values.ts';
import { DirectoryController } from '../people/directory.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { Viewer } from './rename-traces.ts';
import { strings } from './editing-strings.ts';
import { editingOf, type Editing } from './editing.ts';
import { deleterOf } from '../../workspace/model/edits.ts';
import type { DocumentElement, Items } from './kind.ts';
import { ValuesController } from './values-controller.ts';
import { keepChoice, storedPreference } from '../../ui/preferences.ts';
import { recordedTitle } from './dates/local-dates.ts';
import { followToday } from '../../ui/today.ts';

const noticeMs = 10_000;
const deletedShown = 50;

export abstract class DocumentScreen extends LitElement implements DocumentElement {
  @property({ attribute: false }) session!: SpaceSession;
  @property({ attribute: false }) documentId!: DocumentId;
  /** The title, so that a rename causes an update. */
  @property() name = '';
  @property({ attribute: false }) isReader = false;
  /** The key of the item whose title is being edited. */
  @state() protected renaming: string | undefined;
  @state() private deletedLimit = 0;
  @state() private announcement = '';
  protected abstract readonly items: Items;
  readonly #people = new DirectoryController(this);
  readonly #values = new ValuesController(this, (changes, author) => this.changed(changes, author));
  #noticed: Editing['lastDeleted'];
  /** The person's own choice, by the button Edit. */
  @state() private wantsToEdit: boolean | undefined;
  /** The controls that change the document itself are shown. */
  protected isOrganising = true;

  constructor() {
    super();
    keepFocus(this);
    followToday(this);
    // After a deletion the focus may be on the body.
    const key = (event: KeyboardEvent): void => this.#key(event);
    this.addController({
      hostConnected: () => addEventListener('keydown', key),
      hostDisconnected: () => removeEventListener('keydown', key),
    });
  }

  protected get editing(): Editing {
    return editingOf(this.session, this.documentId, this.items);
  }
  protected get viewer(): Viewer {
    return { deviceId: this.session.deviceId, directory: this.#people.directory };
  }
  /** The document has changed. An update follows. */
  protected abstract changed(changes: readonly DocumentChange[], author: Profile | undefined): void;

  override focus(): void {
    this.renderRoot.querySelector<HTMLElement>('.name')?.focus();
  }

  protected override willUpdate(_changed: PropertyValues): void {
    const { editing } = this;
    this.#people.follow(this.session);
    this.#values.follow(editing.values);
    this.isOrganising = !this.isReader && (this.wantsToEdit ?? this.#isOrganiser());
    if (editing.lastDeleted === this.#noticed) return;
    const noticed = (this.#noticed = editing.lastDeleted);
    setTimeout(() => {
      if (editing.lastDeleted === noticed) this.#hideNotice();
    }, noticeMs);
  }
  get #editKey(): string {
    return `peerloom/edit/${this.session.spaceId}/${this.documentId}`;
  }
  /** A user who has added something, is about to, or left Edit on. */
  #isOrganiser(): boolean {
    const { replica, deviceId } = this.session;
    if (this.items.agreed === undefined || draftOf(`${this.documentId}/new`) !== '') return true;
    if (storedPreference(this.#editKey) === 'on') return true;
    const authors = new Set(
      this.editing.values.document
        .tree(this.items.tree)
        .children()
        .map(({ replicaId }) => replicaId),
    );
    const own: readonly unknown[] = this.session.devicesOfPerson(deviceId);
    return (
      authors.size === 0 ||
      [...authors].some(
        author =>
          author === this.editing.values.document.context.replicaId || own.includes(replica.deviceOf(author)),
      )
    );
  }
  /** The row below the title. */
  protected tools(summary: string, menu: TemplateResult): TemplateResult {
    return html`<div class="tools"><span role="status">${summary}</span>${this.#editToggle()}${menu}</div>`;
  }
  #editToggle(): TemplateResult {
    return html`<button
      type="button"
      class="button"
      ?hidden=${this.isReader}
      aria-pressed=${this.isOrganising ? 'true' : 'false'}
      @click=${() => {
        this.wantsToEdit = !this.isOrganising;
        keepChoice(this.#editKey, this.wantsToEdit ? 'on' : '');
      }}
    >
      ${strings.edit}
    </button>`;
  }

  #hideNotice(): void {
    this.editing.lastDeleted = undefined;
    this.requestUpdate();
  }

  #key(event: KeyboardEvent): void {
    if (!(event.ctrlKey || event.metaKey) || event.altKey || event.defaultPrevented || this.isReader) return;
    const isRedo = event.shiftKey ? isLetter(event, 'Z') : event.ctrlKey && isLetter(event, 'Y');
    if (!isRedo && !isLetter(event, 'Z')) return;
    // Fields and dialogs elsewhere handle their own keys, and so does a screen that is covered.
    const path = event.composedPath();
    const isElsewhere =
      !path.includes(this) &&
      path.some(part => part instanceof HTMLElement && part.matches('input, textarea, dialog'));
    if (isElsewhere || this.closest('[inert]') !== null) return;
    event.preventDefault();
    this.#revert(isRedo ? 'redo' : 'undo');
  }
  #revert(which: 'undo' | 'redo'): void {
    this.announcement = this.editing.revert(which) ? strings.reverted[which] : strings.nothingTo[which];
    this.requestUpdate();
  }

  /** Enter moves on to the first field that adds something. */
  protected titleField(label: string, placeholder: string): unknown {
    return field(this.editing.title(), {
      label,
      className: 'name',
      placeholder: this.isReader ? strings.untitled : placeholder,
      isReadOnly: !this.isOrganising,
      entered: () => this.renderRoot.querySelector<HTMLElement>('.add')?.focus(),
    });
  }

  protected async rename(node: OpId): Promise<void> {
    this.renaming = keyOf(node);
    await this.updateComplete;
    const element = this.renderRoot.querySelector<HTMLTextAreaElement>(
      `.rename[data-field$="/${keyOf(node)}"]`,
    );
    element?.focus();
    element?.select();
  }
  /** Also true after a reload that interrupted a rename which needs confirmation. */
  protected isRenaming(key: string): boolean {
    return !this.isReader && (this.renaming === key || draftOf(`${this.documentId}/${key}`) !== '');
  }
  protected renameField(node: OpId, label: string): unknown {
    return field(this.editing.title(node), {
      label,
      className: 'rename',
      isRequired: true,
      isCancellable: true,
      left: () => {
        if (this.renaming === keyOf(node)) this.renaming = undefined;
        this.requestUpdate();
      },
    });
  }

  /** What was deleted, the latest first, and the Undo notice. */
  protected deletedItems(): TemplateResult {
    const { lastDeleted } = this.editing;
    const count = this.editing.deleted().length;
    return html`${count === 0 || this.session.isReader ? nothing : this.#deletedList(count)}
      <div class="undo-notice" role="status">
        ${
          lastDeleted === undefined
            ? html`<span class="sr-only">${this.announcement}</span>`
            : html`<p>
                <span>${strings.justDeleted(lastDeleted.title)}</span>
                <button type="button" class="link" @click=${() => this.#revert('undo')}>
                  ${strings.undo}
                </button>
                <button type="button" aria-label=${strings.dismiss} @click=${() => this.#hideNotice()}>
                  ${icons.close}
                </button>
              </p>`
        }
      </div>`;
  }

  #deletedList(count: number): TemplateResult {
    const { deletedLimit: limit } = this;
    const shown = limit === 0 ? [] : this.editing.deleted().slice(-limit).toReversed();
    return html`<details
      class="trash"
      .open=${limit > 0}
      @toggle=${({ currentTarget }: Event) =>
        (this.deletedLimit = (currentTarget as HTMLDetailsElement).open ? deletedShown : 0)}
    >
      <summary>${strings.deletedList(count)}</summary>
      <ul>
        ${shown.map(node => {
          const tree = this.editing.values.document.tree(this.editing.treeOf(node));
          const title = recordedTitle(cleanTitle(tree.get(node, 'title')));
          const deleter = deleterOf(tree, node, this.viewer.directory);
          return html`<li>
            <div>
              <strong>${title}</strong>
              ${this.items.contents(this.session, this.documentId, node).map(line => html`<p>${line}</p>`)}
              ${deleter === '' ? nothing : html`<p class="by">${strings.deletedBy(deleter)}</p>`}
            </div>
            <button
              type="button"
              class="button"
              ?hidden=${this.isReader}
              aria-label=${strings.restoreOne(title)}
              @click=${() => this.editing.restore(node)}
            >
              ${strings.restore}
            </button>
          </li>`;
        })}
      </ul>
      ${
        count > limit && limit > 0
          ? html`<button type="button" class="button quiet" @click=${() => (this.deletedLimit = Infinity)}>
              ${strings.showAll}
            </button>`
          : nothing
      }
    </details>`;
  }
}
