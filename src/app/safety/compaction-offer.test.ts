import { afterEach, expect, test, vi } from 'vitest';
import type { SpaceId } from '../../base/ids.ts';
import type { MailboxStatus } from '../../space/mailbox/mailbox.ts';
import { mailboxStrings } from '../mailbox/strings.ts';
import type { MailboxSession } from '../session/mailbox-session.ts';
import type { StorageSession } from '../session/storage-session.ts';
import { watchCompaction } from './compaction-offer.ts';
import './ws-compaction-offer.ts';

afterEach(() => void vi.useRealTimers());

test('a full mailbox offers compacting to a founder who has declined it before', async () => {
  const spaceId = 'c'.repeat(32) as SpaceId;
  const answeredKey = `peerloom/compaction-offered/${spaceId}`;
  localStorage.setItem(answeredKey, '');
  const frame = document.body.appendChild(document.createElement('div'));
  const notices = frame.attachShadow({ mode: 'open' }).appendChild(document.createElement('div'));
  notices.className = 'notices';
  const compact = vi.fn(() => Promise.resolve());
  const storage: Partial<StorageSession> = {
    compaction: () => ({ mayCompact: true, signatureBytes: 70_000, compact }),
  };
  const status: { failure?: string } = {};
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  watchCompaction(
    { spaceId, storage: storage as StorageSession, mailbox: { status } as MailboxSession },
    notices,
  );
  await vi.runOnlyPendingTimersAsync();
  expect([notices.children.length, vi.getTimerCount()]).toEqual([0, 1]);
  status.failure = 'mailbox-full';
  await vi.runOnlyPendingTimersAsync();
  vi.useRealTimers();
  const offer = () => notices.firstElementChild?.shadowRoot;
  await expect.poll(() => offer()?.textContent).toContain('used up its room on the server');
  offer()?.querySelector<HTMLElement>('.primary')?.click();
  await expect.poll(() => localStorage.getItem(answeredKey)).toBe('full');
  expect(compact).toHaveBeenCalledOnce();
  frame.remove();
  localStorage.removeItem(answeredKey);
});

test('a full mailbox names its limit if the host has, and compacting if that saves room', () => {
  const full = { isOn: true, failure: 'mailbox-full', filesLeftOut: [] } as unknown as MailboxStatus;
  expect(mailboxStrings(full, false).rest).not.toMatch(/The limit is|compact/);
  expect(mailboxStrings({ ...full, bytesMax: 32e6, isCompactable: true }, false).rest).toMatch(
    /The limit is 32 MB\. .* compact/,
  );
});
