/**
 * Names and paths of files as other programs write them, and which file of many a link means.
 *
 * A page says `../pictures/map.png`, `Map%20of%20the%20lake.md` or only `[[Lake]]`, and the files may
 * have been chosen one by one, without their folders. So a link means the file at exactly that
 * place; or else the one whose path ends like this, the nearest first.
 */

/** Notion adds a page's id to the name of its file. `_all`: a table with all its columns. */
const notionId = / [0-9a-f]{32}(?:_all)?$/;

export const extensionOf = (path: string): string =>
  /\.([^./\\]{1,10})$/.exec(path)?.[1]?.toLowerCase() ?? '';
const withoutExtension = (path: string): string => path.replace(/\.[^./]{1,10}$/, '');
const nameIn = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/') + 1);

/** What a document is called that has no name of its own. */
export const titleOfFile = (path: string): string =>
  withoutExtension(nameIn(path)).replace(notionId, '').trim();

/**
 * A path in one form: `/` between folders, no `..`, and accents as parts of their letters, which
 * macOS takes apart.
 */
export function cleanPath(path: string): string {
  const parts: string[] = [];
  for (const part of path.normalize('NFC').split(/[/\\]+/))
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  return parts.join('/');
}

/** Files of systems and programs that no person wrote. */
export const isHidden = (path: string): boolean =>
  /(?:^|\/)(?:\.[^/]*|__MACOSX|node_modules|Thumbs\.db|desktop\.ini|Icon\r)(?:\/|$)/i.test(path) ||
  // Word puts these beside a document that it saves as a web page.
  /\/(?:filelist\.xml|colorschememapping\.xml|themedata\.thmx)$/i.test(path);

/** An address in a link, without what follows the file's name. */
function plainAddress(address: string): string {
  const bare = address.replace(/^<([^]*)>$/, '$1').replace(/\\([!-/:-@[-`{-~])/g, '$1');
  const file = bare.replace(/[?#].*$/, '');
  try {
    return decodeURIComponent(file);
  } catch {
    return file;
  }
}

/** Whether an address names a file beside the page, and not a place of the web or on the page. */
export const isBeside = (address: string): boolean => !/^<?(?:[a-z][a-z\d+.-]*:|\/\/|#|$)/i.test(address);

export class FileNames {
  /** Paths by their last part, in small letters. */
  readonly #byName = new Map<string, string[]>();
  readonly #paths = new Map<string, string>();

  constructor(paths: Iterable<string>) {
    for (const path of paths) {
      const small = path.toLowerCase();
      this.#paths.set(small, path);
      for (const name of new Set([nameIn(small), nameIn(small).replace(/\.(?:md|markdown|txt|csv)$/, '')])) {
        const alike = this.#byName.get(name);
        if (alike === undefined) this.#byName.set(name, [path]);
        else alike.push(path);
      }
    }
  }

  /** The file that an address on the page `from` leads to. */
  linked(address: string, from: string): string | undefined {
    const file = plainAddress(address);
    const beside = cleanPath(file.startsWith('/') ? file : folderOf(from) + file);
    return this.#paths.get(beside.toLowerCase()) ?? this.named(file, from);
  }

  /** The file that `[[name]]` means on the page `from`; the name may have folders. */
  named(name: string, from: string): string | undefined {
    const wanted = cleanPath(name).toLowerCase();
    if (wanted === '') return undefined;
    const alike = (this.#byName.get(nameIn(wanted)) ?? []).filter(path => {
      const small = path.toLowerCase();
      return [small, withoutExtension(small)].some(one => one === wanted || one.endsWith(`/${wanted}`));
    });
    const near = alike.find(path => folderOf(path) === folderOf(from));
    return near ?? alike.sort((a, b) => a.length - b.length)[0];
  }
}
