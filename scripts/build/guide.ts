/** Builds `guide.html` from the guide for groups. The service worker caches it like any file of the app. */
import { readFileSync } from 'node:fs';
import { micromark } from 'micromark';
import { gfmTable, gfmTableHtml } from 'micromark-extension-gfm-table';
import type { Plugin } from 'vite';

const styles = `
main { max-width: var(--measure); margin: 0 auto; padding: 24px 20px 64px; font-size: 17px; line-height: 26px }
h1, h2 { margin: 1.4em 0 0.4em; font-family: var(--read); font-weight: 600; line-height: 1.2 }
strong { font-weight: 600 }
ul, ol { padding-left: 22px }
table { border-collapse: collapse }
th, td { padding: 6px 12px 6px 0; border-bottom: 1px solid var(--line); text-align: left; vertical-align: top }
a { color: var(--thread) }`;

/** The app has neither the manual's other pages, which the last section lists, nor its pictures. */
function textOnly(markdown: string): string {
  return markdown
    .replace(/\n## More\n.*/s, '')
    .replace(/^(?:!\[|<img ).*/gm, '')
    .replace(/\[([^\]]+)\]\(\.[^)]+\)/g, '$1');
}

export const guide: Plugin = {
  name: 'peerloom-guide',
  apply: 'build',
  generateBundle: {
    order: 'post',
    handler(_options, bundle) {
      const markdown = textOnly(readFileSync('docs/guides/groups.md', 'utf8'));
      const sheets = [
        ...Object.keys(bundle).filter(name => /^assets\/(?:first|shell)-.*\.css$/.test(name)),
        this.getFileName(this.emitFile({ type: 'asset', name: 'guide.css', source: styles })),
      ];
      const source = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>Peerloom: a guide for groups</title>
<link rel="icon" href="./icon.svg">
${sheets.map(name => `<link rel="stylesheet" href="./${name}">`).join('')}
<main>
<a href="./">Open Peerloom</a>
${micromark(markdown, { extensions: [gfmTable()], htmlExtensions: [gfmTableHtml()] })}
</main>`;
      this.emitFile({ type: 'asset', fileName: 'guide.html', source });
    },
  },
};
