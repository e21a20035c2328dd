import { render } from 'lit';
import { expect, test } from 'vitest';
import type { RaftGroupView } from '../../../replica/raft-group/view.ts';
import type { RaftGroupSession } from '../../session/raft-group-session.ts';
import type { SpaceSession } from '../../session/space-session.ts';
import { givenUpAfterMs, takeOverFrom } from './take-over.ts';
import { throughMailbox } from './through-mailbox.ts';

function textOf(template: unknown): string {
  const host = document.createElement('div');
  render(template, host);
  return host.textContent;
}

test('a recent decision counts as the Raft leader’s presence, so no takeover is offered', () => {
  const longAgoMs = Date.now() - 2 * givenUpAfterMs;
  const offered = (decidedMs: number | undefined): boolean => {
    const group = { recoverable: () => undefined, isRestored: false, decidedMs } as RaftGroupSession;
    const view = { state: 'member' } as RaftGroupView;
    return textOf(takeOverFrom({ group, mailbox: undefined }, view, longAgoMs)).includes(
      'They’re gone for good',
    );
  };
  expect([undefined, longAgoMs, Date.now() - givenUpAfterMs / 2].map(offered)).toEqual([true, true, false]);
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
