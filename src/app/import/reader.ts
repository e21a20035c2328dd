/** Reads one file into the documents that it holds. Their links are resolved later, by `Parcel`. */
import { asTyped, literalText } from '../../workspace/text/stored-text.ts';
import { pictureAddress } from '../clipboard/clip.ts';
import { readDocument, readExported, type ExportedDocument } from '../documents/exported-data.ts';
import { titleOfFile } from '../documents/file-names.ts';
import type { AskEncoding, Content, Flaw, IncomingFolder } from '../documents/incoming.ts';
import { textOf, valuesOf } from '../documents/json-values.ts';
import { columnsMax, readText, rowsMax, rowsOfFile, type List } from '../documents/list.ts';
import { foldersIn, markdownHashOf } from '../documents/manifest.ts';
import { headerRowMax } from '../documents/table-layout.ts';
import type { ParsedRows } from '../documents/table-rows.ts';
import { dataBytesMax, textBytesMax, type Contents, type Readable } from './contents.ts';
import { isKanban, readKanban } from './formats/kanban.ts';
import type { Labels } from './label-strings.ts';
import { isTrello, readTrello } from './formats/trello.ts';
import { Refusal, bytesOf, loaded } from './member.ts';
import { kindOfContent } from './signatures.ts';
import { decodeText } from './text-decoding.ts';
import { namedEncoding, readWebPage, type ReadHtml } from './web-page.ts';
import { pageLengthMax } from '../../base/limits.ts';
import { translate } from '../documents/dialects/translate.ts';
import { withoutMark } from '../documents/dialects/own-files.ts';

export interface ReaderOptions {
  readonly ask: AskEncoding;
  readonly readHtml: ReadHtml;
  readonly labels: Labels;
  /** All of it is added to a board, a poll or a sheet: each line of a text is an item. */
  readonly asList?: boolean;
}

export interface Read extends Pick<ExportedDocument, 'threads' | 'isFirst'> {
  readonly path: string;
  /** Empty: a page that is named by its text or its file. */
  readonly title: string;
  readonly folder: IncomingFolder;
  /** For a page, its Markdown. */
  readonly content: string | Exclude<Content, { readonly kind: 'page' }>;
  readonly flaws: readonly Flaw[];
  /** A document's id in Peerloom's JSON, or '' if the file does not say. */
  readonly exportedId?: string;
  /** By the names that its author gave to places, the slugs of their headings. */
  readonly anchors?: Readonly<Record<string, string>>;
}
type Header = Omit<Read, 'content'>;

const withFlaws = (header: Header, flaws: readonly Flaw[]): Header => ({
  ...header,
  flaws: [...header.flaws, ...flaws],
});

export class Reader {
  /** From Peerloom's JSON: `data:` addresses by the ids of pictures. */
  readonly exportedPictures = new Map<string, string>();
  readonly #contents: Contents;
  readonly #options: ReaderOptions;
  /** The encoding that the user chose for one file also applies to those imported with it. */
  #encoding: string | undefined;

  constructor(contents: Contents, options: ReaderOptions) {
    this.#contents = contents;
    this.#options = options;
  }

  /** Rejects with a `Refusal`, or with the error of a parser. */
  async read(member: Readable): Promise<readonly Read[]> {
    const { path, kind, folder, title = '', flaws = [], exportedAt } = member;
    if (member.size > (kind === 'data' ? dataBytesMax : textBytesMax))
      throw new Refusal(kind === 'text' ? 'too-long' : 'too-large');
    const bytes = await bytesOf(member);
    const header = { path, title, folder, flaws };
    if (kind === 'word') {
      const { html, flaws: lost } = await (await loaded(import('./formats/word.ts'))).readWord(bytes);
      return [await this.#webPage(withFlaws(header, lost), html)];
    }
    if (kind === 'excel') return this.#workbook(header, bytes);
    const found = title === '' ? kindOfContent(bytes, path) : kind;
    if (found === undefined) throw new Refusal('binary');
    if (found === 'picture' || found === 'archive') {
      this.#contents.readable.delete(path);
      await this.#contents.addAll([{ ...member, kind: found }], 1);
      return [];
    }
    const { text, isDamaged } = await this.#decode(member, bytes);
    const decoded = withFlaws(header, isDamaged ? [{ type: 'damaged-letters' }] : []);
    if (kind === 'data') return this.#data(decoded, text, member.folderScope);
    if (kind === 'html') return [await this.#webPage(decoded, text, member.frontMatter)];
    if (kind === 'table') return [tableOf(decoded, rowsOfFile(text))];
    if (this.#options.asList === true) {
      const read = readText(text);
      return ['rows' in read ? tableOf(decoded, read) : listOf(decoded, read)];
    }
    if (member.exported !== undefined) return exportedMarkdown(decoded, text, member.exported);
    if (exportedAt === undefined && isKanban(text))
      return [{ ...decoded, title: title || titleOfFile(path), ...readKanban(text) }];
    const frontMatter = member.frontMatter ?? '';
    // A text file was typed without Markdown in mind, unless it begins with a heading: Notepad adds `.txt` to
    // every name.
    if (/\.te?xt$/i.test(path))
      return [pageOf(decoded, frontMatter + (/^\s*#{1,6} /.test(text) ? asTyped(text) : literalText(text)))];
    const ours = exportedAt === undefined ? withoutMark(text) : text;
    if (ours !== undefined) return [pageOf(decoded, frontMatter + ours)];
    return [await this.#foreignPage(decoded, text, frontMatter)];
  }

  async #decode({ path, kind }: Readable, bytes: Uint8Array): Promise<{ text: string; isDamaged: boolean }> {
    let decoded = decodeText(bytes, this.#encoding, kind === 'html' ? namedEncoding(bytes) : undefined);
    if (decoded.type === 'unsure') {
      const chosen = await this.#options.ask(path, decoded.readings);
      if (chosen !== undefined) decoded = decodeText(bytes, (this.#encoding = chosen));
    }
    if (decoded.type !== 'text') throw new Refusal(decoded.type === 'binary' ? 'binary' : 'encoding-unknown');
    return decoded;
  }

  async #foreignPage(header: Header, written: string, frontMatter: string): Promise<Read> {
    // No parser is quick with lines of a megabyte.
    const pictures: string[] = [];
    const short = written.replace(
      pictureAddress,
      address => `data:image/kept,${String(pictures.push(address) - 1)}-`,
    );
    if (short.length > pageLengthMax) throw new Refusal('too-long');
    const { text, anchors, flaws } = await translate(
      short,
      /\.mdx$/i.test(header.path),
      async html => (await readWebPage(html, this.#options.readHtml)).markdown,
    );
    const whole = text.replace(/data:image\/kept,(\d+)-/g, (all, n: string) => pictures[Number(n)] ?? all);
    return { ...pageOf(withFlaws(header, flaws), frontMatter + whole), anchors };
  }

  async #webPage(header: Header, html: string, frontMatter = ''): Promise<Read> {
    const { markdown, linked, missing, anchors } = await readWebPage(html, this.#options.readHtml);
    // A page that a script would have written has no text. A note may be only its title.
    if (markdown === '' && header.title === '')
      throw new Refusal(/\.docx$/i.test(header.path) ? 'empty' : 'web-page');
    const flaws: Flaw[] = [];
    if (linked > 0) flaws.push({ type: 'pictures-elsewhere', count: linked });
    if (missing > 0) flaws.push({ type: 'pictures-missing', count: missing });
    return { ...pageOf(withFlaws(header, flaws), frontMatter + markdown), anchors };
  }

  /** Several sheets become a folder. */
  async #workbook(header: Header, bytes: Uint8Array<ArrayBuffer>): Promise<readonly Read[]> {
    const sheets = await (await loaded(import('./formats/excel.ts'))).readExcel(bytes);
    if (sheets.length === 0) throw new Refusal('empty');
    const folder = [...header.folder, { key: header.path, title: titleOfFile(header.path) }];
    return sheets.map(({ name, csv, flaws }) =>
      tableOf(withFlaws(sheets.length === 1 ? header : { ...header, title: name, folder }, flaws), {
        ...rowsOfFile(csv),
        decimalMark: '.',
      }),
    );
  }

  #data(header: Header, text: string, folderScope = header.path): readonly Read[] {
    if (!/^\s*[{[]/.test(text)) throw new Refusal('foreign-data');
    const json = valuesOf(JSON.parse(text));
    if (isTrello(json)) {
      const { flaws, ...board } = readTrello(json, this.#options.labels);
      return [{ ...withFlaws(header, flaws), ...board }];
    }
    const exported = readExported(json);
    if (!exported.ok) throw new Refusal(exported.reason);
    for (const [id, address] of exported.pictures) this.exportedPictures.set(id, address);
    if (exported.unknown > 0) this.#contents.leftOut.push({ path: header.path, reason: 'newer-version' });
    const folders = foldersIn(json.folders, header.folder, folderScope);
    this.#contents.spaceName ||= textOf(json.name);
    for (const folder of folders.values()) this.#contents.folders.push(folder);
    return exported.documents.map(({ id, folder, ...document }) => ({
      ...document,
      path: header.path,
      folder: folders.get(folder) ?? header.folder,
      exportedId: id,
    }));
  }
}

/** A board, a poll or a sheet comes from its data. If its file was edited, that becomes a page beside it. */
function exportedMarkdown(
  header: Header,
  text: string,
  { data, hash }: NonNullable<Readable['exported']>,
): Read[] {
  const documents = readDocument({ ...data, title: header.title, text }).map(
    ({ id, folder: _, content, ...document }): Read => {
      const named = { ...header, ...document, flaws: [...header.flaws, ...document.flaws], exportedId: id };
      return typeof content === 'string' ? pageOf(named, content) : { ...named, content };
    },
  );
  const isWhole = documents.length > 0 && (data.kind === 'page' || hash === markdownHashOf(text));
  return isWhole ? documents : [...documents, pageOf(header, text)];
}

function pageOf(header: Header, text: string): Read {
  if (text.length > pageLengthMax && text.replace(pictureAddress, '').length > pageLengthMax)
    throw new Refusal('too-long');
  return { ...header, content: text };
}

function tableOf(header: Header, table: ParsedRows): Read {
  if (table.rows.length === 0) throw new Refusal('empty');
  if (
    table.rows.length > rowsMax + headerRowMax ||
    table.rows.some(row => row.findLastIndex(Boolean) >= columnsMax)
  )
    throw new Refusal('too-many-rows');
  return {
    ...header,
    title: header.title || titleOfFile(header.path),
    content: { kind: 'table', isUnnamed: header.title === '', ...table },
  };
}

function listOf(header: Header, { title, items }: List): Read {
  if (items.length > rowsMax) throw new Refusal('too-many-rows');
  return {
    ...header,
    title: header.title || title || titleOfFile(header.path),
    content: { kind: 'list', items },
  };
}
