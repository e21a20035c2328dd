import { expect, test } from 'vitest';
import { documentKinds } from './by-kind.ts';

const sources = import.meta.glob<string>(['../**/*.ts', '!./**', '!../testing/**', '!../**/*.test.ts'], {
  query: '?raw',
  import: 'default',
  eager: true,
});
/** The code that decides bookings is loaded for as long as the space is open, whatever is shown. */
const decides = ['../runtime/raft-group-services.ts', '../runtime/local-raft-group.ts'];
/** What's new is a list of named events, such as an assigned card. A kind without any needs no line there. */
const news = ['../news/findings.ts', '../news/news.ts'];

test('no code outside documents/ names a kind of document, except the page', () => {
  const names = documentKinds.filter(kind => kind !== 'page').join('|');
  const named = new RegExp(`'(?:${names})'|\\bws-(?:${names})\\b|documents/(?:${names})/`);
  const files = Object.entries(sources).filter(([path]) => ![...decides, ...news].includes(path));
  expect(files.length).toBeGreaterThan(100);
  expect(files.filter(([, source]) => named.test(source)).map(([path]) => path)).toEqual([]);
});
