/** A tablet lies at home while its owner recovers on a new device and reports the first one. */
import { expect, test, vi } from 'vitest';
import { Browser } from '../../sim/year/people/browser.ts';
import { signStatement } from '../access/statements.ts';
import { personScope } from './anchor.ts';
import { lossStateOf } from './lost-device.ts';
import { clubOn, found, paired, recovered, reported, story, visit } from './stories.testing.ts';

const rest = { tags: 'rest' };
const codeOn = ({ person }: Browser) => person.record.current?.key;

test(
  '[LOCK32] a device that was offline adopts the recovery code that a recovered device has made meanwhile',
  rest,
  story(async ({ world, ana }) => {
    await ana.makeCode();
    const third = await ana.makeCode();
    await visit(ana);
    const next = await recovered(world, third);
    const latest = await next.makeCode();
    await visit(next, ana, next, ana);
    for (const { person } of [ana, next]) expect(person.record.current?.key).toEqual(latest.key);
  }),
);

test(
  '[LOCK32] [LOCK40] a lost-device report counts on a device that knows the reporter only through the lost device',
  rest,
  story(async scene => {
    const { world, ana } = scene;
    const tablet = await paired(world, ana);
    const next = await recovered(world, scene.code);
    await visit(next, ana);
    // The lost device's copy reaches only the tablet.
    const merge = vi.spyOn(next.person, 'merge').mockResolvedValue();
    await next.reportLost(ana, [tablet], scene.code);
    merge.mockRestore();
    const latest = await next.makeCode();
    await visit(next, tablet);
    await tablet.openAll();
    await tablet.agree(latest, () => false);
    await visit(tablet, next, tablet);
    expect([tablet.person.record.lost, codeOn(tablet)]).toEqual([[ana.person.key], latest.key]);
  }),
);

test(
  '[LOCK32] a lost-device report does not bring back a recovery code that the lost device had replaced',
  { tags: 'slow' },
  story(async scene => {
    const { world, ana } = scene;
    const tablet = await paired(world, ana);
    await tablet.makeCode();
    await visit(tablet, ana);
    const code = await ana.makeCode();
    await visit(ana, tablet);
    tablet.person.confirmCode();
    await visit(tablet);
    const next = await reported({ ...scene, code }, [tablet]);
    await tablet.openAll();
    await tablet.agree(code, () => false);
    await visit(tablet, next, tablet);
    expect(tablet.person.record.lost).toEqual([ana.person.key]);
    expect([tablet, next].map(codeOn)).toEqual([code.key, code.key]);
  }),
);

test.each(['before', 'after'])(
  '[LOCK33] [LOCK40] denying a thief’s recovery code %s accepting the proposed access list joins the recovered device',
  { tags: 'slow' },
  when =>
    story(async ({ world, ana, bo, code }) => {
      const tablet = await paired(world, ana);
      const next = await recovered(world, code);
      await next.close();
      await ana.makeCode();
      await ana.close();
      await next.reportLost(ana, [tablet], code);
      const latest = await next.makeCode();
      await next.close();
      await tablet.openAll();
      expect(tablet.makerOfUnknownCode([latest, code])).toBe(ana.deviceId);
      if (when === 'before') {
        await tablet.reportLost(ana, [next], latest);
        expect(lossStateOf(clubOn(tablet).runtime, undefined, [ana.person.key])).toBe('offered');
      }
      await tablet.agree(latest, () => false);
      await tablet.reportLost(ana, [next], latest);
      for (const browser of [tablet, next, bo, tablet, next]) {
        await browser.openAll();
        await browser.agree(latest, () => false);
        await browser.close();
      }
      expect([tablet, next].map(codeOn)).toEqual([latest.key, latest.key]);
      await recovered(world, latest);
    })(),
);

test(
  '[LOCK33] a thief’s recovery code that the reporter of the loss never saw is revoked once the person confirms their own',
  rest,
  story(async ({ world, ana }) => {
    const phone = await paired(world, ana);
    const tablet = await paired(world, ana);
    await visit(ana, phone, tablet);
    await ana.person.lose([phone.person.key]);
    const theirs = await phone.makeCode();
    await visit(phone, tablet);
    await found(tablet, 'Diary');
    await visit(tablet, ana, tablet);
    expect(tablet.person.replaced).toEqual([]);
    tablet.person.confirmCode();
    await visit(tablet);
    expect(await (await Browser.open(world, 'Thief')).recover(theirs)).toEqual(['ended', 'ended']);
  }),
);

test(
  '[LOCK32] a recovery code chosen with the highest sequence number can still be replaced',
  rest,
  story(async ({ world, ana }) => {
    const phone = await paired(world, ana);
    const choice = { type: 'code', number: Number.MAX_SAFE_INTEGER };
    await ana.person.merge([await signStatement(phone.person.device, personScope, choice as never)]);
    const latest = await ana.makeCode();
    expect(codeOn(ana)).toEqual(latest.key);
  }),
);

test(
  '[LOCK32] a new recovery code replaces one that was made by a clock a year ahead',
  rest,
  story(async ({ world, ana }) => {
    const yearMs = 365 * 24 * 3_600_000;
    const tablet = await paired(world, ana);
    world.skippedMs += yearMs;
    await ana.person.choose(ana.person.record.current);
    world.skippedMs -= yearMs;
    await visit(ana, tablet);
    const latest = await tablet.makeCode();
    await visit(tablet, ana);
    expect([ana, tablet].map(codeOn)).toEqual([latest.key, latest.key]);
  }),
);
