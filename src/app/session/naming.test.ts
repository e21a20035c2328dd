import { expect, test } from 'vitest';
import { openSession, type TestSession } from '../testing/session.ts';
import { device, peer, status } from '../testing/plain-status.ts';
import { twoDevices } from '../testing/two-devices.ts';
import { directoryOf, selfOf } from '../people/directory.ts';
import { readResult, setClosed } from '../../workspace/model/date-poll.ts';
import { deleterOf, trashNode } from '../../workspace/model/edits.ts';
import { addAnswer, pollTree } from '../../workspace/model/poll.ts';
import { skeletonOf } from './name-skeleton.ts';
import { mayManage, Naming } from './naming.ts';

/** Device 1 is Ms Lind's, and device 2 was called Kim. */
async function inClass(kimsName: string, founder: number | undefined): Promise<TestSession> {
  const session = await openSession();
  const pill = { type: 'together', holding: 3, known: 3, keeping: false, signaling: 'connected' } as const;
  session.show(status(pill, { peers: [peer(1), peer(2)] }), ['Ms Lind', kimsName]);
  session.plainAccess.show({
    isFounder: founder === 0,
    founder: founder === undefined ? undefined : device(founder),
  });
  session.logged.allNames.set(device(2), new Set(['Member 123', 'Kim', kimsName]));
  return session;
}

test.for(['Ms Lind', 'MS. LIND', 'Мs Lіnd', 'Ms\u200b L1nd\u3164', 'Ｍs Línd', 'Ms Lind (teacher)'])(
  '[WHO2] %s is distinguished from the admin',
  async name => {
    const naming = new Naming(await inClass(name, 1));
    expect(naming.label(device(1))).toBe('Ms Lind (admin)');
    expect(naming.label(device(2)).slice(name.length)).toMatch(/^ \(\w{4}, earlier Kim\)$/);
  },
);

test('[WHO2] different names stay different, and a name cannot bring the mark of an admin', async () => {
  const names = ['Ana', 'Anna', 'Иван', 'Инна', '王伟', '王芳', 'राम', 'रमा', '🙂', '🌻'];
  expect(new Set(names.map(skeletonOf)).size).toBe(names.length);
  expect(new Naming(await inClass('Head (admin)', 1)).label(device(2))).toBe('Head (admin) (not an admin)');
});

test('[WHO2] without a clash, members see earlier names only in a takeover', async () => {
  const member = new Naming(await inClass('Noor', 1));
  expect([member.notes(device(1)), member.notes(device(2))]).toEqual([['Admin'], []]);
  expect(member.label(device(2), 'Noor', 'takeover')).toBe('Noor (earlier Kim)');
  expect(new Naming(await inClass('Noor', 0)).notes(device(2))).toEqual(['Earlier called Kim']);
});

test('[WHO9] admins manage the trash, and every writer does where there is none', async () => {
  const sessions = await Promise.all([0, 1, undefined].map(founder => inClass('Kim', founder)));
  expect(sessions.map(mayManage)).toEqual([true, false, true]);
});

test('[WHO1] an edit is by its signer, whoever is stored with it', () => {
  const { ana, bo } = twoDevices();
  const directory = directoryOf(bo);
  bo.valuesOf(bo.firstPage).transact(document => {
    const answer = addAnswer(document, 'Monday');
    trashNode(document.tree(pollTree), answer, selfOf(ana));
    setClosed(selfOf(ana), true, directory, { awaitsGuests: false })(document);
    expect(deleterOf(document.tree(pollTree), answer, directory)).toBe('Bo');
    expect(readResult(document, directory).closedBy).toBe('Bo');
    expect(new Naming(bo).commenter(answer, selfOf(ana))).toBe('Ana (copied here by Bo)');
  });
});

test('[WHO2] the mark of an admin is detected in every language', async () => {
  const catalogues = import.meta.glob<Record<string, { defaultMessage: string }>>('../../../locales/*.json', {
    eager: true,
    import: 'default',
  });
  for (const catalogue of Object.values(catalogues)) {
    const mark = catalogue['naming.inline.admin']?.defaultMessage ?? 'admin';
    expect(new Naming(await inClass(`Head (${mark})`, 1)).label(device(2))).toContain('(not an admin)');
  }
});
