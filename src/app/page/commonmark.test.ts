/** The examples of the CommonMark specification, as a page is read and printed. */
import spec from 'commonmark-spec/spec.txt?raw';
import { expect, test } from 'vitest';
import { safeHref } from '../../workspace/export/safe-href.ts';
import { blocksOf } from './page-elements.ts';

const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, n) => from + n);

/** The examples that differ, by number. */
const differences: Readonly<Record<string, readonly number[]>> = {
  'deliberate: HTML is shown as it was written': [
    21,
    31,
    ...range(148, 167),
    ...range(169, 178),
    180,
    181,
    182,
    ...range(184, 191),
    201,
    344,
    475,
    476,
    477,
    491,
    494,
    524,
    536,
    ...range(613, 617),
    623,
    624,
    ...range(627, 631),
    642,
    643,
  ],
  'deliberate: what leads neither to the web nor to a mail address stays text': [
    22, 23, 200, 206, 217, 484, 485, 486, 487, 492, 495, 501, 504, 517, 522, 531, 567, 596, 598, 599, 601,
  ],
  'deliberate: a bare address is a link': [
    14, 41, 197, 209, 488, 490, 493, 497, 508, 513, 518, 519, 546, 547, 548, 551, 552, 590, 602, 608, 611,
    612,
  ],
  'deliberate: addresses are normalized as browsers do it': [202, 502, 603],
  'deliberate: only common entities are known by name': [25, 32, 33, 503],
  'deliberate: a picture without words shows its address': [581],
  'this test gives a host to what is no path': [526],
  'known fault: a tab that is only partly indentation is dropped whole': [5, 6, 7],
  'known fault: the parser takes brackets for a reference without knowing the definitions': [
    523, 545, 569, 571,
  ],
};

const examples = [...spec.matchAll(/^`{32} example\n([^]*?)^\.\n([^]*?)^`{32}$/gm)].map(
  ([, markdown = '', html = ''], at) => ({
    number: at + 1,
    markdown: markdown.replaceAll('→', '\t'),
    html: html.replaceAll('→', '\t'),
  }),
);

/** Elements, their attributes and their text. Outside code, all white space and line breaks are alike. */
function shapeOf(node: Node): string {
  if (!(node instanceof Element)) return node instanceof Text ? node.data : '';
  const name = node.localName;
  if (name === 'br') return ' ';
  if (name === 'code') return `<code>${encodeURIComponent(node.textContent)}</code>`;
  const address = node.getAttribute('href') ?? node.getAttribute('src');
  const inner = node.getAttribute('alt') ?? [...node.childNodes].map(shapeOf).join('');
  const attributes = [
    address === null ? '' : decodeURI(safeHref(address) ?? address),
    node.getAttribute('title') ?? '',
    node instanceof HTMLOListElement ? String(node.start) : '',
  ];
  // A picture on another site is shown as a link, so that reading a page loads nothing.
  const tag = name === 'img' ? 'a' : name;
  return `<${[tag, ...attributes.filter(Boolean)].join(' ')}>${inner}</${tag}>`;
}
const shapeOfAll = (nodes: readonly Node[]): string =>
  nodes
    .map(shapeOf)
    .join('')
    .replace(/\s+/g, ' ')
    .replace(/ ?(<\/?(?:p|h\d|li|[uo]l|blockquote|pre|hr)\b[^>]*>) ?/g, '$1')
    .trim();

/** Pages link only to the web, so the examples' paths get a host. */
const withHost = (text: string): string =>
  text.replace(
    /(?<=\]\(\s*<?|\]:\s*<?|(?:href|src)=")\/?(?=ur[il]|f|path|train|my|target)(?!foo:)/g,
    'https://example.org/',
  );

test('pages read as CommonMark says, but for the listed differences', { tags: 'rest' }, () => {
  expect(examples).toHaveLength(652);
  const differing = examples.flatMap(({ number, markdown, html }) => {
    const actual = shapeOfAll(blocksOf({ text: withHost(markdown) }).map(({ element }) => element));
    const wanted = shapeOfAll([
      ...new DOMParser().parseFromString(
        withHost(html).replaceAll('\n</code></pre>', '</code></pre>'),
        'text/html',
      ).body.childNodes,
    ]);
    return actual === wanted ? [] : [{ number, markdown, actual, wanted }];
  });
  const listed = Object.values(differences).flat();
  expect(differing.filter(({ number }) => !listed.includes(number))).toEqual([]);
  expect(differing.map(({ number }) => number)).toEqual(listed.toSorted((a, b) => a - b));
});
