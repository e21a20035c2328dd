/**
 * Compiles messages, so that a page needs neither their ids nor the ICU parser. English stays in the
 * scripts. Each other language becomes one array, which calls of `t()` index.
 */
import { createHash } from 'node:crypto';
import type { Plugin } from 'vite';
import type { Catalogue } from '../../src/ui/language.ts';
import { readCatalogue, translatedLanguages, type Messages } from '../messages/catalogues.ts';
import { callsIn, extractMessages, stringsFile } from '../messages/extract.ts';
import { compile, problemsOf } from '../messages/icu.ts';

/** The ids in each page's catalogues. */
const idsOfPage = { app: /^(?!guestPage\.)/, guest: /^(?:guestPage|format)\./ };
export type PageName = keyof typeof idsOfPage;

export const messagesOfPage = (page: PageName): Messages =>
  Object.fromEntries(Object.entries(extractMessages()).filter(([id]) => idsOfPage[page].test(id)));

/** A translation that is missing or faulty falls back to English. `npm test` reports it. */
function compileCatalogue(language: string, english: Messages): Catalogue {
  const translated = readCatalogue(language);
  return Object.entries(english).map(([id, source]) => {
    const message = translated[id];
    return message && problemsOf(message, source, language).length === 0 ? compile(message) : null;
  });
}

export function compiledMessages(page: PageName): Plugin {
  let ids: string[] = [];
  let files: { language: string; fileName: string; source: string }[] = [];
  return {
    name: 'peerloom-messages',
    enforce: 'pre',
    apply: 'build',
    config() {
      const english = messagesOfPage(page);
      ids = Object.keys(english);
      files = translatedLanguages().map(language => {
        const source = JSON.stringify(compileCatalogue(language, english));
        const hash = createHash('sha256').update(source).digest('base64url').slice(0, 8);
        return { language, source, fileName: `assets/catalogue-${page}-${language}-${hash}.json` };
      });
      const parser = '@formatjs/icu-messageformat-parser';
      return {
        define: { builtCatalogues: Object.fromEntries(files.map(file => [file.language, file.fileName])) },
        resolve: { alias: [{ find: new RegExp(`^${parser}$`), replacement: `${parser}/no-parser.js` }] },
      };
    },
    transform: {
      filter: { id: stringsFile },
      handler: (code, path) =>
        callsIn(path, code).reduceRight(
          (text, { id, english, start, end }) =>
            `${text.slice(0, start)}${String(ids.indexOf(id))},${JSON.stringify(compile(english))}${text.slice(end)}`,
          code,
        ),
    },
    generateBundle() {
      for (const { fileName, source } of files) this.emitFile({ type: 'asset', fileName, source });
    },
  };
}
