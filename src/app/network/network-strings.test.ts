import { expect, test } from 'vitest';
import { bytesOf, copyText, linkStrings, meshSentence } from './network-strings.ts';
import { peer } from '../testing/plain-status.ts';

test('a link’s label names its first obstacle: the tab being offline, our cut, then the peer’s state', () => {
  const silent = peer(1, { state: 'silent', silentMs: 6100 });
  expect(linkStrings(peer(1), true)).toMatchObject({ state: 'connected', label: 'Connected' });
  expect(linkStrings(silent, true)).toMatchObject({ state: 'silent', label: 'Silent 6 s' });
  expect(linkStrings({ ...silent, linkOn: false }, true)).toMatchObject({ state: 'cut' });
  expect(linkStrings({ ...silent, linkOn: false }, false)).toMatchObject({ state: 'off' });
  expect(linkStrings(peer(1, { state: 'gone', silentMs: Infinity }), true).label).toBe('No link');
});

test('a copy is compared in both directions', () => {
  expect(copyText({ ahead: 0, behind: 0 })).toBe('Same as here');
  expect(copyText({ ahead: 0, behind: 1 })).toBe('Lacks 1 batch');
  expect(copyText({ ahead: 2, behind: 0 })).toBe('Has 2 batches more');
  expect(copyText({ ahead: 2, behind: 5 })).toBe('Lacks 5, has 2 more');
});

test('bytes have at most three digits', () => {
  const said = [0, 950, 999, 1000, 1234, 9960, 31_400, 999_400, 2_400_000, 1e12].map(bytesOf);
  expect(said).toEqual([
    '0 B',
    '950 B',
    '999 B',
    '1.0 kB',
    '1.2 kB',
    '10 kB',
    '31 kB',
    '999 kB',
    '2.4 MB',
    '1,000 GB',
  ]);
});

test('the map’s text alternative counts the links that carry traffic', () => {
  const peers = [peer(1), peer(2, { linkOn: false }), peer(3, { state: 'gone' })];
  expect(meshSentence(peers, true)).toBe('1 of 3 links connected.');
  expect(meshSentence(peers, false)).toContain('off');
  expect(meshSentence([], true)).toContain('Nobody');
});

test('a link through the server is said to be relayed, while it is connected', () => {
  expect(linkStrings(peer(1), true, 'relayed')).toMatchObject({ tone: 'safe', label: 'Relayed' });
  expect(linkStrings(peer(1), true, 'slowed')).toMatchObject({ tone: 'waiting', label: 'Relayed, slowed' });
  const cut = peer(2, { linkOn: false });
  expect(linkStrings(cut, true, 'relayed').label).toBe('Cut here');
  expect(meshSentence([peer(1), cut], true, () => true)).toBe(
    '1 of 2 links connected, 1 relayed by the server.',
  );
});
