/**
 * What somebody brings at once: files, folders, archives with archives in them. All of it is read
 * before the first page is written, because a page may link to one that comes after it.
 */
import { newDocumentId, type DocumentId } from '../../base/ids.ts';
import { pictureAddress } from '../clipboard/clip.ts';
import { pageLengthMax } from '../documents/markdown-files.ts';
import { pictureInUrl } from '../images/data-url.ts';
import { archiveBytesMax, filesMax, openArchive } from './archive.ts';
import { readExported, type ExportedDocument } from '../documents/exported-data.ts';
import { kindOfFile, pictureTypeOf, refusalOf } from './file-kinds.ts';
import { FileNames, cleanPath, isBeside, titleOfFile } from '../documents/file-names.ts';
import type { AskEncoding, Brought, Flaw, IncomingDocument, LeftOut, Reason } from '../documents/incoming.ts';
import { listOfTable, listOfText } from '../documents/list.ts';
import { frontMatterOf } from './front-matter.ts';
import { refer, type Target } from './references.ts';
import { decodeText } from './text-decoding.ts';
import { namedEncoding, readWebPage, type ReadHtml } from './web-page.ts';

/** Text with pictures in it may be this large; without them it has to fit on a page. */
const textBytesMax = 64 * 1024 * 1024;
/** All texts of a parcel are in memory at once. */
const allBytesMax = 512 * 1024 * 1024;
const pictureBytesMax = 128 * 1024 * 1024;
/** Notion packs its archive into another one. */
const depthMax = 3;

interface Member {
  readonly path: string;
  readonly size: number;
  /** Reading it unpacks it into memory. */
  readonly isPacked?: true;
  readonly read: () => Promise<Blob | undefined>;
}
interface ReadText {
  readonly path: string;
  readonly text: string;
  readonly flaws: readonly Flaw[];
}

export interface ParcelOptions {
  readonly ask: AskEncoding;
  readonly readHtml: ReadHtml;
  /** `done` of `all` files are read. */
  readonly progress: (done: number, all: number) => void;
  /** All of it is added to a board, a poll or a sheet: each line of a text is an item. */
  readonly asList?: boolean;
  /** Files that cannot be read as documents will be attached, so pages may link to them. */
  readonly attaches?: boolean;
  readonly random?: () => Uint8Array;
}

const order = new Intl.Collator('en', { numeric: true });

export class Parcel {
  readonly leftOut: LeftOut[] = [];
  readonly #options: ParcelOptions;
  readonly #members = new Map<string, Member>();
  /** Files that are not read as documents, by the paths that `leftOut` gives. */
  readonly #others = new Map<string, Member>();
  #unpackedBytes = 0;
  readonly #texts: ReadText[] = [];
  readonly #exported: { readonly path: string; readonly one: ExportedDocument; readonly id: DocumentId }[] =
    [];
  /** Of exported pages: `data:` addresses by ids. */
  readonly #pictures = new Map<string, string>();
  readonly #ids = new Map<string, DocumentId>();
  readonly #shown = new Set<string>();
  #names = new FileNames([]);
  /** What the person said of one file holds for those that came with it. */
  #encoding: string | undefined;

  constructor(options: ParcelOptions) {
    this.#options = options;
  }

  #leave(path: string, reason: Reason): void {
    this.leftOut.push({ path, reason });
  }
  #newId(): DocumentId {
    return newDocumentId(this.#options.random?.() ?? crypto.getRandomValues(new Uint8Array(16)));
  }

  async open(brought: readonly Brought[]): Promise<void> {
    for (const { path, file } of brought)
      await this.#add(
        { path: cleanPath(path), size: file?.size ?? 0, read: () => Promise.resolve(file) },
        '',
        0,
      );
    await this.#readTexts();
    const pictures = [...this.#members.keys()].filter(path => kindOfFile(path) === 'picture');
    for (const { path } of this.#texts) this.#ids.set(path, this.#newId());
    for (const { path, reason } of this.leftOut) {
      const twin = reason === 'twin-table' ? this.#ids.get(twinOf(path)) : undefined;
      if (twin !== undefined) this.#ids.set(path, twin);
    }
    this.#names = new FileNames([
      ...this.#ids.keys(),
      ...pictures,
      ...(this.#options.attaches === true ? this.#others.keys() : []),
    ]);
  }

  async #add(member: Member, archive: string, depth: number): Promise<void> {
    const reason = refusalOf(member.path);
    if (reason === 'hidden') this.#leave(member.path, reason);
    else if (reason !== undefined) this.#setAside(member, archive, reason);
    else if (this.#members.size >= filesMax) this.#leave(member.path, 'too-many');
    else if (kindOfFile(member.path) === 'archive') {
      const failure = await this.#unpack(member, depth);
      if (failure !== undefined) this.#setAside(member, archive, failure);
    } else {
      const path = this.#members.has(member.path) ? this.#freePath(member.path, archive) : member.path;
      this.#members.set(path, { ...member, path });
    }
  }
  #setAside(member: Member, archive: string, reason: Reason): void {
    const path = this.#others.has(member.path) ? this.#freePath(member.path, archive) : member.path;
    this.#others.set(path, member);
    this.#leave(path, reason);
  }
  /** Two archives may have a file of the same name. */
  #freePath(path: string, archive: string): string {
    for (let n = 1; ; n++) {
      const free = cleanPath(`${titleOfFile(archive)}${n === 1 ? '' : ` ${String(n)}`}/${path}`);
      if (!this.#members.has(free) && !this.#others.has(free)) return free;
    }
  }

  async #unpack({ path, size, read }: Member, depth: number): Promise<Reason | undefined> {
    if (depth >= depthMax) return 'nested-archive';
    const file = size > archiveBytesMax ? undefined : await bytesOf(read);
    if (file === undefined) return size > archiveBytesMax ? 'huge-archive' : 'unreadable';
    const isKept = (name: string): boolean =>
      refusalOf(cleanPath(name)) === undefined && kindOfFile(name) !== 'picture';
    const opened = openArchive(file, isKept);
    if (!opened.ok) return opened.reason;
    const folder = path.slice(0, path.lastIndexOf('/') + 1);
    for (const packed of opened.files)
      await this.#add(
        {
          path: cleanPath(folder + packed.path),
          size: packed.size,
          isPacked: true,
          read: () => {
            const bytes = packed.read();
            return Promise.resolve(bytes && new Blob([bytes]));
          },
        },
        path,
        depth + 1,
      );
    return undefined;
  }

  async #readTexts(): Promise<void> {
    const texts = [...this.#members.values()].filter(({ path }) => kindOfFile(path) !== 'picture');
    let [done, all] = [0, 0];
    for (const member of texts) {
      const { path, size } = member;
      this.#options.progress(done++, texts.length);
      if (this.#members.has(twinOf(path))) this.#leave(path, 'twin-table');
      else if (size > textBytesMax) this.#leave(path, 'too-long');
      else if ((all += size) > allBytesMax) this.#leave(path, 'too-many');
      else await this.#readText(member);
    }
    this.#texts.sort((a, b) => order.compare(a.path, b.path));
  }

  async #readText({ path, read }: Member): Promise<void> {
    const bytes = await bytesOf(read);
    if (bytes === undefined) {
      this.#leave(path, 'unreadable');
      return;
    }
    const kind = kindOfFile(path);
    let decoded = decodeText(bytes, this.#encoding, kind === 'html' ? namedEncoding(bytes) : undefined);
    if (decoded.type === 'unsure') {
      const chosen = await this.#options.ask(path, decoded.readings);
      if (chosen !== undefined) decoded = decodeText(bytes, (this.#encoding = chosen));
    }
    if (decoded.type !== 'text') {
      this.#leave(path, decoded.type === 'binary' ? 'binary' : 'encoding-unknown');
      return;
    }
    const { text, isDamaged } = decoded;
    const flaws: readonly Flaw[] = isDamaged ? [{ type: 'damaged-letters' }] : [];
    if (kind === 'data') this.#readData(path, text);
    else if (kind === 'html') await this.#readHtml({ path, text, flaws });
    else this.#keep({ path, text, flaws });
  }
  #keep(read: ReadText): void {
    const { path, text } = read;
    const isLong = text.length > pageLengthMax && text.replace(pictureAddress, '').length > pageLengthMax;
    if (isLong) this.#leave(path, 'too-long');
    else this.#texts.push(read);
  }

  async #readHtml({ path, text, flaws }: ReadText): Promise<void> {
    const page = await readWebPage(text, this.#options.readHtml);
    if (!page.ok) {
      this.#leave(path, page.reason);
      return;
    }
    const { markdown, linked, missing } = page;
    const all = [...flaws];
    if (linked > 0) all.push({ type: 'pictures-elsewhere', count: linked });
    if (missing > 0) all.push({ type: 'pictures-missing', count: missing });
    this.#keep({ path, text: markdown, flaws: all });
  }

  #readData(path: string, text: string): void {
    const exported = readExported(text);
    if (!exported.ok) {
      this.#leave(path, exported.reason);
      return;
    }
    for (const one of exported.documents) this.#exported.push({ path, one, id: this.#newId() });
    for (const [id, address] of exported.pictures) this.#pictures.set(id, address);
    if (exported.unknown > 0) this.#leave(path, 'newer-version');
  }

  get count(): number {
    return this.#texts.length + this.#exported.length;
  }

  *documents(): Generator<IncomingDocument, void> {
    for (const read of this.#texts.splice(0)) {
      const documentId = this.#ids.get(read.path) ?? this.#newId();
      const isTable = kindOfFile(read.path) === 'table';
      if (!isTable && this.#options.asList !== true) {
        yield this.#page(read, documentId);
        continue;
      }
      const { title, items } = (isTable ? listOfTable : listOfText)(read.text);
      yield {
        documentId,
        title: title || titleOfFile(read.path),
        path: read.path,
        content: { kind: 'list', items },
        flaws: read.flaws,
      };
    }
    for (const { path, one, id } of this.#exported) {
      const { title, content, flaws } = one;
      if (typeof content !== 'string') yield { documentId: id, title, path, content, flaws };
      else {
        const { pieces } = refer(content, 0, { linked: this.#exportedTarget, named: () => undefined });
        const start = frontMatterOf(content).end;
        yield { documentId: id, title, path, content: { kind: 'page', pieces, start }, flaws };
      }
    }
    const unused = [...this.#members.keys()].filter(
      path => kindOfFile(path) === 'picture' && !this.#shown.has(path),
    );
    if (unused.length > 0 && this.#members.size === unused.length) yield this.#album(unused);
    else for (const path of unused) this.#leave(path, 'unused-picture');
  }
  /** Pictures that came without any text are a page of their own. */
  #album(paths: string[]): IncomingDocument {
    const [first = ''] = paths;
    const folder = first.split('/').at(-2);
    const title = paths.length === 1 || folder === undefined ? titleOfFile(first) : folder;
    const pieces = paths.sort(order.compare).flatMap(path => {
      const words = titleOfFile(path).replace(/[\\`*_~[\]<]/g, '\\$&');
      return [{ source: path, words, instead: words }, '\n\n'];
    });
    return {
      documentId: this.#newId(),
      title,
      path: first,
      content: { kind: 'page', pieces, start: 0 },
      flaws: [],
    };
  }

  #page({ path, text, flaws: known }: ReadText, documentId: DocumentId): IncomingDocument {
    const { end: start, title } = frontMatterOf(text);
    const { pieces, lost } = refer(text, start, {
      linked: address => (isBeside(address) ? this.#target(this.#names.linked(address, path)) : undefined),
      named: name => this.#target(this.#names.named(name, path)),
    });
    const flaws = [...known];
    if (lost > 0) flaws.push({ type: 'lost-links', count: lost });
    return { documentId, title, path, content: { kind: 'page', pieces, start }, flaws };
  }
  #target(path: string | undefined): Target | undefined {
    if (path === undefined) return undefined;
    const documentId = this.#ids.get(path);
    if (documentId !== undefined) return { documentId };
    if (this.#others.has(path)) return { file: path };
    this.#shown.add(path);
    return { picture: path };
  }
  /** Older exports do not say which id a document had; a link to it has its name. */
  readonly #exportedTarget = (address: string, words: string): Target | undefined => {
    const [, id = ''] = /^<?peerloom:([0-9a-f]{32})>?$/.exec(address) ?? [];
    const picture = this.#pictures.get(id);
    if (picture !== undefined) return { picture };
    if (id === '') return undefined;
    const name = words.replace(/\\(.)/g, '$1');
    const found =
      this.#exported.find(({ one }) => one.id === id) ??
      this.#exported.find(({ one }) => one.id === '' && one.title !== '' && one.title === name);
    return found && { documentId: found.id };
  };

  /** A file as it came, to be attached. Undefined: it is gone or damaged, or unpacks to too much. */
  async file(path: string): Promise<Blob | undefined> {
    const member = this.#others.get(path) ?? this.#members.get(path);
    if (
      member?.isPacked === true &&
      (member.size > allBytesMax || (this.#unpackedBytes += member.size) > 2 * archiveBytesMax)
    )
      return undefined;
    return member?.read().catch(() => undefined);
  }

  /** `source`: as a page names it. Undefined: the file is gone, damaged or far too large. */
  async picture(source: string): Promise<Blob | undefined> {
    if (source.startsWith('data:')) return pictureInUrl(source);
    const member = this.#members.get(source);
    if (member === undefined || member.size > pictureBytesMax) return undefined;
    const file = await member.read().catch(() => undefined);
    return file?.slice(0, file.size, pictureTypeOf(source));
  }
}

/** Notion writes each table twice: as it is shown, and with all its columns. */
const twinOf = (path: string): string =>
  / [0-9a-f]{32}\.csv$/.test(path) ? path.replace(/\.csv$/, '_all.csv') : '';

/** A file may be gone by now, or belong to somebody else. */
async function bytesOf(read: Member['read']): Promise<Uint8Array<ArrayBuffer> | undefined> {
  try {
    const file = await read();
    return file && new Uint8Array(await file.arrayBuffer());
  } catch {
    return undefined;
  }
}
