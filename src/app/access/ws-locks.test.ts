/** Removing, links and notices, as people see them. */
import type { LitElement } from 'lit';
import { beforeEach, describe, expect, test } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import type { Candidate, LockInForce, LockState } from '../../space/access/api.ts';
import { noticeEntryIds } from '../../base/ids.ts';
import { readCatalogue } from '../../workspace/model/catalogue.ts';
import { setRestored } from '../session/restored.ts';
import { showSpace } from '../shell.ts';
import { accessibilityFaults, faultsInTheme } from '../testing/axe.ts';
import type { PlainAccess } from '../testing/plain-access.ts';
import { openSession, type TestSession } from '../testing/session.ts';
import { device, peer, status } from '../testing/plain-status.ts';
import { screenForEach } from '../testing/screen.ts';
import { quietMs } from './staying.ts';
import { notices } from './notice-strings.ts';

const root = screenForEach();
let session: TestSession;
let locks: PlainAccess;

const together = { type: 'together', holding: 4, known: 4, keeping: false, signaling: 'connected' } as const;
const signed = { deviceId: device(1), name: 'Ana', wallMs: Date.now() };
const lockOf = (writers: readonly number[], lacking: readonly number[] = []): LockInForce => ({
  ...signed,
  devices: writers.map(n => ({ deviceId: device(n), hasLock: !lacking.includes(n) })),
  keepsLink: false,
  isSeveral: false,
});
const anas: Partial<LockState> = { isFounder: false, founder: device(1) };

beforeEach(async () => {
  session = await openSession('# Plan');
  locks = session.plainAccess;
  localStorage.removeItem(`peerloom-lock-${session.spaceId}`);
  localStorage.removeItem(`peerloom-offer-${session.spaceId}`);
  setRestored(session.spaceId, false);
  session.show(status(together, { peers: [peer(1), peer(2), peer(3)] }), ['Ana', 'Bo', 'Eli']);
  const nowMs = Date.now();
  session.metBefore.set(device(5), { profile: { name: 'Dee', colour: 5 }, metMs: nowMs - 2 * quietMs });
  locks.others = [1, 2, 3, 4, 5].map(n => ({
    deviceId: device(n),
    firstMs: nowMs - 3 * quietMs,
    lastMs: n === 5 ? nowMs - 2 * quietMs : nowMs,
    invitedBy: n === 4 ? device(3) : undefined,
    link: n === 4 ? { deviceId: device(3), wallMs: nowMs } : undefined,
    wasKept: false,
    lastEdit: n === 2 ? { documentId: session.firstPage, wallMs: nowMs, text: '<b>cake</b>' } : undefined,
  }));
});

const button = (name: string) => page.getByRole('button', { name, exact: true });
const people = () => page.getByRole('region', { name: 'People' });
const notice = () => page.getByRole('region', { name: 'Access to this space' });
const link = () => page.getByRole('textbox', { name: 'Invitation link' });
const box = (name: RegExp) => page.getByRole('checkbox', { name });
const undecided = (name: string) => page.getByRole('radiogroup', { name });
const choose = (name: string, what: 'Stays' | 'Remove') =>
  undecided(name).getByRole('radio', { name: what }).click();
const unmet = 'A device you haven’t met';
async function leaveOutTheDoubtful(): Promise<void> {
  for (const name of [unmet, 'Dee']) await choose(name, 'Remove');
}
const open = (): void => showSpace(root(), session);
function reload(): void {
  const old = root().firstElementChild;
  const again = document.createElement('ws-space');
  again.session = session;
  old?.replaceWith(again);
}
async function remove(name: string): Promise<void> {
  await people()
    .getByRole('button', { name: `${name}: more` })
    .click();
  await page.getByRole('menuitem', { name: 'Remove…' }).click();
}
async function shareReading(): Promise<void> {
  await button('Share').click();
  await page.getByRole('radio', { name: 'Can read' }).click();
}
const stays = () => locks.made.map(({ stay }) => stay.map(id => parseInt(id, 16)).sort());

describe.each(['light', 'dark'])('accessibility, %s', scheme => {
  test(
    'of a proposed access list, of the choice of devices that stay, and of Share',
    { tags: 'slow' },
    async () => {
      document.documentElement.style.setProperty('color-scheme', scheme);
      locks.show({ lock: lockOf([0, 1, 2, 3], [2]), offer: { ...signed, devices: [device(0), device(1)] } });
      open();
      await expect.element(notice()).toBeVisible();
      expect(await faultsInTheme(scheme)).toEqual([]);
      await remove('Eli');
      await expect.element(box(/^Eli/)).toBeVisible();
      expect(await faultsInTheme(scheme)).toEqual([]);
      await button('Cancel').click();
      await shareReading();
      await page.getByText('Options').click();
      await page.getByText('Manage links').click();
      expect(await faultsInTheme(scheme)).toEqual([]);
    },
  );
});

test(
  'by keys: the dialog is read from its top, and Escape returns to the menu',
  { tags: 'rest' },
  async () => {
    open();
    await remove('Eli');
    await expect.element(box(/^Eli/)).toBeVisible();
    await userEvent.keyboard('{Tab}{Tab} ');
    await expect.element(undecided(unmet).getByRole('radio', { name: 'Stays' })).toBeChecked();
    await userEvent.keyboard('{Escape}');
    await expect.poll(() => button('Eli: more').element().matches(':focus')).toBe(true);
    expect(locks.made).toEqual([]);
  },
);

describe('removing a device', () => {
  test(
    'excludes the removed device, and requires a choice for devices never met or long absent',
    { tags: 'rest' },
    async () => {
      open();
      await remove('Eli');
      await expect
        .element(undecided(unmet))
        .toMatchTextContent(/Came .* by Eli’s link · never online with you/);
      await expect.element(undecided('Dee')).toMatchTextContent('over 90 days');
      await expect
        .element(box(/^Bo .* by the first link.*Last wrote “<b>cake<\/b>” in “Plan”/))
        .toBeChecked();
      await expect.element(page.getByText('3 of 6 devices stay · choose for 2')).toBeVisible();
      await expect.element(button('Remove Eli')).toBeDisabled();
      await leaveOutTheDoubtful();
      await box(/^Eli/).click();
      await expect.element(button('Remove Eli')).toBeDisabled();
      await box(/^Eli/).click();
      await button('Remove Eli').click();
      await expect.poll(stays).toEqual([[1, 2]]);
      expect(locks.made[0]).toMatchObject({ name: 'Yoko', keepsLink: false, leave: [3, 4, 5].map(device) });
    },
  );

  test(
    'names a device from the log, and lists one that joins meanwhile without a default',
    { tags: 'rest' },
    async () => {
      locks.others = locks.others.filter(({ deviceId }) => deviceId < device(4));
      const [ana] = locks.others as [Candidate];
      locks.others = [...locks.others, { ...ana, deviceId: device(6) }];
      session.logged.names.set(device(6), { name: 'Cy', isAlwaysOn: false, wallMs: 0 });
      open();
      await remove('Eli');
      await expect.element(box(/^Cy/)).toBeChecked();
      locks.others = [...locks.others, { ...ana, deviceId: device(7) }];
      session.logged.names.set(device(7), { name: 'Fay', isAlwaysOn: false, wallMs: 0 });
      session.show(session.status(), ['Ana', 'Bo', 'Eli']);
      await expect.element(undecided('Fay')).toMatchTextContent('Joined just now.');
      await expect.element(button('Remove Eli')).toBeDisabled();
      await choose('Fay', 'Stays');
      await button('Remove Eli').click();
      await expect.poll(stays).toEqual([[1, 2, 6, 7]]);
    },
  );

  test('follows marking it as lost, and keeps its owner’s other devices', { tags: 'rest' }, async () => {
    (await session.group.loadPersons()).ours = [device(0), device(3), device(2)];
    open();
    await button('Eli: more').click();
    await page.getByRole('menuitem', { name: 'This device is lost…' }).click();
    await button('Mark it as lost').click();
    await leaveOutTheDoubtful();
    await button('Remove the device').click();
    await expect.poll(stays).toEqual([[1, 2]]);
  });

  test('also removes its owner’s other devices', { tags: 'rest' }, async () => {
    (await session.group.loadPersons()).theirs = [[device(3), device(2)]];
    open();
    await remove('Eli');
    await leaveOutTheDoubtful();
    await button('Remove Eli').click();
    await expect.poll(stays).toEqual([[1]]);
  });

  test('says why it was refused, and can be tried again', { tags: 'rest' }, async () => {
    locks.refusal = 'not-kept';
    open();
    await remove('Eli');
    await leaveOutTheDoubtful();
    await button('Remove Eli').click();
    await expect.element(page.getByRole('alert')).toMatchTextContent('nothing was changed');
    locks.refusal = undefined;
    await button('Remove Eli').click();
    await expect.poll(stays).toHaveLength(1);
  });

  test(
    'is reserved for the founder; others can propose a takeover without the founder’s device',
    { tags: 'rest' },
    async () => {
      locks.show(anas);
      open();
      await remove('Eli');
      await expect.element(page.getByRole('dialog', { name: 'Only Ana can do this' })).toBeVisible();
      await button('Take over this space…').click();
      await leaveOutTheDoubtful();
      await button('Ask the others to agree').click();
      await expect.poll(stays).toEqual([[2]]);
    },
  );

  test('is only a proposal in an old space without a founder', { tags: 'rest' }, async () => {
    locks.show({ isFounder: false, founder: undefined });
    open();
    await remove('Eli');
    await button('Take over this space…').click();
    await leaveOutTheDoubtful();
    await button('Ask the others to agree').click();
    await expect.poll(stays).toEqual([[1, 2]]);
  });

  test('lists no note that version 1.5 has stored at a key rotation', () => {
    session.catalogue.transact(document =>
      document.map('documents').map(noticeEntryIds[0]!).set('kind', 'lock'),
    );
    const { document } = session.catalogue;
    const { documents, removed } = readCatalogue(document, session.firstPage);
    expect([...documents, ...removed].map(({ documentId }) => documentId)).toEqual([session.firstPage]);
  });
});

describe('People', () => {
  test('says who lacks the new access list, until all have it', async () => {
    locks.show({ lock: lockOf([0, 1, 2, 3], [2]) });
    open();
    await expect
      .element(people().getByText('3 of 4 devices have the change of access. Missing: Bo.'))
      .toBeVisible();
    locks.show({ lock: lockOf([0, 1, 2, 3]) });
    await expect.element(people().getByText('change of access')).not.toBeInTheDocument();
  });

  test('says that an always-on copy needs a new link after a proposed access list, unless it has had one', async () => {
    const devices = [{ deviceId: device(6), replicaIds: [], lacks: undefined, isCatchingUp: false }];
    session.show({ ...status(together, { peers: [peer(1)] }), devices }, ['Ana']);
    session.logged.names.set(device(6), { name: 'Pi', isAlwaysOn: true, wallMs: 0 });
    locks.show({ lock: { ...lockOf([0, 1, 6], [6]), offeredMs: 5 } });
    open();
    await expect.element(people().getByText('Needs a new link', { exact: true })).toBeVisible();
    await expect.element(people().getByText(/^Pi needs a new link.*restart Peerloom there/)).toBeVisible();
    session.logged.rekeyedMs.set(device(6), 6);
    locks.show({});
    await expect.element(people().getByText('Not seen yet')).toBeVisible();
  });

  test('shows a device that the access list does not list as reading, not as behind', async () => {
    session.show(status(together, { peers: [peer(1), peer(2, { behind: 9, state: 'silent' })] }), [
      'Ana',
      'Bo',
    ]);
    locks.show({ lock: lockOf([0, 1]) });
    open();
    await expect.element(people().getByText('Reading', { exact: true })).toBeVisible();
    await expect.element(people().getByText('behind')).not.toBeInTheDocument();
  });
});

describe('Share', () => {
  test('Options stay open if the dialog is drawn again at the moment of the press', async () => {
    open();
    await button('Share').click();
    const options = page.getByText('Options');
    await expect.element(options).toBeVisible();
    const details = options.element().closest('details')!;
    const share = (details.getRootNode() as ShadowRoot).host as LitElement;
    details.querySelector('summary')!.click();
    share.requestUpdate();
    await share.updateComplete;
    expect(details.open).toBe(true);
  });

  test('begins with the editing link each time', { tags: 'rest' }, async () => {
    locks.show({ lock: lockOf([0, 1, 2, 3]) });
    open();
    await shareReading();
    await expect.element(link()).toHaveValue(locks.readingLink);
    await page.getByText('Options').click();
    await expect.element(page.getByText('They can’t change anything.')).toBeVisible();
    await userEvent.keyboard('{Escape}');
    await button('Share').click();
    await expect.element(link()).toHaveValue(session.link);
    await expect.element(page.getByRole('radio', { name: 'Can edit' })).toBeChecked();
  });

  test('turns reading links on with everybody staying, and then shows one', { tags: 'rest' }, async () => {
    open();
    await shareReading();
    await expect.element(link()).not.toBeInTheDocument();
    await button('Turn on reading links').click();
    await expect.poll(stays).toEqual([[1, 2, 3, 4, 5]]);
    expect(locks.made[0]?.keepsLink).toBe(true);
    locks.show({ isMoving: false, lock: { ...lockOf([0, 1, 2, 3]), keepsLink: true } });
    await expect.element(link()).toHaveValue(locks.readingLink);
  });

  test('makes no editing link until that is chosen', { tags: 'rest' }, async () => {
    locks.show({ lock: lockOf([0, 1, 2, 3]), hasEditLink: false });
    open();
    await button('Share').click();
    await expect.element(page.getByText('Choose what the link allows.')).toBeVisible();
    await expect.element(link()).not.toBeInTheDocument();
    await page.getByRole('radio', { name: 'Can read' }).click();
    await expect.element(link()).toHaveValue(locks.readingLink);
    expect(locks.state.hasEditLink).toBe(false);
    await page.getByRole('radio', { name: 'Can edit' }).click();
    await expect.element(link()).toHaveValue(session.link);
  });

  test('says whom to ask for reading links', { tags: 'rest' }, async () => {
    locks.show(anas);
    open();
    await shareReading();
    await expect.element(page.getByText('Ask Ana to choose')).toBeVisible();
    await expect.element(link()).not.toBeInTheDocument();
  });

  test(
    'lists the links, and makes a new one once the person has chosen who stays',
    { tags: 'rest' },
    async () => {
      const links = [{ deviceId: device(1), wallMs: Date.now(), entered: [device(2), device(4)] }];
      locks.show({ lock: lockOf([0, 1, 2, 3]), links });
      open();
      await button('Share').click();
      await page.getByText('Options').click();
      await page.getByText('Manage links').click();
      await expect.element(page.getByText('used by Bo and a device you haven’t met')).toBeVisible();
      await button('Make a new link…').click();
      await expect.element(box(/^A device you haven’t met/)).not.toBeChecked();
      await expect.element(button('Make a new link')).toBeDisabled();
      await choose('Eli', 'Remove');
      await button('I know all 3: they stay').click();
      await button('Make a new link').click();
      await expect.poll(stays).toEqual([[1, 2, 5]]);
    },
  );

  test('says why it cannot list the devices for a new link, until it can', { tags: 'rest' }, async () => {
    locks.show({ lock: lockOf([0, 1, 2, 3]) });
    locks.candidates = () =>
      Promise.reject(Object.assign(new Error('unreadable'), { isHistoryAwaited: true }));
    open();
    await button('Share').click();
    await page.getByText('Options').click();
    await page.getByText('Manage links').click();
    await button('Make a new link…').click();
    const cause = page.getByText('this device is still waiting for the history');
    await expect.element(cause).toBeVisible();
    locks.candidates = () => Promise.resolve(locks.others);
    session.show(status(together, { peers: [peer(1)] }), ['Ana']);
    await expect.element(cause).not.toBeInTheDocument();
  });

  test('says why it cannot turn on reading links', { tags: 'rest' }, async () => {
    locks.candidates = () =>
      Promise.reject(Object.assign(new Error('unreadable'), { isHistoryAwaited: true }));
    open();
    await shareReading();
    await button('Turn on reading links').click();
    await expect.element(page.getByText('this device is still waiting for the history')).toBeVisible();
  });

  test('gives no link while there are two access lists', { tags: 'rest' }, async () => {
    locks.show({ lock: { ...lockOf([0, 1, 2, 3]), isSeveral: true } });
    open();
    await button('Share').click();
    await expect.element(button('Make a new link…')).toBeVisible();
    await expect.element(link()).not.toBeInTheDocument();
  });
});

describe('notices', () => {
  test(
    'a new access list shows a notice until it is dismissed, naming whom it removed',
    { tags: 'rest' },
    async () => {
      locks.show({ lock: lockOf([0, 1, 2, 3]) });
      open();
      await expect.element(notice()).toMatchTextContent('Ana removed Dee.');
      await notice().getByRole('button', { name: 'Close' }).click();
      reload();
      await expect.element(people()).toBeVisible();
      await expect.element(notice()).not.toBeInTheDocument();
      session.metBefore.set(device(3), { profile: { name: 'Eli', colour: 3 }, metMs: 0 });
      session.show(status(together, { peers: [peer(1), peer(2)] }), ['Ana', 'Bo']);
      locks.show({ lock: { ...lockOf([0, 1, 2]), wallMs: signed.wallMs + 1 } });
      await expect.element(notice()).toMatchTextContent('Ana removed Eli.');
    },
  );

  test(
    'a proposed access list names who stays and who does not, as text, and can be answered',
    { tags: 'rest' },
    async () => {
      const name = '<b>Ana</b>';
      locks.show({ offer: { ...signed, name, devices: [0, 1, 2].map(device) } });
      open();
      await expect
        .element(notice())
        .toMatchTextContent(`${name} wants to take over as admin and remove Eli.`);
      await notice().getByText('Details').click();
      await expect.element(page.getByText('Staying: Ana, Bo, you.')).toBeVisible();
      await button(`Make ${name} the admin`).click();
      await expect.element(notice()).not.toBeInTheDocument();
      expect(locks.answers).toEqual([true]);
    },
  );

  test.for([
    [2, 'Keep access as it is'],
    [8, 'Make Dee'],
  ] as const)(
    '[WHO10] if the admin wrote %i days ago, the main button of a takeover is "%s"',
    async ([days, main]) => {
      locks.others = locks.others.map(one => ({ ...one, lastMs: Date.now() - days * 86_400_000 }));
      session.logged.allNames.set(device(3), new Set(['Eli', 'Dee']));
      const offer = { ...signed, deviceId: device(3), name: 'Dee', devices: [0, 1, 2, 3].map(device) };
      locks.show({ isFounder: false, founder: device(5), offer });
      open();
      await expect
        .element(notice())
        .toMatchTextContent(/earlier Eli\) wants to take over.*admin, Dee, who was last active/);
      await expect.element(notice().getByRole('button', { name: main })).toHaveClass('primary');
    },
  );

  test('the buttons of a reported loss name every device that would go', { tags: 'rest' }, async () => {
    const lost = [{ deviceId: device(6), kind: 'phone', isOwn: true }] as const;
    locks.show({ offer: { ...signed, isByAdmin: true, lost, devices: [0, 1, 2].map(device) } });
    open();
    await expect.element(button('Remove Ana’s phone and Eli')).toBeVisible();
    await button('Keep Ana’s phone and Eli').click();
    await expect.poll(() => locks.answers).toEqual([false]);
  });

  test.each(Object.entries(notices))('%s has two short sentences outside its details', (name, textOf) => {
    const facts = ['changed', 'erased'].includes(name) ? ['Ana', 'unconfirmed', ['Bo']] : ['Ana', 0, 'Bo'];
    for (const sentence of Reflect.apply(textOf, undefined, facts).slice(0, 2)) {
      expect(sentence).toMatch(/^[^.?!]+\.$/);
      expect(sentence.length).toBeLessThan(90);
    }
  });

  test('the summary names those who were never met, and counts the devices of one name', async () => {
    for (const n of [6, 7]) session.logged.names.set(device(n), { name: 'Cy', isAlwaysOn: false, wallMs: 0 });
    locks.show({ lock: lockOf([0, 1, 2, 3]), removed: [6, 7, 8].map(device) });
    open();
    await expect
      .element(notice())
      .toMatchTextContent('No longer in it: Dee, Cy (2 devices) and a device you haven’t met.');
  });

  test('a removed device is distinguished from one of the same name that stays', async () => {
    session.logged.names.set(device(6), { name: 'Ana', isAlwaysOn: false, wallMs: 0 });
    locks.show({ lock: lockOf([0, 1, 2, 3]), removed: [device(6)] });
    open();
    await expect.element(notice()).toMatchTextContent(/removed Ana’s device \w{4} and Dee\./);
  });

  test(
    'a proposed access list without this device shows a notice; once others accept it, the user has to decide',
    { tags: 'rest' },
    async () => {
      locks.show({ ...anas, leftBehind: { ...signed, acceptedBy: undefined } });
      open();
      await expect
        .element(notice())
        .toMatchTextContent('Ana continued without this device today. Your changes no longer reach Ana');
      await notice().getByRole('button', { name: 'Close' }).click();
      await expect.element(notice()).not.toBeInTheDocument();
      locks.show({ leftBehind: { ...signed, acceptedBy: device(2) } });
      await expect.element(notice()).toMatchTextContent(/and Bo agreed.*confirms no bookings/);
      expect(await accessibilityFaults()).toEqual([]);
      await button('Keep a separate space').click();
      await expect.element(notice()).not.toBeInTheDocument();
    },
  );

  test('[LOCK42] a split between two access lists is shown until it is closed', async () => {
    locks.show({ split: signed });
    open();
    await expect.element(notice()).toMatchTextContent(/split in two.*open its link.*called Ana/);
    await notice().getByRole('button', { name: 'Close' }).click();
    await expect.element(notice()).not.toBeInTheDocument();
  });

  test('a device that was left out keeps its page, and waits once a new link is opened', async () => {
    locks.show({ leftOut: signed });
    open();
    await expect.element(notice()).toMatchTextContent('ask Ana for a new link');
    await expect.element(page.getByRole('textbox', { name: 'Page' })).toBeVisible();
    locks.show({ isInvited: true });
    await expect.element(notice()).toMatchTextContent('Waiting for someone to answer the new link.');
  });

  describe.each(['somebody', 'nobody'])('a restored device that has met %s', met => {
    test.each([
      ['before', -60_000, 'This is an older copy'],
      ['after', 60_000, 'This device is no longer in the space'],
    ])('is left out by an access list from %s the restore', async (_, offsetMs, text) => {
      if (met === 'nobody') session.metBefore.clear();
      session.group.wasRestored = true;
      setRestored(session.spaceId, true);
      locks.show({ leftOut: { ...signed, wallMs: Date.now() + offsetMs } });
      open();
      await expect.element(notice()).toMatchTextContent(text);
    });
  });

  test('an older copy can continue before the page has joined the Raft group', async () => {
    setRestored(session.spaceId, true);
    const founder = 'f0'.repeat(16) as never;
    locks.show({ founder, isFounder: false, leftOut: { ...signed, wallMs: Date.now() - 60_000 } });
    open();
    await page.getByRole('button', { name: 'Take over this space…' }).click();
    await expect.element(page.getByRole('button', { name: 'Ask the others to agree' })).toBeVisible();
  });

  test('a joining device with an old link is told so in place of the page', { tags: 'rest' }, async () => {
    session = await openSession();
    session.invitedWhen = 'now';
    open();
    await expect.element(page.getByRole('textbox', { name: 'Page' })).toBeVisible();
    session.plainAccess.show({ leftOut: signed });
    await expect.element(page.getByRole('heading', { name: 'This link no longer works' })).toBeVisible();
    await expect.element(page.getByText('Ask Ana, or')).toBeVisible();
    await expect.element(notice()).not.toBeInTheDocument();
    expect(await accessibilityFaults()).toEqual([]);
  });
});

test('[READER7] Share asks for a reading link at each choice and copy, and at no render', async () => {
  locks.show({ lock: lockOf([1, 2]) });
  open();
  await shareReading();
  await expect.element(page.getByRole('textbox', { name: 'Invitation link' })).toHaveValue(locks.readingLink);
  locks.show({ removed: [] });
  await page.getByText('Options').click();
  expect(locks.readingLinkCount).toBe(1);
  await button('Copy link').click();
  await expect.poll(() => locks.readingLinkCount).toBe(2);
});

describe('admins are asked for a new link', () => {
  test('in Share, if a reading link would open the history', async () => {
    locks.show({ lock: { ...lockOf([1, 2]), showsHistory: true } });
    open();
    await shareReading();
    await page.getByRole('dialog').getByRole('button', { name: 'Make a new link…' }).click();
    await expect.element(page.getByText('Make a new link?')).toBeVisible();
    expect(locks.made).toEqual([]);
  });

  test('until there is one, after somebody has replaced a recovery code', async () => {
    locks.show({ replacedCodes: [device(2)] });
    open();
    await expect.element(notice()).toMatchTextContent('has replaced their recovery code');
    await notice().getByRole('button', { name: 'Make a new link…' }).click();
    await expect.element(page.getByText('Make a new link?')).toBeVisible();
  });

  test('once, if reading links from an earlier version open the history', async () => {
    localStorage.removeItem(`peerloom/closed/${session.spaceId}/history`);
    locks.show({ lock: { ...lockOf([1, 2]), showsHistory: true } });
    open();
    // The change of access comes first.
    await notice().getByRole('button', { name: 'Close' }).click();
    await expect.element(notice()).toMatchTextContent('also open what was deleted');
    await notice().getByRole('button', { name: 'Close' }).click();
    reload();
    await expect.element(page.getByRole('button', { name: 'Share' })).toBeVisible();
    await expect.element(page.getByText('also open what was deleted')).not.toBeInTheDocument();
  });
});
