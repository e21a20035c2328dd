/**
 * Gives a component the space's list of documents, and which of them is shown. The address bar is the state:
 * links and the browser's own Back button lead from document to document, and a reload returns to the same
 * one.
 */
import type { ReactiveControllerHost } from 'lit';
import { newDocumentId, type DocumentId } from '../../base/ids.ts';
import { isEqual } from '../../base/sharing.ts';
import type { DocumentKind } from '../../base/document-kinds.ts';
import {
  addDocument,
  placeDocument,
  readCatalogue,
  removeDocument,
  restoreDocument,
  type Catalogue,
  type CatalogueEntry,
} from '../../workspace/model/catalogue.ts';
import { mayManage } from '../session/naming.ts';
import { isReadable } from './absence.ts';
import { deletionOf } from './deletion.ts';
import { kinds, untitledOf, storedTitleOf } from './by-kind.ts';
import type { Variant } from './kind.ts';
import type { Template } from './templates.ts';
import { frameStrings } from '../session/frame-strings.ts';
import { keysFirst } from '../../ui/keys-first.ts';
import { documentHref, parseRoute } from '../session/route.ts';
import { whenIdle } from '../../space/tab/when-idle.ts';
import type { RecentDocument } from '../session/space-list-session.ts';
import type { ContentSession, DocumentsSession, SpaceSession } from '../session/space-session.ts';
import { titleOfPage } from '../../workspace/model/titles.ts';
import { afterFrame } from '../../ui/after-frame.ts';
import { Following } from '../../ui/following.ts';
import { tell } from '../../ui/tell.ts';
import { whenLoaded } from '../chunks.ts';
import { holdTyping } from '../../ui/hold-typing.ts';

interface Moved {
  readonly documentId: DocumentId;
  /** Undefined: move it to the end. */
  readonly before: DocumentId | undefined;
}

declare global {
  interface HTMLElementEventMap {
    'document-chosen': CustomEvent<ListedDocument>;
    'document-moved': CustomEvent<Moved>;
    'document-restored': CustomEvent<DocumentId>;
    /** The first line of the shown page changed. A page without a title is named by that line. */
    'first-line-changed': CustomEvent<null>;
  }
}

export interface ListedDocument extends CatalogueEntry {
  /** What the screen shows: its name; for a page without one, its first line; or else a placeholder. */
  readonly shown: string;
  /** Set if `shown` is a translated placeholder: its stored form. */
  readonly placeholder?: string;
  readonly href: string;
}

/**
 * Why no list has the document that is asked for: it has not arrived here yet, if it exists at all,
 * or someone has removed it.
 */
export type Absence =
  | { readonly type: 'unknown' }
  /**
   * `isRead`: the document was shown here when it was removed. People who are reading it can go on.
   */
  | { readonly type: 'removed'; readonly isRead: boolean; readonly deletion: string };

export interface DocumentsView {
  readonly name: string;
  readonly documents: readonly ListedDocument[];
  readonly removed: readonly ListedDocument[];
  /** Home is shown, not a document. */
  readonly atHome: boolean;
  /** This person may empty the trash, and sees what was emptied from it. */
  readonly mayManage: boolean;
  /** Neither Home nor a document is shown, but the settings. */
  readonly atSettings: boolean;
  /** What is shown now, or what the address asks for. */
  readonly current: ListedDocument;
  /** Undefined: `current` is among the documents. */
  readonly absence: Absence | undefined;
}

/** How many documents of each space are remembered as recent. */
const recentMax = 8;
/** Others' changes are shown this much later: a newcomer gets thousands of them, one by one. */
const othersSoonMs = 100;

export class DocumentsController {
  view: DocumentsView | undefined;
  readonly #host: ReactiveControllerHost & HTMLElement;
  readonly #following: Following<SpaceSession>;
  /** The document in the address bar; undefined if the address names none. */
  #currentId: DocumentId | undefined;
  /** The document that is shown in that case: the last one that was shown, or one that already has text. */
  #usualId: DocumentId | undefined;
  /** The last document that was shown while it was in the list. */
  #readId: DocumentId | undefined;
  /** The address that was last followed or named. */
  #address = '';
  #atHome = false;
  #atSettings = false;
  /** How each entry is shown. */
  #listed = new WeakMap<CatalogueEntry, ListedDocument>();
  /** Documents that someone has edited since their first lines were last read. */
  readonly #written = new Set<DocumentId>();
  #reading: number | undefined;
  #recent: readonly RecentDocument[] = [];

  constructor(host: ReactiveControllerHost & HTMLElement) {
    this.#host = host;
    host.addEventListener('document-chosen', ({ detail }) => this.open(detail.documentId));
    host.addEventListener('document-moved', ({ detail }) =>
      this.#moveBefore(detail.documentId, detail.before),
    );
    host.addEventListener('document-restored', ({ detail }) => this.restore(detail));
    host.addEventListener('first-line-changed', () => afterFrame(() => this.read()));
    const hashChanged = (): void => this.#follow();
    this.#following = new Following(host, session => {
      addEventListener('hashchange', hashChanged);
      // No changes were reported meanwhile.
      this.#listed = new WeakMap();
      const ends = [
        // When others write on a page, its first line may change.
        session.subscribe(() => this.read()),
        session.subscribeDocuments(documentId => this.#written.add(documentId)),
        session.catalogue.subscribe(changes => {
          // People see at once what they have just done themselves.
          if (changes.length === 0) this.read();
          else this.#readSoon();
        }),
        () => removeEventListener('hashchange', hashChanged),
        () => {
          window.clearTimeout(this.#reading);
          this.#reading = undefined;
        },
      ];
      return () => {
        for (const end of ends) end();
      };
    });
  }
  get #session(): SpaceSession | undefined {
    return this.#following.target;
  }

  /** The page that is shown; undefined: something else is shown. */
  get page(): DocumentId | undefined {
    const { view } = this;
    if (view === undefined || view.atHome || view.atSettings || !isReadable(view)) return undefined;
    return view.current.kind === 'page' ? view.current.documentId : undefined;
  }
  /** The title of what is shown. */
  get title(): string {
    const { view } = this;
    if (view?.atHome === true) return frameStrings.spaces;
    return view?.atSettings === true ? frameStrings.settings : (view?.current.shown ?? '');
  }

  follow(session: SpaceSession): void {
    if (!this.#following.follow(session)) return;
    this.#recent = session.recent;
    this.#currentId = undefined;
    this.#usualId = session.lastDocument;
    this.#readId = undefined;
    this.#follow();
  }

  /** Goes to where the address bar points. */
  #follow(): void {
    const session = this.#session;
    if (session === undefined) return;
    this.#address = location.hash;
    const route = parseRoute(location.hash.slice(1));
    this.#atHome = route?.type === 'home';
    this.#atSettings = route?.type === 'settings';
    if (route?.type === 'document' && session.spaceId.startsWith(route.space))
      this.#currentId = route.documentId;
    else if (route === undefined) this.#currentId = undefined;
    this.read();
  }

  #readSoon(): void {
    this.#reading ??= window.setTimeout(() => {
      this.#reading = undefined;
      keysFirst(() => this.read());
    }, othersSoonMs);
  }

  /**
   * Reads the documents again. It is called with every change of status, so it updates its host
   * only if something visible has changed.
   */
  read(): void {
    const session = this.#session;
    if (session === undefined) return;
    const view = this.#viewOf(session, readCatalogue(session.catalogue.document, session.firstPage));
    if (this.view !== undefined && isSame(this.view, view)) return;
    this.view = view;
    const { current, documents, absence } = view;
    const name = view.name || storedTitleOf(documents[0] ?? current);
    this.#recent = this.#recentWith(view);
    if (absence === undefined) this.#readId = current.documentId;
    if (this.#currentId !== current.documentId) whenIdle(() => this.#nameAddress());
    session.storePosition({
      lastDocument:
        absence === undefined ? current.documentId : (documents[0]?.documentId ?? session.firstPage),
      name,
      documents: documents.length,
      recent: this.#recent,
    });
    this.#host.requestUpdate();
  }

  /**
   * People copy the address, and come back to it. So it names the page that is shown: someone who is sent `/`
   * would see an empty space. An untouched page has nothing to come back to. And an invitation stays in the
   * address bar until something has arrived (invitation.ts).
   */
  #nameAddress(): void {
    const { current, documents, name, absence, atHome, atSettings } = this.view ?? {};
    if (current === undefined || absence !== undefined || atHome === true || atSettings === true) return;
    const isBlank =
      storedTitleOf(current) === kinds.page.storedUntitled && documents?.length === 1 && name === '';
    if (this.#currentId === current.documentId || isBlank) return;
    const { hash } = location;
    // A link has been followed, and `hashchange` is still to come.
    if (hash !== this.#address && parseRoute(hash.slice(1)) !== undefined) return;
    // From now on it stays, also if someone deletes it: typing must not go on in another page.
    this.#currentId = current.documentId;
    this.#usualId = current.documentId;
    this.#address = current.href;
    if (hash !== current.href) history.replaceState(history.state, '', current.href);
  }

  /**
   * The recent documents: the shown one first, the removed ones left out, with their present names.
   */
  #recentWith({ documents, current, atHome, atSettings }: DocumentsView): RecentDocument[] {
    const [last] = this.#recent;
    const opened = atHome || atSettings || last?.documentId === current.documentId ? undefined : current;
    const list = opened === undefined ? this.#recent : [{ ...opened, openedMs: Date.now() }, ...this.#recent];
    const ids = new Set<DocumentId>();
    return list.flatMap(({ documentId, openedMs }) => {
      if (ids.has(documentId) || ids.size >= recentMax) return [];
      const entry = documents.find(one => one.documentId === documentId);
      if (entry === undefined) return [];
      ids.add(documentId);
      return [{ documentId, title: storedTitleOf(entry), kind: entry.kind, openedMs }];
    });
  }

  #viewOf(session: ContentSession, { name, documents, removed }: Catalogue): DocumentsView {
    const shown = this.#listOf(session, documents, this.view?.documents);
    // Nothing of it could be restored.
    const restorable = removed.filter(entry => !isBlankFirstPage(session, entry));
    const gone = this.#listOf(session, restorable, this.view?.removed);
    this.#written.clear();
    const usual = shown.find(({ documentId }) => documentId === this.#usualId) ?? shown[0];
    const isDropped = (id: DocumentId | undefined): boolean =>
      removed.some(entry => entry.documentId === id && !restorable.includes(entry));
    const wanted =
      (isDropped(this.#currentId) ? undefined : this.#currentId) ?? usual?.documentId ?? session.firstPage;
    const isWanted = ({ documentId }: ListedDocument): boolean => documentId === wanted;
    const known = shown.find(isWanted) ?? gone.find(isWanted);
    return {
      name,
      documents: shown,
      removed: gone,
      mayManage: mayManage(session),
      current: known ?? {
        documentId: wanted,
        kind: 'unknown',
        title: '',
        shown: frameStrings.notHere,
        href: documentHref(session.spaceId, wanted),
      },
      absence: shown.some(isWanted) ? undefined : this.#absenceOf(session, removed, wanted),
      atHome: this.#atHome,
      atSettings: this.#atSettings,
    };
  }
  #absenceOf(session: ContentSession, removed: Catalogue['removed'], documentId: DocumentId): Absence {
    const entry = removed.find(one => one.documentId === documentId);
    if (entry === undefined) return { type: 'unknown' };
    return { type: 'removed', isRead: documentId === this.#readId, deletion: deletionOf(session, entry) };
  }

  /** Returns `before` if the list looks the same. */
  #listOf(
    session: DocumentsSession,
    entries: readonly CatalogueEntry[],
    before: readonly ListedDocument[] = [],
  ): readonly ListedDocument[] {
    const listed = entries.map(entry => this.#listedOf(session, entry));
    return listed.length === before.length && listed.every((one, at) => one === before[at]) ? before : listed;
  }
  #listedOf(session: DocumentsSession, entry: CatalogueEntry): ListedDocument {
    const { documentId, title } = entry;
    const known = this.#listed.get(entry);
    if (known !== undefined && (title !== '' || !this.#written.has(documentId))) return known;
    const stored = title || this.#lineOf(session, entry);
    const isUntitled = title === '' && (entry.kind !== 'page' || stored === kinds.page.storedUntitled);
    const shown = isUntitled ? untitledOf(entry.kind) : stored;
    if (shown === known?.shown) return known;
    const listed = {
      ...entry,
      shown,
      ...(isUntitled && { placeholder: stored }),
      href: documentHref(session.spaceId, documentId),
    };
    this.#listed.set(entry, listed);
    return listed;
  }
  #lineOf(session: DocumentsSession, { documentId, kind }: CatalogueEntry): string {
    if (kind === 'unknown') return 'Made by a newer version';
    if (kind !== 'page') return kinds[kind].storedUntitled;
    return titleOfPage(session.pageOf(documentId));
  }

  // ── What people do ─────────────────────────────────────────────────────────────────────────────

  /** Makes a document that begins as the template says, and goes there. */
  createFrom({ kind, begin }: Template): void {
    const session = this.#session;
    if (session === undefined) return;
    const documentId = newDocumentId(crypto.getRandomValues(new Uint8Array(16)));
    const title = begin(session, documentId, new Date());
    session.catalogue.transact(document => addDocument(document, documentId, kind, title));
    this.open(documentId);
  }

  /** Makes a document, fills it with what its kind begins with, and goes there. */
  async create(kind: DocumentKind, variant?: Variant): Promise<boolean> {
    const content = await kinds[kind].content().catch((): undefined => {
      tell(this.#host, 'remark-made', frameStrings.unloaded);
    });
    const session = this.#session;
    if (session === undefined || content === undefined) return false;
    const documentId = newDocumentId(crypto.getRandomValues(new Uint8Array(16)));
    content.begin(session.valuesOf(documentId), variant);
    const replacesPage = kind !== 'page' && this.#isUntouched(session);
    session.catalogue.transact(document => addDocument(document, documentId, kind, ''));
    if (replacesPage) this.#remove(session.firstPage);
    this.open(documentId);
    return true;
  }
  /** The space has only the empty page that it began with, and nobody else has come or is awaited. */
  #isUntouched(session: DocumentsSession & Pick<SpaceSession, 'awaitedSince' | 'status'>): boolean {
    const [first, second] = this.view?.documents ?? [];
    const isAlone = session.awaitedSince === undefined && session.status().devices.length === 0;
    return isAlone && first !== undefined && second === undefined && isBlankFirstPage(session, first);
  }

  open(documentId: DocumentId): void {
    const session = this.#session;
    if (session !== undefined) location.hash = documentHref(session.spaceId, documentId);
  }

  /** A space always shows a document. After the last, that is the empty first page which starting with it removed. */
  get canRemove(): boolean {
    const session = this.#session;
    if (session === undefined || this.view === undefined) return false;
    const { removed } = readCatalogue(session.catalogue.document, session.firstPage);
    return this.view.documents.length > 1 || removed.some(entry => isBlankFirstPage(session, entry));
  }
  /** Asks first if that would end a guest link, which restoring does not bring back. */
  askToRemove({ documentId, shown }: ListedDocument): void {
    if (this.#session?.guestLinks().some(link => link.documentId === documentId) !== true)
      this.#remove(documentId);
    else
      void holdTyping(whenLoaded('guests')).then(
        async ({ confirmDeleting }) => (await confirmDeleting(shown)) && this.#remove(documentId),
      );
  }
  /** If the removed document is the one on the screen, the document beside it is shown instead. */
  #remove(documentId: DocumentId): void {
    const { documents = [], current } = this.view ?? {};
    const at = documents.findIndex(one => one.documentId === documentId);
    const next = documents[at + 1] ?? documents[at - 1];
    const session = this.#session;
    const remover = { name: session?.profile().name ?? '', wallMs: Date.now() };
    if (session === undefined) return;
    const nextId = next?.documentId ?? session.firstPage;
    if (next === undefined && documentId !== nextId) this.restore(nextId);
    session.catalogue.transact(document => removeDocument(document, documentId, remover));
    if (current?.documentId === documentId && documentId !== nextId) this.open(nextId);
  }
  restore(documentId: DocumentId): void {
    this.#session?.catalogue.transact(document => restoreDocument(document, documentId));
  }

  /** Moves a document in front of `before`, or to the end. */
  #moveBefore(documentId: DocumentId, before: DocumentId | undefined): void {
    const session = this.#session;
    session?.catalogue.transact(document => placeDocument(document, session.firstPage, documentId, before));
  }

  /** Whether the document can move by `step` positions. */
  canMove(documentId: DocumentId, step: -1 | 1): boolean {
    const documents = this.view?.documents ?? [];
    const at = documents.findIndex(one => one.documentId === documentId);
    return at !== -1 && documents[at + step] !== undefined;
  }
  move(documentId: DocumentId, step: -1 | 1): void {
    if (!this.canMove(documentId, step)) return;
    const documents = this.view?.documents ?? [];
    const to = documents.findIndex(one => one.documentId === documentId) + step;
    this.#moveBefore(documentId, documents[step < 0 ? to : to + 1]?.documentId);
  }
}

/** The page that a space begins with, if nobody has ever written on it or named it. */
const isBlankFirstPage = (session: DocumentsSession, { documentId, title }: CatalogueEntry): boolean =>
  documentId === session.firstPage &&
  title === '' &&
  [...session.page.crdt().tree.agents.all()].every(({ end }) => end === 0);

/** Whether the views look the same. Lists that look the same are the same object. */
function isSame(a: DocumentsView, b: DocumentsView): boolean {
  const rest = (view: DocumentsView): unknown => ({ ...view, documents: 0, removed: 0 });
  return a.documents === b.documents && a.removed === b.removed && isEqual(rest(a), rest(b));
}
