import { expect, test } from 'vitest';
import { queryOf, serversAmong, serversInQuery, serversOfLink } from './server-addresses.ts';

const [b, c] = ['wss://b.example/signal', 'ws://[::1]:81/a/loom/signal'];

test.each([
  ['https://a.example/s#x', ['wss://a.example/signal']],
  ['http://a.example:8080/#x', ['ws://a.example:8080/signal']],
  ['https://a.example/s/#x', ['wss://a.example/signal']],
  ['https://a.example/loom/s?from=chat#x', ['wss://a.example/loom/signal']],
  [`https://a.example/loom/s?via=${b}&via=${c}#x`, ['wss://a.example/loom/signal', b, c]],
  [`https://b.example/s?via=${encodeURIComponent(b)}#x`, [b]],
  [`https://files.example/docs/?via=${b}#x`, [b]],
])('%s names %j', (link, servers) => {
  expect(serversOfLink(new URL(link))).toEqual(servers);
});

test('a query is read as it was written', () => {
  expect(serversInQuery(new URL(`https://a.example/s${queryOf([b, c])}`).search)).toEqual([b, c]);
  expect(queryOf([])).toBe('');
});

test('what is no plain address of a server is left out, and so is the fifth', () => {
  const odd = ['https://b.example/signal', 'wss://b.example', 'wss://u:p@b.example/signal', `${b}?token=1`];
  expect(serversAmong([...odd, 'wss://b:99999/signal', 'wss://"/signal', 7, null, b, b])).toEqual([b]);
  expect(serversAmong([1, 2, 3, 4, 5].map(n => `wss://s${String(n)}/signal`))).toHaveLength(4);
});
