import { render } from 'lit';
import { expect, test } from 'vitest';
import type { RaftGroupView } from '../../../replica/raft-group/view.ts';
import type { RaftGroupSession } from '../../session/raft-group-session.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { takeOverNow, whoTakesOver } from './take-over.ts';
import { throughMailbox } from './through-mailbox.ts';

function textOf(template: unknown): string {
  const host = document.createElement('div');
  render(template, host);
  return host.textContent;
}

test('an editor is told who takes over, and gets no button', () => {
  const sessionOf = (reason: 'not-admin' | 'not-needed') => ({
    group: { recoverable: () => ({ reason }) } as RaftGroupSession,
    mailbox: undefined,
    profile: () => ({ name: 'Bo', colour: 1 }),
    setProfile: () => undefined,
  });
  expect(textOf(whoTakesOver(sessionOf('not-admin')))).toContain('Only an admin');
  expect(textOf(takeOverNow(sessionOf('not-admin')))).not.toContain('Take over…');
  expect(textOf(whoTakesOver(sessionOf('not-needed')))).toBe('');
});

test('a mailbox is no voter: with three, the sheet says that two must still meet', () => {
  const said = (isOn: boolean, voters: number, majority: number): string =>
    textOf(
      throughMailbox(
        { mailbox: { status: { isOn } } } as SpaceSession,
        { voters: { length: voters }, majority } as RaftGroupView,
      ),
    );
  expect(said(true, 3, 2)).toContain('2 of those 3 must still be online at the same time');
  expect(said(true, 1, 1)).toContain('you don’t have to be online at the same time');
  expect(said(false, 3, 2)).toBe('');
});
