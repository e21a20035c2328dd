/** What a newcomer's screen says, one thing at a time. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { tell } from '../../ui/tell.ts';
import { offerCode } from '../safety/code-offer.ts';
import { noticeBeside } from '../safety/ws-notice.ts';
import { showSpace } from '../shell.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { device, peer, status } from '../testing/plain-status.ts';
import { screenForEach } from '../testing/screen.ts';
import { goodNewsMs } from './expiry-controller.ts';
import { markNews } from '../session/space-news.ts';
import type { SpaceId } from '../../base/ids.ts';

const root = screenForEach();
let session: TestSession;

const together = { type: 'together', holding: 2, known: 2, keeping: false, signaling: 'connected' } as const;
const editor = page.getByRole('textbox', { name: 'Page' });
const button = (name: string) => page.getByRole('button', { name, exact: true });
const space = () => root().querySelector('ws-space')!;
const shows = (text: string) => expect.element(page.getByText(text)).toBeVisible();
const holdsBack = (text: string) => expect.element(page.getByText(text)).not.toBeVisible();
const ignore = (): void => undefined;

async function open(): Promise<void> {
  showSpace(root(), session);
  await expect.element(editor).toBeVisible();
}
function merge(): void {
  session.merged = { mine: 1, theirs: 1, others: 0, partitionedMs: 0, joinedMs: 60_000, beads: [] };
  session.show(status(together, { peers: [peer(1)] }), ['Ana']);
}

beforeEach(async () => {
  session = await openSession('Plan\nSupper');
});
afterEach(() => {
  vi.restoreAllMocks();
  localStorage.removeItem(`peerloom/closed/${session.spaceId}/admin`);
  localStorage.removeItem(`peerloom-lock-${session.spaceId}`);
});

test('a tip waits for news, and then gets its turn', async () => {
  session.plainAccess.show({ isFounder: false, founder: device(1), admins: [session.deviceId] });
  await open();
  offerCode(space().topbar, ignore);
  await shows('You’re now an admin');
  await holdsBack('What if you lose');
  await button('Close').click();
  await shows('What if you lose');
});

test('a full disk, an admin’s offer and a lost device never wait', { tags: 'rest' }, async () => {
  session.plainAccess.show({ isFounder: false, founder: device(1), admins: [session.deviceId] });
  await open();
  offerCode(space().topbar, ignore);
  session.show(status({ type: 'not-kept', reason: 'full', changes: 2 }), []);
  await shows('Free up some space');
  await holdsBack('You’re now an admin');
  session.plainAccess.show({
    offer: { deviceId: device(1), name: 'Ana', wallMs: 1, devices: [device(1)], isByAdmin: true },
  });
  noticeBeside(space().topbar)({
    urgency: 'urgent',
    title: 'Your lost phone',
    about: '',
    yes: 'Remove',
    answered: ignore,
  });
  for (const text of ['until you answer, what', 'Your lost phone', 'Free up some space']) await shows(text);
  await holdsBack('What if you lose');
});

test('an unsent removal comes before older news about access', { tags: 'rest' }, async () => {
  const { deviceId } = session;
  const view = {
    isLockPending: true,
    isAccessListHandedOver: false,
    pill: (said: unknown) => said,
    evidence: {},
  };
  Object.assign(session, { mailbox: { view, status: view } });
  session.plainAccess.show({
    lock: { deviceId, name: 'Yoko', wallMs: 2, devices: [], keepsLink: false, isSeveral: false },
    removed: [device(2)],
    leftBehind: { deviceId: device(1), name: 'Ana', wallMs: 1, acceptedBy: undefined },
  });
  session.show(status(together, { takenBack: 1 }), []);
  await open();
  await shows('The server hasn’t confirmed this yet');
  await holdsBack('This device had lost');
});

test('“Back online” expires, and Review is then in the sidebar', { tags: 'rest' }, async () => {
  const timers = vi.spyOn(window, 'setTimeout');
  await open();
  merge();
  await shows('are merged');
  for (const [expire, ms] of timers.mock.calls) if (ms === goodNewsMs) expire();
  await expect.element(page.getByText('are merged')).not.toBeInTheDocument();
  await button('Review').click();
  await button('Back to the page').click();
  await expect.element(button('Review')).not.toBeInTheDocument();
});

test('on a phone, no message covers the line being typed', { tags: 'slow' }, async () => {
  await page.viewport(390, 420);
  await open();
  await editor.click();
  const staysClear = async (text: string): Promise<void> => {
    await shows(text);
    const covers = (): boolean => {
      const message = page.getByText(text).element().getBoundingClientRect();
      const view = space().page!.view!;
      const line = view.coordsAtPos(view.state.selection.main.head)!;
      return message.top < line.bottom && line.top < message.bottom;
    };
    for (let line = 0; line < 8; line++) {
      await userEvent.keyboard('{Enter}a');
      await expect.poll(covers).toBe(false);
    }
  };
  merge();
  await staysClear('are merged');
  tell(space(), 'remark-made', 'Too large.');
  await expect.element(page.getByText('are merged')).not.toBeInTheDocument();
  await staysClear('Too large.');
});

test('a short first line is a title, to write and to read', { tags: 'rest' }, async () => {
  await open();
  const size = () => getComputedStyle(editor.element().firstElementChild!).fontSize;
  await expect.poll(size).toBe('32px');
  await button('Read').click();
  await expect
    .element(page.getByRole('article').getByText('Plan', { exact: true }))
    .toHaveStyle('font-size: 32px');
  await userEvent.keyboard('{Escape}');
  await expect.element(editor).toBeVisible();
  for (const text of ['- Bread', 'Long prose. '.repeat(6)]) {
    const view = space().page!.view!;
    view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text } });
    await expect.poll(size).toBe('17px');
  }
});

test(
  'Help is in the sidebar, and Settings asks for a name and recommends one step',
  { tags: 'rest' },
  async () => {
    session.setProfile({ name: 'Guest 905', colour: 1 });
    await open();
    await expect
      .element(page.getByRole('link', { name: 'Help' }))
      .toHaveAttribute('href', expect.stringMatching(/guide\.html$/));
    await page.getByRole('link', { name: 'Settings' }).click();
    const name = page.getByRole('textbox', { name: 'Name', exact: true });
    await expect.element(name).toHaveValue('');
    await userEvent.type(name, 'A{Escape}');
    expect(session.profile().name).toMatch(/^Member \d+$/);
    await shows('Next step: put this space on a second device');
    await expect.element(page.getByText('(vault)')).not.toBeVisible();
  },
);

test('a notice says that the server slows changes, for as long as it does', { tags: 'rest' }, async () => {
  let isSlowed = true;
  Object.assign(session, { isSlowed: () => isSlowed });
  await open();
  await shows('Changes take longer right now.');
  isSlowed = false;
  await expect.element(page.getByText('Changes take longer right now.')).not.toBeInTheDocument();
});

test('the sidebar lists the other spaces that are in use, and marks their news', async () => {
  const [own] = await session.spaceList.spaces();
  const other = { ...own!, isOpen: false, documents: 1, spaceId: 'ab' as SpaceId, href: '#committee' };
  const blank = { ...other, spaceId: 'cd' as SpaceId, name: 'Untitled' };
  vi.spyOn(session.spaceList, 'spaces').mockResolvedValue([own!, { ...other, name: 'Committee' }, blank]);
  await open();
  const link = page.getByRole('navigation', { name: 'Your other spaces' }).getByRole('link');
  await expect.element(link).toHaveAttribute('href', '#committee');
  await expect.element(link).not.toHaveAttribute('aria-description');
  markNews(other.spaceId, true);
  await expect.element(link).toHaveAttribute('aria-description', 'New changes');
  markNews(other.spaceId, false);
});
