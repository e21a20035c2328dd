/**
 * One import run (a "delivery"), from the user's files to the resulting documents. A Worker reads the files.
 * The main thread only stores pictures and writes documents, one piece at a time, and asks for the next
 * document when the last one is written, so at most one is in flight.
 */
import type { DocumentId } from '../../base/ids.ts';
import { fileIdIn } from '../../space/files/address.ts';
import type { FromFile } from '../clipboard/formatted.ts';
import { addDocument, nameSpace, readCatalogue, removeDocument } from '../../workspace/model/catalogue.ts';
import type { OpId } from '../../crdt/context.ts';
import type { Document } from '../../crdt/document/document.ts';
import { addFolder, moveInto } from '../../workspace/model/folders.ts';
import { moveFile } from '../attachments/listed-files.ts';
import { writeThread } from '../comments/exported-threads.ts';
import { cardsIn, withCards } from '../documents/incoming-board.ts';
import { fitContent } from '../documents/list-limits.ts';
import { addListTo } from '../documents/add-list.ts';
import type { Layout, Rows } from '../documents/table-layout.ts';
import type { TablePreview, TableReader } from '../documents/table-reader.ts';
import { readerFor } from '../documents/table-readers.ts';
import { keyOf, titleLengthMax } from '../../base/values.ts';
import type { DocumentKind, ListKind } from '../../base/document-kinds.ts';
import { titleOf } from '../../workspace/model/titles.ts';
import { ImageStore } from '../images/image-store.ts';
import { linesOf } from '../images/store-picture.ts';
import { shrink } from '../images/shrink.ts';
import { cleanFileName } from '../../space/files/file-list.ts';
import { FileFailure } from '../../space/files/failure.ts';
import { scriptUrl } from '../../ui/trusted.ts';
import type { SpaceSession } from '../session/space-session.ts';
import type { ImportResult } from '../session/storage-session.ts';
import { writeContent, writePage } from '../documents/document-writer.ts';
import { pause } from '../documents/in-pieces.ts';
import { extensionOf } from '../documents/file-names.ts';
import type {
  Brought,
  Content,
  Flaw,
  IncomingCard,
  IncomingDocument,
  IncomingFolder,
  LeftOut,
  Reason,
  PictureInText,
  Piece,
  Reading,
} from '../documents/incoming.ts';
import workerUrl from './import.worker.ts?worker&url';
import type { FromWorker, ToWorker } from './messages.ts';
import { pageTitle } from './page-title.ts';
import { tablePage } from '../documents/table-page.ts';
import { labels } from './label-strings.ts';
import { listStrings } from '../documents/list-strings.ts';
import { pageLengthMax } from '../../base/limits.ts';
import { readFields } from '../../workspace/model/board-fields.ts';
import { isFile } from '../../workspace/model/cells.ts';
import { loadTypesetter } from '../technical/formula.ts';
import { truncate } from '../../base/shorten.ts';

/** An open document that takes lists. */
export interface OpenList {
  readonly documentId: DocumentId;
  readonly kind: ListKind;
}

export interface ImportedDocument {
  readonly documentId: DocumentId;
  readonly kind: DocumentKind;
  readonly title: string;
  readonly path: string;
  readonly folder?: IncomingFolder;
  readonly flaws: readonly Flaw[];
  /** It was added to a document that was there before: this many items. */
  readonly added: number | undefined;
}

export interface Outcome {
  readonly documents: readonly ImportedDocument[];
  readonly leftOut: readonly LeftOut[];
  /** Files that became no document, and were attached as they are. */
  readonly attached?: readonly LeftOut[];
  /** The folders that were created, each after its parent. */
  readonly folders: readonly OpId[];
  /** The results for backup files. */
  readonly restored: readonly ImportResult[];
  /** `stopped`: by the person. `failed`: the files could not be read to the end. */
  readonly end: 'whole' | 'stopped' | 'failed';
  /** Documents that were still to come. */
  readonly missing: number;
}

export type Stage =
  | { readonly type: 'reading'; readonly done: number; readonly all: number }
  | { readonly type: 'asking'; readonly path: string; readonly readings: readonly Reading[] }
  | { readonly type: 'writing' | 'rows' | 'attaching'; readonly done: number; readonly all: number };

export interface DeliveryOptions {
  readonly session: SpaceSession;
  readonly files: readonly Brought[];
  /** Lists are added to it. */
  readonly into?: OpenList | undefined;
  readonly onStage: (stage: Stage) => void;
  /** Lets the person correct the guessed layout of a table. Without it, the guess is used. */
  readonly preview?: (table: TablePreview) => Promise<Layout>;
}

class Stopped extends Error {
  override readonly name = 'Stopped';
}

/** New documents are listed together, since each change of the list is drawn and sent. */
const listedTogetherMs = 400;

/** Files that are left out for these reasons are not attached either. */
const unwanted = new Set<Reason>([
  'hidden',
  'too-many',
  'twin-table',
  'newer-version',
  'unreadable',
  'not-loaded',
]);

type Answer = Exclude<FromWorker, { readonly type: 'read' | 'unsure' | 'html' }>;

/** The first page of a new space that nobody has named, written in or joined. */
function blankPageOf(session: SpaceSession): DocumentId | undefined {
  const { name, documents } = readCatalogue(session.catalogue.document, session.firstPage);
  const [only, another] = documents;
  const isAlone = session.awaitedSince === undefined && session.status().devices.length === 0;
  const isBlank = name === '' && another === undefined && only?.title === '' && session.page.text() === '';
  return isAlone && isBlank && only.documentId === session.firstPage ? only.documentId : undefined;
}

async function formulaFlaws(formulas: readonly string[] = []): Promise<Flaw[]> {
  if (formulas.length === 0) return [];
  // Offline and without the typesetter, the page is imported all the same.
  const typesetter = await loadTypesetter().catch(console.error);
  const names = formulas.filter(one => typesetter?.isDrawable(one) === false).map(one => truncate(one, 40));
  return names.length === 0 ? [] : [{ type: 'skipped-named', what: 'invalid-formulas', names }];
}

export class Delivery {
  readonly #options: DeliveryOptions;
  readonly #worker = new Worker(scriptUrl(workerUrl), { type: 'module' });
  readonly #imageStore: ImageStore;
  /** The addresses that pictures got; none: nobody could read it. */
  readonly #stored = new Map<string, readonly string[]>();
  readonly #imported: ImportedDocument[] = [];
  readonly #unlisted: ImportedDocument[] = [];
  /** By path: the address of each attached file, or why it is not attached. */
  readonly #attached = new Map<string, { readonly address: string } | { readonly reason: Reason }>();
  /** The folders that were created, by their keys. */
  readonly #folders = new Map<string, OpId>();
  readonly #stopped = new AbortController();
  #listedMs = performance.now();
  #settle:
    | { readonly resolve: (answer: Answer) => void; readonly reject: (error: Error) => void }
    | undefined;
  #ended: Error | undefined;

  constructor(options: DeliveryOptions) {
    this.#options = options;
    this.#imageStore = new ImageStore(options.session);
    this.#worker.addEventListener('message', ({ data }: MessageEvent<FromWorker>) => this.#receive(data));
    this.#worker.addEventListener('error', event => {
      event.preventDefault();
      this.#end(new Error(event.message));
    });
  }

  #receive(message: FromWorker): void {
    if (message.type === 'read')
      this.#options.onStage({ type: 'reading', done: message.done, all: message.all });
    else if (message.type === 'unsure')
      this.#options.onStage({ type: 'asking', path: message.path, readings: message.readings });
    else if (message.type === 'html') void this.#convert(message.html);
    else this.#settle?.resolve(message);
  }
  async #convert(html: string): Promise<void> {
    let page: FromFile | undefined;
    try {
      const { markdownOfFile } = await import('../clipboard/formatted.ts');
      await pause();
      page = await markdownOfFile(html);
    } catch (error) {
      // The other files are still imported, and the summary names this one.
      console.error(error);
    }
    this.#worker.postMessage({ type: 'markdown', page } satisfies ToWorker);
  }
  #end(error: Error): void {
    this.#ended ??= error;
    this.#worker.terminate();
    this.#stopped.abort(this.#ended);
    this.#settle?.reject(this.#ended);
  }
  #ask(message: ToWorker): Promise<Answer> {
    if (this.#ended !== undefined) return Promise.reject(this.#ended);
    return new Promise((resolve, reject) => {
      this.#settle = { resolve, reject };
      this.#worker.postMessage(message);
    });
  }

  /** What is written stays. */
  stop(): void {
    this.#end(new Stopped());
  }
  /** Undefined: the text reads right in no encoding. */
  answer(encoding: string | undefined): void {
    this.#worker.postMessage({ type: 'encoding', encoding } satisfies ToWorker);
  }

  async run(): Promise<Outcome> {
    const isBackup = ({ path }: Brought): boolean => extensionOf(path) === 'peerloom';
    const { session, into } = this.#options;
    const restored: ImportResult[] = [];
    let leftOut: readonly LeftOut[] = [];
    let all = 0;
    try {
      for (const { file } of this.#options.files.filter(isBackup))
        if (file !== undefined) restored.push(await session.storage.importFile(file));
      const files = this.#options.files.filter(one => !isBackup(one));
      const blankPage = blankPageOf(session);
      const opened = await this.#ask({
        type: 'open',
        files,
        asList: into !== undefined,
        labels,
        blankPage,
      });
      all = opened.type === 'opened' ? opened.count : 0;
      for (const folder of opened.type === 'opened' ? opened.folders : [])
        session.catalogue.transact(catalogue => void this.#folder(catalogue, folder));
      for (let done = 0; ; done++) {
        this.#options.onStage({ type: 'writing', done, all });
        const next = await this.#ask({ type: 'next' });
        if (next.type !== 'document') {
          if (next.type === 'end') ({ leftOut } = next);
          break;
        }
        await this.#write(next.document);
        if (performance.now() - this.#listedMs > listedTogetherMs) this.#list();
      }
      this.#list();
      if (blankPage !== undefined && opened.type === 'opened') this.#becomeSpace(blankPage, opened.spaceName);
      const wanted = leftOut.filter(({ reason }) => !unwanted.has(reason));
      for (const [done, { path }] of wanted.entries()) {
        this.#options.onStage({ type: 'attaching', done, all: wanted.length });
        await this.#attach(path);
      }
    } catch (error) {
      if (!(error instanceof Stopped)) console.error(error);
      this.#end(error instanceof Error ? error : new Error(String(error)));
    }
    this.#list();
    this.#worker.terminate();
    this.#imageStore.close();
    const missing = Math.max(0, all - this.#imported.length);
    const end = this.#ended === undefined ? 'whole' : this.#ended instanceof Stopped ? 'stopped' : 'failed';
    const isAttached = ({ path }: LeftOut): boolean => 'address' in (this.#attached.get(path) ?? {});
    const attached = leftOut.filter(isAttached);
    leftOut = leftOut
      .filter(one => !isAttached(one))
      .map(one => ({ ...one, ...this.#attached.get(one.path) }));
    return {
      documents: this.#imported,
      leftOut,
      ...(attached.length > 0 && { attached }),
      folders: [...this.#folders.values()],
      restored,
      end,
      missing,
    };
  }

  /** An empty space takes the name of an exported one, and keeps no page that the export lacks. */
  #becomeSpace(blankPage: DocumentId, name: string | undefined): void {
    const { catalogue, page } = this.#options.session;
    if (name === undefined) return;
    const isLeft = page.text() === '' && this.#imported.every(({ documentId }) => documentId !== blankPage);
    const remover = { name: this.#options.session.profile().name, wallMs: Date.now() };
    catalogue.transact(document => {
      if (name !== '') nameSpace(document, name);
      if (isLeft) removeDocument(document, blankPage, remover);
    });
  }

  /** A document is listed once it is written, so that nobody opens half a page. */
  #list(): void {
    const listed = this.#unlisted.splice(0);
    this.#listedMs = performance.now();
    if (listed.length === 0) return;
    this.#options.session.catalogue.transact(catalogue => {
      for (const { documentId, kind, title, folder = [] } of listed) {
        addDocument(catalogue, documentId, kind, title);
        moveInto(catalogue, documentId, this.#folder(catalogue, folder));
      }
    });
  }
  /** Creates those of the folders that are new, and returns the innermost. */
  #folder(catalogue: Document, folder: IncomingFolder): OpId | undefined {
    let parent: OpId | undefined;
    for (const { key, title } of folder) {
      parent = this.#folders.get(key) ?? addFolder(catalogue, title, parent, { closed: true });
      this.#folders.set(key, parent);
    }
    return parent;
  }

  /** Asks the person, unless the table itself says how it is to be read. */
  async #layoutOf(name: string, rows: Rows, reader: TableReader): Promise<Layout> {
    const { preview, into } = this.#options;
    const guess = reader.guess(rows);
    if (preview === undefined || reader.isEvident(rows, guess)) return guess;
    const canBePage = into === undefined && tablePage(rows, guess).length <= pageLengthMax;
    this.#list();
    return new Promise((resolve, reject) => {
      this.#settle = { resolve: () => undefined, reject };
      preview({ name, rows, reader, guess, canBePage }).then(resolve, reject);
    });
  }

  async #writeValues(incoming: IncomingDocument, content: Exclude<Content, { kind: 'page' }>): Promise<void> {
    const { session, into, onStage } = this.#options;
    const { documentId, title, path, folder, flaws } = incoming;
    const flawsWith = (remarks: readonly string[]): Flaw[] => [
      ...flaws,
      ...remarks.map(text => ({ type: 'remark', text }) as const),
    ];
    if (content.kind === 'table') {
      const fields = into && readFields(session.valuesOf(into.documentId).document);
      const reader = await readerFor(into?.kind, { fields, decimalMark: content.decimalMark });
      this.#stopped.signal.throwIfAborted();
      const layout = await this.#layoutOf(title, content.rows, reader);
      if (layout.isPage === true)
        return this.#write({
          ...incoming,
          content: { kind: 'page', pieces: [tablePage(content.rows, layout)], start: 0 },
        });
      const list = reader.read(content, layout);
      const isNamedByText = content.isUnnamed && list.title !== '' && list.title.length <= titleLengthMax;
      const above =
        list.title === '' || (isNamedByText && into === undefined)
          ? []
          : [listStrings.aboveHeader(list.title)];
      return this.#writeValues(
        {
          ...incoming,
          title: isNamedByText ? list.title : title,
          flaws: flawsWith([...above, ...list.remarks]),
        },
        { kind: 'list', items: list.items, form: list.form },
      );
    }
    const { items, cuts } = fitContent(content, into?.kind);
    let done = 0;
    const progress = (written: number): void => {
      done += written;
      if (done >= items.length) return;
      this.#stopped.signal.throwIfAborted();
      onStage({ type: 'rows', done, all: items.length });
    };
    if (into !== undefined && content.kind === 'list') {
      try {
        const target = { session, documentId: into.documentId };
        cuts.push(...(await addListTo(target, into.kind, items, progress, content.form)));
      } finally {
        this.#imported.push({ ...into, title: '', path, flaws: flawsWith(cuts), added: done });
      }
      return;
    }
    const kind = await writeContent(session, documentId, content, progress);
    this.#recordImported(
      { documentId, kind, title, path, folder, flaws: flawsWith(cuts), added: undefined },
      title,
    );
  }

  async #write(incoming: IncomingDocument): Promise<void> {
    const { session } = this.#options;
    const { documentId, title, path, folder, content } = incoming;
    const flaws = [...incoming.flaws, ...(await formulaFlaws(incoming.formulas))];
    if (content.kind !== 'page') return this.#writeValues(incoming, await this.#withAddresses(content));
    const { text, unreadable } = await this.#textOf(content.pieces);
    await writePage(session, documentId, text);
    for (const thread of incoming.threads ?? []) {
      writeThread(session, documentId, thread);
      await pause();
    }
    const name = pageTitle(text, content.start, title, path);
    const all: readonly Flaw[] =
      unreadable === 0 ? flaws : [...flaws, { type: 'pictures-unreadable', count: unreadable }];
    const shown = name || titleOf(text.slice(0, 4000).split('\n'));
    this.#recordImported(
      { documentId, kind: 'page', title: name, path, folder, flaws: all, added: undefined },
      shown,
    );
  }
  /** Stores the pictures and files of a page or a note. `unreadable`: how many pictures could not be read. */
  async #textOf(pieces: readonly Piece[]): Promise<{ readonly text: string; readonly unreadable: number }> {
    const parts: string[] = [];
    let unreadable = 0;
    for (const piece of pieces) {
      if (typeof piece === 'string') {
        parts.push(piece);
        continue;
      }
      if (piece.isFile === true) {
        const address = await this.#attach(piece.source);
        parts.push(address === undefined ? piece.instead : `[${piece.label || labels.file}](${address})`);
        continue;
      }
      const addresses = await this.#picture(piece);
      const [first] = addresses;
      if (first === undefined) {
        unreadable++;
        parts.push(piece.instead);
      } else if (fileIdIn(first) === undefined) parts.push(linesOf(piece.label, addresses));
      else parts.push(`[${piece.label || labels.file}](${first})`);
    }
    return { text: parts.join(''), unreadable };
  }
  /** Stores the pictures and files of its cards. */
  async #withAddresses(content: Exclude<Content, { kind: 'page' }>): Promise<typeof content> {
    const stored = new Map<IncomingCard, IncomingCard>();
    for (const card of cardsIn(content)) {
      const note = card.notePieces === undefined ? card.note : (await this.#textOf(card.notePieces)).text;
      const cells = { ...card.cells };
      for (const [field, source] of Object.entries(card.photos ?? {})) {
        const [address] = await this.#picture({ source });
        const photo = cells[field];
        if (address !== undefined && isFile(photo)) cells[field] = { ...photo, address };
      }
      stored.set(card, { ...card, note, cells });
    }
    return withCards(content, card => stored.get(card) ?? card);
  }
  /** `shown`: what the list calls it. */
  #recordImported(imported: ImportedDocument, shown: string): void {
    this.#unlisted.push(imported);
    this.#imported.push({ ...imported, title: shown });
  }

  /** Returns the file's address, unless it cannot be attached. */
  async #attach(path: string): Promise<string | undefined> {
    const result = this.#attached.get(path) ?? (await this.#add(path));
    this.#attached.set(path, result);
    return 'address' in result ? result.address : undefined;
  }
  async #add(path: string): Promise<{ readonly address: string } | { readonly reason: Reason }> {
    const answer = await this.#ask({ type: 'file', source: path });
    if (answer.type !== 'file' || answer.file === undefined) return { reason: 'unreadable' };
    if (typeof answer.file === 'string') return { reason: answer.file };
    const { session } = this.#options;
    const {
      name = path.slice(path.lastIndexOf('/') + 1),
      type = answer.file.type,
      folder = [],
    } = answer.listed ?? {};
    const added = await this.#addFile(answer.file.slice(0, answer.file.size, type), name);
    const id = 'address' in added ? fileIdIn(added.address) : undefined;
    const parent = this.#folders.get(folder.at(-1)?.key ?? '');
    if (id !== undefined && parent !== undefined) moveFile(session, id, keyOf(parent));
    return added;
  }
  async #addFile(
    file: Blob,
    name: string,
  ): Promise<{ readonly address: string } | { readonly reason: Reason }> {
    const files = await this.#options.session.files();
    try {
      const { address } = await files.add(file, { name: cleanFileName(name), signal: this.#stopped.signal });
      return { address };
    } catch (error) {
      if (!(error instanceof FileFailure)) throw error;
      return { reason: error.reason === 'unreadable' ? 'unreadable' : 'no-room' };
    }
  }

  /** The addresses of its parts, or that of its file. None if it cannot be read. */
  async #picture({ source }: Pick<PictureInText, 'source'>): Promise<readonly string[]> {
    const known = this.#stored.get(source);
    if (known !== undefined) return known;
    const answer = await this.#ask({ type: 'picture', source });
    const file = answer.type === 'picture' ? answer.picture : undefined;
    const shrunk = file && (await shrink(file));
    // A large GIF keeps moving as a file, which a page shows in place.
    const isLargeGif =
      file && shrunk?.ok === true && shrunk.isStilled && (await file.slice(0, 3).text()) === 'GIF';
    const name = /\.gif$/i.test(source) ? source.slice(source.lastIndexOf('/') + 1) : `${labels.file}.gif`;
    const added = isLargeGif ? await this.#addFile(file, name) : undefined;
    const addresses = added && 'address' in added ? [added.address] : [];
    for (const part of shrunk?.ok === true && addresses.length === 0 ? shrunk.parts : []) {
      addresses.push(this.#imageStore.put(part));
      await pause();
    }
    this.#stored.set(source, addresses);
    return addresses;
  }
}
