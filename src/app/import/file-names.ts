/**
 * Resolves a link to one of the imported files.
 *
 * A page says `../pictures/map.png`, `Map%20of%20the%20lake.md` or only `[[Lake]]`, and the files may have
 * been chosen one by one, without their folders. So a link means the file at exactly that path; or else the
 * one whose path ends like this; or else the page with that title or alias. Of several, the nearest counts.
 */
import {
  cleanPath,
  decoded,
  folderOf,
  nameIn,
  titleOfFile,
  withoutExtension,
} from '../documents/file-names.ts';

/** An address in a link, without what follows the file's name. */
function plainAddress(address: string): string {
  const bare = address.replace(/^<([^]*)>$/, '$1').replace(/\\([!-/:-@[-`{-~])/g, '$1');
  // Docusaurus calls its root `@site`.
  return decoded(bare.replace(/^@site(?=\/)|[?#].*$/g, ''));
}

const keyOf = (name: string): string => name.normalize('NFC').replace(/\s+/g, ' ').trim().toLowerCase();

function add(index: Map<string, string[]>, names: readonly string[], path: string): void {
  for (const name of new Set(names)) {
    const alike = index.get(name);
    if (alike === undefined) index.set(name, [path]);
    else alike.push(path);
  }
}

const nearest = (paths: readonly string[], from: string): string | undefined =>
  paths.find(path => folderOf(path) === folderOf(from)) ?? paths.toSorted((a, b) => a.length - b.length)[0];

export class FileNames {
  /** Paths by their last part, in lower case. */
  readonly #byName = new Map<string, string[]>();
  readonly #byAlias = new Map<string, string[]>();
  readonly #exact: ReadonlySet<string>;
  readonly #paths = new Map<string, string>();
  /** By folder. */
  #firstPages: ReadonlyMap<string, string> | undefined;

  constructor(paths: readonly string[]) {
    this.#exact = new Set(paths);
    for (const path of paths) {
      const name = nameIn(path.toLowerCase());
      this.#paths.set(path.toLowerCase(), path);
      add(this.#byName, [name, name.replace(/\.(?:mdx?|markdown|txt|csv)$/, '')], path);
    }
  }

  /** Lets links find the document at `path` by these names, and by its file's decoded name. */
  alias(path: string, names: readonly string[]): void {
    const title = titleOfFile(path);
    // A GitHub wiki's files have dashes for spaces, and Docusaurus leaves the number of `01-intro` out.
    const spellings = [
      title,
      title.replaceAll('-', ' '),
      title.replace(/^\d+[-_.] */, ''),
      decoded(nameIn(path)),
    ];
    add(this.#byAlias, [...names, ...spellings].map(keyOf).filter(Boolean), path);
  }

  /** The file that an address on the page `from` leads to. */
  linked(address: string, from: string): string | undefined {
    const file = plainAddress(address);
    const beside = cleanPath(file.startsWith('/') ? file : folderOf(from) + file);
    if (this.#exact.has(beside)) return beside;
    // Sites leave out the extension, and show a folder as its README.
    const found = ['', '.md', '.mdx', '/readme.md', '/index.md', '/index.mdx'].map(end =>
      this.#paths.get(cleanPath(beside + end).toLowerCase()),
    );
    return (
      found.find(path => path !== undefined) ??
      this.named(file, from) ??
      this.#withoutFolders(file) ??
      this.#firstPageIn(beside) ??
      this.#onSite(file, from)
    );
  }

  /** A site's address may begin with folders that its files lack, such as `/docs/`, and may end in `.html`. */
  #onSite(file: string, from: string): string | undefined {
    const parts = cleanPath(file.replace(/(?:\/index)?\.html$/, '')).split('/');
    if (/\.[a-z]\w*$/i.test(parts.at(-1) ?? '')) return undefined;
    return parts
      .slice(0, 3)
      .map((_, n) => parts.slice(n).join('/'))
      .map(name => this.named(name, from) ?? this.named(`${name}/index`, from))
      .find(path => path !== undefined);
  }

  /** A link cannot lead to a folder here, so it leads to the page that the folder begins with. */
  #firstPageIn(folder: string): string | undefined {
    this.#firstPages ??= new Map(
      [...this.#exact]
        .filter(path => /\.mdx?$/i.test(path))
        .sort()
        .reverse()
        .map(path => [cleanPath(folderOf(path)), path]),
    );
    return this.#firstPages.get(folder);
  }

  /** A file that was chosen by itself has lost the folders that the address names. */
  #withoutFolders(file: string): string | undefined {
    const wanted = cleanPath(file).toLowerCase();
    return this.#byName.get(nameIn(wanted))?.find(path => wanted.endsWith(`/${path.toLowerCase()}`));
  }

  /** The file that `[[name]]` means on the page `from`; the name may have folders. */
  named(name: string, from: string): string | undefined {
    const wanted = cleanPath(name).toLowerCase();
    if (wanted === '') return undefined;
    const alike = (this.#byName.get(nameIn(wanted)) ?? []).filter(path => {
      const small = path.toLowerCase();
      return [small, withoutExtension(small)].some(one => one === wanted || one.endsWith(`/${wanted}`));
    });
    const plain = decoded(name);
    return (
      nearest(alike, from) ??
      nearest(this.#byAlias.get(keyOf(name)) ?? [], from) ??
      (plain.length < name.length ? this.named(plain, from) : undefined)
    );
  }
}
