/** The examples of the CommonMark specification, as a page is read and printed. */
import spec from 'commonmark-spec/spec.txt?raw';
import { expect, test } from 'vitest';
import { safeHref } from '../documents/safe-href.ts';
import { blocksOf } from './page-elements.ts';

/** The examples that differ, by number. */
const differences: Readonly<Record<string, readonly number[]>> = {};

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
  if (name === 'code') return `<code>${encodeURIComponent(node.textContent.replace(/\n$/, ''))}</code>`;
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
  text.replace(/(?<=\]\(\s*<?|\]:\s*<?|(?:href|src)=")\/?(?=ur[il]|f|path|train|my|target)(?!foo:)/g, 'https://example.org/');

test('pages read as CommonMark says, but for the listed differences', () => {
  expect(examples).toHaveLength(652);
  const differing = examples.flatMap(({ number, markdown, html }) => {
    const actual = shapeOfAll(blocksOf({ text: withHost(markdown) }).map(({ element }) => element));
    const wanted = shapeOfAll([...new DOMParser().parseFromString(withHost(html), 'text/html').body.childNodes]);
    return actual === wanted ? [] : [{ number, markdown, actual, wanted }];
  });
  console.log(differing.map(d => 'DIFF ' + JSON.stringify(d.number >= 148 && d.number <= 191 || d.number >= 613 && d.number <= 631 ? d.number : Object.values(d)).slice(0, 230)).join('\n')); // SHOT
  const listed = Object.values(differences).flat();
  expect(differing.filter(({ number }) => !listed.includes(number)).length).toEqual(0);
  expect(differing.map(({ number }) => number)).toEqual(listed.toSorted((a, b) => a - b));
});
