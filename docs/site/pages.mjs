/**
 * Copies the repository's Markdown into the site's source folder. Pages keep their paths, so the same
 * relative links work in a clone, in the package and on the site.
 */
import { cpSync, existsSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { ROOT } from '../../scripts/run.mjs';

export const PAGES = join(ROOT, 'docs', 'site', '.pages');

/**
 * Paths from the repository's root, sorted.
 * @param {string} folder
 * @returns {string[]}
 */
export function pagesIn(folder) {
  return readdirSync(join(ROOT, folder), { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.md'))
    .map(name => posix.join(folder, name.replaceAll('\\', '/')))
    .sort();
}

const copy = (from, to = from) => cpSync(join(ROOT, from), join(PAGES, to), { recursive: true });

/** Copies `roots`, and all that they link to. The API reference must be in `PAGES` already. */
export function copyPages(roots, isOffSite) {
  const pages = new Set(roots);

  function rewriteLink(page, text, path, anchor = '') {
    const link = `[${text}](${path}${anchor})`;
    const target = posix.join(posix.dirname(page), path);
    if (target.startsWith('docs/pictures/')) return link;
    if (statSync(join(ROOT, target)).isDirectory())
      return existsSync(join(ROOT, target, 'README.md'))
        ? rewriteLink(page, text, posix.join(path, 'README.md'), anchor)
        : text;
    if (target.endsWith('.md') && !isOffSite(target)) {
      pages.add(target);
      return link;
    }
    // The site cannot assume a public repository to link to, so it serves source files as text.
    copy(target, `public/${target}.txt`);
    return `[${text}](${path}.txt)`;
  }

  for (const page of pages) {
    const markdown = readFileSync(join(ROOT, page), 'utf8')
      // Code is matched first, so that what only looks like a link in it stays.
      .replace(
        /^```[^]*?^```|`[^`]*`|\[([^[\]]*)\]\((?!\w+:)([^)#]+)(#[^)]*)?\)/gm,
        (link, text, path, anchor) => (path === undefined ? link : rewriteLink(page, text, path, anchor)),
      )
      .replaceAll('<img src="', '<img src="./')
      .replaceAll('`dist-lib/reference.md`', '[$&](/dist-lib/reference.md)');
    copy(page);
    writeFileSync(join(PAGES, page), markdown);
  }
  copy('docs/pictures');
  copy('public/icon.svg');
  const home = readFileSync(join(ROOT, 'docs', 'site', 'index.md'), 'utf8');
  writeFileSync(join(PAGES, 'index.md'), home.replaceAll('](../', '](./docs/'));
}
