import { expect, test } from 'vitest';
import { encodeLinkFragment } from '../base/space-keys.ts';
import { encodeKeepFragment } from '../services/vault/link.ts';
import { invitationOf, linkOf, serversOf } from './link.ts';

const secret = new Uint8Array(32).fill(7);
const beforeSecret = (signaling: readonly string[]) =>
  linkOf(encodeLinkFragment(secret), signaling).split('#')[0];

test('a link leads to the app beside the first server, names the others, and is read as it was made', () => {
  const signaling = ['wss://example.org/loom/signal', 'wss://b.example/signal'];
  expect(beforeSecret(signaling)).toBe('https://example.org/loom/s?via=wss://b.example/signal');
  expect(serversOf(linkOf(encodeLinkFragment(secret), signaling))).toEqual(signaling);
  expect(invitationOf(linkOf(encodeLinkFragment(secret), signaling)).secret).toEqual(secret);
});

test('a link takes only the location from a server address, and a fragment alone names no server', () => {
  expect(beforeSecret(['ws://a:81/signal?token=1', 'ws://b/signal?token=2'])).toBe('http://a:81/s');
  expect(beforeSecret(['ws://a/some/where'])).toBe('http://a/s');
  expect(serversOf(linkOf(encodeLinkFragment(secret), []))).toEqual([]);
});

test('a backup vault’s link is refused as not a space link, rather than as a newer version', () => {
  const keep = encodeKeepFragment({ key: secret, owner: secret });
  expect(() => invitationOf(`#${keep}`)).toThrow(expect.objectContaining({ reason: 'link' }));
});
