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
])('the invitation in the URL %s is %j', (address, invitation) => {
  expect(at(address)).toBe(invitation);
});

test('an invitation moves from the URL into its history entry, and two entries each keep their own', async () => {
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

test('an invitation’s servers move from the URL into its history entry with it', () => {
  history.pushState(null, '', '/s?via=wss://a.example/signal&via=nonsense#AQEabc');
  hideInvitation('AQEabc');
  expect(location.href).toBe(`${location.origin}/`);
  expect(serversInvitedTo()).toEqual(['wss://a.example/signal']);
});

test('state that another page has left in the history entry is not read as an invitation', () => {
  for (const state of ['text', 5, { invitation: 7 }]) {
    history.replaceState(state, '', '/');
    expect(invitationHere(location)).toBeUndefined();
  }
});
