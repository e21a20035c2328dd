/** One lifecycle for the app, the library in a page and in Node, and the always-on copy. Ana uses the app. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContext } from '@playwright/test';
import { Booker } from '../bookings/booking.ts';
import { neverStable } from '../bookings/group-tuning.ts';
import { useLibrary } from './library.ts';
import { append, inPage, inProcess, start, type Subject } from './lifecycle-subjects.ts';
import { lockWithout } from '../access/rotation.ts';
import { expect, test } from '../support/test.ts';
import { Writer } from '../support/writer.ts';

let folder: string;
let ended: AbortController;
test.beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'peerloom-lifecycle-'));
  ended = new AbortController();
});
test.afterEach(async () => {
  ended.abort();
  await library.app().stop();
  await rm(folder, { recursive: true, force: true, maxRetries: 5 });
});
const library = useLibrary(() => ['--mailboxes', join(folder, 'host')]);

const subjects: Record<string, (context: BrowserContext) => Subject> = {
  'the app': context =>
    inPage(context, new URL('/healthz', library.app().url).href, async (page, link) => {
      await page.goto(link ?? library.app().url);
      await page.waitForFunction(() => globalThis.peerloom !== undefined);
      await page.evaluate(`void (globalThis.openSubject = async ({ session } = peerloom) => {
        session.setProfile({ name: 'Sam', colour: 1 });
        return { runtime: session.runtime, close: () => session.runtime.close() };
      })`);
    }),
  'the library in a page': context =>
    inPage(context, library.blankUrl(), async (page, link) => {
      const options = {
        link,
        signaling: [library.signaling()],
        store: true,
        mailbox: true,
        autoReopen: true,
      };
      await page.goto(library.blankUrl());
      await page.evaluate(`void (globalThis.openSubject = async () => {
        const space = await (await import('${library.entry}')).openSpace(${JSON.stringify(options)});
        space.presence.set({ name: 'Sam' });
        return space;
      })`);
    }),
  'the library in Node': () => inProcess('library', join(folder, 'sam'), library.signaling(), ended.signal),
  'the always-on copy': () => inProcess('always-on', join(folder, 'sam'), library.signaling(), ended.signal),
};

async function found(context: BrowserContext) {
  const ana = await Writer.open(await neverStable(context), library.app().url, 'Ana');
  await ana.type('Notes.');
  const { link, page } = await ana.page.evaluate(() => ({
    link: peerloom!.session.shareLink(),
    page: peerloom!.session.firstPage,
  }));
  const shows = (sam: Awaited<ReturnType<typeof start>>, text: string) =>
    expect
      .poll(() => sam.evaluate(({ runtime }, page) => runtime.replica.text(page).toString(), page))
      .toBe(text);
  return { ana, link, page, shows };
}

async function leaveInMailbox({ page }: Writer): Promise<void> {
  const isUploaded = async () => {
    const { session } = peerloom!;
    await session.loadMailbox();
    session.mailbox!.setOn(true);
    return (await session.mailbox!.sync()).isCurrent;
  };
  await expect.poll(() => page.evaluate(isUploaded)).toBe(true);
  await page.close();
}

for (const [name, subjectIn] of Object.entries(subjects))
  test.describe(name, () => {
    test('a client signs its name, follows key rotations from a peer and from the mailbox without reopening, and learns of its removal @slow', async ({
      browser,
      context,
    }) => {
      const subject = subjectIn(await browser.newContext());
      const { ana, link, page, shows } = await found(context);
      let sam = await start(subject, link);
      await shows(sam, 'Notes.');
      await expect
        .poll(() =>
          ana.page.evaluate(() => [...peerloom!.session.named().names.values()].map(one => one.name)),
        )
        .toContain('Sam');
      const state = () =>
        sam.evaluate(({ runtime }) => [runtime.state, runtime.mustReopen, runtime.locks.state.lock?.wallMs]);

      const firstMs = await lockWithout(ana, []);
      await sam.evaluate(append, { page, text: ' One.' });
      await expect.poll(state).toEqual(['running', false, firstMs]);
      await ana.shows('Notes. One.');

      await sam.close();
      const secondMs = await lockWithout(ana, []);
      await ana.append(' Two.');
      await leaveInMailbox(ana);
      sam = await start(subject, link);
      await shows(sam, 'Notes. One. Two.');
      expect(await state()).toEqual(['running', false, secondMs]);

      const back = await Writer.open(context, library.app().url);
      await back.page.evaluate(async () => (await peerloom!.session.locks()).lock({ stay: [], name: 'Ana' }));
      await expect.poll(() => sam.evaluate(({ runtime }) => runtime.locks.isRemoved)).toBe(true);
    });

    test('[SYNC58] a client recovers the lost tail of its log before its first edit, and stores every edit before it closes @slow', async ({
      browser,
      context,
    }) => {
      const subject = subjectIn(await browser.newContext());
      const { ana, link, page, shows } = await found(context);
      let sam = await start(subject, link);
      await shows(sam, 'Notes.');
      await sam.close();
      await subject.copyDisk('backup');
      sam = await start(subject, link);
      await sam.evaluate(append, { page, text: ' Tail.' });
      await ana.shows('Notes. Tail.');
      await sam.kill();
      await subject.copyDisk('disk');

      sam = await start(subject, link);
      await sam.evaluate(append, { page, text: ' Next.' });
      await ana.shows('Notes. Tail. Next.');
      expect((await ana.status()).peers.filter(({ forked }) => forked)).toEqual([]);

      await ana.page.close();
      await sam.evaluate(async (opened, page) => {
        const values = opened.runtime.documents.valuesOf(page);
        for (let row = 0; row < 3000; row++) values.transact(({ root }) => root.set(String(row), row));
        await opened.close();
      }, page);
      await sam.kill();
      sam = await start(subject, link);
      const reopened = await sam.evaluate(
        ({ runtime: { replica } }, page) => ({
          rows: replica.document(page).keys().length,
          isFromCheckpoint: replica.batchLog.delivered.heldFrom > 0,
        }),
        page,
      );
      expect(reopened).toEqual({ rows: 3000, isFromCheckpoint: true });
    });

    test('a client records the bookings that it decides @slow', async ({ browser, context }) => {
      const subject = subjectIn(await browser.newContext());
      let sam = await start(subject);
      const link = await sam.evaluate(({ runtime }) => runtime.locks.shareLink());
      let ana = new Booker(await Writer.open(context, link, 'Ana'), 'Ana');
      await ana.makeSheet('Hall');
      for (const slot of ['Boat', 'Cabin']) await ana.offer(slot);
      await ana.book('Boat');
      await expect(ana.wish('Boat')).toHaveText('Confirmed');
      expect(await ana.leads()).toBe(false);
      if (name.includes('library')) return;

      await test.step('also those that wait in the mailbox', async () => {
        await sam.close();
        await ana.book('Cabin');
        await expect(ana.wish('Cabin')).toHaveText(/^Requested/);
        await leaveInMailbox(ana.writer);
        sam = await start(subject, link);
        await expect
          .poll(() =>
            sam.evaluate(({ runtime }) => [...(runtime.replica.group?.machine?.decisions() ?? [])].length),
          )
          .toBe(2);
        await sam.close();
        ana = new Booker(await Writer.open(context, library.app().url), 'Ana');
        await expect(ana.wish('Cabin')).toHaveText('Confirmed');
      });
    });
  });
