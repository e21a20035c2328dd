/** Converts Word's `.docx` to HTML with mammoth. From there it is imported like a web page. */
import mammoth from 'mammoth';
import type { Flaw, SkippedPart } from '../../documents/incoming.ts';
import { openOfficeFile } from './office.ts';
import { WordDisplay, codeStyle, withNumbers } from './word-display.ts';

const styleMap = [
  "p[style-name='Title'] => h1:fresh",
  "p[style-name='Quote'] => blockquote > p:fresh",
  "p[style-name='Intense Quote'] => blockquote > p:fresh",
  "r[style-name='Emphasis'] => em",
  'comment-reference => sup',
  `p.${codeStyle} => pre:separator('\\n')`,
  // Each of these styles is the first level of a list of its own, and only looks nested.
  ...[2, 3, 4, 5].flatMap(level =>
    Object.entries({ Bullet: 'ul', Number: 'ol' }).map(
      ([kind, tag]) =>
        `p[style-name='List ${kind} ${String(level)}'] => ${'ul|ol > li > '.repeat(level - 1)}${tag} > li:fresh`,
    ),
  ),
];

/** What mammoth skips: its name, the parts that may have it, and how it shows there. */
const skipped: readonly (readonly [what: SkippedPart, parts: RegExp, sign: RegExp])[] = [
  ['equations', /^word\/document/, /<m:oMath[ >]/],
  ['charts', /^word\/document/, /<(?:c:chart|dgm:relIds) /],
  ['headers', /^word\/(?:header|footer)\d*\.xml/, /<w:t[ >][^<]*\p{L}{2}/u],
  ['tracked-deletions', /^word\/document/, /<w:delText[ >]/],
];

export async function readWord(bytes: Uint8Array<ArrayBuffer>): Promise<{ html: string; flaws: Flaw[] }> {
  const { zip, xml } = await openOfficeFile(bytes);
  const display = new WordDisplay(xml(/^word\/styles\d*\.xml$/)[0], xml(/^word\/numbering\d*\.xml$/)[0]);
  const { value } = await mammoth.convertToHtml(
    {
      arrayBuffer: zip(/^word\/(?:document|footnotes|endnotes|comments)\d*\.xml$/, part =>
        display.rewrite(part),
      ).buffer,
    },
    { styleMap, includeEmbeddedStyleMap: false },
  );
  return {
    // The arrows lead back from a footnote, which links within a page cannot do here.
    html: withNumbers(value).replace(/ ?<a href="#(?:footnote|endnote|comment)-ref-[^"]*">↑<\/a>/g, ''),
    flaws: skipped
      .filter(([, parts, sign]) => xml(parts).some(part => sign.test(part)))
      .map(([what]) => what)
      .concat(display.hasHiddenText ? ['hidden-text'] : [])
      .map(what => ({ type: 'skipped', what })),
  };
}
