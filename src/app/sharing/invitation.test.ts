import { afterEach, beforeEach, expect, test } from 'vitest';
import { hideInvitation, invitationHere, serversInvitedTo } from './invitation.ts';

const start = location.pathname + location.search;
beforeEach(() => history.pushState(null, '', start));
afterEach(() => history.replaceState(null, '', start));

const at = (address: string) => {
  history.pushState(null, '', address);
  return invitationHere(location);
};

test.each([
  ['/s#AQEabc', 'AQEabc'],
  ['/#AQEabc', 'AQEabc'],
  // The way programs cut links out of a text.
  ['/s#AQEabc.', 'AQEabc'],
  ['/s#AQEabc)', 'AQEabc'],
  ['/s#AQEabc%20', 'AQEabc'],
  ['/s', ''],
  ['/s#', ''],
  ['/s/', ''],
  // To static files.
  ['/?via=wss://a.example/signal#AQEabc', 'AQEabc'],
  ['/?via=wss://a.example/signal', ''],
  ['/?from=chat', undefined],
  ['/', undefined],
  ['/settings', undefined],
  ['/s#/0123', undefined],
])('%s was opened with %j', (address, invitation) => {
  expect(at(address)).toBe(invitation);
});

test('it leaves the address, stays in its own entry, and of two each has its own', async () => {
  const back = () =>
    new Promise(resolve => {
      addEventListener('popstate', resolve, { once: true });
      history.back();
    });
  for (const invitation of ['first', 'second']) {
    history.pushState(null, '', `/s#${invitation}`);
    hideInvitation(invitation);
    expect(location.href).toBe(`${location.origin}/`);
  }
  expect(invitationHere(location)).toBe('second');
  await back();
  expect(invitationHere(location)).toBe('first');
});

test('the servers that it names leave the address with it, and stay in its entry', () => {
  history.pushState(null, '', '/s?via=wss://a.example/signal&via=nonsense#AQEabc');
  hideInvitation('AQEabc');
  expect(location.href).toBe(`${location.origin}/`);
  expect(serversInvitedTo()).toEqual(['wss://a.example/signal']);
});

test('what another page has left in the entry is no invitation', () => {
  for (const state of ['text', 5, { invitation: 7 }]) {
    history.replaceState(state, '', '/');
    expect(invitationHere(location)).toBeUndefined();
  }
});
