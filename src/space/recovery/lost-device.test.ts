/** People with several devices and spaces, one story for each rule. The `year` scenario searches their combinations. */
import { expect, test } from 'vitest';
import { fromHex } from '../../base/bytes.ts';
import { encodeLinkFragment } from '../../base/space-keys.ts';
import { mailboxKeysOf, mailboxNameOf } from '../../services/mailbox/keys.ts';
import type { Put } from '../../services/mailbox/messages.ts';
import { ciphers } from '../../sim/year/device.ts';
import { MemoryBlob } from '../../sim/year/file-store.ts';
import { Browser } from '../../sim/year/people/browser.ts';
import type { VirtualWorld } from '../../sim/year/world.ts';
import { nobleCrypto } from '../../base/crypto.ts';
import { bytesIn } from '../../sync/access/keyring.ts';
import { invitationOf } from '../link.ts';
import { codesAtStake, pairingsOf } from '../access/removal.ts';
import { indexTokenOf, putOf, tokenOf } from './boxes.ts';
import {
  fingerprintOf,
  formatCode,
  mailboxSecretOf,
  newCodeSecret,
  parseCode,
  recoveryCodeOf,
} from './code.ts';
import { lossStateOf } from './lost-device.ts';
import { findSpaces, rendezvousOf } from './recover.ts';
import { openPointer } from './pointer.ts';
import { openBox, encryptBox, type BoxContent } from './encrypted-box.ts';
import { clubOn, found, locksOn, paired, recovered, reported, story, visit } from './stories.testing.ts';

const rest = { tags: 'rest' };

test(
  '[LOCK32] [LOCK33] a recovery code from another device revokes the old one everywhere, and opens an unshared space only once confirmed',
  rest,
  story(async ({ world, ana, code }) => {
    const phone = await paired(world, ana);
    const diary = await found(ana, 'Diary');
    await ana.close();
    const theirs = await phone.makeCode();
    await visit(phone, ana, phone);
    const record = phone.person.record.statements.map(({ text }) => text).join();
    expect(record).toContain(diary.runtime.spaceId);
    expect(record).not.toContain(diary.runtime.locks.shareLink().slice(1));
    expect(await phone.find(theirs)).not.toContain(diary.runtime.spaceId);
    expect(await (await Browser.open(world, 'Finder')).recover(code)).toEqual(['ended', 'ended']);
    ana.person.confirmCode();
    await visit(ana);
    expect(await phone.find(theirs)).toContain(diary.runtime.spaceId);
  }),
);

test(
  '[LOCK32] without server mailboxes, a person’s recovery record travels through a shared space',
  rest,
  story(async ({ world, ana }) => {
    world.host.isDown = true;
    const phone = await paired(world, ana);
    const { key } = await ana.makeCode();
    await phone.openAll();
    await world.sleep(3000);
    expect(phone.person.record.current?.key).toEqual(key);
  }),
);

test(
  '[LOCK32] [LOCK40] a lost device learns nothing new, speaks through no other device, and can be added again',
  { tags: 'slow' },
  story(async ({ world, ana, code }) => {
    const phone = await paired(world, ana);
    const tablet = await paired(world, ana);
    await visit(ana, phone, tablet);
    await ana.person.lose([phone.person.key]);
    const theirs = await phone.makeCode();
    await visit(phone, tablet);
    expect(tablet.person.record.current?.key).toEqual(theirs.key);
    const diary = await found(ana, 'Diary');
    await visit(ana, tablet, phone);
    for (const { person } of [ana, tablet]) expect(person.record.current?.key).toEqual(code.key);
    expect(phone.person.record.spacesOf(ana.person.key)).not.toContain(diary.runtime.spaceId);
    await ana.add(phone);
    await visit(ana, tablet);
    expect(tablet.person.record.lost).toEqual([]);
  }),
);

test(
  '[LOCK34] a recovery code of version 1 keeps its mailbox, and is revoked by `recoveryEnded`',
  rest,
  story(async ({ world, ana, bo, code }) => {
    const old = recoveryCodeOf(ciphers, new Uint8Array(16));
    await bo.person.choose(old);
    await visit(bo);
    expect(world.host.partsOf(mailboxKeysOf(nobleCrypto, fromHex(old.key.place)).name)).toHaveLength(1);
    await recovered(world, old);
    await ana.openAll();
    for (const { key } of [old, code])
      clubOn(ana).catalogue.transact(({ root }) => root.gSet('recoveryEnded').add(key.signingKey));
    expect([old, code].map(({ key }) => locksOn(ana).codes.isEnded(key))).toEqual([true, false]);
  }),
);

test(
  '[LOCK34] [MAIL23] a member cannot register, revoke or redirect another’s recovery code, or fill its index',
  rest,
  story(async ({ ana, bo, code }) => {
    await ana.openAll();
    await ana.remove(clubOn(ana), []);
    await bo.openAll();
    const { codes } = locksOn(bo);
    const { key } = codes.all()[0]!;
    await codes.register(key, [key]);
    expect(codes.all().map(({ device }) => device)).toEqual([ana.person.key]);

    const { tools } = bo.person;
    const genuine = await openBox(tools, code, bytesIn(codes.pointerOf(key)!));
    const opens = async (changed: object) =>
      (
        await openPointer(
          tools,
          code,
          await encryptBox(tools, code.sealingKey, { ...genuine, ...changed } as BoxContent),
        )
      )?.generation;
    const { secret, locked } = invitationOf(String(genuine.link));
    const links = [
      encodeLinkFragment(new Uint8Array(16)),
      encodeLinkFragment(secret.slice().fill(0, 0, 16), locked),
    ];
    expect(await opens({ generation: 99 })).toBe(1);
    for (const changed of [
      ...links.map(link => ({ link })),
      { version: 1, generation: 9 },
      { locks: [] },
      { anchor: 'S1' },
    ])
      expect(await opens(changed)).toBeUndefined();
    const put = putOf(tools, new Uint8Array(32), {
      token: indexTokenOf(tools, code.key),
      bytes: secret,
      replaces: [],
    });
    expect(await tools.request('', put, new AbortController().signal)).toMatchObject({ reason: 'not-owner' });
  }),
);

test.each([false, true])(
  '[LOCK34] recovery asks before adopting a chain of access lists that the code’s device never saw (accepted: %s)',
  rest,
  accepts =>
    story(async ({ world, ana, bo, code }) => {
      await bo.openAll();
      await locksOn(bo).lock({ stay: [ana.deviceId], name: 'Bo' });
      await world.sleep(5000);
      await bo.close();
      const next = await Browser.open(world, 'Next');
      const asked: unknown[] = [];
      await next.recover(code, [], ({ name }) => asked.push([name, next.spaces.size]) > 0 && accepts);
      expect(asked).toEqual([['Bo', 0]]);
      expect(
        [...next.spaces.values()].some(({ mailboxName }) => mailboxName === clubOn(bo).mailboxName),
      ).toBe(accepts);
    })(),
);

test.each([false, true])(
  '[LOCK35] [LOCK36] an access list decides on the code that a thief has ended, and on the thief’s (keeps: %s)',
  rest,
  keeps =>
    story(async ({ world, ana, bo }) => {
      const printed = await bo.makeCode();
      await bo.close();
      const theirs = await bo.makeCode();
      const second = await paired(world, bo);
      await ana.openAll();
      const atStake = codesAtStake(locksOn(ana), device => device !== ana.deviceId);
      expect(Object.fromEntries(atStake.map(one => [one.reason, one.fingerprint]))).toEqual({
        ended: fingerprintOf(printed.key),
        'last-device': fingerprintOf(theirs.key),
      });
      expect(pairingsOf(locksOn(ana), [bo.deviceId])).toEqual([{ deviceId: second.deviceId }]);
      await locksOn(ana).lock({
        stay: [],
        name: 'Ana',
        keepCodes: keeps ? [fingerprintOf(printed.key)] : [],
      });
      await world.sleep(5000);
      expect(await clubOn(ana).runtime.locks.eraseHistory('Ana')).toEqual({ ok: true });
      await visit(ana);
      await recovered(world, theirs, 'ended');
      const club = clubOn(await recovered(world, printed, keeps ? 'here' : 'ended'));
      await club.answerPairing();
      expect(club.persons.ours.includes(bo.deviceId)).toBe(keeps);
    })(),
);

test(
  '[LOCK38] the owner’s proposed access list counts although the mailbox lists the thief’s before it',
  rest,
  story(async scene => {
    const { world, ana, bo } = scene;
    const next = await reported(scene);
    await ana.openAll();
    await ana.remove(clubOn(ana), [next.deviceId]);
    await ana.close();
    const isThiefs = (owner: string) => Number(world.host.uploaders.get(owner) === ana.name);
    world.host.intercept = async (_request, _address, serve) => {
      const answer = await serve();
      if (answer.type !== 'parts') return answer;
      return { ...answer, parts: answer.parts.toSorted((a, b) => isThiefs(b.owner) - isThiefs(a.owner)) };
    };
    await bo.openAll();
    expect(locksOn(bo).state.offer).toMatchObject({ deviceId: next.deviceId, isByAdmin: true });
  }),
);

test.each([false, true])(
  '[LOCK37] [LOCK38] an admin’s offer stops all content, also after a restart and an access list by the thief (restricted: %s)',
  rest,
  hasLock =>
    story(async scene => {
      const { world, ana, bo } = scene;
      await ana.openAll();
      if (hasLock) await ana.remove(clubOn(ana), []);
      await ana.close();
      const next = await reported(scene);
      await ana.openAll();
      await ana.remove(clubOn(ana), [next.deviceId]);
      await ana.close();
      await visit(bo);
      world.host.isDown = true;
      await ana.openAll();
      await bo.openAll();
      clubOn(bo).append(' secret');
      world.host.isDown = false;
      await world.sleep(20_000);
      expect(locksOn(bo).state.offer).toMatchObject({
        isByAdmin: true,
        lost: [{ deviceId: ana.deviceId, isOwn: true, kind: 'computer' }],
      });
      locksOn(bo).answer(true);
      await visit(bo, next, ana);
      expect([next, ana].map(one => clubOn(one).page.text())).toEqual(['Club secret', 'Club']);
    })(),
);

test(
  '[LOCK37] an access list proposed by another member stops nobody from syncing',
  rest,
  story(async ({ world, ana, bo }) => {
    await bo.openAll();
    await locksOn(bo).lock({ stay: [ana.deviceId], name: 'Bo' });
    await world.sleep(3000);
    await ana.openAll();
    clubOn(ana).append('!');
    expect([locksOn(ana).state.offer?.name, (await clubOn(ana).mailbox.sync()).isCurrent]).toEqual([
      'Bo',
      true,
    ]);
  }),
);

test.each(['nothing', 'a removal', 'an erasure'])(
  '[LOCK39] declining resumes links, and accepting after %s undoes nothing',
  rest,
  since =>
    story(async scene => {
      const { world, ana, bo } = scene;
      const eli = await Browser.open(world, 'Eli');
      await eli.join(clubOn(ana).runtime.locks.shareLink());
      await visit(eli, bo);
      const next = await recovered(world, scene.code);
      await visit(ana);
      await next.reportLost(ana, [next], scene.code);
      await next.close();
      await bo.openAll();
      await ana.openAll();
      world.host.isDown = true;
      clubOn(bo).append('!');
      locksOn(bo).answer(false);
      await world.sleep(3000);
      expect(clubOn(ana).page.text()).toBe('Club!');
      world.host.isDown = false;
      if (since === 'a removal') await ana.remove(clubOn(ana), [eli.deviceId]);
      if (since === 'an erasure') await clubOn(ana).runtime.locks.eraseHistory('Ana');
      await world.sleep(5000);
      await bo.close();
      await bo.openAll();
      expect(locksOn(bo).state.declined?.canAccept).toBe(since !== 'a removal');
      locksOn(bo).answer(true);
      await world.sleep(5000);
      expect([ana, eli].map(one => clubOn(bo).mayWrite(clubOn(one)))).toEqual([
        since === 'a removal',
        since !== 'a removal',
      ]);
      expect(clubOn(bo).runtime.replica.gate?.generation).toBe(Number(since === 'an erasure'));
    })(),
);

test(
  '[LOCK40] a member’s report asks the admins, and its list follows the removal',
  rest,
  story(async ({ world, ana, bo }) => {
    const code = await bo.makeCode();
    const laptop = await paired(world, bo);
    const stateOf = () => lossStateOf(clubOn(laptop).runtime, clubOn(laptop).mailbox.status, [bo.person.key]);
    await laptop.reportLost(bo, [laptop], code);
    expect(stateOf()).toBe('asked');
    await ana.openAll();
    expect(locksOn(ana).state.reportedLost).toMatchObject([{ deviceId: bo.deviceId, by: laptop.deviceId }]);
    await ana.remove(clubOn(ana), [bo.deviceId]);
    expect([stateOf(), locksOn(ana).state.reportedLost]).toEqual(['out', undefined]);
  }),
);

test(
  '[LOCK41] the promised recovery period reflects the server’s expiry, and after it an online member still answers',
  rest,
  story(async ({ world, ana, bo, code }) => {
    world.host.limits.mailboxDays = 10;
    await ana.openAll();
    expect(ana.safeDays(clubOn(ana))).toBe(9);
    await ana.crash();
    await bo.openAll();
    world.host.isDown = true;
    await recovered(world, code);
  }),
);

test(
  '[MAIL5] the host knows a code’s pointer and index from the space’s mailbox, also those that were stored unmarked',
  rest,
  story(async ({ world, ana, code }) => {
    const { folder } = world.host;
    const marked = () => [...folder].flatMap(([name, { isPointer }]) => (isPointer === true ? name : []));
    await ana.openAll();
    const pointers = marked();
    expect(pointers).toHaveLength(2);
    expect(pointers).toContain(
      mailboxNameOf(nobleCrypto, tokenOf(mailboxSecretOf(code.key, clubOn(ana).runtime.spaceId))),
    );
    expect(pointers).not.toContain(clubOn(ana).mailboxName);
    for (const mailbox of folder.values()) mailbox.isPointer = false;
    await ana.crash();
    await ana.openAll();
    expect(marked()).toEqual(pointers);
  }),
);

/** The host refuses the puts that `isRefused` picks. */
function refuse({ host }: VirtualWorld, isRefused: (put: Put) => boolean): void {
  host.intercept = async (request, _, serve) =>
    // A put that only deletes needs no room.
    request.type === 'put' && request.bytes.length > 0 && isRefused(request)
      ? { type: 'refused', reason: 'address-full' }
      : serve();
}
const hasChanges = ({ host }: VirtualWorld, name: string): boolean =>
  host.partsOf(name).some(({ isLock, owner }) => !isLock && host.uploaders.get(owner) === 'Ana');

test.each(['room', 'the admin’s choice', 'a later choice'])(
  '[MAIL20] the access list goes at once, and the old mailbox is emptied after %s',
  rest,
  until =>
    story(async ({ world, ana }) => {
      await ana.openAll();
      const { mailbox, mailboxName } = clubOn(ana);
      const withdrawsAtOnce = until === 'the admin’s choice';
      refuse(world, ({ isLock }) => !isLock);
      await locksOn(ana).lock({ stay: [], name: 'Ana', withdrawsAtOnce });
      await world.sleep(5000);
      expect(mailbox.status).toMatchObject({ isLockPending: false, keepsEarlier: !withdrawsAtOnce });
      expect(hasChanges(world, mailboxName)).toBe(!withdrawsAtOnce);
      if (until === 'room') world.host.intercept = undefined;
      await (until === 'a later choice' ? mailbox.withdrawEarlier() : mailbox.sync());
      expect([mailbox.status.keepsEarlier, hasChanges(world, mailboxName)]).toEqual([false, false]);
    })(),
);

test(
  '[MAIL21] an erasure whose new contents never arrive leaves the members and the recovery code as they were',
  rest,
  story(async ({ world, ana, bo, code }) => {
    await ana.openAll();
    const { mailboxName } = clubOn(ana);
    refuse(world, ({ isLock, token }) => !isLock && mailboxNameOf(nobleCrypto, token) !== mailboxName);
    await clubOn(ana).runtime.locks.eraseHistory('Ana');
    await visit(ana, bo);
    expect(clubOn(bo).mailboxName).toBe(mailboxName);
    await recovered(world, code);
  }),
);

test.each(['here', 'copy'])(
  '[MAIL22] text and attachments outlive an unfinished key rotation (%s)',
  rest,
  outcome =>
    story(async ({ world, ana, bo, code }) => {
      world.host.fileBytesMax = Infinity;
      await ana.openAll();
      const { id } = await clubOn(ana).files.add(new MemoryBlob(new Uint8Array(100_000)));
      clubOn(ana).append('!');
      await world.sleep(8000);
      refuse(world, ({ isLock, bytes }) => !isLock && (outcome === 'copy' || bytes.length > 90_000));
      await ana.remove(clubOn(ana), []);
      await ana.crash();
      world.host.intercept = undefined;
      const next = await recovered(world, code, outcome);
      if (outcome === 'copy')
        expect(await locksOn(next).lock({ stay: [bo.deviceId], name: 'Ana' })).toEqual({ ok: true });
      await world.sleep(5000);
      for (const browser of [next, bo]) {
        await browser.openAll();
        expect([clubOn(browser).page.text(), (await clubOn(browser).files.get(id)?.blob())?.size]).toEqual([
          'Club!',
          100_000,
        ]);
        await browser.crash();
      }
    })(),
);

test(
  '[LOCK15] a recovered copy can continue although it keeps more devices than the unfinished key rotation',
  story(async ({ world, ana, bo, code }) => {
    await ana.openAll();
    refuse(world, ({ isLock }) => !isLock);
    await ana.remove(clubOn(ana), []);
    await ana.crash();
    world.host.intercept = undefined;
    const next = await recovered(world, code, 'copy');
    void locksOn(next).lock({ stay: [ana.deviceId, bo.deviceId], name: 'Ana' });
    await world.sleep(5000);
    expect(locksOn(next).state).toMatchObject({ lock: { deviceId: next.deviceId }, leftOut: undefined });
  }),
);

test(
  '[LOCK42] two recovered copies that each rotate the key alone learn of each other, until one opens the other’s link',
  rest,
  story(async ({ world, ana, code }) => {
    await ana.openAll();
    refuse(world, ({ isLock }) => !isLock);
    await ana.remove(clubOn(ana), []);
    await ana.crash();
    world.host.intercept = undefined;
    const one = await recovered(world, code, 'copy');
    const other = await recovered(world, code, 'copy');
    const splits = () => [one, other].map(copy => locksOn(copy).state.split?.deviceId);
    await Promise.all([one, other].map(copy => locksOn(copy).lock({ stay: [], name: 'Ana' })));
    await world.sleep(20_000);
    expect(splits()).toEqual([other.deviceId, one.deviceId]);
    clubOn(other).append(' apart');
    await world.sleep(1000);
    await other.close();
    clubOn(other).openLink(clubOn(one).runtime.locks.shareLink());
    await other.openAll();
    await world.sleep(5000);
    locksOn(other).answer(true);
    await world.sleep(20_000);
    expect([clubOn(one).page.text(), ...splits()]).toEqual(['Club apart', undefined, undefined]);
  }),
);

test('the two versions of a printed code are distinguished', () => {
  const secret = newCodeSecret(length => new Uint8Array(length));
  expect(([1, 2] as const).map(version => parseCode(formatCode(secret, 'a.org', version))?.version)).toEqual([
    1, 2,
  ]);
});

test.for(['must-update', 'server-outdated'] as const)(
  '[MAIL29] a search by recovery code reports %s',
  rest,
  reason =>
    story(async ({ world, ana, code }) => {
      const tools = await rendezvousOf((await found(ana, 'Diary')).runtime);
      world.host.intercept = () => Promise.resolve({ type: 'refused', reason });
      const states: string[] = [];
      const done = new AbortController();
      await findSpaces(tools, code, (_pointers, state) => states.push(state), done.signal);
      done.abort();
      expect(states).toEqual([reason]);
    })(),
);
