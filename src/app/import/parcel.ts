/**
 * Everything in one import (a "parcel"): files, folders and nested archives. All of it is read before the
 * first page is written, because a page may link to one that comes after it.
 */
import { newDocumentId, type DocumentId } from '../../base/ids.ts';
import { escapeInline } from '../../space/pages/escape.ts';
import type { Cells } from '../../workspace/model/board.ts';
import { isFile } from '../../workspace/model/cells.ts';
import { cleanPath, folderOf, isBeside, titleOfFile } from '../documents/file-names.ts';
import type {
  Brought,
  IncomingCard,
  IncomingDocument,
  IncomingFolder,
  LeftOut,
  ListedAttachment,
  Piece,
} from '../documents/incoming.ts';
import { cardsIn, withCards } from '../documents/incoming-board.ts';
import { pictureInUrl } from '../images/data-url.ts';
import { Contents, memoryBytesMax } from './contents.ts';
import { FileNames } from './file-names.ts';
import { frontMatterOf, namesOfPage } from './front-matter.ts';
import { Refusal, bytesOf, reasonOf } from './member.ts';
import { Reader, type Read, type ReaderOptions } from './reader.ts';
import { refer, referInComments, type Target, type Targets } from './references.ts';
import { pictureTypeOf, signatureBytes } from './signatures.ts';
import { PageChecker } from './page-checker.ts';

const pictureBytesMax = 128 * 1024 * 1024;

export interface ParcelOptions extends ReaderOptions {
  /** `done` of `all` files are read. */
  readonly progress: (done: number, all: number) => void;
  /** Files that cannot be read as documents will be attached, so pages may link to them. */
  readonly attaches?: boolean;
  /** The first page of a space that is still empty. An exported space's first page takes its place. */
  readonly blankPage?: DocumentId | undefined;
  readonly random?: () => Uint8Array;
}

type Identified = Read & { readonly documentId: DocumentId };

const order = new Intl.Collator('en', { numeric: true });

export class Parcel {
  readonly #options: ParcelOptions;
  readonly #contents: Contents;
  readonly #reader: Reader;
  readonly #read: Identified[] = [];
  /** By path: the first document of each file. */
  readonly #ids = new Map<string, DocumentId>();
  readonly #shown = new Set<string>();
  /** The paths of the pictures in a Markdown export, by their ids there. */
  readonly #pictureFiles = new Map<string, string>();
  /** By document: what the parts of the links to it become. */
  readonly #parts = new Map<DocumentId, ReadonlyMap<string, string>>();
  readonly #checker = new PageChecker(id => {
    const content = this.#read.find(({ documentId }) => documentId === id)?.content;
    return typeof content === 'string' ? content : undefined;
  });
  #names = new FileNames([]);

  constructor(options: ParcelOptions) {
    this.#options = options;
    this.#contents = new Contents(options.ask);
    this.#reader = new Reader(this.#contents, options);
  }

  get leftOut(): readonly LeftOut[] {
    return this.#contents.leftOut;
  }
  /** Those to create even if no document is in them. */
  get folders(): readonly IncomingFolder[] {
    return this.#contents.folders;
  }
  /** Undefined unless a whole space was exported. One without a name is exported under that of its first document. */
  get spaceName(): string | undefined {
    const { spaceName } = this.#contents;
    const first = this.#read.find(({ isFirst }) => isFirst) ?? this.#read[0];
    if (spaceName === '' || first === undefined) return undefined;
    return first.title === spaceName ? '' : spaceName;
  }
  get count(): number {
    return this.#read.length;
  }

  #newId(): DocumentId {
    return newDocumentId(this.#options.random?.() ?? crypto.getRandomValues(new Uint8Array(16)));
  }
  #pictures(): string[] {
    return [...this.#contents.readable.values()]
      .filter(({ kind }) => kind === 'picture')
      .map(({ path }) => path);
  }

  async open(brought: readonly Brought[]): Promise<void> {
    await this.#contents.addAll(
      brought.map(({ path, file }) => ({
        path: cleanPath(path),
        size: file?.size ?? 0,
        read: () => (file === undefined ? Promise.reject(new Refusal('unreadable')) : Promise.resolve(file)),
      })),
    );
    await this.#readAll();
    for (const { path, documentId } of this.#read) if (!this.#ids.has(path)) this.#ids.set(path, documentId);
    for (const { path, reason } of this.leftOut) {
      const twin = reason === 'twin-table' ? this.#ids.get(twinOf(path)) : undefined;
      if (twin !== undefined) this.#ids.set(path, twin);
    }
    for (const path of this.#pictures()) {
      const [, id] = /(?:^|\/)pictures\/([0-9a-f]{32})\.\w+$/.exec(path) ?? [];
      if (id !== undefined) this.#pictureFiles.set(id, path);
    }
    for (const read of this.#read) this.#parts.set(read.documentId, partsOf(read));
    const others = this.#options.attaches === true ? this.#contents.others.keys() : [];
    this.#names = new FileNames([...this.#ids.keys(), ...this.#pictures(), ...others]);
    for (const { path, title, content } of this.#read)
      this.#names.alias(path, [title, ...(typeof content === 'string' ? namesOfPage(content) : [])]);
  }

  async #readAll(): Promise<void> {
    const { readable } = this.#contents;
    const all = readable.size - this.#pictures().length;
    let [done, bytes] = [0, 0];
    let { blankPage } = this.#options;
    // A text that turns out to be an archive adds its files while this runs.
    for (const member of readable.values()) {
      if (member.kind === 'picture') continue;
      this.#options.progress(done++, Math.max(all, done));
      try {
        if (readable.has(twinOf(member.path))) throw new Refusal('twin-table');
        if (bytes > memoryBytesMax) throw new Refusal('too-many');
        for (const read of await this.#reader.read(member)) {
          this.#read.push({
            ...read,
            documentId: (read.isFirst === true ? blankPage : undefined) ?? this.#newId(),
          });
          if (read.isFirst === true) blankPage = undefined;
        }
        bytes += member.size;
      } catch (error) {
        this.#contents.setAside(member, reasonOf(error));
      }
    }
    const rankOf = ({ path }: Read): number => readable.get(path)?.exportedAt ?? -1;
    this.#read.sort((a, b) => rankOf(a) - rankOf(b) || order.compare(a.path, b.path));
  }

  *documents(): Generator<IncomingDocument, void> {
    for (const read of this.#read) yield this.#document(read);
    const unused = this.#pictures().filter(path => !this.#shown.has(path));
    if (unused.length > 0 && this.#read.length === 0) yield this.#album(unused);
    else for (const path of unused) this.#contents.leftOut.push({ path, reason: 'unused-picture' });
  }

  /** Pictures that came without any text are a page of their own. */
  #album(paths: string[]): IncomingDocument {
    const [first = ''] = paths;
    const folder = first.split('/').at(-2);
    const title = paths.length === 1 || folder === undefined ? titleOfFile(first) : folder;
    const pieces = paths.sort(order.compare).flatMap(path => {
      const label = escapeInline(titleOfFile(path));
      return [{ source: path, label, instead: label }, '\n\n'];
    });
    const content = { kind: 'page', pieces, start: 0 } as const;
    return { documentId: this.#newId(), title, path: first, folder: [], content, flaws: [] };
  }

  #documentTarget(documentId: DocumentId): Target {
    return { documentId, parts: this.#parts.get(documentId) };
  }

  #document(read: Identified): IncomingDocument {
    const { documentId, title, path, folder, content, flaws } = read;
    const named = { documentId, title, path, folder, flaws };
    const targets = { ...this.#targets(read), parts: this.#parts.get(documentId) };
    if (typeof content !== 'string' && 'comments' in content)
      return { ...named, content: { ...content, comments: referInComments(content.comments, targets) } };
    if (typeof content !== 'string')
      return {
        ...named,
        content: withCards(content, card => ({
          ...this.#card(card, targets),
          ...(card.cells && { photos: this.#photos(card.cells, targets) }),
          key: card.key && targets.parts?.get(card.key),
          ...(card.comments && { comments: referInComments(card.comments, targets) }),
        })),
      };
    const { end: start, title: declared } = frontMatterOf(content);
    const { pieces, lost } = refer(content, start, targets);
    this.#noteShown(pieces);
    const isForeign = read.anchors !== undefined;
    const { formulas, lostParts } = this.#checker.check(documentId, isForeign ? pieces : []);
    return {
      ...named,
      ...(formulas.length > 0 && { formulas }),
      title: title || declared,
      content: { kind: 'page', pieces, start },
      ...(read.threads && {
        threads: read.threads.map(one => ({ ...one, comments: referInComments(one.comments, targets) })),
      }),
      flaws: [
        ...flaws,
        ...(lost > 0 && read.exportedId === undefined ? [{ type: 'lost-links', count: lost } as const] : []),
        ...(lostParts.length > 0
          ? [{ type: 'skipped-named', what: 'link-parts', names: lostParts } as const]
          : []),
      ],
    };
  }

  /** A note has links, pictures and files as a page does. */
  #card(card: IncomingCard, targets: Targets): IncomingCard {
    if (!card.note.includes('[')) return card;
    const { pieces } = refer(card.note, 0, targets);
    this.#noteShown(pieces);
    const note = pieces.map(piece => (typeof piece === 'string' ? piece : piece.instead)).join('');
    return { ...card, note, ...(pieces.some(piece => typeof piece !== 'string') && { notePieces: pieces }) };
  }
  #photos(cells: Cells, targets: Targets): Record<string, string> {
    const photos: Record<string, string> = {};
    for (const [field, value] of Object.entries(cells)) {
      const target = isFile(value) ? targets.linked(value.address, '') : undefined;
      if (target !== undefined && 'picture' in target) this.#shown.add((photos[field] = target.picture));
    }
    return photos;
  }
  #noteShown(pieces: readonly Piece[]): void {
    for (const piece of pieces)
      if (typeof piece !== 'string' && piece.isFile !== true) this.#shown.add(piece.source);
  }

  #targets({ path, exportedId }: Read): Targets {
    if (exportedId !== undefined)
      return {
        linked: (address, label) => this.#exportedTarget(address, label, path),
        named: () => undefined,
      };
    // In a page of ours, `[[this]]` was text.
    const isOurs = this.#contents.readable.get(path)?.exportedAt !== undefined;
    return {
      linked: address => (isBeside(address) ? this.#target(this.#names.linked(address, path)) : undefined),
      isLabelFirst: this.#isLabelFirst(path),
      named: isOurs ? undefined : name => this.#target(this.#names.named(name, path)),
    };
  }
  #isLabelFirst(path: string): boolean | undefined {
    const hasMenu = ['_Sidebar.md', '_Footer.md'].some(name => this.#ids.has(folderOf(path) + name));
    if (hasMenu || path.includes('.wiki/')) return true;
    return this.leftOut.some(one => one.path.includes('.obsidian/')) ? false : undefined;
  }
  #target(path: string | undefined): Target | undefined {
    if (path === undefined) return undefined;
    const documentId = this.#ids.get(path);
    if (documentId !== undefined) return this.#documentTarget(documentId);
    return this.#contents.others.has(path) ? { file: path } : { picture: path };
  }
  /** Older exports do not say which id a document had; a link to it has its name. */
  #exportedTarget(address: string, label: string, from: string): Target | undefined {
    const [, id = ''] = /^<?peerloom:([0-9a-f]{32})(?:#[^>]*)?>?$/.exec(address) ?? [];
    const picture = this.#reader.exportedPictures.get(id) ?? this.#pictureFiles.get(id);
    if (picture !== undefined) return { picture };
    if (id === '') return isBeside(address) ? this.#target(this.#names.linked(address, from)) : undefined;
    const name = label.replace(/\\(.)/g, '$1');
    const found =
      this.#read.find(({ exportedId }) => exportedId === id) ??
      this.#read.find(({ exportedId, title }) => exportedId === '' && title !== '' && title === name);
    return found && this.#documentTarget(found.documentId);
  }

  /** A file as it came, to be attached. Rejects with a `Refusal`. */
  file(path: string): Promise<Blob> {
    const member = this.#contents.others.get(path) ?? this.#contents.readable.get(path);
    return member === undefined ? Promise.reject(new Refusal('unreadable')) : this.#contents.read(member);
  }

  attachment(path: string): ListedAttachment | undefined {
    return this.#contents.others.get(path)?.attachment;
  }

  /** `source`: as a page names it. Undefined: the file is gone, damaged or far too large. */
  async picture(source: string): Promise<Blob | undefined> {
    if (source.startsWith('data:')) return pictureInUrl(source);
    if ((this.#contents.readable.get(source)?.size ?? Infinity) > pictureBytesMax) return undefined;
    try {
      const file = await this.file(source);
      const start = await bytesOf({ read: () => Promise.resolve(file.slice(0, signatureBytes)) });
      return file.slice(
        0,
        file.size,
        pictureTypeOf(start) ?? (/\.svg$/i.test(source) ? 'image/svg+xml' : ''),
      );
    } catch {
      return undefined;
    }
  }
}

/**
 * A card's key is known only once it is written, and links to it may be written first. So they get an alias, which
 * names no node, and the import records that the card has moved from there (card-moves.ts).
 */
function partsOf({ documentId, content, anchors = {} }: Identified): ReadonlyMap<string, string> {
  if (typeof content === 'string') return new Map(Object.entries(anchors));
  return new Map(
    cardsIn(content).flatMap(({ key }, n) => (key ? [[key, `${documentId}.${String(n)}`]] : [])),
  );
}

/** Notion writes each table twice: as it is shown, and with all its columns. */
const twinOf = (path: string): string =>
  / [0-9a-f]{32}\.csv$/.test(path) ? path.replace(/\.csv$/, '_all.csv') : '';
