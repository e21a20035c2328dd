import { expect, test } from 'vitest';
import { readOptions } from '../options.mjs';
import { PageSettings } from './page-settings.ts';

const page = Buffer.from('<head><meta name="peerloom-signaling" content="" /></head>');
const worker = Buffer.from(
  'x([{url:"a.css",revision:"0a"},{url:"index.html",revision:"12ab"},{url:"b.js",revision:null}])',
);
const two = new PageSettings(['wss://a.example', 'ws://b:81']);

test('the page names the addresses of the other servers', () => {
  expect(two.into('index.html', page).toString()).toBe(
    '<head><meta name="peerloom-signaling" content="wss://a.example/signal ws://b:81/signal" /></head>',
  );
});

test('the service worker lists another revision of the page for each set of servers, and of nothing else', () => {
  const listed = (also: PageSettings): string => also.into('sw.js', worker).toString();
  expect(listed(two)).toMatch(
    /^x\(\[\{url:"a.css",revision:"0a"\},\{url:"index.html",revision:"12ab[0-9a-f]{8}"\},/,
  );
  expect(listed(two)).not.toBe(listed(new PageSettings(['wss://a.example'])));
});

test('without others, and in other files, nothing is changed', () => {
  expect(new PageSettings([]).into('index.html', page)).toBe(page);
  expect(two.into('icon.svg', page)).toBe(page);
});

test('a notice and a contact are written as text, and the page keeps the revision that the worker lists', () => {
  const settings = new PageSettings([], {
    links: { notice: 'https://a.example/?a=$1&b="', contact: 'mailto:a@b' },
  });
  const served = settings
    .into('index.html', Buffer.from(`<html data-revision="12ab">${page.toString()}`))
    .toString();
  expect(served).toContain(
    '<meta name="peerloom-notice" content="https://a.example/?a=$1&#38;b=&#34;" /><meta name="peerloom-contact" content="mailto:a@b" />',
  );
  const [, revision = ''] = /data-revision="(12ab[0-9a-f]{8})"/.exec(served) ?? [];
  expect(settings.into('sw.js', worker).toString()).toContain(`url:"index.html",revision:"${revision}"`);
});

test.for([
  ['--notice', 'example.org/legal'],
  ['--notice', 'mailto:ana@example.org'],
  ['--contact', 'ana@example.org'],
  ['--contact', 'javascript:void(0)'],
  ['--old-assets', 'no/such/folder'],
])('%s %s is refused', args => {
  expect(readOptions(args, {})).toEqual({
    ok: false,
    reason: expect.stringContaining(`${args[0]!} needs`) as unknown,
  });
});
