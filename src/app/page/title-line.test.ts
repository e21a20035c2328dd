import { expect, test } from 'vitest';
import { ImageStore } from '../images/image-store.ts';
import { copyPage } from '../guests/page-copy.ts';
import { openSession } from '../testing/session.ts';
import type { ListedDocument } from '../documents/documents-controller.ts';
import * as content from '../documents/page/content.ts';
import { clearSheet, layOut } from '../export/print.ts';
import { pastView } from '../history/past-view.ts';
import { htmlFile } from './as-html.ts';

const text = 'Summer fair\nWe meet at nine.';
const blocksOf = (parent: Element) => [...parent.children].map(one => [one.localName, one.textContent]);
const headed = [
  ['h1', 'Summer fair'],
  ['p', 'We meet at nine.'],
];

test('a first line without # is the heading on paper, in an HTML file and for guests', async () => {
  const session = await openSession();
  session.page.edit([{ from: 0, to: 0, insert: text }]);
  const listed = { documentId: session.firstPage, kind: 'page', title: '' } as ListedDocument;

  layOut(session, listed, content);
  const printed = blocksOf(document.querySelector('.print-sheet')!);
  clearSheet();
  expect(printed).toEqual(headed);

  const file = await htmlFile('', text, new ImageStore(session));
  expect(file).toMatch(/<h1[^>]*>Summer fair<\/h1><p[^>]*>We meet at nine\.<\/p>/);

  expect((await copyPage(session, listed)).title).toBe('Summer fair');
});

test('History draws that line as a title', () => {
  const host = document.body.appendChild(document.createElement('div'));
  const view = pastView(host.attachShadow({ mode: 'open' }), text, [], undefined);
  const titles = [...view.dom.querySelectorAll('.md-title')].map(line => line.textContent);
  view.destroy();
  host.remove();
  expect(titles).toEqual(['Summer fair']);
});
