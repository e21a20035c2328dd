/**
 * Flattens everything that is being imported into one list of files, with archives and notebooks unpacked.
 */
import { cleanPath, folderOf, foldersOfPath, isHidden, titleOfFile } from '../documents/file-names.ts';
import type { AskEncoding, IncomingFolder, LeftOut, Reason } from '../documents/incoming.ts';
import { manifestName, readManifest } from '../documents/manifest.ts';
import { filesMax, openArchive } from './archive.ts';
import { kindOfFile, type FileKind } from './file-kinds.ts';
import { Refusal, bytesOf, loaded, reasonOf, type Member } from './member.ts';
import { hasExtension, kindOfContent, refusalOf, signatureBytes } from './signatures.ts';

/** Notion packs its archive into another one. */
const depthMax = 3;
/** What is in memory at once: all texts, or one unpacked file. */
export const memoryBytesMax = 512 * 1024 * 1024;
/** What all archives together may unpack to. */
const unpackedBytesMax = 4 * 1024 * 1024 * 1024;
/** Text with pictures in it may be this large; without them it has to fit on a page. */
export const textBytesMax = 64 * 1024 * 1024;
/** The JSON of a space has all its pictures. */
export const dataBytesMax = 400 * 1024 * 1024;

export type Readable = Member & { readonly kind: FileKind; readonly folder: IncomingFolder };

export class Contents {
  /** By path: what becomes a document, and pictures. */
  readonly readable = new Map<string, Readable>();
  /** Files that are not read as documents, by the paths that `leftOut` gives. */
  readonly others = new Map<string, Member>();
  readonly leftOut: LeftOut[] = [];
  /** Those that an export names. They are created even if they are empty. */
  readonly folders: IncomingFolder[] = [];
  /** The name of an exported space. */
  spaceName = '';
  readonly #ask: AskEncoding;
  #unpackedBytes = 0;

  constructor(ask: AskEncoding) {
    this.#ask = ask;
  }

  async addAll(members: readonly Member[], depth = 0): Promise<void> {
    for (const member of await this.#withManifests(members)) {
      const path = this.#freePath(member.path);
      try {
        await this.#add({ folder: foldersOfPath(member.path), ...member, path }, depth);
      } catch (error) {
        this.setAside({ ...member, path }, reasonOf(error));
      }
    }
  }

  setAside(member: Member, reason: Reason): void {
    this.readable.delete(member.path);
    if (reason !== 'hidden') this.others.set(member.path, member);
    this.leftOut.push({ path: member.path, reason });
  }

  /** Reads a member, unless that unpacks more than the limits allow. */
  read(member: Member): Promise<Blob> {
    const isHuge =
      member.isPacked === true &&
      (member.size > memoryBytesMax || (this.#unpackedBytes += member.size) > unpackedBytesMax);
    return isHuge ? Promise.reject(new Refusal('huge-archive')) : member.read();
  }

  async #add(member: Member & { readonly folder: IncomingFolder }, depth: number): Promise<void> {
    const { path, folder } = member;
    if (member.kind === undefined && isHidden(path)) throw new Refusal('hidden');
    const kind = member.kind ?? (hasExtension(path) ? kindOfFile(path) : await this.sniff(member));
    if (kind === undefined) throw new Refusal(refusalOf(path));
    if (kind === 'attachment') throw new Refusal('attachment');
    if (this.readable.size >= filesMax) throw new Refusal('too-many');
    if (kind === 'archive') await this.#unpack(member, depth);
    else if (kind === 'evernote' || kind === 'joplin') {
      if (member.size > memoryBytesMax / 2) throw new Refusal('too-large');
      const bytes = await bytesOf({ read: () => this.read(member) });
      const { readEvernote, readJoplin } = await loaded(import('./formats/notebooks.ts'));
      await this.addAll(
        await (kind === 'evernote' ? readEvernote : readJoplin)(bytes, path, folder),
        depth + 1,
      );
    } else this.readable.set(path, { ...member, kind });
  }

  async sniff(member: Member): Promise<FileKind | undefined> {
    if (member.isPacked === true && member.size > textBytesMax) return undefined;
    const read = async (): Promise<Blob> => (await this.read(member)).slice(0, signatureBytes);
    return kindOfContent(await bytesOf({ read }), member.path);
  }

  async #unpack(archive: Member & { readonly folder: IncomingFolder }, depth: number): Promise<void> {
    const { path } = archive;
    if (depth >= depthMax) throw new Refusal('nested-archive');
    const entries = await openArchive(await this.read(archive), readings => this.#ask(path, readings));
    const has = (name: string): boolean => entries.some(entry => entry.path === name);
    if (has('[Content_Types].xml') || has('mimetype')) {
      // An office document under another name.
      const kind = has('word/document.xml') ? 'word' : has('xl/workbook.xml') ? 'excel' : undefined;
      if (kind === undefined) throw new Refusal('other-program');
      this.readable.set(path, { ...archive, kind });
      return;
    }
    const texts = entries.filter(({ path: name }) =>
      /^(?:text|html|table|data)$/.test(kindOfFile(name) ?? ''),
    );
    if (texts.reduce((sum, { size }) => sum + size, 0) > memoryBytesMax) throw new Refusal('huge-archive');
    const within = (folder: string): Member[] =>
      entries.map(entry => ({ ...entry, path: cleanPath(`${folder}/${cleanPath(entry.path)}`) }));
    const isBare = /\.textpack$/i.test(path) && entries.some(entry => /^text\.\w+$/.test(entry.path));
    let members = within(isBare ? path.replace(/pack$/i, 'bundle') : folderOf(path));
    // Two archives may have a file of the same name. Each keeps its own, and its links.
    for (let n = 1; members.some(member => this.#has(member.path)); n++)
      members = within(`${folderOf(path)}${titleOfFile(path)}${n === 1 ? '' : ` ${String(n)}`}`);
    await this.addAll(members, depth + 1);
  }

  #has(path: string): boolean {
    return this.readable.has(path) || this.others.has(path);
  }
  #freePath(path: string): string {
    let free = path;
    for (let n = 2; this.#has(free); n++)
      free = `${folderOf(path)}${String(n)}/${path.slice(folderOf(path).length)}`;
    return free;
  }

  /** Gives the files of Peerloom's own exports the names and folders that their manifest lists. */
  async #withManifests(members: readonly Member[]): Promise<readonly Member[]> {
    let all = members;
    for (const file of members) {
      const root = folderOf(file.path);
      if (file.path !== root + manifestName || file.size > dataBytesMax) continue;
      const text = await bytesOf(file).then(
        bytes => new TextDecoder().decode(bytes),
        () => '',
      );
      const folderScope = `${String(this.folders.length)}:${root}`;
      const manifest = readManifest(text, foldersOfPath(file.path), folderScope);
      this.spaceName ||= manifest?.name ?? '';
      if (manifest === undefined) {
        this.leftOut.push({ path: file.path, reason: 'damaged' });
      }
      for (const folder of manifest?.folders ?? []) this.folders.push(folder);
      all = all.flatMap((member): Member[] => {
        if (member === file) return [];
        if (!member.path.startsWith(root) || manifest === undefined) return [member];
        const inner = member.path.slice(root.length);
        const listed = manifest.documents.get(inner);
        if (listed !== undefined) return [{ ...member, ...listed, kind: kindOfFile(inner) ?? 'text' }];
        if (!inner.startsWith('files/')) return [{ ...member, folderScope }];
        return [{ ...member, kind: 'attachment', attachment: manifest.files.get(inner) }];
      });
    }
    return all;
  }
}
